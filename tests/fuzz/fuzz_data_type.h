// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Helpers for fuzzing data types and their batch splitters.

#include "engine/datatype/data_type.h"
#include "tests/fuzz/fuzz_main.h"
#include "tests/support/batch_sources.h"

#include <utility>
#include <vector>

namespace millrace::fuzz {

using Properties = std::vector<std::pair<const char *, QByteArray>>;

inline PropertyTree treeOf(const Properties &properties)
{
    PropertyTree tree{"properties", {}, {}, {}};
    for (const auto &[path, value] : properties)
        tree.set(path, value);
    return tree;
}

inline std::unique_ptr<DataType> make(const char *name, const Properties &properties = {})
{
    return DataTypeRegistry().create(QString::fromLatin1(name), treeOf(properties)).value();
}

/// Passes `input` through both round trips, metadata extraction, acknowledgment and response
/// validation.
inline void tryAll(const DataType &type, const QByteArray &input)
{
    attempt(input, [&] {
        if (const auto serialized = type.serialize(input))
            (void)type.deserialize(*serialized).ok();
    });
    attempt(input, [&] {
        if (const auto deserialized = type.deserialize(input))
            (void)type.serialize(*deserialized).ok();
    });
    constexpr size_t maxNodes = 10'000;
    const Outline outline = type.outline(input, ContentDirection::Inbound, maxNodes);
    require(outline.nodes.size() <= maxNodes && outline.fields.size() <= maxNodes);
    (void)type.metaData(input);
    (void)type.describe(input);
    (void)type.adjustWithoutSerializing(input, type);
    const auto unchanged = [](const QString &text) { return text; };
    (void)type.acknowledge(input, MessageStatus::Transformed, unchanged).ok();
    Response reply;
    reply.status = MessageStatus::Sent;
    reply.message = input;
    require(type.validateResponse(
                    reply, input, [](const QString &) { return Value(); }, unchanged)
                .message
            == input);
}

/// Returns the messages up to the first error. Errors are ignored because comments after an XML
/// document are checked only if they arrive with the end of its root.
inline QByteArrayList split(const BatchFormat &format, ByteSource &source)
{
    const auto splitter = format.createSplitter({source, BatchOrigin::Payload, 0});
    QByteArrayList messages;
    for (;;) {
        Result<std::optional<QByteArray>> message = std::optional<QByteArray>();
        attempt({}, [&] { message = splitter->next(); });
        if (!message || !*message)
            return messages;
        messages << **message;
    }
}

inline BatchFormat splitBy(const char *type, const Properties &properties = {})
{
    return DataTypeRegistry()
        .find(QString::fromLatin1(type))
        ->batchFormat(treeOf(properties))
        .value();
}

/// Aborts unless `payload` splits the same way whole and in pieces.
inline void trySplitting(const BatchFormat &format, const QByteArray &payload)
{
    MemorySource whole(payload);
    test::PieceSource pieces(payload, 1, 7 + int(payload.size() / 100));
    require(split(format, whole) == split(format, pieces));
}

} // namespace millrace::fuzz
