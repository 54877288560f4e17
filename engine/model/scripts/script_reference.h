// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Plain values that describe the scripting API and syntax errors to script editors.

#include "engine/model/config/code_template.h"

#include <QString>

#include <vector>

namespace millrace {

/// A global variable or function that scripts can use.
struct ScriptName
{
    QString group; ///< The heading in the reference, such as "Maps".
    QString name; ///< For example "DateUtil.formatDate" or "msg".
    QString signature; ///< For example "(pattern, date)". Empty for a variable.
    std::vector<CodeContext> contexts;
    QString text; ///< A one-line description.
    /// The ScriptMember::type of a variable. If empty, its members are the names that have `name`
    /// as their prefix.
    QString type;
};

/// A method or property of a type that scripts can use.
struct ScriptMember
{
    QString type; ///< For example "Map" or "XML".
    QString name;
    QString signature; ///< For example "(key, value)". Empty for a property.
    QString text; ///< A one-line description.
};

/// A syntax error in a script.
struct ScriptProblem
{
    int line = 1; ///< Counted from 1.
    int column = 0; ///< In characters, from 1. Zero if unknown.
    QString text; ///< For example "expecting ')'".
};

} // namespace millrace
