// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>

#include <map>
#include <vector>

namespace millrace {

/// An HL7 data type, or a segment, whose parts are its fields. A primitive type has no parts.
struct Hl7Type
{
    /// Returns the type of part `number`, which starts at 1, or null if it varies or is undefined.
    const Hl7Type *part(qsizetype number) const
    {
        return number <= qsizetype(parts.size()) ? parts[size_t(number - 1)] : nullptr;
    }

    QByteArray name;
    std::vector<const Hl7Type *> parts;
};

/// A message structure, or a group or segment in one. A segment has no children.
struct Hl7Structure
{
    bool isGroup() const { return !children.empty(); }
    /// Returns whether this is `segment` or a group that can begin with it.
    bool canStartWith(QByteArrayView segment) const;
    /// Returns whether this is `segment` or a group that has it at any depth.
    bool contains(QByteArrayView segment) const;

    QByteArray name; ///< The name of its XML element, such as "PID" or "ORU_R01.PATIENT".
    bool isRequired = true;
    bool repeats = false;
    bool isChoice = false; ///< Whether it excludes the other choices in its group.
    std::vector<Hl7Structure> children;
};

/// The definitions of one version of HL7 v2. Lookups return null for an unknown name. Immutable and
/// thread-safe.
class Hl7Definitions
{
public:
    /// Returns the definitions of `version`, such as "2.5.1". They are loaded on first use.
    static const Hl7Definitions *of(QByteArrayView version);

    explicit Hl7Definitions(QByteArrayView version);
    Q_DISABLE_COPY_MOVE(Hl7Definitions)

    const QByteArray &version() const { return m_version; }
    const Hl7Type *type(QByteArrayView name) const;
    const Hl7Type *segment(QByteArrayView name) const;
    const Hl7Structure *structure(QByteArrayView name) const;
    /// Returns the structure that messages of a type and event, such as "ADT_A04", have.
    const Hl7Structure *structureOfEvent(QByteArrayView event) const;
    /// Returns the names of all structures and events, in no order.
    QList<QByteArray> messageNames() const;

private:
    template<typename T>
    using ByName = std::map<QByteArrayView, T>; // The keys point into the built-in table.

    QByteArray m_version;
    ByName<Hl7Type> m_types;
    ByName<Hl7Type> m_segments;
    ByName<Hl7Structure> m_structures;
    ByName<QByteArrayView> m_events;
};

} // namespace millrace
