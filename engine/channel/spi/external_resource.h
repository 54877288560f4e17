// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace millrace {

/// A port, folder or channel that a connector uses, as far as its settings determine it without a
/// message. Validation uses it to find port conflicts and missing targets. A plain value; parts
/// that depend on the message are empty or 0.
struct ExternalResource
{
    enum class Kind {
        Listens, ///< On `host` and `port`.
        Connects, ///< To `host` and `port`.
        ReadsFolder, ///< `target` is the path.
        WritesFolder, ///< `target` is the path, which is created if missing.
        DeletesFiles, ///< In the folder `target`.
        MovesFiles, ///< To the folder `target`.
        SendsTo, ///< `target` is a channel ID.
        Subscribes, ///< `target` names a durable subscription of the broker at `host` and `port`.
    };
    Kind kind = Kind::Listens;
    QByteArray key; ///< The property at which problems are reported.
    QString host = {};
    quint16 port = 0;
    QString target = {};
    bool isAuxiliary = false; ///< Set for a host that gets no messages, such as one for tokens.
};

} // namespace millrace
