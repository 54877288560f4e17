// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The layout of frames (AMQP 1.0, sections 2.3 and 2.7), for the sources of engine/net/amqp.

#include "engine/net/amqp/value_codec.h"

namespace millrace::amqp {

inline constexpr qsizetype frameHeaderBytes = 8;
inline constexpr char saslFrameType = 1;

/// The descriptors of the frame bodies.
enum Performative : quint64 {
    OpenFrame = 0x10,
    BeginFrame,
    AttachFrame,
    FlowFrame,
    TransferFrame,
    DispositionFrame,
    DetachFrame,
    EndFrame,
    CloseFrame,
};

/// Returns the value of an unsigned integer of any width, or 0 for null.
inline quint64 unsignedOf(const EncodedValue &value)
{
    quint64 number = 0;
    for (const char byte : value.content)
        number = number << 8 | quint8(byte);
    return number;
}

/// Returns the value of a boolean, or false for null.
inline bool isTrue(const EncodedValue &value)
{
    return value.code == 0x41 || unsignedOf(value) != 0;
}

} // namespace millrace::amqp
