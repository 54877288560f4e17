// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A sample channel and messages for Message Browser tests.

#include "tests/support/free_port.h"
#include "tests/support/paths.h"

#include <QByteArray>
#include <QFile>
#include <QString>

namespace millrace::ui::test {

/// Returns the adt_mllp_basic channel with a free port and `out` as its output folder. Aborts if
/// the file is missing.
inline QByteArray adtChannel(const QString &out)
{
    QFile file(millrace::test::sourcePath("tests/cases/adt_mllp_basic/channel.xml"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no channel file");
    QByteArray xml = file.readAll();
    xml.replace("<port>16661</port>",
                "<port>" + QByteArray::number(millrace::testing::freePort()) + "</port>");
    xml.replace("@OUT@", out.toUtf8());
    return xml;
}

/// Returns an ADT^A01 whose control ID, patient ID and name are derived from `number`.
inline QByteArray adt(int number)
{
    return "MSH|^~\\&|SEND|FAC|RECV|FAC|20260102||ADT^A01|MSG" + QByteArray::number(number)
        + "|P|2.5\rPID|1||" + QByteArray::number(1000 + number) + "||FAM"
        + QByteArray::number(number) + "^GIVEN\rPV1|1|I\r";
}

} // namespace millrace::ui::test
