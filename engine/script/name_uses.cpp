// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/name_uses.h"

#include "engine/script/e4x/lexer.h"
#include "engine/script/script_reference.h"

#include <QSet>

#include <algorithm>
#include <array>
#include <optional>

namespace millrace {

namespace {

constexpr std::array keywords{
    "if",       "for",   "while",  "switch", "catch",   "with",       "return", "typeof",
    "function", "new",   "delete", "in",     "of",      "instanceof", "void",   "throw",
    "yield",    "await", "else",   "do",     "case",    "super",      "import", "each",
    "var",      "let",   "const",  "try",    "finally", "default",    "async",
};

bool isKeyword(QByteArrayView name)
{
    return std::any_of(keywords.begin(), keywords.end(),
                       [&](const char *word) { return name == QByteArrayView(word); });
}

// The tokens of a script; regular expressions, XML literals and templates are one String token
// each, without a value.
class Tokens
{
public:
    explicit Tokens(const QByteArray &script) : m_lexer(script)
    {
        // An unclosed literal is scanned to the end, so unlimited retries would take quadratic
        // time.
        constexpr int maxErrors = 20;
        for (qsizetype at = 0; at >= 0 && m_errorCount < maxErrors;) {
            try {
                readFrom(at);
                return;
            } catch (const e4x::ScriptSyntaxError &error) {
                ++m_errorCount;
                at = script.indexOf('\n', std::max(at + 1, error.position));
            }
        }
    }

    bool hasErrors() const { return m_errorCount > 0; }

    size_t size() const { return m_tokens.size(); }
    const e4x::Token &operator[](size_t i) const
    {
        return i < m_tokens.size() ? m_tokens[i] : m_end;
    }
    bool is(size_t i, const char *text) const { return (*this)[i].is(text); }

    // The text of a plain string literal.
    std::optional<QString> text(size_t i) const
    {
        const e4x::Token &token = (*this)[i];
        const bool isQuoted = token.kind == e4x::TokenKind::String
            && (token.text.front() == '\'' || token.text.front() == '"');
        if (!isQuoted || token.text.contains('\\'))
            return std::nullopt;
        return QString::fromUtf8(token.text.sliced(1, token.text.size() - 2));
    }

    // The parenthesis or bracket that closes the one at `open`; size() where none does.
    size_t closing(size_t open) const
    {
        int depth = 0;
        for (size_t i = open; i < size(); ++i) {
            if (is(i, "(") || is(i, "[") || is(i, "{"))
                ++depth;
            else if ((is(i, ")") || is(i, "]") || is(i, "}")) && --depth == 0)
                return i;
        }
        return size();
    }

private:
    void readFrom(qsizetype &at)
    {
        for (e4x::Token token = m_lexer.next(at); token.kind != e4x::TokenKind::End;
             token = m_lexer.next(at)) {
            if (const std::optional<qsizetype> end = literalEnd(token)) {
                token.kind = e4x::TokenKind::String;
                token.end = *end;
                token.text = m_lexer.source().sliced(token.start, token.end - token.start);
            }
            at = token.end;
            m_tokens.push_back(token);
        }
    }

    // Whether a value may begin here, which decides what `/` and `<` are.
    bool isOperandPosition() const
    {
        if (m_tokens.empty())
            return true;
        const e4x::Token &last = m_tokens.back();
        if (last.kind == e4x::TokenKind::Name)
            return isKeyword(last.text);
        if (last.kind != e4x::TokenKind::Punctuator)
            return false;
        return !(last.is(")") || last.is("]") || last.is("}") || last.is("++") || last.is("--"));
    }

