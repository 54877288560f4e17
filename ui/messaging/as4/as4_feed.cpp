// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/as4_feed.h"

#include "engine/base/when_ready.h"

#include <algorithm>

#include <QElapsedTimer>

namespace millrace::ui {

As4Feed::As4Feed(As4Service &service, QObject *parent) : Feed(parent), m_service(service) {}

void As4Feed::setQuery(const as4::TransferQuery &query)
{
    m_query = query;
    m_searchPause = {};
    poll();
}

void As4Feed::watch(as4::TransferId id)
{
    m_watched = id;
    poll();
}

const as4::TransferDetail *As4Feed::detail() const
{
    return m_watched != 0 && m_detail.transfer.id == m_watched ? &m_detail : nullptr;
}

template<typename T, typename Next>
void As4Feed::then(const QFuture<Result<T>> &answer, Next next)
{
    whenReady(
        this, answer,
        [this, next](const Result<T> &result) {
            if (result)
                next(*result);
            else
                finishRead(result.error().message);
        },
        [this] { abandonRead(); });
}

void As4Feed::read()
{
    then(m_service.configuration(), [this](const as4::Configuration &configuration) {
        m_configuration = configuration;
        readTransfers();
    });
}

void As4Feed::readTransfers()
{
    if (!m_searchPause.hasExpired())
        return readDetail();

    QElapsedTimer elapsed;
    elapsed.start();
    m_query.limit = pageSize + 1; // The extra one tells whether another page follows.
    then(m_service.transfers(m_query),
         [this, elapsed, asked = m_query](const std::vector<as4::Transfer> &transfers) {
             if (!asked.messageId.isEmpty() && asked == m_query)
                 m_searchPause.setRemainingTime(10 * elapsed.elapsed());
             m_isFiltered = asked != as4::TransferQuery{.limit = asked.limit};
             m_transfers = transfers;
             m_hasOlder = transfers.size() > pageSize;
             if (m_hasOlder)
                 m_transfers.resize(pageSize);
             readDetail();
         });
}

void As4Feed::readDetail()
{
    if (std::ranges::count(m_transfers, m_watched, &as4::Transfer::id) == 0) {
        m_detail = {};
        return finishRead();
    }
    then(m_service.transfer(m_watched), [this](const as4::TransferDetail &detail) {
        m_detail = detail;
        // It is newer than its row, with which it is shown.
        std::ranges::replace(m_transfers, detail.transfer.id, detail.transfer, &as4::Transfer::id);
        finishRead();
    });
}

} // namespace millrace::ui

#include "moc_as4_feed.cpp"
