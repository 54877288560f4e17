// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"

namespace millrace {

/// The query and the post-process step of a Database Reader, as SQL or as scripts. A halt of the
/// channel interrupts both. Used by the polling thread only.
class RowSource
{
public:
    /// The complete result of a query.
    struct Rows
    {
        /// Returns the next row, with column names in lower case, or nothing at the end.
        std::function<Result<std::optional<ValueObject>>()> next;
        bool canAggregate = true;
    };

    /// Returns the implementation that the settings select. `context` must outlive it.
    static std::unique_ptr<RowSource> create(ConnectorContext &context);
    virtual ~RowSource() = default;

    /// Runs the query. `stop` interrupts only the connecting, since a query may consume its rows.
    virtual Result<Rows> select(const std::stop_token &stop) = 0;
    /// Runs the post-process step. `message` may be null.
    virtual Result<void> update(const ProcessedRows &rows, ConnectorMessage *message) = 0;
    /// Returns whether update() is known to identify its row, so that others will be read again.
    virtual bool identifies(const ValueObject &) const { return false; }
    /// Closes the connection, if one is kept.
    virtual void close() {}
};

} // namespace millrace
