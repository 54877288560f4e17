// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/field_mapping.h"

#include "engine/authoring/fhir_output.h"
#include "engine/authoring/json_paths.h"
#include "engine/base/literals.h"
#include "ui/document/channel_edits.h"
#include "ui/document/data_type_edits.h"
#include "ui/document/step_text.h"
#include "ui/hl7/hl7_codes.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

using Conversion = FieldMapping::Conversion;

struct MappingText
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::MappingText)
};

// The scripts use only what OIE's Rhino has. There, a Message Builder assigns Java strings, which
// JSON.stringify() turns into ordinary ones.
const QByteArray removeEmptyValues =
    R"(// FHIR allows no empty strings, arrays or objects. Keep this step last.
tmp = JSON.parse(JSON.stringify(tmp), function (key, value) {
    if (Array.isArray(value))
        value = value.filter(function (item) { return item !== undefined; });
    var isEmpty = value === null || value === ''
        || (typeof value == 'object' && Object.keys(value).length == 0);
    return isEmpty ? undefined : value;
});)";

// Each returns what it cannot convert unchanged, so that the mistake shows in the output.
const QByteArray toIsoDateTime =
    R"(// Converts an HL7 time stamp. One without a zone is in the engine's.
function toIsoDateTime(text) {
    var p = /^(\d{4})(\d\d)?(\d\d)?(\d\d)?(\d\d)?(\d\d(?:\.\d+)?)?([+-]\d{4})?$/.exec(text);
    if (!p)
        return text;
    var date = [p[1], p[2], p[3]].filter(Boolean).join('-');
    if (!p[4])
        return date;
    var zone = p[7];
    if (!zone) {
        var east = -new Date(+p[1], p[2] - 1, +p[3], +p[4], +(p[5] || 0)).getTimezoneOffset();
        var digits = 10000 + 100 * Math.floor(Math.abs(east) / 60) + Math.floor(Math.abs(east) % 60);
        zone = (east < 0 ? '-' : '+') + String(digits).slice(1);
    }
    return date + 'T' + p[4] + ':' + (p[5] || '00') + ':' + (p[6] || '00')
        + zone.slice(0, 3) + ':' + zone.slice(3);
})";
const QByteArray toJsonNumber = R"(function toJsonNumber(text) {
    return /^\s*[+-]?(\d+\.?\d*|\.\d+)\s*$/.test(text) ? Number(text) : text;
})";
const QByteArray toJsonBoolean = R"(function toJsonBoolean(text) {
    return /^(y|yes|true|1)$/i.test(text) ? true : /^(n|no|false|0)$/i.test(text) ? false : text;
})";

struct Helper
{
    QByteArray name;
    QByteArray script;
};

std::optional<Helper> helperFor(Conversion conversion)
{
    switch (conversion) {
    case Conversion::IsoDateTime: return Helper{"toIsoDateTime", toIsoDateTime};
    case Conversion::Number: return Helper{"toJsonNumber", toJsonNumber};
    case Conversion::Boolean: return Helper{"toJsonBoolean", toJsonBoolean};
    default: return std::nullopt;
    }
}

QByteArray stringLiteral(QString text)
{
    return '\'' + text.replace(u'\\', uR"(\\)"_s).replace(u'\'', uR"(\')"_s).toUtf8() + '\'';
}

