// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/application.h"
#include "app/desktop_keyring.h"
#include "app/program.h"

int main(int argc, char **argv)
{
    return millrace::runProgram(argc, argv, millrace::runUi,
                                std::make_shared<millrace::DesktopKeyring>());
}
