// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the commands of the form `millrace COMMAND ACTION [ARGUMENT...]` share.

#include "app/cli/commands/engine_access.h"
#include "app/cli/output/console.h"
#include "engine/base/literals.h"
#include "engine/base/result.h"

#include <QJsonObject>
#include <QMap>
#include <QStringList>

#include <vector>

namespace millrace::commands {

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
    /// Takes the arguments after the name of the action, and the content for ActionNeeds::Input.
    ActionArguments(QStringList arguments, QByteArray content);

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
        return m_error ? *m_error : awaitResult((service.*method)(arguments...));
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
        /// Confirms a change on a terminal. Any "%1" becomes the first argument.
        const char *success = nullptr;
    };

    /// Returns the actions with their arguments and purposes, for the help of the command.
    std::string help() const
    {
        QStringList lines;
        for (const Action &action : actions)
            lines << QString::fromLatin1(action.usage).leftJustified(39)
                    + QLatin1String(action.help);
        return "Actions:\n  " + lines.join(u"\n  "_s).toStdString();
    }
    /// Runs the action that `line` names, and prints its answer.
    Result<ExitCode> run(const CommandLine &line, EngineAccess &engine) const
    {
        const auto action = find(line.files);
        if (!action)
            return misused(action.error());
        const ActionNeeds needs = (*action)->needs;
        QStringList arguments = line.files.mid(1);
        QByteArray input;
        if (needs == ActionNeeds::Input) {
            ASSIGN_OR_RETURN(input, readInput(arguments.back()));
        } else if (needs == ActionNeeds::OutputFile) {
            ASSIGN_OR_RETURN(arguments.back(), enginePath(line, arguments.back()));
        }
        Need need = needs == ActionNeeds::RunningEngine ? Need::RunningEngine : Need::Write;
        if (needs == ActionNeeds::ReadAccess || needs == ActionNeeds::OutputFile)
            need = Need::Inspect;
        // What is read from a file may refer to the rest of the configuration.
        const rpc::Subscription subscription = needs == ActionNeeds::Input
            ? rpc::Subscription::Everything
            : rpc::Subscription::Status;
        ASSIGN_OR_RETURN(const EngineServices services, engine.open(need, subscription));
        const ActionAnswer answer = retryOnConflict([&] {
            Call call(services, ActionArguments(arguments, input));
            return (*action)->run(call);
        });
        if (answer && (*action)->success)
            printSuccess(
                QString::fromLatin1((*action)->success).replace(u"%1"_s, arguments.value(0)));
        return printAnswer(line, answer, layout);
    }
    /// Checks the name of an action and the number of its arguments. Fails with Invalid.
    Result<const Action *> find(const QStringList &arguments) const
    {
        QStringList names;
        for (const Action &action : actions) {
            const QString usage = QString::fromLatin1(action.usage);
            const QStringList words = usage.split(u' ');
            names << words.front();
            if (words.front() != arguments.value(0))
                continue;
            if (arguments.size() < words.size() - usage.count(u'[')
                || (arguments.size() > words.size() && !usage.contains(u"...")))
                return Error{ErrorCode::Invalid, u"usage: millrace %1 %2"_s.arg(command, usage)};
            return &action;
        }
        const QString suggestion = suggestionFor(arguments.value(0), names);
        return Error{ErrorCode::Invalid,
                     u"%1 has no action \"%2\"%3"_s.arg(command, arguments.value(0), suggestion)};
    }

    QString command;
    std::vector<Action> actions;
    RecordLayout layout = {}; ///< For the answers that are not printed as tables.
};

} // namespace millrace::commands
