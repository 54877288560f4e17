// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The channel templates and examples that are compiled into the program. A missing one is a
/// programming error. The functions are thread-safe.

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/messaging/publisher.h"

namespace millrace::authoring {

/// Returns the content of a resource, such as ":/templates/blank.xml".
QByteArray builtInFile(const QString &resource);

/// The values for a template's placeholders.
struct TemplateValues
{
    QString name;
    int port = 0;
    QString folder;
};

/// Returns the channel file `resource` with its placeholders filled in. A placeholder for the ID
/// gets a new one. `values` are escaped but not validated.
QByteArray filledTemplate(const QString &resource, const TemplateValues &values);
/// Returns the `<channel>` element of filledTemplate() as a new channel. If `resource` is a part of
/// an example, it loses that example's ID, name and description. Fails with Invalid for a value
/// that XML cannot hold.
Result<PropertyTree> newChannelFrom(const QString &resource, const TemplateValues &values);
/// Replaces the custom metadata columns in a `<channel>` element.
void replaceMetaDataColumns(PropertyTree &document, const std::vector<MetaDataColumn> &columns);

/// Makes an example that keeps its output in the home folder keep it in `folder`.
QByteArray withOutputFolder(QByteArray example, const QString &folder);
/// Returns the type of the documents that the broker example publishes.
publisher::DocumentType exampleDocumentType();

} // namespace millrace::authoring
