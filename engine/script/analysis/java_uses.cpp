// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/java_uses.h"

#include "engine/base/jvm/java_members.h"
#include "engine/base/literals.h"
#include "engine/script/analysis/api_results.h"
#include "engine/script/analysis/name_uses.h"
#include "engine/script/analysis/script_tokens.h"

#include <QRegularExpression>

#include <algorithm>
#include <optional>

namespace millrace {

namespace {

// Deeper functions count as part of their parent, which bounds the cost of finding a variable.
constexpr size_t maxScopeDepth = 50;
constexpr int maxAliasDepth = 8;

bool isCapitalized(const QString &name)
{
    return !name.isEmpty() && name.front().isUpper();
}

// The word for `name[…]`, which can reach any member.
QString anyMemberOf(const QString &name)
{
    return name + u"[]"_s;
}

// Stands for the value of a variable that holds a JavaImporter.
QStringList importerPath()
{
    return {u"JavaImporter()"_s};
}

// Some methods of OIE's API use a class that is not built in. Returns a path that names it, or else
// `path` itself.
QStringList withImpliedClass(const QStringList &path)
{
    if (path.contains(u"DICOMUtil")
        && (path.last() == u"byteArrayToDicomObject" || path.last() == u"dicomObjectToByteArray"))
        return u"Packages org dcm4che2 data BasicDicomObject new"_s.split(u' ');
    if (path.join(u'.') == u"contextFactory.getClassLoader")
        return u"Packages java lang ClassLoader"_s.split(u' ');
    return path;
}

bool isPackageRoot(const QString &name)
{
    static const QStringList roots = u"Packages java javax org com net edu"_s.split(u' ');
    return roots.contains(name);
}

bool isScriptGlobal(const QString &name)
{
    static const QStringList others =
        u"Math JSON NaN Infinity Intl Reflect Function InternalError JavaException"_s.split(u' ');
    return others.contains(name) || isKnownFunction(name);
}

// Returns the class in a qualified name, and the member that follows it, if any.
std::optional<std::pair<QString, QString>> classIn(const QStringList &path)
{
    const qsizetype index = std::ranges::find_if(path, isCapitalized) - path.begin();
    if (index == path.size())
        return std::nullopt;
    return std::pair(path.first(index + 1).join(u'.'), path.value(index + 1));
}

using Classes = std::set<QString>;

// Returns the classes of a field or nested class of one of `owners`.
Classes fieldClasses(const Classes &owners, const QString &name)
{
    Classes found;
    for (const QString &owner : owners) {
        for (const JavaMember &member : javaMembers(owner, name)) {
            if (!member.parameters && !member.type.isEmpty())
                found.insert(member.type);
        }
    }
    return found;
}

// Returns whether the root of `text` is xsl:stylesheet or xsl:transform, or has an xsl:version.
bool isStylesheetText(const QString &text)
{
    static const QRegularExpression root(
        uR"((?s)^(?:[^<]++|<!--.*?-->|<[?!])*+<)"
        R"((?:(?:[\w.-]+:)?(?:stylesheet|transform)\s|[^>]*\s[\w.-]+:version\s*=))"_s);
    return text.contains(u"http://www.w3.org/1999/XSL/Transform") && text.contains(root);
}

// Returns the pattern that the call `use` passes to Java.
std::optional<JavaLiteral> patternOf(const JavaUse &use)
{
    using enum JavaLiteral::Kind;
    static const QStringList stringMethods = u"matches replaceAll replaceFirst split"_s.split(u' ');
    const JavaCall &call = *use.call;
    if (!call.firstText)
        return std::nullopt;
    for (const auto &[name, method] : use.classes) {
        if (name == u"java.lang.String" && stringMethods.contains(method)) {
            const bool isJava = !call.isGuess || method == u"replaceFirst";
            return JavaLiteral{isJava ? Pattern : PossiblePattern, *call.firstText};
        }
        // Flags as a second argument would change the syntax.
        if (name == u"java.util.regex.Pattern" && !call.isGuess
            && (method == u"matches" || (method == u"compile" && call.arguments == 1)))
            return JavaLiteral{JdkPattern, *call.firstText};
    }
    return std::nullopt;
}

} // namespace

class JavaSource::Reader
{
public:
    Reader(const QByteArray &code, Role role) : m_code(code), m_tokens(code), m_role(role) {}

