// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/blob.h"
#include "engine/datatype/dicom/dicom_elements.h"

namespace millrace {

/// The elements of a command set (DICOM PS3.7 annex E).
namespace DimseTag {
inline constexpr quint32 groupLength = 0x0000;
inline constexpr quint32 affectedClass = 0x0002;
inline constexpr quint32 requestedClass = 0x0003;
inline constexpr quint32 command = 0x0100;
inline constexpr quint32 messageId = 0x0110;
inline constexpr quint32 respondsTo = 0x0120;
inline constexpr quint32 priority = 0x0700;
inline constexpr quint32 dataSetType = 0x0800;
inline constexpr quint32 status = 0x0900;
inline constexpr quint32 errorComment = 0x0902;
inline constexpr quint32 affectedInstance = 0x1000;
inline constexpr quint32 requestedInstance = 0x1001;
inline constexpr quint32 actionType = 0x1008;
} // namespace DimseTag

/// The requests that the connectors send or answer.
enum class DimseCommand : quint16 {
    Store = 0x0001,
    Echo = 0x0030,
    EventReport = 0x0100,
    Action = 0x0130
};

/// The statuses that the connectors answer with (PS3.7 annex C).
enum class DimseStatus : quint16 {
    Success = 0x0000,
    ProcessingFailure = 0x0110,
    UnrecognizedOperation = 0x0211,
    OutOfResources = 0xa700
};

/// A DICOM request or response. A plain value.
struct DimseMessage
{
    quint8 contextId = 0;
    std::vector<DicomElement> command = {}; ///< In any order.
    std::optional<QByteArray> data = {}; ///< In the transfer syntax of the context.
    Blob streamed = {}; ///< A data set that is too large for memory. `data` is then set, but empty.

    /// Returns whether this is a request of the given kind.
    bool is(DimseCommand kind) const;
    /// Returns whether the command set announces a data set.
    bool announcesData() const;
    /// Returns the status if this is the response to `request`.
    std::optional<quint16> statusFor(const DimseMessage &request) const;
    /// Returns the response to this request. `comment` is reduced to 64 ASCII characters.
    DimseMessage response(DimseStatus status, const QString &comment = {}) const;
    /// Encodes the command set, adding its length and data set type. Fails with Invalid.
    Result<QByteArray> encodedCommand() const;
};

/// Returns an element of the VR US.
DicomElement dicomNumberElement(quint32 tag, quint16 number);
/// Returns an element that has no items.
DicomElement dicomValueElement(quint32 tag, const QByteArray &value, DicomVr vr = DicomVr::UI);
/// Returns the value of a US element, or nothing if it is missing or malformed.
std::optional<quint16> dicomNumberIn(const std::vector<DicomElement> &elements, quint32 tag);
/// Returns the value of a UI element, or an empty array if it is missing or far too long.
QByteArray dicomUidIn(const std::vector<DicomElement> &elements, quint32 tag);
/// Formats a status as in "0xB000".
QString dimseStatusText(quint16 status);

} // namespace millrace
