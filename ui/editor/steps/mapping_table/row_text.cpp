// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/row_text.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/scope.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/filter_words.h"
#include "ui/common/document/step_text.h"
#include "ui/editor/steps/typed_values.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

using mapping::FirstItem;
using mapping::Path;
using mapping::PathPart;
using mapping::quotedConstant;
using FormatKind = mapping::Format::Kind;
using SourceKind = mapping::Source::Kind;

struct RowText
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::RowText)
};

bool isHl7Segment(const PathPart &part)
{
    return !part.name.contains(u'.');
}

std::vector<std::pair<QString, mapping::Source>> namedSources()
{
    return {{RowText::tr("Count from 1"), {SourceKind::Counter}},
            {u"#"_s, {SourceKind::Counter}},
            {RowText::tr("Remove"), {SourceKind::Removal}},
            {RowText::tr("Remove with notes"), {SourceKind::RemovalWithNotes}},
            {u"Remove"_s, {SourceKind::Removal}},
            {RowText::tr("Current time"), currentTimeSource()},
            {RowText::tr("New ID"), newIdSource()},
            {RowText::tr("Message ID"), messageIdSource()}};
}

// A cell has one line.
QString scriptSummary(const QString &script)
{
    const int lines = int(script.count(u'\n')) + 1;
    return lines == 1 ? script : RowText::tr("JavaScript, %n lines", nullptr, lines);
}

QString shownSource(const mapping::Source &source, const mapping::Format &inbound)
{
    for (const auto &[name, named] : namedSources()) {
        if (source == named)
            return name;
    }
    if (source.kind == SourceKind::Expression && source.text.contains(u'\n'))
        return scriptSummary(source.text);
    return source.kind == SourceKind::Field && inbound.kind == FormatKind::Csv
        ? shownField(source.field, inbound, FirstItem::Named)
        : mapping::sourceText(source, inbound, mapping::PathRoot::Shown);
}

QString conversionText(const mapping::Conversion &conversion)
{
    using Kind = mapping::Conversion::Kind;
    if (conversion.kind == Kind::Codes)
        return RowText::tr("Table, %n codes", nullptr, int(conversion.codes.size()));
    if (conversion.kind == Kind::Expression)
        return scriptSummary(conversion.expression);
    const QString name = conversionName(conversion.kind);
    if (conversion.kind == Kind::Date)
        return u"%1 %2 → %3"_s.arg(name, conversion.from, conversion.to);
    return conversion.kind == Kind::Default
        ? name + u' ' + quotedConstant(conversion.fallback.value_or(QString()))
        : name;
}

// Returns the parts as they are typed. One without an index is PathPart::single.
Path typedHl7Path(const QString &text)
{
    static const QRegularExpression whole(
        uR"(^((?:\w{3}(?:\[\d+\])?/)*[A-Z][A-Z0-9]{2}(?:\[\d+\])?)((?:[-.]\d+(?:\[\d+\])?)(?:\.\d+){0,2})?$)"_s);
    static const QRegularExpression part(uR"((\w+)(?:\[(\d+)\])?)"_s);
    const QRegularExpressionMatch match = whole.match(text.toUpper());
    Path path;
    for (const int group : {1, 2}) {
        for (auto parts = part.globalMatch(match.captured(group)); parts.hasNext();) {
            const QRegularExpressionMatch one = parts.next();
            if (one.captured(2) == u"0")
                return {};
            const QString name = one.captured(1);
            path.push_back({group == 1 ? name : QString(path.back().name + u'.' + name),
                            one.captured(2).toInt() - 1});
        }
    }
    return path;
}

Path typedCsvPath(const QString &text)
{
    static const QRegularExpression numbered(uR"(^\D+ (\d+): (.+)$)"_s);
    // The label of a condition is always English.
    for (const QString &first : {RowText::tr("first row: %1").arg(QString()), u"first row: "_s}) {
        if (text.startsWith(first))
            return {{u"row"_s, 0}, {text.mid(first.size())}};
    }
    if (const auto match = numbered.match(text); match.captured(1).toInt() > 0)
        return {{u"row"_s, match.captured(1).toInt() - 1}, {match.captured(2)}};
    return {{u"row"_s}, {text}};
}

Path typedTreePath(const QString &text, QChar separator, int firstIndex)
{
    static const QRegularExpression index(uR"(\[(\d+)\])"_s);
    static const QRegularExpression part(uR"(^([^\[\]]*)((?:\[\d+\])*)$)"_s);
    Path path;
    for (const QString &piece : text.split(separator)) {
        const QRegularExpressionMatch match = part.match(piece);
        if (!match.hasMatch() || piece.isEmpty())
            return {};
        path.push_back({match.captured(1)});
        for (auto indexes = index.globalMatch(match.captured(2)); indexes.hasNext();) {
            if (path.back().index != PathPart::single)
                path.emplace_back();
            path.back().index = indexes.next().captured(1).toInt() - firstIndex;
            if (path.back().index < 0)
                return {};
        }
    }
    return path;
}

// Returns whether `text` starts as the paths of `format` do in a search.
bool isRootedPath(const QString &text, const mapping::Format &format)
{
    const QChar root(format.kind == FormatKind::Json ? u'$' : u'/');
    return format.kind != FormatKind::Hl7 && text.startsWith(root) && FieldSelector::parse(text);
}

// A row needs a definite field, so it cannot search the message as `*`, `[*]` and `//` do. Records
// are the exception, where `//` stands for the root that only their XML form has.
bool namesOneField(const QString &text, const mapping::Format &format)
{
    const bool hasRecords = format.kind == FormatKind::Csv
        || format.records == RecordLayout::Fields;
    const QString belowRoot = text.mid(text.startsWith(u"/*/") ? 2 : 0);
    const bool hasWildcard = belowRoot.contains(u"[*]") || belowRoot.contains(u"/*")
        || belowRoot.contains(u".*");
    return !hasWildcard && (hasRecords || !text.startsWith(u"//"));
}

