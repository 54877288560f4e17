// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/script_completion.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <climits>
#include <iterator>

namespace millrace::ui {

namespace {

constexpr size_t maxCompletionItems = 200;

using Kind = CompletionItem::Kind;

bool beginsWord(QStringView name, qsizetype at)
{
    return at == 0 || !name[at - 1].isLetterOrNumber()
        || (name[at].isUpper() && !name[at - 1].isUpper());
}

QString withoutPackages(QString path)
{
    if (path.startsWith(QLatin1String("Packages.")))
        path.remove(0, 9);
    return path;
}

bool isJavaPath(const QString &path)
{
    static const QRegularExpression java(u"^(?:Packages|java|javax|org|com)(?:\\.[a-z0-9]+)*$"_s);
    return java.match(path).hasMatch();
}

CompletionItem itemOf(const ScriptMember &member)
{
    return {member.signature.isEmpty() ? Kind::Value : Kind::Function,
            member.name,
            member.signature,
            member.text,
            {},
            {}};
}

} // namespace

std::optional<FuzzyMatch> fuzzyMatch(QStringView typed, QStringView name)
{
    FuzzyMatch match;
    if (typed.isEmpty())
        return match;

    // Prefer a substring match to a subsequence, and the start of a word to its middle.
    qsizetype whole = -1;
    for (qsizetype at = name.indexOf(typed, 0, Qt::CaseInsensitive); at >= 0;
         at = name.indexOf(typed, at + 1, Qt::CaseInsensitive)) {
        if (whole < 0 || (beginsWord(name, at) && !beginsWord(name, whole)))
            whole = at;
    }

    if (whole >= 0) {
        for (qsizetype i = 0; i < typed.size(); ++i)
            match.positions.push_back(int(whole + i));
        match.score = 1000 - int(name.size())
            + (whole == 0                    ? 1000
                   : beginsWord(name, whole) ? 500
                                             : 0);
        match.score += name.sliced(whole, typed.size()) == typed ? 100 : 0;
        return match;
    }

    qsizetype at = 0;
    for (const QChar letter : typed) {
        const QChar folded = letter.toCaseFolded();
        qsizetype found = -1;
        for (qsizetype i = at; i < name.size(); ++i) {
            if (name[i].toCaseFolded() != folded)
                continue;
            const bool isGood = i == at || beginsWord(name, i);
            if (found < 0 || isGood)
                found = i;
            if (isGood)
                break;
        }
        if (found < 0)
            return {};
        match.score += found == at ? 15 : beginsWord(name, found) ? 20 : 1;
        match.positions.push_back(int(found));
        at = found + 1;
    }

    match.score -= int(name.size());
    return match.positions.front() == 0 || beginsWord(name, match.positions.front())
        ? std::optional(match)
        : std::nullopt;
}

CompletionQuery completionQuery(const QString &line)
{
    static const QRegularExpression key(
        u"(?:\\$(?:s|co|c|r|gc|g|cfg)?|\\b(?:source|connector|channel|response|globalChannel|"
        u"global|"
        "configuration)Map\\s*\\.\\s*"
        "(?:get|put|containsKey|remove|getOrDefault|putIfAbsent))\\s*\\(\\s*['\"]([^'\"]*)$"_s);
    if (const auto match = key.match(line); match.hasMatch())
        return {CompletionQuery::Kind::Key, {}, match.captured(1)};

    static const QRegularExpression field(
        uR"(([A-Za-z_$][\w$]*(?:\[[^\[\]]*\]|\.\.?[A-Za-z_$][\w$]*)*)\[\s*['"]([^'"]*)$)"_s);
    if (const auto match = field.match(line); match.hasMatch())
        return {CompletionQuery::Kind::Field, match.captured(1), match.captured(2)};

    // The receiver is a chain of names, calls and indexes without nested brackets.
    static const QRegularExpression member(
        u"((?:[A-Za-z_$][\\w$]*|'[^']*'|\"[^\"]*\")(?:\\.[A-Za-z_$@][\\w$]*|\\[[^\\["
        "\\]]*\\]|\\([^()]*\\))*|[\\])])\\s*\\.([A-Za-z_$][\\w$]*)?$"_s);
    if (const auto match = member.match(line); match.hasMatch())
        return {CompletionQuery::Kind::Member, match.captured(1), match.captured(2)};

    static const QRegularExpression word(u"(?<![\\w$@.])([A-Za-z_$][\\w$]*)?$"_s);
    if (const auto match = word.match(line); match.hasMatch())
        return {CompletionQuery::Kind::Word, {}, match.captured(1)};
    return {};
}

bool ScriptCompletion::isInScope(const ScriptName &name) const
{
    return m_context == CodeContext::None
        || std::find(name.contexts.begin(), name.contexts.end(), m_context) != name.contexts.end();
}

QStringList ScriptCompletion::typesOf(const QString &receiver, const FoundValue &value) const
{
    if (!value.messagePath.isEmpty()) {
        // The fields do not tell an array from its items.
        const bool isJson = m_jsonVariables.contains(value.messagePath.front());
        const QString container = isJson ? u"Array"_s : u"XML"_s;
        if (m_fields.contains(value.messagePath))
            return {container};
        return isJson ? QStringList{u"String"_s, container} : QStringList{container, u"String"_s};
    }

    for (const ScriptName &name : authoring::scriptNames()) {
        if (name.name == receiver && isInScope(name) && !name.type.isEmpty())
            return {name.type};
    }
    for (const char *type : {"Math", "JSON", "Object"}) {
        if (receiver == QLatin1String(type))
            return {receiver};
    }
    if (!value.type.isEmpty())
        return {value.type};
    return {u"String"_s, u"XML"_s, u"Array"_s};
}

std::vector<CompletionItem> ScriptCompletion::javaMembers(const QString &package) const
{
    std::vector<CompletionItem> found;
    QSet<QString> seen;
    const QString start = package.isEmpty() ? QString() : package + QLatin1Char('.');
    for (const QString &name : authoring::javaClassNames()) {
        if (!name.startsWith(start))
            continue;
        const QString part = name.mid(start.size()).section(QLatin1Char('.'), 0, 0);
        if (seen.contains(part))
            continue;
        seen.insert(part);
        const bool isClass = part.front().isUpper();
        found.push_back(
            {isClass ? Kind::Class : Kind::Name, part, {}, isClass ? name : start + part, {}, {}});
    }
    return found;
}

std::vector<CompletionItem> ScriptCompletion::members(const QString &receiver,
                                                      const FoundValue &value) const
{
    if (isJavaPath(receiver))
        return javaMembers(receiver == QLatin1String("Packages") ? QString()
                                                                 : withoutPackages(receiver));

    std::vector<CompletionItem> found;
    const QString start = receiver + QLatin1Char('.');
    for (const ScriptName &name : authoring::scriptNames()) {
        if (name.name.startsWith(start) && isInScope(name))
            found.push_back({name.signature.isEmpty() ? Kind::Value : Kind::Function,
                             name.name.mid(start.size()),
                             name.signature,
                             name.text,
                             {},
                             {}});
    }

    if (!found.empty())
        return found;
    QSet<QString> seen;
    for (const QString &type : typesOf(receiver, value)) {
        for (const ScriptMember &member : authoring::scriptMembers()) {
            if (member.type == type && !seen.contains(member.name)) {
                seen.insert(member.name);
                found.push_back(itemOf(member));
            }
        }
    }
    return found;
}

std::vector<MessageField> ScriptCompletion::fields(const CompletionQuery &query,
                                                   const FoundValue &value) const
{
    if (m_fields.contains(value.messagePath))
        return m_fields.value(value.messagePath);

    // An HL7 name tells what holds it, as in segment['OBX.5']['OBX.5.1']. The message's own fields
    // have labels and values.
    static const QRegularExpression lastName(
        uR"((?|\[\s*['"]([^'"]*)['"]\s*\]|\.([\w$]+))(?:\[[^'"\]]*\])*$)"_s);
    QString parent = value.members.value(0).section(u'.', 0, -2);
    if (value.members.isEmpty())
        parent = lastName.match(query.receiver).captured(1);
    if (parent.isEmpty())
        parent = query.prefix.section(u'.', 0, -2);
    for (auto node = m_fields.begin(); node != m_fields.end(); ++node) {
        if (node.key().size() > 1 && node.key().last() == parent && node.key().first() == u"msg")
            return node.value();
    }

