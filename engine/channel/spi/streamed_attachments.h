// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What connectors need to pass attachments to a channel; see docs/reference/message_processing.md.

#include <QByteArray>
#include <QString>

namespace millrace {

/// The flag that makes a source stream its input as an attachment. Validation then requires the
/// channel to store attachments.
inline constexpr char streamingKey[] = "streaming/enabled";

/// The type of a streamed attachment that is a whole DICOM file. It stands for a binary message.
inline constexpr QLatin1String streamedDicomFileType("DICOM file");
/// The type of the streamed attachment that the DICOM attachment handler makes of such a file.
inline constexpr QLatin1String streamedPixelDataType("DICOM pixel data");

/// Returns the token for attachment `id` of the current message.
QByteArray localAttachmentToken(const QString &id);

} // namespace millrace
