// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/errors/error_cause.h"

#include "engine/base/literals.h"
#include "engine/model/errors/error_wording.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QSet>

namespace millrace {

namespace {

// Which words of a text tell causes apart. In doubt a word counts: an error that is wrongly in a
// group is closed or repaired with it, whereas two groups for one cause only take longer.
enum class TellingWords {
    AllButValues,
    Sentence, // A script line tells much, so capitalized words after the first are values.
    LowerCase, // After a NACK's code, even the first can be a name, as in "Lee exists".
    FieldsAndCodes, // A NACK has stated both the problem and its place.
};

QRegularExpression wholeWordPattern(const QString &alternatives,
                                    QRegularExpression::PatternOptions options = {})
{
    return QRegularExpression(QRegularExpression::anchoredPattern(alternatives), options);
}

// The segments are listed because "ORD-12" and "MRN-7" look the same, and are IDs.
bool isNameInStandard(const QString &word)
{
    static const QRegularExpression name = wholeWordPattern(
        uR"((?:ACC|AI[GLPS]|AL1|ARQ|DG1|DRG|EVN|FT1|GT1|IAM|IN[123]|MFE|MRG|MS[AH]|NK1|NTE|OB[RX]|ORC)"
        uR"(|PD1|PID|PR[1T]|PV[12]|QPD|QRD|RGS|ROL|RX[ACDEGOR]|SCH|SPM|TQ1|TXA|Z[A-Z][A-Z\d]))"
        uR"((?:[-.][1-9]\d?(?:[-.][1-9]\d?){0,2})?)"
        uR"(|[A-Z]{3}[\^_][A-Z]\d\d(?:\^\w+)?|NM1\d{0,2}|(?:CLM|DTP|HI|REF|SBR|SV[12])0\d)"_s);
    return word.contains(name);
}

bool isErrorCodeWord(const QString &word, const QString &before)
{
    static const QRegularExpression code = wholeWordPattern(
        uR"((?:ORA|PLS|SQL|ERR|ERROR|E)[-_]?\d{3,5}[A-Z]?|0x[\dA-Fa-f]{1,4}|0x[8C][\dA-Fa-f]{7})"
        uR"(|[245]\.\d\.\d{1,3})"_s);
    static const QRegularExpression label = wholeWordPattern(
        uR"(\w*(?:status|code)|err(?:or|no)?|sqlstate|http(?:/[\d.]+)?|ebms|reason|rc|returned|answered|replied)"_s,
        QRegularExpression::CaseInsensitiveOption);
    // Longer numbers are IDs, as in "Error: 4001234 is unknown".
    static const QRegularExpression shortCode = wholeWordPattern(
        uR"((?:[A-Z]+[-_]?)?\d{1,5}|\d\d[A-Z\d]{3}|[A-Z_]+)"_s);
    return word.contains(code) || (before.contains(label) && word.contains(shortCode));
}

bool announcesName(const QString &word)
{
    static const QRegularExpression noun = wholeWordPattern(
        u"field|segment|component|element|column|property|attribute|parameter|member|table|relation"
        "|constraint|type|event|version|function|method|class"_s,
        QRegularExpression::CaseInsensitiveOption);
    return word.contains(noun);
}

// `before` and `after` are the rest of the text.
bool isQuotedValue(const QString &quoted, const QString &before, const QString &after)
{
    static const QRegularExpression member(uR"re("(\w*)"\s*:\s*$)re"_s);
    static const QRegularExpression ofInstance(
        uR"((?:name|patient\w*|date|time\w*|id|mrn|path|instance)$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression lastWord(uR"((\w+):? $)"_s);
    static const QRegularExpression ofName(
        uR"(^(?:\s*:| field| is (?:required|missing|not defined)))"_s);
    static const QRegularExpression ordinaryWord(uR"(\b\p{Ll})"_s,
                                                 QRegularExpression::UseUnicodePropertiesOption);

    // Any member of a JSON object may hold the reason.
    if (const QRegularExpressionMatch match = member.match(before); match.hasMatch())
        return match.captured(1).contains(ofInstance);
    const QString label = lastWord.match(before).captured(1);
    const bool isName = announcesName(label) || after.contains(ofName) || isNameInStandard(quoted);
    return !isName && !isErrorCodeWord(quoted, label) && !quoted.contains(ordinaryWord);
}

QString withoutQuotedValues(const QString &text)
{
    constexpr qsizetype context = 40;
    static const QRegularExpression quotation(
        uR"re("[^"]*"|“[^”]*”|(?<!\w)'(?:[^']|(?<=\w)'(?=\w))*+')re"_s,
        QRegularExpression::UseUnicodePropertiesOption);
    QString rest = text;
    for (const QRegularExpressionMatch &match : quotation.globalMatch(text)) {
        const qsizetype start = match.capturedStart();
        const qsizetype size = match.capturedLength();
        if (isQuotedValue(text.mid(start + 1, size - 2), text.first(start).right(context),
                          text.mid(start + size, context)))
            rest.replace(start, size, QString(size, u' '));
    }
    return rest;
}

// Removes the values that consist of ordinary words, so that only their surroundings reveal them.
QString withoutKnownValues(const QString &text)
{
    // PostgreSQL writes "Key (name)=(Lee)".
    static const QRegularExpression keyOrDate(
        uR"(=\([^)]*\)|\b(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? )?(?:\d\d? )?)"
        uR"((?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) \d+)"_s);
    // "patient Ann Lee", but neither "Patient Not Found" nor "Patient Account Number is missing".
    static const QRegularExpression person(
        uR"(\b(?:(?:patient|provider|physician|subscriber|Dr\.)|Patient(?=.* \p{Ll}{2})):?\K)"
        uR"((?:,? (?!(?i:id|identifier|name|number|date|class|type|code|status|address|location|record|not|is)\b))"
        uR"(\p{Lu}[\p{L}'-]+\b){2,3}+(?! \p{Lu}))"_s,
        QRegularExpression::UseUnicodePropertiesOption);
    return withoutQuotedValues(text).remove(keyOrDate).remove(person);
}

// Returns the part of `word` that is no ID, number, path or address.
QString withoutInstance(const QString &word)
{
    static const QRegularExpression reference(uR"(^([A-Z][A-Za-z]+)/[^/]*\d)"_s); // "Patient/12"
    static const QRegularExpression instance(uR"([\d@^\\]|^/|/.*[/.])"_s);
    static const QRegularExpression column(uR"(^[A-Za-z_]+\.[A-Za-z_]{3,}\d$)"_s); // "visit.addr2"
    return word.contains(instance) && !word.contains(column) ? reference.match(word).captured(1)
                                                             : word;
}

// The index in "name[0].family" or "OBX(3)-5" depends on the message.
QString withoutIndexes(QString text)
{
    static const QRegularExpression index(uR"((?<=\w)(?:\[\d+\]|\(\d+\)))"_s);
    return text.remove(index);
}

QStringList tellingWordsOf(const QString &text, TellingWords telling)
{
    constexpr qsizetype maxLength = 2000;
    constexpr qsizetype maxWords = 60; // So that the length of an ID does not move the end.
    static const QRegularExpression words(uR"([\w/\\](?:[\w/\\.@^+%~&?-]*\w)?)"_s,
                                          QRegularExpression::UseUnicodePropertiesOption);
    // Such as "1001: No ward", "[1001] No ward" and "503 Service Unavailable".
    static const QRegularExpression leadingCode(
        uR"(^(?|\[?([A-Z]*-?\d{3,4})(?:\]|:| -)|([45]\d\d) \p{Lu}))"_s);

    QStringList found{leadingCode.match(text).captured(1)};
    QString before;
    const QString rest = withoutKnownValues(withoutIndexes(text.left(maxLength)));
    for (const QRegularExpressionMatch &match : words.globalMatch(rest)) {
        const QString word = match.captured();
        // "field 5" names a field, whereas "column 5" is a position in one message.
        const bool isName = announcesName(before) && telling != TellingWords::FieldsAndCodes
            && (!word.front().isDigit() || before == u"field" || before == u"version");
        const bool startsSentence = before.isEmpty() && word != word.toUpper();
        const bool isLowerCaseWord = word.size() > 1 && word.front().isLower();
        const bool isOrdinary = telling == TellingWords::AllButValues
            || (telling == TellingWords::Sentence && startsSentence)
            || (telling != TellingWords::FieldsAndCodes && isLowerCaseWord);
        if (isName || isNameInStandard(word) || isErrorCodeWord(word, before))
            found += word;
        else if (const QString kept = isOrdinary ? withoutInstance(word) : QString();
                 !kept.isEmpty())
            found += kept;

        before = word;
        if (found.size() > maxWords)
            break;
    }
    return found;
}

TellingWords tellingWordsFor(const ParsedError &error, const SourceLocation &location)
{
    const bool hasPlace = error.protocol == ParsedError::Protocol::Hl7 && !error.fields.isEmpty();
    if (error.hasSpecificCode && hasPlace)
        return TellingWords::FieldsAndCodes;
    if (error.hasSpecificCode || hasPlace)
        return TellingWords::LowerCase;
    return location.line > 0 ? TellingWords::Sentence : TellingWords::AllButValues;
}

QString causeDigest(const QString &identity, qsizetype bytes)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(identity.toUtf8(), QCryptographicHash::Sha256)
            .first(bytes)
            .toHex());
}

} // namespace

