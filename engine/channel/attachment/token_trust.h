// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells genuine tokens from a peer's text that looks like one; see docs/security.md. Content is
/// never escaped for this. What is known about its origin is stored beside it, in the source map
/// and the Sent content, and so survives queues, restarts, export and reprocessing.

#include "engine/channel/attachment/token_text.h"
#include "engine/model/message.h"
#include "engine/model/property_tree.h"

namespace millrace {

struct ChannelConfig;
struct ChannelServices;
struct CompiledChannel;
struct RenderedText;

/// The kinds of token that scripts or templates spell out, and may therefore have assembled.
struct SpelledTokens
{
    bool attachment = false;
    bool dicom = false;

    /// Adds the kinds that `code` mentions.
    void add(const QByteArray &code);
    /// Adds the kinds that `settings` mentions at any depth.
    void add(const PropertyTree &settings);
    /// Returns whether the kind of `token` was added.
    bool includes(const AttachmentToken &token) const
    {
        return token.isDicom() ? dicom : attachment;
    }
};

/// What in a channel can make tokens, apart from the templates of its destinations.
struct TokenMakers
{
    SpelledTokens scripts;
    SpelledTokens source; ///< The script or query that produces the messages.
    bool addsAttachments = false; ///< By its attachment handler or a script.

    /// Examines the channel, its code templates and the global scripts. Reads External Scripts.
    static TokenMakers of(const ChannelConfig &config, const ChannelServices &services);
};

/// Records in an attribute of `setting` which tokens of `rendered` the template itself wrote.
void markTemplateTokens(PropertyTree &setting, const RenderedText &rendered);
/// Returns the tokens that markTemplateTokens() recorded, as indexes into tokensIn().
QSet<qsizetype> templateTokensOf(const PropertyTree &setting);

/// Records in the source map of a new message which of its tokens are only a peer's text. A
/// reprocessed message keeps its record.
void recordReceivedTokens(RawMessage &raw, const TokenMakers &makers);
/// Returns the tokens that arrived as text, with `message` or in a response to it.
QSet<QString> literalTokensOf(const ConnectorMessage &message);

/// Judges the tokens in the data of one message. The constructor's arguments must outlive it. Not
/// thread-safe.
class TokenTrust
{
public:
    TokenTrust(const CompiledChannel &parts, const ConnectorMessage &message)
        : m_parts(parts), m_message(message)
    {}

    /// Returns whether `token` names an attachment of this message, which may not exist.
    bool namesThisMessage(const AttachmentToken &token) const;
    /// Returns whether no peer sent `token`, and the engine, a script or a template that spells
    /// `byTemplate` can have made it.
    bool isGenuine(const AttachmentToken &token, SpelledTokens byTemplate = {});
    /// Tells the channel that receives `routed` which of its tokens are genuine. These include
    /// those in `made`.
    void vouchFor(RawMessage &routed, const QSet<QString> &made = {});

private:
    bool isLiteral(const AttachmentToken &token);

    const CompiledChannel &m_parts;
    const ConnectorMessage &m_message;
    std::optional<QSet<QString>> m_literal; ///< Collected on first use.
};

} // namespace millrace
