// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/workspace/lookup_table.h"

#include "engine/base/literals.h"
#include "engine/text/json_text.h"
#include "engine/text/json_tree.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStringList>

#include <algorithm>

namespace millrace {

namespace {

constexpr int anyKeyCharacter = -1;

Error invalidLookup(const QString &text)
{
    return {ErrorCode::Invalid, text};
}

QString describeRowChanges(const LookupTable &before, const LookupTable &after)
{
    qsizetype added = 0;
    qsizetype changed = 0;
    for (auto row = after.values.begin(); row != after.values.end(); ++row) {
        const auto old = before.values.find(row.key());
        if (old == before.values.end())
            ++added;
        else if (*old != *row)
            ++changed;
    }
    const qsizetype removed = before.values.size() + added - after.values.size();
    QStringList parts;
    for (const auto &[count, verb] : {std::pair(added, "added"), std::pair(changed, "changed"),
                                      std::pair(removed, "removed")}) {
        if (count > 0)
            parts << QString::number(count) + u' ' + QLatin1String(verb);
    }
    if (before.description != after.description)
        parts << u"description"_s;
    return parts.join(u", "_s);
}

const JsonNode *lookupFileMember(const JsonNode *object, const char *quotedName)
{
    if (!object)
        return nullptr;
    const auto found = std::ranges::find(object->children, QByteArray(quotedName), &JsonNode::name);
    return found == object->children.end() ? nullptr : &*found;
}

// A number or an object becomes its JSON text. Null has none.
std::optional<QString> lookupFileText(const JsonNode *node)
{
    if (!node || node->scalar == "null")
        return std::nullopt;
    if (node->scalar.startsWith('"'))
        return unquoteJson(node->scalar);
    const Result<QByteArray> json = writeJson(*node, JsonLayout::Compact);
    return json ? std::optional(QString::fromUtf8(*json)) : std::nullopt;
}

// BridgeLink refuses a file without these three.
QJsonObject defaultGroupSettings()
{
    return {{u"version"_s, u"1.0.0"_s}, {u"cacheSize"_s, 1000}, {u"cachePolicy"_s, u"LRU"_s}};
}

QByteArray groupSettingsIn(QByteArrayView file)
{
    QJsonObject group = QJsonDocument::fromJson(file.toByteArray())[u"group"].toObject();
    for (const char *name : {"name", "description", "id", "createdDate", "updatedDate"})
        group.remove(QLatin1String(name)); // The last three describe the server's copy.
    const QJsonObject defaults = defaultGroupSettings();
    for (const QString &name : defaults.keys()) {
        if (group.value(name) == defaults[name])
            group.remove(name);
    }
    return group.isEmpty() ? QByteArray() : QJsonDocument(group).toJson(QJsonDocument::Compact);
}

// Returns the members of the settings, each after a comma and on a line of its own.
QByteArray groupSettingsText(const QByteArray &settings)
{
    QJsonObject all = defaultGroupSettings();
    const QJsonObject own = QJsonDocument::fromJson(settings).object();
    QStringList names{u"version"_s, u"cacheSize"_s, u"cachePolicy"_s};
    for (const QString &name : own.keys()) {
        if (!all.contains(name))
            names << name;
        all.insert(name, own[name]);
    }

    QByteArray text;
    for (const QString &name : std::as_const(names)) {
        text += ",\n    ";
        appendJsonString(text, QStringView(name));
        const QByteArray array =
            QJsonDocument(QJsonArray{all.value(name)}).toJson(QJsonDocument::Compact);
        text += ": " + array.sliced(1, array.size() - 2);
    }
    return text;
}

} // namespace

Result<void> checkLookupTables(const LookupTables &tables)
{
    const auto isBlank = [](const QString &text) { return QStringView(text).trimmed().isEmpty(); };
    for (const LookupTable &table : tables) {
        if (isBlank(table.name))
            return invalidLookup(u"A lookup table needs a name"_s);
        if (findLookupTable(tables, table.name) != &table)
            return invalidLookup(u"Two lookup tables are named \"%1\""_s.arg(table.name));
        if (std::any_of(table.values.keyBegin(), table.values.keyEnd(), isBlank)) {
            return invalidLookup(
                u"The lookup table \"%1\" has a row without a key"_s.arg(table.name));
        }
    }
    return {};
}

const LookupTable *findLookupTable(const LookupTables &tables, const QString &name)
{
    const auto found = std::ranges::find(tables, name, &LookupTable::name);
    return found == tables.end() ? nullptr : &*found;
}

void putLookupTable(LookupTables &tables, const LookupTable &table)
{
    const auto found = std::ranges::find(tables, table.name, &LookupTable::name);
    if (found == tables.end())
        tables.push_back(table);
    else
        *found = table;
}

QStringList describeLookupChanges(const LookupTables &before, const LookupTables &after)
{
    QStringList phrases;
    for (const LookupTable &table : after) {
        const LookupTable *old = findLookupTable(before, table.name);
        if (!old)
            phrases << u"%1 (new, rows: %2)"_s.arg(table.name,
                                                   QString::number(table.values.size()));
        else if (*old != table)
            phrases << u"%1 (%2)"_s.arg(table.name, describeRowChanges(*old, table));
    }
    for (const LookupTable &old : before) {
        if (!findLookupTable(after, old.name))
            phrases << u"%1 (deleted)"_s.arg(old.name);
    }
    return phrases;
}

QByteArray writeLookupJson(const LookupTable &table)
{
    QByteArray json = "{\n  \"group\": {\n    \"name\": ";
    appendJsonString(json, QStringView(table.name));
    json += ",\n    \"description\": ";
    appendJsonString(json, QStringView(table.description));
    json += groupSettingsText(table.groupSettings);
    json += "\n  },\n  \"values\": {";
    for (auto row = table.values.begin(); row != table.values.end(); ++row) {
        json += row == table.values.begin() ? "\n    " : ",\n    ";
        appendJsonString(json, QStringView(row.key()));
        json += ": ";
        appendJsonString(json, QStringView(*row));
    }
    json += "\n  }\n}\n";
    return json;
}

Result<LookupTable> readLookupJson(QByteArrayView json)
{
    if (json.startsWith("\xEF\xBB\xBF"))
        json = json.sliced(3);
    if (!json.isValidUtf8())
        return invalidLookup(u"The file is not in UTF-8"_s);

    ASSIGN_OR_RETURN(const JsonNode root, parseJson(json));
    const JsonNode *group = lookupFileMember(&root, "\"group\"");
    const JsonNode *rows = lookupFileMember(&root, "\"values\"");
    const std::optional<QString> name = lookupFileText(lookupFileMember(group, "\"name\""));
    if (!name || !rows || rows->kind != JsonNode::Kind::Object) {
        return invalidLookup(
            u"A lookup table needs the objects \"group\", with a \"name\", and \"values\""_s);
    }

    LookupTable table{
        *name, lookupFileText(lookupFileMember(group, "\"description\"")).value_or(QString())};
    table.groupSettings = groupSettingsIn(json);
    for (const JsonNode &row : rows->children) {
        const QString key = unquoteJson(row.name).value_or(QString());
        const std::optional<QString> value = lookupFileText(&row);
        // Errors can reach the event log, and a key may identify a patient.
        const qsizetype number = table.values.size() + 1;
        if (!value)
            return invalidLookup(u"Row %1 has no value"_s.arg(number));
        if (table.values.contains(key))
            return invalidLookup(u"Row %1 repeats a key"_s.arg(number));
        table.values.insert(key, *value);
    }

    RETURN_IF_ERROR(checkLookupTables({table}));
    return table;
}

LookupKeyPattern::LookupKeyPattern(const QString &pattern)
{
    const QString text = pattern.trimmed();
    if (!text.isEmpty())
        m_runs.emplace_back();
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i] == u'\\' && i + 1 < text.size() && QStringView(u"%_\\").contains(text[i + 1]))
            m_runs.back().push_back(text[++i].unicode());
        else if (text[i] == u'%')
            m_runs.emplace_back();
        else
            m_runs.back().push_back(text[i] == u'_' ? anyKeyCharacter
                                                    : text[i].toLower().unicode());
    }
}

// Taking the first place at which each run fits leaves the most room for the following ones.
bool LookupKeyPattern::matches(const QString &key) const
{
    const auto fits = [](QChar actual, int wanted) {
        return wanted == anyKeyCharacter || wanted == actual.toLower().unicode();
    };
    auto rest = key.begin();
    for (const std::vector<int> &run : m_runs) {
        rest = std::search(rest, key.end(), run.begin(), run.end(), fits);
        if (rest == key.end() && !run.empty())
            return false;
        rest += run.size();
    }
    return !m_runs.empty();
}

} // namespace millrace
