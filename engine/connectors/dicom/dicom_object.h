// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/blob.h"
#include "engine/base/result.h"

#include <QByteArray>

namespace millrace {

/// A SOP instance, such as an image, in the form that C-STORE transfers. A plain value.
struct DicomObject
{
    QByteArray sopClass;
    QByteArray sopInstance;
    QByteArray syntax; ///< The transfer syntax of `data`.
    QByteArray data; ///< The data set, without file meta information.
    Blob streamed = {}; ///< Replaces `data` if that is too large for memory.

    /// Takes the unchanged data set out of a file. Fails with Invalid if the file is malformed or
    /// does not identify the instance.
    static Result<DicomObject> fromFile(const QByteArray &file);
    /// Like fromFile(), but reads and checks only the start. Also fails with the error of `file`.
    static Result<DicomObject> fromStreamedFile(const Blob &file);
    /// Returns a file (DICOM PS3.10) with the unchanged data set.
    QByteArray toFile() const;

    /// Returns whether `syntax` is an explicit one without compressed pixel data, and the data set
    /// is in memory.
    bool canBecomeImplicit() const;
    /// Returns the data set in implicit VR little endian. Fails with Invalid.
    Result<QByteArray> implicitData() const;
};

} // namespace millrace
