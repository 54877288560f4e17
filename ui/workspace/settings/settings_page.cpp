// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/settings/settings_page.h"

#include "engine/base/cron_schedule.h"
#include "engine/base/literals.h"
#include "engine/base/shared_promise.h"
#include "engine/base/when_ready.h"
#include "engine/model/errors/warning_levels.h"
#include "ui/common/core/diagnostic_menu.h"
#include "ui/common/core/export_notice.h"
#include "ui/common/core/save_bar.h"
#include "ui/common/core/secrets_question.h"
#include "ui/common/core/write_file.h"
#include "ui/common/diff/file_differences.h"
#include "ui/common/forms/metadata_columns.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_editing.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/conflict_notice.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/field_width.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/tag_chips.h"
#include "ui/common/widgets/text.h"
#include "ui/workspace/settings/editor_settings_form.h"
#include "ui/workspace/settings/storage_panel.h"
#include "ui/workspace/settings/warning_levels_list.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>
#include <QUndoCommand>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

const QString sectionHeading = u"sectionHeading"_s;

// Consecutive edits of the same kind merge into one undo step.
class SettingsChange : public QUndoCommand
{
public:
    SettingsChange(SettingsPage::State before, SettingsPage::State after, int field,
                   std::function<void(const SettingsPage::State &)> show)
        : QUndoCommand(SettingsPage::tr("Change settings")), m_before(std::move(before)),
          m_after(std::move(after)), m_field(field), m_show(std::move(show))
    {}
    void undo() override { m_show(m_before); }
    void redo() override { m_show(m_after); }
    int id() const override { return m_field; }
    bool mergeWith(const QUndoCommand *other) override
    {
        m_after = static_cast<const SettingsChange *>(other)->m_after;
        setObsolete(m_after == m_before);
        return true;
    }

private:
    const SettingsPage::State m_before;
    SettingsPage::State m_after;
    const int m_field;
    const std::function<void(const SettingsPage::State &)> m_show;
};

void addColor(QComboBox *box, const QString &name, const QString &color)
{
    box->addItem(name, color);
    box->setItemData(box->count() - 1, QColor(color), Qt::DecorationRole);
}

// Labels share one width so that the fields of all sections line up.
QLabel *fieldLabel(const QString &text, QWidget *field)
{
    auto *label = new QLabel(text, field->parentWidget());
    label->setMinimumWidth(scaled(160, field));
    label->setBuddy(field);
    return label;
}

// Each warning level counts as a setting of its own.
QString mergeWarningLevels(EditMerge &merge, const QString &base, const QString &ours,
                           const QString &theirs)
{
    if (theirs == base)
        return ours;

    QString merged = theirs;
    for (const QString &side : {base, ours}) {
        for (const ChosenLevel &wanted : chosenLevels(side)) {
            const auto levelIn = [&wanted](const QString &setting) {
                std::optional<decltype(wanted.level)> level;
                for (const ChosenLevel &each : chosenLevels(setting)) {
                    if (each.channelId == wanted.channelId && each.code == wanted.code)
                        level = each.level;
                }
                return level;
            };
            const auto level = merge.value(SettingsPage::tr("Warning levels"), levelIn(base),
                                           levelIn(ours), levelIn(theirs));
            if (level != levelIn(merged))
                merged = withLevel(merged, wanted.channelId, wanted.code, level);
        }
    }
    return merged;
}

// A conflict has the name of its setting.
SettingsPage::State mergeSettings(EditMerge &merge, const SettingsPage::State &base,
                                  const SettingsPage::State &ours,
                                  const SettingsPage::State &theirs)
{
    SettingsPage::State merged = theirs;
    const auto take = [&](const QString &name, auto part, auto member) {
        (merged.*part).*member = merge.value(name, (base.*part).*member, (ours.*part).*member,
                                             (theirs.*part).*member);
    };
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        const auto *text = std::get_if<WorkspaceSetting::Text>(&setting.value);
        if (text && *text == &WorkspaceSettings::warningLevels)
            continue;
        std::visit(
            [&](auto member) { take(setting.name, &SettingsPage::State::workspace, member); },
            setting.value);
    }
    merged.workspace.warningLevels = mergeWarningLevels(merge, base.workspace.warningLevels,
                                                        ours.workspace.warningLevels,
                                                        theirs.workspace.warningLevels);

    const auto takePruner = [&take](auto member) {
        take(SettingsPage::tr("Data Pruner"), &SettingsPage::State::pruner, member);
    };
    takePruner(&PrunerSettings::enabled);
    takePruner(&PrunerSettings::schedule);
    takePruner(&PrunerSettings::blockSize);
    takePruner(&PrunerSettings::archives);
    takePruner(&PrunerSettings::archiveFolder);
    takePruner(&PrunerSettings::eventDays);
    return merged;
}

QJsonObject settingsToJson(const SettingsPage::State &state)
{
    const PrunerSettings &pruner = state.pruner;
    QJsonObject json{{u"prunes"_s, pruner.enabled},
                     {u"schedule"_s, pruner.schedule},
                     {u"blockSize"_s, pruner.blockSize},
                     {u"archives"_s, pruner.archives},
                     {u"archiveFolder"_s, pruner.archiveFolder}};
    if (pruner.eventDays)
        json.insert(u"eventDays"_s, *pruner.eventDays);
    for (const WorkspaceSetting &setting : workspaceSettingList())
        json.insert(setting.name, setting.text(state.workspace));
    return json;
}

