// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/fhir_rows.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/date_formats.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/scope.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// Reads pairs such as "L=official D=usual". Other codes become empty.
Conversion listedCodes(const QString &pairs)
{
    Conversion conversion{.kind = Conversion::Kind::Codes, .fallback = QString()};
    for (const QString &pair : pairs.split(u' '))
        conversion.codes.emplace_back(pair.section(u'=', 0, 0), pair.section(u'=', 1));
    return conversion;
}

// The names of HL7's table 0396 for which FHIR R4 gives a URI.
Conversion codingSystems()
{
    return listedCodes(
        u"LN=http://loinc.org SCT=http://snomed.info/sct "
        "UCUM=http://unitsofmeasure.org I10=http://hl7.org/fhir/sid/icd-10 "
        "I10C=http://hl7.org/fhir/sid/icd-10-cm I9C=http://hl7.org/fhir/sid/icd-9-cm "
        "CVX=http://hl7.org/fhir/sid/cvx NDC=http://hl7.org/fhir/sid/ndc "
        "C4=http://www.ama-assn.org/go/cpt "
        "RXNORM=http://www.nlm.nih.gov/research/umls/rxnorm"_s);
}

// Collects the rows for one value. Components and elements are named as in "4.2" and "given[0]".
class FhirGroup
{
public:
    FhirGroup(Path source, Path target) : m_source(std::move(source)), m_target(std::move(target))
    {}

    std::vector<Assignment> rows;

    void addCoding(const QString &prefix, int first)
    {
        const QString code = QString::number(first);
        add(prefix + u"code"_s, code, {{Conversion::Kind::Trim}});
        add(prefix + u"display"_s, QString::number(first + 1));
        add(prefix + u"system"_s, QString::number(first + 2), {codingSystems()}, {has(code)});
    }

    void addConcept()
    {
        addCoding(u"coding[0]."_s, 1);
        addCoding(u"coding[1]."_s, 4);
        add(u"text"_s, u"2"_s);
        add(u"text"_s, u"9"_s, {}, {has(u"9"_s)});
    }

    void addIdentifier()
    {
        // Other types of identifiers are local, and so have no system.
        const QStringList types = u"MR PI PT AN VN SS DL PPN NI EI MA MC NPI PRN"_s.split(u' ');
        const Condition isOid = test(u"4.2"_s, ConditionTest::Matches,
                                     {uR"(^[0-2](\.(0|[1-9][0-9]*)){3,}$)"_s});
        add(u"value"_s, u"1"_s);
        add(u"system"_s, {text(u"urn:oid:"_s), part(u"4.2"_s)}, {},
            {is(u"4.3"_s, {u"ISO"_s}), isOid});
        add(u"system"_s, u"4.2"_s, {}, {is(u"4.3"_s, {u"URI"_s})});
        add(u"type.coding[0].code"_s, u"5"_s, {{Conversion::Kind::Trim}});
        add(u"type.coding[0].system"_s, {text(u"http://terminology.hl7.org/CodeSystem/v2-0203"_s)},
            {}, {is(u"5"_s, types)});
        add(u"assigner.display"_s, u"4.1"_s);
    }

    void addName()
    {
        add(u"family"_s, u"1.1"_s);
        add(u"given[0]"_s, u"2"_s);
        add(u"given[1]"_s, u"3"_s);
        add(u"prefix[0]"_s, u"5"_s);
        add(u"suffix[0]"_s, u"4"_s);
        add(u"suffix[1]"_s, u"6"_s);
        add(u"use"_s, u"7"_s,
            {listedCodes(u"L=official D=usual M=maiden N=nickname S=anonymous"_s)});
    }

    void addAddress()
    {
        add(u"line[0]"_s, u"1.1"_s);
        add(u"line[0]"_s, {part(u"1.3"_s), part(u"1.2"_s)}, {}, {lacks(u"1.1"_s)}).separator =
            u" "_s;
        add(u"line[1]"_s, u"2"_s);
        add(u"city"_s, u"3"_s);
        add(u"district"_s, u"9.1"_s);
        add(u"state"_s, u"4"_s);
        add(u"postalCode"_s, u"5"_s);
        add(u"country"_s, u"6"_s);
        add(u"use"_s, u"7"_s, {listedCodes(u"H=home B=work O=work C=temp BA=old"_s)});
    }

