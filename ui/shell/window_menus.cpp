// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_menus.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "ui/common/core/command_registry.h"
#include "ui/shell/commands/edit_commands.h"

#include <QMainWindow>
#include <QMenuBar>
#include <QRegularExpression>

namespace millrace::ui {

WindowMenus::WindowMenus(QMainWindow *window, const CommandRegistry &registry,
                         QMenu *newChannelMenu)
    : QObject(window), m_window(window), m_registry(registry)
{
    QMenu *file = addMenu(tr("&File"),
                          {"file.newChannel", "file.import", "file.importFolder", "-",
                           "file.openWorkspace", "file.openDefault", "file.attach", "-",
                           "file.save", "file.saveAll", "file.discard", "tools.review", "-",
                           "window.closeTab", "file.quit"});
    file->insertMenu(m_registry.find(u"file.import"_s), newChannelMenu);
    QMenu *edit = addMenu(tr("&Edit"),
                          {"edit.undo",
                           "edit.redo",
                           "-",
                           "edit.cut",
                           "edit.copy",
                           "edit.paste",
                           "edit.selectAll",
                           "-",
                           "edit.find",
                           "edit.replace",
                           "edit.search",
                           "-",
                           "edit.selectNext",
                           "edit.rename",
                           "edit.comment",
                           "edit.duplicateLine",
                           "edit.reindent",
                           "-",
                           "edit.definition",
                           "edit.usages",
                           "edit.replaceUsages",
                           "edit.history"});
    EditCommands::showKeysIn(edit);
    QMenu *view = addMenu(tr("&View"),
                          {"view.dashboard", "-", "go.locator", "go.command", "-", "go.back",
                           "go.forward", "-", "view.mask", "-", "view.channelList",
                           "view.outline"});
    // A narrow window has no side bar.
    auto *pages = new QMenu(tr("&Pages"), view);
    addAll(pages, u"tools."_s);
    pages->removeAction(m_registry.find(u"tools.review"_s)); // It is beside Save all.
    view->insertMenu(view->actions().at(1), pages);
    addAll(view, u"view.panel."_s);
    view->addSeparator();
    addAll(view->addMenu(tr("&Theme")), u"view.theme."_s);
    addAll(view->addMenu(tr("&Scale")), u"view.scale."_s);

    // The command exists only if several languages are available.
    if (m_registry.find(u"view.language.system"_s))
        addAll(view->addMenu(tr("&Language")), u"view.language."_s);
    view->addAction(m_registry.find(u"view.reduceMotion"_s));
    QMenu *channel = addMenu(tr("&Channel"), {});
    addAll(channel, u"channel."_s);
    for (const char *group :
         {"channel.start", "channel.sendMessage", "channel.edit", "channel.enable",
          "channel.export", "channel.addDestination", "channel.tests"})
        channel->insertSeparator(m_registry.find(QLatin1String(group)));
    fold(channel, tr("Organize"),
         {"channel.rename", "channel.moveToGroup", "channel.tags", "channel.copyId"});
    fold(channel, tr("Stored data"),
         {"channel.removeMessages", "channel.clearStatistics", "channel.storage"});
    m_pageMenu = addMenu(tr("&Page"), {});
    m_debugMenu = addMenu(tr("&Debug"), {});
    addMenu(tr("&Window"),
            {"window.nextTab", "window.previousTab", "-", "window.split", "window.moveAside",
             "window.moveOut", "window.moveBack", "-", "window.closeTab", "window.closeOthers", "-",
             "window.nextPane", "window.previousPane"});
    addMenu(tr("&Help"),
            {"help.context", "help.recipes", "help.contents", "help.tutorial",
             "help.scriptReference", "-", "help.start", "help.admissionsExample",
             "help.fhirExample", "help.databaseExample", "help.brokerExample", "help.as4Example",
             "help.removeExamples", "-", "help.about"});
    connect(&registry, &CommandRegistry::pageCommandsChanged, this, &WindowMenus::fillPageMenu);
    fillPageMenu();
}

QMenu *WindowMenus::addMenu(const QString &title, std::initializer_list<const char *> ids)
{
    QMenu *menu = m_window->menuBar()->addMenu(title);
    for (const char *id : ids) {
        QAction *action = m_registry.find(QLatin1String(id));
        MILLRACE_CHECK(action || *id == '-');
        if (action)
            menu->addAction(action);
        else
            menu->addSeparator();
    }
    return menu;
}

void WindowMenus::addAll(QMenu *menu, const QString &prefix) const
{
    for (QAction *action : m_registry.all()) {
        if (action->objectName().startsWith(prefix))
            menu->addAction(action);
    }
}

void WindowMenus::fold(QMenu *menu, const QString &title,
                       std::initializer_list<const char *> ids) const
{
    QMenu *submenu = nullptr;
    for (const char *id : ids) {
        QAction *action = m_registry.find(QLatin1String(id));
        if (!menu->actions().contains(action))
            continue;
        if (!submenu) {
            submenu = new QMenu(title, menu);
            menu->insertMenu(action, submenu);
        }
        menu->removeAction(action);
        submenu->addAction(action);
    }
}

void WindowMenus::fillPageMenu()
{
    // One of their commands may be running.
    for (QMenu *submenu :
         m_pageMenu->findChildren<QMenu *>() + m_debugMenu->findChildren<QMenu *>())
        submenu->deleteLater();
    m_pageMenu->clear();
    m_debugMenu->clear();

    // The Edit menu stands for these.
    static const QRegularExpression clipboard(
        uR"(^(steps|page)\.(cut|copy|paste)(Destination)?$)"_s);
    QString group; // The first part of a command's ID.
    for (QAction *action : m_registry.pageCommands()) {
        const QString id = action->objectName();
        const QString own = id.section(u'.', 0, 0);
        if (id.contains(clipboard))
            continue;

        const bool isOfLayout = id == u"preview.reference" || id == u"preview.maximize";
        const bool isOfDebugging = own == u"debug" || (own == u"preview" && !isOfLayout);
        QMenu *menu = isOfDebugging ? m_debugMenu : m_pageMenu;
        const bool beginsGroup = std::exchange(group, own) != own || id == u"debug.breakpoint";
        if (beginsGroup && !menu->isEmpty())
            menu->addSeparator();
        menu->addAction(action);
    }
    fold(m_debugMenu, tr("Show"),
         {"preview.values", "preview.pane", "preview.input", "preview.sent"});
    fold(m_pageMenu, tr("Show"),
         {"messages.showList", "messages.showErrors", "messages.showFields", "messages.rawAndSent",
          "messages.details", "messages.indent", "messages.wrap", "messages.lineEnds",
          "messages.maximizePane", "messages.maximizeTable", "messages.maximizeViewer"});
    fold(m_pageMenu, tr("Go to"),
         {"messages.nextHit", "messages.previousHit", "messages.nextChange",
          "messages.previousChange"});
    fold(m_pageMenu, tr("Import and export"),
         {"messages.import", "messages.export", "messages.exportList"});

    for (QMenu *menu : {m_pageMenu, m_debugMenu})
        menu->setEnabled(!menu->isEmpty()); // Hiding it would move the other menus.
}

} // namespace millrace::ui

#include "moc_window_menus.cpp"
