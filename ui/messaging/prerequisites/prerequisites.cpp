// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/prerequisites/prerequisites.h"

#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/base/shared_promise.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/core/write_file.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/link_button.h"
#include "ui/workspace/settings/certificate_dialog.h"

#include <QBoxLayout>
#include <QDir>
#include <QFileDialog>
#include <QLineEdit>

namespace millrace::ui {

namespace {

// Returns null if the user cancels, or if a file cannot be read.
CertificateDialog *importCertificateFor(FormDialog *form, ConfigurationService &service)
{
    const QStringList paths = QFileDialog::getOpenFileNames(
        form, Prerequisites::tr("Choose a certificate, and its key file if it has one"), {},
        Prerequisites::tr(
            "Certificates (*.pem *.crt *.cer *.der *.key *.p12 *.pfx *.jks);;All files (*)"));
    QByteArrayList files;
    for (const QString &path : paths) {
        const Result<QByteArray> file = readRegularFile(path, maxKeyStoreBytes);
        if (!file) {
            form->showError(file.error().message);
            return nullptr;
        }
        files << *file;
    }
    if (files.isEmpty())
        return nullptr;
    return CertificateDialog::openImport(service, QFileInfo(paths.first()).completeBaseName(),
                                         files, form);
}

void exportCertificateFor(FormDialog *form, const ConfigurationService &service,
                          const QString &alias)
{
    const auto certificate = findItemBy(service.certificates(), &CertificateInfo::alias, alias);
    if (!certificate)
        return form->showError(Prerequisites::tr("There is no certificate %1.").arg(alias));
    const QString path = QFileDialog::getSaveFileName(
        form, Prerequisites::tr("Export certificate without its key"), alias + u".pem"_s);
    if (path.isEmpty())
        return;
    if (const QString problem = writeFile(path, certificate->pem); !problem.isEmpty())
        form->showError(problem);
}

} // namespace

QComboBox *Prerequisites::addCertificateChoice(FormDialog *form,
                                               const MessagingWorkspace &workspace,
                                               const QString &label, QString &alias, Owner owner,
                                               const QString &none)
{
    return form->addChangingChoice(label, alias, [&service = workspace.configuration, owner, none] {
        std::vector<FormDialog::Choice> choices{{.value = {}, .label = none}};
        for (const CertificateInfo &certificate : service.certificates()) {
            if (owner == Owner::Anybody || certificate.hasPrivateKey)
                choices.push_back({certificate.alias, certificate.alias});
        }
        return choices;
    });
}

void Prerequisites::addCertificateLinks(FormDialog *form, const MessagingWorkspace &workspace,
                                        QWidget *field, QString &alias, Owner owner,
                                        const std::function<QString()> &suggestion)
{
    ConfigurationService &service = workspace.configuration;
    const auto chooseResultOf = [form, &alias, &service, owner](CertificateDialog *dialog) {
        if (!dialog)
            return;
        QObject::connect(dialog, &QDialog::accepted, form, [form, dialog, &alias, &service, owner] {
            const auto added = findItemBy(service.certificates(), &CertificateInfo::alias,
                                          dialog->alias());
            if (added && owner == Owner::Us && !added->hasPrivateKey)
                return form->showError(
                    tr("%1 was imported, but has no private key, so it cannot be "
                       "our certificate.")
                        .arg(added->alias));
            alias = dialog->alias();
            form->markEdited();
        });
    };
    const auto addLink = [form, field](const QString &name, const QString &text,
                                       const std::function<void()> &run,
                                       const std::function<bool()> &isOffered) {
        form->addLink(field, text, run, isOffered)
            ->setObjectName(field->objectName() + u'.' + name);
    };

    if (owner == Owner::Us) {
        addLink(u"new"_s, tr("New…"),
                [=, &service] {
                    chooseResultOf(CertificateDialog::openCreate(
                        service, form, suggestion ? suggestion() : QString()));
                },
                {});
    }
    addLink(
        u"import"_s, tr("Import…"),
        [=, &service] { chooseResultOf(importCertificateFor(form, service)); },
        [&alias, owner] { return owner == Owner::Anybody || alias.isEmpty(); });
    if (owner == Owner::Us) {
        addLink(
            u"export"_s, tr("Export…"),
            [form, &service, &alias] { exportCertificateFor(form, service, alias); },
            [&alias] { return !alias.isEmpty(); });
    }
}

std::pair<FormDialog *, Prerequisites::NewChannel *> Prerequisites::beginChannel(
    const MessagingWorkspace &workspace, const QString &title, const QString &purpose,
    const QString &name, QWidget *parent)
{
    auto *dialog = new FormDialog(title, parent);
    auto *text = new ColorLabel(purpose, Token::Text2, dialog);
    text->setTextFormat(Qt::PlainText);
    text->setWordWrap(true);
    static_cast<QBoxLayout *>(dialog->layout())->insertWidget(0, text);

    NewChannel &channel = dialog->keep(NewChannel{name});
    const auto isTaken = [&channels = workspace.channels, &channel] {
        return !channels.idOf(channel.name.trimmed()).isEmpty();
    };
    for (int number = 2; isTaken(); ++number)
        channel.name = u"%1 %2"_s.arg(name).arg(number);
    QLineEdit *field = dialog->addText(tr("Name"), channel.name);
    field->setObjectName(u"channelName"_s);
    dialog->require(field);
    dialog->setValidator([isTaken, field]() -> std::vector<FormDialog::Problem> {
        if (isTaken())
            return {{field->objectName(), tr("A channel with this name already exists.")}};
        return {};
    });
    return {dialog, &channel};
}

void Prerequisites::addFolder(FormDialog *dialog, const QString &label, NewChannel &channel,
                              const QString &folder)
{
    channel.folder = folder;
    QLineEdit *field = dialog->addText(label, channel.folder);
    field->setObjectName(u"channelFolder"_s);
    dialog->require(field);
}

void Prerequisites::finishChannel(FormDialog *dialog, const MessagingWorkspace &workspace,
                                  const NewChannel &channel,
                                  const std::function<Result<PropertyTree>()> &make,
                                  const std::function<void(const ChannelId &)> &onStored)
{
    const auto install = [&maker = workspace.maker, &channel, make] {
        Result<PropertyTree> document = make();
        if (!channel.folder.isEmpty() && QDir::isRelativePath(channel.folder))
            document = Error{ErrorCode::Invalid, tr("Enter the full path of the folder.")};
        if (!document)
            return readyFuture(Result<ChannelId>(document.error()));
        document->set("name", channel.name.trimmed().toUtf8());
        return maker.install(*document, channel.folder);
    };
    dialog->openFor(tr("Create and deploy"), install,
                    [onStored](const Result<ChannelId> &id) { onStored(*id); });
}

} // namespace millrace::ui
