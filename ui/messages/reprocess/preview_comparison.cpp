// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reprocess/preview_comparison.h"

#include "engine/api/message_service.h"
#include "engine/base/when_ready.h"
#include "engine/model/message/earlier_runs.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/before_after_panes.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"

#include <QBoxLayout>
#include <QComboBox>

namespace millrace::ui {

PreviewComparison::PreviewComparison(MessageService &service, QWidget *parent)
    : QWidget(parent), m_service(service), m_choice(new QComboBox), m_panes(new BeforeAfterPanes)
{
    setObjectName(u"previewComparison"_s);
    m_choice->setObjectName(u"comparedExample"_s);
    m_choice->setAccessibleName(tr("Message to compare"));
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    auto *close = new LinkButton(tr("Back to the selected message"));
    close->setObjectName(u"closeComparison"_s);

    auto *bar = new QHBoxLayout;
    bar->setContentsMargins(scaled(12, this), scaled(3, this), scaled(12, this), scaled(3, this));
    bar->addWidget(m_choice);
    bar->addStretch();
    bar->addWidget(close);

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(bar);
    column->addWidget(m_panes, 1);

    connect(m_choice, &QComboBox::activated, this, &PreviewComparison::load);
    connect(close, &LinkButton::clicked, this, &PreviewComparison::closeRequested);
    onMaskChanged(this, [this] {
        if (!isHidden())
            load();
    });
}

void PreviewComparison::setPlans(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    m_examples.clear();
    m_choice->clear();
    for (const ReprocessPlan &plan : plans) {
        if (!plan.preview)
            continue;
        const ChannelConfig channel = scope.channel(plan.channelId).config;
        for (const ReprocessPreview::Example &example : plan.preview->examples) {
            m_examples.push_back({channel, example});
            m_choice->addItem(tr("Message %1 to “%2”")
                                  .arg(QString::number(example.messageId),
                                       scope.destinationName(plan.channelId, example.destination)));
        }
    }
    load();
}

void PreviewComparison::load()
{
    m_panes->setNotice({});
    if (m_examples.empty())
        return;

    const Example example = m_examples[size_t(m_choice->currentIndex())];
    whenReady(this, m_service.loadMessage(example.channel.id, example.content.messageId),
              m_latest.start().guard([this, example](const Result<Message> &stored) {
                  if (stored)
                      showExample(example, *stored);
                  else
                      m_panes->pane(0)->setNotice(stored.error().message);
              }));
}

void PreviewComparison::showExample(const Example &example, const Message &stored)
{
    const StageKey stage{example.content.destination, ContentType::Sent};
    ConnectorMessage row;
    row.metaDataId = stage.connector;
    row.sent = example.content.sent;
    row.encoded = example.content.encoded;
    Message previewed = stored;
    previewed.connectorMessages = {stored.connectorMessages.front(), row};

    const std::array messages{withLatestContent(stored, stage.connector), previewed};
    const std::array titles{tr("Stored content"), tr("Preview of the new run")};
    for (const size_t side : {0u, 1u}) {
        StageContent content = stageContent(messages[side], example.channel, stage);
        content.filteredBy.clear(); // The reason names the rules, but there are no links here.
        content.isNotStored = false;
        m_panes->pane(side)->setStage(stage);
        m_panes->pane(side)->setTitle(titles[side]);
        m_panes->pane(side)->setContent(
            content, isMaskOn() ? std::make_shared<const PatientMask>(messages[side]) : nullptr);
    }
    m_panes->compare();
}

} // namespace millrace::ui

#include "moc_preview_comparison.cpp"
