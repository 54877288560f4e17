// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_menus.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "ui/core/command_registry.h"

#include <QMainWindow>
#include <QMenuBar>

namespace millrace::ui {

WindowMenus::WindowMenus(QMainWindow *window, const CommandRegistry &registry,
                         QMenu *newChannelMenu)
    : QObject(window), m_window(window), m_registry(registry)
{
    QMenu *file = addMenu(tr("&File"),
                          {"file.newChannel", "file.import", "-", "file.openWorkspace",
                           "file.attach", "-", "file.save", "file.saveAll", "-", "window.closeTab",
                           "file.quit"});
    file->insertMenu(m_registry.find(u"file.import"_s), newChannelMenu);
    addMenu(tr("&Edit"),
            {"edit.undo", "edit.redo", "-", "edit.search", "edit.definition", "edit.usages", "-",
             "edit.history"});
    QMenu *view = addMenu(tr("&View"),
                          {"view.dashboard", "-", "go.locator", "go.command", "-", "go.back",
                           "go.forward", "-", "view.mask", "-", "view.channelList",
                           "view.outline"});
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
    m_pageMenu = addMenu(tr("&Page"), {});
    addMenu(tr("&Tools"),
            {"tools.codeTemplates",
             "tools.globalScripts",
             "tools.lookupTables",
             "tools.search",
             "tools.history",
             "tools.files",
             "-",
             "tools.tests",
             "tools.testPeer",
             "-",
             "tools.servers",
             "tools.broker",
             "tools.as4",
             "-",
             "tools.queues",
             "tools.connections",
             "tools.globalMaps",
             "tools.threads",
             "tools.timings",
             "tools.alerts",
             "tools.events",
             "-",
             "tools.settings",
             "tools.configurationMap",
             "tools.certificates",
             "tools.resources",
             "tools.keys"});
    addMenu(tr("&Window"),
            {"window.nextTab", "window.previousTab", "-", "window.split", "window.moveAside",
             "window.moveOut", "window.moveBack", "-", "window.closeTab", "window.closeOthers", "-",
             "window.nextPane", "window.previousPane"});
    addMenu(tr("&Help"),
            {"help.context", "help.contents", "help.tutorial", "help.scriptReference", "-",
             "help.start", "help.admissionsExample", "help.fhirExample", "help.databaseExample",
             "help.brokerExample", "help.as4Example", "-", "help.about"});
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

void WindowMenus::fillPageMenu()
{
    m_pageMenu->clear();
    QString group; // The first part of a command's ID.
    for (QAction *action : m_registry.pageCommands()) {
        const QString own = action->objectName().section(u'.', 0, 0);
        if (std::exchange(group, own) != own && !m_pageMenu->isEmpty())
            m_pageMenu->addSeparator();
        m_pageMenu->addAction(action);
    }
    m_pageMenu->setEnabled(!m_pageMenu->isEmpty()); // Hiding it would move the other menus.
}

} // namespace millrace::ui

#include "moc_window_menus.cpp"
