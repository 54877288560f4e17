// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "tests/support/paths.h"

#include <QFile>
#include <QRegularExpression>

namespace millrace::ui::test {

/// Returns the code blocks below the heading that starts with `heading`. `document` is relative to
/// the folder docs.
inline QStringList codeIn(const QString &document, const QString &heading)
{
    QFile file(millrace::test::sourcePath("docs/") + document);
    MILLRACE_CHECK(file.open(QIODevice::ReadOnly));
    const QString section =
        QString::fromUtf8(file.readAll()).section(u"# "_s + heading, 1).section(u"\n##"_s, 0, 0);
    QStringList blocks;
    for (const auto &match : QRegularExpression(u"(?s)```\\w+\n(.*?)\n```"_s).globalMatch(section))
        blocks << match.captured(1);
    return blocks;
}

} // namespace millrace::ui::test
