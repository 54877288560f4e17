// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/list_area.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/link_button.h"
#include "ui/messages/error_groups_view.h"
#include "ui/messages/facet_panel.h"
#include "ui/messages/message_list_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/status_legend.h"

#include <QLabel>
#include <QMenu>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace millrace::ui {

ListArea::ListArea(MessageListModel &model, QWidget *parent)
    : QWidget(parent), m_table(new MessageTableView), m_errorGroups(new ErrorGroupsView),
      m_legend(new StatusLegend), m_stack(new QStackedWidget)
{
    m_table->setModel(&model);
    m_notice = buildNotice();
    m_stack->addWidget(m_table);
    m_stack->addWidget(m_notice);
    m_stack->addWidget(m_errorGroups);
    m_stack->setMinimumHeight(m_table->heightForRows(1)); // Its hidden pages ask for more.
    auto *columns = new QHBoxLayout(this);
    columns->setContentsMargins(0, 0, 0, 0);
    columns->setSpacing(0);
    auto *layout = new QVBoxLayout;
    columns->addLayout(layout, 1);
    layout->addWidget(m_stack, 1);
    layout->addWidget(m_legend);
    m_legend->hide();
    connect(m_legend, &StatusLegend::hideRequested, this, [this] {
        m_legend->hide();
        Q_EMIT heightChanged();
    });

    connect(m_table, &QTreeView::expanded, this, &ListArea::heightChanged);
    connect(m_table, &QTreeView::collapsed, this, &ListArea::heightChanged);
    connect(m_stack, &QStackedWidget::currentChanged, this, &ListArea::heightChanged);
    connect(&model, &QAbstractItemModel::rowsInserted, this, &ListArea::heightChanged);
    connect(&model, &QAbstractItemModel::rowsRemoved, this, &ListArea::heightChanged);
}

QWidget *ListArea::buildNotice()
{
    auto *page = new QWidget;
    page->setBackgroundRole(QPalette::Base);
    page->setAutoFillBackground(true);
    m_text = new QLabel;
    m_text->setObjectName(u"emptyText"_s);
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setContentsMargins(scaled(4, this), 0, 0, 0); // Aligns with the links.
    m_clearFilter = new LinkButton(tr("Clear the filter"));
    m_clearFilter->setObjectName(u"emptyAction"_s);
    connect(m_clearFilter, &QAbstractButton::clicked, this, &ListArea::clearFilterRequested);
    m_widerSearch = new LinkButton(tr("Search all channels"));
    m_widerSearch->setObjectName(u"widerSearch"_s);
    connect(m_widerSearch, &QAbstractButton::clicked, this, &ListArea::widerSearchRequested);

    auto *links = new QHBoxLayout;
    links->addWidget(m_clearFilter);
    links->addWidget(m_widerSearch);
    links->addStretch();
    auto *layout = new QVBoxLayout(page);
    const int margin = scaled(12, this);
    layout->setContentsMargins(margin, margin, margin, margin);
    layout->addWidget(m_text);
    layout->addLayout(links);
    layout->addStretch();
    return page;
}

void ListArea::showTable()
{
    m_stack->setCurrentWidget(m_table);
}

void ListArea::showErrorGroups()
{
    m_stack->setCurrentWidget(m_errorGroups);
}

void ListArea::showNotice(const QString &text, Links links)
{
    m_text->setText(text);
    m_clearFilter->setVisible(links >= Links::ClearFilter);
    m_widerSearch->setVisible(links >= Links::WiderSearch);
    m_removals->setVisible(links >= Links::ClearFilter);
    m_stack->setCurrentWidget(m_notice);
}

void ListArea::addSearchAids(FacetPanel *facets, QWidget *removals)
{
    m_facets = facets;
    m_removals = removals;
    static_cast<QBoxLayout *>(layout())->insertWidget(0, facets);
    static_cast<QBoxLayout *>(m_notice->layout())->insertWidget(1, removals);
    connect(facets, &FacetPanel::useChanged, this, &ListArea::heightChanged);
}

void ListArea::resizeEvent(QResizeEvent *)
{
    m_facets->setAvailableWidth(width());
}

bool ListArea::awaitsRows() const
{
    const MessageListModel *model = m_table->messages();
    return m_stack->currentWidget() == m_table && model->isLoading() && model->rowCount() == 0;
}

int ListArea::heightWithin(int limit, int leastRows) const
{
    const int mostRows = std::max(leastRows, limit / m_table->heightForRows(0) - 1);
    // The facets must not shrink below the pointer while the user is choosing among them.
    const bool fitsRows = m_stack->currentWidget() == m_table && !m_facets->isInUse();
    int wanted = m_table->heightForRows(fitsRows ? m_table->rowsUpTo(mostRows) : mostRows);
    if (m_stack->currentWidget() == m_notice)
        wanted = std::max(wanted, m_notice->sizeHint().height());
    return wanted + (m_legend->isHidden() ? 0 : m_legend->sizeHint().height());
}

void ListArea::fillColumnMenu(QMenu *menu)
{
    menu->clear();
    m_table->addColumnActions(menu);
    QAction *legend = menu->addAction(tr("Legend"), this, [this](bool isShown) {
        m_legend->setVisible(isShown);
        Q_EMIT heightChanged();
    });
    legend->setCheckable(true);
    legend->setChecked(!m_legend->isHidden());
}

} // namespace millrace::ui

#include "moc_list_area.cpp"
