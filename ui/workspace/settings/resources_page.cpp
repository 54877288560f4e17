// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/settings/resources_page.h"

#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/workspace/settings/resource_dialog.h"

#include <QAction>
#include <QBoxLayout>
#include <QDir>
#include <QHeaderView>
#include <QTreeWidget>
#include <QUuid>

namespace millrace::ui {

ResourcesPage::ResourcesPage(ConfigurationService &service, QWidget *parent)
    : Page(parent), m_service(service)
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    CompactRow *tools = makeToolRow(this);
    QAction *add = addToolCommand(tools, u"resources.add"_s, tr("Add resource…"), u"plus"_s);
    QAction *change = addToolCommand(tools, u"resources.edit"_s, tr("Edit…"), u"settings"_s);
    m_remove = addToolCommand(tools, u"resources.remove"_s, tr("Remove"), u"trash"_s);
    QAction *refresh = addToolCommand(tools, u"resources.refresh"_s, tr("Refresh"), u"refresh"_s);

    m_table = makeTable(u"resourceTable"_s, tr("Resources"),
                        {tr("Name"), tr("Global scripts"), tr("Load parent-first"), tr("Directory"),
                         tr("Description")});
    QHeaderView *header = m_table->header();
    header->resizeSection(0, scaled(180, this));
    header->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    header->setSectionResizeMode(2, QHeaderView::ResizeToContents);
    header->resizeSection(3, scaled(280, this));
    m_libraries = makeTable(u"resourceLibraries"_s, tr("Loaded libraries"),
                            {tr("Loaded libraries")});
    m_status = new ColorLabel(Token::Text2, this);
    m_status->setObjectName(u"resourceStatus"_s);
    m_status->setTextFormat(Qt::PlainText);
    m_status->setWordWrap(true);
    m_status->setMargin(scaled(12, this));
    m_status->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_bar = new MessageBar(this);

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(tools);
    column->addWidget(m_table, 2);
    column->addWidget(m_libraries, 3);
    column->addWidget(m_status);
    m_empty = new EmptyState(u"folder"_s, {}, {}, this);
    m_empty->setReplaced({m_libraries, m_status});
    m_empty->hideDisabledButtonsOf(tools);
    column->addWidget(m_empty, 3);

    connect(add, &QAction::triggered, this,
            [this] { edit({QUuid::createUuid().toString(QUuid::WithoutBraces), {}}); });
    connect(change, &QAction::triggered, this, [this] { edit(m_current); });
    connect(m_table, &QTreeWidget::itemActivated, change, &QAction::trigger);
    connect(m_remove, &QAction::triggered, this, &ResourcesPage::confirmRemoval);
    connect(refresh, &QAction::triggered, this, &ResourcesPage::listLibraries);
    connect(m_table, &QTreeWidget::currentItemChanged, this, &ResourcesPage::listLibraries);
    connect(&service, &ConfigurationService::workspaceChanged, this, &ResourcesPage::reload);
    reload();
}

QTreeWidget *ResourcesPage::makeTable(const QString &name, const QString &title,
                                      const QStringList &columns)
{
    auto *table = new QTreeWidget(this);
    table->setObjectName(name);
    table->setAccessibleName(title);
    table->setHeaderLabels(columns);
    table->setRootIsDecorated(false);
    table->setFrameShape(QFrame::NoFrame);
    table->setItemDelegate(new TextDelegate(table));
    return table;
}

void ResourcesPage::goTo(const NavigationTarget &)
{
    listLibraries(); // The files may have changed.
    m_table->setFocus(Qt::OtherFocusReason);
}

void ResourcesPage::edit(const LibraryResource &resource)
{
    auto *dialog = new ResourceDialog(m_service, resource, this);
    connect(dialog, &QDialog::accepted, this, [this, id = resource.id] {
        m_current.id = id;
        reload();
    });
    dialog->open();
}

void ResourcesPage::confirmRemoval()
{
    const auto removeIt = [this, id = m_current.id] {
        const std::vector<LibraryResource> original = m_service.resources();
        std::vector<LibraryResource> rest = original;
        std::erase_if(rest, [&id](const LibraryResource &each) { return each.id == id; });
        m_bar->dismiss();
        whenReady(this, m_service.saveResources(rest, original), [this](const Result<void> &saved) {
            if (!saved)
                m_bar->show(MessageBar::Kind::Error, tr("The resource was not removed."),
                            saved.error().message);
        });
    };
    m_bar->ask(tr("Remove the resource %1?").arg(m_current.name),
               tr("Channels lose its libraries when they are next deployed. No files are deleted."),
               {{tr("Remove"), removeIt}});
}

void ResourcesPage::reload()
{
    const auto answer = [](bool isOn) { return isOn ? tr("Yes") : tr("No"); };
    const QString currentId = m_current.id;
    m_resources.clear(); // Clearing the table changes its current item.
    m_table->clear();
    m_resources = m_service.resources();
    for (const LibraryResource &each : m_resources) {
        auto *item = new QTreeWidgetItem(m_table,
                                         QStringList{each.name,
                                                     answer(each.isIncludedWithGlobalScripts),
                                                     answer(each.loadsParentFirst), each.directory,
                                                     each.description.simplified()});
        if (each.id == currentId || !m_table->currentItem())
            m_table->setCurrentItem(item);
    }
}

void ResourcesPage::listLibraries()
{
    const auto row = size_t(m_table->indexOfTopLevelItem(m_table->currentItem()));
    if (row >= m_resources.size())
        return;
    m_current = m_resources[row];
    m_remove->setEnabled(m_current.id != defaultResourceId);
    whenReady(this, m_service.resourceLibraries(m_current.id),
              m_listing.start().guard([this](const Result<ResourceLibraries> &libraries) {
                  showLibraries(libraries);
              }));
}

void ResourcesPage::showLibraries(const Result<ResourceLibraries> &libraries)
{
    m_libraries->clear();
    m_status->setColorToken(libraries ? Token::Text2 : Token::Error);
    if (!libraries) {
        m_status->setText(libraries.error().message);
        m_empty->setEmpty(false);
        return;
    }
    const QDir directory(libraries->directory);
    for (const QString &file : libraries->files)
        new QTreeWidgetItem(m_libraries, QStringList(directory.relativeFilePath(file)));
    const QString text = libraries->exists
        ? tr("Channels that use this resource load the JAR files in %1 when they are deployed.")
        : tr("The folder %1 does not exist. Create it and put JAR files into it.");
    m_status->setText(text.arg(libraries->directory));
    m_empty->setText(tr("No libraries in this resource"), m_status->text());
    m_empty->setEmpty(libraries->files.isEmpty());
}

} // namespace millrace::ui

#include "moc_resources_page.cpp"
