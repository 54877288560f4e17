// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Separates the shape of an example message from its values, which as a template it would send
/// with every message. Reentrant; nothing can fail.

#include "engine/authoring/content/outline.h"
#include "engine/authoring/mapping/table.h"

namespace millrace::authoring {

/// A value of an example.
struct TemplateValue
{
    QString name; ///< Such as "PID-7" or "$.name[0].family".
    QString text;
    bool isKept = false; ///< At first, only for the message type, the version and the routing.
    int start = 0; ///< In bytes, like `end`.
    int end = 0;
    QByteArray blank = {}; ///< What stands in its place unless it is kept.
    /// Set for a number or Boolean of JSON. Its blank keeps that type, so a row must clear it.
    mapping::Path typedField = {};
};

/// Returns the values of an example in HL7 v2, X12, XML or JSON, in their order. Delimiters,
/// namespaces and the envelope of X12 are part of the shape. Other content has no values.
std::vector<TemplateValue> templateValues(const QByteArray &example, const TextFormat &format);

/// Returns `example` with only those of its `values` that are kept.
QByteArray withKeptValues(QByteArray example, const std::vector<TemplateValue> &values);

} // namespace millrace::authoring