    void read(JavaSource &source)
    {
        for (size_t i = 0; i < m_tokens.size(); ++i) {
            const e4x::Token &token = m_tokens[i];
            m_line += int(m_code.sliced(m_lineAt, token.start - m_lineAt).count('\n'));
            m_lineAt = token.start;
            if (token.kind == e4x::TokenKind::Name)
                name(i);
            else if (token.kind == e4x::TokenKind::Punctuator)
                punctuator(i);
            else if (const auto text = m_tokens.text(i))
                scope().words.insert(*text); // As in this['name']().
            if (token.kind == e4x::TokenKind::String && !m_tokens.is(i - 1, "+"))
                literal(i);
        }
        source.m_scopes = std::move(m_scopes);
        source.m_calls = std::move(m_calls);
    }

private:
    // An open parenthesis, bracket or brace.
    struct Group
    {
        enum class Kind { Other, Parameters, Catch, Body, Import };
        Kind kind = Kind::Other;
        size_t start = 0;
        bool isDeclaring = false; // In the list that follows var, let or const.
        int commas = 0;
        std::optional<Call> call = {};
        size_t chainStart = 0; // The first token of the expression that the group is part of.
    };

    Scope &scope() { return m_scopes[m_open.back()]; }
    bool isName(size_t i) const { return m_tokens[i].kind == e4x::TokenKind::Name; }
    QString word(size_t i) const
    {
        return isName(i) ? QString::fromUtf8(m_tokens[i].text) : QString();
    }
    // An index before the first token wraps around, and so denotes no token.
    bool isOneOf(size_t i, std::initializer_list<const char *> texts) const
    {
        return std::ranges::any_of(texts, [&](const char *text) { return m_tokens.is(i, text); });
    }
    bool isMember(size_t i) const { return isOneOf(i - 1, {".", "?.", "..", "::", "@"}); }
    bool definesFunction(size_t i) const
    {
        return m_tokens.is(i - 1, "function")
            || (isOneOf(i + 1, {"=", ":"}) && m_tokens.is(i + 2, "function")
                && !m_tokens.is(i - 1, "?"));
    }

    // Returns whether the group that is `depth` levels out is at this argument of this function.
    bool isInArgument(size_t depth, const QString &function, int argument) const
    {
        if (depth >= m_groups.size())
            return false;
        const Group &group = m_groups[m_groups.size() - 1 - depth];
        return group.call && group.commas == argument && group.call->path.join(u'.') == function;
    }

    // The steps without code become validate(value, default, [[pattern, text]]) and
    // __steps.xslt(source, stylesheet).
    void literal(size_t start)
    {
        using enum JavaLiteral::Kind;
        size_t end = start;
        const std::optional<QString> text = m_tokens.joinedText(end);
        if (!text)
            return;
        const auto add = [&](JavaLiteral::Kind kind) {
            scope().uses.push_back({.literal = JavaLiteral{kind, *text}, .line = m_line});
        };
        const bool isXml = m_tokens[start].text.front() == '<';
        const bool isArgument = isOneOf(start - 1, {"(", "[", ","}) && isOneOf(end, {",", ")"});
        const bool isWhole = isArgument && !isXml;
        if (isWhole && m_tokens.is(start - 1, "(") && m_groups.back().call)
            m_groups.back().call->details.firstText = text;
        if (isWhole && m_tokens.is(start - 1, "[") && isInArgument(2, u"validate"_s, 2))
            add(Pattern);
        else if (isArgument && m_tokens.is(end, ")") && isInArgument(0, u"__steps.xslt"_s, 1))
            add(Stylesheet);
        else if (isStylesheetText(*text))
            add(PossibleStylesheet);
    }

    void punctuator(size_t i)
    {
        if (isOneOf(i, {"(", "[", "{"}))
            open(i);
        else if (isOneOf(i, {")", "]", "}"}))
            close(i);
        else if (m_tokens.is(i, ";"))
            m_groups.back().isDeclaring = false;
        else if (m_tokens.is(i, ","))
            ++m_groups.back().commas;
    }