    std::optional<qsizetype> literalEnd(const e4x::Token &token) const
    {
        const QByteArrayView source = m_lexer.source();
        if (token.kind != e4x::TokenKind::Punctuator)
            return std::nullopt;
        if (token.text.front() == '`')
            return templateEnd(token.start);
        if (!isOperandPosition())
            return std::nullopt;
        if (token.text.front() == '/')
            return m_lexer.regularExpressionEnd(token.start);
        const char next = token.start + 1 < source.size() ? source[token.start + 1] : '\0';
        if (token.is("<")
            && (e4x::isNameStart(next) || next == '>' || next == '!' || next == '?' || next == '{'))
            return xmlEnd(token.start);
        return std::nullopt;
    }

    qsizetype templateEnd(qsizetype start) const
    {
        const QByteArrayView source = m_lexer.source();
        int depth = 0;
        for (qsizetype i = start + 1; i < source.size(); ++i) {
            if (source[i] == '\\')
                ++i;
            else if (source[i] == '$' && i + 1 < source.size() && source[i + 1] == '{')
                ++depth;
            else if (source[i] == '}' && depth > 0)
                --depth;
            else if (source[i] == '`' && depth == 0)
                return i + 1;
        }
        throw e4x::ScriptSyntaxError{start, {}};
    }

    qsizetype after(const char *text, qsizetype from) const
    {
        const qsizetype found = m_lexer.source().indexOf(QByteArrayView(text), from);
        if (found < 0)
            throw e4x::ScriptSyntaxError{from, {}};
        return found + qsizetype(qstrlen(text));
    }

    qsizetype bracesEnd(qsizetype start) const
    {
        const QByteArrayView source = m_lexer.source();
        int depth = 0;
        for (qsizetype i = start; i < source.size(); ++i) {
            if (source[i] == '{')
                ++depth;
            else if (source[i] == '}' && --depth == 0)
                return i + 1;
        }
        throw e4x::ScriptSyntaxError{start, {}};
    }

    qsizetype xmlEnd(qsizetype start) const
    {
        const QByteArrayView source = m_lexer.source();
        const auto startsWith = [&](qsizetype at, const char *text) {
            return source.sliced(at).startsWith(QByteArrayView(text));
        };
        int depth = 0;
        for (qsizetype i = start; i < source.size();) {
            if (startsWith(i, "<!--")) {
                i = after("-->", i);
            } else if (startsWith(i, "<![CDATA[")) {
                i = after("]]>", i);
            } else if (startsWith(i, "<?")) {
                i = after("?>", i);
            } else if (source[i] == '<') {
                const bool closes = startsWith(i, "</");
                const qsizetype end = tagEnd(i);
                if (closes)
                    --depth;
                else if (source[end - 2] != '/')
                    ++depth;
                i = end;
            } else if (source[i] == '{') {
                i = bracesEnd(i);
                continue;
            } else {
                ++i;
                continue;
            }
            if (depth == 0)
                return i;
        }
        throw e4x::ScriptSyntaxError{start, {}};
    }

    qsizetype tagEnd(qsizetype start) const
    {
        const QByteArrayView source = m_lexer.source();
        char quote = '\0';
        for (qsizetype i = start; i < source.size(); ++i) {
            const char c = source[i];
            if (quote != '\0')
                quote = c == quote ? '\0' : quote;
            else if (c == '"' || c == '\'')
                quote = c;
            else if (c == '{')
                i = bracesEnd(i) - 1;
            else if (c == '>')
                return i + 1;
        }
        throw e4x::ScriptSyntaxError{start, {}};
    }

    mutable e4x::Lexer m_lexer;
    std::vector<e4x::Token> m_tokens;
    const e4x::Token m_end;
    int m_errorCount = 0;
};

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
                                             {"configurationMap", {}}}};
