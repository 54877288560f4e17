// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/alerts/alert_form.h"

#include "engine/api/configuration_service.h"
#include "engine/authoring/alerts.h"
#include "engine/base/literals.h"
#include "ui/common/forms/template_highlighter.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/monitor/alerts/alert_action_list.h"
#include "ui/monitor/alerts/alert_channel_tree.h"
#include "ui/monitor/alerts/alert_conditions_form.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPlainTextEdit>
#include <QScopedValueRollback>

#include <algorithm>

namespace millrace::ui {

namespace {

// In the order of ErrorEventType.
QStringList errorTypeLabels()
{
    return {AlertForm::tr("Any"),
            AlertForm::tr("Source connector"),
            AlertForm::tr("Destination connector"),
            AlertForm::tr("Serializer"),
            AlertForm::tr("Filter"),
            AlertForm::tr("Transformer"),
            AlertForm::tr("User-defined transformer"),
            AlertForm::tr("Response validation"),
            AlertForm::tr("Response transformer"),
            AlertForm::tr("Attachment handler"),
            AlertForm::tr("Deploy script"),
            AlertForm::tr("Preprocessor script"),
            AlertForm::tr("Postprocessor script"),
            AlertForm::tr("Undeploy script"),
            AlertForm::tr("Message warning")};
}

QLabel *fieldHeading(const QString &text, QWidget *field)
{
    auto *label = new QLabel(text, field->parentWidget());
    label->setFont(semibold(label->font()));
    label->setBuddy(field);
    if (field->accessibleName().isEmpty())
        field->setAccessibleName(text);
    return label;
}

// Leaves the cursor alone while the user types.
void showFieldText(QLineEdit *field, const QString &text)
{
    if (field->text() != text)
        field->setText(text);
}

bool watchesAnything(const AlertChannels &channels)
{
    return channels.newChannelSource || channels.newChannelDestination || !channels.enabled.empty()
        || !channels.partial.empty();
}

} // namespace

AlertForm::AlertForm(const ConfigurationService &configuration, const ChannelList &channels,
                     QWidget *parent)
    : QWidget(parent), m_configuration(configuration), m_name(new QLineEdit(this)),
      m_enabled(new QCheckBox(tr("Enabled"), this)), m_warnings(new ErrorLine(this))
{
    m_name->setObjectName(u"alertName"_s);
    m_enabled->setObjectName(u"alertEnabled"_s);
    m_warnings->setObjectName(u"alertWarnings"_s);
    m_warnings->setKind(ErrorLine::Kind::Warning);
    auto *top = new QHBoxLayout;
    top->addWidget(fieldHeading(tr("Name"), m_name));
    top->addWidget(m_name, 1);
    top->addWidget(m_enabled);
    auto *columns = new QHBoxLayout;
    columns->setSpacing(scaled(16, this));
    m_trigger = makeTrigger(channels);
    columns->addWidget(m_trigger, 3);
    columns->addWidget(makeActions(channels), 2);
    auto *layout = new QVBoxLayout(this);
    const int margin = scaled(12, this);
    layout->setContentsMargins(margin, margin, margin, margin);
    layout->setSpacing(margin);
    layout->addLayout(top);
    layout->addLayout(columns, 1);
    layout->addWidget(m_warnings);
    connectFields();
}

QWidget *AlertForm::makeTrigger(const ChannelList &channels)
{
    auto *trigger = new QWidget(this);
    m_conditions = new AlertConditionsForm(trigger);
    auto *all = new LinkButton(tr("All"), trigger);
    auto *none = new LinkButton(tr("None"), trigger);
    m_channels = new AlertChannelTree(channels, trigger);
    auto *showErrors = new LinkButton(tr("Also fire on each error…"), trigger);
    m_showErrors = showErrors;
    m_errors = makeErrors(trigger);

    for (LinkButton *link : {all, none}) {
        connect(link, &LinkButton::clicked, this, [this, isOn = link == all] {
            edit({}, [isOn](Alert &alert) { alert.trigger.channels = {isOn, isOn, {}, {}, {}}; });
        });
    }
    connect(showErrors, &LinkButton::clicked, this, [this] {
        m_errors->show();
        m_types->setFocus(Qt::OtherFocusReason);
        edit({}, [](Alert &alert) { alert.trigger.types = {ErrorEventType::Any}; });
    });

    auto *heading = new QHBoxLayout;
    heading->addWidget(fieldHeading(tr("Channels"), m_channels), 1);
    heading->addWidget(all);
    heading->addWidget(none);
    auto *watched = new QVBoxLayout;
    watched->addLayout(heading);
    m_channels->setIndentation(scaled(12, this));
    watched->addWidget(m_channels, 1);
    watched->addWidget(m_showErrors, 0, Qt::AlignLeft);
    auto *lists = new QHBoxLayout;
    lists->addLayout(watched, 5);
    lists->addWidget(m_errors, 3);

    auto *layout = new QVBoxLayout(trigger);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(6, this));
    layout->addWidget(fieldHeading(tr("Conditions"), m_conditions));
    layout->addWidget(m_conditions);
    layout->addLayout(lists, 1);
    return trigger;
}

