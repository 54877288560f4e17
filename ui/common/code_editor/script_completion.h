// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/scripts/script_reference.h"
#include "ui/common/code_editor/value_finder.h"

#include <QHash>
#include <QStringList>

#include <optional>
#include <vector>

namespace millrace::ui {

/// A function offered by completion and call tips.
struct ScriptFunction
{
    QString name;
    QString signature; ///< For example, "(date, zone)".
    QString text; ///< A one-line description.
};

/// A field of a message, as scripts name it.
struct MessageField
{
    QString name; ///< For example "PID.5".
    QString label; ///< For example "Patient Name". May be empty.
    QString value;
};
/// The fields directly below each node of `msg` and `tmp`. The key is the variable followed by the
/// names that lead to the node, such as {"msg", "PID"}.
using MessageFields = QHash<QStringList, std::vector<MessageField>>;

/// One entry of the completion list.
struct CompletionItem
{
    enum class Kind { Name, Function, Value, Key, Class, Keyword, Word };
    Kind kind = Kind::Word;
    QString text; ///< Displayed, and matched against the typed prefix.
    QString signature; ///< Of a function, or the label of a field.
    QString detail; ///< A one-line description.
    QString inserted; ///< The text to insert, if it differs from `text`.
    std::vector<int> matched; ///< The indexes in `text` of the typed characters.

    QString insertion() const { return inserted.isEmpty() ? text : inserted; }
};

/// Describes what the user is typing at the caret.
struct CompletionQuery
{
    enum class Kind { None, Word, Member, Key, Field };
    Kind kind = Kind::None;
    QString receiver; ///< The expression before the dot of a member or the bracket of a field.
    QString prefix; ///< The characters typed so far.
    QString script = {}; ///< The text up to the caret, in which variables get their values.
};

/// The score of a match (higher is better) and the indexes of the matched characters.
struct FuzzyMatch
{
    int score = 0;
    std::vector<int> positions;
};
/// Matches `typed` as a subsequence of `name`. Returns nullopt if it is not one.
std::optional<FuzzyMatch> fuzzyMatch(QStringView typed, QStringView name);

/// Analyzes `line`, the text up to the caret. The kind is None if nothing can be completed.
CompletionQuery completionQuery(const QString &line);

/// Computes completions from the script API, map keys, message fields, code templates, Java classes
/// and the script's own words. It cannot fail; a query without matches gives an empty list. UI
/// thread only.
class ScriptCompletion
{
public:
    void setContext(CodeContext context) { m_context = context; }
    void setVariables(QStringList variables) { m_variables = std::move(variables); }
    void setFunctions(std::vector<ScriptFunction> functions) { m_functions = std::move(functions); }
    void setFields(MessageFields fields) { m_fields = std::move(fields); }
    /// Says which of `msg` and `tmp` hold JSON instead of XML.
    void setJsonVariables(QStringList names) { m_jsonVariables = std::move(names); }

    /// Sets what the variables held in the last preview.
    void setPreviewed(std::vector<PreviewedVariable> variables)
    {
        m_previewed = std::move(variables);
    }

    /// Returns up to 200 completions, best first. `words` are the identifiers in the script.
    std::vector<CompletionItem> items(const CompletionQuery &query, const QStringList &words) const;
    /// Looks up a function by a name such as "logger.info", which follows the text `script`.
    /// Returns nullopt if it is unknown.
    std::optional<ScriptFunction> function(const QString &name, const QString &script = {}) const;

private:
    bool isInScope(const ScriptName &name) const;
    std::vector<CompletionItem> words(const QStringList &own) const;
    std::vector<CompletionItem> members(const QString &receiver, const FoundValue &value) const;
    std::vector<CompletionItem> javaMembers(const QString &package) const;
    std::vector<MessageField> fields(const CompletionQuery &query, const FoundValue &value) const;
    QStringList typesOf(const QString &receiver, const FoundValue &value) const;

    CodeContext m_context = CodeContext::None; ///< None offers the names of all contexts.
    QStringList m_variables;
    std::vector<ScriptFunction> m_functions;
    MessageFields m_fields;
    QStringList m_jsonVariables;
    std::vector<PreviewedVariable> m_previewed;
};

} // namespace millrace::ui
