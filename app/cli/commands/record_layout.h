// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <map>

namespace millrace::commands {

/// How recordLines() prints a member of a record.
enum class MemberFormat {
    Plain, ///< With a label made from its key. It is left out if it is empty.
    Hidden, ///< It is only for programs.
    Time, ///< A time in ISO 8601, which becomes a local time.
    Content, ///< An object, of which only the "text" is printed if it has one.
    UserData, ///< Names and values that the user has typed. They are printed as they are.
    Counts, ///< An object with a count for each name. Those that are zero are left out.
    Group, ///< An object that is left out if its "count" is zero.
    OptionalId, ///< It is left out if it is zero.
    ListOrNone, ///< An array that says "none" instead of being left out.
};

/// The formats of those members of a record that are not Plain, by their keys at any depth. It is
/// declared by the command that prints the record.
using RecordLayout = std::map<QString, MemberFormat>;

} // namespace millrace::commands