    void open(size_t i)
    {
        using enum Group::Kind;
        Group group{.kind = Other, .start = i, .chainStart = i};
        if (m_tokens.is(i, "(")) {
            const size_t keyword = m_tokens.is(i - 1, "function") ? i - 1 : i - 2;
            if (m_tokens.is(keyword, "function") && isName(i - 1)
                && m_open.size() < maxScopeDepth) {
                group.kind = Parameters;
                m_scopes.push_back({m_open.back(), handlesOf(keyword)});
                m_open.push_back(m_scopes.size() - 1);
            } else if (m_tokens.is(i - 1, "catch") && !isMember(i - 1)) {
                group.kind = Catch;
            } else if (isOneOf(i - 1, {"importPackage", "importClass", "JavaImporter"})) {
                group.kind = Import;
            } else if (isName(i - 1)) {
                beginCall(group);
            }
        } else if (m_bodyAt == i) {
            group.kind = Body;
        }
        m_groups.push_back(group);
    }

    void close(size_t i)
    {
        if (m_groups.size() == 1)
            return;

        const Group group = m_groups.back();
        m_groups.pop_back();
        if (group.call)
            endCall(group, i);
        if (group.call || (m_resultEnd == i - 1 && m_tokens.is(group.start, "(")))
            endResult(group.chainStart, i);
        if (group.kind == Group::Kind::Parameters && m_tokens.is(i + 1, "{")) {
            m_bodyAt = i + 1;
        } else if (group.kind == Group::Kind::Parameters || group.kind == Group::Kind::Body) {
            // It is called at once, or its body is an expression that we cannot delimit.
            if (isOneOf(i + 1, {"(", "."}) && !m_tokens[i + 1].newlineBefore)
                scope().handles.clear();
            m_open.pop_back();
        } else if (m_tokens.is(i + 1, "=>") && m_arrowAt <= group.start) {
            m_arrowAt = i;
            for (size_t parameter = group.start; parameter < i; ++parameter) {
                if (isName(parameter) && isOneOf(parameter - 1, {"(", ","}))
                    scope().variables[word(parameter)];
            }
        }
    }

    void beginCall(Group &group) const
    {
        size_t first = group.start - 1;
        while (m_tokens.is(first - 1, ".") && isName(first - 2))
            first -= 2;
        if (!isMember(first) && ScriptTokens::isKeyword(m_tokens[first].text))
            return;

        Call call{.scope = m_open.back(), .line = m_line};
        for (size_t i = first; i < group.start; i += 2)
            call.path << word(i);
        group.chainStart = first;
        if (m_tokens.is(first - 1, "new")) {
            call.start = Call::Start::New;
            --group.chainStart;
        } else if (isMember(first) && m_resultEnd == first - 2) {
            call.start = Call::Start::Result;
            call.previous = m_calls.size() - 1;
            group.chainStart = m_resultStart;
        } else if (isMember(first)) {
            call.start = Call::Start::Other;
        }
        group.call = std::move(call);
    }

    void endCall(const Group &group, size_t end)
    {
        JavaCall &details = m_calls.emplace_back(*group.call).details;
        // An empty array stands for no variable arguments.
        const bool endsEmpty = end == group.start + 1
            || (m_tokens.is(end - 2, "[") && m_tokens.is(end - 1, "]") && group.commas > 0);
        details.arguments = group.commas + (endsEmpty ? 0 : 1);
        size_t i = group.start + 1;
        while (m_tokens.text(i) || m_tokens[i].kind == e4x::TokenKind::Number
               || isOneOf(i, {",", "-", "true", "false"}))
            ++i;
        if (i == end) {
            const qsizetype from = m_tokens[group.start].end;
            details.literals = QString::fromUtf8(m_code.sliced(from, m_tokens[end].start - from));
        }
    }

    // Notes that the tokens from `start` to `end` have the value of the latest call.
    void endResult(size_t start, size_t end)
    {
        m_resultStart = start;
        m_resultEnd = end;
        const bool isWhole = m_tokens[end + 1].kind != e4x::TokenKind::Punctuator
            || isOneOf(end + 1, {";", ",", ")", "}"});
        if (isWhole && m_tokens.is(start - 1, "=") && !isMember(start - 2))
            m_calls.back().assignee = word(start - 2);
    }

