// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/configuration_tabs.h"

#include "engine/base/literals.h"
#include "engine/model/settings/as4_configuration.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/write_file.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/text.h"
#include "ui/messaging/as4/as4_channels.h"
#include "ui/messaging/as4/as4_text.h"

#include <QAction>
#include <QFile>
#include <QFileDialog>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr qint64 maxConfigurationBytes = 16 << 20;

template<typename Item>
QStringList replacedNames(const std::vector<Item> &existing, const std::vector<Item> &imported)
{
    QStringList names;
    for (const Item &item : imported) {
        const auto old = std::ranges::find(existing, item.name, &Item::name);
        if (old != existing.end() && *old != item)
            names << item.name;
    }
    return names;
}

// Returns the settings that differ, as in "retentionDays: 100".
QStringList changedSettings(const as4::Settings &current, const as4::Settings &imported)
{
    const auto members = [](const as4::Settings &settings) {
        return QJsonDocument::fromJson(as4::toJson({.settings = settings}))[u"settings"].toObject();
    };
    const QJsonObject before = members(current);
    const QJsonObject after = members(imported);
    QStringList changes;
    for (auto member = after.begin(); member != after.end(); ++member) {
        if (member.value() != before[member.key()])
            changes << member.key() + u": "_s + member.value().toVariant().toString();
    }
    return changes;
}

} // namespace

As4ConfigurationTab::As4ConfigurationTab(const As4Context &context, const QString &noun,
                                         const QString &title,
                                         const std::vector<RowTable::Column> &columns,
                                         const QString &newText, QWidget *parent)
    : AdminTab(u"as4"_s, context.feed, context.bar, parent), m_context(context),
      m_table(new RowTable(u"as4"_s + noun, title, columns, this))
{
    using enum As4Dialogs::Saving;
    addCommand(u"new"_s + noun, newText, u"plus"_s, [this] { edit({}, AsNew); });
    m_selectionCommands = {
        addCommand(u"edit"_s + noun, tr("Edit…"), u"settings"_s,
                   [this] { edit(m_table->selectedKey(), InPlace); }),
        addCommand(u"duplicate"_s + noun, tr("Copy…"), u"copy"_s,
                   [this] { edit(m_table->selectedKey(), AsNew); }),
        addCommand(u"remove"_s + noun, tr("Remove"), u"trash"_s, [this] { askRemove(); })};
    const QString filter = tr("JSON files (*.json);;All files (*)");
    addCommand(u"import"_s + noun, tr("Import…"), u"import"_s, [this, filter] {
        const QString path = QFileDialog::getOpenFileName(this, tr("Import AS4 configuration"), {},
                                                          filter);
        if (!path.isEmpty())
            importFrom(path);
    });

    QAction *exportAll = addCommand(
        u"export"_s + noun, tr("Export all…"), u"export"_s, [this, filter] {
            const QString path = QFileDialog::getSaveFileName(this, tr("Export AS4 configuration"),
                                                              u"as4.json"_s, filter);
            if (!path.isEmpty())
                exportTo(path);
        });

    hideWhileEmpty(m_selectionCommands + QList{exportAll});
    setBody(m_table);
    connect(m_table, &RowTable::keysChanged, this, &As4ConfigurationTab::showSelection);
    connect(m_table, &RowTable::activated, m_selectionCommands.front(), &QAction::trigger);
}

void As4ConfigurationTab::setEmptyText(const QString &iconName, const QString &title,
                                       const QString &text)
{
    addEmptyState(iconName, title, text, actions().front());
    addExampleLink();
}

void As4ConfigurationTab::refresh()
{
    if (form())
        form()->refresh();
    m_table->setRows(rows());
    setEmpty(m_table->model()->rowCount() == 0);
    showSelection();
}

void As4ConfigurationTab::showSelection()
{
    for (QAction *action : std::as_const(m_selectionCommands))
        action->setEnabled(!m_table->selectedKey().isEmpty());
}

