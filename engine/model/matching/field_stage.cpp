// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/field_stage.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/filter_words.h"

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

// `rewrite` gets each term with its text, without the minus sign, and returns the new text.
QString withRewrittenTerms(
    QString line, const std::function<QString(const FilterTerm &, const QString &)> &rewrite)
{
    const std::vector<FilterTerm> terms = splitFilter(line);
    for (auto term = terms.rbegin(); term != terms.rend(); ++term) {
        if (term->op == FilterOperator::Words) // It has no stage.
            continue;
        const int start = term->start + (term->isNegated ? 1 : 0);
        const int length = term->start + term->length - start;
        line.replace(start, length, rewrite(*term, line.mid(start, length)));
    }
    return line;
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

bool mayMatchInOtherStages(const MessageQuery &query)
{
    return std::ranges::any_of(query.contents, [](const ContentCondition &condition) {
        return !condition.field.isEmpty() && condition.types.empty()
            && condition.wanted == Wanted::Present
            && condition.kind != ContentCondition::Kind::Condition;
    });
}

QString withStagePrefix(const QString &line, const QString &prefix)
{
    return withRewrittenTerms(line, [&prefix](const FilterTerm &term, QString text) {
        if (!FieldSelector::parse(term.key))
            return text;
        if (term.op == FilterOperator::Colon) // After a stage, a colon is part of a text.
            text[term.key.size()] = u'=';
        return text.prepend(prefix);
    });
}

QString withAllStages(const QString &line)
{
    const auto withPath = [](const FilterTerm &term, QString text) {
        const QString path = withDashedFields(withDashedX12Element(term.key));
        return FieldSelector::parse(path) ? text.replace(0, term.key.size(), path) : text;
    };
    return withStagePrefix(withRewrittenTerms(line, withPath), u"all:"_s);
}

QString upgradedFilter(const QString &line)
{
    return withRewrittenTerms(line, [](const FilterTerm &term, QString text) {
        // `sent:/a/b=1` was a search for text.
        if (!StagedField::parse(term.key).types.empty())
            return text.insert(term.key.size(), u'"').insert(text.indexOf(u':') + 1, u'"');

        if (term.key.isEmpty() && comparesRootlessPath(text))
            return u"\"%1\""_s.arg(QString(term.value).replace(u'"', u"\"\""_s));

        // Dates were compared only in Raw.
        const bool comparesDate = term.op >= FilterOperator::Less
            && term.op <= FilterOperator::GreaterOrEqual;
        return comparesDate ? text : withStagePrefix(text, u"all:"_s);
    });
}

} // namespace millrace