// Reads a path as a search has it. Returns an empty one if `text` is none of this format.
Path typedFullPath(const QString &text, const mapping::Format &format)
{
    using Syntax = FieldSelector::Syntax;
    const Result<FieldSelector> selector = FieldSelector::parse(text);
    if (!selector || selector->hasQualifier() || !namesOneField(text, format))
        return {};
    const auto indexAt = [](int position) {
        return position > 0 ? position - 1 : PathPart::single;
    };

    Path path;
    if (selector->syntax() == Syntax::Hl7) {
        if (format.records != RecordLayout::Segments)
            return {};
        const FieldPath &field = selector->field();
        const QString element = u"%1.%2"_s.arg(field.segment).arg(field.field, 2, 10, QChar(u'0'));
        path = {{field.segment, indexAt(field.occurrence)}, {element, indexAt(field.repetition)}};
        // In the XML form, even a simple element has its value in a first component.
        path.push_back({u"%1.%2"_s.arg(element).arg(std::max(1, field.component))});
        return path;
    }

    const bool isJson = selector->syntax() == Syntax::Json;
    if (isJson != (format.kind == FormatKind::Json))
        return {};
    for (const FieldSelector::Step &step : selector->steps()) {
        if (!step.name.isEmpty() || path.empty() || path.back().index != PathPart::single)
            path.push_back({isJson ? step.name : step.name.section(u':', -1)});
        path.back().index = indexAt(step.position);
    }
    if (!isJson && !text.startsWith(u"//"))
        path.erase(path.begin()); // The root element.
    if (!selector->attribute().isEmpty())
        path.push_back({u'@' + selector->attribute()});

    // A search counts the header as a row, whereas a table begins after it.
    const bool countsHeader = format.kind == FormatKind::Csv && format.hasHeader && !path.empty()
        && path.front().index >= 0;
    if (countsHeader && --path.front().index < 0)
        return {};
    return path;
}

bool haveSameNames(const Path &one, const Path &other)
{
    return std::ranges::equal(one, other, {}, &PathPart::name, &PathPart::name);
}

// Returns `known` with its last parts replaced by the typed ones, which keep an index that they
// have.
Path withTypedIndexes(Path known, const Path &typed, const FieldLookup &lookup)
{
    const auto untyped = [&lookup](const PathPart &part) {
        return part.name.isEmpty() ? 0 : lookup.untypedIndex;
    };
    for (PathPart &part : known)
        part.index = part.index >= 0 ? untyped(part) : part.index;
    known = withCurrentItems(std::move(known), lookup.lists);
    for (size_t at = 0; at < known.size(); ++at) {
        const size_t fromEnd = known.size() - at;
        if (fromEnd > typed.size() || typed[typed.size() - fromEnd].index < 0)
            continue;
        known[at].index = typed[typed.size() - fromEnd].index;
        for (size_t inner = at + 1; inner < known.size(); ++inner) {
            if (known[inner].index == PathPart::current)
                known[inner].index = untyped(known[inner]);
        }
    }
    return known;
}

struct FoundField
{
    Path path;
    bool isKnown = false; // Whether the tree or the standard has it.
};

// Returns the path of an HL7 segment whose name was typed without a group.
Path outsideGroupsOfSample(const Path &found, const FieldLookup &lookup)
{
    const QString &name = found.back().name;
    const bool mayRepeat = mapping::hl7SegmentMayRepeat(name);
    if (lookup.lists.empty())
        return {{name, mayRepeat || found.front().index >= 0 ? 0 : PathPart::single}};

    const Path &list = lookup.lists.back();
    const bool isInOwnGroup = lookup.isSource && mapping::isListAcrossOrders(list) && mayRepeat
        && name != list.front().name && !name.startsWith(u'Z');
    if (!isInOwnGroup)
        return found;
    return {list.front(), {name, 0}};
}

FoundField findHl7Field(const Path &typed, const FieldLookup &lookup)
{
    const Path segments = firstParts(typed, size_t(std::ranges::count_if(typed, isHl7Segment)));
    const auto endsAlike = [&segments](const Path &known) {
        return isHl7Segment(known.back()) && known.size() >= segments.size()
            && haveSameNames({known.end() - std::ssize(segments), known.end()}, segments);
    };

    Path path = segments;
    for (PathPart &part : path)
        part.index = mapping::hl7SegmentMayRepeat(part.name) ? 0 : PathPart::single;

    // The segment of a loop comes first, then one in the group of the innermost loop, then any.
    std::vector<Path> candidates(lookup.lists.rbegin(), lookup.lists.rend());
    for (const Path &list : std::vector(candidates)) {
        std::ranges::copy_if(lookup.fields, std::back_inserter(candidates), [&](const Path &known) {
            return endsAlike(known) && known.size() > list.size()
                && haveSameNames(firstParts(known, list.size()), list);
        });
    }

    // Outside loops, OBX[3] is the third of the message.
    if (segments.front().index < 0)
        std::ranges::copy_if(lookup.fields, std::back_inserter(candidates), endsAlike);
    const auto found = std::ranges::find_if(candidates, endsAlike);
    if (found != candidates.end())
        path = *found;
    if (lookup.isInPlace && segments.size() == 1)
        path = outsideGroupsOfSample(path, lookup);
    path.insert(path.end(), typed.begin() + std::ssize(segments), typed.end());
    const QString &segment = segments.back().name;
    const Hl7Names names;

    // A field without a component stands for all its repetitions.
    if (typed.size() > segments.size() + 1) {
        PathPart &field = *(path.end() - (std::ssize(typed) - std::ssize(segments)));
        if (names.element(segment, field.name.section(u'.', -1).toInt()).repeats)
            field.index = 0;
    }

    return {withTypedIndexes(path, typed, lookup),
            typed.size() > segments.size()
                && (segment.startsWith(u'Z') || Hl7Names::isStandardSegment(segment))};
}

enum class TypedFrom { Root, Loop };

