// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/content_list.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/empty_state.h"

#include <QBoxLayout>
#include <QLabel>
#include <QToolButton>

namespace millrace::ui {

ContentList::ContentList(const QString &name, const QString &title,
                         const std::vector<RowTable::Column> &columns, QWidget *parent)
    : QWidget(parent), m_emptyState(new EmptyState(u"stack"_s, {}, {}, this)),
      m_filters(new QHBoxLayout)
{
    auto *splitter = new QSplitter(this);
    m_emptyState->setReplaced({splitter});
    auto *whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(splitter);
    whole->addWidget(m_emptyState);
    auto *list = new QWidget(splitter);
    const auto makeButton = [list](const QString &symbol, const QString &text) {
        auto *button = new QToolButton(list);
        button->setIcon(icon(symbol));
        button->setToolTip(text);
        button->setAccessibleName(text);
        return button;
    };
    m_previousButton = makeButton(u"chevron-left"_s, tr("Previous page"));
    m_pageLabel = new QLabel(list);
    m_nextButton = makeButton(u"chevron-right"_s, tr("Next page"));
    m_table = new RowTable(name, title, columns, list);
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_preview = new ContentPreview(tr("Content"), splitter);

    auto *heading = new QLabel(title, list);
    heading->setFont(semibold(font()));
    auto *head = new QHBoxLayout;
    head->setContentsMargins(scaled(8, this), scaled(2, this), scaled(4, this), scaled(2, this));
    head->setSpacing(scaled(6, this));
    head->addWidget(heading);
    head->addLayout(m_filters, 1);
    head->addStretch();
    head->addWidget(m_previousButton);
    head->addWidget(m_pageLabel);
    head->addWidget(m_nextButton);
    auto *layout = new QVBoxLayout(list);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(head);
    layout->addWidget(m_table, 1);
    splitter->setChildrenCollapsible(false);
    splitter->setSizes({scaled(3000, this), scaled(2000, this)});

    connect(m_previousButton, &QToolButton::clicked, this, [this] {
        if (m_positions.size() > 1)
            m_positions.pop_back();
        Q_EMIT rowsRequested();
    });
    connect(m_nextButton, &QToolButton::clicked, this, [this] {
        if (const auto next = std::exchange(m_next, {}))
            m_positions.push_back(*next);
        Q_EMIT rowsRequested();
    });
    connect(m_table, &RowTable::keysChanged, this, &ContentList::showSelection);
    reset();
    showSelection();
}

ContentList::Rows ContentList::firstPage(std::vector<StateRow> rows)
{
    if (rows.size() <= pageSize)
        return {std::move(rows)};
    rows.resize(pageSize);
    const qint64 next = rows.back().key.toLongLong();
    return {std::move(rows), next};
}

void ContentList::addFilter(QWidget *field)
{
    m_filters->addWidget(field);
}

std::vector<qint64> ContentList::selectedNumbers() const
{
    std::vector<qint64> numbers;
    for (const QString &key : m_table->selectedKeys())
        numbers.push_back(key.toLongLong());
    return numbers;
}

void ContentList::reset(const Notice &notice)
{
    m_rowsRequest.discard();
    m_positions = {0};
    showRows({}, notice);
}

void ContentList::showRows(Rows rows, const Notice &notice)
{
    m_isLoading = false;
    m_next = rows.next;
    m_previousButton->setEnabled(m_positions.size() > 1);
    m_nextButton->setEnabled(m_next.has_value());
    m_pageLabel->setText(tr("Page %1").arg(m_positions.size()));
    m_table->setPlaceholder(m_next ? tr("Nothing on this page matches. More pages follow.")
                                   : notice.text);
    const bool hasPages = m_next || m_positions.size() > 1;
    for (QWidget *part :
         std::initializer_list<QWidget *>{m_previousButton, m_pageLabel, m_nextButton})
        part->setVisible(hasPages);

    const bool isEmpty = rows.rows.empty() && !hasPages && !notice.title.isEmpty();
    m_table->setRows(std::move(rows.rows));
    m_emptyState->setText(notice.title, notice.text);
    m_emptyState->setEmpty(isEmpty);
    Q_EMIT shown(isEmpty);
}

void ContentList::showSelection()
{
    m_contentRequest.discard();
    const QString key = m_table->selectedKey();
    m_preview->setNotice(key.isEmpty() ? tr("Select one row to see its content.") : QString());
    if (!key.isEmpty())
        Q_EMIT contentRequested(key.toLongLong());
}

} // namespace millrace::ui

#include "moc_content_list.cpp"
