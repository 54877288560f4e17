// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/program.h"
#include "app/desktop/application.h"
#include "app/desktop/desktop_keyring.h"
#include "app/version.h"

int main(int argc, char **argv)
{
    return millrace::runProgram(argc, argv, millrace::ProgramKind::Desktop,
                                millrace::programVersion(), millrace::runUi,
                                std::make_shared<millrace::DesktopKeyring>());
}
