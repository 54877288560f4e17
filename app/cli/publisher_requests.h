// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The control requests about the publisher, whose names start with "publisher-". They are shared
/// by the control server and by commands that open the workspace themselves. Main thread only.

#include "engine/api/publisher_service.h"

#include <QJsonObject>

#include <functional>

namespace millrace {

/// These return names in the order of the enumerations in engine/model/publisher.h.
QStringList documentFormatNames();
QStringList storageTypeNames();
QStringList auditStatusNames();

/// Applies a request that parseControlRequest() accepts. Calls `reply` later from the event loop,
/// unless `context` is destroyed first.
void runPublisherRequest(PublisherService &service, const QJsonObject &request, QObject *context,
                         const std::function<void(const Result<QJsonValue> &)> &reply);

} // namespace millrace
