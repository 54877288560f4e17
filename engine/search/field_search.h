// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Searches for values by their path. The paths are described in docs/reference/searching.md.

#include "engine/model/message_query.h"
#include "engine/model/outline.h"

#include <QRegularExpression>

namespace millrace {

/// Selects the values at a path such as "PID-5.1", "/Patient/id/@value" or "$.name[0].family". A
/// repeating part without an index stands for all of its repetitions. Immutable and thread-safe.
class FieldSelector
{
public:
    /// The kind of content that a path applies to. Hl7 covers ER7 and its XML form.
    enum class Syntax { Hl7, Xml, Json };
    /// A selected value with its half-open byte range.
    struct Selected
    {
        QString value;
        int start = 0;
        int end = 0;
    };

    /// Returns the length of the path that `text` starts with, or 0 if there is none.
    static qsizetype pathLength(const QString &text);
    /// Fails with Invalid unless all of `path` is a path.
    static Result<FieldSelector> parse(const QString &path);

    Syntax syntax() const { return m_syntax; }
    /// Returns the values in `content`, given its outline in syntax(). An HL7 value that has parts
    /// is selected with its first part, its first two parts and so on, joined by `^` and `&`.
    std::vector<Selected> select(QByteArrayView content, const Outline &outline) const;

private:
    struct Step
    {
        QString name; ///< "*" for any, and empty for an array item.
        int position = 0; ///< Among the siblings of that name, from 1; 0 for any.
    };

    std::vector<Selected> selectFields(QByteArrayView content, const Outline &outline) const;
    std::vector<Selected> selectNodes(const Outline &outline) const;

    Syntax m_syntax = Syntax::Hl7;
    FieldPath m_field; ///< Numbers that are not given are 0.
    std::vector<Step> m_steps;
    bool m_startsAnywhere = false;
    QString m_attribute;
};

/// Returns each value that `selector` selects once, with all of its parts.
QStringList wholeValuesOf(const FieldSelector &selector, const QByteArray &content,
                          const Outline &outline);
/// Decodes a JSON name or string of an Outline.
QString withoutJsonEscapes(const QString &text);
/// Returns the expression that the values of a condition with a field must match.
QRegularExpression fieldValuePattern(const ContentCondition &condition);
/// Returns the contents that a search by field reads.
std::vector<ContentType> fieldContentTypes();

} // namespace millrace
