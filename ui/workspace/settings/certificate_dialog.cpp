// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/settings/certificate_dialog.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/error_line.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>

namespace millrace::ui {

CertificateDialog::CertificateDialog(const QString &title, const QString &alias, QWidget *parent)
    : Dialog(parent), m_form(new QFormLayout), m_error(new ErrorLine(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title);
    setMinimumWidth(scaled(480, this));
    auto *layout = new QVBoxLayout(this);
    layout->addLayout(m_form);
    layout->addWidget(m_error);
    m_error->hide();
    m_alias = addField(u"certificateAlias"_s, tr("Alias"), tr("The name that connectors use"));
    m_alias->setText(alias);
    m_alias->selectAll();
}

QLineEdit *CertificateDialog::addField(const QString &name, const QString &label,
                                       const QString &hint)
{
    auto *field = new QLineEdit(this);
    field->setObjectName(name);
    field->setAccessibleName(label);
    field->setPlaceholderText(hint);
    m_form->addRow(label, field);
    return field;
}

// The buttons are created last, so that they follow the fields in the tab order.
void CertificateDialog::openWithButtons()
{
    m_buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    connect(m_buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout()->addWidget(m_buttons);
    open();
}

CertificateDialog *CertificateDialog::openImport(ConfigurationService &service,
                                                 const QString &suggestedAlias,
                                                 const QByteArrayList &files, QWidget *parent)
{
    auto *dialog = new CertificateDialog(tr("Import certificate"), suggestedAlias, parent);
    QLineEdit *password = dialog->addField(u"certificatePassword"_s, tr("Password"),
                                           tr("If the file has one"));
    QLineEdit *entry = dialog->addField(u"certificateKeyName"_s, tr("Key name"),
                                        tr("If the file has several keys"));
    QLineEdit *keyPassword = dialog->addField(u"certificateKeyPassword"_s, tr("Key password"),
                                              tr("If it is different"));
    password->setEchoMode(QLineEdit::Password);
    keyPassword->setEchoMode(QLineEdit::Password);
    auto *replaces = new QCheckBox(tr("Replace the certificate that has this alias"), dialog);
    dialog->m_form->addRow(QString(), replaces);
    dialog->m_submit = [=, &service](const QString &alias) {
        return service.importCertificate({alias,
                                          files,
                                          {password->text(), keyPassword->text(), entry->text()},
                                          replaces->isChecked()});
    };
    dialog->openWithButtons();
    return dialog;
}

CertificateDialog *CertificateDialog::openCreate(ConfigurationService &service, QWidget *parent,
                                                 const QString &suggestedAlias)
{
    auto *dialog = new CertificateDialog(
        tr("Create development certificate"),
        suggestedAlias.isEmpty() ? u"development"_s : suggestedAlias, parent);
    QLineEdit *hosts = dialog->addField(u"certificateHosts"_s, tr("Host names"));
    hosts->setText(u"localhost, 127.0.0.1, ::1"_s);
    dialog->m_submit = [hosts, &service](const QString &alias) {
        return service.createCertificate(
            alias, hosts->text().replace(u',', u' ').split(u' ', Qt::SkipEmptyParts));
    };
    dialog->openWithButtons();
    return dialog;
}

QString CertificateDialog::alias() const
{
    return m_alias->text().trimmed();
}

void CertificateDialog::accept()
{
    m_buttons->setEnabled(false);
    whenReady(this, m_submit(m_alias->text()), [this](const Result<void> &added) {
        m_buttons->setEnabled(true);
        if (added) {
            QDialog::accept();
            return;
        }
        m_error->setText(tr("The certificate was not added: %1").arg(added.error().message));
        m_error->show();
    });
}

} // namespace millrace::ui

#include "moc_certificate_dialog.cpp"
