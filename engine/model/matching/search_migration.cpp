// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/search_migration.h"

#include "engine/base/literals.h"
#include "engine/model/matching/condition_text.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/filter_words.h"

namespace millrace {

namespace {

// A term was a condition in words whose values had quotes, `key=value`, or a text.
const QRegularExpression &savedTermPattern()
{
    static const QRegularExpression pattern(
        uR"((?x)(?<words>(?:Only\ if\ )? COMPARISON)"
        uR"((?:,?\ +where\ +(?<where>COMPARISON(?:\ +and\ +COMPARISON)*))?)(?!\S))"
        uR"(|(?<minus>-(?=\S))?(?:)"
        uR"((?<key>(?:[A-Za-z]+(?:\[[^\]]+\])?:(?=PATH QUALIFIER (?:!?[=~]|[<>])))?PATH QUALIFIER)"
        uR"(|[\p{L}_][\w.]*)(?<op>![=~]|==|[<>]=?|[:=~]))"
        uR"((?<value>(?:QUOTED|,\ +(?![-\w.]+[:=<>!~])|\S)*+))"
        uR"(|(?<text>(?:QUOTED|\S)+)))"_s
            .replace(u"COMPARISON"_s,
                     uR"((?:(?i:any|every|no)\ +)?(?:PATH|[A-Z][A-Z\d]{2}(?:\[\d+\])?))"
                     uR"(\ +(?i:is\ +not|is|contains|does\ not\ contain)\ +VALUE)"
                     uR"((?:(?:\ *,\ *(?:or\ +)?|\ +or\ +)VALUE)*)"_s)
            .replace(u"QUALIFIER"_s, uR"((?:\ where\ PATH\ is\ (?:[\w.-]+|QUOTED))?)"_s)
            .replace(u"VALUE"_s, uR"((?:QUOTED|'[^']*'|empty))"_s)
            .replace(u"PATH"_s,
                     uR"((?:[A-Za-z]\w\w?(?:\[[\d*]+\])?[-.]\d[\d.\[\]*]*|/[-\w.:/@\[\]*]+)"
                     uR"(|\$(?:[-\w.@$*]|\[(?:[\d*]+|"(?:[^"\\]|\\.)*")\])+))"_s)
            .replace(u"QUOTED"_s, uR"((?:"(?:[^"]|"")*+(?:"|\z)|[“„][^“”]*[”“]))"_s),
        QRegularExpression::UseUnicodePropertiesOption);
    return pattern;
}

// Quotation marks could stand anywhere in a word.
QString quotedSavedText(QString typed)
{
    static const QRegularExpression quotation(
        uR"re("((?:[^"]|"")*+)(?:"|\z)|\A[“„]([^“”]*)[”“])re"_s);
    if (!typed.contains(quotation) && typed.endsWith(u','))
        typed.chop(1);
    const QString text = typed.replace(quotation, uR"(\1\2)"_s).replace(u"\"\""_s, u"\""_s);
    return text.isEmpty() ? QString() : quotedConstant(text);
}

// Quotes each value that the present grammar would read differently or refuse.
QString migratedValues(const QString &values, const QString &op)
{
    static const QRegularExpression listed(uR"((?:"(?:[^"]|"")*+(?:"|\z)|[^,\s])+)"_s);
    static const QRegularExpression needsQuotes(uR"("|\A[=~<>!])"_s);
    if (op.endsWith(u'~') || values.startsWith(u'“') || values.startsWith(u'„'))
        return values.contains(needsQuotes) ? quotedSavedText(values) : values;

    QStringList all;
    for (const QRegularExpressionMatch &match : listed.globalMatch(values)) {
        const QString value = match.captured();
        all += value.contains(needsQuotes) ? quotedSavedText(value) : value;
    }
    return all.join(u',');
}

QString migratedCondition(const QRegularExpressionMatch &term)
{
    const QString where = term.captured(u"where");
    const bool hasSeveral = splitOutsideQuotes(where, u" and "_s).size() > 1;
    return hasSeveral ? u"%1(%2)"_s.arg(term.captured().chopped(where.size()), where)
                      : term.captured();
}

QString migratedComparison(const QRegularExpressionMatch &term, SavedGrammar grammar)
{
    const QString key = term.captured(u"key");
    const QString op = term.captured(u"op");
    const QString value = term.captured(u"value");
    const bool hasStage = !StagedField::parse(key).types.empty();
    if (grammar == SavedGrammar::WithoutStages && hasStage) // It was a search for text.
        return key.section(u':', 0, 0) + u':' + quotedSavedText(key.section(u':', 1) + op + value);

    const bool comparesOrder = op.startsWith(u'<') || op.startsWith(u'>'); // Only in Raw.
    const bool searchedAllStages = grammar == SavedGrammar::WithoutStages && !comparesOrder
        && FieldSelector::parse(key);
    const FilterKeyword *keyword = filterKeyword(key);
    const bool isText = keyword && keyword->key == FilterKey::Content;
    const QString values = isText ? quotedSavedText(value) : migratedValues(value, op);
    return (searchedAllStages ? u"all:%1%2"_s.arg(key, op == u":" ? u"="_s : op)
                              : QString(key + op))
        + (values.isEmpty() ? quotedConstant({}) : values);
}

} // namespace

QString migratedSearch(const QString &line, SavedGrammar grammar)
{
    QStringList terms;
    QHash<QString, qsizetype> lists; // Two terms on the status, cause or connector were one list.
    for (const QRegularExpressionMatch &term : savedTermPattern().globalMatch(line)) {
        const QString minus = term.captured(u"minus");
        const QString value = term.captured(u"value");
        const QString key = term.captured(u"key").toLower() + term.captured(u"op");
        const bool isOfWarning = !value.contains(QRegularExpression(uR"(\A[\da-f]{8}\b)"_s));
        const QString list = key + (key == u"cause:" && isOfWarning ? u"w"_s : QString());
        const bool isList = minus.isEmpty()
            && (key == u"status:" || key == u"cause:" || key == u"connector:");
        if (isList && lists.contains(list)) {
            terms[lists[list]] += u',' + migratedValues(value, u":"_s);
        } else if (term.hasCaptured(u"words")) {
            terms += migratedCondition(term);
        } else if (term.hasCaptured(u"key")) {
            terms += minus + migratedComparison(term, grammar);
            if (isList)
                lists.insert(list, terms.size() - 1);
        } else if (const QString text = quotedSavedText(term.captured(u"text")); !text.isEmpty()) {
            terms += minus + text;
        }
    }
    return terms.join(u' ');
}

} // namespace millrace
