// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/message_list_model.h"

#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/list_columns.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/text.h"

#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

// Any argument can come from the message, whose patient is not known in a list.
QString withMaskedWarnings(QString note, const MessageSummary &message)
{
    for (const ConnectorSummary &connector : message.connectors) {
        for (const Diagnostic &warning : connector.warnings) {
            Diagnostic hidden = warning;
            for (QString &argument : hidden.arguments)
                argument = masked(argument);
            note.replace(warning.text(), hidden.text());
        }
    }
    return note;
}

// Scripts print a number as Java does, such as 4.0012345E7.
QString columnValueText(const Value &value)
{
    if (const DateValue *date = value.get<DateValue>())
        return shortTime(date->time);
    const double *number = value.get<double>();
    return number ? QString::number(*number, 'f', QLocale::FloatingPointShortest) : value.toText();
}

// The final status does not tell when and how it was reached.
QString deliveryNote(const MessageSummary &message)
{
    constexpr qint64 lateMillis = 60'000;
    const std::optional<qint64> delay = message.delay();
    const bool isRepaired = wasRepaired(message);

    if (!delay || (!isRepaired && *delay < lateMillis))
        return {};

    const QString time = durationText(*delay);
    const bool isComplete = message.outcome() < MessageOutcome::Waiting;
    const auto isReceiver = [](const ConnectorSummary &each) {
        return each.metaDataId != sourceMetaDataId;
    };
    if (isComplete && std::ranges::count_if(message.connectors, isReceiver) == 1) {
        return (isRepaired ? MessageListModel::tr("Repaired; sent %1 later")
                           : MessageListModel::tr("Sent %1 later"))
            .arg(time);
    }

    // The rest of the note may be about another destination.
    const auto last = std::ranges::max_element(
        message.connectors, {}, [](const ConnectorSummary &each) {
            return each.status == MessageStatus::Sent ? each.sendDate : 0;
        });
    const bool isAllRepaired = isRepaired && isComplete
        && message.outcome() != MessageOutcome::Resolved;
    return (isAllRepaired ? MessageListModel::tr("Repaired; sent to %1 %2 later")
                          : MessageListModel::tr("Sent to %1 %2 later"))
        .arg(nameInNote(last->connectorName), time);
}

bool hasErrorOrFailed(const ConnectorSummary &connector)
{
    return connector.errorCode != 0 || !connector.cause.isEmpty();
}

} // namespace

bool isShownUnderMask(const MetaDataColumn &column)
{
    static const QStringList headerVariables{u"mirth_source"_s, u"mirth_type"_s,
                                             u"mirth_version"_s};
    return column.type == MetaDataColumnType::Boolean
        || headerVariables.contains(column.mappingName);
}

void MessageListModel::setFieldColumns(const QStringList &fields)
{
    if (fields == m_fields)
        return;
    for (Row &row : m_rows) {
        row.fieldValues.clear();
        row.hasAskedForFields = false;
    }

    const int first = firstFieldColumn();
    const auto kept = int(std::ranges::mismatch(fields, m_fields).in1 - fields.begin());
    if (kept < m_fields.size()) {
        beginRemoveColumns({}, first + kept, columnCount() - 1);
        m_fields.resize(kept);
        m_columns.resize(size_t(first + kept));
        endRemoveColumns();
    }
    if (kept < fields.size()) {
        beginInsertColumns({}, first + kept, first + int(fields.size()) - 1);
        m_fields = fields;
        m_columns.resize(size_t(first + fields.size()), Column::Field);
        endInsertColumns();
    }
}

void MessageListModel::setFieldValues(const ChannelId &channel, MessageId id,
                                      const QStringList &values)
{
    const int row = indexOf(id, channel).row();
    if (row < 0 || m_fields.isEmpty())
        return;
    m_rows[size_t(row)].fieldValues = values;
    Q_EMIT dataChanged(index(row, firstFieldColumn()), index(row, columnCount() - 1));
}

QString MessageListModel::fieldText(int row, int column) const
{
    const Row &known = m_rows[size_t(row)];
    if (!std::exchange(known.hasAskedForFields, true))
        Q_EMIT fieldValuesNeeded(channelAt(row), known.id);
    if (known.fieldValues.isEmpty())
        return u"…"_s;

    const QString text = known.fieldValues.value(column - firstFieldColumn()).simplified();
    return m_texts == Texts::Shown ? text : maskedField(fieldAt(column), text);
}

