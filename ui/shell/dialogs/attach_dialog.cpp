// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/dialogs/attach_dialog.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>

namespace millrace::ui {

AttachDialog::AttachDialog(QWidget *parent) : Dialog(parent)
{
    setObjectName(u"attachDialog"_s);
    setWindowTitle(tr("Attach to a remote engine"));
    setMinimumWidth(scaled(480, this));
    auto *form = new QFormLayout(this);
    auto *help = new QLabel(tr("Millrace connects with ssh, using your keys and SSH configuration. "
                               "The engine must be running there."),
                            this);
    help->setWordWrap(true);
    form->addRow(help);
    const auto addField = [this, form](const QString &label, const QString &name,
                                       const QString &usual) {
        auto *field = new QLineEdit(QSettings().value(u"attach/"_s + name, usual).toString(), this);
        field->setObjectName(name);
        form->addRow(label, field);
        return field;
    };
    const RemoteAddress usual;
    m_host = addField(tr("&Host:"), u"sshHost"_s, usual.host);
    m_host->setPlaceholderText(u"user@host"_s);
    m_dataDir = addField(tr("&Workspace folder:"), u"dataDir"_s, usual.dataDir);
    m_program = addField(tr("&Program:"), u"program"_s, usual.program);
    m_program->setToolTip(tr("It must run as the engine's user, for example: %1")
                              .arg(u"sudo -n -u millrace millrace-server"_s));

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    QPushButton *attach = buttons->addButton(tr("Attach"), QDialogButtonBox::AcceptRole);
    attach->setObjectName(u"attach"_s);
    attach->setDefault(true);
    form->addRow(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &AttachDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &AttachDialog::reject);
    const auto refresh = [this, attach] {
        const RemoteAddress given = address();
        attach->setEnabled(!given.host.isEmpty() && !given.dataDir.isEmpty()
                           && !given.program.isEmpty());
    };
    for (const QLineEdit *field : {m_host, m_dataDir, m_program})
        connect(field, &QLineEdit::textChanged, this, refresh);
    refresh();
}

RemoteAddress AttachDialog::address() const
{
    return {m_host->text().trimmed(), m_dataDir->text().trimmed(), m_program->text().trimmed()};
}

void AttachDialog::accept()
{
    for (const QLineEdit *field : {m_host, m_dataDir, m_program})
        QSettings().setValue(u"attach/"_s + field->objectName(), field->text().trimmed());
    QDialog::accept();
}

} // namespace millrace::ui

#include "moc_attach_dialog.cpp"
