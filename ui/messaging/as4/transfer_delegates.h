// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Delegates for the rows of As4Feed::transfers(), whose keys are the IDs. The feed must outlive
/// them. No operation can fail. UI thread only.

#include "ui/common/widgets/cell_delegates.h"

namespace millrace::ui {

class As4Feed;

/// Paints the state of a transfer with a symbol for its outcome.
class TransferStateDelegate : public TextDelegate
{
public:
    TransferStateDelegate(const As4Feed &feed, QObject *parent);
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

private:
    const As4Feed &m_feed;
};

/// Paints the share of the finished fragments as a bar beside the cell's text.
class TransferProgressDelegate : public TextDelegate
{
public:
    TransferProgressDelegate(const As4Feed &feed, QObject *parent);
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

private:
    const As4Feed &m_feed;
};

} // namespace millrace::ui
