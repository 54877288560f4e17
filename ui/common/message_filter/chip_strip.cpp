// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/chip_strip.h"

#include "engine/base/literals.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/popups.h"

#include <QAbstractButton>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QTextDocument>

namespace millrace::ui {

// A rounded button, which may have a cross at its end.
class SearchChipButton : public QAbstractButton
{
public:
    enum class Cross { Shown, None };

    SearchChipButton(Cross cross, QWidget *parent) : QAbstractButton(parent), m_cross(cross)
    {
        setFocusPolicy(Qt::TabFocus);
        setCursor(Qt::PointingHandCursor);
    }

    const QString &label() const { return m_chip.text; }
    void setChip(const ChipStrip::Chip &chip)
    {
        constexpr int maxLength = 400; // A pasted list can have thousands of values.
        m_chip = {chip.text.left(maxLength), chip.look};
        setAccessibleName(label());
        setToolTip(Qt::convertFromPlainText(label(), Qt::WhiteSpaceNormal));
        update();
    }

    QRect crossRect() const { return {width() - crossWidth(), 0, crossWidth(), height()}; }
    QSize sizeHint() const override
    {
        const int text = std::min(fontMetrics().horizontalAdvance(label()) + 1, scaled(400, this));
        return {text + padding() + std::max(padding(), crossWidth()), scaled(20, this)};
    }

protected:
    bool hitButton(const QPoint &position) const override
    {
        return rect().contains(position) && !crossRect().contains(position);
    }

    void paintEvent(QPaintEvent *) override
    {
        using Look = ChipStrip::Chip::Look;
        const Tokens &tokens = Tokens::of(palette());
        const auto [fill, ink] = m_chip.look == Look::Selected
            ? std::pair(Token::Accent, Token::OnAccent)
            : m_chip.look == Look::Invalid ? std::pair(Token::ErrorFill, Token::Error)
                                           : std::pair(Token::Selection, Token::Text);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(tokens[fill]);
        const double radius = height() / 2.0;
        painter.drawRoundedRect(rect(), radius, radius);
        if (showsFocus(this)) {
            painter.setPen(QPen(tokens[Token::Accent], 2));
            painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), radius - 1, radius - 1);
        }

        const QRect room = rect().adjusted(padding(), 0, -std::max(padding(), crossWidth()), 0);
        painter.setPen(tokens[ink]);
        painter.drawText(room, Qt::AlignVCenter | Qt::TextSingleLine,
                         fontMetrics().elidedText(label(), Qt::ElideRight, room.width()));
        if (m_cross == Cross::Shown) {
            const int side = scaled(12, this);
            paintIcon(&painter,
                      {width() - side - scaled(6, this), (height() - side) / 2, side, side},
                      u"close"_s, tokens[ink]);
        }
    }

private:
    int padding() const { return scaled(8, this); }
    int crossWidth() const { return m_cross == Cross::Shown ? scaled(22, this) : 0; }

    Cross m_cross;
    ChipStrip::Chip m_chip;
};

ChipStrip::ChipStrip(QWidget *field)
    : QObject(field), m_field(field),
      m_more(new SearchChipButton(SearchChipButton::Cross::None, field))
{
    m_more->setObjectName(u"moreChips"_s);
    m_more->setAccessibleName(tr("More conditions"));
    m_more->hide();
    m_more->installEventFilter(this);
    connect(m_more, &QAbstractButton::clicked, this, &ChipStrip::showHiddenChips);
}

void ChipStrip::setChips(const std::vector<Chip> &chips)
{
    while (m_buttons.size() > std::ssize(chips)) {
        SearchChipButton *button = m_buttons.takeLast();
        if (button->hasFocus())
            m_field->setFocus(Qt::OtherFocusReason);
        button->hide();
        button->setObjectName({});
        button->removeEventFilter(this);
        button->deleteLater();
    }
    while (m_buttons.size() < std::ssize(chips)) {
        auto *button = new SearchChipButton(SearchChipButton::Cross::Shown, m_field);
        button->setObjectName(u"searchChip"_s);
        button->setAccessibleDescription(tr("Enter edits this condition, and Delete removes it."));
        button->installEventFilter(this);
        connect(button, &QAbstractButton::clicked, this,
                [this, index = int(m_buttons.size())] { Q_EMIT editRequested(index); });
        m_buttons += button;
    }
    for (size_t index = 0; index < chips.size(); ++index)
        m_buttons[qsizetype(index)]->setChip(chips[index]);
}

