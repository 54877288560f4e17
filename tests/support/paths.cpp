// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/paths.h"

namespace millrace::test {

QString sourcePath(const char *relative)
{
    const QString top = QString::fromUtf8(MILLRACE_SOURCE_DIR);
    return relative ? top + u'/' + QString::fromUtf8(relative) : top;
}

QString buildPath(const char *relative)
{
    return QString::fromUtf8(MILLRACE_BUILD_DIR "/") + QString::fromUtf8(relative);
}

} // namespace millrace::test
