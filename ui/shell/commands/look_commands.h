// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

class QAction;

namespace millrace::ui {

class CommandRegistry;
class Language;
class Theme;

/// Registers the View menu's commands for theme, scale, animation and language. The choices persist
/// between runs. The constructor's arguments must outlive this object. No operation can fail. UI
/// thread only.
class LookCommands : public QObject
{
    Q_OBJECT

public:
    LookCommands(CommandRegistry &registry, Theme &theme, Language &language);

Q_SIGNALS:
    /// Emitted after storing a choice that takes effect only when the window is recreated.
    void rebuildRequested();

private:
    void addThemes();
    void addScales();
    void addLanguages();

    CommandRegistry &m_registry;
    Theme &m_theme;
    Language &m_language;
};

} // namespace millrace::ui
