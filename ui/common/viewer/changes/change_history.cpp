// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/changes/change_history.h"

#include "engine/authoring/content/dicom_view.h"
#include "engine/authoring/data_types.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"
#include "engine/model/matching/field_search.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/script_target.h"
#include "ui/common/viewer/changes/value_origins.h"
#include "ui/common/viewer/sent_properties.h"
#include "ui/common/viewer/stage_content.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

using authoring::PartChange;

struct ChangeHistoryTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageChanges)
};

bool hasPreprocessor(const ChannelConfig &channel)
{
    static const QRegularExpression filler(uR"(//[^\n]*|/\*[\s\S]*?\*/|[\s;])"_s);
    const QString code = QString(channel.scripts.preprocessing).remove(filler);
    return !code.isEmpty() && code != u"returnmessage" && code != u"return";
}

authoring::mapping::Table mappingTableOf(const ChannelConfig &channel, MetaDataId id)
{
    const PropertyTree *connector = id == sourceMetaDataId
        ? channel.document.child("sourceConnector")
        : nullptr;
    if (const PropertyTree *destinations = channel.document.child("destinationConnectors")) {
        for (const PropertyTree &each : destinations->children) {
            if (each.number("metaDataId", -1) == id)
                connector = &each;
        }
    }

    const PropertyTree *transformer = connector ? connector->child("transformer") : nullptr;
    if (!transformer)
        return {};
    return authoring::mapping::readTable(*transformer, authoring::mapping::arrivalAt(*connector));
}

} // namespace

ChangeHistory::ChangeHistory(const ConnectorMessage &source, const ConnectorMessage *target,
                             const ChannelConfig &channel, const MessageReplay *replay)
    : m_channel(channel), m_replay(replay), m_rawType(source.raw->dataType),
      // The one storage mode that keeps Transformed also keeps Processed Raw.
      m_knowsProcessed(source.processedRaw || source.transformed || (target && target->transformed))
{
    versionOf(*source.raw, channelThatRan().source.transformer.inbound, ContentType::Raw);
    addPreprocessor(source);
    if (!m_knowsProcessed && replay && !replay->result.outputs.empty()
        && replay->result.outputs.front().messages.size() == 1) {
        const ConnectorMessage *again = findConnector(
            replay->result.outputs.front().messages.front(), sourceMetaDataId);
        m_knowsProcessed = again && again->encoded && again->encoded->data == source.encoded->data;
        if (m_knowsProcessed)
            addPreprocessor(*again);
    }

    addTransformer(source);
    if (target && target->encoded) {
        addTransformer(*target);
        addTemplate(*target);
    }
    m_whole = link(Maker::Transformer, lastConnector(), &raw(), &last());
}

const ChangeHistory::Version *ChangeHistory::versionOf(Content content,
                                                       const std::optional<DataTypeConfig> &type,
                                                       ContentType stage)
{
    if (content.dataType == authoring::dicomTypeName) { // Only its XML has fields.
        if (const Result<QByteArray> xml = authoring::serialize({content.dataType, {}},
                                                                content.data))
            content.data = *xml;
    }

    const TextFormat format = formatOf(content, type, stage);
    for (const std::unique_ptr<const Version> &known : m_versions) {
        if (known->format.kind == format.kind && known->bytes == content.data)
            return known.get();
    }

    NamedFields fields = m_replay ? NamedFields(content.data, format)
                                  : NamedFields::forComparing(content.data, format);
    m_versions.push_back(
        std::make_unique<const Version>(Version{content.data, format, std::move(fields)}));
    return m_versions.back().get();
}

