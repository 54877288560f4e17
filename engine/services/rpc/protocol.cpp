// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/protocol.h"

#include "engine/services/rpc/scalar_codecs.h"

#include <QJsonDocument>

namespace millrace::rpc {

namespace {

QByteArray toLine(QJsonObject message, const QJsonValue &id)
{
    message.insert("jsonrpc"_L1, "2.0"_L1);
    message.insert("id"_L1, id); // An undefined value is left out.
    return QJsonDocument(message).toJson(QJsonDocument::Compact) + '\n';
}

} // namespace

QByteArray requestLine(const QJsonValue &id, const QString &method, const QJsonValue &params)
{
    return toLine({{u"method"_s, method}, {u"params"_s, params}}, id);
}

QByteArray resultLine(const QJsonValue &id, const QJsonValue &result)
{
    return toLine({{u"result"_s, result}}, id);
}

QByteArray errorLine(const QJsonValue &id, Fault fault, const Error &error)
{
    const References none;
    Conversion conversion{none};
    const QJsonObject json{{u"code"_s, int(fault)},
                           {u"message"_s, error.message},
                           {u"data"_s, Codec<ErrorCode>::encode(error.code, conversion)}};
    return toLine({{u"error"_s, json}}, id);
}

Result<QJsonValue> outcomeOf(const QJsonObject &response)
{
    if (response.contains("result"_L1))
        return response.value("result"_L1);
    const References none;
    Conversion conversion{none};
    const QJsonObject json = response.value("error"_L1).toObject();
    Error error{ErrorCode::Invalid, json.value("message"_L1).toString()};
    if (!Codec<ErrorCode>::decode(json.value("data"_L1), error.code, conversion))
        return Error{ErrorCode::Io, u"The engine uses another protocol; it may be older"_s};
    return error;
}

bool LineBuffer::append(QByteArrayView bytes)
{
    m_bytes.append(bytes);
    return m_searched <= maxMessageSize;
}

std::optional<QByteArray> LineBuffer::take()
{
    const qsizetype end = m_bytes.indexOf('\n', m_searched);
    m_searched = end < 0 ? m_bytes.size() : 0;
    if (end < 0)
        return std::nullopt;
    QByteArray line = m_bytes.first(end);
    m_bytes.remove(0, end + 1);
    if (m_bytes.isEmpty())
        m_bytes = {}; // Frees what a large message needed.
    return line;
}

} // namespace millrace::rpc