constexpr std::array<MapName, 8> mapFunctions{{{"$", In::AllMaps},
                                               {"$c", In::ChannelMap},
                                               {"$co", In::ConnectorMap},
                                               {"$r", In::ResponseMap},
                                               {"$g", {}},
                                               {"$gc", {}},
                                               {"$s", {}},
                                               {"$cfg", {}}}};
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
    NameFinder(const QByteArray &script, const Tokens &tokens) : m_script(script), m_tokens(tokens)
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
        if (isMember(i)) {
            member(i);
            return;
        }
        if (m_tokens.is(i, "with") || m_tokens.is(i, "eval") || m_tokens.is(i, "Function"))
            m_names.mayPutAnything = m_names.mayDefineAnything = true;
        if (isKeyword(text))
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

    // Handles `.get('key')` and `.put('key', value)` after a map. Any other use may put unknown
    // keys.
    void mapObject(size_t next, std::optional<In> reads)
    {
        if (m_tokens.is(next, "[")) {
            if (const auto key = m_tokens.text(next + 1))
                m_names.put.insert(*key);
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
            m_names.put.insert(QString::fromUtf8(method));
            return;
        }
        const auto key = m_tokens.text(next + 3);
        const bool isWhole = key && (m_tokens.is(next + 4, ")") || m_tokens.is(next + 4, ","));
        if (method == "get") {
            if (isWhole && reads)
                use(*reads, *key);
        } else if (method == "put" || method == "containsKey" || method == "putIfAbsent"
                   || method == "getOrDefault") {
            if (isWhole)
                m_names.put.insert(*key);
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
                use(*reads, *key);
        } else if (key && m_tokens.is(open + 2, ",")) {
            m_names.put.insert(*key);
        } else if (hasTwoArguments(open)) {
            m_names.mayPutAnything = true;
        }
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

    // remove('Lab'), removeAllExcept(['Lab', 'Archive'])
    void destinationSet(size_t next)
    {
        if (!m_tokens.is(next, ".") || !m_tokens.is(next + 2, "("))
            return;
        const size_t end = m_tokens.closing(next + 2);
        for (size_t i = next + 3; i < end; ++i) {
            const auto destination = m_tokens.text(i);
            const bool isAlone = (m_tokens.is(i - 1, "(") || m_tokens.is(i - 1, "[")
                                  || m_tokens.is(i - 1, ","))
                && (m_tokens.is(i + 1, ")") || m_tokens.is(i + 1, "]") || m_tokens.is(i + 1, ","));
            if (destination && isAlone)
                use(In::Destinations, *destination);
        }
    }

    void member(size_t i)
    {
        const QByteArrayView text = m_tokens[i].text;
        if (text == "put") {
            if (const auto key = m_tokens.text(i + 2); key && m_tokens.is(i + 1, "("))
                m_names.put.insert(*key); // The map is unknown.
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
    const Tokens &m_tokens;
    NameUses m_names;
    int m_line = 1;
    qsizetype m_lineAt = 0;
    size_t m_filterChecked = 0;
    size_t m_filterEnd = 0;
};

// Recognizes `$c('key'` and `someMap.get('key'` at the name token `i`.
void addMapKey(const Tokens &tokens, size_t i, ScriptSymbols &symbols)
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
void addDeclaredFunction(QByteArrayView script, const Tokens &tokens, size_t i,
                         ScriptSymbols &symbols)
{
    if (tokens[i + 1].kind != e4x::TokenKind::Name || !tokens.is(i + 2, "("))
        return;
    const auto textBetween = [&](qsizetype start, size_t token) {
        return QString::fromUtf8(script.sliced(start, tokens[token].start - start));
    };
    ScriptSymbols::Function function;
    function.name = QString::fromUtf8(tokens[i + 1].text);
    const QString gap = textBetween(i == 0 ? 0 : tokens[i - 1].end, i).trimmed();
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
    mentioned.insert(other.mentioned.begin(), other.mentioned.end());
    mayPutAnything |= other.mayPutAnything;
    mayDefineAnything |= other.mayDefineAnything;
}

NameUses namesIn(const QByteArray &script)
{
    const Tokens tokens(script);
    if (!tokens.hasErrors())
        return NameFinder(script, tokens).find();
    NameUses unknown;
    unknown.mayPutAnything = unknown.mayDefineAnything = true;
    return unknown;
}

ScriptSymbols symbolsIn(const QByteArray &script)
{
    const Tokens tokens(script);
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