    std::vector<MessageField> members;
    for (const QString &name : value.members)
        members.push_back({name, {}, {}});
    return members;
}

std::vector<CompletionItem> ScriptCompletion::words(const QStringList &own) const
{
    static const QStringList keywords{
        u"break"_s,      u"case"_s,       u"catch"_s,  u"const"_s,   u"continue"_s, u"default"_s,
        u"delete"_s,     u"else"_s,       u"false"_s,  u"finally"_s, u"for"_s,      u"for each"_s,
        u"function"_s,   u"instanceof"_s, u"let"_s,    u"new"_s,     u"null"_s,     u"return"_s,
        u"switch"_s,     u"this"_s,       u"throw"_s,  u"true"_s,    u"try"_s,      u"typeof"_s,
        u"undefined"_s,  u"var"_s,        u"while"_s,  u"JSON"_s,    u"Math"_s,     u"Object"_s,
        u"Array"_s,      u"String"_s,     u"Number"_s, u"Date"_s,    u"RegExp"_s,   u"parseInt"_s,
        u"parseFloat"_s, u"isNaN"_s};
    std::vector<CompletionItem> found;
    for (const ScriptFunction &function : m_functions)
        found.push_back({Kind::Function, function.name, function.signature, function.text, {}, {}});
    for (const ScriptName &name : authoring::scriptNames()) {
        if (!name.name.contains(QLatin1Char('.')) && isInScope(name))
            found.push_back({name.signature.isEmpty() ? Kind::Name : Kind::Function,
                             name.name,
                             name.signature,
                             name.text,
                             {},
                             {}});
    }

    QSet<QString> seen;
    for (const CompletionItem &item : found)
        seen.insert(item.text);
    for (const QString &word : keywords) {
        seen.insert(word);
        found.push_back({Kind::Keyword, word, {}, {}, {}, {}});
    }

    for (const QString &word : own) {
        if (!seen.contains(word))
            found.push_back({Kind::Word, word, {}, {}, {}, {}});
    }
    return found;
}

