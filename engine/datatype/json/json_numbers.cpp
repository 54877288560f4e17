// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/json/json_numbers.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/java/java_double.h"
#include "engine/text/json_tokenizer.h"
#include "engine/text/json_tree.h"

#include <QHash>
#include <QLocale>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <cmath>
#include <set>
#include <vector>

namespace millrace {

namespace {

bool isNumberToken(JsonTokenizer::Token token, QByteArrayView text)
{
    return token == JsonTokenizer::Token::Literal && text.back() >= '0' && text.back() <= '9';
}

// Spares most numbers the conversion. A double holds any 15 digits.
bool isCertainlyScriptSpelling(QByteArrayView number)
{
    constexpr qsizetype safeLength = 15;
    const bool hasSpareZero = number.endsWith('0') && (number.contains('.') || number == "-0");
    return number.size() <= safeLength && !hasSpareZero && !number.contains('e')
        && !number.contains('E') && !number.contains(".000000");
}

// Returns `number` as JSON.stringify() writes it.
QByteArray scriptSpelling(QByteArrayView number)
{
    if (isCertainlyScriptSpelling(number))
        return number.toByteArray();

    bool fits = false;
    const double value = number.toDouble(&fits);
    const bool isTiny = number.sliced(1).contains('-') || number.startsWith("0.")
        || number.startsWith("-0.");
    if (!fits && !isTiny)
        return "null";
    if (value == 0)
        return "0";
    if (std::fabs(value) >= 1e-6 && std::fabs(value) < 1e21)
        return QByteArray::number(value, 'f', QLocale::FloatingPointShortest);
    return QByteArray::number(value, 'e', QLocale::FloatingPointShortest).replace("e-0", "e-");
}

bool isRoundedTo(QByteArrayView number, const QByteArray &spelling)
{
    return spelling != "0"
        && significantDigits(number.toByteArray()) != significantDigits(spelling);
}

// 0.10000000000000001 is how many programs print the double 0.1, so no digit of it is data.
bool isPrintedDouble(QByteArrayView number)
{
    constexpr qsizetype digitsOfDouble = 17;
    return number.contains('.') && significantDigits(number.toByteArray()).size() <= digitsOfDouble;
}

// A number in a JSON text. Its place is given by hashes.
struct PlacedNumber
{
    QByteArrayView text;
    QByteArray spelling; // See scriptSpelling().
    size_t key = 0; // The innermost one.
    size_t keys = 0; // All that lead to it.
    size_t path = 0; // These and the indexes.
    size_t arrayContent = 0; // All keys and values of the outermost array that it is in.
};

// Collects the numbers of a JSON text with their places.
class NumberFinder
{
public:
    static std::vector<PlacedNumber> find(QByteArrayView json)
    {
        NumberFinder finder;
        JsonTokenizer tokens(json);
        for (Token token = tokens.next(); token != Token::EndOfInput; token = tokens.next()) {
            Budget::spend(1);
            finder.read(token, tokens);
        }
        return std::move(finder.m_numbers);
    }

private:
    using Token = JsonTokenizer::Token;
    struct Level
    {
        PlacedNumber place; // Of the current member or item.
        bool isArray = false;
    };

    static size_t hashOfString(const JsonTokenizer &tokens)
    {
        if (!tokens.content().contains('\\'))
            return qHash(tokens.content());
        return qHash(QByteArrayView(unquoteJson(tokens.text()).value_or(QString()).toUtf8()));
    }

    void read(Token token, const JsonTokenizer &tokens)
    {
        Level &level = m_levels.back();
        if (token == Token::Open) {
            open(tokens.text());
        } else if (token == Token::Close) {
            close();
        } else if (token == Token::Comma && level.isArray) {
            level.place.path = qHashMulti(level.place.path, ',');
        } else if (token == Token::String) {
            readString(hashOfString(tokens), tokens.peek());
        } else if (isNumberToken(token, tokens.text())) {
            PlacedNumber &number = m_numbers.emplace_back(level.place);
            number.text = tokens.text();
            number.spelling = scriptSpelling(number.text);
            m_arrayContent = qHashMulti(m_arrayContent, number.spelling);
        } else if (token == Token::Literal) {
            m_arrayContent = qHashMulti(m_arrayContent, tokens.text());
        }
    }

