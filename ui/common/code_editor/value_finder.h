// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells completion what an expression refers to, without running anything. It follows variables
/// to the expressions that they were given, and otherwise uses their values in the last preview.
/// The script may be incomplete. Thread-safe; nothing can fail.

#include "engine/model/testing/preview.h"

namespace millrace::ui {

/// The value that a preview has assigned to a variable.
struct PreviewedVariable
{
    QString name;
    int line = 0; ///< Of the assignment, from 1. Zero if that is in another script.
    std::vector<ValuePart> parts;
};

/// What is known about the value of an expression. All members are empty if nothing is.
struct FoundValue
{
    /// If it is a part of `msg` or `tmp`: that variable, followed by the names that lead to it.
    QStringList messagePath = {};
    /// Otherwise its ScriptMember::type, or plainObjectType.
    QString type = {};
    QStringList members = {}; ///< The names of its properties or child elements.
};

/// The FoundValue::type of an object that has only the members that a script gave it.
inline constexpr QStringView plainObjectType = u"object";

/// Describes `expression`, which follows the text `script`.
FoundValue findValue(const QString &expression, const QString &script,
                     const std::vector<PreviewedVariable> &previewed);

} // namespace millrace::ui
