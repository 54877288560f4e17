// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/test_main.h"

#include <cstdio>
#include <filesystem>
#include <map>
#include <string>

namespace millrace::test {

static std::map<std::string, TestMain> &registeredTests()
{
    static std::map<std::string, TestMain> tests;
    return tests;
}

TestRegistration::TestRegistration(const char *file, TestMain run)
{
    registeredTests().emplace(std::filesystem::path(file).stem().string(), run);
}

} // namespace millrace::test

int main(int argc, char **argv)
{
    const auto &tests = millrace::test::registeredTests();
    const auto test = argc > 1 ? tests.find(argv[1]) : tests.end();
    if (test == tests.end()) {
        std::fprintf(stderr, "Usage: %s TEST [Qt Test arguments]\nTests:\n", argv[0]);
        for (const auto &[name, run] : tests)
            std::fprintf(stderr, "  %s\n", name.c_str());
        return 2;
    }
    // Settings and caches are stored by application name. Parallel tests must not share them.
    QCoreApplication::setApplicationName(QString::fromStdString(test->first));
    argv[1] = argv[0];
    return test->second(argc - 1, argv + 1);
}