void As4ConfigurationTab::askRemove()
{
    const QString name = m_table->selectedKey();
    confirm(tr("Remove %1?").arg(name), tr("This cannot be undone."), tr("Remove"),
            [this, name, seen = m_context.feed.configuration()] {
                await(remove(name, seen), tr("%1 was not removed.").arg(name));
            });
}

void As4ConfigurationTab::importFrom(const QString &path)
{
    whenReady(this, m_context.service.configuration(),
              [this, path](const Result<as4::Configuration> &current) {
                  if (current)
                      askImport(path, *current);
                  else
                      m_context.bar.show(MessageBar::Kind::Error, current.error().message);
              });
}

void As4ConfigurationTab::askImport(const QString &path, const as4::Configuration &current)
{
    const auto refuse = [&](const QString &reason) {
        m_context.bar.show(MessageBar::Kind::Error, tr("%1 was not imported.").arg(path), reason);
    };
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return refuse(file.errorString());
    if (file.size() > maxConfigurationBytes)
        return refuse(tr("The file is larger than %1.").arg(byteSize(maxConfigurationBytes)));
    const Result<as4::Configuration> imported = as4::configurationFromJson(
        file.read(maxConfigurationBytes), current.settings);
    if (!imported)
        return refuse(imported.error().message);

    QStringList effects{tr("Policies: %1. Profiles: %2.")
                            .arg(imported->policies.size())
                            .arg(imported->profiles.size())};
    std::vector<as4::Profile> profiles = current.profiles;
    for (as4::Profile &profile : profiles)
        profile.passwordVersion = 0; // As in a file.
    const QStringList replaced = replacedNames(current.policies, imported->policies)
        + replacedNames(profiles, imported->profiles);
    if (!replaced.isEmpty())
        effects << tr("This changes %1.").arg(replaced.join(u", "_s));
    if (const QStringList changes = changedSettings(current.settings, imported->settings);
        !changes.isEmpty())
        effects << tr("This changes the AS4 settings (%1).").arg(changes.join(u", "_s));
    confirm(tr("Import %1?").arg(QFileInfo(path).fileName()), effects.join(u' '), tr("Import"),
            [this, configuration = *imported, current] { save(configuration, current); });
}

void As4ConfigurationTab::save(const as4::Configuration &imported, const as4::Configuration &seen)
{
    whenReady(
        this, m_context.service.save(imported.policies, imported.profiles, seen),
        [this, settings = imported.settings, before = seen.settings](const Result<void> &saved) {
            if (!saved)
                return m_context.bar.show(MessageBar::Kind::Error, tr("Nothing was imported."),
                                          saved.error().message);
            await(m_context.service.saveSettings(settings, before),
                  tr("The policies and profiles were imported, but not the settings."),
                  tr("The configuration was imported."));
        });
}

void As4ConfigurationTab::exportTo(const QString &path)
{
    whenReady(this, m_context.service.configuration(),
              [this, path](const Result<as4::Configuration> &current) {
                  const QString error = current ? writeFile(path, as4::toJson(*current))
                                                : current.error().message;
                  if (error.isEmpty())
                      m_context.bar.show(MessageBar::Kind::Good, tr("Exported to %1.").arg(path),
                                         tr("The file has no passwords or certificates."));
                  else
                      m_context.bar.show(MessageBar::Kind::Error, error);
              });
}

PoliciesTab::PoliciesTab(const As4Context &shared, QWidget *parent)
    : As4ConfigurationTab(shared, u"Policy"_s, tr("Conformance policies"),
                          {{tr("Name"), 200},
                           {tr("Security"), 170},
                           {tr("Receipts"), 110},
                           {tr("Fragment size"), 110, RowTable::Column::Number},
                           {tr("Used by"), 100}},
                          tr("New conformance policy…"), parent)
{
    setEmptyText(u"rule"_s, tr("No conformance policies yet"),
                 tr("A policy holds what you have agreed on with a partner: security, receipts and "
                    "splitting. A new exchange profile offers the usual ones."));
}

