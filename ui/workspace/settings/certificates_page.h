// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "ui/common/core/page.h"

class QLabel;
class QTreeWidget;

namespace millrace::ui {

class EmptyState;
class MessageBar;

/// The page "certificates", which manages the workspace's certificate store.
/// Changes are saved at once. UI thread only.
class CertificatesPage : public Page
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    explicit CertificatesPage(ConfigurationService &service, QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;

    /// Reads the files and opens the dialog that imports them as one entry.
    void importFiles(const QStringList &fileNames);

private:
    const CertificateInfo *selected() const;
    void exportSelected();
    void confirmRemoval();
    void reload();
    void showSelection();

    ConfigurationService &m_service;
    std::vector<CertificateInfo> m_certificates;
    QTreeWidget *m_table;
    QLabel *m_details;
    MessageBar *m_bar;
    QAction *m_export = nullptr;
    QAction *m_remove = nullptr;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
