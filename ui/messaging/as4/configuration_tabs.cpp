// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/configuration_tabs.h"

#include "engine/base/literals.h"
#include "engine/model/settings/as4_configuration.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/write_file.h"
#include "ui/common/widgets/text.h"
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
                                         const QString &placeholder, QWidget *parent)
    : AdminTab(u"as4"_s, context.feed, context.bar, parent), m_context(context),
      m_table(new RowTable(u"as4"_s + noun, title, columns, this))
{
    using enum As4Dialogs::Saving;
    addCommand(u"new"_s + noun, tr("New…"), u"plus"_s, [this] { edit({}, AsNew); });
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

    addCommand(u"export"_s + noun, tr("Export all…"), u"export"_s, [this, filter] {
        const QString path = QFileDialog::getSaveFileName(this, tr("Export AS4 configuration"),
                                                          u"as4.json"_s, filter);
        if (!path.isEmpty())
            exportTo(path);
    });

    m_table->setPlaceholder(placeholder);
    setBody(m_table);
    connect(m_table, &RowTable::keysChanged, this, &As4ConfigurationTab::showSelection);
    connect(m_table, &RowTable::activated, m_selectionCommands.front(), &QAction::trigger);
}

void As4ConfigurationTab::refresh()
{
    m_table->setRows(rows());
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
                          tr("There are no conformance policies. A policy holds the rules that you "
                             "have agreed on with a partner: security, receipts and splitting."),
                          parent)
{}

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
    const std::vector<as4::Policy> &all = context().feed.configuration().policies;
    const auto found = std::ranges::find(all, name, &as4::Policy::name);
    As4Dialogs::editPolicy(context(), found == all.end() ? as4::Policy() : *found, saving, this);
}

QFuture<Result<void>> PoliciesTab::remove(const QString &name, const as4::Configuration &seen)
{
    return context().service.removePolicy(name, seen);
}

ProfilesTab::ProfilesTab(const As4Context &shared, QWidget *parent)
    : As4ConfigurationTab(shared, u"Profile"_s, tr("Exchange profiles"),
                          {{tr("Name"), 160},
                           {tr("Direction"), 130},
                           {tr("Partner"), 150},
                           {tr("Policy"), 190},
                           {tr("Channel"), 190},
                           {tr("Partner's URL"), 100}},
                          tr("There are no exchange profiles. A profile describes one kind of "
                             "message to or from one partner."),
                          parent)
{
    m_test = addCommand(u"testProfile"_s, tr("Send test message"), u"send"_s, [this] {
        await(context().service.sendTest(table().selectedKey()),
              tr("The test message was not submitted."),
              tr("The test message was submitted. Its result appears under Transfers."));
    });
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
    m_test->setEnabled(found != all.end() && found->direction == as4::Direction::Outbound);
}

std::vector<StateRow> ProfilesTab::rows() const
{
    std::vector<StateRow> result;
    for (const as4::Profile &profile : context().feed.configuration().profiles) {
        const QString channel = context().channels.name(profile.channel);
        result.push_back({profile.name,
                          {profile.name,
                           u"%1, %2"_s.arg(As4Text::directions().at(int(profile.direction)),
                                           As4Text::bindings().at(int(profile.binding))),
                           profile.partner.id, profile.policy,
                           channel.isEmpty() ? profile.channel : channel, profile.url}});
    }
    return result;
}

void ProfilesTab::edit(const QString &name, As4Dialogs::Saving saving)
{
    const as4::Configuration &all = context().feed.configuration();
    if (all.policies.empty())
        return context().bar.show(MessageBar::Kind::Info, tr("Create a conformance policy first."));
    const auto found = std::ranges::find(all.profiles, name, &as4::Profile::name);
    As4Dialogs::editProfile(
        context(),
        found == all.profiles.end() ? as4::Profile{{}, all.policies.front().name} : *found, saving,
        this);
}

QFuture<Result<void>> ProfilesTab::remove(const QString &name, const as4::Configuration &seen)
{
    return context().service.removeProfile(name, seen);
}

} // namespace millrace::ui

#include "moc_configuration_tabs.cpp"
