// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/property_spec.h"

#include <QByteArrayList>

#include <functional>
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
    /// The names at the start of those of `unresolved` that exist, as the `date` of `$date.typo`.
    QByteArrayList existingNames = {};

    /// Returns those of `unresolved` that cannot be meant as text: `${name}` and `$a.call()`, but
    /// not the `$word` of `pa$word`.
    QByteArrayList missingValues() const;
    /// Returns those of `unresolved` that are in `text` in place of a value: `${name}`, and a
    /// `$name` that exists or is one of `variables`. Any other, such as the `$ref` of JSON, is
    /// text.
    QByteArrayList unsetVariables(const QByteArrayList &variables) const;
    /// Replaces each value of `data` with the result of `change`, and moves the spans.
    void changeValues(const std::function<QByteArray(Span)> &change);

    /// Fails with Invalid if message data acts as syntax of `target`, alone or together with the
    /// text around it. The error does not quote the data. See docs/reference/templates.md for the
    /// rules.
    Result<void> check(TemplateTarget target) const;
    /// Returns whether different message data could have produced `other`.
    bool matches(const QByteArray &other) const;
};

/// Returns the `name` of a reference that is written as `$name.member`, or nothing for `${name}`.
QByteArray nameOfBareReference(const QByteArray &written);

} // namespace millrace
