// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <memory>

namespace millrace::publisher {

/// A compiled JSON Schema (draft 7). Immutable and thread-safe; copies share their data.
class JsonSchema
{
public:
    /// Creates a schema that accepts every well-formed document.
    JsonSchema() = default;
    /// Fails with Invalid, also for a reference to another document and for the keywords of later
    /// drafts.
    static Result<JsonSchema> compile(const QByteArray &json);

    /// Fails with Invalid, naming the first invalid value by its JSON Pointer (RFC 6901).
    Result<void> validate(const QByteArray &document) const;

private:
    struct Data;

    std::shared_ptr<const Data> d;
};

} // namespace millrace::publisher