FoundField findNamedField(const Path &typed, const FieldLookup &lookup, TypedFrom start)
{
    std::vector<Path> bases(lookup.lists.rbegin(), lookup.lists.rend());
    bases.emplace_back();
    // The text of the current item itself is the name of its list.
    for (const Path &list : lookup.lists)
        bases.push_back(firstParts(list, list.size() - 1));
    if (start == TypedFrom::Root)
        bases.assign(1, Path());
    const auto joined = [&typed](Path base) {
        base.insert(base.end(), typed.begin(), typed.end());
        return base;
    };

    for (const Path &base : bases) {
        const Path *found = nullptr;
        const Path wanted = joined(base);
        for (const Path &known : lookup.fields) {
            // In JSON, the items of an array come after the array, which has the same names.
            if (haveSameNames(known, wanted) && (!found || found->back().index < 0))
                found = &known;
        }
        if (found)
            return {withTypedIndexes(*found, typed, lookup), true};
    }

    if (lookup.format.kind != FormatKind::Csv)
        return {start == TypedFrom::Root ? withTypedIndexes(typed, typed, lookup)
                                         : joined(bases.front())};
    Path column = typed;
    column.front().index = 0;
    static const QRegularExpression numbered(uR"(^column\d+$)"_s);
    return {withTypedIndexes(column, typed, lookup), typed.back().name.contains(numbered)};
}

// A copied path can begin with a stage. In a table, the column says which message is meant.
QString withoutStage(const QString &text)
{
    const QString path = StagedField::parse(text).path;
    return FieldSelector::parse(path) ? path : text;
}

// The guides of X12 call the element TRN-2 "TRN02", and the component CLM-5.1 "CLM05-1".
QString withoutGuideName(const QString &text, const mapping::Format &format)
{
    if (format.records != RecordLayout::Segments || format.kind == FormatKind::Hl7)
        return text;
    const QString dotted = QString(text).replace(u'-', u'.');
    const QString path = withDashedX12Element(dotted);
    return path == dotted ? text : path;
}

FoundField findTypedField(const QString &written, const FieldLookup &lookup)
{
    const QString text = withoutGuideName(withoutStage(written), lookup.format);
    const bool hasNames = lookup.format.kind != FormatKind::Hl7
        && lookup.format.kind != FormatKind::Other;
    Path typed = hasNames ? typedFullPath(text, lookup.format) : Path();
    if (!typed.empty())
        return findNamedField(typed, lookup, TypedFrom::Root);
    if (isRootedPath(text, lookup.format))
        return {};

    switch (text.isEmpty() ? FormatKind::Other : lookup.format.kind) {
    case FormatKind::Hl7:
        if (text.toUpper() == mapping::allZSegments)
            return {{{mapping::allZSegments}}};
        typed = typedHl7Path(text);
        return typed.empty() ? FoundField() : findHl7Field(typed, lookup);
    case FormatKind::Csv: typed = typedCsvPath(text); break;
    case FormatKind::Xml: typed = typedTreePath(text, u'/', 1); break;
    case FormatKind::Json: typed = typedTreePath(text, u'.', 0); break;
    case FormatKind::Other: break;
    }
    return typed.empty() ? FoundField() : findNamedField(typed, lookup, TypedFrom::Loop);
}

FoundField findField(const QString &written, const FieldLookup &lookup)
{
    FoundField found = findTypedField(written, lookup);
    if (!mapping::isX12(lookup.format))
        return found;
    if (lookup.isSource)
        found.path = mapping::inOwnItem(found.path, lookup.lists);
    else if (lookup.isInPlace && !written.contains(u'['))
        found.path = mapping::inLoopOverSegment(found.path, lookup.lists).value_or(found.path);
    return found;
}

// Matches a call such as f(), upper(PID-5) or f(msg…), but not a text such as "Glucose (fasting)"
// or "Result(s) pending".
bool looksLikeCall(const QString &text)
{
    static const QRegularExpression call(
        uR"([\w$]\((?:\)|['"]|msg\b|tmp\b|\$\w*\()|^(?:new )?[A-Za-z_$][\w$.]*\(.*\);?$)"_s);
    return text.contains(call);
}

// Returns whether `text` is a word with which other tools name a value.
bool looksLikeKeyword(const QString &text)
{
    static const QStringList words{u"now"_s,  u"today"_s, u"null"_s,  u"nil"_s,  u"undefined"_s,
                                   u"uuid"_s, u"guid"_s,  u"empty"_s, u"blank"_s};
    return words.contains(text, Qt::CaseInsensitive);
}

bool isInboundAccessor(const QString &text)
{
    static const QRegularExpression accessor(uR"(\A(XMLList\()*msg\[)"_s);
    return text.contains(accessor);
}

// Returns whether `text` is a join as withJoinedComponents() writes it.
bool isJoinOfComponents(const QString &text)
{
    return std::ranges::any_of(splitOutsideQuotes(text, u"+"_s), [](const QString &piece) {
        return unquotedConstant(piece).value_or(QString()).contains(mapping::componentMark);
    });
}

// Returns the name in `msg.order.note` or in the JavaScript for an HL7 field, or else `text`.
QString withoutScriptForm(const QString &text, const FieldLookup &lookup)
{
    if (lookup.format.kind == FormatKind::Hl7 && isInboundAccessor(text))
        return fieldLabel(text);
    return text.startsWith(u"msg.") ? text.mid(4) : text;
}

// Returns nothing if `text` is neither a known field nor has the form of another source.
std::optional<mapping::Source> findSource(const QString &text, const FieldLookup &lookup)
{
    if (const std::optional<QString> constant = unquotedConstant(text))
        return mapping::Source{SourceKind::Constant, {}, *constant};
    if (text.contains(mapping::componentMark) && !isJoinOfComponents(text))
        return mapping::Source{SourceKind::Constant, {}, text};
    if (const std::optional<QString> name = variableIn(text))
        return mapping::Source{SourceKind::Variable, {}, *name};
    // A rule shows a dragged field as JavaScript, which the user may copy from there.
    if (lookup.format.kind == FormatKind::Hl7 && isInboundAccessor(text)) {
        if (const FoundField found = findField(fieldLabel(text), lookup); found.isKnown)
            return mapping::Source{SourceKind::Field, found.path};
    }

    const bool isForced = text.startsWith(u"msg.");
    if (const FoundField found = findField(text.mid(isForced ? 4 : 0), lookup);
        found.isKnown || (isForced && !found.path.empty()))
        return mapping::Source{SourceKind::Field, found.path};
    for (const auto &[name, named] : namedSources()) {
        if (text.compare(name, Qt::CaseInsensitive) == 0)
            return named;
    }
    return std::nullopt;
}