    // An item has one value, so a number takes precedence over an email address beside it.
    void addContactPoint()
    {
        std::vector<Source> number{part(u"5"_s), part(u"6"_s), part(u"7"_s)};
        add(u"value"_s, u"1"_s);
        add(u"value"_s, u"12"_s, {}, {has(u"12"_s)});
        add(u"value"_s, number, {}, {has(u"7"_s)}).separator = u" "_s;
        number.insert(number.end(), {text(u"ext."_s), part(u"8"_s)});
        add(u"value"_s, number, {}, {has(u"7"_s), has(u"8"_s)}).separator = u" "_s;
        add(u"system"_s, u"3"_s,
            {listedCodes(u"FX=fax BP=pager"_s),
             {.kind = Conversion::Kind::Default, .fallback = u"phone"_s}},
            {has({})});

        const std::vector isEmail{has(u"4"_s), lacks(u"1"_s), lacks(u"7"_s), lacks(u"12"_s)};
        add(u"value"_s, u"4"_s, {}, isEmail);
        add(u"system"_s, {text(u"email"_s)}, {}, isEmail);
        add(u"system"_s, {text(u"email"_s)}, {},
            {test(u"1"_s, ConditionTest::Contains, {u"@"_s}), lacks(u"7"_s)});
    }

    // `unit` is a coded value.
    void addUnit(const QString &prefix, const Path &unit, std::vector<Condition> conditions)
    {
        const FhirGroup own(unit, {});
        add(prefix + u"unit"_s, {own.part(u"1"_s)}, {}, conditions);
        std::vector<Condition> hasOnlyText = conditions;
        hasOnlyText.push_back(own.lacks(u"1"_s));
        add(prefix + u"unit"_s, {own.part(u"2"_s)}, {}, hasOnlyText);
        conditions.insert(conditions.end(), {own.is(u"3"_s, {u"UCUM"_s}), own.has(u"1"_s)});
        add(prefix + u"code"_s, {own.part(u"1"_s)}, {{Conversion::Kind::Trim}}, conditions);
        add(prefix + u"system"_s, {text(u"http://unitsofmeasure.org"_s)}, {}, conditions);
    }

    void addQuantityWithUnit()
    {
        add(u"value"_s, u"1"_s, {{Conversion::Kind::Number}});
        addUnit({}, part(u"2"_s).field, {has(u"1"_s)});
    }

    // The second number of a range or ratio makes the row fail, unless `conditions` exclude it.
    void addStructuredNumber(const QString &prefix, const std::vector<Condition> &conditions)
    {
        add(prefix + u"comparator"_s, u"1"_s, {comparators()}, conditions);
        add(prefix + u"value"_s, {part(u"2"_s), part(u"3"_s), part(u"4"_s)},
            {{Conversion::Kind::Number}}, conditions)
            .separator = u" "_s;
    }