std::vector<CompletionItem> ScriptCompletion::items(const CompletionQuery &query,
                                                    const QStringList &ownWords) const
{
    const FoundValue value = findValue(query.receiver, query.script, m_previewed);
    std::vector<CompletionItem> all;
    switch (query.kind) {
    case CompletionQuery::Kind::None: return {};
    case CompletionQuery::Kind::Key:
        for (const QString &variable : m_variables)
            all.push_back({Kind::Key, variable, {}, {}, {}, {}});
        break;
    case CompletionQuery::Kind::Field:
        for (const MessageField &field : fields(query, value))
            all.push_back({Kind::Value, field.name, u"  "_s + field.label, field.value, {}, {}});
        break;
    case CompletionQuery::Kind::Member:
        for (const MessageField &field : fields(query, value)) {
            // Other names, such as "PID.5", need brackets.
            if (std::ranges::all_of(field.name, [](QChar letter) {
                    return letter.isLetterOrNumber() || letter == u'_';
                }))
                all.push_back(
                    {Kind::Value, field.name, u"  "_s + field.label, field.value, {}, {}});
        }
        std::ranges::move(members(query.receiver, value), std::back_inserter(all));
        break;
    case CompletionQuery::Kind::Word:
        all = words(ownWords);
        // A shorter prefix would match too many class names.
        if (query.prefix.size() >= 3 && query.prefix.front().isUpper()) {
            for (const QString &name : authoring::javaClassNames())
                all.push_back(
                    {Kind::Class, name.section(QLatin1Char('.'), -1), {}, name, name, {}});
        }
        break;
    }

    std::vector<std::pair<int, CompletionItem>> scored;
    for (CompletionItem &item : all) {
        std::optional<FuzzyMatch> match = fuzzyMatch(query.prefix, item.text);
        if (!match && query.kind == CompletionQuery::Kind::Field
            && item.signature.contains(query.prefix, Qt::CaseInsensitive))
            match = FuzzyMatch{-1000, {}};
        if (!match)
            continue;
        item.matched = std::move(match->positions);
        const int rank = item.kind == Kind::Class ? -300 : item.kind == Kind::Word ? -20 : 0;
        // Fields that start with the prefix keep the order of the message.
        const bool isInOrder = query.kind == CompletionQuery::Kind::Field
            && item.text.startsWith(query.prefix, Qt::CaseInsensitive);
        const int score = isInOrder ? INT_MAX : match->score + rank;
        scored.emplace_back(score, std::move(item));
    }

    std::stable_sort(scored.begin(), scored.end(),
                     [](const auto &a, const auto &b) { return a.first > b.first; });
    scored.resize(std::min(scored.size(), maxCompletionItems));
    std::vector<CompletionItem> items;
    std::transform(std::make_move_iterator(scored.begin()), std::make_move_iterator(scored.end()),
                   std::back_inserter(items), [](auto &&entry) { return std::move(entry.second); });
    return items;
}

std::optional<ScriptFunction> ScriptCompletion::function(const QString &name,
                                                         const QString &script) const
{
    for (const ScriptFunction &function : m_functions) {
        if (function.name == name)
            return function;
    }

    for (const ScriptName &entry : authoring::scriptNames()) {
        if (entry.name == name && !entry.signature.isEmpty() && isInScope(entry))
            return ScriptFunction{entry.name, entry.signature, entry.text};
    }

    const qsizetype dot = name.lastIndexOf(QLatin1Char('.'));
    if (dot < 0)
        return {};

    const QString receiver = name.left(dot);
    const QStringList types = typesOf(receiver, findValue(receiver, script, m_previewed));
    const QString own = name.mid(dot + 1);
    for (const QString &type : types) {
        for (const ScriptMember &member : authoring::scriptMembers()) {
            if (member.type == type && member.name == own && !member.signature.isEmpty())
                return ScriptFunction{own, member.signature, member.text};
        }
    }
    return {};
}

} // namespace millrace::ui