// Returns the segment that `text` names, if `target` is one of that name. For any other target, a
// name such as ADD is a text.
Path segmentLike(const Path &target, const QString &text, const FieldLookup &lookup)
{
    if (lookup.format.kind != FormatKind::Hl7 || target.empty() || !isHl7Segment(target.back()))
        return {};
    const Path segment = findField(text, lookup).path;
    return !segment.empty() && segment.back().name == target.back().name ? segment : Path();
}

QRegularExpressionMatch matchPickedField(const QString &text)
{
    static const QRegularExpression form(
        uR"(^(?:(?<take>only|first|all) of )?(?<field>.+?))"
        R"((?: where (?<condition>.+?)(?<optional>,? if any)?)?$)"_s);
    return form.match(text);
}

// Reads a field with a choice among its values, such as "first of PID-3.1". Fails with NotFound if
// `text` is no such field, and with Invalid if its condition is refused.
Result<mapping::Source> readPickedField(const QString &text, const FieldLookup &lookup)
{
    using Pick = mapping::Source::Pick;
    const QRegularExpressionMatch match = matchPickedField(text);
    std::optional<mapping::Source> source = findSource(match.captured(u"field"), lookup);
    if (!source || source->kind != SourceKind::Field)
        return Error{ErrorCode::NotFound, {}};
    if (const QString take = match.captured(u"take"); !take.isEmpty())
        source->pick = take == u"all" ? Pick::All : take == u"only" ? Pick::Only : Pick::First;
    if (match.hasCaptured(u"condition")) {
        ASSIGN_OR_RETURN(source->where,
                         readQualifier(match.captured(u"condition"), source->field, lookup));
        source->isMatchOptional = match.hasCaptured(u"optional");
    }
    return *source;
}

// Returns the qualifier with which `selection` selects items of `field`.
Result<mapping::Qualifier> qualifierFrom(const WrittenComparison &selection, const Path &field,
                                         const FieldLookup &lookup)
{
    ASSIGN_OR_RETURN(Path key, readTestedField(selection.field, lookup));
    if (lookup.format.kind == FormatKind::Hl7) {
        // Either path may name its segment without the group.
        const auto segment = std::ranges::find_if_not(key, isHl7Segment) - 1;
        const auto own = std::ranges::find(field, segment->name, &PathPart::name);
        if (own != field.end() && segment->index < 0) {
            key.erase(key.begin(), segment + 1);
            key.insert(key.begin(), field.begin(), own + 1);
        }
    }
    return qualifierFor(field, key,
                        {.values = selection.texts(),
                         .test = selection.test,
                         .quantifier = selection.quantifier.value_or(selection.usualQuantifier()),
                         .letterCase = selection.letterCase});
}

// Returns whether the two differ only in case, or in one or two letters that are side by side. In a
// short name, two letters must have been swapped.
bool isMisspelling(const QString &text, const QString &name)
{
    const QString one = text.toLower();
    const QString other = name.toLower();
    const qsizetype shorter = std::min(one.size(), other.size());
    const qsizetype same = (std::ranges::mismatch(one, other).in1 - one.begin())
        + (std::mismatch(one.rbegin(), one.rend(), other.rbegin(), other.rend()).first
           - one.rbegin());
    if (shorter < 3)
        return one == other;

    const qsizetype tolerated = shorter >= 6 || std::ranges::is_permutation(one, other) ? 2 : 1;
    return std::max(one.size(), other.size()) - std::min(same, shorter) <= tolerated;
}

// Returns whether `text`, which names no field, was probably meant to.
bool resemblesField(const QString &text, const FieldLookup &lookup)
{
    static const QRegularExpression script(
        uR"(^(msg|tmp)\s*[\[.]|^\$[({a-z]|\[['"\d].*\]|\.toString\()"_s);
    static const QRegularExpression hl7(uR"(^([A-Z][A-Z0-9]{2})(([-._ /]*\d+)+[-.]?|[-.])$)"_s);
    static const QRegularExpression firstName(uR"(^[^./]+(?=[./]\S))"_s);
    static const QRegularExpression choice(uR"(^(?:only|first|all)(?: of)? (\S+)|^(\S+) where\b)"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    if (text.contains(script) || withoutStage(text) != text || isRootedPath(text, lookup.format)
        || (lookup.format.kind != FormatKind::Hl7 && !typedFullPath(text, lookup.format).empty()))
        return true;
    if (const QRegularExpressionMatch match = choice.match(text); match.hasMatch())
        return resemblesField(match.captured(1) + match.captured(2), lookup);
    if (lookup.format.kind == FormatKind::Hl7) {
        const QString segment = hl7.match(text.toUpper()).captured(1);
        return !segment.isEmpty() && Hl7Names::isStandardSegment(segment);
    }

    static const QRegularExpression jsonPath(uR"(^[A-Za-z_]\w*(\.[A-Za-z_]\w*)+$)"_s);
    if (lookup.format.kind == FormatKind::Json && text.contains(jsonPath))
        return true;

    // A code such as CO45 has that form too, but does not begin with a segment of the sample.
    const QString element = withoutGuideName(text, lookup.format);
    const QString first = element == text ? firstName.match(text).captured()
                                          : element.section(u'-', 0, 0);
    return std::ranges::any_of(lookup.fields, [&](const Path &field) {
        return isMisspelling(text, field.back().name)
            || (!first.isEmpty() && first == field.back().name);
    });
}

// Returns whether a text has a variable, a condition or an HL7 field somewhere in it.
bool embedsSource(const QString &text)
{
    static const QRegularExpression hl7(uR"(\b([A-Z][A-Z0-9]{2})(?:\[\d+\])?[-.]\d)"_s);
    for (const QRegularExpressionMatch &match : hl7.globalMatch(text)) {
        if (Hl7Names::isStandardSegment(match.captured(1)))
            return true;
    }
    return text.contains(u"${") || text.contains(u" where ", Qt::CaseInsensitive);
}

