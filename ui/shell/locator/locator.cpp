// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/locator/locator.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/key_cap.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/shell/commands/edit_commands.h"

#include <QApplication>
#include <QFrame>
#include <QKeyEvent>
#include <QLabel>
#include <QListView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTextLayout>
#include <QTimer>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr int rowsShown = 12;

// Paints the icon, the text with matches in bold, the detail and the shortcut.
class LocatorDelegate : public QStyledItemDelegate
{
public:
    LocatorDelegate(const LocatorModel *model, QObject *parent)
        : QStyledItemDelegate(parent), m_model(model)
    {}

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const LocatorItem *item = m_model->item(index);
        if (!item)
            return;
        const Tokens &tokens = Tokens::of(option.palette);
        painter->save();
        const bool isCurrent = option.state & QStyle::State_Selected;
        painter->fillRect(option.rect, tokens[isCurrent ? Token::Selection : Token::Base]);
        QRect rest = option.rect.adjusted(scaled(8, option.font), 0, -scaled(8, option.font), 0);
        const QRect iconBox(rest.left(), rest.center().y() - scaled(8, option.font) + 1,
                            scaled(16, option.font), scaled(16, option.font));
        if (item->action && !item->action->icon().isNull())
            item->action->icon().paint(painter, iconBox, Qt::AlignCenter,
                                       item->isEnabled() ? QIcon::Normal : QIcon::Disabled);
        else
            paintIcon(painter, iconBox,
                      item->iconName.isEmpty() ? u"chevron-right"_s : item->iconName,
                      tokens[Token::Text2]);
        rest.setLeft(iconBox.right() + scaled(8, option.font));

        const QFont grey = secondaryFont(option.font);
        const QString keys = item->action
            ? EditCommands::shownKey(item->action).toString(QKeySequence::NativeText)
            : QString();
        painter->setPen(tokens[Token::Text2]);
        painter->setFont(grey);
        if (!keys.isEmpty()) {
            painter->drawText(rest, Qt::AlignRight | Qt::AlignVCenter, keys);
            rest.setRight(rest.right() - QFontMetrics(grey).horizontalAdvance(keys)
                          - scaled(12, option.font));
        }
        const int width = paintText(painter, rest, *item, option, tokens);
        rest.setLeft(rest.left() + width + scaled(8, option.font));
        painter->setPen(tokens[Token::Text2]);
        painter->setFont(grey);
        if (rest.width() > scaled(24, option.font) && item->detail != item->text)
            painter->drawText(
                rest, Qt::AlignLeft | Qt::AlignVCenter,
                QFontMetrics(grey).elidedText(item->detail, Qt::ElideRight, rest.width()));
        painter->restore();
    }

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const override
    {
        return {scaled(240, option.font), scaled(28, option.font)};
    }

private:
    // Returns the painted width.
    static int paintText(QPainter *painter, const QRect &rect, const LocatorItem &item,
                         const QStyleOptionViewItem &option, const Tokens &tokens)
    {
        const QString text =
            QFontMetrics(semibold(option.font)).elidedText(item.text, Qt::ElideRight, rect.width());
        QList<QTextLayout::FormatRange> marks;
        for (const int position : item.positions) {
            if (position >= text.size())
                continue;
            QTextLayout::FormatRange mark;
            mark.start = position;
            mark.length = 1;
            mark.format.setFontWeight(QFont::DemiBold);
            mark.format.setForeground(tokens[Token::Accent]);
            marks << mark;
        }

        QTextLayout layout(text, option.font);
        layout.setFormats(marks);
        layout.beginLayout();
        QTextLine line = layout.createLine();
        line.setLineWidth(rect.width());
        layout.endLayout();
        painter->setPen(tokens[item.isEnabled() ? Token::Text : Token::Disabled]);
        layout.draw(painter,
                    QPointF(rect.left(), rect.top() + (rect.height() - line.height()) / 2));
        return qRound(line.naturalTextWidth());
    }

    const LocatorModel *m_model;
};

} // namespace

void LocatorModel::setItems(std::vector<LocatorItem> items)
{
    beginResetModel();
    m_items = std::move(items);
    endResetModel();
}

const LocatorItem *LocatorModel::item(const QModelIndex &index) const
{
    return index.isValid() && size_t(index.row()) < m_items.size() ? &m_items[size_t(index.row())]
                                                                   : nullptr;
}

int LocatorModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_items.size());
}

QVariant LocatorModel::data(const QModelIndex &index, int role) const
{
    const LocatorItem *found = item(index);
    if (!found)
        return {};
    switch (role) {
    case Qt::DisplayRole: return found->text;
    case Qt::AccessibleTextRole:
        return found->detail.isEmpty() ? found->text : u"%1, %2"_s.arg(found->text, found->detail);
    default: return {};
    }
}