QWidget *AlertForm::makeErrors(QWidget *parent)
{
    auto *errors = new QWidget(parent);
    m_types = new QListWidget(errors);
    m_types->setObjectName(u"alertErrorTypes"_s);
    m_types->setItemDelegate(new SmallRowDelegate(m_types));
    m_types->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_types->addItems(errorTypeLabels());
    m_regex = new QLineEdit(errors);
    m_regex->setObjectName(u"alertRegex"_s);
    m_regex->setPlaceholderText(tr("Optional"));
    m_regex->setToolTip(tr("Optional. Must occur in the text of the error."));

    auto *layout = new QVBoxLayout(errors);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(6, this));
    QLabel *heading = fieldHeading(tr("Errors"), m_types);
    heading->setMinimumHeight(m_showErrors->sizeHint().height()); // That of Channels has links.
    layout->addWidget(heading);
    layout->addWidget(m_types, 1);
    layout->addWidget(fieldHeading(tr("Regular expression"), m_regex));
    layout->addWidget(m_regex);
    return errors;
}

QWidget *AlertForm::makeActions(const ChannelList &channels)
{
    auto *actions = new QWidget(this);
    m_group = new QComboBox(actions);
    m_group->setObjectName(u"alertGroup"_s);
    m_group->setAccessibleName(tr("Action group"));
    m_group->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    auto *add = new LinkButton(tr("Add action"), actions);
    add->setObjectName(u"alertAddAction"_s);
    add->setAccessibleName(add->text());
    m_actions = new AlertActionList(channels, actions);
    m_desktop = new QCheckBox(tr("Show a notification on the desktop"), actions);
    m_desktop->setObjectName(u"alertDesktop"_s);
    m_subject = new QLineEdit(actions);
    m_subject->setObjectName(u"alertSubject"_s);
    m_subject->setPlaceholderText(tr("Used only for email"));
    auto *insert = new LinkButton(tr("Insert variable"), actions);
    insert->setObjectName(u"alertVariables"_s);
    insert->setAccessibleName(insert->text());
    insert->setFocusPolicy(Qt::TabFocus); // The field with the focus receives the variable.
    m_template = new QPlainTextEdit(actions);
    m_template->setObjectName(u"alertTemplate"_s);
    m_template->setFont(editorFont());
    m_template->setLineWrapMode(QPlainTextEdit::NoWrap); // Qt would break ${name} after the $.
    new TemplateHighlighter(*m_template, PropertySyntax::Plain);

    auto *variables = new QMenu(insert);
    for (const QString &name : authoring::alertVariables()) {
        variables->addAction(name, this, [this, text = u"${%1}"_s.arg(name)] {
            if (focusWidget() == m_subject)
                return m_subject->insert(text);
            m_template->insertPlainText(text);
            m_template->setFocus(Qt::OtherFocusReason);
        });
    }
    connect(insert, &LinkButton::clicked, variables, [insert, variables] {
        variables->popup(insert->mapToGlobal(insert->rect().bottomLeft()));
    });
    connect(add, &LinkButton::clicked, this, [this] {
        editGroup({}, [](AlertActionGroup &group) { group.actions.push_back({u"Email"_s, {}}); });
        m_actions->focusLast();
    });

    auto *actionsHeading = new QHBoxLayout;
    actionsHeading->addWidget(fieldHeading(tr("Actions"), add), 1);
    actionsHeading->addWidget(m_group);
    actionsHeading->addWidget(add);
    auto *templateHeading = new QHBoxLayout;
    templateHeading->addWidget(fieldHeading(tr("Template"), m_template), 1);
    templateHeading->addWidget(insert);
    auto *layout = new QVBoxLayout(actions);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(6, this));
    layout->addLayout(actionsHeading);
    layout->addWidget(m_actions);
    layout->addWidget(m_desktop);
    layout->addWidget(fieldHeading(tr("Subject"), m_subject));
    layout->addWidget(m_subject);
    layout->addLayout(templateHeading);
    layout->addWidget(m_template, 1);
    return actions;
}

