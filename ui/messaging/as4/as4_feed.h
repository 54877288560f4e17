// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/as4_service.h"
#include "ui/common/tabbed_page/feed.h"
#include "ui/messaging/prerequisites/prerequisites.h"

#include <QDeadlineTimer>

namespace millrace::ui {

class MessageBar;

/// Holds the AS4 configuration, one page of transfers, and the details of one. UI thread only.
class As4Feed : public Feed
{
    Q_OBJECT

public:
    static constexpr int pageSize = 200;

    /// `service` must outlive this object.
    As4Feed(As4Service &service, QObject *parent);

    /// Selects the transfers and polls. The limit is always `pageSize`.
    void setQuery(const as4::TransferQuery &query);
    /// Selects the transfer of detail(), or none for 0, and polls.
    void watch(as4::TransferId id);

    const as4::Configuration &configuration() const { return m_configuration; }
    const std::vector<as4::Transfer> &transfers() const { return m_transfers; }
    /// Returns whether transfers() is the result of a query that can leave some out.
    bool isFiltered() const { return m_isFiltered; }
    /// Returns whether older transfers match the query too.
    bool hasOlder() const { return m_hasOlder; }
    /// Returns the watched transfer, or null if it has not been read. Valid until updated().
    const as4::TransferDetail *detail() const;

private:
    void read() override;
    void readTransfers();
    void readDetail();
    template<typename T, typename Next>
    void then(const QFuture<Result<T>> &answer, Next next);

    As4Service &m_service;
    as4::TransferQuery m_query;
    QDeadlineTimer m_searchPause; ///< Keeps polling from repeating a slow search all the time.
    as4::TransferId m_watched = 0;
    as4::Configuration m_configuration;
    std::vector<as4::Transfer> m_transfers;
    bool m_isFiltered = false;
    bool m_hasOlder = false;
    as4::TransferDetail m_detail;
};

/// What the parts of the AS4 page share. All of it must outlive them.
struct As4Context
{
    As4Service &service;
    MessagingWorkspace workspace;
    As4Feed &feed;
    MessageBar &bar; ///< For questions, results and errors.
};

} // namespace millrace::ui
