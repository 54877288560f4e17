// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/shape_census.h"

#include "engine/authoring/content/outline.h"
#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring {

namespace {

// A channel breaks more often on a repetition or a missing segment than on another code.
constexpr int weightOfStructure = 8;
constexpr int weightOfField = 4;
constexpr int weightOfValue = 2;

constexpr size_t maxShapeNodes = 5000;
constexpr size_t maxShapeFeatures = 20'000; // The keys of JSON may be data, and never recur.

// Returns a name for the values that a script is likely to treat alike.
QString formOfValue(const QString &value)
{
    static const QRegularExpression number(uR"(^-?\d+(\.\d+)?$)"_s);
    static const QRegularExpression numeral(uR"(^[\d\W_TZ]{1,32}$)"_s);
    static const QRegularExpression digits(uR"(\d+)"_s);
    if (value.contains(number))
        return u"0"_s;
    if (value.contains(numeral)) // Such as "0,0", "<0" or "0-0-0".
        return QString(value).replace(digits, u"0"_s);

    QString form = u"text"_s;
    for (const QChar special : u"\"',;<&\n"_s) {
        if (value.contains(special))
            form += special;
    }
    if (std::ranges::any_of(value, [](QChar c) { return c.unicode() > 127; }))
        form += u'é';
    return form;
}

QString formOfHl7Value(const Hl7Element &field, const QString &value)
{
    constexpr qsizetype longestCode = 3;
    const QString &type = field.dataType;
    if (field.table > 0 && value.size() <= longestCode && value.front().isLetter())
        return value;
    if (type == u"TS" || type == u"DTM" || type == u"DT")
        return formOfValue(value) + QString::number(value.size());
    return formOfValue(value);
}

} // namespace

int ShapeCensus::featureId(const Feature &feature, const QString &detail)
{
    const QString key = QString::number(int(feature.trait.kind)) + feature.trait.part + u'\n'
        + detail;
    if (const int known = m_ids.value(key, -1); known >= 0)
        return known;
    m_features.push_back(feature);
    return m_ids[key] = int(m_features.size()) - 1;
}

int ShapeCensus::addPart(Shape &shape, const QString &part, int parent)
{
    const int weight = parent < 0 ? weightOfStructure : weightOfField;
    return *shape.features.insert(featureId({{SampleTrait::Kind::Present, part}, weight, parent}))
                .first;
}

void ShapeCensus::readHl7(Shape &shape, const QByteArray &content)
{
    using Kind = SampleTrait::Kind;
    const Hl7Names names;
    QStringList type;
    QHash<QString, int> segments;
    std::map<std::pair<QString, int>, std::set<int>> filled; // The occurrences that have a field.
    const Outline parsed = outline(content, TextKind::Hl7, maxShapeNodes);
    for (const FieldRange &range : parsed.fields) {
        const FieldPath &path = range.path;
        const QString value = QString::fromUtf8(
            content.mid(range.start, std::min(range.end - range.start, 1000)));
        const int segment = addPart(shape, path.segment.left(3), -1);
        segments[path.segment] = path.occurrence;
        const bool isHeader = path.segment == u"MSH";
        if (isHeader && path.occurrence == 1 && path.field == 9 && path.component <= 2)
            type << value.left(3);
        if (value.isEmpty() || path.segment.size() != 3
            || (isHeader && (path.field <= 2 || path.field == 10)))
            continue;

        const QString field = path.segment + u'-' + QString::number(path.field);
        const QString component = field + u'.' + QString::number(path.component);
        addPart(shape, component, addPart(shape, field, segment));
        filled[{path.segment, path.field}].insert(path.occurrence);
        const auto add = [&](Kind kind, const QString &part, int weight,
                             const QString &detail = {}) {
            shape.features.insert(featureId({{kind, part}, weight}, detail));
        };
        if (path.occurrence > 1)
            add(Kind::Repeats, path.segment, weightOfStructure);
        if (path.repetition > 1)
            add(Kind::Repeats, field, weightOfStructure);
        if (value.contains(u'\\'))
            add(Kind::Escape, field, weightOfField);
        if (path.subcomponent > 1)
            add(Kind::OtherValue, component, weightOfField, u"divided"_s);
        if (path.component == 1)
            add(Kind::OtherValue, field, weightOfValue,
                formOfHl7Value(names.element(path.segment, path.field), value));
        else
            add(Kind::OtherValue, component, weightOfValue, formOfValue(value));
    }

    for (const auto &[field, occurrences] : filled) {
        if (std::ssize(occurrences) < segments[field.first])
            shape.features.insert(featureId(
                {{Kind::Empty, u"%1-%2"_s.arg(field.first).arg(field.second)}, weightOfField}));
    }
    // ADT messages are known by their event alone.
    shape.sample.name = type.size() == 2 && type.front() == u"ADT" ? type.back() : type.join(u'^');
}

