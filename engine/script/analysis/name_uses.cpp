// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/name_uses.h"

#include "engine/script/analysis/script_tokens.h"
#include "engine/script/script_reference.h"

#include <QSet>

#include <algorithm>
#include <array>
#include <optional>

namespace millrace {

namespace {

using In = NameUse::In;

struct MapName
{
    const char *name;
    std::optional<In> reads; // Empty if the map is also filled from outside the channel.
};

constexpr std::array<MapName, 7> mapObjects{{{"channelMap", In::ChannelMap},
                                             {"connectorMap", In::ConnectorMap},
                                             {"responseMap", In::ResponseMap},
                                             {"globalMap", {}},
                                             {"globalChannelMap", {}},
                                             {"sourceMap", {}},
                                             {"configurationMap", In::ConfigurationMap}}};
constexpr std::array<MapName, 8> mapFunctions{{{"$", In::AllMaps},
                                               {"$c", In::ChannelMap},
                                               {"$co", In::ConnectorMap},
                                               {"$r", In::ResponseMap},
                                               {"$g", {}},
                                               {"$gc", {}},
                                               {"$s", {}},
                                               {"$cfg", In::ConfigurationMap}}};
constexpr std::array mapGetters{"getChannelMap", "getConnectorMap", "getResponseMap",
                                "getSourceMap"};

template<typename Table>
const MapName *mapNamed(const Table &table, QByteArrayView name)
{
    const auto found = std::find_if(table.begin(), table.end(), [&](const MapName &row) {
        return name == QByteArrayView(row.name);
    });
    return found == table.end() ? nullptr : &*found;
}

class NameFinder
{
public:
    NameFinder(const QByteArray &script, const ScriptTokens &tokens)
        : m_script(script), m_tokens(tokens)
    {}

    NameUses find()
    {
        for (size_t i = 0; i < m_tokens.size(); ++i) {
            const e4x::Token &token = m_tokens[i];
            m_line += int(m_script.sliced(m_lineAt, token.start - m_lineAt).count('\n'));
            m_lineAt = token.start;
            if (token.kind == e4x::TokenKind::Name)
                name(i);
        }
        return std::move(m_names);
    }

private:
    bool isMember(size_t i) const
    {
        return i > 0
            && (m_tokens.is(i - 1, ".") || m_tokens.is(i - 1, "?.") || m_tokens.is(i - 1, "..")
                || m_tokens.is(i - 1, "::") || m_tokens.is(i - 1, "@"));
    }

    void name(size_t i)
    {
        const QByteArrayView text = m_tokens[i].text;
        if (text == "LookupHelper")
            lookupCall(i + 1);
        if (isMember(i)) {
            member(i);
            return;
        }

        if (m_tokens.is(i, "with") || m_tokens.is(i, "eval") || m_tokens.is(i, "Function"))
            m_names.mayPutAnything = m_names.mayDefineAnything = true;
        if (ScriptTokens::isKeyword(text))
            return;

        if (const MapName *map = mapNamed(mapObjects, text))
            mapObject(i + 1, map->reads);
        else if (const MapName *function = mapNamed(mapFunctions, text))
            mapFunction(i + 1, function->reads);
        else if (m_tokens.is(i, "destinationSet"))
            destinationSet(i + 1);
        else if (!m_tokens.is(i + 1, "("))
            m_names.mentioned.insert(QString::fromUtf8(text));
        else
            call(i);
    }

    void notePut(const QString &key, std::optional<In> map)
    {
        m_names.put.insert(key);
        if (map != In::ChannelMap && map != In::ConnectorMap && map != In::ResponseMap)
            m_names.putShared.insert(key);
    }

