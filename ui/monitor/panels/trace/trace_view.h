// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_trace.h"

#include <QTreeWidget>

namespace millrace::ui {

/// Draws a MessageTrace with one lane per connector. A bar shows when the connector had the
/// message, and an arrow leads to each message that it routed. The lanes are the rows of a tree, so
/// the keyboard and screen readers work as usual. No operation can fail. UI thread only.
class TraceView : public QTreeWidget
{
    Q_OBJECT

public:
    enum Column { Name, Chain, Status, Received, Duration, Timeline };

    explicit TraceView(QWidget *parent = nullptr);

    /// Shows `trace`. Unfinished connectors extend to `now`. The current row is kept if the trace
    /// still has it, and is otherwise that of the requested message.
    void setTrace(const MessageTrace &trace, Timestamp now);

Q_SIGNALS:
    /// The user has clicked or activated a row of this message.
    void messageRequested(const QString &channelId, millrace::MessageId messageId);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    struct Lane
    {
        QTreeWidgetItem *item = nullptr;
        ConnectorSummary connector;
        Timestamp end = 0;
        int sender = -1; ///< For a source: the lane that routed the message.
        QTreeWidgetItem *chainEnd = nullptr; ///< For the first lane of a chain: the last one.
        int depth = 0; ///< The number of channels before this one.
    };
    void addMessage(const MessageTrace &trace, int index, int senderLane, Timestamp now);
    QRectF barOf(const Lane &lane, Timestamp from) const;
    void paintLane(QPainter &painter, const Lane &lane) const;

    std::vector<Lane> m_lanes;
    Timestamp m_start = 0;
    Timestamp m_end = 0;
};

} // namespace millrace::ui