// What is missing has its default.
SettingsPage::State settingsFromJson(const QJsonObject &json)
{
    SettingsPage::State state;
    if (json.isEmpty())
        return state;

    state.pruner = {.enabled = json.value(u"prunes"_s).toBool(),
                    .schedule = json.value(u"schedule"_s).toString(),
                    .blockSize = json.value(u"blockSize"_s).toInt(),
                    .archives = json.value(u"archives"_s).toBool(),
                    .archiveFolder = json.value(u"archiveFolder"_s).toString()};
    if (json.contains(u"eventDays"_s))
        state.pruner.eventDays = json.value(u"eventDays"_s).toInt();
    for (const WorkspaceSetting &setting : workspaceSettingList())
        setting.set(state.workspace,
                    json.value(setting.name).toString(setting.text(state.workspace)));
    return state;
}

} // namespace

SettingsPage::SettingsPage(MessageService &messageService,
                           ConfigurationService &configurationService,
                           StorageService &storageService, QWidget *parent)
    : Page(parent), m_messageService(messageService), m_configurationService(configurationService),
      m_undo(new QUndoStack(this)), m_bar(new MessageBar(this))
{
    auto *form = new QWidget(this);
    form->setBackgroundRole(QPalette::Base);
    form->setAutoFillBackground(true);
    auto *sections = new QVBoxLayout(form);
    sections->setContentsMargins(scaled(24, this), 0, scaled(24, this), scaled(24, this));
    sections->setSpacing(scaled(8, this));
    makeEnvironmentSection(sections);
    makeWorkspaceSection(sections);
    makeNewChannelSection(sections);
    makeScriptSection(sections);
    addSection(sections, tr("Changes apply at once, to all workspaces."))
        ->addWidget(new EditorSettingsForm(this));
    makePrunerSection(sections);
    makeEmailSection(sections);
    makeBackupSection(sections, storageService);
    m_currentSection = m_sections.front()->objectName();
    m_noMatch = new QLabel(tr("No setting matches the search."), form);
    m_noMatch->setObjectName(u"settingsNoMatch"_s);
    m_noMatch->setContentsMargins(0, scaled(16, this), 0, 0);
    m_noMatch->hide();
    sections->addWidget(m_noMatch);
    sections->addStretch();
    form->setMaximumWidth(scaled(760, this));

    m_scroll = new QScrollArea(this);
    m_scroll->setObjectName(u"settingsScroll"_s);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setWidgetResizable(true);
    m_scroll->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_scroll->viewport()->setBackgroundRole(QPalette::Base);
    m_scroll->setWidget(form);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    auto *saveBar = new SaveBar(tr("These settings apply to the whole workspace."), this);
    m_search = new FilterEdit(u"search"_s, tr("Search settings"), saveBar);
    m_search->setObjectName(u"settingsSearch"_s);
    m_search->setFixedWidth(scaled(260, this));
    static_cast<QBoxLayout *>(saveBar->layout())->insertWidget(0, m_search);
    connect(m_search, &QLineEdit::textChanged, this, &SettingsPage::showMatches);
    connect(m_scroll->verticalScrollBar(), &QScrollBar::valueChanged, this,
            &SettingsPage::noteTopSection);
    layout->addWidget(saveBar);
    layout->addWidget(m_scroll, 1);

    const auto overwrite = [this] {
        follow(OnConflict::Overwrite);
        save();
    };
    m_conflict = new ConflictNotice(tr("The settings were changed elsewhere."),
                                    {[this] { discard(); }, overwrite}, this);
    // Undo can take back the edit that was in conflict.
    const auto checkConflict = [this] {
        if (m_conflict->hasMessage() && !isModified())
            follow(OnConflict::Ask);
    };
    connect(m_undo, &QUndoStack::indexChanged, this, checkConflict, Qt::QueuedConnection);
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            [this] { reload(); });
    m_base = {configurationService.workspaceSettings(), {}};
    showState(m_base);
    reload();
}

SettingsPage::~SettingsPage()
{
    if (QWidget *focused = focusWidget())
        focused->clearFocus(); // Commit an open cell editor before members are destroyed.
    m_undo->disconnect(this); // ~QUndoStack emits signals.
}

void SettingsPage::setChannels(const ChannelList &channels)
{
    m_warningLevels->setChannels(channels);
}

NavigationTarget SettingsPage::location() const
{
    return {PageId::Settings, {}, ItemPlace{m_currentSection}};
}

QJsonObject SettingsPage::recoveryState() const
{
    QJsonObject state = settingsToJson(m_state);
    state.insert(u"base"_s, settingsToJson(m_base));
    return state;
}

void SettingsPage::recover(const QJsonObject &state)
{
    rebase(settingsFromJson(state.value(u"base"_s).toObject()), settingsFromJson(state));
    reload();
}

