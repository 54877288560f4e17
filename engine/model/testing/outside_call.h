// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The calls with which scripts reach outside their channel, and their answers. All types are plain
/// values, and no function can fail. See docs/reference/testing.md.

#include "engine/model/values/value.h"

#include <QStringList>

#include <optional>

namespace millrace {

/// Stands for any text in a recorded call.
inline constexpr char anyText[] = "{{any}}";

/// The element of Sent content that lists the calls of a destination's script to simulated
/// endpoints. Only an isolated workspace stores it.
inline constexpr char simulatedCallsKey[] = "simulatedCalls";

/// Returns whether `text` equals `pattern`, in which anyText and credentialMask stand for any text.
bool matchesPattern(const QByteArray &pattern, const QByteArray &text);

/// What a script asks for, or wants to have done.
struct OutsideCall
{
    enum class Kind {
        // These have answers.
        Query,
        Update,
        Http,
        Read,
        Exists,
        List,
        Route,
        // These have none.
        Write,
        Append,
        MakeFolder,
        Delete,
        Move,
        Copy,
        Touch,
        Rollback,
        Mail,
        Publish,
        Control, ///< A ChannelUtil method that changes a channel. It must stay the last.
    };

    Kind kind = Kind::Query;
    /// The SQL statement, the HTTP method and URL, the path as the script has it, or the channel.
    QString target;
    /// The result of parametersText(), or the body or message. If it is unset in a recording, any
    /// content matches.
    std::optional<QByteArray> content = {};
    QStringList headers = {}; ///< The lines of the HTTP headers that have data from the message.

    /// Returns the kind and the target, such as "append /var/log/audit.log".
    QString name() const;
    /// Returns whether the call is meant to change something.
    bool isWrite() const;
    /// Returns whether this recorded call answers `actual`. The layout of SQL does not count.
    bool matches(const OutsideCall &actual) const;
    /// Returns name() and an excerpt of the content. If there is an `other` call, the excerpt shows
    /// where the two begin to differ.
    QString description(const OutsideCall *other = nullptr) const;

    bool operator==(const OutsideCall &) const = default;
};

/// Returns the word for `kind` in files and lists, such as "query".
QString callKindName(OutsideCall::Kind kind);
/// Returns the kind of the call whose OutsideCall::name() is `name`, or nothing if it has none.
std::optional<OutsideCall::Kind> callKindOfName(const QString &name);

/// Returns the parameters of an SQL statement as a JSON array of texts and nulls. They have no
/// types, so that a recording that is written by hand matches both 5 and "5".
QByteArray parametersText(const ValueList &parameters);

/// The answer to an OutsideCall. Each kind of call uses only some of the members.
struct CallAnswer
{
    /// Why the call failed. For files it is the name of an errno value, such as "ENOENT". For Route
    /// it is the error of the response.
    QString error = {};
    QString exception = {}; ///< Http: the Java class that reports `error`.
    /// Http: such as "200 OK". Exists: "file", "folder" or "none". Route: such as "SENT", or "none"
    /// if there is no response.
    QString status = {};
    QString statusMessage = {}; ///< Route.
    QByteArray body = {}; ///< Http, Read and Route.
    QStringList lines = {}; ///< Http: the headers. List: the names.
    QStringList columns = {}; ///< Query, and Update if it returns generated keys.
    std::vector<ValueList> rows = {};
    qint64 count = 0; ///< Update: the changed rows. Exists: the size in bytes.
    Timestamp modified = 0; ///< Exists.
};

} // namespace millrace
