// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_spec.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/errors/channel_problem.h"

#include <QByteArrayList>

#include <limits>
#include <map>

namespace millrace {

/// An element of a channel file that cannot be honored.
struct SettingProblem
{
    QByteArray path; ///< Below the checked element.
    Diagnostic diagnostic;

    bool isError() const { return diagnostic.type().level == DiagnosticLevel::Fail; }
};

/// Declares the elements that part of a channel file may contain.
///
/// PropertyTree lookups overlook unknown elements and turn malformed values into defaults. check()
/// finds both, so that the code that reads settings can stay simple.
///
/// Paths are separated by slashes, and `*` stands for each item of a list. Declaring a path again
/// replaces its rule. A plain value.
class SettingSchema
{
public:
    /// Declares elements that hold any text.
    SettingSchema &texts(const QByteArrayList &paths);
    /// Declares elements that hold "true" or "false".
    SettingSchema &flags(const QByteArrayList &paths);
    /// Declares elements that hold an integer from 0 to `maximum`.
    SettingSchema &numbers(const QByteArrayList &paths,
                           qint64 maximum = std::numeric_limits<qint32>::max());
    /// Declares an element that holds one of `values`.
    SettingSchema &choice(const QByteArray &path, const QByteArrayList &values,
                          Qt::CaseSensitivity letters = Qt::CaseSensitive);
    /// Declares elements whose content is checked elsewhere or does not affect processing.
    SettingSchema &opaque(const QByteArrayList &paths);
    /// Declares the elements of `specs`. A number or choice may hold any text while `values` hides
    /// it or makes it a template.
    SettingSchema &properties(const std::vector<PropertySpec> &specs, const PropertyTree &values);

    /// Returns the problems below `element`, in document order. An empty value means the default.
    ///
    /// Malformed values and conflicting duplicates are errors. An undeclared element is an error if
    /// it asks for encryption or authentication, and otherwise a warning. Disabled plugins are
    /// accepted. At most 50 problems of each severity are returned.
    std::vector<SettingProblem> check(const PropertyTree &element) const;

private:
    class Checker;
    enum class Form { Group, Text, Number, Choice, Pair, Opaque };
    struct Rule
    {
        Form form = Form::Group;
        qint64 maximum = 0;
        QByteArrayList choices = {};
        Qt::CaseSensitivity letters = Qt::CaseSensitive;
    };

    SettingSchema &declare(const QByteArrayList &paths, const Rule &rule);

    std::map<QByteArray, Rule> m_rules;
};

/// Returns whether `spec`, which is one of `specs`, applies given the values in `properties`.
bool isShown(const PropertySpec &spec, const std::vector<PropertySpec> &specs,
             const PropertyTree &properties);

} // namespace millrace
