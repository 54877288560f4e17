// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/choice_list.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/text.h"

#include <QCoreApplication>
#include <QPainter>
#include <QScreen>
#include <QScrollBar>
#include <QStyledItemDelegate>

#include <numeric>

namespace millrace::ui {

namespace {

constexpr int choiceMargin = 10;
constexpr int choiceRowHeight = 26;

QStringList choiceCells(const FilterChoice &choice)
{
    return {choice.title, choice.place, choice.meaning,
            choice.messages
                ? QString(grouped(*choice.messages) + (choice.isLowerBound ? u"+"_s : QString()))
                : QString()};
}

} // namespace

class ChoiceList::Delegate : public QStyledItemDelegate
{
public:
    explicit Delegate(ChoiceList *list) : QStyledItemDelegate(list), m_list(*list) {}

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const override
    {
        return {0, scaled(choiceRowHeight, option.font)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const FilterChoice &choice = m_list.m_choices[size_t(index.row())];
        const Tokens &tokens = Tokens::of(option.palette);
        const bool isHeading = choice.kind == FilterChoice::Kind::Heading;
        if (index == m_list.currentIndex())
            painter->fillRect(option.rect, tokens[Token::Selection]);
        else if (option.state.testFlag(QStyle::State_MouseOver) && !isHeading)
            painter->fillRect(option.rect, tokens[Token::Faint]);
        if (index.row() > 0 && (isHeading || choice.kind == FilterChoice::Kind::Text)) {
            painter->setPen(tokens[Token::Line]);
            painter->drawLine(option.rect.topLeft(), option.rect.topRight());
        }

        const int margin = scaled(choiceMargin, option.font);
        const QRect row = option.rect.adjusted(margin, 0, -margin, 0);
        const auto draw = [&](const QString &text, const QRect &rect, const QFont &font, Token ink,
                              Qt::Alignment side = Qt::AlignLeft) {
            painter->setFont(font);
            painter->setPen(tokens[ink]);
            painter->drawText(rect, int(side | Qt::AlignVCenter) | Qt::TextSingleLine,
                              QFontMetrics(font).elidedText(text, Qt::ElideRight, rect.width()));
        };
        if (isHeading) {
            draw(choice.title, row, secondaryFont(option.font), Token::Text2);
            return;
        }

        const QStringList cells = choiceCells(choice);
        QRect rest = row.adjusted(0, 0, choice.messages ? -m_list.m_widths.back() : 0, 0);
        for (int column = 0; column < 3; ++column) {
            const int width = m_list.m_widths.at(size_t(column));
            const bool isLast = column == 2 || (column == 1 && choice.meaning.isEmpty());
            QRect cell = rest;
            cell.setWidth(isLast ? rest.width() : std::min(width - margin, rest.width()));
            draw(cells[column], cell, column == 0 ? semibold(option.font) : option.font,
                 column == 2 ? Token::Text2 : Token::Text);
            rest.setLeft(rest.left() + width);
        }
        draw(cells.last(), row, option.font, Token::Text2, Qt::AlignRight);
    }

private:
    const ChoiceList &m_list;
};

ChoiceList::ChoiceList(QWidget *field) : QListWidget(field)
{
    setObjectName(u"filterChoices"_s);
    setAccessibleName(QCoreApplication::translate("millrace::ui::FilterLine", "Suggestions"));
    setWindowFlag(Qt::Popup);
    const Qt::FocusPolicy policy = field->focusPolicy();
    setFocusPolicy(Qt::NoFocus);
    setFocusProxy(field);
    field->setFocusPolicy(policy);
    setItemDelegate(new Delegate(this));
    setUniformItemSizes(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setCursor(Qt::ArrowCursor);
    viewport()->setAttribute(Qt::WA_Hover);
}

void ChoiceList::setChoices(std::vector<FilterChoice> choices)
{
    const std::optional<QString> current = currentRow() < 0
        ? std::nullopt
        : std::optional(m_choices[size_t(currentRow())].inserted
                        + m_choices[size_t(currentRow())].word);
    clear();
    m_choices = std::move(choices);

    constexpr std::array maxWidths{260, 340, 220, 90};
    const QFontMetrics bold(semibold(font()));
    m_widths = {scaled(110, this)};
    for (const FilterChoice &choice : m_choices) {
        const QStringList cells = choiceCells(choice);
        auto *item = new QListWidgetItem(cells.join(u' ').simplified(), this);
        if (choice.kind == FilterChoice::Kind::Heading) {
            item->setFlags(Qt::NoItemFlags);
            continue;
        }
        if (current == choice.inserted + choice.word)
            setCurrentItem(item);
        for (size_t column = 0; column < m_widths.size(); ++column) {
            const QString &cell = cells[qsizetype(column)];
            const int width = (column == 0 ? bold : fontMetrics()).horizontalAdvance(cell);
            const int wanted = std::min(width, scaled(maxWidths.at(column), this));
            if (width > 0)
                m_widths.at(column) = std::max(m_widths.at(column),
                                               wanted + scaled(2 * choiceMargin, this));
        }
    }
}

void ChoiceList::moveCurrent(int step)
{
    int row = currentRow() < 0 && step < 0 ? 0 : currentRow();
    row = (row + step + count()) % count();
    if (m_choices[size_t(row)].kind == FilterChoice::Kind::Heading) // Rows follow each heading.
        row = (row + step + count()) % count();
    setCurrentRow(row);
    scrollToItem(item(std::max(0, row - 1)));
    scrollToItem(item(row));
}

void ChoiceList::showBelowField(int x)
{
    constexpr int maxRows = 16;
    const QWidget *field = parentWidget();
    const QRect room = field->screen()->availableGeometry();
    const int margin = scaled(choiceMargin, this);
    const int content = std::accumulate(m_widths.begin(), m_widths.end(), 2 * margin)
        + (count() > maxRows ? verticalScrollBar()->sizeHint().width() : 0);
    const QSize size(std::min(std::max(content, scaled(380, this)), room.width()),
                     std::min(count(), maxRows) * scaled(choiceRowHeight, this) + 2 * frameWidth());

    QPoint corner = field->mapToGlobal(QPoint(std::max(0, x - margin), field->height() + 2));
    corner.setX(std::max(room.left(), std::min(corner.x(), room.right() + 1 - size.width())));
    const int above = corner.y() - field->height() - 4 - size.height();
    if (corner.y() + size.height() > room.bottom() && above >= room.top())
        corner.setY(above);
    setGeometry({corner, size});
    show();
}

} // namespace millrace::ui
