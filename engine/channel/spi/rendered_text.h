// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/property_spec.h"

#include <QByteArrayList>

#include <vector>

namespace millrace {

/// The output of a template, with the parts that a sender may have chosen. Everything that a
/// reference inserts counts as message data, except for values of the configuration map. A plain
/// value.
struct RenderedText
{
    /// A half-open range of bytes. It is empty where a reference inserted nothing.
    struct Span
    {
        qsizetype begin = 0;
        qsizetype end = 0;
    };

    QByteArray text;
    std::vector<Span> data = {}; ///< In ascending order.
    /// The distinct references that had no value and were left as text, as they are written.
    QByteArrayList unresolved = {};
    /// The last part that is the built-in `${SYSTIME}`, `${DATE}` or `${COUNT}`, or the time in the
    /// built-in `${originalFilename}`. Empty if there is none.
    Span serial = {};

    /// Returns those of `unresolved` that cannot be meant as text: `${name}` and `$a.call()`, but
    /// not the `$word` of `pa$word`.
    QByteArrayList missingValues() const;

    /// Fails with Invalid if message data acts as syntax of `target`, alone or together with the
    /// text around it. The error does not quote the data. See docs/reference/templates.md for the
    /// rules.
    Result<void> check(TemplateTarget target) const;
    /// Returns whether different message data could have produced `other`.
    bool matches(const QByteArray &other) const;
};

} // namespace millrace