    // The target is the object that has value[x].
    void addResult()
    {
        const FhirGroup type(sibling(u"OBX.2"_s), {});
        const Path unit = sibling(u"OBX.6"_s);
        const Condition isStructured = type.is({}, {u"SN"_s});
        const std::vector<Conversion> number{{Conversion::Kind::Number}};
        add(u"valueQuantity.value"_s, QString(), number, {type.is({}, {u"NM"_s})});
        addStructuredNumber(u"valueQuantity."_s, {isStructured, lacks(u"3"_s)});
        addUnit(u"valueQuantity."_s, unit,
                {type.is({}, {u"NM"_s, u"SN"_s}), has({}), lacks(u"3"_s)});

        const std::vector isRange{isStructured, is(u"3"_s, {u"-"_s}), is(u"1"_s, {{}, u"="_s})};
        const FhirGroup own(unit, {});
        for (const auto &[bound, at] :
             {std::pair(u"low"_s, u"2"_s), std::pair(u"high"_s, u"4"_s)}) {
            add(u"valueRange.%1.value"_s.arg(bound), at, number, isRange);
            for (const QString &name : {u"2"_s, u"1"_s}) {
                std::vector<Condition> hasUnit = isRange;
                hasUnit.push_back(own.has(name));
                add(u"valueRange.%1.unit"_s.arg(bound), {own.part(name)}, {}, hasUnit);
            }
        }
        // A titer or a grade such as 2+ stays a text, with its unit.
        std::vector<Source> words{part(u"1"_s), part(u"2"_s), part(u"3"_s), part(u"4"_s),
                                  own.part(u"1"_s)};
        const Condition isNoRange = test({}, ConditionTest::MatchesNone,
                                         {uR"(^=?\^[^^]*\^-(\^|$))"_s});
        add(u"valueString"_s, words, {}, {isStructured, has(u"3"_s), isNoRange}).separator = u" "_s;

        const QStringList coded{u"CE"_s, u"CWE"_s, u"CNE"_s};
        FhirGroup value(m_source, element(u"valueCodeableConcept"_s));
        value.addConcept();
        for (Assignment &row : value.rows) {
            std::vector<Condition> conditions{type.is({}, coded)};
            if (row.condition)
                conditions.push_back(*row.condition);
            row.condition = allOf(conditions);
            rows.push_back(row);
        }

        const QStringList times{u"DT"_s, u"DTM"_s, u"TS"_s};
        add(u"valueDateTime"_s, u"1"_s, {{Conversion::Kind::Date, hl7DateFormat, isoOffsetFormat}},
            {type.is({}, times)});
        // Within one result, the text of any other type can have all its parts and repetitions.
        Source whole = part({});
        if (boundLength(m_source) == segmentCount(m_source))
            whole.pick = Source::Pick::All;
        add(u"valueString"_s, {whole}, {},
            {type.test({}, ConditionTest::NoneOf, QStringList{u"NM"_s, u"SN"_s} + coded + times)});
    }

private:
    static Conversion comparators()
    {
        Conversion conversion{.kind = Conversion::Kind::Codes, .codes = {{u"="_s, {}}}};
        for (const QString &sign : {u"<"_s, u"<="_s, u">="_s, u">"_s})
            conversion.codes.emplace_back(sign, sign);
        return conversion;
    }

    static Source text(const QString &constant) { return {Source::Kind::Constant, {}, constant}; }

    static std::optional<Condition> allOf(const std::vector<Condition> &conditions)
    {
        if (conditions.empty())
            return std::nullopt;
        Condition first = conditions.front();
        first.also.assign(conditions.begin() + 1, conditions.end());
        return first;
    }

    // A component has no third level, so there its subcomponent stands for the first part of that.
    Source part(const QString &numbers) const
    {
        Path path = m_source;
        for (const QString &number : numbers.split(u'.', Qt::SkipEmptyParts)) {
            if (path.back().name.count(u'.') < 3)
                path.push_back({path.back().name + u'.' + number});
            else if (number != u"1")
                return text({});
        }
        return {Source::Kind::Field, path};
    }

    Path sibling(const QString &field) const
    {
        Path path = firstParts(m_source, segmentCount(m_source));
        path.push_back({field});
        return path;
    }

    Path element(const QString &names) const
    {
        Path path = m_target;
        for (const QString &name : names.split(u'.')) {
            const QString index = name.section(u'[', 1);
            path.push_back({name.section(u'[', 0, 0),
                            index.isEmpty() ? PathPart::single : index.chopped(1).toInt()});
        }
        return path;
    }

    Condition test(const QString &numbers, ConditionTest kind, const QStringList &values) const
    {
        return {part(numbers), kind, values, usualQuantifier(kind, values)};
    }

    Condition is(const QString &numbers, const QStringList &values) const
    {
        return test(numbers, ConditionTest::OneOf, values);
    }

    Condition has(const QString &numbers) const
    {
        return test(numbers, ConditionTest::NoneOf, {QString()});
    }

    Condition lacks(const QString &numbers) const { return is(numbers, {QString()}); }

    Assignment &add(const QString &target, const std::vector<Source> &sources,
                    const std::vector<Conversion> &conversions = {},
                    const std::vector<Condition> &conditions = {})
    {
        return rows.emplace_back(Assignment{.target = element(target),
                                            .sources = sources,
                                            .conversions = conversions,
                                            .condition = allOf(conditions)});
    }

    void add(const QString &target, const QString &numbers,
             const std::vector<Conversion> &conversions = {},
             const std::vector<Condition> &conditions = {})
    {
        add(target, std::vector{part(numbers)}, conversions, conditions);
    }

    const Path m_source;
    const Path m_target;
};

struct TypePair
{
    const char *sources; // With a space around each.
    const char *target;
    void (*addRows)(FhirGroup &);
};

