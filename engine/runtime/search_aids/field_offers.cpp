// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/field_offers.h"

#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/filter_words.h"
#include "engine/runtime/search_aids/value_offers.h"

namespace millrace::search_aids {

namespace {

constexpr qsizetype maxTellingValues = 6;

ContentValue wholeFieldOf(const QString &segment, int field)
{
    return {
        .value = {}, .path = segment + u'-' + QString::number(field), .field = {segment, 1, field}};
}

bool isPartOfField(const ContentValue &value)
{
    return value.isComponent || value.field.component > 1 || value.field.subcomponent > 1;
}

// Returns `typed` in the usual spelling if it is the beginning of a path, such as "pid.5".
std::optional<QString> pathBeginning(const QString &typed)
{
    if (typed.startsWith(u'$') || typed.startsWith(u'/'))
        return typed;
    static const QRegularExpression field(uR"(\A([A-Z][A-Z\d]{1,2})[-. ]0?([\d.]*)\z)"_s);
    const QRegularExpressionMatch match = field.match(withDashedX12Element(typed.toUpper()));
    if (!match.hasMatch())
        return std::nullopt;
    return u"%1-%2"_s.arg(match.captured(1), match.captured(2));
}

bool hasBeginning(const ContentValue &field, const QString &beginning)
{
    const QString path = field.shownPath();
    if (beginning.startsWith(u"//"))
        return path.contains(QStringView(beginning).sliced(1), Qt::CaseInsensitive);
    if (!path.startsWith(beginning, Qt::CaseInsensitive))
        return false;
    // Components are listed once their field has been typed.
    return !isPartOfField(field) || beginning.contains(u'.')
        || path.section(u'.', 0, 0) == beginning;
}

Fit fitOfName(const ContentValue &field, const TypedText &typed)
{
    const QString &segment = field.field.segment;
    if (segment.isEmpty()) {
        // A path has words too: `patient name` finds /Patient/name/family.
        const Fit own = typed.fitOf(field.title);
        if (beginsWords(own))
            return own;
        return beginsWords(typed.fitOf(field.path)) ? Fit::WordStart : Fit::None;
    }

    const Fit ofField = typed.fitOf(Hl7Names().label(segment, field.field.field));
    if (isPartOfField(field)) {
        const Fit own = typed.fitOf(field.name());
        return beginsWords(own) && !beginsWords(ofField) ? std::max(own, Fit::WordStart)
                                                         : Fit::None;
    }
    if (ofField == Fit::Whole)
        return ofField;
    const bool isItsSegment = segment.compare(typed.text(), Qt::CaseInsensitive) == 0;
    return beginsWords(ofField) || isItsSegment ? Fit::Start : Fit::None;
}

} // namespace

void FieldOffers::add(const SampledMessage &message)
{
    ++m_messages;
    const ChannelConfig &channel = *message.channel->config;
    for (const StageContent &content : message.contents) {
        const bool isRaw = content.type == ContentType::Raw;
        if (!isRaw && content.message == message.contents.front().message)
            continue;

        const Field origin{{},
                           content.type,
                           stagePrefix(channel, content.connector, content.type),
                           nameInStage(channel, content.connector)};
        for (const ContentValue &value : valuesIn(content, [](QStringView) { return true; })) {
            if (isEchoInResponse(content, value))
                continue;
            if (isPartOfField(value)) {
                ContentValue whole = wholeFieldOf(value.field.segment, value.field.field);
                whole.value = value.value;
                count(whole, origin);
            }
            count(value, origin);
        }
    }
}

void FieldOffers::count(const ContentValue &value, const Field &origin)
{
    constexpr size_t maxFields = 20'000; // JSON can use IDs as the names of members.
    const QString path = origin.stage + value.shownPath();
    auto known = m_fieldByPath.find(path);
    if (known == m_fieldByPath.end()) {
        if (m_fields.size() == maxFields)
            return;
        known = m_fieldByPath.insert(path, m_fields.size());
        m_fields.push_back(origin);
        m_fields.back().first = value;
    }

    Field &field = m_fields[*known];
    field.messages += std::exchange(field.lastMessage, m_messages) != m_messages ? 1 : 0;
    if (field.values.size() <= maxTellingValues)
        field.values.insert(value.value);
}

// Returns the fields that are filled, and then the others that HL7 defines for their segments.
std::vector<FieldOffers::Field> FieldOffers::listed(const QString &alsoOfSegment) const
{
    std::vector<Field> fields;
    QStringList segments{alsoOfSegment};
    QSet<QString> filled;
    for (const Field &field : m_fields) {
        const QString path = field.first.shownPath();
        if (!field.stage.isEmpty() && m_fieldByPath.contains(path))
            continue;
        fields.push_back(field);
        filled.insert(path);
        if (field.stage.isEmpty() && !segments.contains(field.first.field.segment))
            segments += field.first.field.segment;
    }

    const Hl7Names names;
    for (const QString &segment : std::as_const(segments)) {
        for (int number = 1; !names.element(segment, number).isEmpty(); ++number) {
            const ContentValue field = wholeFieldOf(segment, number);
            if (!filled.contains(field.path))
                fields.push_back({field});
        }
    }
    return fields;
}

Offer FieldOffers::offerOf(const Field &field, Fit fit)
{
    const QString path = field.first.shownPath();
    const QString name = field.first.name();
    return {{.kind = SearchCompletion::Kind::Field,
             .text = name.isEmpty() ? path : name,
             .condition = field.stage + path,
             .place = placeText(path, field.type, field.connector),
             .meaning = name,
             .field = path,
             .messages = field.messages},
            fit};
}

std::vector<Offer> FieldOffers::withPath(const QString &typed) const
{
    const StagedField staged = StagedField::parse(typed);
    const std::optional<QString> beginning = pathBeginning(staged.path);
    if (!beginning)
        return {};

    std::vector<Field> fields = listed(beginning->section(u'-', 0, 0));
    std::erase_if(fields,
                  [&](const Field &field) { return !hasBeginning(field.first, *beginning); });
    const auto isTyped = [&](const Field &field) { return field.first.shownPath() == *beginning; };
    if (std::ranges::any_of(fields, &Field::messages))
        std::erase_if(fields,
                      [&](const Field &each) { return each.messages == 0 && !isTyped(each); });
    std::ranges::stable_sort(fields, {}, [](const Field &field) {
        const FieldPath &path = field.first.field;
        return std::tuple(field.type, path.field, isPartOfField(field.first), path.component,
                          path.subcomponent);
    });

    std::vector<Offer> offers;
    QSet<QString> paths;
    for (const Field &field : fields) {
        Offer offer = offerOf(field, Fit::Whole);
        SearchCompletion &completion = offer.completion;
        if (!staged.types.empty()) { // What Raw has is likely in that stage too, but not counted.
            completion.condition = typed.chopped(staged.path.size()) + completion.field;
            completion.place = completion.condition;
            completion.messages = staged.types == std::vector{field.type} ? field.messages : 0;
        }
        if (!paths.contains(completion.condition))
            offers.push_back(offer);
        paths.insert(completion.condition);
    }
    return offers;
}

std::vector<Offer> FieldOffers::named(const TypedText &typed) const
{
    std::vector<Offer> offers;
    for (const Field &field : listed({})) {
        if (const Fit fit = fitOfName(field.first, typed); fit != Fit::None)
            offers.push_back(offerOf(field, field.messages > 0 ? fit : Fit::Inside));
    }
    std::ranges::stable_sort(offers, {}, [](const Offer &offer) {
        return std::pair(offer.fit, -offer.completion.messages);
    });
    return offers;
}

std::vector<SearchCompletion> FieldOffers::tellingFields() const
{
    std::vector<SearchCompletion> fields;
    const QStringList usual{u"MSH-9.2"_s, u"MSH-4"_s, u"ST-1"_s, u"$.resourceType"_s,
                            u"$.status"_s};
    for (const QString &path : usual) {
        if (const auto known = m_fieldByPath.find(path); known != m_fieldByPath.end())
            fields.push_back(offerOf(m_fields[*known], Fit::Start).completion);
    }
    for (const Field &field : m_fields) {
        const qsizetype values = field.values.size();
        const bool isTelling = values > 1 && values <= maxTellingValues
            && field.messages >= 2 * values;
        if (isTelling && field.stage.isEmpty() && field.first.field.segment.isEmpty()
            && !usual.contains(field.first.path))
            fields.push_back(offerOf(field, Fit::Start).completion);
    }
    return fields;
}

} // namespace millrace::search_aids