Locator::Locator(LocatorIndex *index, QWidget *parent)
    : QLineEdit(parent), m_index(index), m_model(new LocatorModel(this)),
      m_popup(new QFrame(parent->window())), m_list(new QListView(m_popup)),
      m_empty(new QLabel(tr("No matches found."), m_popup)),
      m_key(new KeyCap(QKeySequence(u"Ctrl+K"_s).toString(QKeySequence::NativeText), this))
{
    setObjectName(u"locator"_s);
    setAccessibleName(tr("Go to a channel, step, message or command"));
    setPlaceholderText(tr("Go to channel, command or patient"));
    addAction(icon(u"search"_s, Token::Text2), QLineEdit::LeadingPosition);
    m_key->setAttribute(Qt::WA_TransparentForMouseEvents);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setMinimumWidth(scaled(140, this));
    // Anything but a command or a message ID may be the name of a patient.
    hideWhileMasked(this, [this] { return !text().startsWith(u'>') && !text().startsWith(u'#'); });

    m_popup->setFrameShape(QFrame::Box);
    m_popup->setForegroundRole(QPalette::Dark); // its frame
    m_popup->setBackgroundRole(QPalette::Base);
    m_popup->setAutoFillBackground(true);
    m_popup->hide();
    m_list->setObjectName(u"locatorList"_s);
    m_list->setAccessibleName(tr("Results of Go to"));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setModel(m_model);
    m_list->setItemDelegate(new LocatorDelegate(m_model, m_list));
    m_list->setUniformItemSizes(true);
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_empty->setMargin(scaled(8, this));
    m_empty->setForegroundRole(QPalette::PlaceholderText);
    auto *layout = new QVBoxLayout(m_popup);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_list);
    layout->addWidget(m_empty);
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *old, QWidget *now) {
        if (now == this && old)
            m_before = old;
    });
    connect(this, &QLineEdit::textChanged, this, &Locator::refresh);
    connect(m_index, &LocatorIndex::textChanged, this, [this] {
        if (!text().trimmed().isEmpty() && m_list->currentIndex().row() <= 0)
            refresh();
    });
    connect(m_list, &QListView::clicked, this, &Locator::choose);
}

QSize Locator::sizeHint() const
{
    return {fontMetrics().horizontalAdvance(placeholderText()) + m_key->sizeHint().width()
                + scaled(60, this),
            QLineEdit::sizeHint().height()};
}

void Locator::open(const QString &prefix)
{
    if (!isActiveWindow()) { // The command came from a detached window.
        m_before = QApplication::focusWidget();
        window()->raise();
        window()->activateWindow();
    }
    setText(prefix);
    setFocus(Qt::ShortcutFocusReason);
    if (prefix.isEmpty())
        selectAll();
    else
        end(false); // Deselect, or the next key would replace the prefix.
    refresh();
}

void Locator::refresh()
{
    placeKey();
    if (!hasFocus()) {
        m_popup->hide();
        return;
    }
    m_model->setItems(m_index->find(text()));
    const int rows = m_model->rowCount();
    m_list->setVisible(rows > 0);
    m_empty->setVisible(rows == 0 && !text().trimmed().isEmpty());
    if (rows > 0)
        m_list->setCurrentIndex(m_model->index(0));
    m_popup->setVisible(m_list->isVisibleTo(m_popup) || m_empty->isVisibleTo(m_popup));
    placePopup();
}

void Locator::placeKey()
{
    const QSize size = m_key->sizeHint();
    const int right = scaled(6, this);
    const bool isShown = !hasFocus() && text().isEmpty();
    m_key->setVisible(isShown);
    m_key->setGeometry(
        QRect(QPoint(width() - size.width() - right, (height() - size.height()) / 2), size));
    // Keep the placeholder clear of the shortcut.
    setTextMargins(0, 0, isShown ? size.width() + right : 0, 0);
}

void Locator::placePopup()
{
    const int width = qMax(this->width(), scaled(560, this));
    const int rows = qMin(m_model->rowCount(), rowsShown);
    const int height = rows > 0 ? rows * scaled(28, this) + 2 : m_empty->sizeHint().height() + 2;
    QPoint corner = mapTo(window(), QPoint(0, this->height() + scaled(2, this)));
    corner.setX(qBound(0, corner.x(), qMax(0, window()->width() - width)));
    m_popup->setGeometry(QRect(corner, QSize(width, height)));
    m_popup->raise();
}

void Locator::step(int rows)
{
    const int count = m_model->rowCount();
    if (count > 0)
        m_list->setCurrentIndex(
            m_model->index(qBound(0, m_list->currentIndex().row() + rows, count - 1)));
}

void Locator::leave()
{
    clear();
    if (m_before && m_before->isVisible())
        m_before->setFocus(Qt::OtherFocusReason);
    else
        clearFocus();
}

void Locator::choose(const QModelIndex &index)
{
    const LocatorItem *found = m_model->item(index);
    if (!found || !found->isEnabled())
        return;
    const LocatorItem item = *found; // Copy it, because closing the popup clears the list.
    leave();
    if (item.action)
        item.action->trigger();
    else
        Q_EMIT navigationRequested(item.location);
}

void Locator::focusInEvent(QFocusEvent *event)
{
    QLineEdit::focusInEvent(event);
    refresh();
}

void Locator::focusOutEvent(QFocusEvent *event)
{
    QLineEdit::focusOutEvent(event);
    if (event->reason() != Qt::ActiveWindowFocusReason && event->reason() != Qt::PopupFocusReason)
        clear();
    refresh();
}

void Locator::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Down: step(1); return;
    case Qt::Key_Up: step(-1); return;
    case Qt::Key_PageDown: step(rowsShown); return;
    case Qt::Key_PageUp: step(-rowsShown); return;
    case Qt::Key_Escape:
        leave();
        if (m_before && m_before->window() != window())
            m_before->activateWindow();
        return;
    case Qt::Key_Return:
    case Qt::Key_Enter: choose(m_list->currentIndex()); return;
    default: QLineEdit::keyPressEvent(event);
    }
}

void Locator::resizeEvent(QResizeEvent *event)
{
    QLineEdit::resizeEvent(event);
    placeKey();
    if (m_popup->isVisible())
        placePopup();
}

} // namespace millrace::ui

#include "moc_locator.cpp"