ChangeHistory::Link ChangeHistory::link(Maker maker, MetaDataId connector, const Version *from,
                                        const Version *to) const
{
    Link link{maker, connector, from, to};
    if (!from->fields.isComparableTo(to->fields))
        return link;

    for (const Link &known : m_stages) {
        if (known.from == from && known.to == to)
            link.alignment = known.alignment;
    }
    if (!link.alignment)
        link.alignment = std::make_shared<const authoring::ContentAlignment>(
            from->fields.structure(), to->fields.structure());
    for (const PartChange &change : link.alignment->changes()) {
        if (change.kind == PartChange::Kind::Moved)
            link.moved.insert(change.after);
    }
    return link;
}

std::optional<DataTypeConfig> ChangeHistory::outboundType(MetaDataId connector) const
{
    const ConnectorConfig *config = channelThatRan().connector(connector);
    return config ? std::optional(config->transformer.outbound) : std::nullopt;
}

void ChangeHistory::addPreprocessor(const ConnectorMessage &source)
{
    if (!source.processedRaw)
        return;
    const Version *result = versionOf({source.processedRaw->data, m_rawType},
                                      channelThatRan().source.transformer.inbound,
                                      ContentType::Raw);
    m_stages.push_back(link(Maker::Preprocessor, sourceMetaDataId, &raw(), result));
}

void ChangeHistory::addTransformer(const ConnectorMessage &connector)
{
    const MetaDataId id = connector.metaDataId;
    const Version *result = versionOf(*connector.encoded, outboundType(id), ContentType::Encoded);
    m_stages.push_back(link(Maker::Transformer, id, m_stages.empty() ? &raw() : &last(), result));
    m_stages.back().dataType = connector.encoded->dataType;

    if (const ConnectorConfig *config = channelThatRan().connector(id); config && m_replay) {
        addSteps(m_stages.back(), *config);
        addSources(m_stages.back());
    }
}

void ChangeHistory::addSteps(Link &transformer, const ConnectorConfig &config)
{
    const DataTypeConfig &type = config.transformer.outbound;
    const auto encoded = [&](const QByteArray &serialized) {
        const Result<QByteArray> content = authoring::deserialize(type, serialized);
        return versionOf({content ? *content : serialized, type.name}, type, ContentType::Encoded);
    };
    const Version *reached = transformer.from;
    const auto add = [&](Maker maker, const Version *next) {
        if (maker == Maker::Step || next != reached)
            transformer.steps.push_back(
                link(maker, config.metaDataId, std::exchange(reached, next), next));
    };

    for (const ElementOutcome &element : m_replay->result.elements) {
        const SourceLocation &location = element.position.location;
        if (element.position.connector != config.metaDataId || element.after.isEmpty()
            || location.context == CodeContext::ResponseTransformer)
            continue;
        add(Maker::Bridge, encoded(element.before));
        add(Maker::Step, encoded(element.after));
        transformer.steps.back().location = location;
    }
    add(Maker::Bridge, transformer.to);
}

void ChangeHistory::addSources(Link &transformer) const
{
    namespace mapping = authoring::mapping;
    const mapping::Table table = mappingTableOf(channelThatRan(), transformer.connector);
    for (Link &step : transformer.steps) {
        const auto *elements = elementsAt(channelThatRan(), transformer.connector, step.location);
        const int position = step.location.index + (elements ? hiddenLeadingSteps(*elements) : 0);
        const auto row = std::ranges::find(table.rows, std::vector{position},
                                           &mapping::Row::position);
        if (step.location.kind != SourceLocation::Kind::Step || row == table.rows.end()
            || std::holds_alternative<mapping::Script>(row->content))
            continue;

        step.isMappingRow = row->isGenerated;
        const authoring::ContentStructure &result = step.to->fields.structure();
        std::vector<int> written;
        for (int part = 1; part < int(result.parts.size()); ++part) {
            const int old = step.alignment ? step.alignment->earlier(part) : -1;
            const QString value = result.valueOf(part);
            if (!value.isEmpty() && value != u"\"\""
                && value != step.from->fields.structure().valueOf(old))
                written.push_back(part);
        }

        const Version *input = table.isInPlace ? step.from : transformer.from;
        step.sources = mappedSources(table, *row, input->fields, step.to->fields, written);
        if (!table.isInPlace)
            continue;
        for (auto &[target, sources] : step.sources) {
            for (int &source : sources)
                source = unchangedOrigin(transformer.steps, &step, source);
        }
    }
}

