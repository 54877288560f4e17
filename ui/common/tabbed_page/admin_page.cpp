// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/admin_page.h"

#include "engine/base/literals.h"
#include "ui/common/tabbed_page/admin_tab.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/error_line.h"

#include <QAction>
#include <QBoxLayout>
#include <QStackedWidget>
#include <QTabBar>
#include <QTimer>
#include <QToolButton>

namespace millrace::ui {

AdminPage::AdminPage(PageId page, const QString &tabsName, QWidget *parent)
    : Page(parent), m_page(page), m_timer(new QTimer(this)), m_bar(new MessageBar(this)),
      m_problem(new ErrorLine(this)), m_tabBar(new QTabBar(this)), m_tabRow(new QHBoxLayout),
      m_commandRow(new QHBoxLayout), m_toolRows(new QStackedWidget(this)),
      m_bodies(new QStackedWidget(this))
{
    const QString type = pageName(page);
    setObjectName(type + u"Page"_s);
    m_bar->setObjectName(type + u"Bar"_s);
    m_problem->setObjectName(type + u"Problem"_s);
    m_problem->setContentsMargins(0, 0, 0, scaled(6, this));
    m_tabBar->setObjectName(type + u"Tabs"_s);
    m_tabBar->setAccessibleName(tabsName);
    m_tabBar->setProperty("tabEdge", Qt::BottomEdge);
    m_tabBar->setExpanding(false);
    m_tabBar->setDrawBase(false);
    setFocusProxy(m_tabBar);
    m_toolRows->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);

    m_tabRow->setContentsMargins(0, 0, scaled(8, this), 0);
    m_tabRow->setSpacing(scaled(2, this));
    m_tabRow->addWidget(m_tabBar, 1);
    m_commandRow->setContentsMargins(0, 0, scaled(8, this), 0);
    m_commandRow->setSpacing(scaled(8, this));
    m_commandRow->addWidget(m_toolRows, 1);
    auto *problemRow = new QHBoxLayout;
    problemRow->setContentsMargins(scaled(12, this), 0, scaled(12, this), 0);
    problemRow->addWidget(m_problem);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(m_tabRow);
    layout->addLayout(m_commandRow);
    layout->addLayout(problemRow);
    // With a notice that wraps, a layout would otherwise insist on its preferred height.
    m_bodies->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    layout->addWidget(m_bodies, 1);
}

QToolButton *AdminPage::addButton(QBoxLayout *row, const QString &id, const QString &text,
                                  const QString &symbol)
{
    auto *action = new QAction(icon(symbol), text, this);
    action->setObjectName(pageName(m_page) + u'.' + id);
    addAction(action);
    auto *button = new QToolButton(this);
    button->setDefaultAction(action);
    button->setFocusPolicy(Qt::TabFocus);
    row->addWidget(button);
    return button;
}

void AdminPage::addTab(AdminTabId id, const QString &title, AdminTab *tab)
{
    m_tabs << tab;
    m_tabBar->setTabData(m_tabBar->addTab(title), int(id));
    m_toolRows->addWidget(tab->tools());
    m_bodies->addWidget(tab);
    addActions(tab->actions());
}

void AdminPage::setTabText(int index, const QString &text)
{
    m_tabBar->setTabText(index, text);
}

void AdminPage::follow(Feed *feed)
{
    m_feed = feed;
    connect(m_tabBar, &QTabBar::currentChanged, this, [this] {
        m_bar->dismiss();
        showTab();
        Q_EMIT moved();
    });
    connect(m_timer, &QTimer::timeout, m_feed, &Feed::poll);
    connect(m_feed, &Feed::updated, this, &AdminPage::refresh);
    showTab();
}

void AdminPage::showTab()
{
    const int current = m_tabBar->currentIndex();
    m_toolRows->setCurrentIndex(current);
    m_bodies->setCurrentIndex(current);
    // Commands must not apply to a selection that the user cannot see.
    for (int index = 0; index < m_tabs.size(); ++index) {
        for (QAction *action : m_tabs[index]->actions())
            action->setVisible(index == current);
    }
    refresh();
}

void AdminPage::refresh()
{
    m_problem->setText(m_feed->error().isEmpty() ? problem() : m_feed->error());
    m_problem->setVisible(!m_problem->text().isEmpty());
    showState();
    m_tabs[m_tabBar->currentIndex()]->refresh();
}

void AdminPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    m_feed->poll();
    m_timer->start(std::chrono::seconds(1));
}

void AdminPage::hideEvent(QHideEvent *event)
{
    Page::hideEvent(event);
    m_timer->stop();
}

NavigationTarget AdminPage::location() const
{
    return {m_page, {}, TabPlace{AdminTabId(m_tabBar->tabData(m_tabBar->currentIndex()).toInt())}};
}

void AdminPage::goTo(const NavigationTarget &location)
{
    const auto *place = location.at<TabPlace>();
    for (int index = 0; place && index < m_tabBar->count(); ++index) {
        if (m_tabBar->tabData(index).toInt() == int(place->tab))
            m_tabBar->setCurrentIndex(index);
    }
    if (!place || !place->addsItem)
        return;
    // New is a tab's first command. Its dialog offers what the feed has read.
    connect(m_feed, &Feed::updated, m_tabs[m_tabBar->currentIndex()]->actions().front(),
            &QAction::trigger, Qt::SingleShotConnection);
    m_feed->poll();
}

} // namespace millrace::ui

#include "moc_admin_page.cpp"
