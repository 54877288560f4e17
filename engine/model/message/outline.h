// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>
#include <QString>

#include <optional>
#include <vector>

namespace millrace {

/// The address of an HL7 v2 value, such as PID[1]-3[2].1.1. All numbers count from 1. A field
/// without components is its own first component, and likewise for subcomponents.
struct FieldPath
{
    QString segment;
    int occurrence = 1; ///< Among the segments with this name.
    int field = 0;
    int repetition = 1;
    int component = 1;
    int subcomponent = 1;

    bool operator==(const FieldPath &) const = default;
};

size_t qHash(const FieldPath &path, size_t seed = 0);

/// The location of an HL7 v2 value that has no further parts. The ranges are half-open.
struct FieldRange
{
    FieldPath path;
    int start = 0;
    int end = 0;
    int outerStart = 0; ///< Includes the tags in XML; otherwise equal to `start`.
    int outerEnd = 0;
    bool hasComponents = false; ///< Whether the enclosing field is divided.
    bool hasSubcomponents = false; ///< Whether the enclosing component is divided.

    /// Returns a name such as "PID-5.1", "OBX[2]-5" or "PID-3[2].4.1".
    QString name() const;
};

/// An XML attribute or namespace declaration.
struct OutlineAttribute
{
    QString name; ///< Includes the prefix.
    QString value;
};

/// A part of a message, such as an XML element, a JSON value, a segment or a column.
struct OutlineNode
{
    QString name; ///< Empty for the items of an array.
    QString value; ///< Decoded, except that JSON names and strings keep their escapes.
    int parent = -1; ///< An index of Outline::nodes; -1 for the root.
    int start = 0;
    int end = 0; ///< Exclusive.
    bool isArray = false; ///< JSON only.
    bool hasNamespace = false; ///< XML only.
    std::vector<OutlineAttribute> attributes;
};

/// The structure of a message, with the byte range of each part. Malformed content gives the parts
/// that could be recognized. A plain value, usable from any thread.
struct Outline
{
    /// The tree in document order. The first node is the root and represents the whole content.
    std::vector<OutlineNode> nodes = std::vector<OutlineNode>(1);
    /// Used instead of `nodes` for HL7 v2, whose paths imply the tree. In document order.
    std::vector<FieldRange> fields;
    /// Whether nodes were omitted because there are too many or they are nested too deeply.
    bool isTruncated = false;
    /// The first error found. An outline is not a full validation.
    std::optional<Error> error;
};

/// Whether a data type reads the content or wrote it. Each direction has its own delimiters.
enum class ContentDirection { Inbound, Outbound };

} // namespace millrace
