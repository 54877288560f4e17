// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The resources, data types and required value sets of FHIR R4 (4.0.1), as they appear in JSON.
/// The tables are read on first use and never change. The functions are thread-safe.

#include <QRegularExpression>
#include <QStringList>

#include <vector>

namespace millrace::fhir {

/// A code together with the URI of its code system.
struct Coding
{
    QString system;
    QString code;

    bool operator==(const Coding &) const = default;
};

/// A member of a JSON object. A choice such as `value[x]` has one Element for each of its types.
struct Element
{
    QString name; ///< For example "valueQuantity".
    QString type; ///< For findType(). That of a nested element is its path: "Patient.contact".
    QString choice; ///< For example "value[x]"; empty if the element is not part of a choice.
    bool isRequired = false; ///< For a choice, one of its elements is.
    bool repeats = false;
    /// The required value set. Empty if there is none, or if it cannot be listed, like MIME types.
    std::vector<Coding> codes;
};

/// A resource, a data type, or an element with children of its own.
struct Type
{
    /// Abstract resources count as Complex.
    enum class Kind { Primitive, Complex, Resource };

    QString name;
    Kind kind = Kind::Complex;
    QRegularExpression format; ///< For a Primitive, matches the whole text of a valid value.
    std::vector<Element> elements; ///< In the order of the standard, inherited ones first.

    /// Returns the element with this name in JSON, or null.
    const Element *element(QStringView jsonName) const;
};

/// Returns the type with this name, or null.
const Type *findType(const QString &name);
/// Returns the resource with this name, or null.
const Type *findResource(const QString &name);
/// Returns the names of all resources, sorted.
QStringList resourceNames();

} // namespace millrace::fhir
