// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Translates channel scripts from Rhino's JavaScript to code that QuickJS accepts. E4X syntax
/// becomes calls of `__e4x`. Rhino extensions (for each, conditional catch, format characters)
/// become standard code, and `throw` records its location. All other text and all line numbers are
/// preserved. The functions are thread-safe.

#include <QByteArray>
#include <QHash>
#include <QString>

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

/// The result of rewriteScript().
struct RewrittenScript
{
    QByteArray source;
    /// If set, `source` is the original script. QuickJS may still accept it if it uses no E4X.
    std::optional<SyntaxProblem> problem;
    bool usesE4x = false;
    bool usesLegacyRegExp = false; ///< Whether it uses properties such as RegExp.$1.
    /// Whether the script might modify a built-in object; see BuiltInUse.
    bool mayChangeBuiltIns = false;
    FunctionSources functions;
};

/// Indicates whether a script can encounter XML or Java values. InMaps rewrites `typeof` and `==`
/// between two non-literal values; Possible also rewrites other uses of `==` and `+`. Scripts that
/// share variables must all use the highest of their levels.
enum class XmlValues { None, InMaps, Possible };
/// Estimates the level from the script's text.
XmlValues xmlValuesIn(const QByteArray &source);

/// Rewrites the UTF-8 `source`, which is a function body and may use `return`. A syntax error is
/// reported in RewrittenScript::problem.
RewrittenScript rewriteScript(const QByteArray &source, XmlValues values);

} // namespace millrace::e4x