// Returns Java regular expressions and their replacements, which a step applies one after another.
FieldMapping::CodeTable replacementsFor(const FieldMapping &mapping)
{
    if (mapping.conversion == Conversion::IsoDate)
        return {{uR"(^(\d{4})(\d\d)(\d\d)[\d.+-]*$)"_s, u"$1-$2-$3"_s},
                {uR"(^(\d{4})(\d\d)$)"_s, u"$1-$2"_s}};
    if (mapping.conversion == Conversion::Hl7Time)
        return {{uR"(^(\d{4})-(\d\d)-?)"_s, u"$1$2"_s}, {u"[T:]"_s, {}}, {u"Z$"_s, u"+0000"_s}};
    static const QRegularExpression inPattern(uR"(([\\^$.|?*+()\[\]{}]))"_s);
    static const QRegularExpression inReplacement(uR"(([\\$]))"_s);
    // A result that is also an inbound code would be replaced again, so it is marked until the end.
    const bool isChained = std::ranges::any_of(mapping.codes, [&](const auto &row) {
        return row.first != row.second
            && std::ranges::count(mapping.codes, row.second,
                                  [](const auto &one) { return one.first; });
    });
    const QString mark = isChained ? u"#mapped#"_s : QString();
    FieldMapping::CodeTable rows;
    for (auto [from, to] : mapping.codes) {
        rows.emplace_back(u'^' + from.replace(inPattern, uR"(\\1)"_s) + u'$',
                          mark + to.replace(inReplacement, uR"(\\1)"_s));
    }
    if (isChained)
        rows.emplace_back(u'^' + mark, QString());
    return rows;
}

PropertyTree scriptStep(const QString &name, const QByteArray &script)
{
    PropertyTree step = newStep(StepKind::JavaScript, StepPart::Transformer);
    step.set("name", name.toUtf8());
    step.set("script", script);
    return step;
}

// Returns the first step, at any depth, that `matches`.
StepPath findStep(const PropertyTree &document, const StepList &list,
                  const std::function<bool(const PropertyTree &)> &matches, StepPath path = {})
{
    path.push_back(0);
    for (const PropertyTree *step; (step = stepElement(document, list, path)); ++path.back()) {
        if (!step->flag("enabled", true))
            continue;
        if (matches(*step))
            return path;
        if (const StepPath inner = findStep(document, list, matches, path); !inner.empty())
            return inner;
    }
    return {};
}

StepPath cleanupStep(const PropertyTree &document, const StepList &list)
{
    return findStep(document, list, [](const PropertyTree &step) {
        return step.value("script").startsWith(
            removeEmptyValues.left(removeEmptyValues.indexOf('\n')));
    });
}

// Returns the place after the last step, or else that of the step that must stay last.
StepPath endOfSteps(const PropertyTree &document, const StepList &list)
{
    if (const StepPath cleanup = cleanupStep(document, list); !cleanup.empty())
        return {cleanup.front()};
    StepPath end{0};
    while (stepElement(document, list, end))
        ++end.back();
    return end;
}

// Returns the top-level Iterator that fills the outbound list `path`.
StepPath iteratorFilling(const PropertyTree &document, const StepList &list, const QString &path)
{
    const StepPath found = findStep(document, list, [&path](const PropertyTree &step) {
        const PropertyTree *prefixes = step.find("properties/prefixSubstitutions");
        return prefixes
            && std::ranges::count(prefixes->children, path.toUtf8(), &PropertyTree::text);
    });
    return found.size() == 1 ? found : StepPath();
}

// Copies of the template's item keep its constants and, in XML, the order of its fields. OIE would
// write the fields of a new segment in the order of the steps.
PropertyTree repeatStep(const FieldMapping &mapping)
{
    const QString &target = mapping.target.list.path;
    const QString script = mapping.target.isXml
        ? u"for (var n = %1.length(); n < getArrayOrXmlLength(%2); n++)\n"
          "    %1[0].parent().insertChildAfter(%1[n - 1], %1[0].copy());"_s
        : u"for (var n = %1.length; n < getArrayOrXmlLength(%2); n++)\n"
          "    %1.push(JSON.parse(JSON.stringify(%1[0])));"_s;
    return scriptStep(MappingText::tr("Repeat %1").arg(expressionText(target)),
                      script.arg(target, mapping.source.list.path).toUtf8());
}