void MessageListModel::setColumns(std::vector<Column> kinds, std::vector<MetaDataColumn> metaData)
{
    const auto place = kinds.erase(std::ranges::find(kinds, Column::MetaData));
    m_firstMetaDataColumn = int(place - kinds.begin());
    kinds.insert(place, metaData.size(), Column::MetaData);
    m_fields.clear();
    m_columns = std::move(kinds);
    m_metaDataColumns = std::move(metaData);
}

int MessageListModel::columnOf(Column kind) const
{
    if (kind == Column::MetaData)
        return m_firstMetaDataColumn;
    const auto found = std::ranges::find(m_columns, kind);
    return found == m_columns.end() ? -1 : int(found - m_columns.begin());
}

QModelIndex MessageListModel::indexOf(MessageId id, const ChannelId &channel) const
{
    const auto found = std::ranges::find_if(m_rows, [&](const Row &row) {
        return row.id == id && (row.channelId.isEmpty() || row.channelId == channel);
    });
    return found == m_rows.end() ? QModelIndex() : index(int(found - m_rows.begin()), 0);
}

int MessageListModel::messageRowOf(const QModelIndex &index) const
{
    return index.internalId() == messageRow ? index.row() : rowOfKey(qint64(index.internalId()));
}

void MessageListModel::setTexts(Texts texts)
{
    m_texts = texts;
    if (!m_rows.empty())
        Q_EMIT dataChanged(index(0, 0), index(int(m_rows.size()) - 1, columnCount() - 1),
                           {Qt::DisplayRole, Qt::EditRole});
}

void MessageListModel::updateRow(int row, MessageSummary message)
{
    Row &known = m_rows[size_t(row)];
    const int oldChildren = known.summary ? int(known.summary->connectors.size()) : 0;
    const int newChildren = int(message.connectors.size());
    const QModelIndex first = index(row, 0);
    const auto progress = [](const ConnectorSummary &connector) {
        return std::tuple(connector.status, connector.receivedDate, connector.responseDate);
    };
    if (!known.summary
        || !std::ranges::equal(known.summary->connectors, message.connectors, {}, progress,
                               progress))
        known.hasAskedForFields = false; // A field can come from a response.

    if (newChildren > oldChildren)
        beginInsertRows(first, oldChildren, newChildren - 1);
    else if (newChildren < oldChildren)
        beginRemoveRows(first, newChildren, oldChildren - 1);
    known.summary = std::make_unique<MessageSummary>(std::move(message));
    if (newChildren > oldChildren)
        endInsertRows();
    else if (newChildren < oldChildren)
        endRemoveRows();
    Q_EMIT dataChanged(first, index(row, columnCount() - 1));
    if (newChildren > 0)
        Q_EMIT dataChanged(index(0, 0, first), index(newChildren - 1, columnCount() - 1, first));
}

bool MessageListModel::hasEarlierYears() const
{
    const Timestamp newYear =
        QDate(QDate::currentDate().year(), 1, 1).startOfDay().toMSecsSinceEpoch();
    return std::ranges::any_of(m_rows, [newYear](const Row &row) {
        return row.summary && row.summary->receivedDate < newYear;
    });
}

QStringList MessageListModel::valuesOf(const QString &column) const
{
    constexpr qsizetype maxCount = 50;
    QHash<QString, int> counts;
    for (const Row &row : m_rows) {
        const Value value = row.summary ? row.summary->metaData.value(column) : Value();
        if (!value.isNull())
            ++counts[value.get<double>() ? columnValueText(value) : value.toText()];
    }
    QStringList values = counts.keys();
    std::sort(values.begin(), values.end(), [&counts](const QString &a, const QString &b) {
        return std::pair(-counts.value(a), a) < std::pair(-counts.value(b), b);
    });
    return values.first(std::min(maxCount, values.size()));
}

const MessageSummary *MessageListModel::summary(const QModelIndex &index) const
{
    if (!index.isValid())
        return nullptr;
    const int row = messageRowOf(index);
    if (row < 0 || row >= int(m_rows.size()))
        return nullptr;
    const MessageSummary *found = m_rows[size_t(row)].summary.get();
    if (!found)
        loadAround(row);
    return found;
}

const ConnectorSummary *MessageListModel::connector(const QModelIndex &index) const
{
    if (!index.isValid() || index.internalId() == messageRow)
        return nullptr;
    const MessageSummary *message = summary(index);
    return message && size_t(index.row()) < message->connectors.size()
        ? &message->connectors[size_t(index.row())]
        : nullptr;
}

QModelIndex MessageListModel::index(int row, int column, const QModelIndex &parent) const
{
    if (row < 0 || column < 0 || column >= columnCount() || row >= rowCount(parent))
        return {};
    return parent.isValid() ? createIndex(row, column, quintptr(m_rows[size_t(parent.row())].key()))
                            : createIndex(row, column, messageRow);
}

