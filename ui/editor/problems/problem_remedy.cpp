// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/problems/problem_remedy.h"

namespace millrace::ui {

ProblemRemedy ProblemRemedy::of(const ChannelProblem &problem)
{
    const QStringList &arguments = problem.diagnostic.arguments;
    const ProblemLocation &location = problem.location;
    if (problem.is("outdated-table"_code))
        return {Kind::UpdateTable, tr("Update the table")};
    if (problem.is("unchecked-header/unrecorded"_code))
        return {Kind::RecordHeader, tr("Set the expected header…")};

    // In a script, a message template or SQL, which have lines, a variable is more likely
    // misspelled than a missing key. An empty key would then only hide the mistake.
    const bool isInSetting = location.part == ProblemPart::Properties && location.line == 0;
    if (problem.is("missing-configuration-key"_code)
        || (problem.is("undefined-map-variable/any-map"_code) && isInSetting))
        return {Kind::AddKey, tr("Add key"), arguments.value(0)};

    if (problem.is("windows-path"_code) || problem.is("unmapped-path"_code)
        || problem.is("unreadable-resource/windows-path"_code))
        return {Kind::MapPaths, tr("Map Windows paths")};
    if (problem.is("missing-java-class/jar"_code) || problem.is("missing-java-class/dcm4che"_code))
        return {Kind::AddLibrary, tr("Add JAR files…")};
    if (problem.is("missing-java-class/driver-jar"_code) || problem.is("missing-jdbc-driver"_code))
        return {Kind::AddDriver, tr("Add the driver…")};
    if (problem.is("needs-consent"_code))
        return {Kind::Deploy, tr("Allow and deploy…")};
    if (problem.is("library-not-enabled"_code))
        return {Kind::ChooseLibraries, tr("Choose libraries")};
    if (problem.is("missing-template-context"_code))
        return {Kind::OpenTemplate, tr("Choose contexts"), arguments.value(1)};

    if (problem.is("missing-secret"_code))
        return {Kind::OpenLocation, tr("Enter secret")};
    if (problem.is("source-queue-needed"_code))
        return {Kind::OpenLocation, tr("Set source queue")};
    if (location.line > 0 && location.field.isEmpty()) // With a field, it is the row of a table.
        return {Kind::OpenLocation, tr("Open line %1").arg(location.line)};
    return {Kind::OpenLocation, tr("Open")};
}

} // namespace millrace::ui