    // Handles `.get('key')` and `.put('key', value)` after a map. Any other use may put unknown
    // keys.
    void mapObject(size_t next, std::optional<In> reads)
    {
        if (m_tokens.is(next, "[")) {
            if (const auto key = m_tokens.text(next + 1))
                notePut(*key, reads);
            else
                m_names.mayPutAnything = true;
            return;
        }

        if (!m_tokens.is(next, ".") || m_tokens[next + 1].kind != e4x::TokenKind::Name) {
            m_names.mayPutAnything = true;
            return;
        }

        const QByteArrayView method = m_tokens[next + 1].text;
        if (!m_tokens.is(next + 2, "(")) { // channelMap.key = …
            notePut(QString::fromUtf8(method), reads);
            return;
        }

        const auto key = m_tokens.text(next + 3);
        const bool isWhole = key && (m_tokens.is(next + 4, ")") || m_tokens.is(next + 4, ","));
        if (isWhole && reads == In::ConfigurationMap && method == "containsKey")
            m_names.optionalKeys.insert(*key);
        if (method == "get") {
            if (isWhole && reads)
                read(*reads, *key, next - 1, next + 4);
        } else if (method == "put" || method == "containsKey" || method == "putIfAbsent"
                   || method == "getOrDefault") {
            if (isWhole)
                notePut(*key, reads);
            else
                m_names.mayPutAnything |= method.startsWith("put");
        } else if (method.startsWith("put")) {
            m_names.mayPutAnything = true;
        }
    }

    // `$c('key')` reads, `$c('key', value)` puts.
    void mapFunction(size_t open, std::optional<In> reads)
    {
        if (!m_tokens.is(open, "(")) {
            m_names.mayPutAnything = true;
            return;
        }
        const auto key = m_tokens.text(open + 1);
        if (key && m_tokens.is(open + 2, ")")) {
            if (reads)
                read(*reads, *key, open - 1, open + 2);
        } else if (key && m_tokens.is(open + 2, ",")) {
            notePut(*key, reads);
        } else if (hasTwoArguments(open)) {
            m_names.mayPutAnything = true;
        }
    }

    // `first` and `last` are the tokens with which the read begins and ends.
    void read(In in, const QString &key, size_t first, size_t last)
    {
        if (in == In::ConfigurationMap && isTested(first, last))
            m_names.optionalKeys.insert(key);
        else
            use(in, key);
    }

    // Recognizes a condition, a comparison or a default, as in `$cfg('timeout') || 30`.
    bool isTested(size_t first, size_t last) const
    {
        constexpr std::array operators{"||", "??", "&&", "?", "==", "!=", "===", "!=="};
        return std::ranges::any_of(operators,
                                   [&](const char *text) { return m_tokens.is(last + 1, text); })
            || m_tokens.is(first - 1, "==") || m_tokens.is(first - 1, "!=")
            || (m_tokens.is(first - 1, "&&") && m_tokens.is(last + 1, ")"))
            || m_tokens.is(first - 1, "!") || m_tokens.is(first - 1, "typeof")
            || (m_tokens.is(first - 2, "if") && m_tokens.is(last + 1, ")"));
    }

    bool hasTwoArguments(size_t open) const
    {
        const size_t end = m_tokens.closing(open);
        for (size_t i = open + 1; i < end; ++i) {
            if (m_tokens.is(i, "(") || m_tokens.is(i, "[") || m_tokens.is(i, "{"))
                i = m_tokens.closing(i);
            else if (m_tokens.is(i, ","))
                return true;
        }
        return false;
    }

    // .get('Sex', …)
    void lookupCall(size_t next)
    {
        if (!m_tokens.is(next, ".") || !m_tokens.is(next + 2, "("))
            return;
        use(In::LookupMethods, QString::fromUtf8(m_tokens[next + 1].text));
        if (const auto table = m_tokens.text(next + 3); table && m_tokens.is(next + 4, ","))
            use(In::LookupTables, *table);
    }

