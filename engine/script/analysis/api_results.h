// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells what the methods of OIE's own classes and of Log4j return, where that is an object with
/// methods that are not built in. engine/base/jvm/java_members.h does this for other classes.
/// Thread-safe.

#include <QString>

namespace millrace {

/// Returns whether the qualified name is that of one of these classes.
bool isApiClass(const QString &className);
/// Returns the class of a global variable such as `contextFactory`, or an empty string.
QString classOfApiVariable(const QString &name);
/// Returns the class of the result of a method, or an empty string. `owner` is empty if the class
/// of the receiver is not known.
QString apiResultClass(const QString &owner, const QString &method);

} // namespace millrace