    // Only the outermost functions of a code template can be ruled out. An inner one may be called
    // without being named, for example as a listener.
    QStringList handlesOf(size_t keyword) const
    {
        const auto isObject = [this](const Group &group) { return m_tokens.is(group.start, "{"); };
        if (m_role == Role::Script || m_open.size() > 1 || m_groups.size() > 2
            || !std::all_of(m_groups.begin() + 1, m_groups.end(), isObject))
            return {};
        const size_t target = keyword - 2;
        if (!isName(target) || !definesFunction(target)) {
            const bool isDeclaration = isName(keyword + 1)
                && !isOneOf(keyword - 1, {"=", ":", ","});
            return isDeclaration ? QStringList(word(keyword + 1)) : QStringList();
        }
        if (isOneOf(target, {"toString", "valueOf", "toJSON"}))
            return {};
        QStringList handles{word(target)};
        if (isMember(target))
            handles << anyMemberOf(word(target - 2));
        else if (m_groups.size() == 2)
            handles << anyMemberOf(word(m_groups.back().start - 2));
        return handles;
    }

    void name(size_t i)
    {
        const QString text = word(i);
        (definesFunction(i) ? scope().functions : scope().words).insert(text);
        if (m_tokens.is(i + 1, "["))
            scope().words.insert(anyMemberOf(text));
        if (isMember(i)) {
            connection(i);
        } else if (isOneOf(i, {"var", "let", "const"})) {
            m_groups.back().isDeclaring = true;
        } else if (isDeclared(i)) {
            Path &value = scope().variables[text];
            if (value.isEmpty() && m_tokens.is(i + 1, "="))
                value = assignedPath(i + 2);
        } else if (!m_tokens.is(i + 1, ":") || !isOneOf(i - 1, {"{", ","})) { // Not a key.
            use(i);
        }
    }

    bool isDeclared(size_t i) const
    {
        const Group &group = m_groups.back();
        const bool isParameter = group.kind == Group::Kind::Parameters
            || (group.kind == Group::Kind::Catch && i == group.start + 1);
        return isParameter || isOneOf(i - 1, {"var", "let", "const", "function", "class"})
            || isOneOf(i + 1, {"=", "=>"}) || (group.isDeclaring && m_tokens.is(i - 1, ","));
    }

    // Reads the path that starts at `i`, and moves `i` past it.
    Path readPath(size_t &i) const
    {
        Path path{word(i++)};
        for (;;) {
            const bool isIndex = m_tokens.is(i, "[") && m_tokens.is(i + 2, "]");
            const auto key = isIndex ? m_tokens.text(i + 1) : std::nullopt;
            if (m_tokens.is(i, ".") && isName(i + 1)) {
                path << word(i + 1);
                i += 2;
            } else if (key) {
                path << key->split(u'.');
                i += 3;
            } else {
                return path;
            }
        }
    }

    // Returns the value of an assignment, or nothing if it is the result of a call or an index.
    Path assignedPath(size_t i) const
    {
        if (!isName(i))
            return {};
        if (m_tokens.is(m_tokens.is(i, "new") ? i + 1 : i, "JavaImporter"))
            return importerPath();
        const Path path = readPath(i);
        return isOneOf(i, {"(", "["}) ? Path() : path;
    }

    void use(size_t i)
    {
        size_t end = i;
        const Path path = readPath(end);
        const bool isPlain = !isOneOf(end, {"(", "["});
        bool isBinding = isPlain && m_tokens.is(i - 1, "=") && isName(i - 2) && !isMember(i - 2);
        if (isPlain && m_groups.back().kind == Group::Kind::Import) {
            isBinding = true;
            if (path.size() > 1 && isCapitalized(path.last()))
                m_scopes.front().variables[path.last()] = path;
            else
                scope().packages.push_back(path);
        }
        // Giving a missing class a name is harmless, and libraries do it for all their functions.
        if (!isBinding || m_role == Role::Script || m_open.size() > 1)
            scope().paths.try_emplace(m_tokens.is(i - 1, "new") ? path + Path{u"new"_s} : path,
                                      m_line);
    }

