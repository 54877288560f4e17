// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The examples that are compiled into the program. A missing one is a
/// programming error. The functions are thread-safe.

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/messaging/publisher.h"

namespace millrace::authoring {

/// Returns the content of a resource, such as ":/examples/adt_example.xml".
QByteArray builtInFile(const QString &resource);

/// Replaces the custom metadata columns in a `<channel>` element.
void replaceMetaDataColumns(PropertyTree &document, const std::vector<MetaDataColumn> &columns);

/// Makes an example that keeps its output in the home folder keep it in `folder`.
QByteArray withOutputFolder(QByteArray example, const QString &folder);
/// Returns the type of the documents that the broker example publishes.
publisher::DocumentType exampleDocumentType();

} // namespace millrace::authoring