    void readString(size_t hash, Token next)
    {
        m_arrayContent = qHashMulti(m_arrayContent, hash);
        if (next != Token::Colon || m_levels.size() < 2)
            return;

        const PlacedNumber &outer = m_levels[m_levels.size() - 2].place;
        PlacedNumber &place = m_levels.back().place;
        place.key = hash;
        place.keys = qHashMulti(outer.keys, hash);
        place.path = qHashMulti(outer.path, hash);
    }

    void open(QByteArrayView bracket)
    {
        Level level{m_levels.back().place, bracket == "["};
        level.place.path = qHashMulti(level.place.path, bracket);
        if (level.isArray && m_openArrays++ == 0) {
            m_firstOfArray = m_numbers.size();
            m_arrayContent = 0;
        }
        m_levels.push_back(std::move(level));
    }

    void close()
    {
        if (m_levels.size() < 2)
            return;
        if (m_levels.back().isArray && --m_openArrays == 0) {
            for (size_t i = m_firstOfArray; i < m_numbers.size(); ++i)
                m_numbers[i].arrayContent = m_arrayContent;
        }
        m_levels.pop_back();
    }

    std::vector<PlacedNumber> m_numbers;
    std::vector<Level> m_levels = {Level()};
    int m_openArrays = 0;
    size_t m_firstOfArray = 0;
    size_t m_arrayContent = 0;
};

// The numbers that have the same value for a script, and something else in common.
struct NumberGroup
{
    const PlacedNumber *first = nullptr;
    qsizetype count = 0;
    bool isUniform = true; // Whether all have the same digits.
};

class NumberGroups
{
public:
    void add(size_t feature, const PlacedNumber &number)
    {
        NumberGroup &group = m_groups[{feature, number.spelling}];
        if (group.count++ == 0)
            group.first = &number;
        group.isUniform = group.isUniform && group.first->text == number.text;
    }
    NumberGroup find(size_t feature, const PlacedNumber &number) const
    {
        return m_groups.value({feature, number.spelling});
    }

private:
    QHash<std::pair<size_t, QByteArray>, NumberGroup> m_groups;
};

// Decides from which of the numbers that a script has read one that it has written comes.
class NumberOrigins
{
public:
    NumberOrigins(const std::vector<PlacedNumber> &read, const std::vector<PlacedNumber> &written)
    {
        QSet<QByteArray> respelled;
        for (const PlacedNumber &number : read) {
            if (number.text != number.spelling)
                respelled.insert(number.spelling);
        }

        for (const PlacedNumber &number : read) {
            if (!respelled.contains(number.spelling))
                continue;
            m_byValue.add(0, number);
            m_byKey.add(number.key, number);
            m_byKeys.add(number.keys, number);
            m_byPath.add(number.path, number);
        }
        for (const PlacedNumber &number : written) {
            if (respelled.contains(number.spelling))
                m_writtenByKeys.add(number.keys, number);
        }
    }

    // Returns null if that is not certain.
    const PlacedNumber *of(const PlacedNumber &number) const
    {
        const NumberGroup equal = m_byValue.find(0, number);
        if (equal.count == 0 || number.text != number.spelling)
            return nullptr;
        if (equal.isUniform && isRoundedTo(equal.first->text, number.spelling))
            return equal.first;

        if (const NumberGroup alike = m_byKeys.find(number.keys, number); alike.count > 0)
            return alike.isUniform ? alike.first : atSameIndex(number, alike);

        // A step may have moved an object. A short number under another key may be its own.
        const NumberGroup moved = m_byKey.find(number.key, number);
        const bool isCertain = moved.count > 0 && moved.isUniform
            && !isRoundedTo(moved.first->text, number.spelling);
        return isCertain ? moved.first : nullptr;
    }

private:
    // Two long IDs can have the same value, and a step may have sorted their array.
    const PlacedNumber *atSameIndex(const PlacedNumber &number, const NumberGroup &alike) const
    {
        const NumberGroup same = m_byPath.find(number.path, number);
        const bool hasKeptAll = m_writtenByKeys.find(number.keys, number).count == alike.count;
        if (same.count == 0 || !same.isUniform || !hasKeptAll)
            return nullptr;

        const bool isInDoubt = isRoundedTo(same.first->text, number.spelling)
            && same.first->arrayContent != number.arrayContent;
        return isInDoubt ? nullptr : same.first;
    }

