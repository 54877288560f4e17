// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/schema_file.h"

#include "engine/text/xml/schema_bundle.h"

namespace millrace::authoring {

Result<QByteArray> selfContainedSchema(const QByteArray &content, const QString &path)
{
    return bundleSchemaFiles(content, path);
}

} // namespace millrace::authoring
