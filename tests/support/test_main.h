// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lets the tests of a module share one executable. Each tst_*.cpp keeps its code in a namespace
/// named after the file and ends with one of the macros below. A process runs one file:
///
///     store_tests tst_write_batch [Qt Test arguments]

#include <QCoreApplication>
#include <QTest>

namespace millrace::test {

/// The entry point of a test file, with the contract of main().
using TestMain = int (*)(int argc, char **argv);

/// Registers `run` under the base name of `file` during static initialization.
struct TestRegistration
{
    TestRegistration(const char *file, TestMain run);
};

/// Runs the test functions of `Test` inside an `Application`. Returns the number of failures.
template<typename Application, typename Test>
int runTestClass(int argc, char **argv)
{
    const Application application(argc, argv);
    QCoreApplication::setAttribute(Qt::AA_Use96Dpi);
    Test test;
    return QTest::qExec(&test, argc, argv);
}

} // namespace millrace::test

/// Registers a TestMain function, for a test that needs its own start-up code.
#define MILLRACE_TEST_MAIN(run)                                                                    \
    const ::millrace::test::TestRegistration registration(__FILE__, run);

/// Registers a Qt Test class that needs no widgets.
#define MILLRACE_TEST(Test)                                                                        \
    MILLRACE_TEST_MAIN((::millrace::test::runTestClass<QCoreApplication, Test>))

/// Registers a Qt Test class that runs inside a QApplication.
#define MILLRACE_GUI_TEST(Test)                                                                    \
    MILLRACE_TEST_MAIN((::millrace::test::runTestClass<QApplication, Test>))
