// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/diff/import_review_dialog.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/diff/diff_view.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/tab_order.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

QString partLabel(ImportPart part)
{
    switch (part) {
    case ImportPart::CodeTemplates: return ImportReviewDialog::tr("Code templates");
    case ImportPart::GlobalScripts: return ImportReviewDialog::tr("Global scripts");
    case ImportPart::ConfigurationMap: return ImportReviewDialog::tr("Configuration map");
    case ImportPart::Alerts: return ImportReviewDialog::tr("Alerts");
    case ImportPart::Settings: return ImportReviewDialog::tr("Settings");
    case ImportPart::Pruner: return ImportReviewDialog::tr("Data Pruner");
    case ImportPart::Resources: return ImportReviewDialog::tr("Resources (folders of Java code)");
    case ImportPart::LookupTables: return ImportReviewDialog::tr("Lookup tables");
    case ImportPart::ScriptPermissions: return ImportReviewDialog::tr("Wider script permissions");
    }
    return {};
}

Result<ImportOutcome> withDeclinedChanges(Result<ImportOutcome> outcome)
{
    if (!outcome || outcome->held.empty())
        return outcome;
    QStringList parts;
    for (const HeldChange &change : outcome->held)
        parts << partLabel(change.part);
    parts.removeDuplicates();
    outcome->warnings
        << ImportReviewDialog::tr("Changes not applied: %1.").arg(parts.join(u", "_s));
    return outcome;
}

} // namespace

ImportReviewDialog::ImportReviewDialog(const QString &fileName,
                                       const std::vector<HeldChange> &changes, QWidget *parent)
    : Dialog(parent)
{
    setObjectName(u"importReview"_s);
    setWindowTitle(tr("Review changes"));
    resize(scaled(820, this), scaled(560, this));
    auto *text = new QLabel(
        tr("%1 contains changes that can affect other channels. Lines marked - are yours, and "
           "lines marked + come from the file. Select the changes to apply.")
            .arg(fileName),
        this);
    text->setTextFormat(Qt::PlainText);
    text->setWordWrap(true);
    auto *diff = new DiffView(this);
    auto *buttons = new QDialogButtonBox(this);
    QPushButton *apply = buttons->addButton(tr("Apply selected"), QDialogButtonBox::AcceptRole);
    apply->setObjectName(u"importApply"_s);
    apply->setProperty("primary", true);
    apply->setEnabled(false);
    QPushButton *keep = buttons->addButton(tr("Apply none"), QDialogButtonBox::RejectRole);
    keep->setObjectName(u"importKeep"_s);
    keep->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *column = new QVBoxLayout(this);
    column->addWidget(text);
    column->addWidget(diff, 1);
    ImportParts offered;
    for (const HeldChange &change : changes) {
        diff->addDiff(u"%1: %2"_s.arg(partLabel(change.part), change.name), change.current,
                      change.proposed);
        offered.insert(change.part);
    }
    for (const ImportPart part : offered) {
        auto *box = new QCheckBox(partLabel(part), this);
        box->setObjectName(u"accept."_s + importPartName(part));
        connect(box, &QCheckBox::toggled, this, [this, part, apply](bool isChecked) {
            if (isChecked)
                m_chosen.insert(part);
            else
                m_chosen.erase(part);
            apply->setEnabled(!m_chosen.empty());
        });
        column->addWidget(box);
    }
    column->addWidget(buttons);
}

void importWithReview(ChannelService &channels, const QString &fileName, const QByteArray &xml,
                      QWidget *parent,
                      const std::function<void(const Result<ImportOutcome> &)> &done)
{
    const auto finish = [done](const Result<ImportOutcome> &outcome) {
        done(withDeclinedChanges(outcome));
    };

    const auto review = [&channels, fileName, xml, parent,
                         finish](const Result<ImportOutcome> &outcome) {
        if (!outcome || outcome->held.empty()) {
            finish(outcome);
            return;
        }
        auto *dialog = new ImportReviewDialog(fileName, outcome->held, parent);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        QObject::connect(dialog, &QDialog::rejected, parent,
                         [finish, outcome] { finish(outcome); });
        QObject::connect(
            dialog, &QDialog::accepted, parent,
            [&channels, xml, parent, finish, dialog, version = outcome->version] {
                whenReady(parent, channels.importUntrusted(xml, dialog->chosenParts(), version),
                          finish);
            });
        dialog->open();
    };
    whenReady(parent, channels.importUntrusted(xml, {}), review);
}

void showMigrationReport(const QStringList &report, QWidget *parent)
{
    auto *dialog = new Dialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(ImportReviewDialog::tr("Migration report"));
    dialog->resize(scaled(720, dialog), scaled(420, dialog));
    auto *text = new QPlainTextEdit(report.join(u"\n\n"_s), dialog);
    text->setObjectName(u"migrationReport"_s);
    text->setAccessibleName(dialog->windowTitle());
    text->setReadOnly(true);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto *column = new QVBoxLayout(dialog);
    column->addWidget(text);
    column->addWidget(buttons);
    dialog->open();
}

} // namespace millrace::ui
