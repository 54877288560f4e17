// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_menus.h"

#include "engine/base/literals.h"
#include "ui/core/command_registry.h"
#include "ui/theme/icons.h"

#include <QMainWindow>
#include <QMenuBar>
#include <QToolBar>
#include <QToolButton>

namespace millrace::ui {

WindowMenus::WindowMenus(QMainWindow *window, const CommandRegistry &registry,
                         QMenu *newChannelMenu)
    : QObject(window), m_window(window), m_registry(registry), m_newChannelMenu(newChannelMenu)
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
                           "go.forward", "-", "view.mask", "-", "view.workspace"});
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
    for (const char *group : {"channel.start", "channel.sendMessage", "channel.edit",
                              "channel.enable", "channel.export", "channel.tests"})
        channel->insertSeparator(m_registry.find(QLatin1String(group)));
    m_pageMenu = addMenu(tr("&Page"), {});
    addMenu(tr("&Tools"),
            {"tools.codeTemplates", "tools.globalScripts", "tools.history", "tools.files", "-",
             "tools.tests", "tools.testPeer", "-", "tools.broker", "tools.as4", "-", "tools.alerts",
             "tools.events", "-", "tools.settings", "tools.configurationMap", "tools.certificates",
             "tools.resources", "tools.keys"});
    addMenu(tr("&Window"),
            {"window.nextTab", "window.previousTab", "-", "window.split", "window.moveAside",
             "window.moveOut", "window.moveBack", "-", "window.closeTab", "window.closeOthers", "-",
             "window.nextPane", "window.previousPane"});
    addMenu(tr("&Help"),
            {"help.context", "help.contents", "help.tutorial", "help.scriptReference", "-",
             "help.start", "help.as4Example", "help.about"});
    makeToolBar();
    connect(&registry, &CommandRegistry::pageCommandsChanged, this, &WindowMenus::fillPageMenu);
    fillPageMenu();
}

QMenu *WindowMenus::addMenu(const QString &title, std::initializer_list<const char *> ids)
{
    QMenu *menu = m_window->menuBar()->addMenu(title);
    for (const char *id : ids) {
        QAction *action = m_registry.find(QLatin1String(id));
        Q_ASSERT_X(action || *id == '-', "menu", id);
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

void WindowMenus::makeToolBar()
{
    m_bar = m_window->addToolBar(tr("Main"));
    m_bar->setObjectName(u"mainToolBar"_s);
    m_bar->setMovable(false);
    m_bar->setContextMenuPolicy(Qt::PreventContextMenu);
    m_bar->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    addToToolBar({"view.workspace", "go.back", "go.forward", "-"});
    auto *newChannel = new QToolButton(m_bar);
    newChannel->setObjectName(u"toolNewChannel"_s);
    newChannel->setText(tr("New channel"));
    newChannel->setAccessibleName(newChannel->text());
    newChannel->setIcon(icon(u"plus"_s));
    newChannel->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    newChannel->setToolTip(m_registry.find(u"file.newChannel"_s)->toolTip());
    newChannel->setMenu(m_newChannelMenu);
    newChannel->setPopupMode(QToolButton::InstantPopup);
    m_bar->addWidget(newChannel);
    addToToolBar({"file.import", "-", "channel.deploy", "channel.start", "channel.pause",
                  "channel.stop", "-", "edit.undo", "edit.redo", "-"});
    for (const char *id : {"view.workspace", "go.back", "go.forward", "edit.undo", "edit.redo"}) {
        QAction *action = m_registry.find(QLatin1String(id));
        if (auto *button = qobject_cast<QToolButton *>(m_bar->widgetForAction(action)))
            button->setToolButtonStyle(Qt::ToolButtonIconOnly);
    }
}

void WindowMenus::addToToolBar(std::initializer_list<const char *> ids)
{
    for (const char *id : ids) {
        QAction *action = m_registry.find(QLatin1String(id));
        Q_ASSERT_X(action || *id == '-', "toolbar", id);
        if (!action) {
            m_bar->addSeparator();
            continue;
        }
        m_bar->addAction(action);
        if (QWidget *button = m_bar->widgetForAction(action)) {
            button->setObjectName(u"tool."_s + action->objectName());
            button->setAccessibleName(action->text().remove(QLatin1Char('&')));
        }
    }
}

void WindowMenus::addToToolBar(QWidget *widget)
{
    m_bar->addWidget(widget);
}

} // namespace millrace::ui

#include "moc_window_menus.cpp"
