// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/console.h"
#include "app/cli/program.h"
#include "app/version.h"
#include "engine/base/large_blocks.h"
#include "engine/base/literals.h"

using namespace millrace;

int main(int argc, char **argv)
{
    pinMmapThreshold();
    return runProgram(
        argc, argv, ProgramKind::Server, programVersion(), [](int, char **, const CommandLine &) {
            commands::printError(u"millrace-server has no UI and needs a command, such as serve"_s);
            commands::printError(u"see: millrace-server help"_s);
            return int(ExitCode::Usage);
        });
}