// A template can also send SQL, or wrap the message in an envelope. Then it counts as Encoded.
void ChangeHistory::addTemplate(const ConnectorMessage &target)
{
    const auto sent = target.sent ? readSentProperties(target.sent->data) : std::nullopt;
    const NamedFields &encoded = last().fields;
    if (!sent || !sent->isPayloadSent || encoded.all().empty())
        return;

    const Version *result = versionOf(sentMessage(sent->payload, target.encoded),
                                      outboundType(target.metaDataId), ContentType::Sent);
    // Comparable XML has the same root, so it is no envelope.
    const bool beginsAlike = encoded.kind() == TextKind::Xml
        || result->fields.find(encoded.all().front().range.path);
    if (result->fields.isComparableTo(encoded) && beginsAlike)
        m_stages.push_back(link(Maker::Template, target.metaDataId, &last(), result));
}

std::optional<ChangedField> ChangeHistory::dataTypeChange() const
{
    QString type = m_rawType;
    std::vector<ChangeAuthor> authors;
    for (const Link &stage : m_stages) {
        if (stage.maker == Maker::Transformer
            && std::exchange(type, stage.dataType) != stage.dataType)
            authors.push_back(transformer(stage.connector));
    }

    if (type == m_rawType || type.isEmpty() || m_rawType.isEmpty())
        return std::nullopt;
    return ChangedField{ChangeHistoryTr::tr("Data type"), dataTypeLabel(m_rawType),
                        dataTypeLabel(type), authors};
}

// Follows a part back from the last version, or forward from the first if it has been removed.
std::vector<ChangeHistory::Share> ChangeHistory::sharesIn(const std::vector<Link> &links,
                                                          PartChange change)
{
    const bool isForward = change.after < 0;
    int part = isForward ? change.before : change.after;
    std::vector<Share> shares;
    std::vector<Share> edits; // Of a part that was rewritten bit by bit, until it was another.
    for (size_t at = 0; at < links.size() && part >= 0; ++at) {
        const Link &link = links[isForward ? at : links.size() - 1 - at];
        int other = -1;
        if (link.alignment)
            other = isForward ? link.alignment->later(part) : link.alignment->earlier(part);
        const PartChange own{change.kind, isForward ? part : other, isForward ? other : part};
        part = other;

        const authoring::ContentStructure &from = link.from->fields.structure();
        const authoring::ContentStructure &to = link.to->fields.structure();
        const bool isOfValue = change.kind == PartChange::Kind::Changed
            || change.kind == PartChange::Kind::Renumbered;
        const bool hasMoved = change.kind == PartChange::Kind::Moved
            && link.moved.contains(own.after);
        const bool isMarkup = !isForward
            && to.part(own.after).role == authoring::ContentPart::Role::Markup;
        if (isOfValue && !isMarkup ? from.valueOf(own.before) != to.valueOf(own.after)
                                   : other < 0 || hasMoved)
            shares.push_back({&link, own});
        else if (other >= 0 && from.part(own.before).hash != to.part(own.after).hash)
            edits.push_back({&link, own});
    }

    if (shares.empty() && change.kind != PartChange::Kind::Moved)
        shares = edits;
    if (!isForward)
        std::ranges::reverse(shares);
    return shares;
}

// Returns none unless the replay has arrived at what was stored.
std::vector<ChangeHistory::Share> ChangeHistory::stepsOf(const Share &transformer)
{
    const auto isBridge = [](const Share &share) { return share.link->maker == Maker::Bridge; };
    std::vector<Share> steps = sharesIn(transformer.link->steps, transformer.change);
    if (steps.empty() || isBridge(steps.back()))
        return {};
    std::erase_if(steps, isBridge);
    return steps;
}