void SettingsPage::goTo(const NavigationTarget &location)
{
    QWidget *place = location.item().isEmpty() ? nullptr : findChild<QWidget *>(location.item());
    const auto section = std::ranges::find_if(
        m_sections, [place](const QWidget *each) { return each->isAncestorOf(place); });
    if (section == m_sections.end()) {
        m_search->setFocus(Qt::OtherFocusReason);
        return;
    }

    m_search->clear();
    m_currentSection = (*section)->objectName();
    const bool isSection = place == *section;
    QWidget *field = isSection ? focusTarget(place) : place;
    // A disabled field follows the check box that enables it.
    while (field && !place->isEnabled() && !qobject_cast<QCheckBox *>(field))
        field = field->previousInFocusChain();
    if (field)
        field->setFocus(Qt::OtherFocusReason);
    const auto scroll = [this, place, isSection] {
        const QScopedValueRollback jumping(m_isJumping, true);
        if (isSection)
            m_scroll->verticalScrollBar()->setValue(place->y());
        else
            m_scroll->ensureWidgetVisible(place, 0, m_scroll->height() / 3);
    };

    // A new page has its size only after the pending layout requests.
    QMetaObject::invokeMethod(place, scroll, Qt::QueuedConnection);
}

std::vector<SettingsPage::Field> SettingsPage::fields() const
{
    std::vector<Field> fields;
    QString section;
    for (const QWidget *widget : m_scroll->widget()->findChildren<QWidget *>()) {
        const auto *button = qobject_cast<const QAbstractButton *>(widget);
        const QString label = widget->accessibleName().isEmpty() && button
            ? button->text()
            : widget->accessibleName();
        if (widget->objectName() == sectionHeading)
            section = static_cast<const QLabel *>(widget)->text();
        else if (widget->focusPolicy() != Qt::NoFocus && widget->isVisibleTo(this)
                 && !widget->objectName().isEmpty() && !label.isEmpty())
            fields.push_back({widget->objectName(), label, section});
    }
    return fields;
}

QString SettingsPage::title() const
{
    return tr("Settings");
}

QString SettingsPage::iconName() const
{
    return u"settings"_s;
}

bool SettingsPage::isModified() const
{
    return m_state != m_base;
}

std::vector<SettingsPage::Section> SettingsPage::sections()
{
    return {{u"section.environment"_s, tr("Environment")},
            {u"section.deployment"_s, tr("Deployment")},
            {u"section.newChannels"_s, tr("New channels")},
            {u"section.scripts"_s, tr("Scripts")},
            {u"section.scriptEditor"_s, tr("Script editor")},
            {u"section.dataPruner"_s, tr("Data Pruner")},
            {u"section.email"_s, tr("Email")},
            {u"section.backup"_s, tr("Backup")},
            {u"section.export"_s, tr("Export")}};
}

// Appends the next of sections(), and returns the layout for its fields.
QVBoxLayout *SettingsPage::addSection(QVBoxLayout *page, const QString &help)
{
    const Section section = sections().at(size_t(m_sections.size()));
    auto *box = new QWidget(page->parentWidget());
    box->setObjectName(section.name);
    m_sections << box;
    page->addWidget(box);
    auto *layout = new QVBoxLayout(box);
    layout->setContentsMargins(0, scaled(16, this), 0, 0);
    layout->setSpacing(scaled(8, this));
    auto *heading = new QLabel(section.title, box);
    heading->setObjectName(sectionHeading);
    heading->setFont(semibold(font()));
    layout->addWidget(heading);
    if (!help.isEmpty()) {
        auto *text = new ColorLabel(help, Token::Text2, box);
        text->setWordWrap(true);
        layout->addWidget(text);
    }
    return layout;
}

// Shows the sections in whose labels, explanations and tooltips all words occur.
void SettingsPage::showMatches()
{
    const QStringList words = m_search->text().split(u' ', Qt::SkipEmptyParts);
    for (QWidget *section : std::as_const(m_sections)) {
        QStringList texts;
        for (const QWidget *part : section->findChildren<QWidget *>()) {
            if (qobject_cast<const QLabel *>(part) || qobject_cast<const QAbstractButton *>(part))
                texts << part->property("text").toString();
            texts << part->accessibleName() << part->toolTip();
        }
        section->setVisible(std::ranges::all_of(words, [&texts](const QString &word) {
            return !texts.filter(word, Qt::CaseInsensitive).isEmpty();
        }));
    }
    m_noMatch->setVisible(std::ranges::all_of(m_sections, &QWidget::isHidden));
}

// Lets the contents follow the user's scrolling.
void SettingsPage::noteTopSection()
{
    const int top = m_scroll->verticalScrollBar()->value() + scaled(24, this);
    const auto section = std::ranges::find_if(m_sections, [top](const QWidget *each) {
        return !each->isHidden() && each->geometry().bottom() > top;
    });
    if (!m_isJumping && section != m_sections.end()
        && std::exchange(m_currentSection, (*section)->objectName()) != (*section)->objectName())
        Q_EMIT statusTextChanged(); // Unlike moved(), it adds nothing to the history.
}

QFormLayout *SettingsPage::addForm(QVBoxLayout *layout)
{
    auto *form = new QFormLayout;
    form->setHorizontalSpacing(scaled(16, this));
    form->setVerticalSpacing(scaled(8, this));
    form->setFieldGrowthPolicy(QFormLayout::FieldsStayAtSizeHint);
    layout->addLayout(form);
    return form;
}

