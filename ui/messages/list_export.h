// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_search.h"
#include "engine/base/durable_file.h"
#include "engine/model/matching/list_columns.h"

#include <QHash>

namespace millrace::ui {

class MessageBar;

/// Writes all matches of a search to a CSV file on this machine, also those that the list has not
/// loaded. It obeys Mask as that is at the start. The file appears only once it is complete, and
/// only its owner can read it. UI thread only.
class ListExport : public QObject
{
    Q_OBJECT

public:
    struct Request
    {
        std::vector<MessageQuery> queries;
        MessageCsv columns;
        QHash<ChannelId, QString> channelNames;
        QString path;
    };

    /// Starts an export. It belongs to `bar`, which shows its progress and its result or error.
    /// `service` must outlive that.
    static void start(MessageService &service, Request request, MessageBar &bar);

private:
    ListExport(MessageService &service, const Request &request, MessageBar &bar);

    Result<void> open();
    Result<void> writeMatches();
    void check(const Result<void> &step);
    void end();

    MessageSearch m_search;
    const MessageCsv m_csv;
    const QHash<ChannelId, QString> m_channelNames;
    const bool m_isMasked;
    const QString m_path;
    AtomicFile m_file;
    MessageBar &m_bar;
    qint64 m_count = 0;
};

} // namespace millrace::ui
