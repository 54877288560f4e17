// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/conditions.h"

#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/scope.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/base/literals.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

size_t sharedLength(const Path &one, const Path &other)
{
    return size_t(std::ranges::mismatch(one, other).in1 - one.begin());
}

// Returns the part of an HL7 path that names its own segment, after those of its groups.
Path::const_iterator ownSegmentOf(const Path &path)
{
    const auto field = std::ranges::find_if(
        path, [](const PathPart &part) { return part.name.contains(u'.'); });
    return field == path.begin() ? field : field - 1;
}

// Returns `field` with the items of `anchor` in the lists that both lead through. An item that
// `field` names itself stays.
Path inItemsOf(Path field, const Path &anchor, Format::Kind kind)
{
    if (kind == Format::Kind::Hl7) {
        // Either path may name a segment without its group.
        const auto segment = ownSegmentOf(field);
        const auto same = std::ranges::find(anchor, segment->name, &PathPart::name);
        const bool isOpen = std::all_of(field.cbegin(), segment + 1, [](const PathPart &part) {
            return part.index == PathPart::single;
        });
        if (same != anchor.end() && isOpen) {
            field.erase(field.begin(), segment + 1);
            field.insert(field.begin(), anchor.begin(), same + 1);
        }
    }

    for (size_t at = 0; at < std::min(field.size(), anchor.size()); ++at) {
        const bool namesOtherItem = field[at].index != PathPart::single
            && field[at].index != anchor[at].index;
        if (field[at].name != anchor[at].name || namesOtherItem)
            break;
        field[at].index = anchor[at].index;
    }
    return field;
}

// Returns the outermost HL7 list in which both paths stand for all items, or an empty path.
Path sharedOpenList(const Path &one, const Path &other, size_t from = 0)
{
    for (size_t at = from; at < sharedLength(one, other); ++at) {
        if (one[at].index == PathPart::single && mayRepeatInHl7(one[at]))
            return firstParts(one, at + 1);
    }
    return {};
}

// A path can lead from a result to its order or specimen.
Path throughOwnOrder(const Path &field, const Path &target)
{
    static const QStringList groups{u"OBR"_s, u"ORC"_s, u"SPM"_s};
    const auto tested = ownSegmentOf(field);
    const auto own = ownSegmentOf(target);
    const bool isInOrder = own->name == u"OBX" || own->name == u"OBR" || own->name == u"ORC";
    if (!isInOrder || !groups.contains(tested->name) || sharedLength(field, target) > 0
        || tested->index != PathPart::single || own->name == tested->name)
        return field;
    Path path(target.begin(), own + 1);
    path.insert(path.end(), tested, field.end());
    return path;
}

std::optional<Qualifier> qualifierLike(const Condition &condition, const Path &field)
{
    const bool isOneCode = condition.test == Condition::Test::OneOf && condition.values.size() == 1
        && condition.quantifier == Quantifier::Any && condition.where.empty();
    if (!isOneCode)
        return std::nullopt;
    return qualifierFor(field, condition.subject.field,
                        Qualifier{.values = condition.values, .letterCase = condition.letterCase});
}

Result<void> selectTestedItem(Source &source, const Condition &condition,
                              const Assignment &assignment, const Table &table)
{
    const Path &tested = condition.subject.field;
    const bool isHl7 = table.inbound.kind == Format::Kind::Hl7;
    const size_t own = std::max(boundLength(tested), ownPartsOfCondition(assignment));
    const Path list = isHl7 ? sharedOpenList(source.field, tested, ownPartsOfCondition(assignment))
                            : Path();
    const bool sharesItem = isHl7 ? !list.empty() : sharedLength(source.field, tested) > own;
    const bool onlySkipsEmpty = startsWith(source.field, tested)
        && condition.values == QStringList(QString());
    if (!sharesItem || onlySkipsEmpty || !takesPick(source, assignment, table))
        return {};

    // A source can take only one comparison, and a second might hold in another item.
    const std::optional<Qualifier> qualifier = qualifierLike(condition, source.field);
    if (source.where && !isHl7)
        return Error{ErrorCode::Invalid, u"Put the row into a loop to test one item twice."_s};
    if (qualifier && !source.where) {
        source.where = qualifier;
        source.isMatchOptional = true;
    } else if (isHl7) {
        return Error{ErrorCode::Invalid,
                     u"The source stands for each %1. Put the row into a loop to test them one by "
                     "one."_s.arg(fieldText(list, table.inbound, FirstItem::Named))};
    }
    return {};
}

Path inOwnTestedItem(Path field, const Assignment &assignment, const Table &table)
{
    const Format::Kind kind = table.inbound.kind;
    if (table.isInPlace && !assignment.target.empty()) {
        const Path target = explicitTarget(assignment, table);
        field = inItemsOf(field, target, kind);
        if (kind == Format::Kind::Hl7 && assignment.isRemoval())
            field = throughOwnOrder(field, target);
        if (sharedLength(field, target) > 0)
            return field;
    }
    for (const Source &source : assignment.sources)
        field = inItemsOf(field, source.field, kind);
    return field;
}