QCheckBox *SettingsPage::addCheck(QVBoxLayout *layout, const QString &name, const QString &text,
                                  const QString &help)
{
    auto *box = new QCheckBox(text, this);
    box->setObjectName(name);
    box->setAccessibleName(text);
    box->setToolTip(help);
    connect(box, &QCheckBox::toggled, this, &SettingsPage::edited);
    layout->addWidget(box);
    return box;
}

QSpinBox *SettingsPage::addSpin(QFormLayout *form, const QString &name, const QString &label,
                                int minValue, int maxValue, const QString &suffix)
{
    auto *spin = new QSpinBox(this);
    spin->setObjectName(name);
    spin->setAccessibleName(label);
    spin->setRange(minValue, maxValue);
    spin->setSuffix(suffix);
    setFieldWidth(spin, FieldWidth::Short);
    connect(spin, &QSpinBox::valueChanged, this, &SettingsPage::edited);
    form->addRow(fieldLabel(label, spin), spin);
    return spin;
}

QLineEdit *SettingsPage::addLine(QFormLayout *form, const QString &name, const QString &label)
{
    auto *line = new QLineEdit(this);
    line->setObjectName(name);
    line->setAccessibleName(label);
    line->setFixedWidth(pixelsOf(FieldWidth::Medium, line));
    connect(line, &QLineEdit::textChanged, this, &SettingsPage::edited);
    form->addRow(fieldLabel(label, line), line);
    return line;
}

void SettingsPage::makeEnvironmentSection(QVBoxLayout *page)
{
    QVBoxLayout *layout = addSection(
        page,
        tr("A name and color at the top of the window distinguish this workspace from others."));
    QFormLayout *form = addForm(layout);
    QLineEdit *name = addLine(form, u"environmentName"_s, tr("Environment name"));
    name->setPlaceholderText(tr("Such as Test or Production"));
    m_lines.emplace_back(name, &WorkspaceSettings::environmentName);

    m_color = new QComboBox(this);
    m_color->setObjectName(u"environmentColor"_s);
    m_color->setAccessibleName(tr("Environment color"));
    m_color->addItem(tr("None"), u""_s);
    for (const auto &[colorName, color] : tagColors())
        addColor(m_color, colorName, QColor(color.red, color.green, color.blue).name());
    connect(m_color, &QComboBox::currentIndexChanged, this, &SettingsPage::edited);
    form->addRow(fieldLabel(m_color->accessibleName(), m_color), m_color);
}

void SettingsPage::makeWorkspaceSection(QVBoxLayout *page)
{
    QVBoxLayout *layout = addSection(page, {});
    m_deployAtStart = addCheck(layout, u"deployAtStart"_s,
                               tr("Restore deployed channels when the workspace is opened"));
    m_clearGlobalMap = addCheck(layout, u"clearGlobalMap"_s,
                                tr("Clear global map on redeploy of all channels"));
    m_portability = addCheck(layout, u"portabilityWarnings"_s,
                             tr("Warn about features that do not work on OIE"));

    m_warningLevels = new WarningLevelsList(this);
    connect(m_warningLevels, &WarningLevelsList::edited, this, &SettingsPage::edited);
    layout->addWidget(m_warningLevels);
}

void SettingsPage::makeNewChannelSection(QVBoxLayout *page)
{
    QVBoxLayout *layout = addSection(
        page, tr("Default metadata columns for new channels. Existing channels are not affected."));
    m_columns = new MetaDataColumnsTable(tr("Metadata columns"), this);
    connect(m_columns, &MetaDataColumnsTable::edited, this, &SettingsPage::edited);
    connect(m_columns, &MetaDataColumnsTable::edited, this, [this] {
        const Result<void> checked = checkSettings({.newChannelColumns = m_columns->columns()});
        m_columns->setProblem(checked ? QString() : checked.error().message);
    });
    layout->addWidget(m_columns);
}

void SettingsPage::makeScriptSection(QVBoxLayout *page)
{
    QVBoxLayout *layout = addSection(
        page,
        tr("Permissions for scripts, and limits for scripts and messages. A channel takes them "
           "over when it is next deployed."));
    m_files = addCheck(layout, u"scriptFiles"_s, tr("Allow reading and writing files"));
    m_network = addCheck(layout, u"scriptNetwork"_s,
                         tr("Allow network access: HTTP, mail, databases"));
    m_programs = addCheck(layout, u"scriptPrograms"_s, tr("Allow running other programs"));
    QFormLayout *form = addForm(layout);
    m_seconds = addSpin(form, u"scriptSeconds"_s, tr("Script timeout"), 0, 86400, tr(" s"));
    m_seconds->setSpecialValueText(tr("none"));
    m_megabytes = addSpin(form, u"scriptMegabytes"_s, tr("Script memory limit"), 16, 65536,
                          tr(" MB"));
    m_messageSeconds = addSpin(form, u"messageSeconds"_s, tr("Message time limit"), 0, 86400,
                               tr(" s"));
    m_messageSeconds->setSpecialValueText(tr("none"));
    m_messageSeconds->setToolTip(tr("Processor time for each stage of a message, including its "
                                    "scripts. Waiting does not count."));
    m_messageMegabytes = addSpin(form, u"messageMegabytes"_s, tr("Message memory limit"), 1, 65536,
                                 tr(" MB"));
    m_messageMegabytes->setToolTip(
        tr("Memory for converting a message, in addition to 16 times its size."));
    m_messageSizeMegabytes = addSpin(form, u"messageSizeMegabytes"_s, tr("Message size limit"), 1,
                                     2000, tr(" MB"));
    m_messageSizeMegabytes->setToolTip(
        tr("A larger message is not processed. Streamed attachments do not count, and a batch "
           "counts by its messages."));
    m_inFlightMegabytes = addSpin(form, u"inFlightMegabytes"_s, tr("Incoming memory limit"), 0,
                                  1 << 20, tr(" MB"));
    m_inFlightMegabytes->setSpecialValueText(tr("automatic"));
    m_inFlightMegabytes->setToolTip(
        tr("Memory for the large messages that all listeners are receiving and processing. Beyond "
           "it, senders wait. A message counts four times its size. Changes apply at once."));
}