    // remove('Lab'), removeAllExcept(['Lab', 'Archive'])
    void destinationSet(size_t next)
    {
        if (!m_tokens.is(next, ".") || !m_tokens.is(next + 2, "("))
            return;
        // Only the argument or an item of its array is a name, unlike the literal in msg['MSH'].
        const bool isArray = m_tokens.is(next + 3, "[")
            && m_tokens.skip(next + 3) == m_tokens.closing(next + 2);
        const size_t open = isArray ? next + 3 : next + 2;
        for (const size_t i : m_tokens.items(open)) {
            const auto destination = m_tokens.text(i);
            if (destination && (i + 1 == m_tokens.closing(open) || m_tokens.is(i + 1, ",")))
                use(In::Destinations, *destination);
        }
    }

    void member(size_t i)
    {
        const QByteArrayView text = m_tokens[i].text;
        if (text == "put") {
            if (const auto key = m_tokens.text(i + 2); key && m_tokens.is(i + 1, "("))
                m_names.put.insert(*key); // The map is unknown.
        } else if (text == "routeMessage" || text == "routeMessageByChannelId") {
            const auto target = m_tokens.text(i + 2);
            if (target && m_tokens.is(i + 1, "(") && m_tokens.is(i + 3, ","))
                use(text == "routeMessage" ? In::ChannelNames : In::ChannelIds, *target);
        } else if (std::any_of(mapGetters.begin(), mapGetters.end(), [&](const char *getter) {
                       return text == QByteArrayView(getter);
                   })) {
            if (m_tokens.is(i + 1, "(") && m_tokens.is(i + 2, ")"))
                mapObject(i + 3, {});
        }
    }

    void call(size_t i)
    {
        const QString function = QString::fromUtf8(m_tokens[i].text);
        const size_t close = m_tokens.closing(i + 1);
        const bool declares = (i > 0
                               && (m_tokens.is(i - 1, "function") || m_tokens.is(i - 1, "new")
                                   || m_tokens.is(i - 1, "*")))
            || (m_tokens.is(close + 1, "{"));
        if (declares)
            m_names.mentioned.insert(function);
        else if (!isInXmlFilter(i))
            use(In::Functions, function);
    }

    // In an E4X filter such as `list.(name() == 'x')`, XML methods look like global functions.
    bool isInXmlFilter(size_t i)
    {
        for (; m_filterChecked < i; ++m_filterChecked) {
            if (m_filterChecked > 0 && m_tokens.is(m_filterChecked, "(")
                && m_tokens.is(m_filterChecked - 1, "."))
                m_filterEnd = std::max(m_filterEnd, m_tokens.closing(m_filterChecked));
        }
        return i < m_filterEnd;
    }

    void use(In in, const QString &what) { m_names.uses.push_back({in, what, m_line}); }

