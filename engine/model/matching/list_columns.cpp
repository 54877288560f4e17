// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/list_columns.h"

#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/patient_search.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/secrets/quoted_credentials.h"

#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

namespace millrace {

namespace {

QString metaDataCell(const MetaDataColumn &column, const Value &value)
{
    if (!value.isNull() && isCredentialName(column.name.toUtf8()))
        return QString::fromLatin1(credentialMask);
    if (const DateValue *date = value.get<DateValue>())
        return timeWithOffset(date->time);
    if (const double *number = value.get<double>())
        return QString::number(*number, 'f', QLocale::FloatingPointShortest);
    return value.isNull() ? QString() : withoutCredentials(value.toText());
}

QStringList reasonsAt(const std::vector<ConnectorSummary> &connectors)
{
    QStringList reasons;
    for (const ConnectorSummary &connector : connectors) {
        if (!connector.error.isEmpty())
            reasons += connector.connectorName + u": "_s
                + errorReason(withoutCredentials(connector.error));
    }
    reasons.removeDuplicates();
    return reasons;
}

bool isPatientColumn(const MetaDataColumn &column)
{
    return column.name.contains("MRN"_L1, Qt::CaseInsensitive)
        || column.name.contains("PATIENT"_L1, Qt::CaseInsensitive);
}

} // namespace

QStringList automaticFields(const std::vector<ChannelConfig> &channels,
                            const std::vector<MetaDataColumn> &shown, const MessageQuery &query)
{
    const auto showsPatient = [&shown](const MetaDataColumn &column) {
        return isPatientColumn(column)
            && std::ranges::count(shown, column.name, &MetaDataColumn::name) > 0;
    };
    const auto needsPatient = [&showsPatient](const ChannelConfig &channel) {
        const QString &type = channel.source.transformer.inbound.name;
        return (type == "HL7V2"_L1 || type == "HL7V3"_L1)
            && std::ranges::none_of(channel.metaDataColumns, showsPatient);
    };

    QStringList fields;
    if (std::ranges::any_of(channels, needsPatient) || searchesPatient(query))
        fields += patientField;
    const auto searched = std::ranges::find(channels, query.channelId, &ChannelConfig::id);
    for (const ContentCondition &condition : query.allContents())
        fields += searchedFieldName(condition, searched == channels.end() ? nullptr : &*searched);
    fields.removeAll(QString());
    fields.removeDuplicates();
    return fields;
}

QString searchedFieldName(const ContentCondition &condition, const ChannelConfig *channel)
{
    if (condition.field.isEmpty())
        return {};
    StagedField field{normalizedPath(condition.field), condition.types};
    if (condition.connector && channel)
        field.connector = nameInStage(*channel, *condition.connector);
    return field.toString();
}

MessageQuery queryForCells(const MessageQuery &search)
{
    MessageQuery query;
    query.channelId = search.channelId;
    MessageQuery onFields;
    onFields.contents = search.allContents();
    std::erase_if(onFields.contents,
                  [](const ContentCondition &condition) { return condition.field.isEmpty(); });
    if (onFields.contents.empty())
        return query;

    query.connectors = search.connectors;
    query.alternatives = {{MessageQuery(), onFields}}; // Every message matches the first.
    return query;
}

QStringList searchedDestinationNames(const std::vector<ChannelConfig> &channels,
                                     const std::vector<MessageQuery> &queries)
{
    QStringList names;
    for (const MessageQuery &query : queries) {
        const auto channel = std::ranges::find(channels, query.channelId, &ChannelConfig::id);
        for (const MetaDataId id : query.destinations()) {
            const ConnectorConfig *config = channel == channels.end() ? nullptr
                                                                      : channel->connector(id);
            names += config ? config->name : u"D%1"_s.arg(id);
        }
    }
    names.removeDuplicates();
    return names;
}

bool wasRepaired(const MessageSummary &message)
{
    const auto hasRecovered = [&message](const ConnectorSummary &earlier) {
        return std::ranges::any_of(message.connectors, [&earlier](const ConnectorSummary &now) {
            return now.metaDataId == earlier.metaDataId
                && (now.status == MessageStatus::Sent || now.status == MessageStatus::Transformed);
        });
    };
    return !message.earlierErrors.empty()
        && std::ranges::all_of(message.earlierErrors, hasRecovered);
}

QByteArray csvRecord(const QStringList &cells)
{
    static const QRegularExpression number(uR"(\A-\d+(\.\d+)?\z)"_s);
    static const QRegularExpression formula(
        uR"((\A|[;\t\r\n])(?=[\p{Z}\p{C}"]*+[-=+@\x{FF0D}\x{FF1D}\x{FF0B}\x{FF20}]))"_s);

    QStringList quoted;
    for (const QString &original : cells) {
        // PCRE matches nothing in a text with a lone surrogate.
        QString cell = original.isValidUtf16() ? original : QString::fromUtf8(original.toUtf8());
        if (!number.match(cell).hasMatch())
            cell.replace(formula, u"\\1'"_s);
        quoted += u'"' + cell.replace(u'"', u"\"\""_s) + u'"';
    }
    return quoted.join(u',').toUtf8() + "\r\n";
}

