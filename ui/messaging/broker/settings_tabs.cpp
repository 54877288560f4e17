// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/settings_tabs.h"

#include "engine/base/literals.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/widgets/link_button.h"
#include "ui/messaging/broker/broker_dialogs.h"

#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QLineEdit>

namespace millrace::ui {

void BrokerSettingsTab::refresh()
{
    whenReady(this, context().broker.settings(), [this](const Result<broker::Settings> &stored) {
        if (!stored)
            return context().bar.show(MessageBar::Kind::Error, stored.error().message);
        m_users = stored->users;
        // Replacing the form would also destroy a dialog that it has opened.
        if (!form()
            || (!form()->isEdited() && *stored != m_shown && !QApplication::activeModalWidget()))
            makeForm(*stored);
        else
            form()->refresh();
    });
}

void BrokerSettingsTab::makeForm(const broker::Settings &stored)
{
    m_shown = stored;
    auto *page = new FormDialog(tr("Broker settings"), this, FormDialog::Placement::Settings);
    broker::Settings &settings = page->keep(stored);
    broker::Limits &limits = settings.limits;

    page->addLeftHalf(tr("Clients"));
    page->addNote(page->addText(tr("Local address"), settings.host), [] {
        return tr("For clients on other machines, enter 0.0.0.0. That requires a certificate and a "
                  "user.");
    });
    page->addNumber(tr("Port"), settings.port, 0, 65535);
    QWidget *anonymous = page->addCheck(tr("Allow anonymous clients"), settings.allowsAnonymous);
    anonymous->setObjectName(u"allowsAnonymous"_s);
    page->addNote(anonymous, [this, &settings] {
        if (!m_users.isEmpty())
            return tr("Clients must log in, because there is a user.");
        return settings.allowsAnonymous
            ? tr("Every account on this machine can read and send messages.")
            : tr("The port stays closed until you add a user. Channels need no port.");
    });
    const auto keepClosed = [this] {
        await(context().broker.setSettings(m_shown, m_shown), tr("The settings were not saved."));
    };
    page->addLink(
            anonymous, tr("Keep the port closed"), keepClosed,
            [this] { return !m_shown.opensPort() && !context().feed.status().problem.isEmpty(); })
        ->setObjectName(u"keepPortClosed"_s);
    constexpr auto owner = Prerequisites::Owner::Us;
    QWidget *certificate = Prerequisites::addCertificateChoice(
        page, context().workspace, tr("Certificate"), settings.certificate, owner, tr("None"));
    Prerequisites::addCertificateLinks(page, context().workspace, certificate, settings.certificate,
                                       owner);
    page->addNote(certificate, [] { return tr("With a certificate, clients must use TLS."); });

    page->addRightHalf(tr("Limits of the whole broker"));
    BrokerDialogs::addLimit(page, tr("Maximum messages"), limits.maxMessages, Unit::Count);
    BrokerDialogs::addLimit(page, tr("Maximum total size"), limits.maxBytes, Unit::Bytes);
    page->addNumber(tr("Maximum size of a message"), limits.maxMessageBytes, Unit::Bytes,
                    {1, 255 << 20});
    page->addNumber(tr("Maximum size in memory"), limits.maxMemoryBytes, Unit::Bytes, {1});
    page->addNumber(tr("Messages per transaction"), limits.maxSendsPerTransaction, Unit::Count,
                    {1});
    page->addNumber(tr("Acknowledgements per transaction"),
                    limits.maxAcknowledgementsPerTransaction, Unit::Count, {1});

    page->addLeftHalf(tr("Dead messages"));
    page->addCheck(tr("Discard their content"), limits.truncatesDeadMessages);
    page->addCheck(tr("Write them to the log"), limits.logsDeadMessages);

    const auto &original = page->trackOriginal(
        std::optional(stored), [this] { return context().broker.settings(); }, std::identity());
    const auto save = [this, &settings, &original] {
        // The user may have added the users that these settings need.
        broker::Settings seen = *original.item();
        seen.users = settings.users = m_users;
        return context().broker.setSettings(settings, seen);
    };
    page->openFor(tr("Save"), save, [this](const Result<void> &) {
        context().bar.show(MessageBar::Kind::Good, tr("The broker settings were saved."));
        context().feed.pollAfterChange();
    });
    showForm(page);
}

BrokerUsersTab::BrokerUsersTab(const BrokerContext &shared, QWidget *parent)
    : BrokerTab(shared, parent),
      m_table(new RowTable(u"brokerUsers"_s, tr("Users"), {{tr("Name"), 200}}, this))
{
    QAction *add = addCommand(u"addUser"_s, tr("New user…"), u"plus"_s, [this] { edit({}); });
    QAction *change = addCommand(u"changePassword"_s, tr("Change password…"), u"lock"_s,
                                 [this] { edit(m_table->selectedKey()); });
    hideWhileEmpty(
        {change, addCommand(u"removeUser"_s, tr("Remove"), u"trash"_s, [this] { remove(); })});
    setBody(m_table);
    addEmptyState(
        u"lock"_s, tr("No users yet"),
        tr("Other programs need a user to connect, unless the settings allow anonymous clients. "
           "The channels of this workspace need no login."),
        add);
    connect(m_table, &RowTable::activated, change, &QAction::trigger);
}

void BrokerUsersTab::refresh()
{
    whenReady(this, context().broker.settings(), [this](const Result<broker::Settings> &stored) {
        if (!stored)
            return m_table->setPlaceholder(stored.error().message);
        m_users = stored->users;
        std::vector<StateRow> rows;
        for (const QString &user : std::as_const(m_users))
            rows.push_back({user, {user}});
        setEmpty(rows.empty());
        m_table->setRows(std::move(rows));
    });
}

void BrokerUsersTab::edit(const QString &user)
{
    auto *dialog = new FormDialog(user.isEmpty() ? tr("New user") : tr("Password of %1").arg(user),
                                  this);
    QString &name = dialog->keep(user);
    QString &secret = dialog->keep(QString());
    if (user.isEmpty()) {
        QLineEdit *field = dialog->addText(tr("Name"), name);
        field->setObjectName(u"name"_s);
        dialog->require(field);
        dialog->setValidator([this, &name]() -> std::vector<FormDialog::Problem> {
            if (m_users.contains(name))
                return {{u"name"_s, tr("The name is already in use.")}};
            return {};
        });
    }
    QLineEdit *password = dialog->addText(tr("Password"), secret);
    password->setEchoMode(QLineEdit::Password);
    dialog->require(password);
    dialog->openFor(
        tr("Save"), [this, &name, &secret] { return context().broker.setUser(name, secret); },
        [this, &name](const Result<void> &) {
            m_table->selectWhenListed(name);
            context().feed.pollAfterChange();
        });
}

void BrokerUsersTab::remove()
{
    const QString user = m_table->selectedKey();
    if (user.isEmpty())
        return;
    confirm(
        tr("Remove %1?").arg(user),
        m_users.size() > 1
            ? tr("This user can no longer log in.")
            : tr("Without users, the port closes, unless the settings allow anonymous clients."),
        tr("Remove"), [this, user] {
            await(context().broker.setUser(user, std::nullopt), tr("The user was not removed."));
        });
}

} // namespace millrace::ui

#include "moc_settings_tabs.cpp"
