// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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

    /// Takes the unchanged data set out of a file. Fails with Invalid if the file is malformed or
    /// does not identify the instance.
    static Result<DicomObject> fromFile(const QByteArray &file);
    /// Returns a file (DICOM PS3.10) with the unchanged data set.
    QByteArray toFile() const;

    /// Returns whether `syntax` is an explicit one without compressed pixel data.
    bool canBecomeImplicit() const;
    /// Returns the data set in implicit VR little endian. Fails with Invalid.
    Result<QByteArray> implicitData() const;
};

} // namespace millrace
