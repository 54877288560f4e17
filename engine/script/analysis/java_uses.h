// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the Java classes, JDBC drivers, patterns and stylesheets that scripts name, from their
/// tokens alone. What is computed at run time is not found. Nothing here can fail, and all of it is
/// reentrant.

#include <QStringList>

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace millrace {

/// The call of a constructor or method that Java has.
struct JavaCall
{
    int arguments = 0;
    /// The source text of the arguments, if they are all literals and the receiver is a class.
    QString literals = {};
    /// The receiver is not known, and may have any class that the scripts use, or none.
    bool isGuess = false;
    std::optional<QString> firstText = {}; ///< The first argument, if it is a literal string.
};

/// Literal text in a language of its own.
struct JavaLiteral
{
    enum class Kind {
        Pattern, ///< For a method of a Java string, or the String Replacement of a step.
        PossiblePattern, ///< Its receiver may also be a JavaScript string.
        JdkPattern, ///< For java.util.regex.Pattern, which runs on the JVM.
        Stylesheet, ///< That of an XSLT step with the default processor.
        PossibleStylesheet, ///< Any other text that declares the namespace of XSLT.
    };

    Kind kind = Kind::Pattern;
    QString text;
};

/// A Java class, a database connection or a literal that a script names.
struct JavaUse
{
    /// The qualified names that the class may have; several if several packages are imported. Each
    /// is followed by the member that is used, which is "new" for a constructor. Empty for a
    /// connection or a literal.
    std::vector<std::pair<QString, QString>> classes = {};
    std::optional<JavaCall> call = {}; ///< If set, the members are methods.
    QString driver = {}; ///< The driver class of a connection, if it is a literal.
    QString url = {}; ///< The literal start of a connection's URL.
    bool isUrlComplete = false;
    bool usesDriverManager = false; ///< The connection is not one of DatabaseConnectionFactory.
    std::optional<JavaLiteral> literal = {};
    size_t source = 0; ///< The index in the argument of findJavaUses().
    int line = 1; ///< 1-based.
};

/// The names in one script or code template, by function. An immutable value.
class JavaSource
{
public:
    /// All functions of a script count. Those of a code template count only if they are used.
    enum class Role { Script, CodeTemplate };

    /// Analyzes UTF-8 source in linear time.
    JavaSource(const QByteArray &code, Role role);

private:
    class Reader;
    class Linker;
    friend std::vector<JavaUse> findJavaUses(const std::vector<const JavaSource *> &sources);

    /// A variable followed by its members, such as java.util.Map.
    using Path = QStringList;
    /// The top level or a function.
    struct Scope
    {
        size_t parent = 0;
        /// If not empty, the function can run only if other code mentions one of these words.
        QStringList handles = {};
        std::set<QString> words = {};
        std::map<QString, Path> variables = {}; ///< With the path assigned to each, if any.
        std::set<QString> functions = {}; ///< The names of those that it defines.
        std::map<Path, int> paths = {}; ///< With the line of the first use.
        std::vector<Path> packages = {}; ///< The imported ones.
        std::vector<JavaUse> uses = {}; ///< The connections and literals.
    };

    /// The call of any function or method.
    struct Call
    {
        enum class Start { Variable, New, Result, Other };

        Start start = Start::Variable; ///< What precedes `path`.
        Path path = {};
        size_t previous = 0; ///< The call whose result it starts with.
        JavaCall details = {};
        QString assignee = {}; ///< The variable that receives the result, if any.
        size_t scope = 0;
        int line = 1;
    };

    std::vector<Call> m_calls; ///< In the order in which they end.
    std::vector<Scope> m_scopes; ///< Parents precede their children. The first is the top level.
};

/// Returns what `sources` name when they run together and so share their top-level variables,
/// functions and imports. The result is ordered by source and line.
std::vector<JavaUse> findJavaUses(const std::vector<const JavaSource *> &sources);

} // namespace millrace
