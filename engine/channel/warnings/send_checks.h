// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The checks of content before and after a send. Thread-safe; they cannot fail.

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"

namespace millrace {

/// Returns what has come from outside for `message`, beginning with the source's Raw content. This
/// reads the store if the message is from a queue or has attachments.
OutputSources sourcesAtDestination(const CompiledChannel &compiled,
                                   const ProcessingContext &processing,
                                   const ConnectorMessage &message);

/// Returns what the channel has damaged in the rendered `properties`, whichever of its stages did
/// it. If they look damaged, and the message is from a queue, this reads the store.
Diagnostics checkOutgoing(const CompiledChannel &compiled, const ProcessingContext &processing,
                          const Destination &destination, const ConnectorMessage &message,
                          const PropertyTree &properties);

/// Returns the lines and the syntax that attachments have broken in the payload of `properties`.
Diagnostics checkReattached(const CompiledChannel &compiled, const ProcessingContext &processing,
                            const Destination &destination, const ConnectorMessage &message,
                            const PropertyTree &properties);

/// Returns the warnings with which `routed` arrives, for what the script of `message` has damaged
/// in its content and variables. Its target would take that for something that a sender wrote.
Diagnostics checkRouted(const CompiledChannel &compiled, const ProcessingContext &processing,
                        const ConnectorMessage &message, const RawMessage &routed);

/// Returns a warning for each word such as `undefined` in a text that a script has made, unless the
/// word has come from outside or is there on purpose. It refers to the arguments it was made with.
using WordFinder = std::function<Diagnostics(const QByteArray &text)>;
/// Returns the WordFinder for a script of `message`. `whole` is set for a postprocessor.
WordFinder wordFinder(const CompiledChannel &compiled, const ProcessingContext &processing,
                      const ConnectorMessage &message, const Message *whole = nullptr);
/// Returns the WordFinder for a script without a message. `read` grows while that runs.
WordFinder wordFinder(const CompiledChannel &compiled, std::shared_ptr<const OutputSources> read);
/// Returns the word that a warning of a WordFinder is about.
QString wordOf(const Diagnostic &warning);

/// Like checkRouted(), but looks only for words, since a report may quote any other damage.
Diagnostics checkRoutedWords(const CompiledChannel &compiled, const WordFinder &findWords,
                             ContentCheck contentCheck, const RawMessage &routed);

/// Returns a warning for each word such as `undefined` that the channel has put into the `reply`
/// to the sender of `source`.
Diagnostics checkReply(const CompiledChannel &compiled, const ProcessingContext &processing,
                       const ConnectorMessage &source,
                       const std::vector<const ConnectorMessage *> &destinations,
                       const QByteArray &reply);

/// If `response` is a NACK that has passed as SENT because nothing has validated it, returns what
/// it says about `message`.
std::optional<SendResult> resultOfIgnoredNack(const Destination &destination,
                                              const ConnectorMessage &message,
                                              const Response &response);

} // namespace millrace
