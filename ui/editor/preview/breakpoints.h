// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/preview/script_texts.h"

#include <QObject>

#include <functional>
#include <map>

namespace millrace::ui {

/// The breakpoints of a window. Those in code templates and global scripts apply to all channels.
///
/// They follow their lines when a script is edited, and their script when steps are moved or a
/// template is renamed. A breakpoint whose line or script is deleted is removed. The `setup`
/// arguments must have libraries and global scripts. No operation can fail. UI thread only.
class Breakpoints : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// Sets or removes the breakpoint at `position`. Does nothing if the script does not exist.
    void toggle(const ScriptPosition &position, const PreviewSetup &setup);
    /// Sets a breakpoint with this Breakpoint::condition at `position`, in place of any other.
    void set(const ScriptPosition &position, const QString &condition, const PreviewSetup &setup);
    /// Moves the breakpoints that apply to the channel of `setup` to where their lines are now.
    void follow(const PreviewSetup &setup);
    void clear();

    bool isEmpty() const { return m_scripts.empty(); }
    /// Returns the breakpoints that apply to `channel`.
    std::vector<Breakpoint> of(const ChannelId &channel) const;

Q_SIGNALS:
    void changed();

private:
    struct Script
    {
        ChannelId channel; ///< Empty for a shared script.
        std::vector<ScriptText> around; ///< From scriptsAround(), when the lines were last valid.
        size_t index = 0; ///< Of the script in `around`.
        std::map<int, QString> lines = {}; ///< With their conditions.

        const ScriptText &own() const { return around[index]; }
        bool appliesTo(const ChannelId &id) const { return channel.isEmpty() || channel == id; }
        std::optional<size_t> indexIn(const std::vector<ScriptText> &now) const;
    };

    void change(const ScriptPosition &position, const PreviewSetup &setup,
                const std::function<void(std::map<int, QString> &lines)> &edit);

    std::vector<Script> m_scripts;
};

} // namespace millrace::ui