std::vector<ChangeAuthor> ChangeHistory::authorsOf(const PartChange &change) const
{
    std::vector<ChangeAuthor> authors;
    for (const Share &share : sharesIn(m_stages, {change.kind, change.before, change.after})) {
        const MetaDataId id = share.link->connector;
        if (share.link->maker == Maker::Preprocessor) {
            authors.push_back(preprocessor());
        } else if (share.link->maker == Maker::Template) {
            authors.push_back({ChangeHistoryTr::tr("Template"),
                               ifPresent(id, {PageId::Channel, m_channel.id, ConnectorPlace{id}})});
        } else if (const std::vector<Share> steps = stepsOf(share); !steps.empty()) {
            for (const Share &each : steps)
                authors.push_back(step(each));
        } else {
            // Even a channel without a preprocessor may have had one, or run the global one.
            const bool isAmbiguous = id == sourceMetaDataId && !m_knowsProcessed;
            if (isAmbiguous)
                authors.push_back(preprocessor());
            authors.push_back(transformer(id));
            authors.back().isAlternative = isAmbiguous;
        }
    }
    return authors;
}

// Follows a value that `reader` has read back to the start of `links`. Returns -1 if it has changed
// on the way, because it may then come from anywhere.
int ChangeHistory::unchangedOrigin(const std::vector<Link> &links, const Link *reader, int part)
{
    while (reader != links.data() && part >= 0) {
        --reader;
        const int old = reader->alignment ? reader->alignment->earlier(part) : -1;
        part = reader->from->fields.structure().valueOf(old)
                == reader->to->fields.structure().valueOf(part)
            ? old
            : -1;
    }
    return part;
}

std::optional<std::vector<int>> ChangeHistory::sourcesOf(int part) const
{
    const std::vector<Share> stages = sharesIn(m_stages, {PartChange::Kind::Changed, -1, part});
    const std::vector<Share> steps = stages.empty() ? stages : stepsOf(stages.back());
    if (steps.empty() || !steps.back().link->sources.contains(steps.back().change.after))
        return std::nullopt;

    std::vector<int> sources = steps.back().link->sources.at(steps.back().change.after);
    for (int &source : sources) {
        source = unchangedOrigin(m_stages, stages.back().link, source);
        if (source < 0)
            return std::nullopt;
    }
    return sources;
}

QStringList ChangeHistory::inputsOf(int part, const PatientMask *mask) const
{
    const std::vector<Share> stages = sharesIn(m_stages, {PartChange::Kind::Changed, -1, part});
    const std::vector<Share> steps = stages.empty() ? stages : stepsOf(stages.back());
    if (steps.empty() || !steps.back().link->sources.contains(steps.back().change.after))
        return {};

    QStringList names;
    for (const int source : steps.back().link->sources.at(steps.back().change.after)) {
        if (source < 0)
            return {};
        names += shownPartName(stages.back().link->from->fields, source, mask);
    }
    return names;
}

ChangeAuthor ChangeHistory::step(const Share &share) const
{
    const MetaDataId connector = share.link->connector;
    SourceLocation location = share.link->location;
    const auto elementIn = [&](const ChannelConfig &channel) {
        const std::vector<ScriptElement> *all = elementsAt(channel, connector, location);
        return all ? listedElement(*all, location.index) : nullptr;
    };
    const ScriptElement *ran = elementIn(channelThatRan());
    location.line = ran && !share.link->isMappingRow ? lineOf(share, *ran) : 0;

    const bool isSource = connector == sourceMetaDataId;
    QString label = isSource ? ChangeHistoryTr::tr("Source step %1")
                             : ChangeHistoryTr::tr("Step %1");
    if (location.kind == SourceLocation::Kind::Rule)
        label = isSource ? ChangeHistoryTr::tr("Source rule %1") : ChangeHistoryTr::tr("Rule %1");
    label = label.arg(location.index + 1);
    if (location.line > 0)
        label = ChangeHistoryTr::tr("%1, line %2").arg(label).arg(location.line);

    const ScriptElement *present = elementIn(m_channel);
    if (ran && present && ran->properties == present->properties)
        return {label, scriptTarget(m_channel, {}, connector, location)};

    // The editor would show other code in that place.
    const auto revision = channelThatRan().revision;
    return {ChangeHistoryTr::tr("%1 of revision %2").arg(label).arg(revision),
            {PageId::History, m_channel.id,
             HistoryPlace{{HistorySubject::Kind::Channel, m_channel.id},
                          HistoryComparison::Editor,
                          revision}}};
}