QPoint ChipStrip::arrange(const QRect &firstRow, int reserve)
{
    const int gap = scaled(4, m_field);
    const int rowStep = firstRow.height() + gap;
    const auto flow = [&](const QList<SearchChipButton *> &buttons) {
        QPoint next;
        for (SearchChipButton *button : buttons) {
            const int room = firstRow.width() - (button == buttons.last() ? reserve : 0);
            const int width = std::min(button->sizeHint().width(),
                                       std::max(room, scaled(60, m_field)));
            if (next.x() > 0 && next.x() + width > room)
                next = {0, next.y() + rowStep};
            button->setGeometry({firstRow.topLeft() + next, QSize(width, firstRow.height())});
            next.rx() += width + gap;
        }
        return next;
    };

    m_hiddenCount = 0;
    QPoint end = flow(m_buttons);
    while (end.y() > rowStep && m_hiddenCount + 1 < m_buttons.size()) {
        m_more->setChip({tr("%1 more").arg(++m_hiddenCount)});
        end = flow(QList{m_more} + m_buttons.sliced(m_hiddenCount));
    }
    m_more->setVisible(m_hiddenCount > 0);
    for (int index = 0; index < m_buttons.size(); ++index)
        m_buttons[index]->setVisible(index >= m_hiddenCount);
    return end;
}

QWidget *ChipStrip::buttonOf(int index) const
{
    return index < m_hiddenCount ? m_more : m_buttons[index];
}

void ChipStrip::focusChip(int index)
{
    const bool isChip = index < m_buttons.size() && !m_buttons.isEmpty();
    (isChip ? buttonOf(std::max(0, index)) : m_field)->setFocus(Qt::OtherFocusReason);
}

void ChipStrip::showHiddenChips()
{
    QMenu *menu = newContextMenu(m_field);
    for (int index = 0; index < m_hiddenCount; ++index) {
        QString text = menu->fontMetrics().elidedText(m_buttons[index]->label(), Qt::ElideRight,
                                                      scaled(500, m_field));
        menu->addAction(text.replace(u'&', "&&"_L1), this, [this, index] {
            if (index < m_buttons.size())
                Q_EMIT editRequested(index);
        });
    }
    menu->popup(m_more->mapToGlobal(m_more->rect().bottomLeft()));
}

bool ChipStrip::eventFilter(QObject *watched, QEvent *event)
{
    auto *button = static_cast<SearchChipButton *>(watched);
    const bool isChip = button != m_more;
    const int index = isChip ? int(m_buttons.indexOf(button)) : m_hiddenCount - 1;
    if (event->type() == QEvent::ContextMenu && isChip) {
        Q_EMIT menuRequested(index, static_cast<QContextMenuEvent *>(event)->globalPos());
        return true;
    }
    if (event->type() == QEvent::MouseButtonPress) {
        const auto *press = static_cast<QMouseEvent *>(event);
        const bool removes = press->button() == Qt::LeftButton
            && button->crossRect().contains(press->position().toPoint());
        if (removes)
            Q_EMIT removalRequested(index);
        return removes;
    }
    if (event->type() != QEvent::KeyPress)
        return false;

    const int key = static_cast<QKeyEvent *>(event)->key();
    if (key == Qt::Key_Left || key == Qt::Key_Right) {
        focusChip(index + (key == Qt::Key_Left ? -1 : 1));
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        button->click();
    } else if (key == Qt::Key_Delete || key == Qt::Key_Backspace) {
        if (isChip)
            Q_EMIT removalRequested(index);
    } else if (key == Qt::Key_Escape) {
        m_field->setFocus(Qt::OtherFocusReason);
    } else {
        return false; // The field gets what the button ignores.
    }
    return true;
}

} // namespace millrace::ui

#include "moc_chip_strip.cpp"
