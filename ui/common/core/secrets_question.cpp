// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/secrets_question.h"

#include "engine/authoring/export_secrets.h"
#include "engine/base/literals.h"
#include "ui/common/widgets/open_question.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

class SecretsQuestion
{
    Q_DECLARE_TR_FUNCTIONS(SecretsQuestion)

public:
    std::function<void()> include;
    std::function<void()> leaveOut;
    QString advice; ///< What leaving them out means.

    void ask(QWidget *owner, const authoring::ExportSecrets &secrets) const
    {
        const QString bullet = u"\n    •  "_s;
        OpenQuestion question{u"secretsQuestion"_s,
                              tr("Export with passwords?"),
                              tr("Whoever has the file could read the secrets in:") + bullet
                                  + secrets.summary().join(bullet) + u"\n\n"_s,
                              {{u"withSecrets"_s, tr("Include them"), include}}};
        if (secrets.inText.isEmpty()) {
            question.text += advice;
            question.answers.insert(question.answers.begin(),
                                    {u"withoutSecrets"_s, tr("Leave them out"), leaveOut});
        } else {
            question.text += tr("A password in a script or a request cannot be left out. To export "
                                "without it, move it to the configuration map first.");
        }
        askOpenQuestion(owner, question);
    }
};

Result<QByteArrayList> filesWithoutSecrets(QByteArrayList files)
{
    for (QByteArray &xml : files) {
        ASSIGN_OR_RETURN(xml, authoring::withoutExportSecrets(xml));
    }
    return files;
}

} // namespace

void chooseSecretsOfFiles(QWidget *owner, const QByteArrayList &files,
                          const std::function<void(const Result<QByteArrayList> &)> &write)
{
    const Result<authoring::ExportSecrets> secrets = authoring::findExportSecrets(files);
    if (!secrets)
        return write(secrets.error());
    if (secrets->isEmpty())
        return write(files);
    const SecretsQuestion question{
        .include = [write, files] { write(files); },
        .leaveOut = [write, files] { write(filesWithoutSecrets(files)); },
        .advice = SecretsQuestion::tr(
            "If you leave them out, enter them again after the import and before you deploy. OIE "
            "would try the placeholder __SECRET__ as a password, which can lock an account.")};
    question.ask(owner, *secrets);
}

void chooseSecrets(QWidget *owner, const Result<QByteArray> &xml,
                   const std::function<void(const Result<QByteArray> &)> &write)
{
    if (!xml)
        return write(xml);
    chooseSecretsOfFiles(owner, {*xml}, [write](const Result<QByteArrayList> &files) {
        write(files ? Result<QByteArray>(files->front()) : files.error());
    });
}

void chooseSecretEntries(QWidget *owner, const ConfigurationMap &map,
                         const std::function<void(const ConfigurationMap &)> &write)
{
    authoring::ExportSecrets secrets;
    ConfigurationMap others;
    for (const ConfigurationEntry &entry : map) {
        if (authoring::looksLikeSecret(entry))
            secrets.inSettings << entry.key;
        else
            others.push_back(entry);
    }
    if (secrets.isEmpty())
        return write(map);
    const SecretsQuestion question{
        .include = [write, map] { write(map); },
        .leaveOut = [write, others] { write(others); },
        .advice = SecretsQuestion::tr("The other values are exported in either case.")};
    question.ask(owner, secrets);
}

} // namespace millrace::ui
