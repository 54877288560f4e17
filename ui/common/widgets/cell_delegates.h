// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Read-only delegates for decorated table cells. A decoration is omitted if the model lacks its
/// role. Models should also provide the information as DisplayRole or AccessibleTextRole, for
/// copying and screen readers. UI thread only.

#include "ui/common/theme/tokens.h"

#include <QStyledItemDelegate>

namespace millrace::ui {

/// The model roles that the delegates read.
enum CellRole {
    TextColorTokenRole = Qt::UserRole + 100, ///< A Token as int.
    BoldRole, ///< A bool.
    LinkRole, ///< A bool: whether the cell can be activated.
    ChannelStateRole, ///< A ChannelState as int.
    ConnectionStateRole, ///< A ConnectionState as int.
    TagRole, ///< A QString shown as an outlined tag after the text.
    IconRole, ///< The name of an icon shown before the text.
    IconColorTokenRole, ///< A Token as int. The default is Text2.
    HideWhenOpenRole, ///< A bool: whether the cell is blank while its row is expanded.
};

/// Paints colored text with an optional icon and tag.
class TextDelegate : public QStyledItemDelegate
{
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
};

/// Paints a right-aligned number with fixed-width digits. If LinkRole is set, the cell is
/// underlined on hover and emits activated() when clicked.
class CountDelegate : public TextDelegate
{
    Q_OBJECT

public:
    using TextDelegate::TextDelegate;
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    bool editorEvent(QEvent *event, QAbstractItemModel *model, const QStyleOptionViewItem &option,
                     const QModelIndex &index) override;

Q_SIGNALS:
    void activated(const QModelIndex &index);
};

/// Paints a channel or connection state as a symbol and a label.
class StateDelegate : public TextDelegate
{
    Q_OBJECT

public:
    using TextDelegate::TextDelegate;
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
};

} // namespace millrace::ui