constexpr TypePair typePairs[] = {
    {" CE CWE CNE ", "CodeableConcept", [](FhirGroup &group) { group.addConcept(); }},
    {" CE CWE CNE ", "Coding", [](FhirGroup &group) { group.addCoding({}, 1); }},
    {" CX ", "Identifier", [](FhirGroup &group) { group.addIdentifier(); }},
    {" XPN ", "HumanName", [](FhirGroup &group) { group.addName(); }},
    {" XAD ", "Address", [](FhirGroup &group) { group.addAddress(); }},
    {" XTN ", "ContactPoint", [](FhirGroup &group) { group.addContactPoint(); }},
    {" CQ ", "Quantity", [](FhirGroup &group) { group.addQuantityWithUnit(); }},
    {" SN ", "Quantity", [](FhirGroup &group) { group.addStructuredNumber({}, {}); }}};

const TypePair *typePairOf(const TypeDrop &drop)
{
    const auto *found = std::ranges::find_if(typePairs, [&drop](const TypePair &pair) {
        return drop.targetType == QLatin1String(pair.target)
            && QLatin1String(pair.sources).contains(u" %1 "_s.arg(drop.sourceType));
    });
    return found == std::end(typePairs) ? nullptr : found;
}

bool isResultDrop(const TypeDrop &drop)
{
    const bool isComplex = !drop.targetType.isEmpty() && drop.targetType.front().isUpper();
    return isComplex && drop.source.back().name == u"OBX.5"
        && drop.target.back().name.startsWith(u"value");
}

// Puts the group in the place of the choice's row, which only served to find the loops.
void replaceByGroup(DropChoice &choice, const TypeDrop &drop)
{
    const auto lead = std::get<Assignment>(rowAt(choice.table, choice.row)->content);
    const Path &read = lead.sources.front().field;
    const Path filled = firstParts(lead.target, lead.target.size() - 1);
    const bool isResult = isResultDrop(drop);
    FhirGroup group(firstParts(read, read.size() - 1),
                    isResult ? firstParts(filled, filled.size() - 1) : filled);
    if (isResult)
        group.addResult();
    else
        typePairOf(drop)->addRows(group);

    const auto isReplaced = [&](const Row &row) {
        const auto *other = std::get_if<Assignment>(&row.content);
        if (!other || other->target.size() < filled.size() || *other == lead)
            return false;
        const bool isOtherValue = isResult
            && other->target[filled.size() - 1].name.startsWith(u"value")
            && startsWith(other->target, firstParts(filled, filled.size() - 1));
        return isOtherValue || startsWith(other->target, filled);
    };
    std::vector<Row> &rows = rowsIn(choice.table, {choice.row.begin(), choice.row.end() - 1});
    choice.overwrites |= std::erase_if(rows, isReplaced) > 0;
    auto place = rows.erase(std::ranges::find(rows, Row::Content(lead), &Row::content));
    choice.row.back() = int(place - rows.begin());
    for (const Assignment &row : group.rows)
        place = rows.insert(place, {row}) + 1;

    // The rows leave gaps in arrays, and empty texts.
    std::vector<Row> &all = choice.table.rows;
    if (std::ranges::count(all, Row::Content(RemoveEmptyValues()), &Row::content) == 0)
        all.push_back({RemoveEmptyValues()});
}

} // namespace

bool hasFhirRows(const TypeDrop &drop)
{
    if (drop.source.empty() || drop.target.empty())
        return false;
    const qsizetype depth = drop.source.back().name.count(u'.');
    return (depth == 1 || depth == 2) && (isResultDrop(drop) || typePairOf(drop));
}

Result<std::vector<DropChoice>> planTypeDrop(const Table &table, const TypeDrop &drop,
                                             const DropContext &context)
{
    // Every element has an ID, and no row of a group fills it.
    Assignment lead{drop.target, {{Source::Kind::Field, drop.source}}};
    lead.target.push_back({u"id"_s});
    lead.sources.front().field.push_back({drop.source.back().name + u".1"_s});
    ASSIGN_OR_RETURN(std::vector<DropChoice> choices, planDrop(table, lead, context));
    for (DropChoice &choice : choices) {
        replaceByGroup(choice, drop);
        RETURN_IF_ERROR(checkTable(choice.table));
    }
    return choices;
}

Assignment fullUrlRow(int index)
{
    return {{{u"entry"_s, index}, {u"fullUrl"_s}},
            {{Source::Kind::Expression, {}, u"'urn:uuid:' + UUIDGenerator.getUUID()"_s}}};
}

} // namespace millrace::authoring::mapping
