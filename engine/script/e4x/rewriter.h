// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Translates channel scripts from Rhino's JavaScript to code that QuickJS accepts. E4X syntax
/// becomes calls of `__e4x`. Rhino extensions (for each, conditional catch, format characters)
/// and its rules for `let` and `const` become standard code, `throw` records its location, and
/// `catch` completes the error's message. Changes to built-ins go through `__rhino.changing()`.
/// All other text and all line numbers are preserved. The functions are thread-safe.

#include "engine/script/e4x/probes.h"
#include "engine/script/e4x/source_map.h"

#include <QSet>

#include <optional>

namespace millrace::e4x {

/// A syntax error in a script.
struct SyntaxProblem
{
    int line = 0; ///< Starts at 1.
    int column = 0; ///< In characters, starting at 1.
    QString message;
};

/// Maps the text of each rewritten function to its original, for Function.prototype.toString().
using FunctionSources = QHash<QByteArray, QByteArray>;

/// The names outside the functions of scripts that run as one function, as a transformer's steps
/// do.
struct TopLevelNames
{
    /// Adds the names of another script of the same function.
    void add(const TopLevelNames &other);
    /// Adds the constants of an enclosing function that this one does not hide.
    void inherit(const TopLevelNames &outer);

    QHash<QByteArray, int> declarations; ///< How often each is declared, including in blocks.
    QSet<QByteArray> constants; ///< Those outside blocks.
    QSet<QByteArray> free; ///< Used by a script that does not declare them.
    /// Whether a variable may hold a built-in, as after `extend(String.prototype, helpers)`.
    bool aliasesBuiltIn = false;
};
/// Returns the names of one script, or none if it has a syntax error.
TopLevelNames topLevelNamesIn(const QByteArray &source);

/// The result of rewriteScript().
struct RewrittenScript
{
    QByteArray source;
    /// If set, `source` is the original script. QuickJS may still accept it if it uses no E4X.
    std::optional<SyntaxProblem> problem;
    bool usesE4x = false;
    bool usesLegacyRegExp = false; ///< Whether it uses properties such as RegExp.$1.
    FunctionSources functions;
    SourceMap map; ///< Empty if there is a problem.
    ScriptProbes probes; ///< Likewise.
};

/// Indicates whether a script can encounter XML or Java values. InMaps rewrites `typeof` and `==`
/// between two non-literal values; Possible also rewrites other uses of `==` and `+`. Scripts that
/// share variables must all use the highest of their levels.
enum class XmlValues { None, InMaps, Possible };
/// Estimates the level from the script's text.
XmlValues xmlValuesIn(const QByteArray &source);

/// Rewrites the UTF-8 `source`, which is a function body and may use `return`. A syntax error is
/// reported in RewrittenScript::problem. If other scripts run in the same function, `shared` has
/// the names of all of them, including this one.
RewrittenScript rewriteScript(const QByteArray &source, XmlValues values,
                              const TopLevelNames *shared = nullptr,
                              const ProbeOptions &probes = {});

} // namespace millrace::e4x