    NumberGroups m_byValue;
    NumberGroups m_byKey;
    NumberGroups m_byKeys;
    NumberGroups m_byPath;
    NumberGroups m_writtenByKeys;
};

} // namespace

void JsonNumbers::collect(const QByteArray &json)
{
    bool hasOtherSpelling = false;
    JsonTokenizer tokens(json);
    for (JsonTokenizer::Token token; (token = tokens.next()) != JsonTokenizer::Token::EndOfInput;) {
        Budget::spend(1);
        const QByteArrayView number = tokens.text();
        if (!isNumberToken(token, number) || isCertainlyScriptSpelling(number))
            continue;

        const QByteArray spelling = scriptSpelling(number);
        hasOtherSpelling = hasOtherSpelling || spelling != number;
        if (spelling == "null") {
            m_roundedTexts << spelling << "Infinity";
        } else if (isRoundedTo(number, spelling) && !isPrintedDouble(number)) {
            m_roundedTexts << spelling.sliced(spelling.startsWith('-') ? 1 : 0)
                           << javaDoubleText(std::fabs(number.toDouble())).toLatin1();
        }
    }
    if (hasOtherSpelling)
        m_texts += json;
}

QByteArray JsonNumbers::restore(const QByteArray &json, const QByteArrayList &computedKeys) const
{
    if (isEmpty() || JsonTokenizer(json).peek() != JsonTokenizer::Token::Open)
        return json;

    std::vector<PlacedNumber> read;
    for (const QByteArray &text : m_texts)
        std::ranges::move(NumberFinder::find(text), std::back_inserter(read));
    const std::vector<PlacedNumber> written = NumberFinder::find(json);
    const NumberOrigins origins(read, written);

    QSet<size_t> computed;
    for (const QByteArray &key : computedKeys)
        computed.insert(qHash(QByteArrayView(key)));

    QByteArray restored;
    const char *copied = json.constBegin();
    for (const PlacedNumber &number : written) {
        const PlacedNumber *origin = computed.contains(number.key) ? nullptr : origins.of(number);
        if (origin) {
            restored.append(QByteArrayView(copied, number.text.begin())).append(origin->text);
            copied = number.text.end();
        }
    }
    return restored.append(QByteArrayView(copied, json.constEnd()));
}

QByteArrayList computedKeysOf(const QByteArray &script)
{
    static const QRegularExpression assignment(uR"re(
        (?| \.(\w+) | \[\s*['"]([^'"]+)['"]\s*\] | ['"]?\b(\w+)['"]?(?=\s*:) ) \s*+
        (?: [-+*/%]= | \+\+ | --
          | (?:=(?!=)|:) (?: '[^'\n]*' | "[^"\n]*" | [^;,{}\n'"/] | /(?![/*]) )*?
            (?: \b(?:parseInt|Math\.\w+)\s*\( | [-+*%] | /(?![/*]) ) ))re"_s,
                                               QRegularExpression::ExtendedPatternSyntaxOption);
    QByteArrayList keys;
    for (const QRegularExpressionMatch &match : assignment.globalMatch(QString::fromUtf8(script)))
        keys += match.captured(1).toUtf8();
    return keys;
}

QByteArrayList numbersIn(QByteArrayView text, const QByteArrayList &numbers)
{
    QSet<QByteArrayView> wanted;
    std::set<qsizetype> lengths;
    QByteArrayList found;
    for (const QByteArray &number : numbers) {
        if (wanted.contains(number))
            continue;
        wanted.insert(number);
        if (number.back() <= '9')
            lengths.insert(number.size());
        else if (text.contains(number)) // A word such as Infinity.
            found += number;
    }

    const auto isDigitAt = [text](qsizetype at) {
        return at < text.size() && text[at] >= '0' && text[at] <= '9';
    };
    for (qsizetype end = 1; end <= text.size() && !lengths.empty(); ++end) {
        if (!isDigitAt(end - 1) || isDigitAt(end))
            continue;
        for (const qsizetype length : lengths) {
            if (length <= end && wanted.remove(text.sliced(end - length, length)))
                found += text.sliced(end - length, length).toByteArray();
        }
    }
    return found;
}

} // namespace millrace
