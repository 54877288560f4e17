// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/state_panel.h"

#include "engine/base/literals.h"
#include "ui/common/core/dock_table.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/filter_edit.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QSortFilterProxyModel>
#include <QTableView>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr int readMillis = 1000;

} // namespace

StatePanel::StatePanel(const Form &form, QWidget *parent)
    : QWidget(parent), m_settingsKey(form.name + u"/header2"_s), m_link(form.link),
      m_model(new StateModel(form.columns, form.numbers, form.link, this)),
      m_proxy(new QSortFilterProxyModel(this)),
      m_filter(new FilterEdit(u"filter"_s, tr("Filter rows"), this)), m_body(new QWidget(this)),
      m_view(new QTableView(m_body)), m_noMatch(makeDockNotice(this)),
      m_empty(new EmptyState(form.empty.iconName, form.empty.title, form.empty.text, this))
{
    setObjectName(form.name + u"Panel"_s);
    m_proxy->setSourceModel(m_model);
    m_proxy->setFilterKeyColumn(-1);
    m_proxy->setFilterCaseSensitivity(Qt::CaseInsensitive);
    m_filter->setObjectName(form.name + u"Filter"_s);
    m_filter->setMaximumWidth(scaled(420, this));
    m_view->setObjectName(form.name + u"Table"_s);
    m_view->setAccessibleName(form.title);
    setUpDockTable(m_view, m_proxy, form.widths, m_settingsKey);
    for (const int column : form.numbers)
        m_view->setItemDelegateForColumn(column, new CountDelegate(m_view));
    if (m_link >= 0) {
        auto *link = new CountDelegate(m_view);
        m_view->setItemDelegateForColumn(m_link, link);
        connect(link, &CountDelegate::activated, this, &StatePanel::open);
    }

    auto *head = new QWidget(this);
    m_head = new QHBoxLayout(head);
    m_head->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this), scaled(4, this));
    m_head->addWidget(m_filter, 1);
    m_head->addStretch(1);
    auto *inner = new QHBoxLayout(m_body);
    inner->setContentsMargins(0, 0, 0, 0);
    inner->setSpacing(0);
    inner->addWidget(m_view);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(head);
    layout->addWidget(m_body, 1);
    layout->addWidget(m_noMatch, 1);
    layout->addWidget(m_empty, 1);
    m_empty->setReplaced({m_body, head});

    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_proxy->setFilterFixedString(text);
        showEmptyState();
    });
    connect(m_view, &QTableView::activated, this, &StatePanel::open);
    connect(&m_timer, &QTimer::timeout, this, [this] { read(); });
    m_noMatch->hide();
}

StatePanel::~StatePanel()
{
    saveDockTable(m_view, m_settingsKey);
}

void StatePanel::setRows(std::vector<StateRow> rows)
{
    m_model->setRows(std::move(rows));
    showEmptyState();
}

const StateRow *StatePanel::current() const
{
    const QModelIndex index = m_proxy->mapToSource(m_view->currentIndex());
    return index.isValid() ? &m_model->row(index) : nullptr;
}

void StatePanel::open(const QModelIndex &index)
{
    const StateRow &row = m_model->row(m_proxy->mapToSource(index));
    if (!row.location.isNull())
        Q_EMIT navigationRequested(row.location);
}

void StatePanel::showEmptyState()
{
    const int count = m_model->rowCount();
    m_empty->setEmpty(count == 0);
    m_noMatch->setText(allHiddenText(count));
    m_noMatch->setVisible(count > 0 && m_proxy->rowCount() == 0);
    m_body->setVisible(m_proxy->rowCount() > 0);
}

void StatePanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    read();
    m_timer.start(readMillis);
}

void StatePanel::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_timer.stop();
}

} // namespace millrace::ui

#include "moc_state_panel.cpp"
