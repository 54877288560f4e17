// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "ui/common/widgets/tab_order.h"

#include <functional>

class QDialogButtonBox;
class QFormLayout;
class QLineEdit;

namespace millrace::ui {

class ErrorLine;

/// Asks for the details of a new entry of the certificate store, and adds it. If that fails, it
/// stays open and shows the reason. Deletes itself when closed. UI thread only.
class CertificateDialog : public Dialog
{
    Q_OBJECT

public:
    /// Opens a dialog that imports the contents `files`. `service` must outlive `parent`.
    static CertificateDialog *openImport(ConfigurationService &service,
                                         const QString &suggestedAlias, const QByteArrayList &files,
                                         QWidget *parent);
    /// Opens a dialog that creates a self-signed certificate.
    static CertificateDialog *openCreate(ConfigurationService &service, QWidget *parent,
                                         const QString &suggestedAlias = {});

    /// Returns the alias that the user has entered.
    QString alias() const;

    void accept() override;

private:
    CertificateDialog(const QString &title, const QString &alias, QWidget *parent);
    QLineEdit *addField(const QString &name, const QString &label, const QString &hint = {});
    void openWithButtons();

    QFormLayout *m_form;
    ErrorLine *m_error;
    QLineEdit *m_alias = nullptr;
    QDialogButtonBox *m_buttons = nullptr;
    std::function<QFuture<Result<void>>(const QString &alias)> m_submit;
};

} // namespace millrace::ui
