// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_rail.h"

#include "engine/base/literals.h"
#include "ui/shell/pages.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"

#include <QLayout>
#include <QMenu>
#include <QToolButton>

namespace millrace::ui {

PageRail::PageRail(QWidget *parent) : QToolBar(parent)
{
    setObjectName(u"pageRail"_s);
    setWindowTitle(tr("Workspace pages"));
    setMovable(false);
    setContextMenuPolicy(Qt::PreventContextMenu);
    setToolButtonStyle(Qt::ToolButtonTextUnderIcon);
    addButton(tr("Dashboard"), u"columns"_s, {PageId::Dashboard});
    addButton(tr("Messages"), u"search"_s, {PageId::Messages});
    addButton(tr("Code"), u"code"_s,
              {PageId::CodeTemplates, PageId::GlobalScripts, PageId::History, PageId::Files});
    addButton(tr("Tests"), u"flask"_s, {PageId::Tests});
    addButton(tr("Sender"), u"send"_s, {PageId::TestPeer});
    addButton(tr("Broker"), u"stack"_s, {PageId::Broker});
    addButton(tr("AS4"), u"globe"_s, {PageId::As4});
    addButton(tr("Alerts"), u"bell"_s, {PageId::Alerts});
    addButton(tr("Events"), u"clock"_s, {PageId::Events});
    addButton(tr("Settings"), u"settings"_s,
              {PageId::Settings, PageId::ConfigurationMap, PageId::Certificates, PageId::Resources,
               PageId::Keys});
    int widest = 0;
    for (QAction *action : actions())
        widest = std::max(widest, widgetForAction(action)->sizeHint().width());
    for (QAction *action : actions())
        widgetForAction(action)->setFixedWidth(widest);
    layout()->setContentsMargins(0, scaled(4, this), 0, 0);
}

void PageRail::addButton(const QString &text, const QString &iconName, const QList<PageId> &pages)
{
    QAction *action = addAction(icon(iconName), text);
    action->setCheckable(true);
    action->setData(QVariant::fromValue(pages));
    auto *button = static_cast<QToolButton *>(widgetForAction(action));
    button->setObjectName(u"rail."_s + pageName(pages.front()));
    button->setAccessibleName(text);
    button->setFont(counterFont(font()));
    button->setFixedHeight(scaled(48, this));
    const auto open = [this](PageId page) {
        setLocation(m_location); // A click has toggled the button.
        Q_EMIT navigationRequested({page});
    };
    QStringList titles;
    auto *menu = pages.size() > 1 ? new QMenu(button) : nullptr;
    for (PageId page : pages) {
        const auto type = std::ranges::find(pageTypes(), page, &PageType::id);
        titles << (type->title ? type->title() : text);
        if (menu)
            menu->addAction(titles.last(), this, [open, page] { open(page); });
    }
    action->setToolTip(titles.join(u", "_s));
    if (menu) {
        button->setMenu(menu);
        button->setPopupMode(QToolButton::InstantPopup);
    } else {
        connect(action, &QAction::triggered, this, [open, page = pages.front()] { open(page); });
    }
}

void PageRail::setLocation(const NavigationTarget &location)
{
    m_location = location;
    for (QAction *action : actions())
        action->setChecked(location.subject.isEmpty()
                           && action->data().value<QList<PageId>>().contains(location.page));
}

} // namespace millrace::ui

#include "moc_page_rail.cpp"
