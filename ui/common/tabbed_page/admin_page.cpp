// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/admin_page.h"

#include "engine/base/literals.h"
#include "ui/common/tabbed_page/admin_tab.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/error_line.h"

#include <QAction>
#include <QBoxLayout>
#include <QFocusEvent>
#include <QStackedWidget>
#include <QTimer>
#include <QToolButton>

namespace millrace::ui {

AdminPage::AdminPage(PageId page, QWidget *parent)
    : Page(parent), m_page(page), m_timer(new QTimer(this)), m_bar(new MessageBar(this)),
      m_problem(new ErrorLine(this)), m_commandRow(new QHBoxLayout),
      m_toolRows(new QStackedWidget(this)), m_bodies(new QStackedWidget(this))
{
    const QString type = pageName(page);
    setObjectName(type + u"Page"_s);
    m_bar->setObjectName(type + u"Bar"_s);
    m_problem->setObjectName(type + u"Problem"_s);
    m_problem->setContentsMargins(0, 0, 0, scaled(6, this));
    m_toolRows->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);

    m_commandRow->setContentsMargins(0, 0, scaled(8, this), 0);
    m_commandRow->setSpacing(scaled(8, this));
    m_commandRow->addWidget(m_toolRows, 1000);
    m_commandRow->addStretch(1);
    auto *problemRow = new QHBoxLayout;
    problemRow->setContentsMargins(scaled(12, this), 0, scaled(12, this), 0);
    problemRow->addWidget(m_problem);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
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

void AdminPage::addTab(AdminTabId id, AdminTab *tab)
{
    m_tabs[id] = tab;
    m_toolRows->addWidget(tab->tools());
    m_bodies->addWidget(tab);
    addActions(tab->actions());
    connect(tab, &AdminTab::navigationRequested, this, &Page::navigationRequested);
    connect(tab, &AdminTab::commandRequested, this, &AdminPage::commandRequested);
    connect(tab, &AdminTab::partsChanged, this, &AdminPage::showTools);
    connect(tab, &AdminTab::partsChanged, this, &Page::titleChanged);
}

void AdminPage::follow(Feed *feed)
{
    m_feed = feed;
    connect(m_timer, &QTimer::timeout, m_feed, &Feed::poll);
    connect(m_feed, &Feed::updated, this, &AdminPage::refresh);
    showTab(m_tabs.begin()->first);
}

void AdminPage::showTab(AdminTabId id)
{
    m_current = id;
    m_toolRows->setCurrentWidget(m_tabs.at(id)->tools());
    m_bodies->setCurrentWidget(m_tabs.at(id));
    for (const auto &[each, tab] : m_tabs)
        tab->setCurrent(each == id);
    refresh();
}

// The row keeps its height if it also has buttons of the page.
void AdminPage::showTools()
{
    QSizePolicy policy = m_toolRows->sizePolicy();
    policy.setRetainSizeWhenHidden(m_commandRow->count() > 2);
    m_toolRows->setSizePolicy(policy);
    m_toolRows->setVisible(m_tabs.at(m_current)->hasTools());
}

bool AdminPage::isModified() const
{
    return std::ranges::any_of(m_tabs, [](const auto &entry) {
        return entry.second->form() && entry.second->form()->isEdited();
    });
}

void AdminPage::save()
{
    for (const auto &[id, tab] : m_tabs) {
        if (!tab->form() || !tab->form()->isEdited())
            continue;
        goTo({m_page, {}, TabPlace{id}}); // The form shows why it cannot be saved.
        if (tab->form()->wouldOverwrite()) // Only its own button may do that.
            Q_EMIT saveRefused();
        else
            tab->form()->submit();
    }
}

void AdminPage::discard()
{
    for (const auto &[id, tab] : m_tabs) {
        if (tab->form())
            tab->form()->reject();
    }
}

void AdminPage::focusInEvent(QFocusEvent *event)
{
    m_tabs.at(m_current)->setFocus(event->reason());
}

void AdminPage::refresh()
{
    m_problem->setText(m_feed->error().isEmpty() ? problem() : m_feed->error());
    m_problem->setVisible(!m_problem->text().isEmpty());
    showState();
    m_tabs.at(m_current)->refresh();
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
    return {m_page, {}, TabPlace{m_current}};
}

void AdminPage::goTo(const NavigationTarget &location)
{
    const auto *place = location.at<TabPlace>();
    if (!place || !m_tabs.contains(place->tab))
        return;
    if (place->tab != m_current) {
        m_bar->dismiss();
        showTab(place->tab);
        Q_EMIT moved();
    }
    if (!place->addsItem)
        return;
    // The form offers what the feed has read.
    AdminTab *tab = m_tabs.at(m_current);
    connect(
        m_feed, &Feed::updated, tab, [tab, asked = *place] { tab->addItem(asked); },
        Qt::SingleShotConnection);
    m_feed->poll();
}

} // namespace millrace::ui

#include "moc_admin_page.cpp"