void AlertForm::connectFields()
{
    connect(m_name, &QLineEdit::textEdited, this, [this](const QString &text) {
        edit(u"name"_s, [&](Alert &alert) { alert.name = text; });
    });

    connect(m_enabled, &QCheckBox::toggled, this,
            [this](bool isOn) { edit({}, [&](Alert &alert) { alert.enabled = isOn; }); });
    connect(m_types, &QListWidget::itemChanged, this, [this](const QListWidgetItem *item) {
        edit({}, [&](Alert &alert) {
            const auto type = ErrorEventType(m_types->row(item));
            if (item->checkState() != Qt::Checked) {
                alert.trigger.types.erase(type);
                return;
            }
            // Any would make the choice of an error type pointless.
            if (type != ErrorEventType::Warning)
                alert.trigger.types.erase(ErrorEventType::Any);
            alert.trigger.types.insert(type);
        });
    });

    connect(m_channels, &AlertChannelTree::edited, this, [this](const AlertChannels &watched) {
        edit({}, [&](Alert &alert) { alert.trigger.channels = watched; });
    });

    connect(m_regex, &QLineEdit::textEdited, this, [this](const QString &text) {
        edit(u"triggerRegex"_s, [&](Alert &alert) { alert.trigger.regex = text; });
    });

    connect(m_conditions, &AlertConditionsForm::edited, this,
            [this](const AlertConditions &conditions, const QString &field) {
                edit(field, [&](Alert &alert) { alert.conditions = conditions; });
            });
    connect(m_desktop, &QCheckBox::toggled, this,
            [this](bool isOn) { edit({}, [&](Alert &alert) { alert.notifiesDesktop = isOn; }); });
    connect(m_group, &QComboBox::activated, this, &AlertForm::showGroup);
    connect(m_actions, &AlertActionList::edited, this,
            [this](size_t index, const AlertAction &action) {
                editGroup(u"action %1"_s.arg(index),
                          [&](AlertActionGroup &group) { group.actions[index] = action; });
            });
    connect(m_actions, &AlertActionList::removeRequested, this, [this](size_t index) {
        Q_EMIT edited(authoring::withoutAction(m_alert, size_t(m_group->currentIndex()), index),
                      {});
    });

    connect(m_subject, &QLineEdit::textEdited, this, [this](const QString &text) {
        editGroup(u"actionSubject"_s, [&](AlertActionGroup &group) { group.subject = text; });
    });

    connect(m_template, &QPlainTextEdit::textChanged, this, [this] {
        // Highlighting emits the signal too.
        if (m_isShowing || !m_template->document()->isModified())
            return;
        m_template->document()->setModified(false);
        editGroup(u"template"_s, [this](AlertActionGroup &group) {
            group.bodyTemplate = m_template->toPlainText();
        });
    });
}

