// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_producer.h"

namespace millrace::kafka {

struct Producer::Callbacks
{
    static void report(rd_kafka_t *, const rd_kafka_message_t *message, void *opaque)
    {
        static_cast<Producer *>(Client::ownerOf(opaque))->m_report = {
            message->err, message->partition, message->offset};
    }

    // librdkafka's own status of a record describes only its last attempt.
    static rd_kafka_resp_err_t countRequest(rd_kafka_t *, int, const char *, int32_t,
                                            int16_t apiKey, int16_t, int32_t, size_t, void *self)
    {
        constexpr int16_t produce = 0;
        if (apiKey == produce)
            ++static_cast<Producer *>(self)->m_requestCount;
        return RD_KAFKA_RESP_ERR_NO_ERROR;
    }

    static rd_kafka_resp_err_t intercept(rd_kafka_t *handle, const rd_kafka_conf_t *, void *self,
                                         char *, size_t)
    {
        return rd_kafka_interceptor_add_on_request_sent(handle, "millrace", &countRequest, self);
    }
};

Result<void> Producer::open(const ClientSettings &settings, std::chrono::milliseconds timeout)
{
    const Properties properties{
        {"acks", "all"},
        {"enable.idempotence", "true"},
        {"partitioner", "murmur2_random"},
        {"linger.ms", "0"},
        {"message.timeout.ms", QByteArray::number(qint64(timeout.count()))},
        // A missing topic is then reported as such, and not as a timeout.
        {"topic.metadata.propagation.max.ms", "3000"},
        // The topic's own limit decides. A broker drops the connection at 100 MiB.
        {"message.max.bytes", "100000000"}};
    return m_client.open(
        RD_KAFKA_PRODUCER, settings, properties, this, [this](rd_kafka_conf_t *conf) {
            rd_kafka_conf_set_dr_msg_cb(conf, &Callbacks::report);
            rd_kafka_conf_interceptor_add_on_new(conf, "millrace", &Callbacks::intercept, this);
        });
}

Result<Position, Producer::Failure> Producer::write(const Record &record,
                                                    const std::stop_token &stop)
{
    rd_kafka_poll(m_client.handle(), 0);
    m_client.forgetConnectionError(); // That was while it was idle.
    m_report.reset();
    m_requestCount = 0;
    if (const rd_kafka_resp_err_t code = enqueue(record))
        return fail(code);

    constexpr int pollMillis = 100;
    while (!m_report && !stop.stop_requested())
        rd_kafka_poll(m_client.handle(), pollMillis);
    if (!m_report)
        return fail(RD_KAFKA_RESP_ERR__INTR);
    if (m_report->code)
        return fail(m_report->code);
    return Position{record.position.topic, m_report->partition, m_report->offset};
}

rd_kafka_resp_err_t Producer::enqueue(const Record &record)
{
    Owned<rd_kafka_headers_t> headers(rd_kafka_headers_new(record.headers.size()),
                                      rd_kafka_headers_destroy);
    for (const auto &[name, value] : record.headers) {
        rd_kafka_header_add(headers.get(), name.constData(), name.size(), value.constData(),
                            value.size());
    }

    const QByteArray topic = record.position.topic.toUtf8();
    const rd_kafka_resp_err_t code = rd_kafka_producev(
        m_client.handle(), RD_KAFKA_VTYPE_TOPIC, topic.constData(), RD_KAFKA_VTYPE_MSGFLAGS,
        RD_KAFKA_MSG_F_COPY, RD_KAFKA_VTYPE_KEY, record.key ? record.key->constData() : nullptr,
        size_t(record.key ? record.key->size() : 0), RD_KAFKA_VTYPE_VALUE, record.value.constData(),
        size_t(record.value.size()), RD_KAFKA_VTYPE_HEADERS, headers.get(), RD_KAFKA_VTYPE_END);
    if (!code)
        (void)headers.release(); // The record owns them now.
    return code;
}

Producer::Failure Producer::fail(rd_kafka_resp_err_t code)
{
    rd_kafka_poll(m_client.handle(), 0);
    Failure failure{m_client.error(code)};
    m_client.close(); // Only then is the count final.

    failure.isFaultOfRecord = code == RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE
        || code == RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE
        || code == RD_KAFKA_RESP_ERR_INVALID_RECORD;
    const bool isRefused = failure.isFaultOfRecord
        || code == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED;
    if (m_requestCount == 1 && isRefused)
        failure.result = SendResult::Refused;
    else if (m_requestCount > 0)
        failure.result = SendResult::MayHaveArrived;
    return failure;
}

} // namespace millrace::kafka