    const QByteArrayView m_script;
    const ScriptTokens &m_tokens;
    NameUses m_names;
    int m_line = 1;
    qsizetype m_lineAt = 0;
    size_t m_filterChecked = 0;
    size_t m_filterEnd = 0;
};

// Recognizes `$c('key'` and `someMap.get('key'` at the name token `i`.
void addMapKey(const ScriptTokens &tokens, size_t i, ScriptSymbols &symbols)
{
    constexpr std::array methods{"get",    "put",          "containsKey",
                                 "remove", "getOrDefault", "putIfAbsent"};
    const QByteArrayView name = tokens[i].text;
    const bool isMethod = name.endsWith("Map") && tokens.is(i + 1, ".")
        && std::ranges::any_of(methods,
                               [&](const char *method) { return tokens.is(i + 2, method); });
    if (!isMethod && !mapNamed(mapFunctions, name))
        return;
    const size_t open = isMethod ? i + 3 : i + 1;
    const std::optional<QString> key = tokens.text(open + 1);
    if (!tokens.is(open, "(") || !key)
        return;
    symbols.mapKeys.insert(*key);
    const bool canAssign = isMethod
        ? mapNamed(mapObjects, name) && tokens[i + 2].text.startsWith("put")
        : name != "$";
    if (canAssign && tokens.is(open + 2, ","))
        symbols.assignedMapKeys.insert(*key);
}

// Recognizes `function name(parameters)` at the keyword token `i`.
void addDeclaredFunction(QByteArrayView script, const ScriptTokens &tokens, size_t i,
                         ScriptSymbols &symbols)
{
    if (tokens[i + 1].kind != e4x::TokenKind::Name || !tokens.is(i + 2, "("))
        return;

    const auto textBetween = [&](qsizetype start, size_t token) {
        return QString::fromUtf8(script.sliced(start, tokens[token].start - start));
    };

    ScriptSymbols::Function function;
    function.name = QString::fromUtf8(tokens[i + 1].text);
    const QString gap = textBetween(tokens[i - 1].end, i).trimmed();
    if (gap.endsWith(u"*/"))
        function.comment = gap.mid(gap.lastIndexOf(u"/*"));
    size_t separator = i + 2;
    for (size_t at = separator + 1; at < tokens.size() && !tokens.is(at, "function"); ++at) {
        if (!tokens.is(at, ",") && !tokens.is(at, ")"))
            continue;
        if (at > separator + 1)
            function.parameters += textBetween(tokens[separator].end, at).simplified();
        separator = at;
        if (tokens.is(at, ")"))
            break;
    }
    symbols.functions.push_back(std::move(function));
}

} // namespace

void NameUses::add(const NameUses &other)
{
    put.insert(other.put.begin(), other.put.end());
    putShared.insert(other.putShared.begin(), other.putShared.end());
    optionalKeys.insert(other.optionalKeys.begin(), other.optionalKeys.end());
    mentioned.insert(other.mentioned.begin(), other.mentioned.end());
    mayPutAnything |= other.mayPutAnything;
    mayDefineAnything |= other.mayDefineAnything;
}

NameUses namesIn(const QByteArray &script)
{
    const ScriptTokens tokens(script);
    if (!tokens.hasGaps())
        return NameFinder(script, tokens).find();
    NameUses unknown;
    unknown.mayPutAnything = unknown.mayDefineAnything = true;
    return unknown;
}

ScriptSymbols symbolsIn(const QByteArray &script)
{
    const ScriptTokens tokens(script);
    ScriptSymbols symbols;
    for (size_t i = 0; i < tokens.size(); ++i) {
        if (tokens.is(i, "function"))
            addDeclaredFunction(script, tokens, i, symbols);
        else if (tokens[i].kind == e4x::TokenKind::Name)
            addMapKey(tokens, i, symbols);
    }
    return symbols;
}

bool isKnownFunction(const QString &name)
{
    static const QSet<QString> known = [] {
        QSet<QString> names;
        for (const ScriptName &row : scriptNames())
            names.insert(row.name.section(QLatin1Char('.'), 0, 0));
        for (const char *builtIn : {"Object",      "Array",
                                    "String",      "Number",
                                    "Boolean",     "Date",
                                    "RegExp",      "Error",
                                    "TypeError",   "RangeError",
                                    "SyntaxError", "ReferenceError",
                                    "EvalError",   "URIError",
                                    "Symbol",      "BigInt",
                                    "Map",         "Set",
                                    "WeakMap",     "WeakSet",
                                    "Promise",     "Proxy",
                                    "parseInt",    "parseFloat",
                                    "isNaN",       "isFinite",
                                    "encodeURI",   "encodeURIComponent",
                                    "decodeURI",   "decodeURIComponent",
                                    "escape",      "unescape",
                                    "XML",         "XMLList",
                                    "QName",       "Namespace",
                                    "isXMLName",   "importPackage",
                                    "importClass", "JavaImporter",
                                    "JavaAdapter", "uneval",
                                    "ArrayBuffer", "DataView",
                                    "Int8Array",   "Uint8Array",
                                    "Iterator",    "StopIteration",
                                    "getClass"})
            names.insert(QString::fromLatin1(builtIn));
        return names;
    }();
    return known.contains(name) || name.startsWith(QLatin1String("__"));
}

} // namespace millrace
