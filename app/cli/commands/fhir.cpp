// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/commands.h"
#include "app/cli/output/console.h"
#include "app/cli/output/test_report.h"
#include "engine/base/literals.h"
#include "engine/datatype/fhir/validator.h"

namespace millrace::commands {

namespace {

ExitCode validateFhir(const CommandLine &line)
{
    ExitCode code = ExitCode::Done;
    for (const QString &file : line.files) {
        const Result<QByteArray> content = readInput(file);
        if (!content) {
            code = failed(content.error());
            continue;
        }
        const std::vector<fhir::Problem> problems = fhir::validate(*content);
        for (const fhir::Problem &problem : problems)
            printText(printable(u"%1: %2"_s.arg(file, problem.sentence())));
        if (problems.empty())
            printText(
                u"%1: valid; profiles, terminology and the resources' own rules were not checked"_s
                    .arg(file));
        else
            code = ExitCode::Failed;
    }
    return code;
}

} // namespace

void addFhirCommands(CommandList &list)
{
    list.add(Topic::Test, "validate-fhir", validateFhir, "Check FHIR R4 resources in JSON files",
             fileList)
        .footer(
            "Checks structure, cardinality, choice types, formats, required value sets, and the\n"
            "invariants of the data types and of Bundle. Exits with 1 if a file is invalid.")
        .example("validate-fhir patient.json");
}

} // namespace millrace::commands