std::vector<StateRow> PoliciesTab::rows() const
{
    const as4::Configuration &configuration = context().feed.configuration();
    const QStringList security{tr("None"), tr("Signed"), tr("Encrypted"),
                               tr("Signed and encrypted")};
    std::vector<StateRow> result;
    for (const as4::Policy &policy : configuration.policies) {
        QStringList users;
        for (const as4::Profile &profile : configuration.profiles) {
            if (profile.policy == policy.name)
                users << profile.name;
        }
        result.push_back(
            {policy.name,
             {policy.name,
              security.at(int(policy.security.signs) + 2 * int(policy.security.encrypts)),
              policy.receipts.enabled ? As4Text::replyPatterns().at(int(policy.receipts.reply))
                                      : tr("None"),
              policy.fileSize.splits ? byteSize(policy.fileSize.fragmentSize) : tr("Not split"),
              users.join(u", "_s)}});
    }
    return result;
}

void PoliciesTab::edit(const QString &name, As4Dialogs::Saving saving)
{
    as4::Policy policy =
        findNamed(context().feed.configuration().policies, name).value_or(as4::Policy());
    if (saving == As4Dialogs::Saving::AsNew)
        policy.name.clear();
    As4Dialogs::editPolicy(context(), policy, saving, this,
                           std::bind_front(&RowTable::selectWhenListed, &table()));
}

QFuture<Result<void>> PoliciesTab::remove(const QString &name, const as4::Configuration &seen)
{
    return context().service.removePolicy(name, seen);
}

ProfilesTab::ProfilesTab(const As4Context &shared, QWidget *parent)
    : As4ConfigurationTab(shared, u"Profile"_s, tr("Exchange profiles"),
                          {{tr("Name"), 160},
                           {tr("Direction"), 180},
                           {tr("Partner's party ID"), 130},
                           {tr("Policy"), 190},
                           {tr("Listening channel"), 160},
                           {tr("Partner's URL"), 100}},
                          tr("New exchange profile…"), parent)
{
    m_outboundCommands = {addCommand(u"testProfile"_s, tr("Send test message"), u"send"_s,
                                     [this] { sendTest(table().selectedKey()); }),
                          addCommand(u"newSender"_s, tr("New sending channel…"), u"channel"_s,
                                     [this] { newSender(table().selectedKey()); })};
    hideWhileEmpty(m_outboundCommands);
    setEmptyText(u"globe"_s, tr("No exchange profiles yet"),
                 tr("A profile describes one kind of message to or from one partner. Its page also "
                    "creates the policy, certificates and channel that it needs."));
    connect(&table(), &RowTable::keysChanged, this, &ProfilesTab::enableTest);
}

void ProfilesTab::refresh()
{
    As4ConfigurationTab::refresh();
    enableTest();
}

void ProfilesTab::enableTest()
{
    const std::vector<as4::Profile> &all = context().feed.configuration().profiles;
    const auto found = std::ranges::find(all, table().selectedKey(), &as4::Profile::name);
    for (QAction *command : std::as_const(m_outboundCommands))
        command->setEnabled(found != all.end() && found->direction == as4::Direction::Outbound);
}

std::vector<StateRow> ProfilesTab::rows() const
{
    std::vector<StateRow> result;
    for (const as4::Profile &profile : context().feed.configuration().profiles) {
        const QString channel = context().workspace.channels.name(profile.channel);
        result.push_back(
            {profile.name,
             {profile.name,
              As4Text::profileDirections().at(2 * int(profile.direction) + int(profile.binding)),
              profile.partner.id, profile.policy, channel.isEmpty() ? profile.channel : channel,
              profile.url}});
    }
    return result;
}

