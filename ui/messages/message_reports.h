// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"

#include <QObject>
#include <functional>
#include <memory>

namespace millrace::ui {

class ErrorGroupsView;
class FieldsView;

/// Fills the Message Browser's two reports: errors by cause, and field statistics. One is read at a
/// time, and a new request cancels the last. UI thread only.
class MessageReports : public QObject
{
    Q_OBJECT

public:
    /// The references must outlive this object.
    MessageReports(MessageService &service, ErrorGroupsView &errors, FieldsView &fields,
                   QObject *parent);
    ~MessageReports() override;

    /// `channelNames` is empty if the rows need not name their channel.
    void loadErrors(const std::vector<MessageQuery> &queries,
                    const QHash<ChannelId, QString> &channelNames);
    void loadFields(const std::vector<MessageQuery> &queries);
    bool isLoading() const { return m_awaiting != nullptr; }
    /// Cancels the report, after which ended() and canceled() are emitted.
    void cancel() { m_report.cancel(); }
    /// Cancels the report without any signal.
    void abandon();

Q_SIGNALS:
    /// The report has arrived, failed or been canceled.
    void ended();
    void failed(const QString &message);
    void canceled();

private:
    template<typename T>
    void await(const QFuture<Result<T>> &report, std::function<void(const T &)> show);

    MessageService &m_service;
    ErrorGroupsView &m_errors;
    FieldsView &m_fields;
    QFuture<void> m_report;
    std::unique_ptr<QObject> m_awaiting; ///< Null if there is no report.
};

} // namespace millrace::ui
