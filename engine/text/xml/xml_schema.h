// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <memory>

namespace millrace {

/// A compiled schema (W3C XML Schema 1.0). Neither it nor a document can load a file, a URL or an
/// external entity. Immutable and thread-safe; copies share their data.
class XmlSchema
{
public:
    /// Creates a schema that accepts every well-formed document.
    XmlSchema() = default;
    /// `xsd` may contain the files that it refers to; see schema_bundle.h. Fails with Invalid,
    /// naming the line.
    static Result<XmlSchema> compile(const QByteArray &xsd);

    /// Fails with Invalid, naming the line and the path of the first invalid element. The error can
    /// quote the document, which must be UTF-8.
    Result<void> validate(const QByteArray &document) const;

private:
    struct Data;

    std::shared_ptr<const Data> d;
};

} // namespace millrace