Error notASource(const QString &text, const FieldLookup &lookup)
{
    if (const Result<mapping::Source> picked = readPickedField(text, lookup);
        !picked && picked.error().code == ErrorCode::Invalid)
        return picked.error();
    if (isInboundAccessor(text) || looksLikeCall(text))
        return {ErrorCode::Invalid,
                RowText::tr("Type = before a JavaScript expression. Conversions are in the form, "
                            "and a text needs quotation marks.")};
    if (looksLikeKeyword(text)) {
        return {ErrorCode::Invalid,
                RowText::tr("Type Current time, New ID, \"\" to clear the target, or \"%1\" in "
                            "quotation marks for that text.")
                    .arg(text)};
    }
    if (text.contains(u"${")) {
        return {ErrorCode::Invalid,
                RowText::tr("To join a text and a variable, type them as in \"A-\" + ${id}.")};
    }
    if (text.contains(u" where ", Qt::CaseInsensitive)) {
        return {ErrorCode::Invalid,
                RowText::tr("\"where\" needs inbound fields on both sides. To give a row a "
                            "condition, type it as in \"ER\" only if PV1-2 is E.")};
    }
    return {ErrorCode::Invalid,
            RowText::tr("\"%1\" is not an inbound field. Put text in quotation marks.").arg(text)};
}

// Returns whether a word such as "mrn" has been read as a segment only because of its length.
bool isWordAsSegment(const QString &text, const Path &field, const FieldLookup &lookup)
{
    if (lookup.format.kind != FormatKind::Hl7 || field.size() != 1 || text == text.toUpper())
        return false;
    const QString &name = field.front().name;
    return !Hl7Names::isStandardSegment(name)
        && std::ranges::none_of(lookup.fields,
                                [&name](const Path &known) { return known.back().name == name; });
}

// A script reads an HL7 field with its escape sequences, but a row escapes what it writes, which
// would turn Smith\T\Co into Smith\E\T\E\Co. So this unescapes each field that `expression` reads,
// unless it deals with backslashes itself.
QString withUnescapedFields(QString expression)
{
    static const QRegularExpression fieldText(
        uR"((?<![\w$.'"]|MappingTable\.unescape\())"
        R"((?<path>(?:msg|XMLList\((?&path)\))(?:\[[^][]+\]|\.children\(\))*)\.toString\(\))"_s);
    static const QRegularExpression endsAtField(
        uR"(\[['"][A-Z\d]{3}(\.\d+)+['"]\](\.children\(\))?(\[\w+\]\)?)?$)"_s);
    if (expression.contains(u'\\'))
        return expression;

    qsizetype added = 0;
    for (const QRegularExpressionMatch &match : fieldText.globalMatch(QString(expression))) {
        if (!match.captured(u"path").contains(endsAtField))
            continue;
        const QString call = u"MappingTable.unescape(%1)"_s.arg(match.captured());
        expression.replace(match.capturedStart() + added, match.capturedLength(), call);
        added += call.size() - match.capturedLength();
    }
    return expression;
}

Error notAField(const QString &text)
{
    return {ErrorCode::Invalid, RowText::tr("\"%1\" is not a field of this data type.").arg(text)};
}

} // namespace

QString shownField(const Path &path, const mapping::Format &format, FirstItem first)
{
    const QString text = mapping::fieldText(path, format, first, mapping::PathRoot::Shown);
    if (format.kind != FormatKind::Csv || path.empty() || text == path.back().name)
        return text;
    const int index = path.front().index;
    return index == 0 ? RowText::tr("first row: %1").arg(path.back().name)
                      : RowText::tr("row %1: %2").arg(index + 1).arg(path.back().name);
}

QString sourcesText(const mapping::Assignment &assignment, const mapping::Format &inbound)
{
    QStringList parts;
    for (const mapping::Source &source : assignment.sources) {
        if (!parts.isEmpty() && !assignment.separator.isEmpty())
            parts << quotedConstant(assignment.separator);
        parts << shownSource(source, inbound);
    }
    return parts.join(u" + "_s);
}

QString sourceHelp()
{
    return RowText::tr(
        "A field, a \"text\", a ${variable}, # for a counter, several of these joined "
        "by +, = and a JavaScript expression, or Remove. You can add \"only if\" and a condition.");
}

QString conversionName(mapping::Conversion::Kind kind)
{
    using Kind = mapping::Conversion::Kind;
    switch (kind) {
    case Kind::Date: return RowText::tr("Date");
    case Kind::UpperCase: return RowText::tr("Upper case");
    case Kind::LowerCase: return RowText::tr("Lower case");
    case Kind::Trim: return RowText::tr("Trim");
    case Kind::Default: return RowText::tr("Default");
    case Kind::Codes: return RowText::tr("Table of codes");
    case Kind::Number: return RowText::tr("Number");
    case Kind::Expression: return RowText::tr("JavaScript");
    case Kind::Boolean: break;
    }
    return RowText::tr("Boolean");
}

mapping::Source currentTimeSource()
{
    return {SourceKind::Expression, {}, u"DateUtil.getCurrentDate('yyyyMMddHHmmss')"_s};
}

mapping::Source messageIdSource()
{
    return {SourceKind::Expression, {}, u"connectorMessage.getMessageId()"_s};
}

mapping::Source newIdSource()
{
    return {SourceKind::Expression, {}, u"UUIDGenerator.getUUID()"_s};
}

mapping::Source expressionSource(const QString &typed, const mapping::Assignment &row,
                                 const mapping::Format &inbound)
{
    // A variable may be meant for a script, which expects the escape sequences.
    const bool unescapes = inbound.kind == FormatKind::Hl7 && row.variable.isEmpty();
    return {SourceKind::Expression, {}, unescapes ? withUnescapedFields(typed) : typed};
}

QString withoutUnescapedFields(const QString &expression)
{
    static const QRegularExpression call(uR"(MappingTable\.unescape\((.*?\.toString\(\))\))"_s);
    const QString typed = QString(expression).replace(call, uR"(\1)"_s);
    return withUnescapedFields(typed) == expression ? typed : expression;
}

