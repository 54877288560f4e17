// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace millrace {

/// The user's Java libraries that a channel sees, in addition to the JDK and the installed
/// libraries of java_installation.h. A plain value.
struct ClassPath
{
    /// Which wins if both the user's files and an installed library have a class.
    enum class Order { OwnFirst, ParentFirst };

    QStringList files = {}; ///< Absolute paths of JAR files and of folders with classes.
    Order order = Order::OwnFirst;

    bool operator==(const ClassPath &) const = default;
};

} // namespace millrace
