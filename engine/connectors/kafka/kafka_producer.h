// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/kafka/kafka_client.h"
#include "engine/connectors/kafka/kafka_record.h"
#include "engine/model/message/send_result.h"

#include <atomic>
#include <stop_token>

namespace millrace::kafka {

/// Writes one record at a time, and waits until all in-sync replicas have it. Use it from one
/// thread at a time.
class Producer
{
public:
    struct Failure : Error
    {
        SendResult result = SendResult::NotSent;
        bool isFaultOfRecord = false; ///< Another attempt would fail too.
    };

    /// `timeout` limits each write(). Fails like Client::open().
    Result<void> open(const ClientSettings &settings, std::chrono::milliseconds timeout);
    /// Returns where the record is. A failure closes the producer, so that nothing more of the
    /// record is sent afterwards.
    Result<Position, Failure> write(const Record &record, const std::stop_token &stop);

private:
    struct Callbacks;
    struct Report
    {
        rd_kafka_resp_err_t code = RD_KAFKA_RESP_ERR_NO_ERROR;
        qint32 partition = 0;
        qint64 offset = 0;
    };

    rd_kafka_resp_err_t enqueue(const Record &record);
    Failure fail(rd_kafka_resp_err_t code);

    std::optional<Report> m_report;
    std::atomic<int> m_requestCount = 0; ///< How often the current record has been sent.
    Client m_client; ///< Declared last, because its threads use the other members.
};

} // namespace millrace::kafka
