// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads, writes and matches the path of a field, which is its name in all data types. The paths
/// are described in docs/reference/searching.md.

#include "engine/model/message/outline.h"
#include "engine/model/queries/message_query.h"

#include <QRegularExpression>

#include <memory>

namespace millrace {

/// Selects the values at a path such as "PID-5.1", "/Patient/id/@value" or "$.name[0].family". A
/// repeating part without an index stands for all of its repetitions. Immutable and thread-safe.
class FieldSelector
{
public:
    /// The form of a path. Hl7 covers ER7, EDI and their XML forms. Xml covers delimited text and
    /// NCPDP too, whose paths start with "//" because only their XML forms have a root element.
    enum class Syntax { Hl7, Xml, Json };
    /// The position of a part that is written with `[*]`. One without an index has the position 0.
    static constexpr int anyPosition = -1;
    /// A step of an XML or JSON path.
    struct Step
    {
        QString name; ///< "*" for any, and empty for an array item.
        int position = 0; ///< Among the siblings of that name, from 1.

        bool operator==(const Step &) const = default;
    };
    /// A selected value with its half-open byte range.
    struct Selected
    {
        QString value;
        int start = 0;
        int end = 0;
    };

    /// Returns the length of the path that `text` starts with, or 0 if there is none.
    static qsizetype pathLength(const QString &text);
    /// Fails with Invalid unless all of `path` is a path. It may end with a qualifier, as in
    /// "OBX-5 where OBX-3.1 is 718-7".
    static Result<FieldSelector> parse(const QString &path);

    Syntax syntax() const { return m_syntax; }
    /// Only for Syntax::Hl7. Numbers that are not given are 0.
    const FieldPath &field() const { return m_field; }
    const std::vector<Step> &steps() const { return m_steps; }
    const QString &attribute() const { return m_attribute; }
    bool hasQualifier() const { return m_key != nullptr; }
    /// Only for Syntax::Hl7. Returns the numbers of the fields that select() reads.
    std::vector<int> fieldNumbers() const;
    /// Returns the path in its usual spelling, which parse() accepts.
    QString toString() const;

    /// Returns whether the value at `other` is at this path or below it. Here, a missing index
    /// means the first item, except in the last step. A qualifier is ignored.
    bool covers(const FieldSelector &other) const;
    /// Returns the values in `content`, given its outline in syntax(). An HL7 value that has parts
    /// is selected with its first part, its first two parts and so on, joined by `^` and `&`.
    std::vector<Selected> select(QByteArrayView content, const Outline &outline) const;

private:
    static FieldSelector fromMatch(const QRegularExpressionMatch &match);
    bool coversFrom(const FieldSelector &other, size_t start) const;
    std::vector<bool> reachedNodes(const Outline &outline, size_t stepCount) const;
    std::vector<Selected> selectQualified(QByteArrayView content, const Outline &outline) const;

    std::vector<Selected> selectFields(QByteArrayView content, const Outline &outline) const;
    std::vector<Selected> selectNodes(const Outline &outline) const;

    Syntax m_syntax = Syntax::Hl7;
    FieldPath m_field;
    std::vector<Step> m_steps;
    bool m_startsAnywhere = false;
    QString m_attribute;
    std::shared_ptr<const FieldSelector> m_key; ///< The qualifier's field, or null.
    QString m_keyValue;
};

/// Returns the path of a member of the JSON object at `parent`. `name` keeps its escapes.
QString jsonMemberPath(const QString &parent, const QString &name);
/// Returns a path such as "OBX-5 where OBX-3.1 is 718-7".
QString qualifiedPath(const QString &path, const QString &key, const QString &value);
/// Returns `text` in its usual spelling if it is a path, and otherwise unchanged.
QString normalizedPath(const QString &text);

/// Returns an XML or JSON path with slashes and without its root, as in "name[1]/family". Versions
/// up to 1.3 used this form in ignore rules and columns. Any other text is unchanged.
QString slashedPath(const QString &path);
/// Likewise for EDI: "NM1[2]-3" becomes "NM1[2]/NM1.03".
QString slashedEdiPath(const QString &path);
/// Returns whether a word of a search compares a path that lacks its root, such as a slashedPath().
bool comparesRootlessPath(const QString &word);

/// Returns each value that `selector` selects once, with all of its parts.
QStringList wholeValuesOf(const FieldSelector &selector, const QByteArray &content,
                          const Outline &outline);
/// Returns the value at `range` of an Outline, without the escapes of XML.
QString hl7ValueAt(QByteArrayView content, const FieldRange &range);
/// Decodes a JSON name or string of an Outline.
QString withoutJsonEscapes(const QString &text);
/// Returns the expression that the values of a condition with a field must match.
QRegularExpression fieldValuePattern(const ContentCondition &condition);
/// Returns the data types of the contents of `channel`, without those that scripts see.
std::vector<StageFormat> stageFormatsOf(const ChannelConfig &channel);
/// Returns the contents that a search by field reads.
std::vector<ContentType> fieldContentTypes();

} // namespace millrace
