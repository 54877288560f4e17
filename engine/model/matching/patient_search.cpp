// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/patient_search.h"

#include "engine/base/literals.h"
#include "engine/model/matching/search_text.h"

#include <QDate>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>

#include <ranges>

namespace millrace {

namespace {

// Unicode does not decompose these letters, but keyboards without them write them like this.
const char *plainSpellingOf(char32_t letter)
{
    switch (letter) {
    case U'ß': return "ss";
    case U'æ': return "ae";
    case U'œ': return "oe";
    case U'ø': return "o";
    case U'ł': return "l";
    case U'đ':
    case U'ð': return "d";
    case U'ħ': return "h";
    case U'ı': return "i";
    case U'þ': return "th";
    default: return nullptr;
    }
}

void appendWithoutAccent(char32_t original, QString &text)
{
    const char32_t c = QChar::toCaseFolded(original);
    const bool isAccent = c >= 0x300 && c <= 0x36f;
    const bool isApostrophe = c == 0x2bc; // Unicode calls this one a letter.
    if (isAccent || c == QChar::ByteOrderMark)
        return;

    if (isApostrophe || (!QChar::isLetterOrNumber(c) && !QChar::isMark(c))) {
        text += u' ';
    } else if (const char *plain = plainSpellingOf(c)) {
        text += QLatin1String(plain);
    } else if (QChar::decompositionTag(c) == QChar::NoDecomposition) {
        text += QStringView(QChar::fromUcs4(c));
    } else {
        for (const char32_t part : QChar::decomposition(c).toUcs4())
            appendWithoutAccent(part, text);
    }
}

bool isDigitAt(const QByteArray &text, qsizetype at)
{
    return at >= 0 && at < text.size() && text[at] >= '0' && text[at] <= '9';
}

// O'Neil is also written ONeil and O Neil. Returns whether `first` and `rest` may be such parts.
bool areHalvesOfName(QByteArrayView first, QByteArrayView rest)
{
    const auto isLetter = [](char c) { return c >= 'a' && c <= 'z'; };
    return first.size() <= 2 && std::ranges::all_of(first, isLetter) && rest.size() >= 2
        && (isLetter(rest[0]) || uchar(rest[0]) >= 0x80);
}

QByteArrayList endingsOfName(const QByteArray &word)
{
    QByteArrayList endings;
    for (const qsizetype length : {1, 2}) {
        if (areHalvesOfName(word.left(length), word.mid(length)))
            endings += word.mid(length);
    }
    return endings;
}

// In "Ann B. Lake", the initial is no part of the name that follows it.
QByteArrayList wordsWithJoinedNames(const QString &text)
{
    static const QRegularExpression joint(
        uR"((?<![\p{L}\p{N}\p{M}])(?:[A-Za-z]{1,2}\K['’ʼ]|(?i:o|mc)\K )(?=\p{L}{2}))"_s);
    return wordsOfPatient(text) + wordsOfPatient(QString(text).remove(joint));
}

QString withoutApostrophes(QString text)
{
    static const QRegularExpression apostrophe(
        uR"((?<![\p{L}\p{N}\p{M}])[A-Za-z]{1,2}\K['’ʼ](?=[A-Za-z]{2}))"_s);
    return text.remove(apostrophe);
}

// Turns "11 Feb 1944" and "February 11, 1944" into "1944-2-11". Without the spaces, it could be an
// identifier.
QString withNumberedMonths(QString text)
{
    static const QRegularExpression date(
        uR"((?<!\S)(?|(\d\d?)\.? +([a-z]{3,9})|()([a-z]{3,9})\.? +(\d\d?))[.,]? +(\d{4})(?!\S))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = date.match(text);
    for (int month = 1; match.hasMatch() && month <= 12; ++month) {
        if (!QLocale::c().monthName(month).startsWith(match.captured(2), Qt::CaseInsensitive))
            continue;
        const QString day = match.captured(1) + match.captured(3);
        return text.replace(match.capturedStart(), match.capturedLength(),
                            u"%1-%2-%3"_s.arg(match.captured(4), QString::number(month), day));
    }
    return text;
}

QByteArrayList birthDatesMeantBy(const QByteArray &word)
{
    static const QRegularExpression yearFirst(
        uR"(\A(?|(\d{4})(\d\d)(\d\d)|(\d{4})[-./](\d\d?)[-./](\d\d?))\z)"_s);
    static const QRegularExpression yearLast(uR"(\A(\d\d?)[-./](\d\d?)[-./](\d\d|\d{4})\z)"_s);
    QByteArrayList dates;
    const auto add = [&dates](const QString &year, const QString &month, const QString &day) {
        constexpr int leapYear = 2000;
        if (QDate::isValid(leapYear, month.toInt(), day.toInt()))
            dates += u"%1%2%3"_s
                         .arg(year, month.rightJustified(2, u'0'), day.rightJustified(2, u'0'))
                         .toLatin1();
    };

    const QString text = QString::fromUtf8(word);
    if (const QRegularExpressionMatch iso = yearFirst.match(text); iso.hasMatch()) {
        add(iso.captured(1), iso.captured(2), iso.captured(3));
    } else if (const QRegularExpressionMatch local = yearLast.match(text); local.hasMatch()) {
        add(local.captured(3), local.captured(1), local.captured(2));
        add(local.captured(3), local.captured(2), local.captured(1));
    }
    return dates;
}

bool isBornOn(const Patient &patient, const QByteArray &date)
{
    const QByteArray born = patient.birthDate.toLatin1();
    if (date.size() == 6)
        return born.size() == 8 && born.endsWith(date);
    return born.startsWith(date);
}

bool isRequiredPatient(const SearchTerm &term)
{
    return term.hasKey(FilterKey::Patient) && !term.excludes()
        && term.condition.comparison.values.size() == 1;
}

// Replaces each such condition in place, so that the rest of `line` stays as it was typed.
QString withoutRequiredPatients(QString line,
                                const std::function<QString(const QString &)> &replace)
{
    const std::vector<SearchTerm> terms = splitSearch(line);
    for (const SearchTerm &term : terms | std::views::reverse) {
        if (isRequiredPatient(term))
            line.replace(term.start, term.length,
                         replace(term.condition.comparison.values.front().text));
    }
    return line;
}

QString spacedPatientWords(QString text)
{
    static const QRegularExpression separator(uR"([,·…*"])"_s);
    return text.replace(separator, u" "_s).simplified();
}

} // namespace

QByteArray withoutAccents(const QByteArray &text)
{
    uchar all = 0;
    for (const char c : text)
        all |= uchar(c);
    if (all < 0x80)
        return text;

    const auto isAsciiByte = [](char c) { return uchar(c) < 0x80; };
    QByteArray result;
    result.reserve(text.size());
    for (const char *at = text.begin(); at != text.end();) {
        const char *const start = std::find_if_not(at, text.end(), isAsciiByte);
        const char *const end = std::find_if(start, text.end(), isAsciiByte);
        QString plain;
        for (const char32_t c : QString::fromUtf8(start, end - start).toUcs4())
            appendWithoutAccent(c, plain);
        result.append(at, start - at).append(plain.toUtf8());
        at = end;
    }
    return result;
}

// Punctuation between digits does not end a word, so that 123 is no word of 123-45-6789.
QByteArrayList wordsOfPatient(const QString &text)
{
    QByteArray folded = withoutAccents(text.toUtf8()).toLower();
    for (qsizetype at = 0; at < folded.size(); ++at) {
        const char c = folded[at];
        const bool joinsDigits = (c == '-' || c == '.' || c == '/') && isDigitAt(folded, at - 1)
            && isDigitAt(folded, at + 1);
        if (uchar(c) < 0x80 && !QChar::isLetterOrNumber(uchar(c)) && !joinsDigits)
            folded[at] = ' ';
    }
    QByteArrayList words = folded.split(' ');
    words.removeAll(QByteArray());
    return words;
}

QString Patient::shownIdentifier() const
{
    const auto shown = std::ranges::find(identifiers, false, &PatientIdentifier::isConfidential);
    return shown == identifiers.end() ? QString() : shown->value;
}

PatientSearch::PatientSearch(const QString &text)
{
    const QString typed = withNumberedMonths(text);
    for (const QString &token : spacedPatientWords(typed).split(u' ')) {
        const QByteArrayList parts = wordsOfPatient(token);
        if (parts.size() > 1 && std::ranges::any_of(token, [](QChar c) { return c.isDigit(); }))
            m_identifiers.push_back(parts);
    }

    const QByteArrayList words = wordsOfPatient(withoutApostrophes(typed));
    for (const QByteArray &word : words) {
        // A number that stands alone is an identifier.
        const bool mayBeYear = words.size() > 1 && word.size() == 4 && word.toInt() >= 1800;
        m_words.push_back({word, mayBeYear ? QByteArrayList{word} : birthDatesMeantBy(word),
                           endingsOfName(word)});
    }
}

bool PatientSearch::matches(const Patient &patient) const
{
    QStringList texts = patient.nameParts + QStringList(patient.resourceId);
    for (const PatientIdentifier &identifier : patient.identifiers)
        texts += identifier.value;
    QByteArrayList known;
    for (const QString &text : texts)
        known += wordsWithJoinedNames(text);

    const auto isKnown = [&](const Word &word) {
        return known.contains(word.text)
            || std::ranges::any_of(word.dates, std::bind_front(isBornOn, std::cref(patient)));
    };
    const auto isInOneText = [&texts](const QByteArrayList &parts) {
        return std::ranges::any_of(texts, [&parts](const QString &text) {
            const QByteArrayList words = wordsOfPatient(text);
            return !std::ranges::search(words, parts).empty();
        });
    };
    return !isEmpty() && std::ranges::all_of(m_words, isKnown)
        && std::ranges::all_of(m_identifiers, isInOneText);
}

bool PatientSearch::hasWordsOf(const QString &identifier) const
{
    return std::ranges::all_of(wordsOfPatient(identifier), [this](const QByteArray &word) {
        return std::ranges::count(m_words, word, &Word::text) > 0;
    });
}

QStringList searchedPatients(const MessageQuery &query)
{
    QStringList terms;
    for (const ContentCondition &condition : query.contents) {
        if (condition.kind == ContentCondition::Kind::Patient
            && condition.wanted == Wanted::Present)
            terms += condition.text;
    }
    return terms;
}

bool searchesPatient(const MessageQuery &query)
{
    return !searchedPatients(query).isEmpty();
}

QString personLabel(const Person &person, const std::function<QString(const QString &)> &shown)
{
    const auto show = [&shown](const QString &text) { return shown ? shown(text) : text; };
    QStringList all;
    for (const PersonDetails &details : person.details) {
        QStringList parts{details.name, details.birthDate};
        parts.removeAll(QString());
        all += u"%1 (%2)"_s.arg(show(parts.join(u" · "_s)), QLocale().toString(details.messages))
                   .trimmed();
    }
    if (person.details.size() == Person::maxDetails)
        all += u"…"_s;

    const QString details = all.join(u"; "_s);
    return person.identifier.isEmpty() ? details
                                       : u"%1: %2"_s.arg(show(person.identifier), details);
}

QStringList unlistedMerges(const PeopleFound &people)
{
    QStringList merged;
    for (const Person &person : people.listed)
        merged += person.mergedIdentifiers;
    for (const Person &person : people.listed)
        merged.removeAll(person.identifier);
    merged.removeDuplicates();
    return merged;
}

QString patientTerm(const QString &text)
{
    return u"patient:\"%1\""_s.arg(spacedPatientWords(text));
}

QString personTerm(const Person &person)
{
    const bool hasOnlyName = person.identifier.isEmpty() && !person.details.empty();
    return patientTerm(hasOnlyName ? person.details.front().name : person.identifier);
}

QString withOnlyPatient(const QString &line, const QString &term)
{
    QString once = term;
    const auto replace = [&once](const QString &) { return std::exchange(once, {}); };
    return withoutRequiredPatients(line, replace).trimmed();
}

QString withPatientAsText(const QString &line)
{
    return withoutRequiredPatients(line, [](const QString &patient) {
        QStringList words = spacedPatientWords(patient).split(u' ', Qt::SkipEmptyParts);
        std::ranges::transform(words, words.begin(), quotedConstant);
        return words.join(u' ');
    });
}

} // namespace millrace
