// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/upload.h"

#include "engine/base/literals.h"
#include "engine/store/spool/spool.h"

namespace millrace::as4 {

Result<Blob> Upload::receive(ByteSource &body, qint64 maxBytes,
                             const std::function<bool(const QByteArray &)> &isFromPartner)
{
    constexpr qsizetype blockBytes = 256 << 10;
    const std::unique_ptr<Spool::Writer> writer = m_spool.newWriter(Spool::Use::Discard);
    bool isAnonymous = false;
    qint64 total = 0;
    for (bool hasMore = true; hasMore;) {
        QByteArray block;
        while (hasMore && block.size() < blockBytes) {
            ASSIGN_OR_RETURN(const bool more, readMore(body, block));
            hasMore = more;
        }
        if (total == 0)
            isAnonymous = hasMore && !isFromPartner(block);
        if ((total += block.size()) > maxBytes)
            return Error{ErrorCode::Invalid, u"the content exceeds %1 bytes"_s.arg(maxBytes)};
        if (isAnonymous) {
            m_counted += block.size();
            if ((m_anonymousBytes += block.size()) > m_spool.freeBytes() / 3)
                return Error{ErrorCode::Exhausted,
                             u"the spool has no more space for uploads of unknown senders"_s};
        }
        RETURN_IF_ERROR(writer->write(block));
    }
    return writer->finish();
}

} // namespace millrace::as4