    void connection(size_t method)
    {
        if (!isOneOf(method - 2, {"DatabaseConnectionFactory", "DriverManager"})
            || !m_tokens.is(method + 1, "("))
            return;

        const size_t first = method + 2;
        JavaUse found{.usesDriverManager = m_tokens.is(method - 2, "DriverManager"),
                      .line = m_line};
        std::optional<size_t> url = first;
        if (!m_tokens.is(method, "getConnection")) { // The others take the driver first.
            size_t end = first;
            if (isName(first))
                readPath(end);
            else if (isOneOf(++end, {",", ")"}))
                found.driver = m_tokens.text(first).value_or(QString());
            url = m_tokens.is(end, ",") ? std::optional(end + 1) : std::nullopt;
        }

        if (url) {
            found.url = m_tokens.text(*url).value_or(QString());
            found.isUrlComplete = isOneOf(*url + 1, {",", ")"});
        }

        if (m_tokens.is(method, "getConnection") || !found.driver.isEmpty() || !found.url.isEmpty())
            scope().uses.push_back(found);
    }

    const QByteArray &m_code;
    const ScriptTokens m_tokens;
    const Role m_role;
    std::vector<Scope> m_scopes = std::vector<Scope>(1);
    std::vector<size_t> m_open = std::vector<size_t>(1); // The scopes around the current token.
    std::vector<Group> m_groups = std::vector<Group>(1);
    std::vector<Call> m_calls;
    size_t m_resultStart = 0;
    std::optional<size_t> m_resultEnd;
    std::optional<size_t> m_bodyAt; // Where the body of the latest function opens.
    size_t m_arrowAt = 0; // The end of the latest arrow function's parameters.
    qsizetype m_lineAt = 0;
    int m_line = 1;
};

class JavaSource::Linker
{
public:
    explicit Linker(const std::vector<const JavaSource *> &sources) : m_sources(sources) {}

    std::vector<JavaUse> link()
    {
        for (const JavaSource *source : m_sources) {
            for (const auto &[name, value] : source->m_scopes.front().variables) {
                if (Path &known = m_globals[name]; known.isEmpty())
                    known = value;
            }
        }

        const std::vector<Place> places = reachablePlaces();
        for (const Place &place : places) {
            for (const Path &package : scopeAt(place).packages) {
                if (const auto qualified = qualify(package, place))
                    m_packages.insert(*qualified);
            }
        }

        std::vector<JavaUse> uses;
        for (const Place &place : places) {
            for (const auto &[path, line] : scopeAt(place).paths) {
                if (auto classes = classesOf(withImpliedClass(path), place); !classes.empty())
                    uses.push_back(
                        {.classes = std::move(classes), .source = place.source, .line = line});
            }
            for (JavaUse use : scopeAt(place).uses) {
                use.source = place.source;
                uses.push_back(std::move(use));
            }
        }

        addCalls(places, uses);
        std::ranges::stable_sort(
            uses, {}, [](const JavaUse &use) { return std::pair(use.source, use.line); });
        return uses;
    }

private:
    struct Place
    {
        size_t source = 0;
        size_t scope = 0;
    };

    const Scope &scopeAt(const Place &place) const
    {
        return m_sources[place.source]->m_scopes[place.scope];
    }

    std::vector<Place> reachablePlaces() const
    {
        std::vector<Place> places;
        std::multimap<QString, Place> waiting; // By handle.
        std::set<const Scope *> added;

        // The descendants of a scope follow it directly, and end at the next child of the top.
        const auto add = [&](Place place) {
            const std::vector<Scope> &scopes = m_sources[place.source]->m_scopes;
            if (!added.insert(&scopeAt(place)).second)
                return;
            do {
                places.push_back(place);
            } while (++place.scope < scopes.size() && scopes[place.scope].parent != 0);
        };

        for (size_t source = 0; source < m_sources.size(); ++source) {
            for (Place place{source}; place.scope < m_sources[source]->m_scopes.size();
                 ++place.scope) {
                const Scope &scope = scopeAt(place);
                if (scope.parent == 0 && scope.handles.isEmpty())
                    add(place);
                for (const QString &handle : scope.handles)
                    waiting.emplace(handle, place);
            }
        }

        for (size_t i = 0; i < places.size(); ++i) {
            for (const QString &word : scopeAt(places[i]).words) {
                const auto [first, last] = waiting.equal_range(word);
                std::for_each(first, last, [&add](const auto &entry) { add(entry.second); });
                waiting.erase(first, last);
            }
        }
        return places;
    }