std::optional<RowCells> rowCells(const mapping::Row &row, const mapping::Table &table, CellUse use)
{
    // In place, it matters that the other items keep their values.
    const FirstItem first = table.isInPlace ? FirstItem::Named : FirstItem::Implied;
    if (const auto *loop = std::get_if<mapping::Loop>(&row.content)) {
        const RowCells cells{shownField(loop->target, table.targetFormat(), first),
                             shownField(loop->source, table.inbound, FirstItem::Named),
                             loop->condition ? conditionText(*loop->condition, table) : QString()};
        if (use == CellUse::Edit)
            return cells;
        return RowCells{cells.target.isEmpty() ? RowText::tr("Loop")
                                               : RowText::tr("One %1").arg(cells.target),
                        loopWords() + u' ' + cells.source, cells.conversion};
    }

    const auto *assignment = std::get_if<mapping::Assignment>(&row.content);
    if (!assignment)
        return std::nullopt;

    QStringList conversions;
    if (assignment->copy == mapping::Assignment::Copy::Whole)
        conversions << RowText::tr("Whole field");
    for (const mapping::Conversion &conversion : assignment->conversions)
        conversions << conversionText(conversion);
    if (assignment->condition) {
        conversions.prepend(RowText::tr("Only if %1").arg(conditionText(*assignment, table)));
    }

    // In a step from OIE, a path without an index means what it does in a script.
    const bool isFromOie = !row.isGenerated && !row.step.name.isEmpty();
    const Path target = isFromOie ? assignment->target : explicitTarget(*assignment, table);
    RowCells cells{shownField(target, table.targetFormat(),
                              assignment->isRemoval() ? FirstItem::Named : first),
                   sourcesText(*assignment, table.inbound), conversions.join(u", "_s)};
    cells.takesConversions = !assignment->isRemoval();
    if (namesEverySegment(*assignment))
        cells.target = RowText::tr("every %1").arg(cells.target);
    if (assignment->target.empty()) {
        cells.target = u"${%1}"_s.arg(assignment->variable);
        cells.label = assignment->map == u"channelMap" ? QString() : assignment->map;
    } else if (use == CellUse::Display && assignment->target.front().name == u"entry"
               && cells.target.startsWith(u"resource.")) {
        cells.target = cells.target.section(u'.', 1); // All rows in the loop of a Bundle have it.
    } else if (table.targetFormat().kind == FormatKind::Hl7) {
        const QStringList parts = assignment->target.back().name.split(u'.');
        cells.label = Hl7Names().label(parts[0], parts.value(1).toInt(), parts.value(2).toInt(),
                                       parts.value(3).toInt());
    }
    return cells;
}

Path allItemsLike(Path field, FormatKind kind)
{
    while (kind == FormatKind::Hl7 && field.size() > 1 && isHl7Segment(field[1]))
        field.erase(field.begin());
    std::erase_if(field, [](const PathPart &part) { return part.name.isEmpty(); });
    for (PathPart &part : field)
        part.index = PathPart::single;
    return field;
}

Path withCurrentItems(Path path, const std::vector<Path> &lists)
{
    for (size_t at = 0; at < path.size(); ++at) {
        Path list = firstParts(path, at + 1);
        list.back().index = PathPart::current;
        if (std::ranges::count(lists, list) > 0)
            path[at].index = PathPart::current;
    }
    return path;
}

Result<Path> readField(const QString &text, const FieldLookup &lookup)
{
    // As in a drag, the first item stands for any.
    const FoundField found = findField(text.trimmed().replace(u"[]"_s, u"[0]"_s), lookup);
    if (found.path.empty())
        return notAField(text);
    return found.path;
}

bool isKnownField(const QString &text, const FieldLookup &lookup)
{
    return findField(text.trimmed(), lookup).isKnown;
}

Result<Path> readList(const QString &text, const FieldLookup &lookup)
{
    if (lookup.format.kind == FormatKind::Csv && text.trimmed() == u"row")
        return Path{{u"row"_s, PathPart::current}};
    ASSIGN_OR_RETURN(Path list, readField(text, lookup));
    list.back().index = PathPart::current;
    return list;
}

std::optional<QString> withoutEvery(const QString &text)
{
    for (const QString &word : {RowText::tr("every %1").arg(QString()), u"every "_s}) {
        if (text.trimmed().startsWith(word, Qt::CaseInsensitive))
            return text.trimmed().mid(word.size());
    }
    return std::nullopt;
}

Result<void> readTarget(const QString &text, const FieldLookup &lookup,
                        mapping::Assignment &assignment)
{
    const bool hasSegments = lookup.format.kind == FormatKind::Hl7 || mapping::isX12(lookup.format);
    if (const std::optional<QString> field = withoutEvery(text); field && hasSegments) {
        RETURN_IF_ERROR(readTarget(*field, lookup, assignment));
        const mapping::Path &target = assignment.target;
        if (!lookup.isInPlace || target.empty()) {
            return Error{ErrorCode::Invalid,
                         RowText::tr("\"every\" changes the segments of the inbound message. With "
                                     "a template, add a loop, as in \"OBX for each OBX\".")};
        }
        if (field->contains(u'/') || field->section(u'-', 0, 0).contains(u'[')) {
            return Error{ErrorCode::Invalid,
                         RowText::tr("After \"every\", name a segment without a group or an "
                                     "index, as in \"every NTE-3\".")};
        }
        assignment.isForEverySegment = true;
        return {};
    }

    const std::optional<QString> variable = variableIn(text.trimmed());
    assignment.variable = variable.value_or(QString());
    assignment.map = !variable     ? QString()
        : assignment.map.isEmpty() ? u"channelMap"_s
                                   : assignment.map;
    assignment.target.clear();
    if (!variable) {
        Result<Path> field = readField(text, lookup);
        if (field && isWordAsSegment(text, *field, lookup))
            field = notAField(text);
        if (!field && splitOutsideQuotes(text, u" where "_s).size() > 1) {
            return Error{ErrorCode::Invalid,
                         RowText::tr("Type only the field as the target, and the condition after "
                                     "the source, as in \"U\" only if PID-8 is empty.")};
        }
        if (!field) {
            const QString hint = RowText::tr("To set a variable, type ${name}. The fields of "
                                             "another data type need an outbound template.");
            return Error{field.error().code, field.error().message + u' ' + hint};
        }
        assignment.target = *field;
    }
    return {};
}

