// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/problems/problem_remedy.h"

#include "engine/authoring/mapping/table_problems.h"
#include "engine/model/problem_subject.h"

namespace millrace::ui {

ProblemRemedy ProblemRemedy::of(const ChannelProblem &problem)
{
    using Subject = ProblemSubject::Kind;
    const ProblemSubject subject = subjectOf(problem);
    const ProblemLocation &location = problem.location;
    if (location.field == authoring::mapping::outdatedTableField)
        return {Kind::UpdateTable, tr("Update the table")};
    if (location.field == authoring::mapping::uncheckedHeaderField)
        return {Kind::RecordHeader, tr("Record the header…")};

    // In a script, a message template or SQL, which have lines, a variable is more likely
    // misspelled than a missing key. An empty key would then only hide the mistake.
    const bool isInSetting = location.part == ProblemPart::Properties && location.line == 0;
    if (subject.kind == Subject::ConfigurationKey
        || (subject.kind == Subject::Variable && isInSetting))
        return {Kind::AddKey, tr("Add key"), subject.name};

    switch (subject.kind) {
    case Subject::WindowsPath: return {Kind::MapPaths, tr("Map Windows paths")};
    case Subject::Library: return {Kind::ChooseLibraries, tr("Choose libraries")};
    case Subject::TemplateContext: return {Kind::OpenTemplate, tr("Choose contexts"), subject.name};
    case Subject::Secret: return {Kind::OpenLocation, tr("Enter secret")};
    default: break;
    }

    if (problem.kind == ProblemKind::Response && location.field.endsWith("/respondAfterProcessing"))
        return {Kind::OpenLocation, tr("Set source queue")};
    if (location.line > 0 && location.field.isEmpty()) // With a field, it is the row of a table.
        return {Kind::OpenLocation, tr("Open line %1").arg(location.line)};
    return {Kind::OpenLocation, tr("Open")};
}

} // namespace millrace::ui
