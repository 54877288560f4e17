// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/problem_subject.h"

namespace millrace {

namespace {

struct SubjectPhrase
{
    ProblemSubject::Kind kind;
    const char *before; // The name.
    const char *after;
};

constexpr SubjectPhrase subjectPhrases[] = {
    {ProblemSubject::Kind::Secret, "the secret in \"", "\" is not kept in files"},
    {ProblemSubject::Kind::ConfigurationKey, "the configuration map has no key \"", "\"."},
    {ProblemSubject::Kind::Variable, "nothing in this channel sets the variable \"", "\"."},
    {ProblemSubject::Kind::Library, "the library \"", "\" is not enabled for this channel"},
    {ProblemSubject::Kind::TemplateContext, "the code template \"", "\" lacks the context"},
    {ProblemSubject::Kind::StartingChannel, "Both this channel and \"", "\" start when deployed"},
    {ProblemSubject::Kind::JdbcDriver, "No resource has a JDBC driver for \"", "\"."},
    {ProblemSubject::Kind::WindowsPath, "", " is a Windows path;"},
    {ProblemSubject::Kind::Plugin, "there is no connector named \"", "\"."},
    {ProblemSubject::Kind::Plugin, "The data type \"", "\" is not known"},
    {ProblemSubject::Kind::Plugin, "a step of the kind ", " is not supported"},
    {ProblemSubject::Kind::Plugin, "a rule of the kind ", " is not supported"},
    {ProblemSubject::Kind::Plugin, "its class ", " is not supported"},
    {ProblemSubject::Kind::Plugin, "AMQP 1.0 and loads no ", "."},
};

} // namespace

QString ProblemSubject::phrase() const
{
    for (const SubjectPhrase &each : subjectPhrases) {
        if (each.kind == kind)
            return QLatin1String(each.before) + name + QLatin1String(each.after);
    }
    return {};
}

ProblemSubject subjectOf(const ChannelProblem &problem)
{
    for (const SubjectPhrase &each : subjectPhrases) {
        const QLatin1String before(each.before);
        const qsizetype start = problem.text.indexOf(before);
        const qsizetype nameStart = start + before.size();
        const qsizetype end = start < 0
            ? -1
            : problem.text.indexOf(QLatin1String(each.after), nameStart);
        if (end >= 0)
            return {each.kind, problem.text.mid(nameStart, end - nameStart)};
    }
    return {};
}

bool dependsOnMachine(const ChannelProblem &problem)
{
    using Subject = ProblemSubject::Kind;
    const Subject subject = subjectOf(problem).kind;
    return problem.kind == ProblemKind::Folder || problem.kind == ProblemKind::File
        || problem.kind == ProblemKind::Java || problem.kind == ProblemKind::Pruning
        || subject == Subject::WindowsPath || subject == Subject::JdbcDriver
        || subject == Subject::Secret || subject == Subject::ConfigurationKey
        || subject == Subject::Plugin;
}

bool isSameFact(const ChannelProblem &a, const ChannelProblem &b)
{
    if (a.severity != b.severity || a.cause != b.cause)
        return false;
    if (!a.cause.isEmpty())
        return true;
    if (a.location.isInChannel() || a.location.part != b.location.part
        || a.location.item != b.location.item)
        return false;
    // A script has only one syntax error, but its wording depends on the code around it.
    return a.isError() || (a.location.line == b.location.line && a.text == b.text);
}

bool isWorkspaceWarning(const ChannelProblem &problem)
{
    // The remedy for a template's Java class is a setting of the channel.
    return !problem.isError() && problem.kind != ProblemKind::Java
        && (!problem.location.isInChannel() || problem.kind == ProblemKind::Pruning);
}

} // namespace millrace