Result<void> readSources(const QString &text, FieldLookup lookup, mapping::Assignment &assignment)
{
    lookup.untypedIndex = PathPart::single;
    const auto find = [&](const QString &piece) -> std::optional<mapping::Source> {
        for (const mapping::Source &earlier : assignment.sources) {
            if (shownSource(earlier, lookup.format) == piece)
                return earlier;
        }
        if (const std::optional<mapping::Source> source = findSource(piece, lookup))
            return source;
        if (const Path segment = segmentLike(assignment.target, piece, lookup); !segment.empty())
            return mapping::Source{SourceKind::Field, segment};
        const Result<mapping::Source> picked = readPickedField(piece, lookup);
        const bool isJoin = splitOutsideQuotes(piece, u"+"_s).size() > 1;
        return picked && !isJoin ? std::optional(*picked) : std::nullopt;
    };

    const QString whole = text.trimmed();
    std::vector<mapping::Source> sources;
    if (whole.isEmpty())
        return Error{ErrorCode::Invalid,
                     RowText::tr("The source is missing. To clear the target, type Remove.")};

    if (whole.startsWith(u'=')) {
        sources = {expressionSource(whole.mid(1).trimmed(), assignment, lookup.format)};
    } else if (const std::optional<mapping::Source> only = find(whole)) {
        sources = {*only};
    } else {
        QStringList unknown;
        for (const QString &piece : splitOutsideQuotes(whole, u"+"_s)) {
            if (const std::optional<mapping::Source> source = find(piece))
                sources.push_back(*source);
            else
                unknown << piece;
        }
        // A field that is edited into a text needs quotation marks.
        const bool wasField =
            std::ranges::count(assignment.sources, SourceKind::Field, &mapping::Source::kind) > 0;
        if (sources.empty() && !wasField && !embedsSource(whole) && !looksLikeCall(whole)
            && !looksLikeKeyword(whole) && std::ranges::none_of(unknown, [&](const QString &piece) {
                   return resemblesField(piece, lookup);
               }))
            sources = {{SourceKind::Constant, {}, whole}};
        else if (!unknown.isEmpty())
            return notASource(unknown.front(), lookup);
    }

    // The same text between all others is a separator, which is left out next to an empty one.
    // Leaving out the separator of components would move the later ones.
    bool isSeparated = sources.size() > 2 && sources.size() % 2 == 1
        && !sources[1].text.contains(mapping::componentMark);
    for (size_t at = 0; isSeparated && at < sources.size(); ++at)
        isSeparated = at % 2 == 0
            ? sources[at].kind != SourceKind::Constant
            : sources[at].kind == SourceKind::Constant && sources[at] == sources[1];
    assignment.separator = isSeparated ? sources[1].text : QString();
    assignment.sources.clear();
    for (size_t at = 0; at < sources.size(); at += isSeparated ? 2 : 1)
        assignment.sources.push_back(sources[at]);
    return {};
}

Result<Path> readSourceField(const QString &text, const Path &target, FieldLookup lookup)
{
    lookup.untypedIndex = PathPart::single;
    if (const auto source = findSource(text, lookup); source && !source->field.empty())
        return source->field;
    if (const Path segment = segmentLike(target, text, lookup); !segment.empty())
        return segment;
    if (lookup.format.kind == FormatKind::Hl7 || !readField(text, lookup))
        return notAField(text);
    return Error{
        ErrorCode::Invalid,
        RowText::tr("The sample has no field %1. To read it anyway, type msg.%1.").arg(text)};
}

Result<Path> readTestedField(const QString &text, FieldLookup lookup)
{
    static const QRegularExpression component(uR"(\.\d+\z)"_s);
    lookup.untypedIndex = PathPart::single;
    ASSIGN_OR_RETURN(Path field, readField(text, lookup));

    // The sample has put the segment into a group, but other messages have it elsewhere too.
    if (lookup.format.kind == FormatKind::Hl7 && !text.contains(u'/')
        && mapping::boundLength(field) == 0) {
        while (field.size() > 1 && isHl7Segment(field[1]))
            field.erase(field.begin());
    }
    if (lookup.format.records == RecordLayout::Segments && field.back().name.count(u'.') == 2
        && !text.contains(component))
        field.pop_back();
    return field;
}

ConditionSyntax conditionSyntaxFor(const FieldLookup &lookup)
{
    return {[&lookup](const QString &text) {
        return lookup.format.kind == FormatKind::Hl7
            ? isFieldName(text)
            : findField(text, lookup).isKnown || isRootedPath(text, lookup.format);
    }};
}

Result<mapping::Condition> readCondition(const QString &text, const FieldLookup &lookup)
{
    ASSIGN_OR_RETURN(const WrittenCondition written,
                     parseCondition(text, conditionSyntaxFor(lookup)));
    const WrittenComparison &comparison = written.comparison;
    mapping::Condition condition{{},
                                 comparison.test,
                                 comparison.texts(),
                                 comparison.quantifier.value_or(comparison.usualQuantifier())};
    condition.letterCase = comparison.letterCase;

    // A field that the sample lacks can be tested if it cannot be mistaken for anything else.
    const std::optional<mapping::Source> subject = findSource(comparison.field, lookup);
    const bool isHl7 = lookup.format.kind == FormatKind::Hl7;
    const bool isField = subject ? subject->kind == SourceKind::Field
                                 : isRootedPath(comparison.field, lookup.format)
            || (isHl7 && isFieldName(comparison.field + u"-1"_s));
    if (isField) {
        condition.subject.kind = SourceKind::Field;
        ASSIGN_OR_RETURN(condition.subject.field,
                         readTestedField(withoutScriptForm(comparison.field, lookup), lookup));
    } else if (subject) {
        condition.subject = *subject;
    } else {
        return notAField(comparison.field);
    }

    const Path &field = condition.subject.field;
    for (const WrittenComparison &selection : written.where) {
        ASSIGN_OR_RETURN(mapping::Qualifier qualifier, qualifierFrom(selection, field, lookup));
        const Path key = qualifierField(field, qualifier);
        const size_t length = selectedLength(field, key, lookup.format);
        if (field.empty() || (isHl7 && length == 0))
            return notInSameItem();
        qualifier.up = field.size() - length;
        qualifier.key = {key.begin() + qsizetype(length), key.end()};
        condition.where.push_back(qualifier);
    }
    std::ranges::stable_sort(condition.where, std::greater(), &mapping::Qualifier::up);
    return condition;
}

