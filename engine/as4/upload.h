// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/blob.h"

#include <atomic>

namespace millrace {
class Spool;
}

namespace millrace::as4 {

/// Spools the body of one request, which can be verified only once it is complete. The uploads that
/// do not begin with a partner's envelope can together take a quarter of the spool's free space.
/// Use it on one thread, and keep it for as long as the body.
class Upload
{
public:
    /// All uploads share `anonymousBytes`. Both arguments must outlive this object.
    Upload(Spool &spool, std::atomic<qint64> &anonymousBytes)
        : m_spool(spool), m_anonymousBytes(anonymousBytes)
    {}
    ~Upload() { m_anonymousBytes -= m_counted; }
    Q_DISABLE_COPY_MOVE(Upload)

    /// Works like Spool::write(). For a large body, it calls `isFromPartner` once with the start.
    Result<Blob> receive(ByteSource &body, qint64 maxBytes,
                         const std::function<bool(const QByteArray &start)> &isFromPartner);

private:
    Spool &m_spool;
    std::atomic<qint64> &m_anonymousBytes;
    qint64 m_counted = 0;
};

} // namespace millrace::as4
