// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/event_export.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/model/matching/list_columns.h"

#include <QDateTime>

namespace millrace {

namespace {

QByteArray eventFileRow(const ServerEvent &event)
{
    QStringList attributes;
    for (auto it = event.attributes.begin(); it != event.attributes.end(); ++it)
        attributes << it.key() + u'=' + it.value();
    const QStringList cells{
        QString::number(event.id),
        QDateTime::fromMSecsSinceEpoch(event.time, Qt::UTC).toString(Qt::ISODateWithMs),
        eventLevelName(event.level),
        event.name,
        eventOutcomeName(event.outcome),
        QString::number(event.userId),
        event.ipAddress,
        event.serverId,
        attributes.join(u'\n')};
    return csvRecord(cells);
}

} // namespace

Result<qint64> writeEventFile(EventStore &store, EventQuery query, const QString &path,
                              const JobControl &control)
{
    query.order = EventQuery::Order::OldestFirst;
    query.limit = EventQuery().limit;
    AtomicFile file(path, FileAccess::OwnerOnly);
    Result<void> state = file.open();
    if (state)
        state = file.write(
            "ID,Time,Level,Name,Outcome,User ID,IP address,Server ID,Attributes\r\n");
    qint64 count = 0;
    while (state) {
        if (!control.checkpoint(count, 0))
            return Error{ErrorCode::Stopped, JobControl::reason()};
        ASSIGN_OR_RETURN(const std::vector<ServerEvent> page, store.events(query));
        if (page.empty())
            break;
        QByteArray rows;
        for (const ServerEvent &event : page)
            rows += eventFileRow(event);
        state = file.write(rows);
        count += std::ssize(page);
        query.after = page.back().id;
    }

    if (state)
        state = file.commit();
    if (!state)
        return state.error();

    control.setCount(count);
    return count;
}

} // namespace millrace
