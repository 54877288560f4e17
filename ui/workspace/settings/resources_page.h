// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/base/latest_request.h"
#include "ui/common/core/page.h"

class QTreeWidget;

namespace millrace::ui {

class ColorLabel;
class EmptyState;
class MessageBar;

/// The page "resources", which manages the workspace's folders of Java libraries and lists their
/// JAR files. Changes are saved at once. UI thread only.
class ResourcesPage : public Page
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    explicit ResourcesPage(ConfigurationService &service, QWidget *parent = nullptr);

    NavigationTarget location() const override { return {PageId::Resources}; }
    void goTo(const NavigationTarget &location) override;
    QString title() const override { return tr("Resources"); }
    QString iconName() const override { return u"folder"_s; }

private:
    QTreeWidget *makeTable(const QString &name, const QString &title, const QStringList &columns);
    void edit(const LibraryResource &resource);
    void confirmRemoval();
    void reload();
    void listLibraries();
    void showLibraries(const Result<ResourceLibraries> &libraries);

    ConfigurationService &m_service;
    std::vector<LibraryResource> m_resources;
    LibraryResource m_current;
    LatestRequest m_listing; ///< Identifies the latest request for libraries.
    QTreeWidget *m_table = nullptr;
    QTreeWidget *m_libraries = nullptr;
    ColorLabel *m_status = nullptr;
    MessageBar *m_bar = nullptr;
    QAction *m_remove = nullptr;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
