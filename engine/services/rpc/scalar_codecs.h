// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Declares the codecs that are written by hand. Include it wherever Codec is defined.

#include "engine/model/config/property_tree.h"
#include "engine/model/message/message.h"
#include "engine/model/testing/preview.h"
#include "engine/services/rpc/codec.h"

#include <QDateTime>
#include <QVariant>

namespace millrace::rpc {

#define MILLRACE_RPC_SCALAR(Type)                                                                  \
    template<>                                                                                     \
    QJsonValue Codec<Type>::encode(Type const &value, Conversion &conversion);                     \
    template<>                                                                                     \
    bool Codec<Type>::decode(const QJsonValue &json, Type &value, Conversion &conversion)

MILLRACE_RPC_SCALAR(bool);
MILLRACE_RPC_SCALAR(int);
MILLRACE_RPC_SCALAR(qint64);
MILLRACE_RPC_SCALAR(QString);
MILLRACE_RPC_SCALAR(QByteArray);
MILLRACE_RPC_SCALAR(const char *);
MILLRACE_RPC_SCALAR(std::chrono::milliseconds);
MILLRACE_RPC_SCALAR(QDateTime);
MILLRACE_RPC_SCALAR(QJsonObject);
MILLRACE_RPC_SCALAR(QVariant);
MILLRACE_RPC_SCALAR(Value);
MILLRACE_RPC_SCALAR(Blob);
MILLRACE_RPC_SCALAR(SideEffects);
MILLRACE_RPC_SCALAR(DeferredContent);
MILLRACE_RPC_SCALAR(PropertyTree);
MILLRACE_RPC_SCALAR(std::shared_ptr<const PropertyTree>);
MILLRACE_RPC_SCALAR(std::shared_ptr<const MessageTrail>);
MILLRACE_RPC_SCALAR(std::shared_ptr<const RunRecord>);
MILLRACE_RPC_SCALAR(std::shared_ptr<EarlierRoutes>);
MILLRACE_RPC_SCALAR(std::shared_ptr<std::atomic<Routing>>);

#undef MILLRACE_RPC_SCALAR

} // namespace millrace::rpc