StepPath addIterator(PropertyTree &document, const StepList &list, const FieldMapping &mapping)
{
    StepPath path = endOfSteps(document, list);
    if (mapping.target.list.size > 0) {
        insertSteps(document, list, path, {repeatStep(mapping)});
        ++path.back();
    }
    const QString &source = mapping.source.list.path;
    PropertyTree iterator = newStep(StepKind::Iterator, StepPart::Transformer);
    iterator.set("name", MappingText::tr("For each %1").arg(expressionText(source)).toUtf8());
    iterator.set("properties/target", source.toUtf8());
    iterator.find("properties/prefixSubstitutions")->children = {
        {"string", {}, source.toUtf8(), {}}, {"string", {}, mapping.target.list.path.toUtf8(), {}}};
    insertSteps(document, list, path, {iterator});

    // Earlier mappings between the two lists must repeat too, or each item would get the first
    // value.
    std::vector<StepPath> earlier;
    for (StepPath at{0}; at < path; ++at.back()) {
        const PropertyTree &step = *stepElement(document, list, at);
        if (step.trimmed("messageSegment").startsWith(mapping.target.list.path + u"[0]"_s)
            && step.trimmed("mapping").contains(source + u"[0]"_s))
            earlier.push_back(at);
    }
    if (earlier.empty())
        return path;
    return {moveSteps(document, list, earlier, {path.front(), 0}).front()};
}

// Messages such as A17 and A40 have several patients. Without an index, their fields would be
// mixed.
void addSingleSegmentCheck(PropertyTree &document, const StepList &list, const FieldDrag &source)
{
    for (const QString &segment : {u"PID"_s, u"PV1"_s}) {
        const QByteArray script =
            u"if (msg['%1'].length() > 1)\n"
            "    throw 'The steps expect one %1 segment, but the message has several.';"_s
                .arg(segment)
                .toUtf8();
        const auto isCheck = [&script](const PropertyTree &step) {
            return step.value("script") == script;
        };
        if (source.isXml && source.path.startsWith(u"msg['%1']['"_s.arg(segment))
            && findStep(document, list, isCheck).empty())
            insertSteps(document, list, {0},
                        {scriptStep(MappingText::tr("Expect one %1").arg(segment), script)});
    }
}

// Outside an Iterator, OIE does not create the objects and arrays around the target.
void addToTemplate(PropertyTree &document, const StepList &list, const FieldDrag &target)
{
    const PropertyTree *element = stepHolder(document, list)->child("outboundTemplate");
    if (target.isXml || !element)
        return;
    const QByteArray json = element->attributes.empty() ? element->text
                                                        : QByteArray::fromBase64(element->text);
    if (const QByteArray wider = authoring::withJsonParents(json, target.path.mid(3));
        wider != json)
        setMessageTemplate(document, list, TemplateSide::Outbound, wider);
}

PropertyTree builderFor(const FieldMapping &mapping, const PropertyTree *iterator)
{
    const auto iterators = iterator ? std::vector{iterator} : std::vector<const PropertyTree *>();
    const QString target = expressionIn(mapping.target, iterators);
    const QByteArray value = expressionIn(mapping.source, iterators).toUtf8();
    const std::optional<Helper> helper = helperFor(mapping.conversion);
    PropertyTree step = newStep(StepKind::MessageBuilder, StepPart::Transformer);
    step.set("messageSegment", target.toUtf8());
    step.set("mapping", helper ? QByteArray(helper->name + '(' + value + ')') : value);
    for (const auto &[pattern, replacement] : replacementsFor(mapping))
        step.child("replacements")
            ->children.push_back(
                replacementElement(stringLiteral(pattern), stringLiteral(replacement)));
    return step;
}

void collectFields(const PropertyTree &element, QSet<QString> &keys)
{
    static const QRegularExpression field(
        uR"(\b(?:msg|tmp)(?:\[(?:'[^']*'|"[^"]*"|[\w$]+)\]\)?|\.(?:@?\*::)?[A-Za-z_$][\w$]*+(?!\())+)"_s);
    if (!element.flag("enabled", true))
        return;
    for (auto matches = field.globalMatch(QString::fromUtf8(element.text)); matches.hasNext();)
        keys.insert(mappingKey(matches.next().captured()));
    for (const PropertyTree &child : element.children)
        collectFields(child, keys);
}

} // namespace

