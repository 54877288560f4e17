// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/message_reports.h"

#include "engine/base/when_ready.h"
#include "ui/messages/error_groups_view.h"
#include "ui/messages/fields_view.h"

namespace millrace::ui {

MessageReports::MessageReports(MessageService &service, ErrorGroupsView &errors, FieldsView &fields,
                               QObject *parent)
    : QObject(parent), m_service(service), m_errors(errors), m_fields(fields)
{}

MessageReports::~MessageReports()
{
    abandon();
}

void MessageReports::abandon()
{
    m_awaiting.reset();
    m_report.cancel();
}

template<typename T>
void MessageReports::await(const QFuture<Result<T>> &report, std::function<void(const T &)> show)
{
    m_report = QFuture<void>(report);
    m_awaiting = std::make_unique<QObject>();
    const auto end = [this] {
        m_awaiting.release()->deleteLater();
        Q_EMIT ended();
    };
    const auto take = [this, show, end](const Result<T> &result) {
        if (result)
            show(*result);
        else
            Q_EMIT failed(result.error().message);
        end();
    };
    whenReady(m_awaiting.get(), report, take, [this, end] {
        end();
        Q_EMIT canceled();
    });
}

void MessageReports::loadErrors(const std::vector<MessageQuery> &queries,
                                const QHash<ChannelId, QString> &channelNames)
{
    abandon();
    await<std::vector<ErrorGroup>>(
        m_service.errorGroups(queries),
        [this, channelNames](const auto &groups) { m_errors.setGroups(groups, channelNames); });
}

void MessageReports::loadFields(const std::vector<MessageQuery> &queries)
{
    abandon();
    m_fields.clear();
    await<FieldStatistics>(m_service.fieldStatistics(m_fields.request(queries)),
                           [this](const auto &statistics) { m_fields.setStatistics(statistics); });
}

} // namespace millrace::ui

#include "moc_message_reports.cpp"
