// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Encodes the data types of SSH (RFC 4251, section 5).

#include <QByteArray>
#include <QtEndian>

namespace millrace {

/// Returns a uint32 or uint64.
template<typename Number>
QByteArray sshNumber(Number number)
{
    QByteArray bytes(sizeof number, Qt::Uninitialized);
    qToBigEndian(number, bytes.data());
    return bytes;
}

/// Returns `bytes` after their length.
inline QByteArray sshString(QByteArrayView bytes)
{
    return sshNumber(quint32(bytes.size())).append(bytes);
}

} // namespace millrace
