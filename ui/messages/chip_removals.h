// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messages/facet_panel.h"

class QAbstractButton;
class QGridLayout;
class QLabel;

namespace millrace::ui {

/// Says for each chip of a search without matches how many messages there are without that chip,
/// beside a link that removes it. The chips are counted one by one, and only while they can be
/// seen. One that cannot be counted has no number. It follows Mask. UI thread only.
class ChipRemovals : public QWidget
{
    Q_OBJECT

public:
    /// The references must outlive this object.
    ChipRemovals(MessageService &service, FilterLine &line, QueriesOfSearch queriesOf,
                 QWidget *parent = nullptr);
    ~ChipRemovals() override;

    /// Lists `chips`, unless they are listed already.
    void showChips(const SearchChips &chips);
    void clear();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void nameChips();
    void countNext();

    MessageService &m_service;
    FilterLine &m_line;
    const QueriesOfSearch m_queriesOf;
    SearchChips m_chips;
    QGridLayout *m_grid;
    QList<QLabel *> m_counts;
    QList<QAbstractButton *> m_links;
    int m_asked = 0; ///< How many chips have been or are being counted.
    QFuture<void> m_counting;
    LatestRequest m_latest;
};

} // namespace millrace::ui
