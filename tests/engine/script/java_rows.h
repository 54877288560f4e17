// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "tests/engine/script/script_fixture.h"

#include <QTemporaryDir>

namespace millrace {

/// A script that uses Java classes, and its expected result. Errors are written in angle brackets.
struct JavaRow
{
    const char *name;
    const char *script;
    const char *expected;
};

inline void addRows(std::initializer_list<JavaRow> rows)
{
    QTest::addColumn<QByteArray>("script");
    QTest::addColumn<QString>("expected");
    for (const JavaRow &row : rows)
        QTest::newRow(row.name) << QByteArray(row.script) << QString::fromUtf8(row.expected);
}

/// Checks the current row, replacing `@DIR@` in the script and result with a temporary folder.
inline void runRow()
{
    QFETCH(QByteArray, script);
    QFETCH(QString, expected);
    const QTemporaryDir folder;
    ScriptFixture f;
    script.replace("@DIR@", folder.path().toUtf8());
    QCOMPARE(f.returned(script), expected.replace(u"@DIR@"_s, folder.path()));
}

} // namespace millrace
