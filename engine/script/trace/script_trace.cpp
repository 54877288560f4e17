// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace/script_trace.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace {

namespace {

constexpr size_t maxEntries = 2000; // For each list but the lines, which the scripts limit.
constexpr int maxValuesPerLine = 8;
constexpr int maxEqualDifferences = 5000; // Each costs a stack trace.
constexpr qsizetype maxLineLength = 200;
constexpr qsizetype maxTextLength = 10'000;

template<typename T>
void appendUpToLimit(std::vector<T> &list, T entry)
{
    if (list.size() < maxEntries)
        list.push_back(std::move(entry));
}

void addMapChanges(const QString &map, const ValueMap &before, const ValueMap &after,
                   std::vector<MapChange> &changes)
{
    if (before.isSharedWith(after))
        return;
    for (auto entry = after.begin(); entry != after.end(); ++entry) {
        const auto old = before.find(entry.key());
        if (old != before.end() && old->variant() == entry->variant())
            continue;
        // An object gets a new value each time it is stored, whether or not it has changed.
        const QString text = entry->toText();
        if (old != before.end() && old->toText() == text)
            continue;
        // A whole number is shown as the script's own lines show it, and not as Java prints it.
        const bool isWhole = entry->get<double>() && text.endsWith(u".0");
        appendUpToLimit(changes,
                        {map, entry.key(), isWhole ? text.chopped(2) : text.left(maxTextLength)});
    }
    for (auto entry = before.begin(); entry != before.end(); ++entry) {
        if (!after.contains(entry.key()))
            appendUpToLimit(changes, {map, entry.key(), std::nullopt});
    }
}

bool isReadOf(const QString &uncopiedObject, const BlockedCall &call)
{
    return call.reason == BlockedCall::Reason::UncopiedObject && call.target == uncopiedObject;
}

} // namespace

e4x::ProbeOptions ScriptTrace::probesFor(const SourceLocation &origin) const
{
    using Kind = SourceLocation::Kind;
    const bool hasValues = m_options.detail == PreviewRequest::Detail::Values;
    return {.element = hasValues && (origin.kind == Kind::Rule || origin.kind == Kind::Step),
            .values = hasValues,
            .statements = m_options.debugger != nullptr,
            .coverage = m_options.tracksStatements,
            .basics = true,
            .firstSite = m_sites.size()};
}

void ScriptTrace::addLogEntry(PreviewLogEntry entry)
{
    entry.text.truncate(maxTextLength);
    const std::lock_guard lock(m_mutex);
    appendUpToLimit(m_result.log, std::move(entry));
}

void ScriptTrace::addError(PreviewScriptError error)
{
    error.text.truncate(maxTextLength);
    const std::lock_guard lock(m_mutex);
    appendUpToLimit(m_result.errors, std::move(error));
}

void ScriptTrace::addBlockedCall(BlockedCall call)
{
    const std::lock_guard lock(m_mutex);
    appendUpToLimit(m_result.blocked, std::move(call));
}

void ScriptTrace::addUncopiedObject(const QString &name, const ScriptPosition &position)
{
    const std::lock_guard lock(m_mutex);
    if (m_isInspecting || std::ranges::any_of(m_result.blocked, std::bind_front(isReadOf, name)))
        return;
    appendUpToLimit(
        m_result.blocked,
        {.target = name, .position = position, .reason = BlockedCall::Reason::UncopiedObject});
}

void ScriptTrace::removeUncopiedObject(const QString &name)
{
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_result.blocked, std::bind_front(isReadOf, name));
}

void ScriptTrace::addMissingKey(MissingKey key)
{
    constexpr size_t maxKeys = 100;
    const std::lock_guard lock(m_mutex);
    std::vector<MissingKey> &keys = m_result.missingKeys;
    if (!m_isInspecting && keys.size() < maxKeys && std::ranges::count(keys, key) == 0)
        keys.push_back(std::move(key));
}

int ScriptTrace::addCall(ListedCall call)
{
    const std::lock_guard lock(m_mutex);
    const int number = int(m_result.calls.size());
    m_skippedUpdates.add(call);
    appendUpToLimit(m_result.calls, std::move(call));
    return number;
}

void ScriptTrace::appendToCall(int call, const QByteArray &content)
{
    const std::lock_guard lock(m_mutex);
    if (size_t(call) < m_result.calls.size())
        m_result.calls[size_t(call)].content += content;
}

void ScriptTrace::setHandling(int call, ListedCall::Handling handling)
{
    const std::lock_guard lock(m_mutex);
    if (size_t(call) < m_result.calls.size())
        m_result.calls[size_t(call)].handling = handling;
}

SkippedUpdates ScriptTrace::skippedUpdates() const
{
    const std::lock_guard lock(m_mutex);
    return m_skippedUpdates;
}

