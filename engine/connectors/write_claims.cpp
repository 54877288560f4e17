// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/write_claims.h"

#include "engine/net/files/temporary_file.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <algorithm>

namespace millrace {

namespace {

// A claim must last until its message's status is committed. Far fewer are ever waiting for that.
constexpr size_t claimSlotCount = 1024;
constexpr qint64 largestDigestedContent = 1 << 20;

WriteClaims::Digest claimDigest(const QByteArray &bytes)
{
    WriteClaims::Digest digest;
    std::copy_n(QCryptographicHash::hash(bytes, QCryptographicHash::Blake2b_160).constData(),
                digest.size(), digest.begin());
    return digest;
}

// Includes the date, because IDs are used again.
quint64 claimOwner(const ConnectorMessage &message)
{
    const WriteClaims::Digest digest = claimDigest(QByteArray::number(message.messageId) + ' '
                                                   + QByteArray::number(message.receivedDate));
    return qFromUnaligned<quint64>(digest.data());
}

} // namespace

QByteArray temporaryTagOf(const ConnectorMessage &message)
{
    const QByteArrayList parts = {message.channelId.toUtf8(),
                                  QByteArray::number(message.metaDataId),
                                  QByteArray::number(claimOwner(message))};
    return QByteArray(claimDigest(parts.join(' ')).data(), temporaryTagSize / 2).toHex();
}

WriteClaims::Progress WriteClaims::Claim::progress(ByteSource &found, qint64 foundSize,
                                                   const Blob &content) const
{
    if (foundSize == size && size <= largestDigestedContent) {
        const Result<QByteArray> bytes = readAll(found);
        return bytes && claimDigest(*bytes) == digest ? Progress::Complete : Progress::Foreign;
    }
    if (foundSize > content.size())
        return Progress::Foreign;
    qint64 compared = 0;
    const Result<void> matches = copyBytes(found, [&](QByteArrayView bytes) -> Result<void> {
        const Result<QByteArray> own = content.mid(compared, bytes.size()).read(bytes.size());
        compared += bytes.size();
        return own && QByteArrayView(*own) == bytes ? Result<void>()
                                                    : Error{ErrorCode::Invalid, {}};
    });
    if (!matches || compared != foundSize)
        return Progress::Foreign;
    return foundSize == content.size() ? Progress::Complete : Progress::Partial;
}

void WriteClaims::add(const QByteArray &target, const ConnectorMessage &message, qint64 offset,
                      const Blob &content)
{
    const Result<QByteArray> bytes = content.read(largestDigestedContent);
    const Claim claim{offset, content.size(), bytes ? claimDigest(*bytes) : Digest()};
    const std::lock_guard lock(m_mutex);
    Slot *const known = slotOf(target);
    const auto [oldest, newest] = std::ranges::minmax_element(m_slots, {}, &Slot::sequence);
    Slot &slot = known ? *known : *oldest;
    slot = {claimDigest(target), claimOwner(message), message.messageId, claim,
            newest->sequence + 1};
    save(slot);
}

std::optional<WriteClaims::Claim> WriteClaims::find(const QByteArray &target,
                                                    const ConnectorMessage &message)
{
    const std::lock_guard lock(m_mutex);
    const Slot *const slot = slotOf(target);
    if (!slot || slot->message != claimOwner(message))
        return std::nullopt;
    return slot->claim;
}

std::optional<WriteClaims::Claim> WriteClaims::findById(const QByteArray &target, MessageId id)
{
    const std::lock_guard lock(m_mutex);
    const Slot *const slot = slotOf(target);
    if (!slot || slot->messageId != id)
        return std::nullopt;
    return slot->claim;
}

std::optional<WriteClaims::Claim> WriteClaims::remove(const QByteArray &target)
{
    const std::lock_guard lock(m_mutex);
    Slot *const slot = slotOf(target);
    if (!slot)
        return std::nullopt;
    const Claim claim = std::exchange(*slot, {}).claim;
    save(*slot);
    return claim;
}

WriteClaims::Slot *WriteClaims::slotOf(const QByteArray &target)
{
    m_slots.resize(claimSlotCount);
    if (!m_file && !m_stem.isEmpty()) {
        if (Result<File> opened = File::openPrivate(m_stem + QLatin1String(".claims"))) {
            m_file.emplace(std::move(opened).value());
            m_file->read(reinterpret_cast<char *>(m_slots.data()), claimSlotCount * sizeof(Slot));
        }
    }
    const auto found = std::ranges::find(m_slots, claimDigest(target), &Slot::target);
    return found == m_slots.end() ? nullptr : &*found;
}

void WriteClaims::save(const Slot &slot)
{
    constexpr qsizetype slotBytes = sizeof(Slot);
    if (m_file)
        m_file->writeAt((&slot - m_slots.data()) * slotBytes,
                        {reinterpret_cast<const char *>(&slot), slotBytes});
}

} // namespace millrace
