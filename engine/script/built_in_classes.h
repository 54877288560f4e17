// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Returns whether scripts can use a Java class without a JVM. `name` is qualified, and may end
/// with a nested class, a static member or, for a built-in class, ".new". Thread-safe. The first
/// call for a name that javaClassNames() lacks loads the built-in classes, which takes a fraction
/// of a second; it runs no code of the user.
bool isBuiltInJavaClass(const QString &name);

} // namespace millrace