    // Returns the path assigned to a variable, which may be empty, or null if there is no variable.
    const Path *variable(const QString &name, Place place) const
    {
        for (; place.scope != 0; place.scope = scopeAt(place).parent) {
            const std::map<QString, Path> &variables = scopeAt(place).variables;
            if (const auto found = variables.find(name); found != variables.end())
                return &found->second;
        }
        const auto found = m_globals.find(name);
        return found == m_globals.end() ? nullptr : &found->second;
    }

    // Returns the path from the root package, if it leads into Java.
    std::optional<Path> qualify(Path path, const Place &place) const
    {
        QString replaced;
        for (int depth = 0; depth < maxAliasDepth; ++depth) {
            // In `var com = Packages.com` or `var net = net`, the right side is the global.
            const Path *value = path.front() == replaced ? nullptr : variable(path.front(), place);
            if (!value && path.front() == "Packages"_L1)
                return path.sliced(1);
            if (!value) {
                // Without a second package, this is more likely data, as in org.Name.
                const bool isJava = isPackageRoot(path.front()) && !isCapitalized(path.value(1));
                return isJava ? std::optional(path) : std::nullopt;
            }
            if (value->isEmpty())
                break;
            replaced = path.front();
            path = *value + path.sliced(1);
        }
        return std::nullopt;
    }

    // Returns the paths from the root package that `path` may stand for. Each has a class.
    std::vector<Path> meaningsOf(const Path &path, const Place &place) const
    {
        if (const auto qualified = qualify(path, place))
            return classIn(*qualified) ? std::vector{*qualified} : std::vector<Path>();
        const Path *value = variable(path.front(), place);
        const bool isImporter = value && *value == importerPath();
        const Path imported = isImporter ? path.sliced(1) : path;
        const QString name = imported.value(0);
        std::vector<Path> meanings;
        if (isCapitalized(name) && !name.contains(u'_')
            && (isImporter || (!value && !isScriptGlobal(name)))) {
            for (const Path &package : m_packages)
                meanings.push_back(package + imported);
        }
        return meanings;
    }

    std::vector<std::pair<QString, QString>> classesOf(const Path &path, const Place &place) const
    {
        std::vector<std::pair<QString, QString>> classes;
        for (const Path &meaning : meaningsOf(path, place))
            classes.push_back(*classIn(meaning));
        return classes;
    }

    // Follows the classes of values through chains of calls and through variables.
    void addCalls(const std::vector<Place> &places, std::vector<JavaUse> &uses)
    {
        std::set<const Scope *> reachable;
        for (const Place &place : places) {
            reachable.insert(&scopeAt(place));
            m_functions.insert(scopeAt(place).functions.begin(), scopeAt(place).functions.end());
        }

        // A function may use a variable or class that appears further down.
        for (const bool isLastPass : {false, true}) {
            for (size_t source = 0; source < m_sources.size(); ++source) {
                const std::vector<Call> &calls = m_sources[source]->m_calls;
                std::vector<Classes> results(calls.size());
                for (size_t i = 0; i < calls.size(); ++i) {
                    const Place place{source, calls[i].scope};
                    if (!reachable.contains(&scopeAt(place)))
                        continue;
                    JavaUse use = resolve(calls[i], place, results, results[i]);
                    noteUsed(results[i]);
                    if (!use.call->isGuess && !calls[i].assignee.isEmpty())
                        classesOfVariable(calls[i].assignee, place).merge(Classes(results[i]));
                    if (use.call->isGuess)
                        results[i].clear();
                    if (!isLastPass || use.classes.empty())
                        continue;
                    if (std::optional<JavaLiteral> pattern = patternOf(use)) {
                        // The variable may hold a JavaScript string by now, as after s = String(s).
                        if (calls[i].start == Call::Start::Variable
                            && calls[i].path.last() == u"split")
                            pattern->kind = JavaLiteral::Kind::PossiblePattern;
                        uses.push_back({.literal = pattern, .source = source, .line = use.line});
                    }
                    uses.push_back(std::move(use));
                }
            }
        }
    }

