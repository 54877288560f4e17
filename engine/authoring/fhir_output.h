// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/fhir/validator.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"

#include <optional>

namespace millrace::authoring {

/// Checks what `connector` made of `message`, if that is marked as FHIR R4, and returns nothing
/// otherwise. The Encoded content is marked by a JSON outbound template that names a resource. The
/// body of an HTTP request is marked by the content type application/fhir+json. Thread-safe.
std::optional<std::vector<fhir::Problem>> checkFhirOutput(const ConnectorConfig &connector,
                                                          const ConnectorMessage &message);

/// Returns the template of a Bundle with a further entry for an empty `resource`, indented anew.
/// Returns any other text as it is. Thread-safe.
QByteArray withBundleEntry(const QByteArray &bundle, const QString &resource);

} // namespace millrace::authoring