// Returns the only line of a script that names the part and can have made the change, or 0.
int ChangeHistory::lineOf(const Share &share, const ScriptElement &element) const
{
    const PartChange &change = share.change;
    const authoring::ContentStructure &content =
        (change.after < 0 ? share.link->from : share.link->to)->fields.structure();
    const int part = change.after < 0 ? change.before : change.after;
    const FieldPath &path = content.fieldOf(part).range.path;
    const bool isField = path.field > 0
        && content.part(part).role != authoring::ContentPart::Role::Segment;
    const QRegularExpression name(
        isField ? uR"(\b%1\.0?%2\b)"_s.arg(QRegularExpression::escape(path.segment)).arg(path.field)
                : uR"(\b%1\b(?!\.\d))"_s.arg(
                      QRegularExpression::escape(slashedPath(content.nameOf(part))
                                                     .section(u'/', -1)
                                                     .section(u'[', 0, 0)
                                                     .remove(u'@'))));
    const QStringList script = QString::fromUtf8(element.properties.value("script")).split(u'\n');

    std::set<int> found;
    if (change.after < 0 || change.kind == PartChange::Kind::Added) {
        static const QRegularExpression removes(
            uR"(^(?:(?!//).)*\b(?:delete|splice|pop|shift)\b)"_s);
        static const QRegularExpression adds(
            uR"(^(?:(?!//).)*\b(?:createSegment\w*|\w+Child(?:After|Before)?|push|unshift)\()"_s);
        for (int line = 0; line < script.size(); ++line) {
            if (script[line].contains(name)
                && script[line].contains(change.after < 0 ? removes : adds))
                found.insert(line + 1);
        }
    }

    const SourceLocation &step = share.link->location;
    const QString value = content.valueOf(change.after);
    for (const LineValues &line : m_replay->result.lines) {
        const SourceLocation &at = line.position.location;
        const bool isOfStep = line.position.connector == share.link->connector
            && at.context == step.context && at.kind == step.kind && at.index == step.index;
        if (isOfStep && content.part(part).isValue() && script.value(at.line - 1).contains(name)
            && (line.values.contains(value) || line.values.contains(u"\"%1\""_s.arg(value))))
            found.insert(at.line);
    }
    return found.size() == 1 ? *found.begin() : 0;
}

NavigationTarget ChangeHistory::ifPresent(MetaDataId connector,
                                          const NavigationTarget &target) const
{
    return m_channel.connector(connector) ? target : NavigationTarget();
}

ChangeAuthor ChangeHistory::transformer(MetaDataId connector) const
{
    return {connector == sourceMetaDataId ? ChangeHistoryTr::tr("Source transformer")
                                          : ChangeHistoryTr::tr("Transformer"),
            ifPresent(connector, {PageId::Steps, m_channel.id, StepPlace{connector}})};
}

ChangeAuthor ChangeHistory::preprocessor() const
{
    const CodeContext context = hasPreprocessor(m_channel) ? CodeContext::Preprocessor
                                                           : CodeContext::GlobalPreprocessor;
    return {ChangeHistoryTr::tr("Preprocessor"),
            scriptTarget(m_channel, {}, sourceMetaDataId, {context})};
}

} // namespace millrace::ui
