// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of search_text.h that write a search.
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/hl7_repetition.h"
#include "engine/model/matching/search_text.h"

namespace millrace {

namespace {

QString colonLabel(const SearchTerm &term)
{
    const WrittenComparison &comparison = term.condition.comparison;
    const ConditionTest test = positiveOf(comparison.test);
    QStringList values = comparison.texts();
    std::ranges::transform(values, values.begin(), quotedFilterValue);
    const QString op = test == ConditionTest::Matches ? u"~"_s
        : isOrdering(test)                            ? QString(u':' + conditionTestText(test))
                                                      : u":"_s;
    return (isNegative(comparison.test) ? u"not "_s : QString()) + comparison.field + op
        + values.join(u',');
}

// Each member is written so that the one before it does not take it for its own.
QString joinedLabel(std::span<const SearchTerm> terms, SearchTerm::Kind joint)
{
    const bool isAny = joint == SearchTerm::Kind::Any;
    QStringList labels;
    for (size_t at = 0; at < terms.size(); ++at) {
        const SearchTerm &term = terms[at];
        const bool wouldContinueList = isAny && at > 0 && terms[at - 1].isCondition()
            && term.kind == SearchTerm::Kind::Text && !term.isNegated;
        const bool wouldTakeNext = at + 1 < terms.size() && !term.condition.where.empty()
            && terms[at + 1].kind == SearchTerm::Kind::Field;
        const QString label = searchLabel(term);
        labels += wouldContinueList ? QString(u"text:"_s + label)
            : wouldTakeNext         ? u"(%1)"_s.arg(label)
                                    : label;
    }
    return labels.join(isAny ? u" or "_s : u" and "_s);
}

QString plainLabel(const SearchTerm &term)
{
    if (term.kind == SearchTerm::Kind::Text)
        return quotedConstant(term.text);
    if (!term.isCondition())
        return u"(%1)"_s.arg(joinedLabel(term.members, term.kind));
    const FilterKeyword *keyword = term.keyword();
    const bool hasColon = keyword && (keyword->needsColon() || term.hasTwinColumn);
    return hasColon ? colonLabel(term) : conditionLabel(term.condition);
}

// Returns whether `one` and `other` are different parts of something that a message may repeat.
bool arePartsOfOneItem(const FieldSelector &one, const FieldSelector &other)
{
    if (one.syntax() != other.syntax() || one.toString() == other.toString())
        return false;
    if (one.syntax() == FieldSelector::Syntax::Hl7) {
        const FieldPath &a = one.field();
        const FieldPath &b = other.field();
        const bool areComponents = a.field == b.field && a.component > 0 && b.component > 0
            && a.repetition <= 0 && b.repetition <= 0 && a.segment != u"MSH";
        const bool areInRepeatingSegment = a.occurrence <= 0 && hl7SegmentMayRepeat(a.segment);
        return a.segment == b.segment && a.occurrence == b.occurrence
            && (areComponents || (a.field != b.field && areInRepeatingSegment));
    }

    const auto shared = std::ranges::mismatch(one.steps(), other.steps()).in1;
    const bool hasRoot = one.syntax() == FieldSelector::Syntax::Xml
        && !one.toString().startsWith(u"//");
    return shared - one.steps().begin() > (hasRoot ? 1 : 0) && std::prev(shared)->position <= 0;
}

// `is` compares the same value in OBX-3 and OBX-3.1.
QString withoutFirstParts(QString field)
{
    static const QRegularExpression firstParts(uR"((?:\.1)+\z)"_s);
    return field.remove(firstParts);
}

// With `where`, only such a test still says that the selected item exists.
bool requiresValue(const WrittenComparison &comparison)
{
    return comparison.usualQuantifier() == Quantifier::Any;
}

// Returns the text of `term` as it was typed, unless it could change its meaning beside others.
QString selfContainedText(const QString &line, const SearchTerm &term)
{
    static const QRegularExpression joint(uR"(\A(?i:and|or|not|where)\z)"_s);
    const QString typed = line.mid(term.start, term.length);
    const bool isGroup = !term.members.empty();
    const bool isClosed = term.isQuoted ? typed.count(u'"') % 2 == 0 : !typed.contains(u' ');
    const bool isKept = !isGroup && isClosed && !typed.contains(joint);
    return isKept || !term.problem.message.isEmpty() ? typed : searchLabel(term);
}

} // namespace

QString searchLabel(const SearchTerm &term)
{
    return (term.isNegated ? u"not "_s : QString()) + plainLabel(term);
}

QString searchLabel(std::span<const SearchTerm> terms)
{
    return joinedLabel(terms, SearchTerm::Kind::All);
}

std::optional<SearchTerm> mergedTerm(const SearchTerm &first, const SearchTerm &second)
{
    const auto isPlain = [](const SearchTerm &term) {
        return term.kind == SearchTerm::Kind::Field && !term.isNegated
            && !term.condition.comparison.quantifier && term.problem.message.isEmpty();
    };
    if (!isPlain(first) || !isPlain(second))
        return std::nullopt;
    const StagedField one = StagedField::parse(first.condition.comparison.field);
    const StagedField other = StagedField::parse(second.condition.comparison.field);
    const Result<FieldSelector> onePath = FieldSelector::parse(one.path);
    const Result<FieldSelector> otherPath = FieldSelector::parse(other.path);
    if (one.types != other.types || one.connector != other.connector || !onePath || !otherPath
        || !arePartsOfOneItem(*onePath, *otherPath))
        return std::nullopt;

    // The first condition usually names the item, as OBX-3 does, and the second tests it.
    const bool testsFirst = !first.condition.where.empty()
        || !requiresValue(second.condition.comparison);
    SearchTerm merged = testsFirst ? first : second;
    WrittenCondition key = (testsFirst ? second : first).condition;
    key.comparison.field = (testsFirst ? other : one).path;
    const auto namesKey = [&key](const WrittenComparison &selection) {
        return withoutFirstParts(selection.field) == withoutFirstParts(key.comparison.field);
    };
    const bool namesKeyAlready = std::ranges::any_of(merged.condition.where, namesKey);
    const bool keySelectsOthers = !key.where.empty() && key.where != merged.condition.where;
    if (!requiresValue(merged.condition.comparison) || namesKeyAlready || keySelectsOthers)
        return std::nullopt;
    merged.condition.where.push_back(key.comparison);
    return merged;
}

std::vector<SearchTerm> separatedTerms(const SearchTerm &term)
{
    std::vector<SearchTerm> terms;
    StagedField field = StagedField::parse(term.condition.comparison.field);
    for (WrittenComparison selection : term.condition.where) {
        field.path = selection.field;
        selection.field = field.toString();
        terms.push_back({SearchTerm::Kind::Field, {selection}});
    }
    terms.push_back(term);
    terms.back().condition.where.clear();
    return terms;
}

QString withFilterTerms(const QString &line, const QString &terms, const ChannelConfig &channel)
{
    std::vector<SearchTerm> old = splitSearch(line, channel);
    QStringList parts;
    for (const SearchTerm &term : old)
        parts += selfContainedText(line, term);

    for (const SearchTerm &fresh : splitSearch(terms, channel)) {
        const WrittenCondition &condition = fresh.condition;
        const auto isReplaced = [&](const SearchTerm &term) {
            return fresh.isCondition() && !fresh.excludes() && !term.excludes()
                && term.kind == fresh.kind
                && term.condition.comparison.test == condition.comparison.test
                && term.condition.comparison.field == condition.comparison.field
                && term.condition.where == condition.where;
        };
        const auto isEqual = [label = searchLabel(fresh)](const SearchTerm &term) {
            return searchLabel(term) == label;
        };
        const bool isRemoval = fresh.isCondition() && condition.comparison.values.empty();
        if (!isRemoval && std::ranges::any_of(old, isEqual))
            continue;

        const auto same = std::ranges::find_if(old, isReplaced);
        if (same != old.end() && isRemoval) {
            parts.removeAt(same - old.begin());
            old.erase(same);
        } else if (same != old.end()) {
            parts[same - old.begin()] = selfContainedText(terms, fresh);
            *same = fresh;
        } else if (!isRemoval) {
            parts += selfContainedText(terms, fresh);
            old.push_back(fresh);
        }
    }
    return parts.join(u' ');
}

} // namespace millrace
