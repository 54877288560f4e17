// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Optional screenshots. Set MILLRACE_SCREENSHOTS to the output folder, MILLRACE_THEME to light or
/// dark, and QT_SCALE_FACTOR to the scale. UI thread only.

#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "ui/common/theme/theme.h"

#include <QApplication>
#include <QDir>
#include <QTest>
#include <QWidget>

namespace millrace::ui::test {

inline bool keepsScreens()
{
    return qEnvironmentVariableIsSet("MILLRACE_SCREENSHOTS");
}

/// Applies the application theme if screenshots are enabled. Call once, before the first window.
inline void useTheme()
{
    if (!keepsScreens())
        return;
    auto *theme = new Theme(*qApp, qApp);
    theme->setChoice(qEnvironmentVariable("MILLRACE_THEME") == QLatin1String("dark")
                         ? ThemeChoice::Dark
                         : ThemeChoice::Light);
}

/// Saves `widget` as NAME-THEME-SCALE.png if screenshots are enabled. Write errors are ignored.
inline void keepScreen(QWidget &widget, const QString &name)
{
    if (!keepsScreens())
        return;
    QVERIFY(millrace::test::waitForIdle());
    const QString theme = qEnvironmentVariable("MILLRACE_THEME", u"light"_s);
    const QString scale = qEnvironmentVariable("QT_SCALE_FACTOR", u"1"_s);
    widget.grab().save(QDir(qEnvironmentVariable("MILLRACE_SCREENSHOTS"))
                           .filePath(u"%1-%2-%3.png"_s.arg(name, theme, scale)));
}

} // namespace millrace::ui::test
