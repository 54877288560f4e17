// SPDX-License-Identifier: GPL-3.0-or-later
// Checks date patterns, regular expressions and other literal text.
#include "engine/script/mistakes/checked_script.h"
#include "engine/text/java/java_date_format.h"

#include <QRegularExpression>

namespace millrace::mistakes {

namespace {

// Returns what the field `i` of a date pattern should be. `letters` has one for each field.
QString intendedDateField(const QString &field, const QString &letters, qsizetype i)
{
    const auto isAt = [&letters](qsizetype at, QStringView wanted) {
        return at >= 0 && at < letters.size() && wanted.contains(letters[at]);
    };
    const bool followsHour = isAt(i - 1, u"HhKk");
    const bool isInDate = isAt(i - 1, u"yYdD") || isAt(i + 1, u"yYdD");

    switch (letters[i].unicode()) {
    case u'm': return isInDate && !followsHour && !isAt(i + 1, u"s") ? field.toUpper() : field;
    case u'M':
        return followsHour && (!isInDate || letters.count(u'M') > 1) ? field.toLower() : field;
    case u'Y': return letters.contains(u'w') ? field : field.toLower();
    case u'D':
        return (isAt(i - 1, u"Mm") || isAt(i + 1, u"Mm")) && !letters.contains(u'd')
            ? field.toLower()
            : field;
    case u'h':
        return letters.contains(u'a') || letters.contains(u'B')
                || !letters.contains(u'd', Qt::CaseInsensitive)
            ? field
            : field.toUpper();
    case u'S':
        return isAt(i - 1, u"Mm") && field.size() == 2 && !letters.contains(u's') ? field.toLower()
                                                                                  : field;
    case u'T': return u"'T'"_s;
    default: return field;
    }
}

DiagnosticCode codeOfDateField(QChar letter)
{
    switch (letter.unicode()) {
    case u'm': return "date-pattern/minutes"_code;
    case u'M': return "date-pattern/month"_code;
    case u'Y': return "date-pattern/week-year"_code;
    case u'D': return "date-pattern/day-of-year"_code;
    case u'h': return "date-pattern/hour"_code;
    case u'S': return "date-pattern/fraction"_code;
    default: return "date-pattern/letter"_code;
    }
}

void checkDatePattern(CheckedScript &script, const Node &argument)
{
    using Token = DatePatternToken;
    const Node &literal = script.resolved(argument);
    constexpr qsizetype maxPatternSize = 100;
    if (!literal.is(Kind::String) || literal.text.size() > maxPatternSize)
        return;
    const QString pattern = QString::fromUtf8(literal.text).replace(u"\\'"_s, u"'"_s);
    const Result<std::vector<Token>> tokens = tokenizeDatePattern(pattern);
    if (!tokens || pattern.contains(u'\\') || pattern.contains(u"''"))
        return;

    QString letters;
    for (const Token &token : *tokens) {
        if (token.kind == Token::Kind::Field)
            letters += token.text.front();
    }

    QString corrected, explained;
    qsizetype field = 0;
    for (const Token &token : *tokens) {
        const QString text = token.kind == Token::Kind::Field
            ? intendedDateField(token.text, letters, field++)
            : token.text;
        // The year of the week is nearly always right, so any other mistake matters more.
        if (text != token.text && (explained.isEmpty() || explained.startsWith(u'Y')))
            explained = token.text;
        corrected += token.kind == Token::Kind::Quoted ? u"'%1'"_s.arg(text) : text;
    }
    if (!explained.isEmpty())
        script.report(literal, codeOfDateField(explained.front()),
                      {explained.toUtf8(), corrected.toUtf8()});
}

void checkDatePatterns(CheckedScript &script, const Node &call)
{
    const QByteArrayView function = call[0].is(Kind::Name) ? call[0].text : call[0].key();
    const bool isDateUtil = script.isGlobal(call[0][0], "DateUtil");
    if (isDateUtil || isOneOf(function, "ofPattern SimpleDateFormat"))
        checkDatePattern(script, call[1]);
    if (isDateUtil && function == "convertDate")
        checkDatePattern(script, call[2]);
}

void checkSearchPattern(CheckedScript &script, const Node &call)
{
    static const QRegularExpression quoted(u"^/.+/(g|gi|ig|gm)$"_s);
    const Node &pattern = call[1];
    const Type type = script.typeOf(call[0][0]);
    const bool isJava = type == Type::JavaText || type == Type::MapValue;
    if (isJava && isOneOf(call.method(), "replaceAll split")
        && pattern.is(Kind::String, "| ^ . * \\| \\^ \\."))
        script.report(pattern, "search-pattern/java"_code, {call.method(), pattern.text.last(1)});
    else if (pattern.is(Kind::RegExp, "/|/ /|/g /^/g")
             || (call.method() == "split" && pattern.is(Kind::RegExp, "/^/ /./")))
        script.report(pattern, "search-pattern/operator"_code, {pattern.text.sliced(1, 1)});
    else if (pattern.is(Kind::String) && call.method() == "replace"
             && QString::fromUtf8(pattern.text).contains(quoted))
        script.report(pattern, "search-pattern/quoted"_code, {pattern.text});
}

void checkTemplateSyntax(CheckedScript &script, const Node &literal)
{
    static const QRegularExpression reference(uR"(\$\{(?!DICOMMESSAGE)([A-Za-z_][\w.]*)\})"_s);
    if (!literal.text.contains("${") || script.usesMember("replace replaceAll replaceValues"))
        return;
    const QByteArray name = reference.match(QString::fromUtf8(literal.text)).captured(1).toUtf8();

    const Node *text = &literal;
    constexpr int maxTerms = 100;
    for (int terms = 0; terms < maxTerms && text->parent().is(Kind::Binary, "+"); ++terms)
        text = &text->parent();
    const Node &user = text->parent();
    // A mapping table names its rows like this: MappingTable.row = '${mrn}'.
    if (user.is(Kind::Assignment)
        && (user[0][0].is(Kind::Name, "MappingTable") || user[0][0].is(Kind::Name, "Mapping")))
        return;

    const bool isArgument = user.is(Kind::Call)
        && (script.isGlobal(user[0][0], "DateUtil FileUtil logger router")
            || user.method().startsWith("execute"));
    // Longer text in a variable or a map may be a template that other code fills in.
    const bool isOnlyReference = text == &literal && literal.text.size() == name.size() + 3;
    const bool isKept = user.is(Kind::Variable) || user.is(Kind::Assignment);
    const bool isValue = (isOnlyReference && (isKept || script.isStored(*text)))
        || (isKept && script.isStored(*text));
    const bool isSql = isKept && script.usesMember("executeCachedQuery executeUpdate");
    if (name.isEmpty()
        || !(isArgument || isValue || isSql || (isEquality(user) && user[0].kind == user[1].kind)))
        return;

    const QByteArray instead = name.startsWith("message.")
        ? QByteArray("connectorMessage" + name.mid(name.indexOf('.')))
        : QByteArray("$('" + name + "')");
    script.report(literal, "template-syntax-in-script"_code, {name, instead});
}

void checkBackslashes(CheckedScript &script, const Node &literal)
{
    static const QRegularExpression lost(
        uR"(^[C-Zc-z]:\\\w\w+[\\.]|(?<!\\)\\(\.br|[EFRST])\\(?!\\?[.*+]))"_s);
    if (literal.text.contains('\\') && QString::fromUtf8(literal.text).contains(lost))
        script.report(literal, "single-backslash"_code);
}

} // namespace

void checkLiterals(CheckedScript &script, const Node &node)
{
    if (node.is(Kind::String)) {
        checkTemplateSyntax(script, node);
        checkBackslashes(script, node);
    } else if (node.is(Kind::Call) || node.is(Kind::New)) {
        checkDatePatterns(script, node);
        checkSearchPattern(script, node);
    }
}

} // namespace millrace::mistakes
