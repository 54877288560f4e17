// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/content_sharing.h"

#include "engine/base/literals.h"

#include <QtEndian>

#include <zlib.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <limits>

namespace millrace {

namespace {

// Below this, reading a second row would cost more than it saves.
constexpr qsizetype smallestShared = 16 << 10;
constexpr qsizetype probeBytes = 64;
constexpr qsizetype compareBlock = 4096;

// A delta begins with these numbers, of four little-endian bytes each. The rest follows.
struct DeltaHeader
{
    enum Field { BaseType, BaseChecksum, RunOffset, RunSize, InsertAt, Count };
    using Fields = std::array<quint32, Count>;
    static constexpr qsizetype bytes = sizeof(Fields);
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

CompressedValue ContentSharing::prepare(MetaDataId connector, ContentType type,
                                        const QByteArray &content)
{
    if (!holdsMessageText(type))
        return CompressedValue(content);

    const std::lock_guard lock(m_mutex);
    const bool mayBeBase = connector == sourceMetaDataId
        && (type == ContentType::Raw || type == ContentType::Encoded);
    if (mayBeBase) // The row is being replaced.
        std::erase_if(m_bases, [type](const Base &base) { return base.type == type; });
    if (content.size() >= smallestShared && content.size() <= std::numeric_limits<qint32>::max()) {
        for (Base &base : m_bases) {
            if (const std::optional<QByteArray> delta = deltaOf(content, base))
                return CompressedValue(*delta, ValueForm::Delta);
        }
        if (mayBeBase)
            m_bases.push_back({type, content});
    }

    if (type != ContentType::Raw && type != ContentType::Encoded)
        return CompressedValue(content);
    if (content != m_last.original)
        m_last = CompressedValue(content);
    return m_last;
}

// A run that covers three quarters of the content includes its middle.
std::optional<QByteArray> ContentSharing::deltaOf(const QByteArray &content, Base &base)
{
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
    using enum DeltaHeader::Field;
    const Error mismatch{ErrorCode::Corrupt, u"the content that it is based on has changed"_s};
    if (delta.size() < DeltaHeader::bytes)
        return mismatch;
    DeltaHeader::Fields header;
    qFromLittleEndian<quint32>(delta.data(), Count, header.data());
    const QByteArrayView rest = QByteArrayView(delta).sliced(DeltaHeader::bytes);
    ASSIGN_OR_RETURN(const QByteArray base, readBase(ContentType(header[BaseType])));
    if (baseChecksum(base) != header[BaseChecksum] || header[InsertAt] > rest.size()
        || qint64(header[RunOffset]) + header[RunSize] > base.size())
        return mismatch;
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