QByteArray MessageCsv::header() const
{
    QStringList titles{u"Received"_s, u"Channel"_s, u"ID"_s};
    for (const MetaDataColumn &column : metaData)
        titles += column.name;
    titles += fields;
    titles += {u"Outcome"_s,     u"Destinations"_s,   u"Last sent"_s,       u"Delay in seconds"_s,
               u"Errors"_s,      u"Earlier errors"_s, u"Resolution note"_s, u"Repaired"_s,
               u"Filtered by"_s, u"Warnings"_s};
    return csvRecord(titles);
}

QByteArray MessageCsv::record(const QString &channelName, const MessageSummary &match) const
{
    const MessageSummary message = match.searchedPart();
    QStringList cells{timeWithOffset(message.receivedDate), channelName,
                      QString::number(message.messageId)};
    for (const MetaDataColumn &column : metaData)
        cells += metaDataCell(column, message.metaData.value(column.name.toUpper()));
    for (qsizetype at = 0; at < fields.size(); ++at)
        cells += message.fields.value(at);

    QStringList statuses;
    for (const ConnectorSummary &connector : message.connectors) {
        if (connector.metaDataId != sourceMetaDataId)
            statuses += connector.connectorName + u": "_s + statusName(connector.status);
    }
    const QString separator = u" | "_s;
    cells += {outcomeName(message.outcome()), statuses.join(separator)};

    // The time of one destination would suggest that all have the message.
    const std::optional<qint64> delay = message.outcome() < MessageOutcome::Waiting
        ? message.delay()
        : std::nullopt;
    cells += delay ? timeWithOffset(message.receivedDate + *delay) : QString();
    cells += delay ? QString::number(*delay / 1000) : QString();

    QStringList errors = reasonsAt(message.connectors);
    for (const Continuation &next : message.continuations) {
        if (!next.place.error.isEmpty())
            errors += errorReason(withoutCredentials(next.place.error));
    }
    cells += {errors.join(separator),
              (reasonsAt(message.earlierErrors) + reasonsAt(message.endedErrors)).join(separator),
              withoutCredentials(message.resolutionNote)};

    QStringList rules;
    QStringList warnings;
    for (const ConnectorSummary &connector : message.connectors) {
        const QString name = connector.metaDataId == sourceMetaDataId ? u"Source"_s
                                                                      : connector.connectorName;
        for (const SourceLocation &rule : connector.filteredBy)
            rules += name + u": "_s + rule.label();
        for (const Diagnostic &warning : connector.warnings) {
            warnings += name + u": "_s + withoutCredentials(textWithCode(warning));
            if (findResolved(connector.resolvedWarnings, warning))
                warnings.last() += u" (resolved)"_s;
        }
    }
    const bool isRepaired = wasRepaired(message) && message.outcome() < MessageOutcome::Waiting;
    cells += {isRepaired ? u"yes"_s : QString(), rules.join(separator), warnings.join(separator)};
    return csvRecord(cells);
}

QString timeWithOffset(Timestamp time)
{
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(time);
    return time == 0 ? QString()
                     : local.toOffsetFromUtc(local.offsetFromUtc()).toString(Qt::ISODateWithMs);
}

} // namespace millrace
