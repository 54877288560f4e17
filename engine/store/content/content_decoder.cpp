// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/content/content_decoder.h"

#include "engine/store/content/content_sharing.h"

namespace millrace {

namespace {

Result<QByteArray> storedValueOf(const ChannelRows &channel, const ContentRow &row)
{
    return channel.codec.decode(
        row.stored,
        RowIdentity::content(channel.id, row.messageId, row.connector, row.type, row.dataType));
}

} // namespace

ContentDecoder::ContentDecoder(const ChannelRows &channel, QString messages)
    : m_channel(channel), m_messages(std::move(messages))
{}

ContentDecoder ContentDecoder::offline(const ChannelRows &channel, std::span<const ContentRow> rows)
{
    ContentDecoder decoder(channel);
    decoder.m_offlineRows = rows;
    return decoder;
}

Result<QByteArray> ContentDecoder::decode(const ContentRow &row)
{
    if (std::exchange(m_message, row.messageId) != row.messageId)
        m_bases.clear();

    Result<QByteArray> content = storedValueOf(m_channel, row);
    const bool mayBeBase = row.connector == sourceMetaDataId
        && (row.type == ContentType::Raw || row.type == ContentType::Encoded);
    if (content && ContentCodec::formOf(row.stored) == ValueForm::Delta)
        content = ContentSharing::expand(*content, std::bind_front(&ContentDecoder::base, this));
    else if (content && mayBeBase)
        m_bases[row.type] = *content;

    if (!content) {
        return Error{content.error().code,
                     u"connector %1, content type %2: %3"_s.arg(row.connector)
                         .arg(int(row.type))
                         .arg(content.error().message)};
    }
    return content;
}

Result<QByteArray> ContentDecoder::base(ContentType type)
{
    if (const auto known = m_bases.find(type); known != m_bases.end())
        return known->second;

    ASSIGN_OR_RETURN(const ContentRow row, baseRow(type));
    const Result<QByteArray> content = storedValueOf(m_channel, row);
    if (!content) {
        return Error{content.error().code,
                     u"the content that it is based on can't be read: "_s
                         + content.error().message};
    }
    return m_bases[type] = *content;
}

Result<void> ContentDecoder::readSmallBases(ContentType type)
{
    if (!m_messages.isEmpty() && !m_smallBases.contains(type)) {
        Result<BaseRows> all = selectBases(
            type, m_messages + u" AND length(content) < %1"_s.arg(smallContentBytes));
        // A damaged page must affect only the messages that are on it.
        if (!all && all.error().code != ErrorCode::Corrupt)
            return all.error();
        m_smallBases[type] = all ? std::move(all).value() : BaseRows();
    }
    return {};
}

std::vector<ContentRow> ContentDecoder::smallBasesOf(MessageId message)
{
    std::vector<ContentRow> rows;
    for (const ContentType type : {ContentType::Raw, ContentType::Encoded}) {
        if (readSmallBases(type) && m_smallBases[type].contains(message))
            rows.push_back(m_smallBases[type][message]);
    }
    return rows;
}

Result<ContentRow> ContentDecoder::baseRow(ContentType type)
{
    if (m_offlineRows) {
        for (const ContentRow &row : *m_offlineRows) {
            if (row.connector == sourceMetaDataId && row.type == type)
                return row;
        }
        return Error{ErrorCode::NotFound, u"the content that it is based on was not read"_s};
    }

    RETURN_IF_ERROR(readSmallBases(type));
    const BaseRows &small = m_smallBases[type];
    if (const auto found = small.find(m_message); found != small.end())
        return found->second;

    ASSIGN_OR_RETURN(const BaseRows own, selectBases(type, u"message_id = %1"_s.arg(m_message)));
    if (own.empty())
        return Error{ErrorCode::Corrupt, u"the content that it is based on is missing"_s};
    return own.begin()->second;
}

Result<ContentDecoder::BaseRows> ContentDecoder::selectBases(ContentType type,
                                                             const QString &condition) const
{
    ASSIGN_OR_RETURN(
        QSqlQuery found,
        m_channel.connection.query(
            u"SELECT %1 FROM d_mc%2 x WHERE metadata_id = 0 AND content_type = %3 AND %4"_s.arg(
                contentColumns, QString::number(m_channel.local), QString::number(int(type)),
                condition)));
    BaseRows rows;
    while (found.next())
        rows[found.value(0).toLongLong()] = contentRowOf(found);
    return rows;
}

} // namespace millrace
