// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/connector_action_button.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/settings/property_values.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/editor/channel/action_question_dialog.h"

#include <QVBoxLayout>

namespace millrace::ui {

ConnectorActionButton::ConnectorActionButton(ChannelDocument &document, MetaDataId connector,
                                             const ConnectorTypeInfo &type,
                                             ConnectorActionInfo action, Run run, QWidget *parent)
    : QWidget(parent), m_document(document), m_connector(connector), m_type(type),
      m_action(std::move(action)), m_run(std::move(run)),
      m_button(new LinkButton(specText(m_action.label), this)),
      m_message(new ColorLabel(Token::Good, this)), m_error(new ErrorLine(this))
{
    m_button->setObjectName(u"action."_s + QString::fromUtf8(m_action.id));
    m_button->setToolTip(specText(m_action.help));
    m_message->setWordWrap(true);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(4, this));
    layout->addWidget(m_button, 0, Qt::AlignLeft);
    layout->addWidget(m_message);
    layout->addWidget(m_error);
    connect(m_button, &QAbstractButton::clicked, this, [this] {
        if (m_running)
            return reset();
        m_document.flush();
        start({});
    });
    connect(&document, &ChannelDocument::changed, this, &ConnectorActionButton::syncWithDocument);
    reset();
    syncWithDocument();
}

ConnectorActionButton::~ConnectorActionButton()
{
    if (m_running)
        m_running->cancel();
}

QWidget *ConnectorActionButton::takeButton()
{
    layout()->removeWidget(m_button);
    // A line is kept for the result, so that it does not move the tabs below it.
    setMinimumHeight(
        std::max(m_message->fontMetrics().height(), m_error->heightForWidth(QWIDGETSIZE_MAX)));
    QSizePolicy policy = sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    setSizePolicy(policy);
    return m_button;
}

void ConnectorActionButton::start(const ActionAnswers &answers)
{
    reset();
    m_button->setText(tr("Cancel"));
    showResult(tr("%1 is running…").arg(specText(m_action.label)));
    m_message->setColorToken(Token::Text2);
    m_running = m_run({m_connector, m_action.id, answers});
    whenReady(this, *m_running,
              m_latest.current().guard([this, answers](const Result<ActionOutcome> &outcome) {
                  finish(outcome, answers);
              }));
}

void ConnectorActionButton::finish(const Result<ActionOutcome> &outcome,
                                   const ActionAnswers &answers)
{
    m_running.reset();
    reset();
    if (!outcome)
        return showResult(outcome.error());
    if (outcome->question)
        return ask(*outcome->question, answers);
    if (!outcome->samples.isEmpty())
        Q_EMIT samplesFetched(outcome->samples);
    const Result<void> edited = m_document.edit(specText(m_action.label), [&](PropertyTree &tree) {
        PropertyTree *element = connectorElement(tree, m_connector);
        if (PropertyTree *properties = element ? element->child("properties") : nullptr)
            applySettingChanges(m_type, *properties, outcome->changes);
    });
    if (edited)
        showResult(specText(outcome->message));
    else
        showResult(edited.error());
}

void ConnectorActionButton::ask(const ActionQuestion &question, const ActionAnswers &answers)
{
    auto *dialog = new ActionQuestionDialog(specText(m_action.label), question, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog, answers] {
        m_dialog = nullptr;
        ActionAnswers extended = answers;
        extended.push_back(dialog->answer());
        start(extended);
    });
    m_dialog = dialog;
    dialog->open();
}

void ConnectorActionButton::reset()
{
    m_latest.discard();
    if (m_running)
        m_running->cancel();
    m_running.reset();
    if (m_dialog)
        m_dialog->reject();
    m_button->setText(specText(m_action.label));
    showResult(QString());
}

void ConnectorActionButton::showResult(const Result<QString> &result)
{
    m_message->setColorToken(Token::Good);
    m_message->setText(result ? *result : QString());
    m_message->setVisible(result && !result->isEmpty());
    m_error->setText(result ? QString() : result.error().message);
    m_error->setVisible(!result);
    m_button->setAccessibleDescription(result ? *result : result.error().message);
}

void ConnectorActionButton::syncWithDocument()
{
    const ConnectorConfig *config = m_document.channel().connector(m_connector);
    if (config && config->properties == m_properties)
        return;
    m_properties = config ? config->properties : PropertyTree();
    if (m_message->isVisible() || m_error->isVisible()) // The edited field must not move up.
        setMinimumHeight(height());
    reset();
    const bool isAvailable = isActionAvailable(m_type, m_action, m_properties);
    setVisible(isAvailable);
    m_button->setVisible(isAvailable);
}

} // namespace millrace::ui

#include "moc_connector_action_button.cpp"
