// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/tokens.h"

#include <QList>
#include <QObject>

class QApplication;

namespace millrace::ui {

/// The user's color scheme. System follows the desktop's palette at startup.
enum class ThemeChoice { System, Light, Dark };

/// Applies the style, font and palette to the application, and stores the user's choices in the
/// QSettings keys "theme", "scale" and "reduceMotion". Missing settings use the defaults; nothing
/// reports errors. Create one before the main window. UI thread only.
class Theme : public QObject
{
    Q_OBJECT

public:
    /// Applies the stored settings to `application`, which must outlive this object.
    explicit Theme(QApplication &application, QObject *parent = nullptr);

    ThemeChoice choice() const { return m_choice; }
    void setChoice(ThemeChoice choice);
    const Tokens &tokens() const;

    /// Returns the supported font scales in percent.
    static QList<int> scales();
    int scale() const { return m_scale; }
    /// Stores the scale. Widgets compute their sizes on construction, so it applies to the next
    /// main window.
    void setScale(int percent);
    /// Returns whether animations are disabled.
    bool reducesMotion() const { return m_reducesMotion; }
    void setReducesMotion(bool reduces);

Q_SIGNALS:
    /// Emitted after the color scheme changes.
    void changed();

private:
    void apply();
    void applyMotion();

    QApplication &m_application;
    Tokens::Kind m_systemKind; ///< The desktop's scheme, read before the palette was replaced.
    ThemeChoice m_choice = ThemeChoice::System;
    int m_scale = 100;
    bool m_reducesMotion = false;
};

} // namespace millrace::ui