void SettingsPage::makeEmailSection(QVBoxLayout *page)
{
    QVBoxLayout *layout = addSection(
        page, tr("The mail server for alerts and scripts. Destinations have their own settings."));
    QFormLayout *form = addForm(layout);
    const auto add = [&](const QString &name, const QString &label, WorkspaceSetting::Text text) {
        return m_lines.emplace_back(addLine(form, name, label), text).first;
    };
    add(u"smtpHost"_s, tr("SMTP host"), &WorkspaceSettings::smtpHost);
    add(u"smtpPort"_s, tr("SMTP port"), &WorkspaceSettings::smtpPort);
    add(u"smtpTimeout"_s, tr("Send timeout (ms)"), &WorkspaceSettings::smtpTimeout);
    add(u"smtpFrom"_s, tr("Default from address"), &WorkspaceSettings::smtpFrom);
    m_smtpSecure = new QComboBox(this);
    m_smtpSecure->setObjectName(u"smtpSecure"_s);
    m_smtpSecure->setAccessibleName(tr("Secure connection"));
    m_smtpSecure->addItem(tr("None"), u"none"_s);
    m_smtpSecure->addItem(tr("STARTTLS"), u"tls"_s);
    m_smtpSecure->addItem(tr("SSL"), u"ssl"_s);
    connect(m_smtpSecure, &QComboBox::currentIndexChanged, this, &SettingsPage::edited);
    form->addRow(fieldLabel(m_smtpSecure->accessibleName(), m_smtpSecure), m_smtpSecure);

    m_smtpAuth = addCheck(layout, u"smtpAuth"_s, tr("Require authentication"));
    form = addForm(layout);
    QLineEdit *user = add(u"smtpUsername"_s, tr("Username"), &WorkspaceSettings::smtpUsername);
    QLineEdit *password = add(u"smtpPassword"_s, tr("Password"), &WorkspaceSettings::smtpPassword);
    password->setEchoMode(QLineEdit::Password);

    m_smtpOAuth = addCheck(layout, u"smtpOAuth"_s,
                           tr("Log in with OAuth 2.0 instead of a password"));
    form = addForm(layout);
    QLineEdit *url = add(u"smtpOAuthTokenEndpointUrl"_s, tr("Token endpoint URL"),
                         &WorkspaceSettings::smtpOAuthTokenEndpointUrl);
    QLineEdit *id = add(u"smtpOAuthClientId"_s, tr("Client ID"),
                        &WorkspaceSettings::smtpOAuthClientId);
    QLineEdit *secret = add(u"smtpOAuthClientSecret"_s, tr("Client secret"),
                            &WorkspaceSettings::smtpOAuthClientSecret);
    secret->setEchoMode(QLineEdit::Password);
    QLineEdit *scope = add(u"smtpOAuthScope"_s, tr("OAuth scope"),
                           &WorkspaceSettings::smtpOAuthScope);
    const auto enableLogin = [this, user, password, url, id, secret, scope] {
        const bool usesOAuth = m_smtpOAuth->isChecked();
        user->setEnabled(m_smtpAuth->isChecked() || usesOAuth);
        password->setEnabled(m_smtpAuth->isChecked() && !usesOAuth);
        for (QLineEdit *line : {url, id, secret, scope})
            line->setEnabled(usesOAuth);
    };
    enableLogin();
    for (QCheckBox *box : {m_smtpAuth, m_smtpOAuth})
        connect(box, &QCheckBox::toggled, this, enableLogin);

    m_testEmail = new QPushButton(tr("Send test email"), this);
    m_testEmail->setObjectName(u"sendTestEmail"_s);
    connect(m_testEmail, &QPushButton::clicked, this, &SettingsPage::sendTestEmail);
    layout->addWidget(m_testEmail, 0, Qt::AlignLeft);
}

void SettingsPage::sendTestEmail()
{
    m_bar->dismiss();
    m_testEmail->setEnabled(false);
    whenReady(this, m_configurationService.sendTestEmail(m_state.workspace),
              [this](const Result<void> &sent) {
                  m_testEmail->setEnabled(true);
                  if (sent)
                      m_bar->show(MessageBar::Kind::Good,
                                  tr("Sent a test email to the default from address."), QString());
                  else
                      m_bar->show(MessageBar::Kind::Error, tr("The test email was not sent."),
                                  sent.error().message);
              });
}

