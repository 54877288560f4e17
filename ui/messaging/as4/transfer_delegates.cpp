// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/transfer_delegates.h"

#include "engine/base/literals.h"
#include "ui/common/core/state_model.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/messaging/as4/as4_feed.h"
#include "ui/messaging/as4/as4_text.h"

#include <QPainter>
#include <QWidget>

#include <algorithm>

namespace millrace::ui {

namespace {

as4::Transfer transferAt(const As4Feed &feed, const QModelIndex &index)
{
    const QString &key = static_cast<const StateModel *>(index.model())->row(index).key;
    const auto found = std::ranges::find(feed.transfers(), key.toLongLong(), &as4::Transfer::id);
    return found == feed.transfers().end() ? as4::Transfer() : *found;
}

struct OutcomeLook
{
    QString symbol;
    Token ink;
};

OutcomeLook outcomeLook(const as4::Transfer &transfer)
{
    using enum as4::TransferState;
    if (As4Text::lacksReceipt(transfer))
        return {u"warning"_s, Token::Warning};
    switch (transfer.state) {
    case Acknowledged:
    case Sent:
    case Delivered: return {u"check"_s, Token::Good};
    case Duplicate: return {u"copy"_s, Token::Text2};
    case Failed:
    case Expired:
    case Rejected: return {u"error"_s, Token::Error};
    default:
        return transfer.error.isEmpty() ? OutcomeLook{u"clock"_s, Token::Accent}
                                        : OutcomeLook{u"warning"_s, Token::Warning};
    }
}

// Paints the cell with its text moved to the right, and returns the space before the text.
QRect paintIndented(const TextDelegate &delegate, QPainter *painter, QStyleOptionViewItem option,
                    const QModelIndex &index, int indent)
{
    QRect space = option.rect;
    space.setWidth(indent);
    option.state.setFlag(QStyle::State_HasFocus, false); // Its frame would divide the cell.
    option.widget->style()->drawControl(QStyle::CE_ItemViewItem, &option, painter, option.widget);
    option.rect.setLeft(space.right() + 1);
    delegate.TextDelegate::paint(painter, option, index);
    return space.adjusted(scaled(8, option.font), 0, 0, 0);
}

} // namespace

TransferStateDelegate::TransferStateDelegate(const As4Feed &feed, QObject *parent)
    : TextDelegate(parent), m_feed(feed)
{}

void TransferStateDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                                  const QModelIndex &index) const
{
    const OutcomeLook look = outcomeLook(transferAt(m_feed, index));
    paintIcon(painter, paintIndented(*this, painter, option, index, scaled(22, option.font)),
              look.symbol, Tokens::of(option.palette)[look.ink]);
}

TransferProgressDelegate::TransferProgressDelegate(const As4Feed &feed, QObject *parent)
    : TextDelegate(parent), m_feed(feed)
{}

void TransferProgressDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                                     const QModelIndex &index) const
{
    const as4::Transfer transfer = transferAt(m_feed, index);
    const Tokens &tokens = Tokens::of(option.palette);
    QRect bar = paintIndented(*this, painter, option, index, option.rect.width() * 2 / 5);
    const int inset = (bar.height() - scaled(8, option.font)) / 2;
    bar.adjust(0, inset, 0, -inset);
    painter->fillRect(bar, tokens[Token::Control]);
    painter->fillRect(bar.adjusted(1, 1, -1, -1), tokens[Token::Base]);
    if (transfer.fragmentCount > 0) {
        const qint64 done = std::min(transfer.fragmentsDone, transfer.fragmentCount);
        bar.setWidth(int(bar.width() * done / transfer.fragmentCount));
        painter->fillRect(bar, tokens[outcomeLook(transfer).ink]);
    }
}

} // namespace millrace::ui
