// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Keeps an XSD and the files that it includes or imports in one text, which does not depend on the
/// file system. The files follow the schema as processing instructions, so other tools can still
/// read it:
///
///     <xs:schema ...><xs:include schemaLocation="common/types.xsd"/></xs:schema>
///     <?schema-file order.xsd?>
///     <?schema-file common/types.xsd
///     <xs:schema ...>?>
///
/// The one without content names the schema itself. Within the content, a backslash is put before
/// the last character of each "?>". The functions are thread-safe.

#include "engine/base/result.h"

#include <QHash>

namespace millrace {

/// Returns `xsd`, which was read from `path`, with all files that it refers to by a relative
/// schemaLocation. Returns any other text unchanged. Fails with NotFound, Io or Invalid, naming a
/// file that cannot be read.
Result<QByteArray> bundleSchemaFiles(const QByteArray &xsd, const QString &path);

/// The content of a bundle, under absolute paths that do not exist.
struct SchemaFiles
{
    QString mainPath; ///< Empty if the text is not a bundle.
    QHash<QString, QByteArray> files;
};
/// Reverses bundleSchemaFiles().
SchemaFiles unbundleSchemaFiles(const QByteArray &bundle);

} // namespace millrace
