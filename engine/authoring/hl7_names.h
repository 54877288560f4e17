// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <vector>

namespace millrace {

/// The standard's definition of a field, component or subcomponent. It is empty for anything that
/// the standard does not define, such as Z segments.
struct Hl7Element
{
    QString name; ///< For example "Patient Name".
    QString dataType; ///< For example "XPN".
    QString inType; ///< The enclosing data type; empty for fields.
    int table = 0; ///< The number of the HL7 value table, or 0.
    /// HL7 optionality codes. B means kept for backward compatibility.
    enum class Use : char { Optional = 'O', Required = 'R', Conditional = 'C', Withdrawn = 'B' };
    Use use = Use::Optional;
    bool repeats = false; ///< Whether a field may occur more than once.

    bool isEmpty() const { return name.isEmpty(); }
    /// Returns text such as "Patient Name · XPN".
    QString text() const;
    /// Returns text such as "Administrative Sex · IS, optional, table 0001".
    QString description() const;
};

/// Looks up the names of HL7 v2 segments, fields, components and data types in one version from 2.1
/// to 2.8. Names are not translated, and unknown items give empty results.
///
/// The table is loaded from resources/hl7/names.txt on first use. Cheap to copy and thread-safe.
class Hl7Names
{
public:
    /// Uses `version` as written in MSH-12. An unknown version selects the next older one, and an
    /// empty or unreadable one selects 2.5.1.
    explicit Hl7Names(const QString &version = {});
    /// Uses the version that the start of a message declares, in ER7 or XML.
    static Hl7Names ofMessage(QStringView text);

    /// Returns the names of each version, the oldest first.
    static std::vector<Hl7Names> allVersions();

    /// Returns whether any version of the standard has this segment.
    static bool isStandardSegment(const QString &segment);

    /// Returns the version actually used.
    QString version() const;
    /// Returns a segment's name, such as "Patient Identification" for "PID".
    QString segment(const QString &segment) const;
    /// Returns a definition. Numbers count from 1; 0 selects the whole field or component.
    /// `valueType` is the type of a variable field, as OBX-2 gives it for OBX-5. The first
    /// component of a primitive type is the field itself.
    Hl7Element element(const QString &segment, int field, int component = 0, int subcomponent = 0,
                       const QString &valueType = {}) const;
    /// Returns a name that is clear without its field beside it: "Receiving Facility" for MSH-6.1,
    /// which the standard calls "Namespace ID" like many others.
    QString label(const QString &segment, int field, int component = 0, int subcomponent = 0) const;

private:
    qsizetype m_version; ///< An index into the table of versions.
};

} // namespace millrace