bool FieldMapping::canMapEach() const
{
    // Several items in the template differ on purpose.
    return !source.list.path.isEmpty() && source.list.index == 0 && !target.list.path.isEmpty()
        && target.list.index == 0 && target.list.size <= 1;
}

FieldMapping proposeMapping(const FieldDrag &source, const FieldDrag &target)
{
    FieldMapping mapping{source, target};
    // A repeating segment such as NK1 fills only a top-level array such as `contact`, not a nested
    // one such as `coding`.
    const auto depthOf = [](const FieldDrag &field) { return field.list.path.count(u'['); };
    // A field must not repeat what surrounds its own array, such as the entries of a Bundle.
    static const QRegularExpression item(uR"(\[\d+\]\[')"_s);
    const bool isInnermost = target.path.count(item) <= 1
        && !target.list.path.endsWith(u"['entry']");
    if (mapping.canMapEach() && !target.isXml
        && (depthOf(source) > 1 ? isInnermost : depthOf(target) == 1))
        mapping.repetitions = FieldMapping::Repetitions::Each;

    const auto isHl7Time = [](const QString &type) {
        return type == u"TS" || type == u"DT" || type == u"DTM";
    };
    const QString &type = target.type;
    if (isHl7Time(source.type) && type == u"date")
        mapping.conversion = Conversion::IsoDate;
    else if (isHl7Time(source.type) && (type == u"dateTime" || type == u"instant"))
        mapping.conversion = Conversion::IsoDateTime;
    else if (isHl7Time(type) && (source.type.startsWith(u"date") || source.type == u"instant"))
        mapping.conversion = Conversion::Hl7Time;
    else if (type == u"decimal" || type == u"integer" || type.endsWith(u"Int"))
        mapping.conversion = Conversion::Number;
    else if (type == u"boolean")
        mapping.conversion = Conversion::Boolean;

    for (const Hl7Code &code : hl7Codes(source.table)) {
        if (const QString same = code.meaning.toLower().replace(u' ', u'-');
            target.codes.contains(same))
            mapping.codes.emplace_back(code.code, same);
    }
    // The meanings of the result statuses are sentences.
    constexpr int observationStatusTable = 85;
    if (source.table == observationStatusTable && target.codes.contains(u"entered-in-error"_s)
        && target.codes.contains(u"final"_s))
        mapping.codes = {{u"F"_s, u"final"_s},
                         {u"P"_s, u"preliminary"_s},
                         {u"C"_s, u"corrected"_s},
                         {u"X"_s, u"cancelled"_s},
                         {u"W"_s, u"entered-in-error"_s}};
    for (const Hl7Code &code : hl7Codes(target.table)) {
        if (const QString same = code.meaning.toLower().replace(u' ', u'-');
            source.codes.contains(same))
            mapping.codes.emplace_back(same, code.code);
    }
    return mapping;
}

Result<FieldMapping> fitToIterator(const PropertyTree &document, const StepList &list,
                                   FieldMapping mapping)
{
    const FieldList &items = mapping.target.list;
    const StepPath path = items.path.isEmpty() ? StepPath()
                                               : iteratorFilling(document, list, items.path);
    if (path.empty())
        return mapping;
    const PropertyTree &iterator = *stepElement(document, list, path);
    const QString repeated = iterator.trimmed("properties/target");
    const bool isSameList = repeated == mapping.source.list.path && mapping.source.list.index == 0;
    const QByteArray target = builderFor(mapping, &iterator).value("messageSegment");
    const auto assignsTarget = [&target](const PropertyTree &step) {
        return step.value("messageSegment").trimmed() == target;
    };
    if (items.index > 0 || (!isSameList && !findStep(document, list, assignsTarget).empty()))
        return Error{ErrorCode::Invalid,
                     MappingText::tr("%1 has an item for each %2. Add other items in a JavaScript "
                                     "step after the Iterator, or delete its step for this field.")
                         .arg(expressionText(items.path), expressionText(repeated))};
    mapping.repetitions = isSameList ? FieldMapping::Repetitions::Each
                                     : FieldMapping::Repetitions::One;
    return mapping;
}

