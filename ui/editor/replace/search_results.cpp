// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/replace/search_results.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_delegates.h"

#include <QHeaderView>
#include <QPainter>

namespace millrace::ui {

namespace {

constexpr int hitIndexRole = Qt::UserRole;

// Paints a line with its match highlighted, or struck out and followed by the replacement.
class HitDelegate : public QStyledItemDelegate
{
public:
    explicit HitDelegate(SearchResults *results) : QStyledItemDelegate(results), m_results(results)
    {}

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const SearchHit *hit = m_results->hitAt(index);
        if (!hit)
            return QStyledItemDelegate::paint(painter, option, index);
        QStyleOptionViewItem blank = option;
        initStyleOption(&blank, index);
        const QStyle *style = m_results->style();
        QRect rest = style->subElementRect(QStyle::SE_ItemViewItemText, &blank, m_results)
                         .adjusted(scaled(4, m_results), 0, -scaled(4, m_results), 0);
        blank.text.clear();
        style->drawControl(QStyle::CE_ItemViewItem, &blank, painter, m_results);

        const Tokens &tokens = Tokens::of(option.palette);
        QFont font = editorFont();
        const auto draw = [&](QString text, std::optional<Token> fill) {
            const QFontMetrics metrics(font);
            text.replace(u'\t', u' ').remove(u'\r').replace(u'\n', u'¶');
            text = metrics.elidedText(text, Qt::ElideRight, rest.width());
            const QRect box(rest.topLeft(), QSize(metrics.horizontalAdvance(text), rest.height()));
            if (fill)
                painter->fillRect(box.adjusted(0, 2, 0, -2), tokens[*fill]);
            painter->setFont(font);
            painter->drawText(rest, Qt::AlignVCenter | Qt::TextSingleLine, text);
            rest.setLeft(box.right() + 1);
        };
        const auto &replacement = m_results->replacement();
        const bool isReplaced = replacement && blank.checkState == Qt::Checked;
        painter->save();
        painter->setPen(tokens[Token::Text]);
        draw(hit->textBefore(), std::nullopt);
        font.setStrikeOut(isReplaced);
        font.setBold(!isReplaced);
        draw(hit->match.captured().left(200), isReplaced ? Token::ErrorFill : Token::WarningFill);
        font = editorFont();
        if (isReplaced)
            draw(replacementFor(hit->match, replacement->text, replacement->options),
                 Token::GoodFill);
        draw(hit->textAfter(), std::nullopt);
        painter->restore();
    }

private:
    const SearchResults *m_results;
};

// Computes its texts when they are shown, so that thousands of rows are cheap to add.
class HitItem : public QTreeWidgetItem
{
public:
    HitItem(QTreeWidgetItem *group, const SearchHit &hit, int index)
        : QTreeWidgetItem(group), m_hit(hit), m_index(index)
    {}

    QVariant data(int column, int role) const override
    {
        if (role == hitIndexRole)
            return m_index;
        if (column == 0 && role == Qt::DisplayRole)
            return QString(m_hit.textBefore() + m_hit.match.captured().simplified()
                           + m_hit.textAfter());
        if (column == 1 && (role == Qt::DisplayRole || role == Qt::ToolTipRole))
            return m_hit.place();
        if (column == 1 && role == TextColorTokenRole)
            return int(Token::Text2);
        return QTreeWidgetItem::data(column, role);
    }

private:
    const SearchHit &m_hit;
    const int m_index;
};

} // namespace

SearchResults::SearchResults(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(u"searchResults"_s);
    setAccessibleName(tr("Search results"));
    setHeaderLabels({tr("Text"), tr("Location")});
    header()->setSectionResizeMode(QHeaderView::Stretch);
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setTextElideMode(Qt::ElideMiddle); // A location ends with its line number.
    setAllColumnsShowFocus(true);
    setItemDelegateForColumn(0, new HitDelegate(this));
    setItemDelegateForColumn(1, new TextDelegate(this));
}

void SearchResults::setHits(std::vector<SearchHit> hits)
{
    // A repeated search keeps the user's position and check marks.
    const auto isSame = [](const SearchHit &left, const SearchHit &right) {
        return left.owner->subject == right.owner->subject && left.owner->name == right.owner->name
            && left.field->path == right.field->path && left.field->text == right.field->text
            && left.match.capturedStart() == right.match.capturedStart()
            && left.match.capturedTexts() == right.match.capturedTexts();
    };
    if (std::ranges::equal(hits, m_hits, isSame))
        return;
    clear();
    m_hits = std::move(hits);
    fill();
}

void SearchResults::setReplacement(const std::optional<Replacement> &replacement)
{
    if (std::exchange(m_replacement, replacement).has_value() != replacement.has_value()) {
        clear();
        fill();
    }
    viewport()->update();
}

void SearchResults::fill()
{
    const QIcon icons[] = {icon(u"channel"_s), icon(u"braces"_s), icon(u"globe"_s)};
    const QFont groupFont = semibold(font());
    QList<QTreeWidgetItem *> groups;
    for (size_t i = 0; i < m_hits.size(); ++i) {
        const SearchHit &hit = m_hits[i];
        if (i == 0 || hit.owner != m_hits[i - 1].owner) {
            auto *group = new QTreeWidgetItem(QStringList(hit.owner->name));
            group->setIcon(0, icons[int(hit.owner->subject.kind)]);
            group->setFont(0, groupFont);
            group->setFlags(group->flags() | Qt::ItemIsAutoTristate);
            groups << group;
        }
        auto *row = new HitItem(groups.last(), hit, int(i));
        if (m_replacement)
            row->setCheckState(0, Qt::Checked);
    }
    addTopLevelItems(groups);
    expandAll();
}

const SearchHit *SearchResults::hitAt(const QModelIndex &index) const
{
    const QVariant position = index.data(hitIndexRole);
    return position.isValid() ? &m_hits[size_t(position.toInt())] : nullptr;
}

std::vector<SearchHit> SearchResults::checkedHits() const
{
    std::vector<SearchHit> checked;
    size_t next = 0;
    for (int group = 0; group < topLevelItemCount(); ++group) {
        for (int row = 0; row < topLevelItem(group)->childCount(); ++row, ++next) {
            if (topLevelItem(group)->child(row)->checkState(0) == Qt::Checked)
                checked.push_back(m_hits[next]);
        }
    }
    return checked;
}

} // namespace millrace::ui

#include "moc_search_results.cpp"