    void noteUsed(const Classes &classes)
    {
        for (const QString &name : classes) {
            if (!isApiClass(name))
                m_usedClasses.insert(name);
            // A script gets these from any database, also as a parameter or in a catch clause.
            if (name.endsWith(u".DatabaseConnection") || name.endsWith(u".CachedRowSet")
                || name == u"java.sql.Connection")
                m_usedClasses.insert({u"java.sql.Connection"_s, u"java.sql.SQLException"_s});
        }
    }

    Classes &classesOfVariable(const QString &name, const Place &place)
    {
        return m_variableClasses[variable(name, place)];
    }

    // Returns the Java methods that `call` may be, and adds the classes that they return to `made`.
    JavaUse resolve(const Call &call, const Place &place, const std::vector<Classes> &results,
                    Classes &made)
    {
        using enum Call::Start;
        JavaUse use{.call = call.details, .source = place.source, .line = call.line};
        const auto addMethod = [&](const QString &owner, const QString &method) {
            if (isApiClass(owner)) {
                if (const QString result = apiResultClass(owner, method); !result.isEmpty())
                    made.insert(result);
                use.classes.emplace_back(owner, method);
                return;
            }
            bool exists = false;
            for (const JavaMember &member : javaMembers(owner, method)) {
                if (!member.takes(call.details.arguments))
                    continue;
                exists = true;
                if (method == "new"_L1 || !member.type.isEmpty())
                    made.insert(method == "new"_L1 ? owner : member.type);
            }
            if (exists)
                use.classes.emplace_back(owner, method);
        };
        const auto follow = [](Classes owners, const Path &fields) {
            for (const QString &field : fields)
                owners = fieldClasses(owners, field);
            return owners;
        };
        const QString method = call.path.last();
        Classes receivers;
        const std::vector<Path> meanings = call.start == Variable || call.start == New
            ? meaningsOf(call.path, place)
            : std::vector<Path>();
        for (const Path &meaning : meanings) {
            const QString named = classIn(meaning)->first;
            if (!isDescribedJavaClass(named) && !isApiClass(named))
                continue;
            const Path members = meaning.sliced(named.count(u'.') + 1);
            const bool isNew = call.start == New || members.isEmpty();
            const Path fields = isNew ? members : members.first(members.size() - 1);
            if (!fields.isEmpty())
                use.call->literals.clear();
            for (const QString &owner : follow({named}, fields))
                addMethod(owner, isNew ? u"new"_s : members.last());
        }
        if (!meanings.empty() || call.start == New
            || (call.start == Variable && call.path.size() == 1))
            return use;

        use.call->literals.clear();
        const Path fields = call.path.first(call.path.size() - 1);
        if (call.start == Result)
            receivers = follow(results[call.previous], fields);
        else if (call.start == Variable)
            receivers = follow(classesOfVariable(fields.front(), place), fields.sliced(1));
        if (const QString global = classOfApiVariable(fields.value(0));
            call.start == Variable && fields.size() == 1 && !global.isEmpty())
            receivers = {global};
        for (const QString &receiver : receivers)
            addMethod(receiver, method);
        if (const QString result = apiResultClass({}, method); !result.isEmpty()) {
            made.insert(result);
            return use;
        }
        // A value may have a subclass of the declared type, as a URL's connection has.
        for (const QString &receiver : use.classes.empty() ? receivers : Classes()) {
            for (const QString &subclass : javaSubclasses(receiver))
                addMethod(subclass, method);
        }
        if (receivers.empty() && !m_functions.contains(method)) {
            use.call->isGuess = true;
            for (const QString &used : m_usedClasses)
                addMethod(used, method);
        }
        return use;
    }

    const std::vector<const JavaSource *> &m_sources;
    std::map<QString, Path> m_globals;
    std::set<Path> m_packages;
    std::set<QString> m_functions;
    std::map<const Path *, Classes> m_variableClasses; // By the result of variable().
    // It starts with those of the values that OIE's user API returns.
    Classes m_usedClasses{u"java.lang.String"_s, u"java.util.ArrayList"_s, u"java.util.Date"_s,
                          u"java.util.GregorianCalendar"_s, u"java.util.HashMap"_s};
};

JavaSource::JavaSource(const QByteArray &code, Role role)
{
    Reader(code, role).read(*this);
}

std::vector<JavaUse> findJavaUses(const std::vector<const JavaSource *> &sources)
{
    return JavaSource::Linker(sources).link();
}

} // namespace millrace
