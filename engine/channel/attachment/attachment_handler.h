// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"
#include "engine/script/script_pool.h"

#include <memory>
#include <vector>

namespace millrace {

/// The source map key that marks a DICOM image that arrived without pixel data. Any other image
/// without it has lost its attachments, and must not be sent.
inline const QString arrivedWithoutPixelsKey = QStringLiteral("dicomWithoutPixelData");
/// The source map key with the number of attachments that fragmented pixel data was split into.
inline const QString pixelFragmentsKey = QStringLiteral("dicomPixelFragments");

/// Extracts attachments from an incoming message before any script sees it. The remainder becomes
/// the Raw content, with a token in place of each attachment (see attachment_tokens.h).
///
/// Immutable after create(), so it can be used from any thread.
class AttachmentHandler
{
public:
    /// Creates the handler that `config` selects, compiling its script, if any, into `scripts`.
    /// Fails with Invalid, naming the bad setting or the unsupported handler.
    static Result<std::unique_ptr<AttachmentHandler>, CompileError> create(
        const AttachmentHandlerConfig &config, ScriptPool &scripts);
    virtual ~AttachmentHandler() = default;

    /// A message and the attachments taken out of it.
    struct Extracted
    {
        QByteArray content; ///< Base64 if a binary message is left whole.
        std::vector<Attachment> attachments;
        ValueMap sourceValues = {}; ///< Entries to add to the source map.
        bool replacesStreamed = false; ///< Whether this replaces RawMessage::attachments.
    };
    /// Splits `raw` into content and attachments. `source` supplies the source map and `context`
    /// the scope of a handler script. Fails with Script or Invalid, in which case the message must
    /// not be stored.
    virtual Result<Extracted> extract(const RawMessage &raw, const ConnectorMessage &source,
                                      ScriptContext &context) const = 0;

    /// Converts stored attachment content to the form inserted into an outgoing message.
    virtual QByteArray outbound(QByteArray content) const { return content; }
};

} // namespace millrace
