// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/servers/server_dialogs.h"

#include "engine/base/shared_promise.h"
#include "ui/admin/form_dialog.h"

#include <QCoreApplication>
#include <QLineEdit>
#include <QUrl>

namespace millrace::ui {
namespace {

struct ServerDialogs
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ServerDialogs)
};

} // namespace

void openServerDialog(ServerService &service, const ServerProfile &original, QWidget *parent,
                      const std::function<void(const ServerProfile &)> &saved)
{
    const bool isNew = original.name.isEmpty();
    auto *dialog = new FormDialog(isNew ? ServerDialogs::tr("Add a server")
                                        : ServerDialogs::tr("Server %1").arg(original.name),
                                  parent);
    dialog->setObjectName(u"serverDialog"_s);
    ServerProfile &profile = dialog->keep(original);
    dialog->addText(ServerDialogs::tr("Address"), profile.url, u"https://host:8443"_s)
        ->setObjectName(u"serverUrl"_s);
    dialog->addText(ServerDialogs::tr("User"), profile.user)->setObjectName(u"serverUser"_s);
    QLineEdit *password = dialog->addText(
        ServerDialogs::tr("Password"), profile.password,
        isNew || original.isLoginRefused ? QString() : ServerDialogs::tr("Unchanged"));
    password->setObjectName(u"serverPassword"_s);
    password->setEchoMode(QLineEdit::Password);
    if (isNew)
        dialog->addText(ServerDialogs::tr("Name"), profile.name, ServerDialogs::tr("The host"));
    dialog
        ->addEnum(ServerDialogs::tr("Access"), profile.access,
                  {ServerDialogs::tr("Read-only"),
                   ServerDialogs::tr("Allow pushing, deploying and reprocessing")})
        ->setObjectName(u"serverAccess"_s);

    const auto completed = [&profile] {
        ServerProfile result = profile;
        result.url = result.url.trimmed();
        result.name = result.name.trimmed().isEmpty() ? QUrl(result.url).host()
                                                      : result.name.trimmed();
        return result;
    };
    dialog->openFor(
        isNew ? ServerDialogs::tr("Add") : ServerDialogs::tr("Save"),
        [&service, completed, isNew] {
            return isNew ? service.addServer(completed()) : service.changeServer(completed());
        },
        [completed, saved](const Result<void> &) { saved(completed()); });
}

void openPullDialog(const PullRequest &original, QWidget *parent,
                    const std::function<void(const PullRequest &)> &chosen)
{
    enum class Scope { All, Selected };
    auto *dialog = new FormDialog(ServerDialogs::tr("Pull from %1").arg(original.server), parent);
    dialog->setObjectName(u"pullDialog"_s);
    PullRequest &request = dialog->keep(original);
    Scope &scope = dialog->keep(request.channels.empty() ? Scope::All : Scope::Selected);
    if (scope == Scope::Selected)
        dialog->addEnum(ServerDialogs::tr("Channels"), scope,
                        {ServerDialogs::tr("All"),
                         ServerDialogs::tr("The selected ones: %1").arg(request.channels.size())});
    dialog->addNumber(ServerDialogs::tr("Messages of each channel"), request.messages, 0, 1'000'000)
        ->setToolTip(ServerDialogs::tr("The latest failed messages come first."));
    dialog->addNumber(ServerDialogs::tr("Messages per second"), request.messagesPerSecond, 1, 1000);
    dialog->addEnum(ServerDialogs::tr("Patient data"), request.content,
                    {ServerDialogs::tr("Copy it"),
                     ServerDialogs::tr("De-identify it (HL7 v2 only, without results)")});
    dialog->addEnum(
        ServerDialogs::tr("Configuration map"), request.configurationMap,
        {ServerDialogs::tr("Leave it out"), ServerDialogs::tr("Pull it, with its passwords")});
    dialog->addEnum(ServerDialogs::tr("Changes made here"), request.localEdits,
                    {ServerDialogs::tr("Keep them"), ServerDialogs::tr("Overwrite them")});
    dialog->openFor(
        ServerDialogs::tr("Pull"), [] { return readyFuture(Result<void>()); },
        [&request, &scope, chosen](const Result<void> &) {
            if (scope == Scope::All)
                request.channels.clear();
            chosen(request);
        });
}

} // namespace millrace::ui
