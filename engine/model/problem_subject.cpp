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
        || subject == Subject::Secret || subject == Subject::ConfigurationKey;
}

} // namespace millrace
