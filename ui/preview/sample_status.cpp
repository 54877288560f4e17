// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/sample_status.h"

#include "ui/preview/preview_session.h"
#include "ui/preview/previews.h"
#include "ui/preview/sample_list.h"
#include "ui/theme/icons.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QToolButton>

namespace millrace::ui {

namespace {

bool reachesNoDestination(const SampleResult &result, const ChannelConfig &channel)
{
    std::set<MetaDataId> filtering;
    for (const SampleProblem &problem : result.verdict) {
        if (problem.kind == SampleProblem::Kind::Filtered)
            filtering.insert(problem.position.connector);
    }
    const auto getsNothing = [&filtering](const ConnectorConfig &destination) {
        return !destination.enabled || filtering.contains(destination.metaDataId);
    };
    return filtering.contains(sourceMetaDataId)
        || (!filtering.empty() && std::ranges::all_of(channel.destinations, getsNothing));
}

} // namespace

SampleStatus::SampleStatus(PreviewSession &session, QWidget *parent)
    : QWidget(parent), m_session(session), m_button(new QToolButton(this))
{
    m_button->setObjectName(u"sampleStatus"_s);
    m_button->setFocusPolicy(Qt::TabFocus);
    m_button->setToolTip(tr("Show the samples and their results"));
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_button);

    connect(m_button, &QToolButton::clicked, this, [this] { new SampleList(m_session, this); });
    connect(&session.samples(), &SampleSet::changed, this, &SampleStatus::refresh);
    refresh();
}

void SampleStatus::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        refresh();
}

void SampleStatus::refresh()
{
    const std::vector<SampleEntry> &entries = m_session.samples().entries();
    const int total = int(entries.size());
    const ChannelConfig channel = m_session.previews().editedChannel(m_session.channelId());
    int failing = 0;
    int filtered = 0;
    int rejected = 0;
    int warning = 0;
    int changed = 0;
    int checked = 0;
    bool isOutdated = false;
    for (const SampleEntry &entry : entries) {
        if (!entry.result)
            continue;
        failing += entry.result->fails();
        filtered += entry.result->isHarmful() && entry.result->effect.nowFiltered > 0;
        rejected += reachesNoDestination(*entry.result, channel);
        warning += entry.result->warns();
        changed += entry.result->effect.different() > 0;
        checked += !entry.result->isUnchecked();
        isOutdated |= !entry.isCurrent;
    }

    const EditEffect &stored = m_session.samples().storedMessages().effect();
    QString text = tr("%1 of %2 ran").arg(checked).arg(total);
    Token color = checked < total ? Token::Text2 : Token::Good;
    if (failing > 0) {
        text = tr("%n of %1 fail", nullptr, failing).arg(total);
        if (filtered > 0)
            text += u", "_s + tr("%1 now filtered").arg(filtered);
        else if (warning > 0)
            text += u", "_s + tr("%n warn", nullptr, warning);
        color = Token::Error;
    } else if (stored.nowFailing > 0) {
        text = tr("%1 now failing").arg(stored.nowFailing);
        color = Token::Error;
    } else if (filtered > 0 || stored.nowFiltered > 0) {
        text = tr("%1 now filtered").arg(stored.nowFiltered > 0 ? stored.nowFiltered : filtered);
        color = Token::Warning;
    } else if (warning > 0) {
        text = tr("%n of %1 warn", nullptr, warning).arg(total);
        color = Token::Warning;
    } else if (rejected > 0 && rejected == checked) {
        text = tr("%1 of %2 filtered").arg(rejected).arg(total);
        color = Token::Warning;
    } else if (changed > 0 || stored.different() > 0) {
        text = tr("%1 changed").arg(stored.different() > 0 ? stored.different() : changed);
        color = Token::Text;
    }

    // The last result stays, in gray, so that the header does not move with each key.
    QPalette colors;
    colors.setColor(QPalette::ButtonText, Tokens::of(palette())[isOutdated ? Token::Text2 : color]);
    m_button->setPalette(colors);
    m_button->setText(text);
    m_button->setAccessibleName(tr("Samples: %1").arg(text));
    m_button->setVisible(stored.different() > 0
                         || !std::ranges::all_of(entries, &SampleEntry::isTemporary));
}

} // namespace millrace::ui

#include "moc_sample_status.cpp"
