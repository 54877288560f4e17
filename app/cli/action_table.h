// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the commands of the form `millrace COMMAND ACTION [ARGUMENT...]` share. The control server
/// runs their actions, or the command does when it opens the workspace itself.

#include "engine/base/literals.h"
#include "engine/base/result.h"

#include <QJsonObject>
#include <QMap>
#include <QStringList>

#include <vector>

namespace millrace {

/// What an action needs besides its arguments.
enum class ActionNeeds {
    Nothing,
    ReadAccess, ///< It changes nothing, and so need not lock the workspace.
    RunningEngine,
    Input, ///< The content of the file that its last argument names.
    OutputFile, ///< Its last argument as an absolute path, and read access.
};

/// An object, an array of objects, a string with content in Base64, or null.
using ActionAnswer = Result<QJsonValue>;

/// Reads the arguments of an action in order, and remembers the first error.
class ActionArguments
{
public:
    /// Takes "arguments", which begin with the action's name, and "content" from a control request.
    explicit ActionArguments(const QJsonObject &request);
    static QStringList of(const QJsonObject &request);

    bool hasMore() const { return !m_arguments.isEmpty(); }
    QString peek() const { return m_arguments.value(0); }
    QString text() { return hasMore() ? m_arguments.takeFirst() : QString(); }
    qint64 number();
    qint64 toNumber(const QString &given);
    /// Returns the index of the next argument in `names`.
    int choice(const QStringList &names);
    /// Reads all remaining arguments as NAME=VALUE.
    QMap<QString, QString> assignments();

    /// Returns a default value for an error, which it remembers.
    template<typename T>
    T valueOf(const Result<T> &result)
    {
        if (!result)
            fail(result.error());
        return result ? *result : T();
    }
    void fail(const Error &error) { m_error = m_error.value_or(error); }
    void refuse(const QString &expected, const QString &given);

    /// Calls a service and waits for it, unless there has been an error.
    template<typename Service, typename Method, typename... Arguments>
    auto await(Service &service, Method method, const Arguments &...arguments) const
    {
        return m_error ? *m_error : (service.*method)(arguments...).result();
    }

    const QByteArray input;

private:
    QStringList m_arguments;
    std::optional<Error> m_error;
};

/// The actions of one command. `Call` derives from ActionArguments. Immutable.
template<typename Call>
struct ActionTable
{
    struct Action
    {
        const char *usage; ///< Optional arguments are in brackets. Repeatable ones end with dots.
        const char *help;
        ActionNeeds needs;
        ActionAnswer (*run)(Call &);
    };

    /// Returns one line for each action, with its arguments and purpose.
    QStringList help() const
    {
        QStringList lines;
        for (const Action &action : actions)
            lines << QString::fromLatin1(action.usage).leftJustified(39)
                    + QLatin1String(action.help);
        return lines;
    }
    /// Checks the name of an action and the number of its arguments. Fails with Invalid.
    Result<ActionNeeds> check(const QStringList &arguments) const
    {
        const Result<const Action *> action = find(arguments);
        return action ? Result<ActionNeeds>((*action)->needs) : action.error();
    }
    /// Answers a control request, and blocks until then.
    template<typename Service>
    ActionAnswer answer(Service &service, const QJsonObject &request) const
    {
        ASSIGN_OR_RETURN(const Action *const action, find(ActionArguments::of(request)));
        Call call(service, request);
        return action->run(call);
    }
    Result<const Action *> find(const QStringList &arguments) const
    {
        for (const Action &action : actions) {
            const QString usage = QString::fromLatin1(action.usage);
            const QStringList words = usage.split(u' ');
            if (words.front() != arguments.value(0))
                continue;
            if (arguments.size() < words.size() - usage.count(u'[')
                || (arguments.size() > words.size() && !usage.contains(u"...")))
                return Error{ErrorCode::Invalid, u"usage: millrace %1 %2"_s.arg(command, usage)};
            return &action;
        }
        return Error{
            ErrorCode::Invalid,
            u"%1 has no action \"%2\"; see millrace help %1"_s.arg(command, arguments.value(0))};
    }

    QString command;
    std::vector<Action> actions;
};

} // namespace millrace
