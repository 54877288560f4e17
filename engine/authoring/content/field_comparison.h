// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares message contents field by field. The functions accept any bytes, cannot fail and are
/// thread-safe. They take linear time, so large content belongs on a worker thread.

#include "engine/authoring/content/content_structure.h"

#include <functional>

namespace millrace::authoring {

/// A difference between two contents.
struct ContentDifference
{
    /// A nameOfChange(), "(order)", "OBX[*]/(order)", "(line ends)", "(pairing)", or empty for the
    /// whole content. See docs/reference/testing.md.
    QString field;
    QString before;
    QString after;

    bool operator==(const ContentDifference &) const = default;
};

/// Returns the differences in meaning between two contents: those of ContentAlignment, and
/// changes to the line ends where the format depends on them. Trailing empty fields, XML and JSON
/// layout and the order of attributes and JSON members do not count. The kind of `format` is
/// replaced by what textKindOf() detects.
std::vector<ContentDifference> compareContents(const QByteArray &before, const QByteArray &after,
                                               TextFormat format);

using DifferenceVisitor = std::function<void(const ContentDifference &)>;
/// Calls `visit` with each result of compareContents(). Its memory does not grow with their number,
/// and only a little with that of the values.
void forEachDifference(const QByteArray &before, const QByteArray &after, TextFormat format,
                       const DifferenceVisitor &visit);

} // namespace millrace::authoring
