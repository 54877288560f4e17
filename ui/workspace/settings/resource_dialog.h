// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "ui/common/widgets/tab_order.h"

class QCheckBox;
class QDialogButtonBox;
class QLineEdit;

namespace millrace::ui {

class ErrorLine;

/// Edits a new or existing resource and saves it. If that fails, it stays open and shows the
/// reason. Deletes itself when closed. UI thread only.
class ResourceDialog : public Dialog
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    ResourceDialog(ConfigurationService &service, const LibraryResource &resource, QWidget *parent);

    void accept() override;

private:
    std::optional<LibraryResource> stored() const;

    ConfigurationService &m_service;
    const QString m_id;
    std::optional<LibraryResource> m_seen; ///< The stored version that the user knows of.
    QLineEdit *m_name = nullptr;
    QLineEdit *m_directory = nullptr;
    QLineEdit *m_description = nullptr;
    QCheckBox *m_subdirectories = nullptr;
    QCheckBox *m_globalScripts = nullptr;
    QCheckBox *m_parentFirst = nullptr;
    ErrorLine *m_error = nullptr;
    QDialogButtonBox *m_buttons = nullptr;
};

} // namespace millrace::ui
