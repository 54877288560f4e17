// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/search_reading.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_condition.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/filter_time.h"
#include "engine/model/matching/filter_words.h"
#include "engine/model/matching/message_filter.h"

#include <algorithm>

namespace millrace::authoring {

namespace {

// A term that tests a field.
struct SearchedField
{
    FilterTerm term;
    QString stage; // Such as "sent:", or empty.
    FieldSelector field;
    // What the term says in words, if it can be said. Its quantifier is set.
    std::optional<WrittenCondition> words = {};
    bool isSegment = false;

    bool isHl7() const { return field.syntax() == FieldSelector::Syntax::Hl7; }
    bool isInWords() const { return term.op == FilterOperator::Words; }
};

bool asksForEquality(const FilterTerm &term)
{
    using enum FilterOperator;
    return term.op == Colon || term.op == Equal || term.op == ExactlyEqual;
}

std::optional<WrittenCondition> wordsForTerm(const FilterTerm &term, const FieldSelector &field)
{
    const bool isNegated = term.isNegated != (term.op == FilterOperator::NotEqual);
    const bool comparesText = term.op == FilterOperator::NotEqual
        || (asksForEquality(term) && term.op != FilterOperator::ExactlyEqual);
    // A term compares escape sequences as they are written, whereas words compare what they mean.
    static const QRegularExpression differs(uR"([*\\&~|])"_s);
    if (!comparesText || term.value.contains(differs))
        return std::nullopt;

    const QStringList paths = splitOutsideQuotes(field.toString(), u" where "_s);
    WrittenCondition words{
        {paths.front(), isNegated ? ConditionTest::NoneOf : ConditionTest::OneOf}};
    words.comparison.setTexts(term.choices);
    words.comparison.quantifier = words.comparison.usualQuantifier();
    if (paths.size() == 1)
        return words;

    const Result<std::vector<WrittenComparison>> where = parseSelections(
        paths.last(), {.values = ConditionSyntax::Values::AlwaysTexts});
    if (!where)
        return std::nullopt;
    words.where = *where;
    return words;
}

const MetaDataColumn *searchedColumnOf(const FilterTerm &term, const ChannelConfig &channel)
{
    const auto found = std::ranges::find_if(channel.metaDataColumns, [&term](const auto &column) {
        return columnKey(column.name).compare(term.key, Qt::CaseInsensitive) == 0;
    });
    const bool isKeyword = term.op == FilterOperator::Colon && filterKeyword(term.key);
    return found == channel.metaDataColumns.end() || isKeyword ? nullptr : &*found;
}

std::vector<SearchedField> searchedFieldsOf(const QString &line, const ChannelConfig &channel)
{
    std::vector<SearchedField> fields;
    for (const FilterTerm &term : splitFilter(line)) {
        if (term.op == FilterOperator::Words) {
            const Result<FieldCondition> condition = FieldCondition::parse(term.value);
            if (!condition)
                continue;
            WrittenCondition words = condition->written();
            if (!words.comparison.quantifier)
                words.comparison.quantifier = words.comparison.usualQuantifier();
            fields.push_back({term, {}, condition->field(), words, condition->testsWholeSegment()});
            continue;
        }

        StagedField staged = StagedField::parse(withDashedFields(withDashedX12Element(term.key)));
        const Result<FieldSelector> field = FieldSelector::parse(std::exchange(staged.path, {}));
        if (field && !searchedColumnOf(term, channel)) {
            fields.push_back({term, staged.toString(), *field,
                              staged.types.empty() ? wordsForTerm(term, *field) : std::nullopt});
        }
    }
    return fields;
}

bool hasSeveralSegments(const SearchedField &searched)
{
    const FieldPath &path = searched.field.field();
    return searched.isHl7() && path.occurrence <= 0 && mapping::mayRepeatInHl7({path.segment});
}

// Outside HL7, anything may repeat.
bool hasSeveralValues(const SearchedField &searched)
{
    const FieldPath &path = searched.field.field();
    return !searched.isHl7() || hasSeveralSegments(searched)
        || (!searched.isSegment && path.repetition <= 0
            && mapping::mayRepeatInHl7({u"%1.%2"_s.arg(path.segment).arg(path.field)}));
}

QString labelInSearch(const SearchedField &searched, WrittenCondition words)
{
    if (!hasSeveralValues(searched)
        && words.comparison.quantifier == words.comparison.usualQuantifier())
        words.comparison.quantifier.reset();
    return conditionLabel(words);
}

SearchOffer offerInPlaceOf(QString line, const FilterTerm &term, const QString &terms)
{
    return {terms, line.replace(term.start, term.length, terms)};
}

bool needsOneValue(const SearchedField &searched)
{
    if (searched.words)
        return searched.words->comparison.quantifier == Quantifier::Any;
    const FilterTerm &term = searched.term;
    const bool isNot = term.op == FilterOperator::NotEqual || term.op == FilterOperator::MatchesNot;
    return term.isNegated == isNot && !term.value.isEmpty();
}

// Returns one term that tests `tested` in the segments in which `key` holds, or an empty string.
QString inSameSegment(const QString &line, const SearchedField &tested, const SearchedField &key)
{
    if (tested.words && key.words) {
        WrittenCondition words = *tested.words;
        std::ranges::copy(key.words->where, std::back_inserter(words.where));
        WrittenComparison &selection = words.where.emplace_back(key.words->comparison);
        if (selection.quantifier == selection.usualQuantifier())
            selection.quantifier.reset();
        return conditionLabel(words);
    }

    // Words cannot compare numbers or name a stage, but the `where` of a path takes only one text.
    const QStringList codes = key.words ? key.words->comparison.texts() : key.term.choices;
    const bool isEquality = key.isInWords()
        ? key.words->comparison.test == ConditionTest::OneOf && key.words->where.empty()
        : asksForEquality(key.term) && !key.field.hasQualifier() && !key.term.value.contains(u'*');
    if (!isEquality || codes.size() != 1 || codes.front().isEmpty() || tested.isInWords()
        || tested.field.hasQualifier() || tested.term.isNegated || key.isSegment)
        return {};

    // That `where` also minds case, so it would miss the code K that the term finds as "k".
    if (codes.front().front().isLower())
        return {};
    const QString typed = line.mid(tested.term.start, tested.term.length);
    return tested.stage
        + qualifiedPath(tested.field.toString(), key.field.toString(), codes.front())
        + typed.mid(tested.term.key.size());
}

void addSameSegment(SearchReading &reading, const QString &line, const SearchedField &first,
                    const SearchedField &second)
{
    const FieldPath &one = first.field.field();
    const FieldPath &other = second.field.field();
    // One value cannot equal two codes, so such terms are meant for two segments.
    if (!hasSeveralSegments(first) || !hasSeveralSegments(second) || one.segment != other.segment
        || first.stage != second.stage || !needsOneValue(first) || !needsOneValue(second)
        || (one == other && first.words && second.words))
        return;

    if (!reading.separateSegments.contains(one.segment))
        reading.separateSegments << one.segment;
    QString terms = inSameSegment(line, second, first);
    if (terms.isEmpty())
        terms = inSameSegment(line, first, second);
    if (terms.isEmpty())
        return;

    SearchOffer offer = offerInPlaceOf(line, second.term, terms);
    offer.line.remove(first.term.start, first.term.length + 1);
    reading.offers.push_back(offer);
}

// Returns 19440211 for 1944-02-11, or an empty string for any other text.
QString digitsOfTypedDate(const QString &text)
{
    return QDate::fromString(text, u"yyyy-MM-dd"_s).toString(u"yyyyMMdd"_s);
}

QString looserTermFor(const SearchedField &searched)
{
    const FilterTerm &term = searched.term;
    if (!searched.words) {
        const bool isOneText = asksForEquality(term) && !term.isNegated && term.choices.size() == 1
            && !term.value.isEmpty() && !term.value.contains(u'*');
        if (!isOneText)
            return {};
        const QString digits = searched.isHl7() ? digitsOfTypedDate(term.value) : QString();
        return term.key + u'='
            + quotedFilterValue(digits.isEmpty() ? u"*%1*"_s.arg(term.value) : digits + u'*');
    }

    WrittenCondition words = *searched.words;
    WrittenComparison &comparison = words.comparison;
    if (comparison.test != ConditionTest::OneOf && comparison.test != ConditionTest::Contains)
        return {};
    for (ComparedValue &value : comparison.values) {
        if (value.text.isEmpty())
            return {};
        if (const QString digits = digitsOfTypedDate(value.text);
            searched.isHl7() && !digits.isEmpty())
            value.text = digits; // A time may follow them.
    }
    comparison.test = ConditionTest::Contains;
    return words == searched.words ? QString() : labelInSearch(searched, words);
}

// `after:22:00 before:06:00` are both today, so the range is empty.
std::optional<SearchOffer> rangeOverMidnight(const QString &line, const QDateTime &now)
{
    static const QRegularExpression timeOfDay(uR"(\A\d\d?:\d\d(:\d\d)?\z)"_s);
    std::optional<FilterTerm> after;
    std::optional<FilterTerm> before;
    for (const FilterTerm &term : splitFilter(line)) {
        const FilterKeyword *keyword = filterKeyword(term.key);
        if (keyword && keyword->key == FilterKey::After && term.value.contains(timeOfDay))
            after = term;
        if (keyword && keyword->key == FilterKey::Before && term.value.contains(timeOfDay))
            before = term;
    }

    const auto start = after ? readTimeSpan(after->value, now) : std::nullopt;
    const auto end = before ? readTimeSpan(before->value, now) : std::nullopt;
    if (!start || start->start < (end ? end->start : now.toMSecsSinceEpoch()))
        return std::nullopt;
    return offerInPlaceOf(line, *after, u"after:\"yesterday %1\""_s.arg(after->value));
}

// A field may have a time after the date, which an equal value would have to include.
std::optional<SearchOffer> dateWithAnyTime(const QString &line, const SearchedField &searched)
{
    static const QRegularExpression date(uR"(\A(19|20)\d\d(0[1-9]|1[0-2])[0-3]\d\z)"_s);
    const FilterTerm &term = searched.term;
    const QStringList values = searched.words ? searched.words->comparison.texts() : term.choices;
    const bool isEquality = searched.words
        ? searched.words->comparison.test == ConditionTest::OneOf && searched.words->where.empty()
        : asksForEquality(term) && !term.isNegated;
    if (!searched.isHl7() || !isEquality || values.size() != 1 || !values.front().contains(date))
        return std::nullopt;
    return offerInPlaceOf(
        line, term, u"%1%2=%3*"_s.arg(searched.stage, searched.field.toString(), values.front()));
}

// Systems write Müller as Mueller or Muller. A search ignores only the dots. In Samuel and
// Jacques, the e stands for none.
std::optional<SearchOffer> otherSpellingOfName(const QString &line, const FilterTerm &term)
{
    static const QRegularExpression withE(uR"((?<![qg])([aou])e(?!l\b)(?=\p{L}))"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression withDots(u"([aouAOU])\u0308"_s);
    const FilterKeyword *keyword = filterKeyword(term.key);
    if (!keyword || keyword->key != FilterKey::Patient || term.isNegated)
        return std::nullopt;

    QString other = term.value.normalized(QString::NormalizationForm_D);
    if (other.contains(withDots))
        other.replace(withDots, u"\\1e"_s);
    else
        other.replace(withE, u"\\1"_s);
    other = other.normalized(QString::NormalizationForm_C);
    if (other == term.value)
        return std::nullopt;
    return offerInPlaceOf(line, term, u"patient:"_s + quotedConstant(other));
}

// The `where` of a path compares from the start of its field, but a code's name is its second part.
std::optional<SearchOffer> selectionByName(const QString &line, const SearchedField &searched)
{
    static const QRegularExpression key(uR"( where \w{3}[-.]\d+\K(?= is ))"_s);
    const QString typed = line.mid(searched.term.start, searched.term.length);
    const QString byName = QString(typed).replace(key, u".2"_s);
    if (!searched.isHl7() || !needsOneValue(searched) || byName == typed)
        return std::nullopt;
    return offerInPlaceOf(line, searched.term, byName);
}

} // namespace

SearchReading readingOfSearch(const QString &line, const ChannelConfig &channel)
{
    SearchReading reading;
    int words = 0;
    for (const FilterTerm &term : splitFilter(line)) {
        words += term.key.isEmpty() && term.op == FilterOperator::None && !term.isNegated ? 1 : 0;
        if (looksLikeCondition(line, term))
            reading.notFields << line.mid(term.start, term.length);
        if (const std::optional<SearchOffer> offer = otherSpellingOfName(line, term))
            reading.offers.push_back(*offer);
    }

    reading.hasSeveralWords = words > 1;

    const std::vector<SearchedField> fields = searchedFieldsOf(line, channel);
    for (size_t second = 1; second < fields.size(); ++second) {
        for (size_t first = 0; first < second; ++first)
            addSameSegment(reading, line, fields[first], fields[second]);
    }

    for (const SearchedField &searched : fields) {
        // In `glucose OBX-8=H`, the flag may be that of another test.
        const QString &segment = searched.field.field().segment;
        if (words > 0 && hasSeveralSegments(searched) && needsOneValue(searched)
            && !reading.separateSegments.contains(segment))
            reading.separateSegments << segment;
        if (const std::optional<SearchOffer> offer = dateWithAnyTime(line, searched))
            reading.offers.push_back(*offer);
        if (!searched.words)
            continue;
        // `OBX-6=` requires all values to be empty, although `OBX-6=mg` requires only one.
        const bool isEvery = searched.words->comparison.quantifier == Quantifier::Every;
        const bool isEasilyMisread = isEvery && hasSeveralValues(searched)
            && (searched.isHl7() || searched.field.hasQualifier());
        if (!searched.isInWords() && !isEasilyMisread)
            continue;

        reading.labels << labelInSearch(searched, *searched.words);
        if (searched.field.hasQualifier())
            reading.labels.last() += u" (case matters after where)"_s;
        if (hasSeveralValues(searched)) {
            WrittenCondition other = *searched.words;
            other.comparison.quantifier = isEvery ? Quantifier::Any : Quantifier::Every;
            reading.offers.push_back(offerInPlaceOf(line, searched.term, conditionLabel(other)));
        }
    }
    return reading;
}

std::vector<SearchOffer> offersForEmptySearch(const QString &line, const ChannelConfig &channel,
                                              const QDateTime &now)
{
    std::vector<SearchOffer> offers;
    for (const SearchedField &searched : searchedFieldsOf(line, channel)) {
        if (const std::optional<SearchOffer> offer = selectionByName(line, searched))
            offers.push_back(*offer);
        if (const QString terms = looserTermFor(searched); !terms.isEmpty())
            offers.push_back(offerInPlaceOf(line, searched.term, terms));
    }

    for (const FilterTerm &term : splitFilter(line)) {
        if (term.isNegated || term.choices.contains(QString()))
            continue;
        const MetaDataColumn *column = searchedColumnOf(term, channel);
        if (column && column->type == MetaDataColumnType::String && asksForEquality(term)
            && term.choices.size() == 1 && !term.value.contains(u'*')) {
            offers.push_back(offerInPlaceOf(
                line, term, term.key + u'=' + quotedFilterValue(u"*%1*"_s.arg(term.value))));
        } else if (term.key.isEmpty() && term.choices.size() > 1) {
            offers.push_back(
                offerInPlaceOf(line, term, u"any:"_s + line.mid(term.start, term.length)));
        }
    }
    if (const std::optional<SearchOffer> offer = rangeOverMidnight(line, now))
        offers.push_back(*offer);
    return offers;
}

} // namespace millrace::authoring
