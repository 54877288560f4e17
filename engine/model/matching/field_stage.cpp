// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/field_stage.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/search_text.h"

namespace millrace {

namespace {

// Only the source stores these, and they are the same for all destinations.
bool isReceivedContent(ContentType type)
{
    return type == ContentType::Raw || type == ContentType::ProcessedRaw;
}

std::vector<ContentType> typesOfStage(const QString &word)
{
    if (word == u"all")
        return fieldContentTypes();
    for (const ContentType type : fieldContentTypes()) {
        if (word == contentKeyword(type))
            return {type};
    }
    return {};
}

} // namespace

StagedField StagedField::parse(const QString &text)
{
    static const QRegularExpression prefix(uR"(\A([A-Za-z]+)(?:\[([^\]]+)\])?:)"_s);
    const QRegularExpressionMatch match = prefix.match(text);
    const std::vector<ContentType> types = typesOfStage(match.captured(1).toLower());
    if (types.empty())
        return {text};
    return {text.sliced(match.capturedLength()), types, match.captured(2)};
}

QString StagedField::toString() const
{
    if (types.empty())
        return path;
    const QString stage = types.size() > 1 ? u"all"_s : contentKeyword(types.front());
    return connector.isEmpty() ? u"%1:%2"_s.arg(stage, path)
                               : u"%1[%2]:%3"_s.arg(stage, connector, path);
}

std::optional<MetaDataId> connectorNamed(const ChannelConfig &channel, const QString &name)
{
    if (name.compare(QLatin1String("source"), Qt::CaseInsensitive) == 0)
        return sourceMetaDataId;
    for (const ConnectorConfig &destination : channel.destinations) {
        if (destination.name.compare(name, Qt::CaseInsensitive) == 0)
            return destination.metaDataId;
    }

    bool isNumber = false;
    const int number = name.toInt(&isNumber);
    // A destination that was removed has left its messages behind.
    const bool hasExisted = number >= 0 && number < channel.nextMetaDataId;
    return isNumber && (hasExisted || channel.connector(number)) ? std::optional(number)
                                                                 : std::nullopt;
}

QString nameInStage(const ChannelConfig &channel, MetaDataId connector)
{
    if (connector == sourceMetaDataId)
        return u"Source"_s;
    const ConnectorConfig *config = channel.connector(connector);
    const bool isUsable = config && !config->name.isEmpty() && !config->name.contains(u']')
        && connectorNamed(channel, config->name) == connector;
    return isUsable ? config->name : QString::number(connector);
}

QString stagePrefix(const ChannelConfig &channel, MetaDataId connector, ContentType type)
{
    if (type == ContentType::Raw)
        return {};
    const QString name = isReceivedContent(type) ? QString() : nameInStage(channel, connector);
    return StagedField{{}, {type}, name}.toString();
}

QString segmentOfPath(const QString &path)
{
    static const QRegularExpression segment(uR"(\A[A-Za-z]\w\w?(?=[-\[]))"_s);
    return segment.match(path).captured().toUpper();
}

FieldStages::FieldStages(const ContentCondition &condition, const std::vector<MetaDataId> &searched)
    : m_types(condition.types),
      m_connectors(condition.connector ? std::vector{*condition.connector} : searched)
{
    if (!m_types.empty())
        return;
    const QString segment = segmentOfPath(condition.field);
    m_types = {ContentType::Raw};
    m_hasFallback = segment == u"MSA" || segment == u"ERR";
}

FieldStages::Role FieldStages::roleOf(MetaDataId connector, ContentType type) const
{
    const bool isChosen = m_connectors.empty() || std::ranges::count(m_connectors, connector) > 0;
    if (m_hasFallback && type == ContentType::Response) {
        // Our own acknowledgment counts only if the source is asked for.
        const bool isOurs = connector == sourceMetaDataId && m_connectors.empty();
        return isChosen && !isOurs ? Role::Fallback : Role::None;
    }

    if (std::ranges::count(m_types, type) == 0)
        return Role::None;
    if (!isReceivedContent(type))
        return isChosen ? Role::Read : Role::None;
    return connector == sourceMetaDataId && (isChosen || !coversAllStages()) ? Role::Read
                                                                             : Role::None;
}

std::vector<ContentType> FieldStages::types() const
{
    return m_hasFallback ? std::vector{ContentType::Raw, ContentType::Response} : m_types;
}

QString withStagePrefix(const QString &line, const QString &prefix)
{
    std::vector<SearchTerm> terms = splitSearch(line);
    for (SearchTerm &term : terms) {
        QString &field = term.condition.comparison.field;
        if (term.kind == SearchTerm::Kind::Field && StagedField::parse(field).types.empty())
            field.prepend(prefix);
    }
    return searchLabel(terms);
}

} // namespace millrace