QString errorSignature(const ParsedError &error, const SourceLocation &location)
{
    QStringList fields;
    for (const QString &field : error.fields)
        fields += withoutIndexes(field);
    fields.removeDuplicates();

    // Some servers of one receiver may send the standard phrase, and others none.
    const auto ownWords = [](const QString &text, TellingWords wanted) {
        return tellingWordsOf(isStandardHttpPhrase(text) ? QString() : text, wanted).join(u' ');
    };
    const QStringList parts{error.category(),
                            location.toStored(),
                            ownWords(error.activity, TellingWords::AllButValues),
                            error.status,
                            ownWords(error.phrase, TellingWords::AllButValues),
                            error.codes.join(u' '),
                            fields.join(u' '),
                            ownWords(error.wholeText, tellingWordsFor(error, location))};
    return causeDigest(parts.join(u'\n'), 8);
}

QString errorCause(const QString &signature, MetaDataId connector, ErrorState state)
{
    return causeDigest(u"%1 %2 %3"_s.arg(connector).arg(int(state)).arg(signature), 4);
}

QString commonSummary(const QString &shown, const QStringList &others)
{
    const QString text = ParsedError::of(shown).text;
    const qsizetype start = shown.lastIndexOf(text);
    if (text.isEmpty() || start < 0)
        return shown;

    const QString ellipsis = u"…"_s;
    QStringList words = text.split(u' ');
    const QStringView before = QStringView(shown).first(start);
    const QStringView after = QStringView(shown).sliced(start + text.size());
    for (const QString &other : QSet<QString>(others.begin(), others.end())) {
        // Thousands are compared at each count, and most need not be parsed.
        const bool hasSameFrame = other.startsWith(before) && other.endsWith(after);
        const QStringList its = (hasSameFrame ? other.chopped(after.size()).mid(start)
                                              : ParsedError::of(other).text)
                                    .split(u' ');
        for (QString &word : words) {
            if (!its.contains(word))
                word = ellipsis;
        }
    }
    const auto areBothLeftOut = [&](const QString &a, const QString &b) {
        return a == ellipsis && b == ellipsis;
    };
    words.erase(std::unique(words.begin(), words.end(), areBothLeftOut), words.end());
    return QString(shown).replace(start, text.size(), words.join(u' '));
}

} // namespace millrace
