// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/channel_edits.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/line_diff.h"
#include "engine/testing/code_units.h"
#include "engine/testing/script_lists.h"

namespace millrace {
namespace {

// Returns the first line of the row or condition that has `line` of a generated script. A loop has
// several rows, each of which begins by naming itself.
int startOfRow(const QByteArray &script, int line)
{
    const QByteArrayList lines = script.split('\n');
    while (line > 1 && !lines.value(line - 1).startsWith("MappingTable.row = ")
           && !lines.value(line - 1).startsWith("Mapping.row = "))
        --line;
    return line;
}

// The units of a list of scripts. Each script begins with one for its traits, so that a comparison
// also sees where scripts were added, removed or divided.
struct UnitSequence
{
    explicit UnitSequence(const ScriptList &list)
    {
        for (const ListedScript &script : list.scripts) {
            if (script.origin == ListedScript::Origin::Helper)
                continue;
            std::vector<CodeUnit> units = codeUnitsOf(script.text);
            const QByteArray head = '#' + script.traits.toPercentEncoding();
            units.insert(units.begin(), CodeUnit{head, units.empty() ? 1 : units.front().line});
            for (const CodeUnit &unit : units) {
                texts += QString::fromLatin1(unit.tokens);
                places.emplace_back(&script, unit.line);
            }
        }
    }

    ChannelEdit editAt(size_t index, ChannelEdit::Kind kind) const
    {
        const auto &[script, line] = places.at(index);
        const bool isWhole = script->origin == ListedScript::Origin::RowOrCondition;
        return {kind, script->place, script->text, isWhole ? startOfRow(script->text, line) : line,
                script->hasOwnLines};
    }

    QStringList texts;
    std::vector<std::pair<const ListedScript *, int>> places;
};

bool hasSameTexts(const ScriptList &before, const ScriptList &after)
{
    return std::ranges::equal(before.scripts, after.scripts,
                              [](const ListedScript &was, const ListedScript &is) {
                                  return was.text == is.text && was.traits == is.traits;
                              });
}

// Returns the number of characters that two texts share at their start and at their end.
qsizetype likenessOf(const QString &a, const QString &b)
{
    const auto start = std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first;
    const auto end = std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend()).first;
    return (start - a.begin()) + (end - a.rbegin());
}

// Each added unit replaces the removed one that is most like it. Returns the others.
std::vector<size_t> deletedUnits(const UnitSequence &was, std::vector<size_t> removed,
                                 const QStringList &added)
{
    if (std::ssize(removed) <= added.size())
        return {};
    for (const QString &text : added) {
        removed.erase(std::ranges::max_element(removed, {}, [&](size_t index) {
            return likenessOf(was.texts[qsizetype(index)], text);
        }));
    }
    return removed;
}

void addScriptEdits(const ScriptList &before, const ScriptList &after,
                    std::vector<ChannelEdit> &edits)
{
    if (hasSameTexts(before, after))
        return;
    const UnitSequence was(before);
    const UnitSequence is(after);
    if (was.texts.join(QString()) == is.texts.join(QString()))
        return;

    std::vector<size_t> removed; // In the current run of changes, like the next one.
    QStringList added;
    size_t wasAt = 0;
    size_t isAt = 0;
    QStringList diff = diffLines(was.texts.join(u'\n'), is.texts.join(u'\n'));
    diff += QString();
    for (const QString &line : std::as_const(diff)) {
        if (line.startsWith(u'-')) {
            removed.push_back(wasAt++);
        } else if (line.startsWith(u'+')) {
            edits.push_back(is.editAt(isAt++, ChannelEdit::Kind::Line));
            added += is.texts[qsizetype(isAt) - 1];
        } else {
            for (const size_t index : deletedUnits(was, removed, added))
                edits.push_back(was.editAt(index, ChannelEdit::Kind::FormerLine));
            removed.clear();
            added.clear();
            ++wasAt;
            ++isAt;
        }
    }
}

bool decidesOnlyContent(const authoring::DocumentField &field, const ConnectorConfig &connector)
{
    if (field.key.contains(u"/batchProperties#") || field.key.contains(u"/responseTransformer#"))
        return false;
    if (field.location.part != ProblemPart::Properties)
        return field.location.part == ProblemPart::Transformer
            || field.location.part == ProblemPart::DataTypes;
    const ConnectorTypeInfo *type = findConnectorType(authoring::connectorTypes(),
                                                      connector.transportName, connector.mode);
    return !connector.isSource() && type && !type->payloadKey.isEmpty()
        && field.location.item.toUtf8() == type->payloadKey;
}

void addSettingEdits(const ChannelParts &before, const ChannelParts &after,
                     const ChannelConfig &oldChannel, const ChannelConfig &newChannel,
                     std::vector<ChannelEdit> &edits)
{
    using authoring::DocumentField;
    // A channel from OIE needs a resource for the JAR files that OIE comes with.
    const bool keepsResources = std::ranges::all_of(
        oldChannel.resourceIds, [&newChannel](const QString &id) {
            return std::ranges::count(newChannel.resourceIds, id) > 0;
        });
    const auto add = [&](const DocumentField &field) {
        if (keepsResources && field.key.contains(u"/resourceIds#"))
            return;
        ChannelEdit edit{ChannelEdit::Kind::OtherSetting, field.title};
        if (const std::optional<MetaDataId> id = field.location.connector) {
            // The list of destinations stands for one that was added or removed.
            if (!oldChannel.connector(*id) || !newChannel.connector(*id))
                return;
            edit.connector = *id;
            if (decidesOnlyContent(field, *newChannel.connector(*id)))
                edit.kind = ChannelEdit::Kind::ContentSetting;
        }
        edits.push_back(std::move(edit));
    };

    const auto isSet = [](const DocumentField &field) {
        return !field.text.trimmed().isEmpty() && field.text != field.defaultText;
    };

    std::map<QString, const DocumentField *> unmatched;
    for (const DocumentField &field : before.settings)
        unmatched[field.key] = &field;
    for (const DocumentField &field : after.settings) {
        const DocumentField *old = std::exchange(unmatched[field.key], nullptr);
        if (old ? old->text != field.text || old->secret != field.secret : isSet(field))
            add(field);
    }

    for (const DocumentField &field : before.settings) {
        if (unmatched[field.key] && isSet(field))
            add(field);
    }
}

// A line outside all statements, such as the head of a function, goes with the nearest one.
bool wasLineReached(const std::vector<CoveredStatement> &statements, int line)
{
    const auto distance = [line](const CoveredStatement &statement) {
        return std::max({0, statement.firstLine - line, line - statement.lastLine});
    };
    const int nearest = distance(std::ranges::min(statements, {}, distance));
    return std::ranges::all_of(statements, [&](const CoveredStatement &statement) {
        return statement.wasReached || distance(statement) > nearest;
    });
}

std::optional<UncheckedEdit::Reason> whyUnchecked(const ChannelEdit &edit,
                                                  const EditCoverage &coverage)
{
    using Kind = ChannelEdit::Kind;
    using Reason = UncheckedEdit::Reason;
    if (edit.kind == Kind::OtherSetting)
        return Reason::NotReplayed;
    if (!coverage.hasComparedRuns)
        return Reason::NotCompared;

    if (edit.kind == Kind::ContentSetting) {
        if (!coverage.connectors.contains(edit.connector))
            return Reason::NotRun;
    } else {
        const ScriptCoverage &scripts = edit.kind == Kind::Line ? coverage.after : coverage.before;
        const auto script = scripts.find(edit.script);
        if (script == scripts.end() || script->second.empty())
            return Reason::NotReplayed;
        if (!wasLineReached(script->second, edit.line))
            return Reason::NotRun;
    }

    if (!coverage.hasFoundHarm)
        return Reason::NoEffect;
    return std::nullopt;
}

QString lineListText(const std::set<int> &lines, ChannelEdit::Kind kind)
{
    constexpr qsizetype maxLines = 20;
    if (lines.empty())
        return {};
    QStringList numbers;
    for (const int line : lines)
        numbers += QString::number(line);
    QString text = kind == ChannelEdit::Kind::FormerLine ? u", deleted line"_s : u", line"_s;
    text += numbers.size() > 1 ? u"s "_s : u" "_s;
    text += numbers.mid(0, maxLines).join(u", "_s);
    if (numbers.size() > maxLines)
        text += u" and %1 more"_s.arg(numbers.size() - maxLines);
    return text;
}

} // namespace