void ShapeCensus::readTree(Shape &shape, const QByteArray &content)
{
    using Kind = SampleTrait::Kind;
    TextFormat format(textKindOf(content, m_dataType.name));
    format.dataType = m_dataType;
    const Outline tree = outline(content, format, maxShapeNodes);
    if (tree.error) {
        shape.sample.name = u"?"_s;
        return;
    }

    const std::vector<OutlineNode> &nodes = tree.nodes;
    std::vector<QString> paths(nodes.size());
    std::vector<int> parts(nodes.size(), -1);
    std::set<std::pair<int, QString>> siblings;
    for (size_t at = 1; at < nodes.size() && m_features.size() < maxShapeFeatures; ++at) {
        const OutlineNode &node = nodes[at];
        const auto parent = size_t(node.parent);
        QString &path = paths[at] = paths[parent];
        if (!path.isEmpty() && !node.name.isEmpty())
            path += u'/';
        path += node.name.isEmpty() ? u"[]"_s : node.name.left(60);

        parts[at] = addPart(shape, path, parts[parent]);
        for (const OutlineAttribute &attribute : node.attributes)
            addPart(shape, path + u"/@"_s + attribute.name, parts[at]);
        if (!siblings.emplace(node.parent, node.name).second)
            shape.features.insert(featureId({{Kind::Repeats, path}, weightOfStructure}));

        const bool isLeaf = at + 1 == nodes.size() || nodes[at + 1].parent != int(at);
        if (isLeaf && (node.value.isEmpty() || node.value == u"null"))
            shape.features.insert(featureId({{Kind::Empty, path}, weightOfField}, node.value));
        else if (isLeaf)
            shape.features.insert(featureId({{Kind::OtherValue, path}, weightOfValue},
                                            formOfValue(node.value.left(1000))));

        if (format.kind == TextKind::Xml && at == 1)
            shape.sample.name = path;
        else if (path == u"resourceType"
                 || (format.kind == TextKind::Records && node.name == u"ST.01"))
            shape.sample.name = node.value.left(60);
    }
}

void ShapeCensus::add(MessageId id, Timestamp receivedDate, const QByteArray &content,
                      const std::set<MetaDataId> &connectors)
{
    Shape shape{{.kind = KeptSample::Kind::Stored,
                 .id = u"message/%1/%2"_s.arg(id).arg(receivedDate),
                 .messageId = id,
                 .receivedDate = receivedDate}};
    if (textKindOf(content, m_dataType.name) == TextKind::Hl7)
        readHl7(shape, content);
    else
        readTree(shape, content);

    shape.connectors = connectors;
    m_connectorsWithoutSample.insert(connectors.begin(), connectors.end());
    for (const MetaDataId connector : connectors)
        shape.features.insert(featureId({{}, weightOfValue}, QString::number(connector)));
    Type &type = (connectors.empty() ? m_filteredTypes : m_types)[shape.sample.name];
    type.shapes.push_back(std::move(shape));
}

// Only the outermost part counts as missing: a message without PV1 does not also lack PV1-3.
void ShapeCensus::addMissingParts(Type &type)
{
    std::map<int, size_t> counts;
    for (const Shape &shape : type.shapes) {
        for (const int id : shape.features)
            ++counts[id];
    }

    for (const auto &[id, count] : counts) {
        Feature missing = m_features[size_t(id)];
        // The usual message is chosen anyway, and lacks the rare parts at the top.
        const bool isRare = count * 100 < type.shapes.size()
            && (missing.parent < 0 || count * 100 < counts[missing.parent]);
        if (missing.trait.kind != SampleTrait::Kind::Present || isRare)
            continue;
        missing.trait.kind = SampleTrait::Kind::Missing;
        missing.weight *= 2; // A channel ignores a part that it does not know, but needs its own.
        const int missingId = featureId(missing);
        for (Shape &shape : type.shapes) {
            if (!shape.features.contains(id)
                && (missing.parent < 0 || shape.features.contains(missing.parent)))
                shape.features.insert(missingId);
        }
    }
}