void ProfilesTab::edit(const QString &name, As4Dialogs::Saving saving)
{
    const as4::Configuration &all = context().feed.configuration();
    as4::Profile profile = findNamed(all.profiles, name).value_or(As4Dialogs::newProfile(all, {}));
    if (saving == As4Dialogs::Saving::AsNew)
        profile.name.clear();
    showProfile(profile, saving);
}

bool ProfilesTab::mayReplaceForm()
{
    if (!form() || !form()->isEdited())
        return true;
    context().bar.show(MessageBar::Kind::Warning,
                       tr("This profile has unsaved edits, so it stays open."),
                       tr("Save or cancel them before you open another."));
    return false;
}

void ProfilesTab::addItem(const TabPlace &place)
{
    if (mayReplaceForm())
        showProfile(As4Dialogs::newProfile(context().feed.configuration(), place.listener),
                    As4Dialogs::Saving::AsNew);
}

void ProfilesTab::open(const QString &name)
{
    if (!findNamed(context().feed.configuration().profiles, name))
        context().bar.show(MessageBar::Kind::Info,
                           tr("The profile %1 no longer exists.").arg(name));
    else if (mayReplaceForm())
        edit(name, As4Dialogs::Saving::InPlace);
}

void ProfilesTab::showProfile(const as4::Profile &profile, As4Dialogs::Saving saving)
{
    context().bar.dismiss();
    showForm(As4Dialogs::profileForm(context(), profile, saving, this,
                                     std::bind_front(&ProfilesTab::showSaved, this)));
    form()->setFocus(Qt::OtherFocusReason);
}

void ProfilesTab::showSaved(const QString &name)
{
    table().selectWhenListed(name);
    whenReady(this, context().service.configuration(),
              [this, name](const Result<as4::Configuration> &stored) {
                  const auto profile = stored ? findNamed(stored->profiles, name) : std::nullopt;
                  std::vector<MessageBar::Link> links;
                  if (profile && profile->direction == as4::Direction::Outbound) {
                      links = {{tr("Send test message"), [this, name] { sendTest(name); }},
                               {tr("New sending channel…"), [this, name] { newSender(name); }}};
                  }
                  context().bar.show(MessageBar::Kind::Good, tr("%1 was saved.").arg(name), {},
                                     std::move(links));
              });
}

void ProfilesTab::sendTest(const QString &name)
{
    const auto submitted = context().service.sendTest(name);
    await(submitted, tr("The test message was not submitted."));
    whenReady(this, submitted, [this](const Result<as4::TransferId> &id) {
        if (id)
            Q_EMIT testSubmitted(*id);
    });
}

void ProfilesTab::newSender(const QString &name)
{
    As4Channels::newSender(
        context().workspace, name, this, [this](const ChannelId &id, const QString &folder) {
            context().bar.show(MessageBar::Kind::Good, tr("The channel was created."),
                               tr("Put the files to send into %1.").arg(folder),
                               {{tr("Open the channel"), [this, id] {
                                     Q_EMIT navigationRequested({PageId::Channel, id});
                                 }}});
        });
}

QFuture<Result<void>> ProfilesTab::remove(const QString &name, const as4::Configuration &seen)
{
    return context().service.removeProfile(name, seen);
}

As4SettingsTab::As4SettingsTab(const As4Context &context, QWidget *parent)
    : AdminTab(u"as4"_s, context.feed, context.bar, parent), m_context(context)
{}

// Not from the feed, which has the old settings for a moment after a save.
void As4SettingsTab::refresh()
{
    whenReady(this, m_context.service.configuration(),
              [this](const Result<as4::Configuration> &stored) {
                  if (!stored || (form() && (form()->isEdited() || stored->settings == m_shown)))
                      return;
                  m_shown = stored->settings;
                  showForm(As4Dialogs::settingsForm(m_context, m_shown, this));
              });
}

} // namespace millrace::ui

#include "moc_configuration_tabs.cpp"
