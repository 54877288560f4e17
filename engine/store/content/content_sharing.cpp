// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/content/content_sharing.h"

#include "engine/base/literals.h"
#include "engine/store/content/content_dictionary.h"

#include <QtEndian>

#include <zlib.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <limits>
#include <ranges>

namespace millrace {

namespace {

constexpr qsizetype probeBytes = 64;
constexpr qsizetype compareBlock = 4096;

// A large delta begins with these numbers, of four little-endian bytes each. The rest follows.
struct DeltaHeader
{
    enum Field { BaseType, BaseChecksum, RunOffset, RunSize, InsertAt, Count };
    using Fields = std::array<quint32, Count>;
    static constexpr qsizetype bytes = sizeof(Fields);
};

// The offsets in a small delta. The version is not 0, unlike the second byte of a large delta.
struct SmallDelta
{
    enum Offset { BaseType = 0, DictionaryVersion = 1, BaseChecksum = 2, Frame = 6 };
};

bool holdsMessageText(ContentType type)
{
    return type == ContentType::Raw || type == ContentType::ProcessedRaw
        || type == ContentType::Transformed || type == ContentType::Encoded
        || type == ContentType::Sent;
}

quint32 baseChecksum(const QByteArray &base)
{
    return quint32(crc32_z(0, reinterpret_cast<const Bytef *>(base.data()), size_t(base.size())));
}

Error changedBaseError()
{
    return {ErrorCode::Corrupt, u"the content that it is based on has changed"_s};
}

Result<QByteArray> expandSmallDelta(const QByteArray &delta,
                                    const ContentSharing::ReadBase &readBase)
{
    ASSIGN_OR_RETURN(const QByteArray base, readBase(ContentType(delta[SmallDelta::BaseType])));
    if (baseChecksum(base) != qFromLittleEndian<quint32>(delta.data() + SmallDelta::BaseChecksum))
        return changedBaseError();
    return decompressAgainst(quint8(delta[SmallDelta::DictionaryVersion]), base,
                             QByteArrayView(delta).sliced(SmallDelta::Frame));
}

qsizetype commonPrefixSize(QByteArrayView a, QByteArrayView b)
{
    const qsizetype most = std::min(a.size(), b.size());
    qsizetype size = 0;
    while (size + compareBlock <= most
           && std::memcmp(a.data() + size, b.data() + size, compareBlock) == 0)
        size += compareBlock;
    while (size < most && a[size] == b[size])
        ++size;
    return size;
}

qsizetype commonSuffixSize(QByteArrayView a, QByteArrayView b)
{
    const qsizetype most = std::min(a.size(), b.size());
    qsizetype size = 0;
    while (
        size + compareBlock <= most
        && std::memcmp(a.end() - size - compareBlock, b.end() - size - compareBlock, compareBlock)
            == 0)
        size += compareBlock;
    while (size < most && a[a.size() - size - 1] == b[b.size() - size - 1])
        ++size;
    return size;
}

} // namespace

CompressedValue ContentSharing::prepare(MessageId message, MetaDataId connector, ContentType type,
                                        const QByteArray &content)
{
    if (!holdsMessageText(type))
        return CompressedValue::ofContent(content);

    const std::lock_guard lock(m_mutex);
    if (std::exchange(m_message, message) != message || type == ContentType::Raw)
        m_bases.clear();
    const bool mayBeBase = connector == sourceMetaDataId
        && (type == ContentType::Raw || type == ContentType::Encoded);
    if (mayBeBase) // The row is being replaced.
        std::erase_if(m_bases, [type](const Base &base) { return base.type == type; });

    if (const std::optional<QByteArray> delta = deltaOf(connector, type, content)) {
        if (content.size() >= smallContentBytes)
            return CompressedValue(*delta, ValueForm::Delta);
        CompressedValue value; // It is compressed already.
        value.original = *delta;
        value.form = ValueForm::Delta;
        return value;
    }

    CompressedValue whole = CompressedValue::ofContent(content);
    if (mayBeBase && content.size() <= std::numeric_limits<qint32>::max())
        m_bases.push_back({type, content, whole.compressed.value_or(content).size()});
    return whole;
}

void ContentSharing::forgetBases()
{
    const std::lock_guard lock(m_mutex);
    m_bases.clear();
}

std::optional<QByteArray> ContentSharing::deltaOf(MetaDataId connector, ContentType type,
                                                  const QByteArray &content)
{
    const bool isSmall = content.size() < smallContentBytes;
    // The source's rows are replaced one by one if a new run is undone, and only its Raw stays.
    const auto suits = [&](const Base &base) {
        return (base.content.size() < smallContentBytes) == isSmall
            && (connector != sourceMetaDataId || base.type == ContentType::Raw);
    };

    for (Base &base : m_bases | std::views::reverse | std::views::filter(suits)) {
        std::optional<QByteArray> delta = isSmall ? smallDeltaOf(content, base)
                                                  : largeDeltaOf(content, base);
        if (!delta)
            continue;
        // If the source makes something new, such as FHIR of HL7, that is the better base.
        const bool isBetterBase = isSmall && connector == sourceMetaDataId
            && type == ContentType::Encoded && delta->size() > base.storedSize / 2;
        return isBetterBase ? std::nullopt : delta;
    }
    return std::nullopt;
}

std::optional<QByteArray> ContentSharing::smallDeltaOf(const QByteArray &content, Base &base)
{
    const std::optional<QByteArray> frame = compressAgainst(base.content, content);
    if (!frame || SmallDelta::Frame + frame->size() >= content.size())
        return std::nullopt;

    if (!base.checksum)
        base.checksum = baseChecksum(base.content);
    QByteArray delta(SmallDelta::Frame, Qt::Uninitialized);
    delta[SmallDelta::BaseType] = char(base.type);
    delta[SmallDelta::DictionaryVersion] = char(contentDictionaryVersion);
    qToLittleEndian<quint32>(*base.checksum, delta.data() + SmallDelta::BaseChecksum);
    return delta.append(*frame);
}

// A run that covers three quarters of the content includes its middle.
std::optional<QByteArray> ContentSharing::largeDeltaOf(const QByteArray &content, Base &base)
{
    if (content.size() > std::numeric_limits<qint32>::max())
        return std::nullopt;
    const QByteArrayView view(content), baseView(base.content);
    const qsizetype middle = content.size() / 2;
    const QByteArrayView probe = view.sliced(middle, probeBytes);
    // In repetitive content, the first occurrence would be the wrong one.
    const bool isInPlace = baseView.sliced(std::min(middle, baseView.size())).startsWith(probe);
    const qsizetype found = isInPlace ? middle : base.content.indexOf(probe);
    if (found < 0)
        return std::nullopt;
    const qsizetype before = commonSuffixSize(view.first(middle), baseView.first(found));
    const qsizetype after = commonPrefixSize(view.sliced(middle), baseView.sliced(found));
    if (before + after < content.size() / 4 * 3)
        return std::nullopt;

    if (!base.checksum)
        base.checksum = baseChecksum(base.content);
    const DeltaHeader::Fields header{quint32(base.type), *base.checksum, quint32(found - before),
                                     quint32(before + after), quint32(middle - before)};
    QByteArray delta(DeltaHeader::bytes, Qt::Uninitialized);
    qToLittleEndian<quint32>(header.data(), DeltaHeader::Count, delta.data());
    delta.append(view.first(middle - before)).append(view.sliced(middle + after));
    return delta;
}

Result<QByteArray> ContentSharing::expand(const QByteArray &delta, const ReadBase &readBase)
{
    if (delta.size() > SmallDelta::Frame && delta[SmallDelta::DictionaryVersion] != 0)
        return expandSmallDelta(delta, readBase);

    using enum DeltaHeader::Field;
    if (delta.size() < DeltaHeader::bytes)
        return changedBaseError();
    DeltaHeader::Fields header;
    qFromLittleEndian<quint32>(delta.data(), Count, header.data());
    const QByteArrayView rest = QByteArrayView(delta).sliced(DeltaHeader::bytes);
    ASSIGN_OR_RETURN(const QByteArray base, readBase(ContentType(header[BaseType])));
    if (baseChecksum(base) != header[BaseChecksum] || header[InsertAt] > rest.size()
        || qint64(header[RunOffset]) + header[RunSize] > base.size())
        return changedBaseError();
    if (rest.isEmpty() && header[RunSize] == base.size())
        return base;
    QByteArray content;
    content.reserve(rest.size() + header[RunSize]);
    content.append(rest.first(header[InsertAt]))
        .append(QByteArrayView(base).sliced(header[RunOffset], header[RunSize]))
        .append(rest.sliced(header[InsertAt]));
    return content;
}

} // namespace millrace