void SettingsPage::makePrunerSection(QVBoxLayout *page)
{
    QVBoxLayout *layout = addSection(
        page, tr("Removes old messages according to each channel's pruning settings."));
    m_prunes = addCheck(layout, u"prunerEnabled"_s, tr("Run on a schedule"));
    QFormLayout *form = addForm(layout);
    m_schedule = addLine(form, u"prunerSchedule"_s, tr("Schedule (cron)"));
    m_scheduleProblem = new ErrorLine(this);
    m_scheduleProblem->setObjectName(u"prunerProblem"_s);
    m_scheduleProblem->setWordWrap(true);
    m_scheduleProblem->hide();
    form->addRow(QString(), m_scheduleProblem);
    m_blockSize = addSpin(form, u"prunerBlockSize"_s, tr("Block size"), 50, 10000, {});
    m_eventDays = addSpin(form, u"prunerEventDays"_s, tr("Keep events for"), -1, 36500,
                          tr(" days"));
    m_eventDays->setSpecialValueText(tr("unlimited"));
    m_archives = addCheck(layout, u"prunerArchives"_s, tr("Archive messages before pruning"));
    QFormLayout *archive = addForm(layout);
    m_archiveFolder = addLine(archive, u"prunerFolder"_s, tr("Archive folder"));

    auto *row = new QHBoxLayout;
    row->setSpacing(scaled(8, this));
    m_pruneNow = new QPushButton(tr("Run now"), this);
    m_pruneNow->setObjectName(u"pruneNow"_s);
    m_stopPruning = new LinkButton(tr("Cancel"), this);
    m_stopPruning->setObjectName(u"stopPruning"_s);
    m_stopPruning->setAccessibleName(tr("Cancel pruning"));
    m_stopPruning->hide();
    row->addWidget(m_pruneNow);
    row->addWidget(m_stopPruning);
    row->addStretch();
    layout->addLayout(row);
    m_report = new QLabel(tr("The pruner has not run since startup."), this);
    m_report->setObjectName(u"pruneReport"_s);
    m_report->setWordWrap(true);
    m_report->setTextFormat(Qt::PlainText);
    layout->addWidget(m_report);
    connect(m_pruneNow, &QPushButton::clicked, this, &SettingsPage::runPruner);
    connect(m_stopPruning, &LinkButton::clicked, this, [this] { m_messageService.haltPruner(); });
}

void SettingsPage::makeBackupSection(QVBoxLayout *page, StorageService &storageService)
{
    QVBoxLayout *layout = addSection(
        page,
        tr("A backup contains everything, including messages. Channels keep running while "
           "it is written."));
    layout->addWidget(new StoragePanel(storageService, this));
    layout = addSection(
        page,
        tr("Exports channels, code and settings to one file, like OIE's server configuration, for "
           "another workspace or OIE. It is not a backup: it lacks messages, certificates, tests, "
           "and the configuration of the broker and AS4."));
    auto *row = new QHBoxLayout;
    auto *button = new QPushButton(tr("Export workspace…"), this);
    button->setObjectName(u"exportWorkspace"_s);
    connect(button, &QPushButton::clicked, this, &SettingsPage::chooseBackup);
    row->addWidget(button);
    row->addStretch();
    layout->addLayout(row);
}

SettingsPage::State SettingsPage::formState() const
{
    State state = m_state;
    WorkspaceSettings &workspace = state.workspace;
    workspace.deployAtStart = m_deployAtStart->isChecked();
    workspace.clearGlobalMapAtRedeploy = m_clearGlobalMap->isChecked();
    workspace.portabilityWarnings = m_portability->isChecked();
    workspace.warningLevels = m_warningLevels->levels();
    workspace.newChannelColumns = m_columns->columns();
    workspace.scriptsMayUseFiles = m_files->isChecked();
    workspace.scriptsMayUseNetwork = m_network->isChecked();
    workspace.scriptsMayRunPrograms = m_programs->isChecked();
    workspace.scriptSeconds = m_seconds->value();
    workspace.scriptMegabytes = m_megabytes->value();
    workspace.messageSeconds = m_messageSeconds->value();
    workspace.messageMegabytes = m_messageMegabytes->value();
    workspace.messageSizeMegabytes = m_messageSizeMegabytes->value();
    workspace.inFlightMegabytes = m_inFlightMegabytes->value();
    for (const auto &[line, text] : m_lines)
        workspace.*text = line->text();
    workspace.smtpSecure = m_smtpSecure->currentData().toString();
    workspace.smtpAuth = m_smtpAuth->isChecked();
    workspace.smtpAuthType = m_smtpOAuth->isChecked() ? u"OAUTH"_s : QString();
    workspace.environmentColor = m_color->currentData().toString();
    PrunerSettings &pruner = state.pruner;
    pruner.enabled = m_prunes->isChecked();
    pruner.schedule = m_schedule->text().trimmed();
    pruner.blockSize = m_blockSize->value();
    pruner.eventDays = m_eventDays->value() < 0 ? std::nullopt
                                                : std::optional(m_eventDays->value());
    pruner.archives = m_archives->isChecked();
    pruner.archiveFolder = m_archiveFolder->text().trimmed();
    return state;
}