void AlertForm::edit(const QString &field, const std::function<void(Alert &)> &change)
{
    if (m_isShowing)
        return;
    Alert alert = m_alert;
    change(alert);
    Q_EMIT edited(alert, field);
}

void AlertForm::editGroup(const QString &field,
                          const std::function<void(AlertActionGroup &)> &change)
{
    edit(field, [&](Alert &alert) {
        if (alert.actionGroups.empty())
            alert.actionGroups.emplace_back();
        change(alert.actionGroups[size_t(m_group->currentIndex())]);
    });
}

void AlertForm::setAlert(const Alert &alert)
{
    const QScopedValueRollback showing(m_isShowing, true);
    const int group = alert.id == m_alert.id ? m_group->currentIndex() : 0;
    const bool showsErrors = !alert.trigger.types.empty() || !alert.trigger.regex.isEmpty()
        || (alert.id == m_alert.id && !m_errors->isHidden());
    m_errors->setVisible(showsErrors);
    m_showErrors->setVisible(!showsErrors);

    m_alert = alert;
    showFieldText(m_name, alert.name);
    m_enabled->setChecked(alert.enabled);
    m_trigger->setEnabled(alert.trigger.isSupported);
    for (int row = 0; row < m_types->count(); ++row) {
        m_types->item(row)->setCheckState(
            alert.trigger.types.contains(ErrorEventType(row)) ? Qt::Checked : Qt::Unchecked);
    }

    m_channels->setChannels(alert.trigger.channels);
    showFieldText(m_regex, alert.trigger.regex);
    m_conditions->setConditions(alert.conditions);
    m_desktop->setChecked(alert.notifiesDesktop);
    m_group->clear();
    for (int number = 1; number <= std::max(1, int(alert.actionGroups.size())); ++number)
        m_group->addItem(tr("Group %1").arg(number));
    m_group->setCurrentIndex(std::min(group, m_group->count() - 1));
    m_group->setVisible(m_group->count() > 1);
    showGroup();
    m_warnings->setText(warnings().join(u'\n'));
    m_warnings->setVisible(!m_warnings->text().isEmpty());
}

void AlertForm::showGroup()
{
    const QScopedValueRollback showing(m_isShowing, true);
    const AlertActionGroup group = m_alert.actionGroups.empty()
        ? AlertActionGroup()
        : m_alert.actionGroups[size_t(m_group->currentIndex())];
    m_actions->setActions(group.actions);
    showFieldText(m_subject, group.subject);
    if (m_template->toPlainText() != group.bodyTemplate)
        m_template->setPlainText(group.bodyTemplate);
    m_template->document()->setModified(false);
}

void AlertForm::editName()
{
    m_name->setFocus(Qt::OtherFocusReason);
    m_name->selectAll();
}

QStringList AlertForm::warnings() const
{
    QStringList found = alertProblems(m_alert);
    if (m_alert.trigger.isSupported && m_alert.trigger.types.empty()
        && !m_alert.conditions.hasLimit())
        found << tr("No type of error is selected and no limit is set, so the alert never fires.");
    if (m_alert.trigger.isSupported && !watchesAnything(m_alert.trigger.channels))
        found << tr("No channel is selected, so the alert never fires.");
    QStringList protocols;
    for (const AlertActionGroup &group : m_alert.actionGroups) {
        for (const AlertAction &action : group.actions)
            protocols << action.protocol;
    }
    if (protocols.isEmpty() && !m_alert.notifiesDesktop)
        found << tr("The alert has no action, so it notifies nobody.");
    if (protocols.contains(u"Email"_s) && m_configuration.workspaceSettings().smtpHost.isEmpty())
        found << tr("Email cannot be sent until a mail server is entered in Settings.");
    return found;
}

} // namespace millrace::ui

#include "moc_alert_form.cpp"