bool ScriptTrace::countDifference(const Diagnostic &note)
{
    const std::lock_guard lock(m_mutex);
    return !m_isInspecting
        && ++m_differenceCounts[{note.code, note.variant, note.arguments}] <= maxEqualDifferences;
}

void ScriptTrace::addDifference(OieDifference difference)
{
    const std::lock_guard lock(m_mutex);
    if (std::ranges::count(m_result.oieDifferences, difference) == 0)
        appendUpToLimit(m_result.oieDifferences, std::move(difference));
}

bool ScriptTrace::countValue(int site, MetaDataId connector)
{
    const SiteTable::Site *found = m_sites.find(site);
    if (!found)
        return false;
    const std::lock_guard lock(m_mutex);
    const auto [entry, isNew] = m_lineIndexes.try_emplace({site, connector}, m_result.lines.size());
    if (isNew) {
        m_result.lines.push_back(
            {{connector, found->location}, QString::fromUtf8(found->probe.name), {}});
    }
    return ++m_result.lines[entry->second].count <= maxValuesPerLine;
}

void ScriptTrace::addValue(int site, MetaDataId connector, const QString &text)
{
    const std::lock_guard lock(m_mutex);
    if (const auto entry = m_lineIndexes.find({site, connector}); entry != m_lineIndexes.end())
        m_result.lines[entry->second].values << shortenedToLine(text);
}

bool ScriptTrace::wantsParts(int site, MetaDataId connector) const
{
    static const QRegularExpression variable(
        uR"(^(?!(if|while|switch|return|throw|put)$)[A-Za-z_$][\w$]*$)"_s);
    const std::lock_guard lock(m_mutex);
    const auto entry = m_lineIndexes.find({site, connector});
    return entry != m_lineIndexes.end() && m_result.lines[entry->second].parts.empty()
        && m_result.lines[entry->second].name.contains(variable);
}

void ScriptTrace::setParts(int site, MetaDataId connector, std::vector<ValuePart> parts)
{
    const std::lock_guard lock(m_mutex);
    if (const auto entry = m_lineIndexes.find({site, connector}); entry != m_lineIndexes.end())
        m_result.lines[entry->second].parts = std::move(parts);
}

void ScriptTrace::reach(int site)
{
    const std::lock_guard lock(m_mutex);
    m_reached.insert(site);
}

std::set<int> ScriptTrace::takeReached()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_reached, {});
}

void ScriptTrace::beginElement(const ScriptPosition &position, Snapshot now)
{
    endElement(ElementOutcome::Verdict::Completed, now);
    const std::lock_guard lock(m_mutex);
    m_element.emplace(position, std::move(now));
}

bool ScriptTrace::isInElement() const
{
    const std::lock_guard lock(m_mutex);
    return m_element.has_value();
}

void ScriptTrace::endElement(ElementOutcome::Verdict verdict, const Snapshot &now)
{
    std::unique_lock lock(m_mutex);
    const auto element = std::exchange(m_element, std::nullopt);
    lock.unlock();
    if (!element)
        return;
    const auto &[position, before] = *element;
    ElementOutcome outcome{position, verdict};
    for (size_t i = 0; i < std::min(before.maps.size(), now.maps.size()); ++i)
        addMapChanges(now.maps[i].first, before.maps[i].second, now.maps[i].second,
                      outcome.mapChanges);
    if (before.message != now.message && !before.message.isEmpty() && !now.message.isEmpty()) {
        outcome.before = before.message;
        outcome.after = now.message;
    }
    lock.lock();
    appendUpToLimit(m_result.elements, std::move(outcome));
}

PreviewResult ScriptTrace::result() const
{
    const std::lock_guard lock(m_mutex);
    return resultLocked();
}

PreviewResult ScriptTrace::takeResult()
{
    const std::lock_guard lock(m_mutex);
    PreviewResult result = resultLocked();
    m_result = {};
    m_skippedUpdates = {};
    m_lineIndexes.clear();
    m_differenceCounts.clear();
    return result;
}

PreviewResult ScriptTrace::resultLocked() const
{
    PreviewResult result = m_result;
    for (ListedCall &call : result.calls)
        call.content = m_calls.withoutCredentials(call.content);
    std::erase_if(result.lines, [](const LineValues &line) { return line.values.isEmpty(); });
    return result;
}

QString shortenedToLine(const QString &text)
{
    QString line = text.left(maxLineLength);
    if (text.size() > maxLineLength) {
        if (line.back().isHighSurrogate())
            line.chop(1);
        line += u'…';
    }
    return line.replace(u'\r', u"\\r"_s).replace(u'\n', u"\\n"_s).replace(u'\t', u"\\t"_s);
}

} // namespace millrace
