// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Extends the format of message_document.h to streamed attachments of any size. Their content
/// precedes the line of their message, in lines of limited length. See docs/reference/storage.md.

#include "engine/model/message/message_document.h"
#include "engine/store/spool/spool.h"

#include <map>

namespace millrace {

/// Takes one line, without a line break. An error ends the writing.
using DocumentLineSink = std::function<Result<void>(QByteArray line)>;

/// Writes the lines of `document`. Fails like Blob::read() or `sink`. Reentrant.
Result<void> writeDocumentLines(MessageDocument document, const DocumentLineSink &sink);

/// Reverses writeDocumentLines(). Not thread-safe.
class DocumentLineReader
{
public:
    /// `spool` takes the content of streamed attachments, and must outlive this object.
    explicit DocumentLineReader(Spool &spool) : m_spool(spool) {}

    /// Returns the message that `line` completes, if any. Fails like messageFromDocument() or the
    /// spool, and with Invalid if a part of an attachment is missing.
    Result<std::optional<MessageDocument>> read(const QByteArray &line);
    /// Ends a file. Fails with Invalid if it has parts without their message.
    Result<void> finish();

private:
    struct Parts
    {
        std::unique_ptr<Spool::Writer> writer = {};
        qint64 size = 0;
        std::optional<Error> error = {}; ///< Reported once, with the message.
    };

    void addPart(const QByteArray &line);

    Spool &m_spool;
    std::map<QString, Parts> m_parts; ///< By attachment ID.
};

} // namespace millrace