void SettingsPage::showState(const State &state)
{
    const QScopedValueRollback showing(m_showing, true);
    m_state = state;
    m_deployAtStart->setChecked(state.workspace.deployAtStart);
    m_clearGlobalMap->setChecked(state.workspace.clearGlobalMapAtRedeploy);
    m_portability->setChecked(state.workspace.portabilityWarnings);
    m_warningLevels->setLevels(state.workspace.warningLevels);
    m_columns->setColumns(state.workspace.newChannelColumns);
    m_columns->setProblem({});
    m_files->setChecked(state.workspace.scriptsMayUseFiles);
    m_network->setChecked(state.workspace.scriptsMayUseNetwork);
    m_programs->setChecked(state.workspace.scriptsMayRunPrograms);
    m_seconds->setValue(state.workspace.scriptSeconds);
    m_megabytes->setValue(state.workspace.scriptMegabytes);
    m_messageSeconds->setValue(state.workspace.messageSeconds);
    m_messageMegabytes->setValue(state.workspace.messageMegabytes);
    m_messageSizeMegabytes->setValue(state.workspace.messageSizeMegabytes);
    m_inFlightMegabytes->setValue(state.workspace.inFlightMegabytes);
    for (const auto &[line, text] : m_lines) {
        if (line->text() != state.workspace.*text)
            line->setText(state.workspace.*text);
    }

    m_smtpSecure->setCurrentIndex(m_smtpSecure->findData(state.workspace.smtpSecure));
    m_smtpAuth->setChecked(state.workspace.smtpAuth);
    m_smtpOAuth->setChecked(state.workspace.usesSmtpOAuth());
    const QString &color = state.workspace.environmentColor;
    if (m_color->findData(color) < 0) // The command line accepts any color.
        addColor(m_color, color, color);
    m_color->setCurrentIndex(m_color->findData(color));
    m_prunes->setChecked(state.pruner.enabled);
    if (m_schedule->text().trimmed() != state.pruner.schedule)
        m_schedule->setText(state.pruner.schedule);
    m_blockSize->setValue(state.pruner.blockSize);
    m_eventDays->setValue(state.pruner.eventDays.value_or(-1));
    m_archives->setChecked(state.pruner.archives);
    if (m_archiveFolder->text().trimmed() != state.pruner.archiveFolder)
        m_archiveFolder->setText(state.pruner.archiveFolder);
    refresh();
    Q_EMIT titleChanged();
}

void SettingsPage::edited()
{
    if (m_showing)
        return;
    showScheduleProblem({});
    const State wanted = formState();
    if (wanted == m_state)
        return;
    const auto fields = findChildren<QWidget *>();
    const int field = int(fields.indexOf(qobject_cast<QWidget *>(sender())));
    // The form has the new state at first. After an undo or redo, the field may be out of sight.
    const auto show = [this, widget = fields.value(field)](const State &state) {
        if (widget && state != formState()) {
            m_search->clear();
            m_scroll->ensureWidgetVisible(widget);
        }
        showState(state);
    };
    m_undo->push(new SettingsChange(m_state, wanted, field, show));
}

// Reads the stored settings, follows them, and calls `then`.
void SettingsPage::reload(const std::function<void()> &then)
{
    whenReady(this, m_messageService.prunerSettings(),
              [this, then](const Result<PrunerSettings> &pruner) {
                  if (m_savesLeft > 0)
                      return;
                  if (pruner)
                      m_storedPruner = *pruner;
                  else
                      m_bar->show(MessageBar::Kind::Error,
                                  tr("The Data Pruner's settings cannot be read."),
                                  pruner.error().message);
                  if (then || !postponeWhileCellIsEdited(this, [this] { reload(); }))
                      follow(OnConflict::Ask);
                  if (then)
                      then();
              });
}

// Merges the edits, setting by setting, with what someone else has saved.
void SettingsPage::follow(OnConflict choice)
{
    if (m_savesLeft > 0)
        return;
    const State stored{m_configurationService.workspaceSettings(),
                       m_storedPruner.value_or(m_base.pruner)};
    if (stored == m_base)
        return m_conflict->setConflicts({});

    EditMerge merge;
    const State merged = mergeSettings(merge, m_base, m_state, stored);
    if (merge.succeeds(choice))
        return rebase(stored, merged);

    const std::vector<Field> all = fields();
    QStringList labels;
    for (const QString &name : merge.conflicts()) {
        const std::optional<Field> field = findItemBy(all, &Field::name, name);
        labels << (field ? field->label : name);
    }
    m_conflict->setConflicts(labels);
}

// The edits become one undo step, because earlier steps would bring back outdated values.
void SettingsPage::rebase(const State &stored, const State &edited)
{
    m_conflict->setConflicts({});
    m_base = stored;
    showState(edited);
    m_undo->clear();
    if (edited != stored) {
        m_undo->push(new SettingsChange(stored, edited, -1,
                                        std::bind_front(&SettingsPage::showState, this)));
    }
}

void SettingsPage::discard()
{
    const State stored{m_configurationService.workspaceSettings(),
                       m_storedPruner.value_or(m_base.pruner)};
    showScheduleProblem({});
    rebase(stored, stored);
}

void SettingsPage::refresh()
{
    m_archiveFolder->setEnabled(m_archives->isChecked());
    m_schedule->setEnabled(m_prunes->isChecked());
}

