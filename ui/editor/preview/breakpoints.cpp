// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/breakpoints.h"

#include "ui/common/code_editor/line_shift.h"

#include <algorithm>

namespace millrace::ui {

// Steps have no IDs, so a script is recognized by its text or by that of its neighbors.
std::optional<size_t> Breakpoints::Script::indexIn(const std::vector<ScriptText> &now) const
{
    const bool hasSameSize = now.size() == around.size();
    bool areOthersUnchanged = hasSameSize;
    for (size_t at = 0; areOthersUnchanged && at < now.size(); ++at)
        areOthersUnchanged = at == index || now[at].text == around[at].text;
    if (areOthersUnchanged)
        return index;
    const auto distance = [this](size_t at) { return std::max(at, index) - std::min(at, index); };
    std::optional<size_t> nearest;
    for (size_t at = 0; at < now.size(); ++at) {
        if (now[at].text == own().text && (!nearest || distance(at) < distance(*nearest)))
            nearest = at;
    }
    return nearest || !hasSameSize ? nearest : index;
}

void Breakpoints::follow(const PreviewSetup &setup)
{
    const std::vector<Breakpoint> before = of(setup.channel.id);
    for (Script &script : m_scripts) {
        if (!script.appliesTo(setup.channel.id))
            continue;
        std::vector<ScriptText> now = scriptsAround(script.own().position, setup);
        const std::optional<size_t> index = script.indexIn(now);
        const std::map<int, QString> lines = std::exchange(script.lines, {});
        if (index) {
            const LineShift shift(script.own().text, now[*index].text);
            for (const auto &[line, condition] : lines)
                script.lines.emplace(shift(line), condition);
            script.lines.erase(0);
        }
        script.around = std::move(now);
        script.index = index.value_or(0);
    }
    std::erase_if(m_scripts, [](const Script &script) { return script.lines.empty(); });
    if (of(setup.channel.id) != before)
        Q_EMIT changed();
}

void Breakpoints::toggle(const ScriptPosition &position, const PreviewSetup &setup)
{
    change(position, setup, [line = position.location.line](std::map<int, QString> &lines) {
        if (lines.erase(line) == 0)
            lines.emplace(line, QString());
    });
}

void Breakpoints::set(const ScriptPosition &position, const QString &condition,
                      const PreviewSetup &setup)
{
    change(position, setup,
           [&](std::map<int, QString> &lines) { lines[position.location.line] = condition; });
}

void Breakpoints::change(const ScriptPosition &position, const PreviewSetup &setup,
                         const std::function<void(std::map<int, QString> &)> &edit)
{
    follow(setup);
    auto script = std::ranges::find_if(m_scripts, [&](const Script &one) {
        return one.appliesTo(setup.channel.id) && isSameScript(one.own().position, position);
    });
    if (script == m_scripts.end()) {
        const std::vector<ScriptText> around = scriptsAround(position, setup);
        const auto own = std::ranges::find_if(
            around, [&](const ScriptText &one) { return isSameScript(one.position, position); });
        if (own == around.end())
            return;
        script = m_scripts.insert(m_scripts.end(),
                                  {isSharedScript(position) ? ChannelId() : setup.channel.id,
                                   around, size_t(own - around.begin())});
    }
    edit(script->lines);
    if (script->lines.empty())
        m_scripts.erase(script);
    Q_EMIT changed();
}

void Breakpoints::clear()
{
    m_scripts.clear();
    Q_EMIT changed();
}

std::vector<Breakpoint> Breakpoints::of(const ChannelId &channel) const
{
    std::vector<Breakpoint> breakpoints;
    for (const Script &script : m_scripts) {
        if (!script.appliesTo(channel))
            continue;
        for (const auto &[line, condition] : script.lines) {
            breakpoints.push_back({script.own().position, condition});
            breakpoints.back().position.location.line = line;
        }
    }
    return breakpoints;
}

} // namespace millrace::ui

#include "moc_breakpoints.cpp"