// One matching inbound item would otherwise remove all outbound ones.
Result<void> checkRemovalFromTemplate(const Path &tested, const Path &target, const Table &table)
{
    if (table.isInPlace || table.inbound.kind != table.outbound.kind)
        return {};
    const Path alike = inItemsOf(tested, target, table.inbound.kind);
    const bool testsSameList = table.inbound.kind == Format::Kind::Hl7
        ? !sharedOpenList(alike, target).empty()
        : startsWith(alike, target) && alike != target;
    if (!testsSameList || boundLength(tested) > 0)
        return {};
    return Error{ErrorCode::Invalid,
                 u"A condition tests the inbound message. To leave items out of a template, give "
                 "their loop the condition."_s};
}

} // namespace

Quantifier usualQuantifier(Condition::Test test, const QStringList &values)
{
    WrittenComparison comparison{{}, test};
    comparison.setTexts(values);
    return comparison.usualQuantifier();
}

Path firstTextOf(Path field, Format::Kind kind)
{
    if (kind != Format::Kind::Hl7 || field.empty())
        return field;

    // The delimiters have no parts.
    const QString name = field.back().name;
    const bool hasParts = name.contains(u'.') && name != u"MSH.1" && name != u"MSH.2";
    while (hasParts && field.back().name.count(u'.') < 3)
        field.push_back({field.back().name + u".1"_s});
    return field;
}

size_t selectedLength(const Path &field, const Path &key, const Format &format)
{
    size_t length = field.size() - qualifierFor(field, key, Qualifier()).up;
    const bool hasComponents = format.kind == Format::Kind::Hl7
        || format.records == RecordLayout::Segments;
    while (hasComponents && length > 0 && field[length - 1].name.count(u'.') > 1)
        --length;
    return length;
}

bool mayRepeatInHl7(const PathPart &part)
{
    const qsizetype depth = part.name.count(u'.');
    if (depth == 0)
        return hl7SegmentMayRepeat(part.name);
    if (depth > 1)
        return false;
    return keepsRepetitionsApart({{part.name}}, Format::Kind::Hl7);
}

Path testedList(const Assignment &removal, const Table &table)
{
    if (!removal.isRemoval() || !removal.condition || !table.isInPlace)
        return {};
    const Path &target = removal.target;
    size_t length = 0;
    for (const Condition *condition : partsOf(removal.condition))
        length = std::max(length, sharedLength(target, condition->subject.field));
    if (length > 0 && target[length - 1].name.startsWith(u'@'))
        --length;
    return length > boundLength(target) ? firstParts(target, length) : Path();
}

size_t ownPartsOfCondition(const Assignment &assignment)
{
    const auto testsOwnSegment = [&assignment](const Condition *condition) {
        const Path &field = condition->subject.field;
        return segmentCount(field) == 1 && field.front() == assignment.target.front();
    };
    return assignment.isForEverySegment
            && std::ranges::any_of(partsOf(assignment.condition), testsOwnSegment)
        ? 1
        : 0;
}

Assignment withOwnItemTested(Assignment assignment, const Table &table)
{
    for (Condition *condition : partsOf(assignment.condition)) {
        if (Path &field = condition->subject.field; !field.empty())
            field = inOwnTestedItem(field, assignment, table);
    }
    return assignment;
}

Result<Assignment> withCondition(Assignment assignment, const std::optional<Condition> &condition,
                                 const Table &table)
{
    std::vector<bool> followsCondition;
    for (Source &source : assignment.sources) {
        const auto gaveWhere = [&source](const Condition *part) {
            return qualifierLike(*part, source.field) == source.where;
        };
        const bool cameWithCondition = source.isMatchOptional
            && std::ranges::any_of(partsOf(assignment.condition), gaveWhere);
        if (cameWithCondition && condition)
            source = {.kind = source.kind, .field = source.field, .pick = source.pick};
        followsCondition.push_back(!source.where
                                   && (cameWithCondition || source.pick == Source::Pick::Usual));
    }

    assignment.condition = condition;
    const auto testsField = [](const Condition *part) { return !part->subject.field.empty(); };
    if (std::ranges::none_of(partsOf(condition), testsField))
        return assignment;
    assignment = withOwnItemTested(withOwnSegments(std::move(assignment), table), table);

    for (const Condition *part : partsOf(assignment.condition)) {
        if (!testsField(part))
            continue;
        if (assignment.isRemoval())
            RETURN_IF_ERROR(
                checkRemovalFromTemplate(part->subject.field, assignment.target, table));
        for (size_t at = 0; at < assignment.sources.size(); ++at) {
            if (followsCondition[at])
                RETURN_IF_ERROR(selectTestedItem(assignment.sources[at], *part, assignment, table));
        }
    }
    return withOwnSegments(std::move(assignment), table);
}

} // namespace millrace::authoring::mapping
