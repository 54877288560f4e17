// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/channel/spi/polling_source.h"
#include "engine/connectors/database/row_source.h"

namespace millrace {

/// The Database Reader source. Each poll runs a query and dispatches its rows as XML, in order. The
/// post-process step runs only for rows that the channel has accepted, so a crash can repeat a row
/// but not lose one. See docs/reference/connectors/database.md.
class DatabaseReader : public PollingSource
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    /// `charset` is that of binary columns.
    DatabaseReader(ConnectorContext &context, PollSchedule schedule, const TextEncoding &encoding);
    ~DatabaseReader() override { stop(); }
    QString endpoint() const override;

protected:
    Result<void> poll(const std::stop_token &stop) override;
    void pollingEnded() override { m_source->close(); }

private:
    /// The values of `<updateMode>`.
    enum class UpdateMode { Never = 1, Once = 2, Each = 3 };
    using Dispatch = ConnectorContext::DispatchNext;

    static Result<std::unique_ptr<SourceConnector>> create(ConnectorContext &context);
    Result<RowSource::Rows> selectWithRetries(const std::stop_token &stop);
    Result<void> dispatchEach(const RowSource::Rows &rows, const Dispatch &dispatch,
                              const std::stop_token &stop);
    Result<void> dispatchTogether(const RowSource::Rows &rows, const Dispatch &dispatch);
    Result<ConnectorMessage> dispatchXml(QByteArray xml, const Dispatch &dispatch);
    Result<void> update(const ProcessedRows &rows, ConnectorMessage *message);

    const TextEncoding m_encoding;
    const UpdateMode m_updateMode;
    const std::unique_ptr<RowSource> m_source;
    bool m_hasLoggedUpdateFailure = false; // Since the last poll that succeeded.
};

} // namespace millrace
