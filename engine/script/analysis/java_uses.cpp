// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/java_uses.h"

#include "engine/base/literals.h"
#include "engine/script/analysis/name_uses.h"
#include "engine/script/analysis/script_tokens.h"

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

} // namespace

class JavaSource::Reader
{
public:
    Reader(const QByteArray &code, Role role) : m_code(code), m_tokens(code), m_role(role) {}

    std::vector<Scope> read()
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
        }
        return std::move(m_scopes);
    }

private:
    // An open parenthesis, bracket or brace.
    struct Group
    {
        enum class Kind { Other, Parameters, Catch, Body, Import };
        Kind kind = Kind::Other;
        size_t start = 0;
        bool isDeclaring = false; // In the list that follows var, let or const.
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

    void punctuator(size_t i)
    {
        if (isOneOf(i, {"(", "[", "{"}))
            open(i);
        else if (isOneOf(i, {")", "]", "}"}))
            close(i);
        else if (m_tokens.is(i, ";"))
            m_groups.back().isDeclaring = false;
    }

    void open(size_t i)
    {
        using enum Group::Kind;
        Group group{Other, i};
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
        if (!definesFunction(i))
            scope().words.insert(text);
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
        JavaUse found{.line = m_line};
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
        if (!found.driver.isEmpty() || !found.url.isEmpty())
            scope().connections.push_back(found);
    }

    const QByteArray &m_code;
    const ScriptTokens m_tokens;
    const Role m_role;
    std::vector<Scope> m_scopes = std::vector<Scope>(1);
    std::vector<size_t> m_open = std::vector<size_t>(1); // The scopes around the current token.
    std::vector<Group> m_groups = std::vector<Group>(1);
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
                if (auto classes = classesOf(path, place); !classes.empty())
                    uses.push_back(
                        {.classes = std::move(classes), .source = place.source, .line = line});
            }
            for (JavaUse connection : scopeAt(place).connections) {
                connection.source = place.source;
                uses.push_back(std::move(connection));
            }
        }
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

    std::vector<std::pair<QString, QString>> classesOf(const Path &path, const Place &place) const
    {
        std::vector<std::pair<QString, QString>> classes;
        if (const auto qualified = qualify(path, place)) {
            if (const auto found = classIn(*qualified))
                classes.push_back(*found);
            return classes;
        }
        const Path *value = variable(path.front(), place);
        const bool isImporter = value && *value == importerPath();
        const Path imported = isImporter ? path.sliced(1) : path;
        const QString name = imported.value(0);
        if (isCapitalized(name) && !name.contains(u'_')
            && (isImporter || (!value && !isScriptGlobal(name)))) {
            for (const Path &package : m_packages)
                classes.push_back(*classIn(package + imported));
        }
        return classes;
    }

    const std::vector<const JavaSource *> &m_sources;
    std::map<QString, Path> m_globals;
    std::set<Path> m_packages;
};

JavaSource::JavaSource(const QByteArray &code, Role role) : m_scopes(Reader(code, role).read()) {}

std::vector<JavaUse> findJavaUses(const std::vector<const JavaSource *> &sources)
{
    return JavaSource::Linker(sources).link();
}

} // namespace millrace
