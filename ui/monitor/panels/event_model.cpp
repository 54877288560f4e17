// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/event_model.h"

#include "engine/base/actor.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/monitoring/alert_event.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/mask_switch.h"

#include <QRegularExpression>

namespace millrace::ui {

namespace {

bool isOwnView(const ServerEvent &event)
{
    return (event.name.startsWith(u"View ") || event.name == u"Search messages")
        && event.outcome == EventOutcome::Success
        && event.attributes.value(u"user"_s) == Actor::current().user;
}

} // namespace

EventModel::EventModel(MonitorService &monitor, const ChannelList &channels, QObject *parent)
    : QAbstractTableModel(parent), m_monitor(monitor), m_channels(channels)
{}

void EventModel::setQuery(const EventQuery &query, OwnViews ownViews)
{
    m_query = query;
    m_ownViews = ownViews;
    m_oldestRead.reset();
    m_latest.discard();
    readPage();
}

void EventModel::readPage()
{
    EventQuery query = m_query;
    query.order = EventQuery::Order::NewestFirst;
    query.limit = pageSize;
    query.before = m_oldestRead;
    m_isReading = true;
    whenReady(this, m_monitor.serverEvents(query),
              m_latest.current().guard([this](const Result<std::vector<ServerEvent>> &page) {
                  const int before = m_oldestRead ? rowCount() : 0;
                  addPage(page ? *page : std::vector<ServerEvent>());
                  // Hidden views must not leave the table too short to scroll for more.
                  if (m_hasOlder && (rowCount() == before || rowCount() < pageSize / 4))
                      return readPage();
                  m_isReading = false;
                  Q_EMIT loaded(page ? QString() : page.error().message);
              }));
}

void EventModel::addPage(std::vector<ServerEvent> events)
{
    const bool isFirst = !m_oldestRead;
    m_hasOlder = events.size() == pageSize;
    if (!events.empty())
        m_oldestRead = events.back().id;
    if (m_ownViews == OwnViews::Hidden)
        std::erase_if(events, isOwnView);
    if (isFirst) {
        beginResetModel();
        m_events = std::move(events);
        endResetModel();
    } else if (!events.empty()) {
        beginInsertRows({}, rowCount(), rowCount() + int(events.size()) - 1);
        m_events.insert(m_events.end(), events.begin(), events.end());
        endInsertRows();
    }
}

bool EventModel::canFetchMore(const QModelIndex &parent) const
{
    return !parent.isValid() && m_hasOlder && !m_isReading;
}

void EventModel::fetchMore(const QModelIndex &parent)
{
    if (canFetchMore(parent))
        readPage();
}

int EventModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_events.size());
}

int EventModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QString EventModel::shownAttribute(const ServerEvent &event, const QString &name)
{
    // An error, or the text of an alert, can quote a message.
    const bool isPrivate = name == u"error"
        || (event.attributes.contains(AlertAttribute::name) && name != AlertAttribute::name
            && !name.startsWith(u"channel"));
    const QString value = event.attributes.value(name);
    return isPrivate && isMaskOn() ? maskedError(value) : value;
}

QString EventModel::attributeLabel(const QString &name)
{
    const std::pair<const char *, QString> common[] = {{"channelId", tr("Channel")},
                                                       {"channel", tr("Channel")},
                                                       {"channelName", tr("Channel")},
                                                       {"channels", tr("Channels")},
                                                       {"messageId", tr("Message")},
                                                       {"messageIds", tr("Messages")},
                                                       {"count", tr("Count")},
                                                       {"user", tr("User")},
                                                       {"loginUser", tr("Logged in as")},
                                                       {"process", tr("Process ID")},
                                                       {"error", tr("Error")},
                                                       {"criteria", tr("Searched by")},
                                                       {"attachmentId", tr("Attachment")},
                                                       {"connector", tr("Connector")},
                                                       {"revision", tr("Revision")}};
    for (const auto &[key, label] : common) {
        if (name == QLatin1String(key))
            return label;
    }

    // Scripts record attributes too, so the others are only split: "freeBytes" is "Free bytes".
    static const QRegularExpression wordStart(u"(?<=[a-z])(?=[A-Z])"_s);
    QStringList words = name.split(wordStart);
    for (QString &word : words) {
        word = word.toLower();
        if (word == u"id")
            word = word.toUpper();
    }

    const QString label = words.join(u' ');
    return label.left(1).toUpper() + label.mid(1);
}

QString EventModel::text(const ServerEvent &event, Column column) const
{
    const auto attribute = [&event](const char *name) {
        return shownAttribute(event, QLatin1String(name));
    };

    switch (column) {
    case Time: return shortTime(event.time);
    case Level:
        return event.level == EventLevel::Error  ? tr("Error")
            : event.level == EventLevel::Warning ? tr("Warning")
                                                 : tr("Information");
    case Name: return event.name;
    case Outcome: return event.outcome == EventOutcome::Success ? tr("Success") : tr("Failure");
    case User: return attribute("user");
    case Details:
    case ColumnCount: break;
    }

    constexpr qsizetype maxLength = 200;
    // Saves and imports list the IDs of channels, which may have been deleted since.
    QStringList channels = attribute("channels").split(u", "_s, Qt::SkipEmptyParts);
    for (QString &id : channels) {
        if (m_channels.find(id))
            id = m_channels.name(id);
    }

    QStringList parts{attribute("channel").isEmpty() ? m_channels.name(attribute("channelId"))
                                                     : attribute("channel"),
                      channels.join(u", "_s),
                      event.attributes.value(AlertAttribute::name),
                      shownAttribute(event, AlertAttribute::subject),
                      attribute("address"),
                      attribute("changes"),
                      attribute("error")};
    parts.removeAll(QString());
    if (parts.isEmpty()) {
        static const QStringList actorKeys{u"user"_s, u"loginUser"_s, u"process"_s};
        for (auto it = event.attributes.begin(); it != event.attributes.end(); ++it) {
            if (!actorKeys.contains(it.key()) && !it.value().isEmpty())
                parts << attributeLabel(it.key()) + u": "_s
                        + shownAttribute(event, it.key()).left(maxLength);
        }
    }
    return parts.join(u" · "_s).left(maxLength).simplified();
}

QVariant EventModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};

    const ServerEvent &event = eventAt(index.row());
    const auto column = Column(index.column());
    const bool isError = event.level == EventLevel::Error;
    const bool isWarning = event.level == EventLevel::Warning;
    switch (role) {
    case Qt::DisplayRole: return text(event, column);
    case Qt::ToolTipRole: return column == Time ? QVariant(utcTime(event.time)) : QVariant();
    case IconRole:
        if (column != Level)
            return {};
        return isError ? u"error"_s : isWarning ? u"warning"_s : u"info"_s;
    case IconColorTokenRole:
        return int(isError ? Token::Error : isWarning ? Token::Warning : Token::Text2);
    case TextColorTokenRole:
        if (column == Outcome && event.outcome == EventOutcome::Failure)
            return int(Token::Error);
        return int(column == Name ? Token::Text : Token::Text2);
    default: return {};
    }
}

QVariant EventModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Time"),    tr("Level"), tr("Event"),
                       tr("Outcome"), tr("User"),  tr("Details")}
        .value(section);
}

} // namespace millrace::ui

#include "moc_event_model.cpp"
