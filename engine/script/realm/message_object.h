// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The read-only script objects `connectorMessage` and, in postprocessors, `message`. Each refers
/// to a message that must outlive the current run, and throws if a script uses it after that run.
/// Use only on the thread that holds the runtime. The caller owns returned values.

#include "engine/script/js/js.h"

namespace millrace {

struct ConnectorMessage;
struct Message;

/// Registers the classes. Call once per context, before the other functions.
void installMessageObjects(JSContext *context);
JSValue newConnectorMessageObject(JSContext *context, const ConnectorMessage &message);
JSValue newMessageObject(JSContext *context, const Message &message);

/// Returns the message behind a connector message object. Throws and returns null for any other
/// value, or if the object's run is over.
const ConnectorMessage *connectorMessageOf(JSContext *context, JSValueConst value);
/// Adds the prototypes of both objects to `native`, for message_api.js to complete.
void addMessagePrototypes(JSContext *context, JSValueConst native);

} // namespace millrace
