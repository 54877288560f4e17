// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/typed_values.h"

#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

struct TypedValues
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::TypedValues)
};

// Commas in quotation marks and brackets do not count, but the apostrophe in O'Brien is no such
// mark. A stray comma adds no empty value, which every field would contain.
QStringList splitAtCommas(const QString &typed)
{
    static const QRegularExpression value(
        uR"re((?=[^,\s])(?:((?<![\p{L}\d])(?:"[^"]*"|'[^']*')|[(\[](?:(?1)|[^()\[\]])*+[)\]])|[^,\n])+)re"_s);
    QStringList values;
    for (auto matches = value.globalMatch(typed); matches.hasNext();)
        values << matches.next().captured().trimmed();
    return values.isEmpty() ? QStringList(typed.trimmed()) : values;
}

// As a text, what a user of OIE types out of habit would silently never match.
bool isMeantAsScript(const QString &value)
{
    static const QRegularExpression script(
        uR"re(^[='"]|^(msg|tmp)[\[.]|\$\w*[({]|^([a-z_]\w*|[\w.]+\.[a-z]\w*|String|Number|XMLList)\(|^new \w.*\(|\|\||&&|\+\s*['"]|^[(\[].*['",])re"_s);
    return !unquotedConstant(value) && !variableIn(value) && value.contains(script);
}

bool isJsonKeyword(const QString &value)
{
    return value == u"true" || value == u"false" || value == u"null";
}

// The first spelling of each condition is the one that is shown.
constexpr std::pair<const char *, const char *> conditionWords[] = {
    {"EXISTS", "exists"},     {"NOT_EXIST", "does not exist"},
    {"EQUALS", "is"},         {"NOT_EQUAL", "is not"},
    {"CONTAINS", "contains"}, {"NOT_CONTAIN", "does not contain"},
    {"EQUALS", "="},          {"EQUALS", "=="},
    {"NOT_EQUAL", "!="}};

} // namespace

std::optional<QString> unquotedConstant(const QString &text)
{
    static const QRegularExpression quoted(uR"re(\A(?:"((?:[^"]|"")*)"|'([^']*)')\z)re"_s);
    const QRegularExpressionMatch match = quoted.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    return QString(match.captured(1).replace(u"\"\""_s, u"\""_s) + match.captured(2));
}

std::optional<QString> variableIn(const QString &text)
{
    static const QRegularExpression variable(uR"(\A\$(?:\{([^{}]+)\}|\('([^']+)'\))\z)"_s);
    const QRegularExpressionMatch match = variable.match(text);
    return match.hasMatch() ? std::optional<QString>(match.captured(1) + match.captured(2))
                            : std::nullopt;
}

QStringList splitOutsideQuotes(const QString &text, const QString &separator)
{
    QStringList pieces;
    bool isQuoted = false;
    qsizetype start = 0;
    for (qsizetype at = 0; at < text.size(); ++at) {
        isQuoted ^= text[at] == u'"';
        if (!isQuoted && at >= start
            && QStringView(text).mid(at).startsWith(separator, Qt::CaseInsensitive)) {
            pieces << text.mid(start, at - start).trimmed();
            start = at + separator.size();
        }
    }
    return pieces << text.mid(start).trimmed();
}

QString TypedComparison::text() const
{
    QStringList words{field};
    if (quantifier)
        words.prepend(*quantifier == authoring::mapping::Quantifier::Any ? u"any"_s : u"every"_s);
    const auto *known = std::ranges::find_if(
        conditionWords, [this](const auto &word) { return condition == word.first; });
    words << QLatin1String(known == std::end(conditionWords) ? "" : known->second) << values;
    return words.join(u' ').trimmed();
}

std::optional<TypedComparison> splitComparison(const QString &text)
{
    static const QRegularExpression form(
        uR"(\A(?:(any|every) )?(.+?)(?|\s*(!=|==?)\s*(.*)| (exists|does not exist)())"
        R"(| (is not|is|contains|does not contain) (.*))\z)"_s);
    const QRegularExpressionMatch match = form.match(text.trimmed());
    if (!match.hasMatch())
        return std::nullopt;

    using enum authoring::mapping::Quantifier;
    TypedComparison comparison{{}, match.captured(2), {}, match.captured(4)};
    if (!match.captured(1).isEmpty())
        comparison.quantifier = match.captured(1) == u"any" ? Any : Every;
    for (const auto &[condition, word] : conditionWords) {
        if (match.captured(3) == QLatin1String(word))
            comparison.condition = condition;
    }
    return comparison;
}

Result<QStringList> readValues(const QString &typed)
{
    QStringList values;
    for (const QString &value : splitAtCommas(typed)) {
        if (variableIn(value) || isMeantAsScript(value)) {
            return Error{ErrorCode::Invalid,
                         TypedValues::tr("This condition compares only with text. If %1 is text, "
                                         "put it in quotation marks.")
                             .arg(value)};
        }
        values << unquotedConstant(value).value_or(value);
    }
    return values;
}

Result<QString> readOneValue(const QString &typed)
{
    ASSIGN_OR_RETURN(const QStringList values, readValues(typed));
    if (values.size() > 1) {
        return Error{ErrorCode::Invalid,
                     TypedValues::tr("This condition takes one value. Use a loop for several, or "
                                     "quotation marks for a text with a comma.")};
    }
    return values.first();
}

QString shownValue(const QString &value)
{
    static const QRegularExpression word(uR"(\A[\w.-]+\z)"_s);
    const bool isPlain = value.contains(word) && !isMeantAsScript(value) && !isJsonKeyword(value);
    return isPlain ? value : authoring::mapping::quotedConstant(value);
}

QStringList ruleValues(const QString &typed, const QString &field)
{
    using authoring::mapping::literal;
    const QString whole = typed.trimmed();
    if (whole.startsWith(u'=') && whole.size() > 1)
        return {whole.mid(1).trimmed()};

    // In JavaScript, 5 equals '5', but true does not equal 'true'.
    const bool testsText = field.isEmpty() || field.trimmed().endsWith(u".toString()")
        || field.startsWith(u"String(");
    QStringList expressions;
    for (const QString &value : splitAtCommas(whole)) {
        if (const std::optional<QString> name = variableIn(value))
            expressions << u"$(%1)"_s.arg(literal(*name));
        else if (value.startsWith(u'=') && value.size() > 1)
            expressions << value.mid(1).trimmed();
        else if (isMeantAsScript(value) || (isJsonKeyword(value) && !testsText))
            expressions << value;
        else
            expressions << literal(unquotedConstant(value).value_or(value));
    }
    return expressions;
}

QString shownRuleValue(const QString &expression)
{
    static const QRegularExpression variable(uR"(\A\$\('([\w .-]+)'\)\z)"_s);
    const QString code = expression.trimmed();
    if (const QRegularExpressionMatch match = variable.match(code); match.hasMatch())
        return u"${%1}"_s.arg(match.captured(1));

    authoring::mapping::TextCursor cursor(code);
    const QString text = cursor.string().value_or(QString());
    return cursor.rest().isEmpty() ? shownValue(text) : QString(u'=' + code);
}

} // namespace millrace::ui