StepPath addMapping(PropertyTree &document, const StepList &list, const FieldMapping &mapping)
{
    addSingleSegmentCheck(document, list, mapping.source);
    if (const std::optional<Helper> helper = helperFor(mapping.conversion)) {
        const auto definesIt = [&helper](const PropertyTree &step) {
            return step.value("script").contains("function " + helper->name + '(');
        };
        if (findStep(document, list, definesIt).empty())
            insertSteps(document, list, {0},
                        {scriptStep(QString::fromLatin1(helper->name), helper->script)});
    }
    const FieldList &items = mapping.target.list;
    StepPath path = items.path.isEmpty() || items.index > 0
        ? StepPath()
        : iteratorFilling(document, list, items.path);
    const bool mapsEach = mapping.repetitions == FieldMapping::Repetitions::Each
        && mapping.canMapEach();
    if (path.empty() && mapsEach)
        path = addIterator(document, list, mapping);
    if (path.empty())
        addToTemplate(document, list, mapping.target);

    const PropertyTree *iterator = path.empty() ? nullptr : stepElement(document, list, path);
    PropertyTree builder = builderFor(mapping, iterator);
    // Each outbound item gets the same value from a particular inbound one.
    if (iterator && mapping.source.list.index > 0)
        builder.set("mapping", builderFor(mapping, nullptr).value("mapping"));
    const StepPath existing = findStep(document, list, [&builder](const PropertyTree &step) {
        return step.value("messageSegment").trimmed() == builder.value("messageSegment");
    });
    if (!existing.empty()) {
        PropertyTree &step = *stepElement(document, list, existing);
        step.set("mapping", builder.value("mapping"));
        step.set("replacements", {});
        *step.child("replacements") = *builder.child("replacements");
        return existing;
    }
    if (iterator)
        path.push_back(int(stepChildren(*iterator)->children.size()));
    else
        path = endOfSteps(document, list);
    insertSteps(document, list, path, {builder});
    return path;
}

void setFhirResource(PropertyTree &document, const StepList &list, const QString &resource)
{
    const std::vector<DataTypeDescription> &types = authoring::dataTypes();
    setTransformerDataType(document, list, TemplateSide::Outbound,
                           *std::ranges::find(types, u"JSON"_s, &DataTypeDescription::name));
    setMessageTemplate(document, list, TemplateSide::Outbound,
                       "{\n  \"resourceType\": \"" + resource.toUtf8() + "\"\n}");
    if (cleanupStep(document, list).empty())
        insertSteps(document, list, endOfSteps(document, list),
                    {scriptStep(MappingText::tr("Remove empty values"), removeEmptyValues)});
    if (list.part == StepPart::Transformer)
        authoring::useFhirContentType(*connectorElement(document, list.connector));
}

QString mappingKey(const QString &path)
{
    static const QRegularExpression name(
        uR"re(^(msg|tmp)|'([^']*)'|"([^"]*)"|\.(?:@?\*::)?([A-Za-z_$][\w$]*))re"_s);
    QString key;
    for (auto matches = name.globalMatch(path); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        key += match.captured(match.lastCapturedIndex()) + u'/';
    }
    return key;
}

QSet<QString> mappedFields(const PropertyTree &document, const StepList &list)
{
    QSet<QString> keys;
    const PropertyTree *holder = stepHolder(document, list);
    if (const PropertyTree *elements = holder ? holder->child("elements") : nullptr)
        collectFields(*elements, keys);
    return keys;
}

} // namespace millrace::ui