// Returns the message that agrees most with the majority.
const ShapeCensus::Shape &ShapeCensus::usualShape(const Type &type)
{
    QHash<int, qsizetype> counts;
    for (const Shape &shape : type.shapes) {
        for (const int id : shape.features)
            ++counts[id];
    }
    return *std::ranges::max_element(type.shapes, {}, [&](const Shape &shape) {
        qsizetype agreement = 0;
        for (const int id : shape.features)
            agreement += 2 * counts[id] - std::ssize(type.shapes);
        return std::pair(agreement, shape.sample.messageId);
    });
}

int ShapeCensus::gainOf(const Type &type, int feature) const
{
    // One value that no sample has outweighs dozens of parts that only another type has.
    constexpr int factorIfNewInAllTypes = 128;
    if (type.covered.contains(feature))
        return 0;
    return m_features[size_t(feature)].weight
        * (m_covered.contains(feature) ? 1 : factorIfNewInAllTypes);
}

KeptSample ShapeCensus::take(Type &type, const Shape &shape)
{
    KeptSample sample = shape.sample;
    if (type.covered.empty()) {
        const auto structureOf = [this](Features features) {
            std::erase_if(features, [this](int id) {
                return m_features[size_t(id)].weight == weightOfValue;
            });
            return features;
        };
        const Features structure = structureOf(shape.features);
        sample.others = int(std::ranges::count_if(type.shapes,
                                                  [&](const Shape &other) {
                                                      return structureOf(other.features)
                                                          == structure;
                                                  }))
            - 1;
    } else {
        const int reason = std::ranges::max(shape.features, {},
                                            [&](int id) { return gainOf(type, id); });
        sample.trait = m_features[size_t(reason)].trait;
        sample.others = int(std::ranges::count_if(type.shapes,
                                                  [reason](const Shape &other) {
                                                      return other.features.contains(reason);
                                                  }))
            - 1;
    }

    type.covered.insert(shape.features.begin(), shape.features.end());
    m_covered.insert(shape.features.begin(), shape.features.end());
    for (const MetaDataId connector : shape.connectors)
        m_connectorsWithoutSample.erase(connector);
    return sample;
}

int ShapeCensus::gainOf(const Type &type, const Shape &shape) const
{
    int gain = 0;
    for (const int id : shape.features)
        gain += gainOf(type, id);
    return gain;
}

// Takes the message that adds most, among those of `connector` if that is set.
std::optional<KeptSample> ShapeCensus::takeBest(const std::vector<Type *> &types,
                                                std::optional<MetaDataId> connector)
{
    std::pair<Type *, const Shape *> best;
    int bestGain = 1;
    for (Type *type : types) {
        for (const Shape &shape : type->shapes) {
            if (connector && !shape.connectors.contains(*connector))
                continue;
            if (const int gain = gainOf(*type, shape); gain >= bestGain) {
                best = {type, &shape};
                bestGain = gain;
            }
        }
    }
    return best.first ? std::optional(take(*best.first, *best.second)) : std::nullopt;
}

std::vector<KeptSample> ShapeCensus::choose(size_t limit) &&
{
    const auto byFrequency = [](std::map<QString, Type> &all) {
        std::vector<Type *> types;
        for (auto &[name, type] : all)
            types.push_back(&type);
        std::ranges::stable_sort(types, std::greater(),
                                 [](const Type *type) { return type->shapes.size(); });
        return types;
    };
    if (m_types.empty())
        m_types.swap(m_filteredTypes);
    const std::vector<Type *> types = byFrequency(m_types);
    std::vector<Type *> filtered = byFrequency(m_filteredTypes);
    filtered.resize(std::min(filtered.size(), limit / 5));
    limit -= filtered.size();

    std::vector<KeptSample> chosen;
    for (Type *type : types) {
        if (!chosen.empty() && chosen.size() + m_connectorsWithoutSample.size() >= limit)
            break;
        addMissingParts(*type);
        chosen.push_back(take(*type, usualShape(*type)));
    }

    // A connector is a feature, so each of its messages adds something.
    while (!m_connectorsWithoutSample.empty())
        chosen.push_back(*takeBest(types, *m_connectorsWithoutSample.begin()));
    for (std::optional<KeptSample> next; chosen.size() < limit && (next = takeBest(types, {}));)
        chosen.push_back(*next);

    // These come last, because no destination sees the features that they cover.
    for (Type *type : filtered)
        chosen.push_back(take(*type, usualShape(*type)));
    return chosen;
}

} // namespace millrace::authoring