std::vector<ChannelEdit> editsBetween(const ChannelCode &before, const ChannelCode &after)
{
    ChannelParts was = channelPartsOf(before);
    ChannelParts is = channelPartsOf(after);
    std::vector<ChannelEdit> edits;
    for (const auto &entry : was.scripts)
        is.scripts.try_emplace(entry.first);
    for (const auto &[key, list] : is.scripts)
        addScriptEdits(was.scripts[key], list, edits);
    addSettingEdits(was, is, before.channel, after.channel, edits);
    // The list of destinations has only names, which a replaced destination may keep.
    if (!std::ranges::equal(before.channel.destinations, after.channel.destinations, {},
                            &ConnectorConfig::metaDataId, &ConnectorConfig::metaDataId))
        edits.push_back({ChannelEdit::Kind::OtherSetting, u"Destinations"_s});
    return edits;
}

std::vector<UncheckedEdit> findUncheckedEdits(const std::vector<ChannelEdit> &edits,
                                              const EditCoverage &coverage)
{
    std::map<std::tuple<QString, ChannelEdit::Kind, UncheckedEdit::Reason>, std::set<int>> groups;
    for (const ChannelEdit &edit : edits) {
        if (const std::optional<UncheckedEdit::Reason> reason = whyUnchecked(edit, coverage)) {
            std::set<int> &lines = groups[{edit.place, edit.kind, *reason}];
            if (edit.line > 0 && edit.isLineShown)
                lines.insert(edit.line);
        }
    }
    std::vector<UncheckedEdit> unchecked;
    for (const auto &[group, lines] : groups) {
        const auto &[place, kind, reason] = group;
        unchecked.push_back({place + lineListText(lines, kind), reason});
    }
    return unchecked;
}

} // namespace millrace