void SettingsPage::save()
{
    follow(OnConflict::Ask);
    if (m_conflict->hasMessage()) {
        m_conflict->showRefusal();
        Q_EMIT saveRefused();
        return;
    }
    whenFailLevelsConfirmed(m_base.workspace, m_state.workspace.warningLevels, this,
                            [this] { saveConfirmed(); });
}

void SettingsPage::saveConfirmed()
{
    if (!m_saveTask.tryStart())
        return;
    m_savesLeft = 2;
    m_saving = m_state;
    m_bar->dismiss();
    const bool changesPruner = m_saving.pruner != m_base.pruner;
    whenReady(this,
              m_configurationService.saveWorkspaceSettings(m_saving.workspace, m_base.workspace),
              [this](const Result<void> &outcome) { saved(outcome, false); });
    whenReady(this,
              changesPruner ? m_messageService.setPrunerSettings(m_saving.pruner, m_base.pruner)
                            : readyFuture(Result<void>()),
              [this](const Result<void> &outcome) { saved(outcome, true); });
}

void SettingsPage::saved(const Result<void> &outcome, bool isPruner)
{
    --m_savesLeft;
    if (outcome && isPruner)
        m_storedPruner = m_base.pruner = m_saving.pruner;
    else if (outcome)
        m_base.workspace = m_saving.workspace;
    else if (outcome.error().code == ErrorCode::Conflict)
        m_saveConflict = outcome.error();
    else if (isPruner && !CronSchedule::parse(m_saving.pruner.schedule))
        showScheduleProblem(outcome.error().message);
    else
        m_bar->show(MessageBar::Kind::Error,
                    isPruner ? tr("The Data Pruner's settings were not saved.")
                             : tr("The settings were not saved."),
                    outcome.error().message);
    if (m_savesLeft > 0)
        return;

    const bool savesAgain = m_saveTask.finish();
    const std::optional<Error> conflict = std::exchange(m_saveConflict, std::nullopt);
    Q_EMIT titleChanged();
    reload([this, savesAgain, conflict, outdated = m_base] {
        const bool hasMetChange = m_base != outdated || m_conflict->hasMessage();
        if (conflict && !hasMetChange)
            m_bar->show(MessageBar::Kind::Error, tr("The settings were not saved."),
                        conflict->message);
        else if ((conflict || savesAgain) && isModified())
            save();
    });
}

// An empty `problem` hides the error.
void SettingsPage::showScheduleProblem(const QString &problem)
{
    if (!problem.isEmpty())
        goTo({PageId::Settings, {}, ItemPlace{m_schedule->objectName()}});
    m_scheduleProblem->setText(problem);
    m_scheduleProblem->setVisible(!problem.isEmpty());
    m_schedule->setProperty("invalid", !problem.isEmpty());
    m_schedule->update();
}

void SettingsPage::runPruner()
{
    m_pruneNow->setEnabled(false);
    m_stopPruning->show();
    m_report->setText(tr("Running…"));
    whenReady(this, m_messageService.prune(),
              [this](const Result<std::vector<PruneReport>> &reports) {
                  m_pruneNow->setEnabled(true);
                  m_stopPruning->hide();
                  showReports(reports);
              });
}

void SettingsPage::showReports(const Result<std::vector<PruneReport>> &reports)
{
    if (!reports) {
        m_report->setText(reports.error().message);
        return;
    }
    QStringList lines;
    for (const PruneReport &report : *reports) {
        QString line = tr("%1: %2 removed, content removed from %3")
                           .arg(report.channelName, grouped(report.messages),
                                grouped(report.contents));
        if (!report.archives.isEmpty())
            line += tr(", archived in %1").arg(report.archives.join(u", "_s));
        if (report.isHalted)
            line += tr(", canceled");
        if (!report.problem.isEmpty())
            line += u". "_s + report.problem;
        lines << line;
    }
    m_report->setText(lines.isEmpty() ? tr("Nothing to do: no channel has pruning enabled.")
                                      : lines.join(QLatin1Char('\n')));
}

void SettingsPage::chooseBackup()
{
    if (m_folder)
        whenSameAsFiles(*m_folder, {}, this, [this] { chooseBackupFile(); });
    else
        chooseBackupFile();
}

void SettingsPage::chooseBackupFile()
{
    const QString fileName = QFileDialog::getSaveFileName(
        this, tr("Export workspace"), u"workspace.xml"_s, tr("Backups (*.xml)"));
    if (fileName.isEmpty())
        return;
    const auto write = [this, fileName](const Result<QByteArray> &xml) {
        const QString problem = xml ? writeFile(fileName, *xml) : xml.error().message;
        if (problem.isEmpty())
            showExported(m_bar, m_configurationService, {*xml}, tr("Exported the workspace"),
                         tr("to %1.").arg(QDir::toNativeSeparators(fileName)));
        else
            m_bar->show(MessageBar::Kind::Error, tr("The workspace was not exported."), problem);
    };
    whenReady(this, m_configurationService.exportWorkspace(),
              [this, write](const Result<QByteArray> &xml) { chooseSecrets(this, xml, write); });
}

} // namespace millrace::ui

#include "moc_settings_page.cpp"