Result<mapping::Qualifier> readQualifier(const QString &text, const Path &field,
                                         const FieldLookup &lookup)
{
    ASSIGN_OR_RETURN(const std::vector<WrittenComparison> selections,
                     parseSelections(text, conditionSyntaxFor(lookup)));
    if (selections.size() > 1) {
        return Error{ErrorCode::Invalid,
                     RowText::tr("Only one comparison can follow \"where\". For more, put the row "
                                 "into a loop, and give the loop the condition.")};
    }
    ASSIGN_OR_RETURN(const mapping::Qualifier qualifier,
                     qualifierFrom(selections.front(), field, lookup));

    // Such a "where" reads like a condition of the row, but would clear the target if it fails.
    const bool hasSegments = lookup.format.kind == FormatKind::Hl7 || mapping::isX12(lookup.format);
    if (hasSegments && qualifier.up == field.size()) {
        return Error{ErrorCode::Invalid,
                     RowText::tr("To test another segment, type \"only if\" instead of \"where\". "
                                 "\"Where\" chooses among the values of the source.")};
    }
    return qualifier;
}

Error notInSameItem()
{
    return {ErrorCode::Invalid,
            RowText::tr("After \"where\", name a field of the same segment or item, as in OBX-5 "
                        "where OBX-3 is K.")};
}

std::pair<QString, QString> splitOnlyIf(const QString &text)
{
    const QString words = u" only if "_s;
    if (const QStringList parts = splitOutsideQuotes(text, words); parts.size() > 1)
        return {parts.front(), parts.mid(1).join(words)};

    // A removal has no source to choose from, so its "where" can only be a condition.
    if (const QStringList parts = splitOutsideQuotes(text, u" where "_s);
        parts.size() > 1 && parts.front().compare(u"Remove", Qt::CaseInsensitive) == 0)
        return {parts.front(), parts.mid(1).join(u" where "_s)};

    // "If" alone may be part of a text, so it counts only before a field.
    const QStringList parts = splitOutsideQuotes(text, u" if "_s);
    const Result<WrittenCondition> condition = parseCondition(
        parts.value(1), {isFieldName, ConditionSyntax::Values::AlwaysTexts});
    if (parts.size() == 2 && condition && isFieldName(condition->comparison.field))
        return {parts.front(), parts.back()};
    return {text.trimmed(), {}};
}

CaretMeaning caretMeaningIn(const Path &target, const mapping::Format &format)
{
    if (format.kind != FormatKind::Hl7 || target.empty() || target.back().name.count(u'.') != 1)
        return CaretMeaning::Text;

    const QString segment = target.back().name.section(u'.', 0, 0);
    const int number = target.back().name.section(u'.', 1).toInt();
    const Hl7Names names;
    const Hl7Element field = names.element(segment, number);
    // In units, ^ may be an exponent. The type of OBX-5 varies.
    if (field.isEmpty() || target.back().name == u"OBX.5"
        || field.name.contains(u"Unit", Qt::CaseInsensitive))
        return CaretMeaning::Unclear;
    return names.element(segment, number, 2).isEmpty() ? CaretMeaning::Text
                                                       : CaretMeaning::Components;
}

QString withComponents(const QString &text, const Path &target)
{
    const QString segment = target.back().name.section(u'.', 0, 0);
    const int number = target.back().name.section(u'.', 1).toInt();
    const bool hasUnknownType = Hl7Names().element(segment, number).isEmpty()
        || target.back().name == u"OBX.5";
    QStringList components = text.split(u'^');
    for (int at = 0; at < components.size(); ++at) {
        // As in GH&1.2.3&ISO, but not as in Smith & Sons.
        const bool hasParts = hasUnknownType
            || !Hl7Names().element(segment, number, at + 1, 2).isEmpty();
        if (hasParts && !components[at].contains(u" & "))
            components[at].replace(u'&', mapping::subcomponentMark);
    }
    return components.join(mapping::componentMark);
}

std::optional<QString> withJoinedComponents(const QString &text)
{
    QStringList pieces = splitOutsideQuotes(text, u"+"_s);
    if (pieces.size() == 1 || text.startsWith(u'='))
        return std::nullopt;

    for (QString &piece : pieces) {
        if (unquotedConstant(piece))
            piece.replace(u'^', mapping::componentMark);
    }
    const QString joined = pieces.join(u" + "_s);
    return joined.contains(mapping::componentMark) ? std::optional(joined) : std::nullopt;
}

std::optional<QString> correctedField(const QString &text, const FieldLookup &lookup)
{
    if (lookup.format.kind == FormatKind::Hl7 || findSource(text, lookup))
        return std::nullopt;

    const auto found = std::ranges::find_if(lookup.fields, [&text](const Path &field) {
        return isMisspelling(text, field.back().name);
    });
    if (found == lookup.fields.end())
        return std::nullopt;
    const QString name = found->back().name;
    return findSource(name, lookup) ? name : shownField(*found, lookup.format, FirstItem::Implied);
}

QString loopWords()
{
    return RowText::tr("for each");
}

std::optional<std::pair<QString, QString>> splitLoopText(const QString &text)
{
    const qsizetype at =
        QString(u' ' + text).indexOf(QString(u' ' + loopWords() + u' '), 0, Qt::CaseInsensitive);
    if (at < 0)
        return std::nullopt;
    return std::pair(text.left(at).trimmed(), text.mid(at + loopWords().size()).trimmed());
}

} // namespace millrace::ui
