// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/messaging/broker.h"
#include "ui/common/tabbed_page/row_table.h"

namespace millrace::ui {

/// Shows the steps of one delivery as arrows between the lifelines of its five participants. It is
/// a table with a row for each step, so that the keyboard and screen readers can use it. Steps that
/// have not happened are dashed. No operation can fail. UI thread only.
class SequenceDiagram : public RowTable
{
    Q_OBJECT

public:
    explicit SequenceDiagram(QWidget *parent);

    /// Shows `trace`, or only the ten steps if it has no events.
    void setTrace(const broker::MessageTrace &trace);
    /// Returns what has happened in `step`, such as "Routed".
    static QString stepText(broker::Step step);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    struct Arrow
    {
        broker::Step step;
        const broker::TraceEvent *event; ///< Points into m_trace. Null if it has not happened.
    };

    QString timeText(const Arrow &arrow) const;
    double lifeline(int column) const;
    void paintArrow(QPainter &painter, const Arrow &arrow, double y) const;

    broker::MessageTrace m_trace;
    std::vector<Arrow> m_arrows; ///< One for each row.
};

} // namespace millrace::ui