QModelIndex MessageListModel::parent(const QModelIndex &index) const
{
    if (!index.isValid() || index.internalId() == messageRow)
        return {};
    const int row = messageRowOf(index);
    return row < 0 ? QModelIndex() : createIndex(row, 0, messageRow);
}

int MessageListModel::rowCount(const QModelIndex &parent) const
{
    if (!parent.isValid())
        return int(m_rows.size());
    if (parent.internalId() != messageRow || parent.column() != 0
        || parent.row() >= int(m_rows.size()))
        return 0;
    const auto &message = m_rows[size_t(parent.row())].summary;
    return message ? int(message->connectors.size()) : 0;
}

int MessageListModel::columnCount(const QModelIndex &) const
{
    return int(m_columns.size());
}

bool MessageListModel::hasChildren(const QModelIndex &parent) const
{
    return !parent.isValid() || (parent.internalId() == messageRow && parent.column() == 0);
}

QVariant MessageListModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};

    const Column kind = kindOf(index.column());
    if (role == Qt::TextAlignmentRole) {
        const bool number = kind == Column::Time || kind == Column::Size;
        return int((number ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    }

    const int rowNumber = messageRowOf(index);
    if (rowNumber < 0)
        return {};

    const Row &row = m_rows[size_t(rowNumber)];
    if (role == MessageIdRole)
        return qlonglong(row.id);
    if (role == ChannelIdRole)
        return channelAt(rowNumber);

    const MessageSummary *message = summary(index);
    const ConnectorSummary *child = connector(index);
    if (role == MetaDataIdRole)
        return child ? child->metaDataId : -1;
    if (!message) {
        if (role == Qt::DisplayRole && index.internalId() == messageRow && kind == Column::Id)
            return QString::number(m_rows[size_t(index.row())].id);
        return {};
    }

    switch (role) {
    case Qt::DisplayRole:
        return child ? connectorText(*message, *child, index.column())
                     : messageText(rowNumber, index.column());
    case Qt::EditRole: // Used for copying, so numbers have no group separators.
        if (kind == Column::Id && !child)
            return qlonglong(message->messageId);
        if (const Timestamp time = child ? child->sendDate : message->receivedDate;
            kind == Column::Received && time > 0)
            return QDateTime::fromMSecsSinceEpoch(time).toString(u"yyyy-MM-dd HH:mm:ss"_s);
        if (kind == Column::Size && !child && message->rawSize >= 0)
            return qlonglong(message->rawSize);
        return data(index, Qt::DisplayRole);
    case Qt::ToolTipRole:
        if (kind == Column::Received && !child)
            return utcTime(message->receivedDate);
        return kind == Column::Id ? QVariant() : data(index, Qt::DisplayRole);
    case TextColorTokenRole: {
        if (kind == Column::Outcome)
            return int(outcomeToken(message->outcome()));
        if (kind == Column::Note && message->outcome() == MessageOutcome::Resolved)
            return int(Token::Text2);
        const bool isQuiet = kind == Column::Received || kind == Column::Size
            || data(index, Qt::DisplayRole).toString() == u"–"_s;
        return int(isQuiet ? Token::Text2 : Token::Text);
    }
    case IsErrorRole:
        return child ? hasErrorOrFailed(*child)
                     : !message->searchedPart().note.isEmpty()
                || message->outcome() == MessageOutcome::Failed;
    default: return {};
    }
}

QVariant MessageListModel::messageText(int row, int column) const
{
    const MessageSummary &message = *m_rows[size_t(row)].summary;
    switch (kindOf(column)) {
    case Column::Id: return QString::number(message.messageId);
    case Column::Received: return shortTime(message.receivedDate).section(u'.', 0, 0);
    case Column::MetaData: {
        const auto value = message.metaData.constFind(
            m_metaDataColumns[size_t(column - m_firstMetaDataColumn)].name);
        if (value == message.metaData.constEnd() || value->isNull())
            return QString();
        const QString text = columnValueText(*value);
        const bool isShown = m_texts == Texts::Shown || value->get<bool>()
            || isShownUnderMask(m_metaDataColumns[size_t(column - m_firstMetaDataColumn)]);
        return isShown ? text : masked(text);
    }
    case Column::Source:
        return message.connectors.empty()
                || message.connectors.front().metaDataId != sourceMetaDataId
            ? QString()
            : messageStatusLabel(message.connectors.front().status);
    case Column::Destinations: return destinationsText(message);
    case Column::Time: {
        const qint64 duration = messageDuration(message);
        return duration < 0 ? u"–"_s : durationText(duration);
    }
    case Column::Size: return message.rawSize < 0 ? u"–"_s : byteSize(message.rawSize);
    case Column::Field: return fieldText(row, column);
    case Column::Channel: return m_channelNames.value(channelAt(row));
    case Column::Outcome: return outcomeLabel(message);
    case Column::Note: {
        QStringList parts{noteText(row),
                          message.hasAttachments ? tr("With attachments") : QString()};
        parts.removeAll(QString());
        return parts.join(u" · "_s);
    }
    }
    return {};
}

void MessageListModel::setSearched(const std::vector<MessageQuery> &queries)
{
    m_searched.clear();
    for (const MessageQuery &query : queries)
        m_searched.insert(query.channelId, query);
}

// Returns a destination that the search names and at which the message waits, or null. The note is
// then about that one alone.
const ConnectorSummary *MessageListModel::searchedQueue(int row) const
{
    const auto query = m_searched.constFind(channelAt(row));
    if (query == m_searched.constEnd())
        return nullptr;
    for (const ConnectorSummary &each : m_rows[size_t(row)].summary->connectors) {
        if (each.status == MessageStatus::Queued
            && query->connectors == std::vector{each.metaDataId})
            return &each;
    }
    return nullptr;
}

const ConnectorSummary *MessageListModel::notedConnector(const QModelIndex &index) const
{
    const MessageSummary *message = summary(index);
    if (!message || message->connectors.empty())
        return nullptr;
    if (const ConnectorSummary *queued = searchedQueue(messageRowOf(index)))
        return queued->errorCode != 0 ? queued : nullptr;

    const MessageQuery query = m_searched.value(channelAt(messageRowOf(index)));

    const auto hasNote = [message](const ConnectorSummary &each) {
        return hasErrorOrFailed(each) && message->isInSearchedPart(each.metaDataId);
    };
    const auto best = std::ranges::max_element(
        message->connectors, {}, [&](const ConnectorSummary &each) {
            return std::tuple(hasNote(each),
                              std::ranges::count(query.connectors, each.metaDataId) > 0,
                              query.causes.contains(each.cause), isOpenFailure(each));
        });
    return hasNote(*best) ? &*best : nullptr;
}

// Returns what has become of the message, with the reason as far in front as possible.
QStringList MessageListModel::outcomeParts(int row, const MessageSummary &message) const
{
    const bool isShown = m_texts == Texts::Shown;
    QStringList parts;

    const ConnectorSummary *queued = searchedQueue(row);
    if (queued && (queued->errorCode == 0 || queued->error.isEmpty()))
        return {u"%1: %2"_s.arg(nameInNote(queued->connectorName), connectorNote(*queued))};

    // What has happened later on the path matters more than the errors that it has caused here.
    const MessageOutcome outcome = message.outcome();
    if (outcome == MessageOutcome::Unconfirmed)
        parts += unconfirmedReasonText(unconfirmedReasonOf(message.connectors, {}));
    const Continuation *next = decidingContinuation(outcome, message.continuations);
    if (next && !queued
        && std::ranges::none_of(message.connectors, isOpenFailure<ConnectorSummary>)) {
        parts += errorReason(isShown ? next->place.error : maskedError(next->place.error));
        parts += continuationText(*next);
        if (outcome >= MessageOutcome::Waiting)
            return parts;
    }

    const ConnectorSummary *failed = notedConnector(index(row, 0));
    const QString &error = failed && !failed->error.isEmpty() ? failed->error : message.note;
    if (error.isEmpty())
        return parts << (isShown ? messageNote(message)
                                 : withMaskedWarnings(messageNote(message), message));

    const QString reason = errorReason(isShown ? error : maskedError(error));
    if (!failed || failed->metaDataId == sourceMetaDataId)
        return parts << reason;

    const bool hasFailedToSend = failed->status != MessageStatus::Sent;
    const QString form = hasFailedToSend && failed->sendResult == SendResult::Refused
        ? tr("%1 refused: %2")
        : hasFailedToSend && failed->sendResult == SendResult::MayHaveArrived
        ? tr("%1 may have received it: %2")
        : u"%1: %2"_s;
    return parts << form.arg(nameInNote(failed->connectorName), reason);
}

QString MessageListModel::noteText(int row) const
{
    const MessageSummary message = m_rows[size_t(row)].summary->searchedPart();
    if (searchedQueue(row))
        return outcomeParts(row, message).join(u" · "_s);

    QStringList parts{
        message.blockers.empty() ? QString() : tr("Not reached"), resolutionText(message),
        m_texts == Texts::Shown ? message.resolutionNote : masked(message.resolutionNote)};
    parts += outcomeParts(row, message);
    parts += deliveryNote(message);
    if (message.importId)
        parts += tr("Imported, originally %1").arg(*message.importId);
    if (message.originalId)
        parts += (message.isEdited ? tr("Edited and resent from %1") : tr("Resent from %1"))
                     .arg(*message.originalId);
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

QVariant MessageListModel::connectorText(const MessageSummary &message,
                                         const ConnectorSummary &connector, int column) const
{
    const bool isSource = connector.metaDataId == sourceMetaDataId;
    switch (kindOf(column)) {
    case Column::Id: return isSource ? tr("Source") : u"D%1"_s.arg(connector.metaDataId);
    case Column::Received: return connector.sendDate ? shortTime(connector.sendDate) : QString();
    case Column::Source: return isSource ? messageStatusLabel(connector.status) : QString();
    case Column::Destinations:
        return isSource ? QString()
                        : connector.connectorName + u": "_s + messageStatusLabel(connector.status);
    case Column::Time: {
        const Timestamp end = connector.responseDate ? connector.responseDate : connector.sendDate;
        const Timestamp begin = connector.sendDate ? connector.sendDate : message.receivedDate;
        return end >= begin && end ? durationText(end - begin) : u"–"_s;
    }
    case Column::Note:
        return m_texts == Texts::Shown ? connectorNote(connector)
                                       : withMaskedWarnings(connectorNote(connector), message);
    case Column::Channel:
    case Column::Field:
    case Column::MetaData:
    case Column::Outcome:
    case Column::Size: break;
    }
    return {};
}

void MessageListModel::setSearchedDestinations(const QStringList &names)
{
    if (std::exchange(m_searchedDestinations, names) != names)
        Q_EMIT headerDataChanged(Qt::Horizontal, columnOf(Column::Outcome),
                                 columnOf(Column::Outcome));
}

QString MessageListModel::outcomeTitle() const
{
    constexpr qsizetype maxNames = 2;
    if (m_searchedDestinations.isEmpty())
        return tr("Outcome");
    if (m_searchedDestinations.size() > maxNames)
        return tr("Outcome at %1 destinations").arg(m_searchedDestinations.size());
    return tr("Outcome at %1").arg(nameInNote(m_searchedDestinations.join(u", "_s)));
}

// A custom column can have the name of a built-in one.
QString MessageListModel::metaDataTitle(int column) const
{
    const QString &name = m_metaDataColumns[size_t(column - m_firstMetaDataColumn)].name;
    for (int other = 0; other < columnCount(); ++other) {
        if (kindOf(other) != Column::MetaData
            && name.compare(headerData(other, Qt::Horizontal).toString(), Qt::CaseInsensitive) == 0)
            return tr("%1 (metadata)").arg(name);
    }
    return name;
}

QVariant MessageListModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return data(createIndex(0, section, messageRow), role);
    if (role == Qt::ToolTipRole && kindOf(section) == Column::Destinations)
        return tr("Destinations by chain");
    if (role == Qt::ToolTipRole && kindOf(section) == Column::Time)
        return tr("Time from receipt to the last response");
    if (role == Qt::ToolTipRole && kindOf(section) == Column::Size)
        return tr("Size of the raw message in bytes");
    if (role == Qt::ToolTipRole && kindOf(section) == Column::Field)
        return u"<qt>%1</qt>"_s.arg(headerData(section, orientation).toString().toHtmlEscaped());
    if (role != Qt::DisplayRole)
        return {};

    switch (kindOf(section)) {
    case Column::Id: return tr("ID");
    case Column::Received: return tr("Received");
    case Column::MetaData: return metaDataTitle(section);
    case Column::Source: return tr("Source status");
    case Column::Destinations: return tr("Destinations");
    case Column::Time: return tr("Time");
    case Column::Size: return tr("Size");
    case Column::Channel: return tr("Channel");
    case Column::Outcome: return outcomeTitle();
    case Column::Note: return tr("Note");
    case Column::Field: return fieldAt(section) == patientField ? tr("Patient") : fieldAt(section);
    }
    return {};
}

QString nameInNote(const QString &name)
{
    constexpr qsizetype kept = 12; // At each end.
    return name.size() <= 2 * kept + 4 ? name : QString(name.first(kept) + u'…' + name.last(kept));
}

} // namespace millrace::ui

#include "moc_message_list_model.cpp"
