// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/alert_manager.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/spi/template_text.h"
#include "engine/channel_xml/workspace_parts.h"
#include "engine/model/monitoring/alert_event.h"
#include "engine/model/rules/condition_alerts.h"
#include "engine/runtime/message_router.h"
#include "engine/runtime/monitoring/workspace_mailer.h"
#include "engine/store/backup/restore_hold.h"
#include "engine/store/config/separate_settings.h"
#include "engine/text/java/java_regex.h"
#include "engine/workspace/event_log.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

const QString alertCategory = u"alert"_s; // Maps alert IDs to XML.
const QString errorCountKey = u"errorCount"_s;

const Alert *find(const std::vector<Alert> &alerts, const QString &id)
{
    const auto found = std::find_if(alerts.begin(), alerts.end(),
                                    [&id](const Alert &alert) { return alert.id == id; });
    return found == alerts.end() ? nullptr : &*found;
}

Error noSuchAlert(const QString &id)
{
    return Error{ErrorCode::NotFound, u"There is no alert with the id %1"_s.arg(id)};
}

void sortByName(std::vector<Alert> &alerts)
{
    std::sort(alerts.begin(), alerts.end(),
              [](const Alert &a, const Alert &b) { return a.name.localeAwareCompare(b.name) < 0; });
}

QString firedType(const FiredAlert &fired)
{
    return fired.condition.isEmpty() ? errorEventTypeName(fired.error.type) : fired.condition;
}

// OIE gives templates the type of an error in words, such as "Destination Connector".
QString firedTypeText(const FiredAlert &fired)
{
    if (!fired.condition.isEmpty())
        return fired.condition;
    QStringList words = errorEventTypeName(fired.error.type).split(u'_');
    for (QString &word : words)
        word = word.left(1) + word.mid(1).toLower();
    return words.join(u' ');
}

// Returns the variables for the subject and body templates, as a channel map.
ConnectorMessage variables(const FiredAlert &fired, const QString &serverId)
{
    const Alert &alert = *fired.alert;
    const ErrorEvent &error = fired.error;
    ConnectorMessage scope;
    scope.channelMap = {
        {u"alertId"_s, alert.id},
        {u"alertName"_s, alert.name},
        {u"serverId"_s, serverId},
        {u"systemTime"_s, QString::number(QDateTime::currentMSecsSinceEpoch())},
        {u"channelId"_s, error.channelId},
        {u"channelName"_s, error.channelName},
        {u"connectorName"_s, error.connectorName},
        {u"connectorType"_s, error.connectorType},
        {u"error"_s, error.error},
        {u"errorMessage"_s, errorMessageLine(error.error)},
        {u"errorType"_s, firedTypeText(fired)},
        {u"messageId"_s, error.messageId ? QString::number(*error.messageId) : QString()},
    };
    scope.channelMap.insert(errorCountKey, fired.errorCount);
    return scope;
}

// A faulty template must not silence the alert, so the alert reports that fault. The reason may
// quote the message, and the subject goes to the event log.
QByteArray renderTemplate(const QString &text, const ConnectorMessage &scope,
                          const ScriptMaps &maps)
{
    const Result<QByteArray> rendered = TemplateText(text.toUtf8()).render({&scope, maps});
    if (rendered)
        return *rendered;
    const QString name = scope.channelMap.value(u"alertName"_s).toText();
    Log::error("alerts", u"The template of an alert failed"_s,
               {{"alert", name}, Log::reason(rendered.error())});
    return u"The alert \"%1\" was triggered, but its template failed. See the log."_s.arg(name)
        .toUtf8();
}

// An error quotes the addresses or the channel that it is about, which may come from a map.
QString withoutRecipients(QString error, const QString &rendered, const QString &recorded)
{
    static const QRegularExpression separator(uR"([\s,;<>]+)"_s);
    if (rendered == recorded || rendered.isEmpty())
        return error;
    const QStringList parts = rendered.split(separator, Qt::SkipEmptyParts);
    for (const QString &part : QStringList(rendered) + parts) {
        if (!recorded.contains(part))
            error.replace(part, recorded);
    }
    return error;
}

// Adds what Java reports for the same fault, because imported patterns were written for that.
ErrorEvent withJavaWording(ErrorEvent event)
{
    static const std::pair<QRegularExpression, QString> wordings[] = {
        {QRegularExpression(u"Connection refused"_s),
         u"java.net.ConnectException: Connection refused"_s},
        {QRegularExpression(u"No route to host"_s),
         u"java.net.NoRouteToHostException: No route to host"_s},
        {QRegularExpression(u"Connection reset|Broken pipe|Network is unreachable"_s),
         u"java.net.SocketException"_s},
        {QRegularExpression(uR"(Could not resolve|address \S+ is not known)"_s),
         u"java.net.UnknownHostException"_s},
        {QRegularExpression(u"Timeout waiting for response|the peer sent no data"_s),
         u"java.net.SocketTimeoutException: Read timed out"_s},
        {QRegularExpression(u"Connection time(d )?out|Timeout was reached|no connection within"_s),
         u"java.net.SocketTimeoutException: connect timed out"_s},
        {QRegularExpression(u"TLS handshake|SSL certificate problem"_s),
         u"javax.net.ssl.SSLHandshakeException"_s},
    };

    for (const auto &[ours, javas] : wordings) {
        if (event.error.contains(ours))
            event.error += u'\n' + javas;
    }
    return event;
}

} // namespace

AlertManager::AlertManager(ConfigurationStore &store, MessageRouter &router,
                           const WorkspaceMailer &mailer, EventBus &events, MapsOf mapsOf)
    : m_store(store), m_router(router), m_mailer(mailer), m_events(events),
      m_mapsOf(std::move(mapsOf))
{}

AlertManager::~AlertManager() = default;

Result<void> AlertManager::load()
{
    if (const auto id = m_store.setting(u"core"_s, u"server.id"_s); id && *id)
        m_serverId = **id;
    ASSIGN_OR_RETURN(const auto stored, separateSettings(m_store, alertCategory));
    Alerts alerts;
    for (const auto &[id, xml] : stored) {
        auto alert = xml ? readStoredAlert(xml->toUtf8()) : xml.error();
        if (alert)
            alerts.push_back(std::move(*alert));
        else
            Log::error("engine",
                       u"A stored alert can't be read; it is preserved but not used. "_s
                           + alert.error().message,
                       {{"alert", id}});
    }
    sortByName(alerts);
    const std::lock_guard lock(m_mutex);
    m_alerts = std::make_shared<const Alerts>(std::move(alerts));
    ++m_version;
    return {};
}

void AlertManager::start(const RestoreHold &hold)
{
    constexpr size_t maxSeparateAlerts = 10'000;
    // Matching waits for nothing, so only a script that raises errors in a loop can get this far
    // ahead.
    constexpr size_t maxUnmatchedErrors = 1'000'000;
    m_queue.emplace(std::bind_front(&AlertManager::dispatch, this), maxSeparateAlerts);
    const auto handler = [this, &hold](const EventBus::Events &events) -> Result<void> {
        if (hold.isHeld())
            return {};
        for (const auto &event : events)
            fireMatching(std::get<ErrorEvent>(*event));
        return {};
    };
    m_listener = m_events.listen(u"Alert Worker Thread"_s, {EventKind::Error}, handler,
                                 maxUnmatchedErrors);
}

void AlertManager::flush()
{
    if (m_queue)
        m_queue->flush();
}

void AlertManager::flush(std::chrono::seconds timeout)
{
    if (m_queue)
        m_queue->flush(timeout);
}

std::shared_ptr<const AlertManager::Alerts> AlertManager::current() const
{
    const std::lock_guard lock(m_mutex);
    return m_alerts;
}

std::vector<Alert> AlertManager::alerts() const
{
    return *current();
}

Result<void> AlertManager::store(Alert alert)
{
    RETURN_IF_ERROR(
        m_store.saveSetting(alertCategory, alert.id, QString::fromUtf8(writeAlert(alert))));
    Alerts alerts = *current();
    std::erase_if(alerts, [&alert](const Alert &other) { return other.id == alert.id; });
    alerts.push_back(std::move(alert));
    sortByName(alerts);
    const std::lock_guard lock(m_mutex);
    m_alerts = std::make_shared<const Alerts>(std::move(alerts));
    ++m_version;
    return {};
}

Result<void> AlertManager::save(Alert alert, const Original<Alert> &original)
{
    const std::lock_guard saving(m_saveMutex);
    RETURN_IF_ERROR(original.check(findItemBy(*current(), &Alert::id, alert.id)));
    for (const Alert &other : *current()) {
        if (other.name == alert.name && other.id != alert.id)
            return Error{
                ErrorCode::Invalid,
                u"There is already an alert named \"%1\" (id %2)"_s.arg(alert.name, other.id)};
    }
    return store(std::move(alert));
}

Result<void> AlertManager::saveEdited(const PropertyTree &document, const Original<Alert> &original)
{
    if (document.trimmed("name").isEmpty())
        return Error{ErrorCode::Invalid, u"An alert needs a name"_s};
    Result<Alert> alert = readAlert(document);
    if (!alert)
        return alert.error();
    const auto refuse = [&alert](const QString &reason) {
        return Error{ErrorCode::Invalid, u"Alert \"%1\": %2"_s.arg(alert->name, reason)};
    };
    if (const Result<JavaRegex> pattern = JavaRegex::compile(alert->trigger.regex); !pattern)
        return refuse(u"the regular expression is invalid: "_s + pattern.error().message);
    for (const AlertActionGroup &group : alert->actionGroups) {
        for (const AlertAction &action : group.actions) {
            if (action.recipient.isEmpty())
                return refuse(u"the action %1 has no recipient"_s.arg(action.protocol));
        }
    }
    return save(std::move(*alert), original);
}

std::map<QString, qint64> AlertManager::counts() const
{
    const std::lock_guard lock(m_mutex);
    return m_counts;
}

void AlertManager::countLastingCondition(const QString &alertId)
{
    const std::lock_guard lock(m_mutex);
    ++m_counts[alertId];
}

Result<void> AlertManager::setEnabled(const QString &id, bool enabled)
{
    const std::lock_guard saving(m_saveMutex);
    const auto alerts = current();
    const Alert *found = find(*alerts, id);
    if (!found)
        return noSuchAlert(id);
    Alert alert = *found;
    millrace::setEnabled(alert, enabled);
    return store(std::move(alert));
}

Result<void> AlertManager::remove(const QString &id, const Original<Alert> &original)
{
    const std::lock_guard saving(m_saveMutex);
    Alerts alerts = *current();
    if (!find(alerts, id))
        return noSuchAlert(id);
    RETURN_IF_ERROR(original.check(findItemBy(alerts, &Alert::id, id)));
    RETURN_IF_ERROR(m_store.removeSetting(alertCategory, id));
    std::erase_if(alerts, [&id](const Alert &alert) { return alert.id == id; });
    const std::lock_guard lock(m_mutex);
    m_counts.erase(id);
    m_alerts = std::make_shared<const Alerts>(std::move(alerts));
    ++m_version;
    return {};
}

void AlertManager::fireMatching(const ErrorEvent &error)
{
    if (error.isFromAlert)
        return; // Prevents an endless loop of alerts.
    const auto alerts = current();
    for (const Alert &alert : *alerts) {
        if (!alert.enabled
            || !(alert.trigger.matches(error) || alert.trigger.matches(withJavaWording(error))))
            continue;
        enqueue({{alerts, &alert}, error});
    }
}

void AlertManager::fire(const ConditionNotice &notice)
{
    const auto alerts = current();
    const Alert *alert = find(*alerts, notice.alertId);
    if (!alert)
        return;
    ErrorEvent event;
    event.channelId = notice.item.channelId;
    event.channelName = notice.item.name;
    event.metaDataId = notice.item.metaDataId;
    event.connectorName = notice.item.connectorName;
    event.error = notice.text;
    enqueue({{alerts, alert}, event, 1, notice.type});
}

void AlertManager::enqueue(FiredAlert fired)
{
    {
        const std::lock_guard lock(m_mutex);
        ++m_counts[fired.alert->id];
    }
    m_queue->add(std::move(fired));
}

void AlertManager::dispatch(const FiredAlert &fired)
{
    const Alert &alert = *fired.alert;
    const ErrorEvent &error = fired.error;
    const ScriptMaps maps = m_mapsOf(error.channelId);
    const ConnectorMessage scope = variables(fired, m_serverId);

    // These variables may quote the message, so the event log and recipients get their names.
    ConnectorMessage eventScope = scope;
    for (const QString &name : {u"error"_s, u"errorMessage"_s})
        eventScope.channelMap.insert(name, QString(u"${"_s + name + u'}'));

    // Any entry of a map may be a secret, so the log and the events keep the references to those.
    const ScriptMaps noMaps{};
    // A subject that was written for errors could not tell the end of a condition from its start.
    const auto subjectOf = [&](const AlertActionGroup &group, const ConnectorMessage &values,
                               const ScriptMaps &from) {
        if (!fired.condition.isEmpty())
            return u"%1: %2"_s.arg(alert.name, error.error).simplified();
        const QString subject = group.subject.trimmed().isEmpty() ? u"Millrace Alert"_s
                                                                  : group.subject;
        return QString::fromUtf8(renderTemplate(subject, values, from)).simplified();
    };

    const auto record = [&](const AlertAction &action, const QString &subject,
                            const Result<void> &sent) {
        m_events.publish(auditEvent(u"Alert Dispatched"_s, sent,
                                    {{u"alertId"_s, alert.id},
                                     {AlertAttribute::name, alert.name},
                                     {AlertAttribute::protocol, action.protocol},
                                     {u"recipient"_s, action.recipient},
                                     {AlertAttribute::subject, subject},
                                     {u"channelId"_s, error.channelId},
                                     {u"errorType"_s, firedType(fired)}}));
    };

    if (alert.notifiesDesktop) {
        const AlertActionGroup first = alert.actionGroups.empty() ? AlertActionGroup()
                                                                  : alert.actionGroups.front();
        record({AlertAttribute::desktopProtocol, {}}, subjectOf(first, eventScope, noMaps), {});
    }

    for (const AlertActionGroup &group : alert.actionGroups) {
        const QString subjectLine = subjectOf(group, scope, maps);
        const QString eventSubject = subjectOf(group, eventScope, noMaps);
        const QByteArray text = renderTemplate(group.bodyTemplate, scope, maps);
        for (AlertAction action : group.actions) {
            const QString written = action.recipient;
            const QString rendered = QString::fromUtf8(renderTemplate(written, eventScope, maps));
            action.recipient = rendered;
            Result<void> sent = send(fired, action, subjectLine, text);
            action.recipient = QString::fromUtf8(renderTemplate(written, eventScope, noMaps));
            if (!sent) {
                sent = Error{sent.error().code,
                             withoutRecipients(sent.error().message, rendered, action.recipient)};
                Log::warning("alerts", sent.error().message,
                             {{"alert", alert.name}, {"recipient", action.recipient}});
            }
            record(action, eventSubject, sent);
        }
    }
}

Result<void> AlertManager::send(const FiredAlert &fired, const AlertAction &action,
                                const QString &subject, const QByteArray &text)
{
    if (!isActionSupported(action))
        return Error{
            ErrorCode::Invalid,
            u"%1 was not sent: only Email and Channel are supported"_s.arg(action.protocol)};
    if (action.protocol == "Email"_L1) {
        const QString more = fired.errorCount > 1 ? u" (and %1 more)"_s.arg(fired.errorCount - 1)
                                                  : QString();
        return m_mailer.send(action.recipient, subject + more, text);
    }

    const ChannelId named = m_router.channelIdByName(action.recipient);
    RawMessage message;
    message.content = text;
    message.sourceMap.insert(MapKey::alertId, fired.alert->id);
    if (!fired.condition.isEmpty())
        message.sourceMap.insert(u"alertCondition"_s, fired.condition);
    if (fired.errorCount > 1)
        message.sourceMap.insert(errorCountKey, fired.errorCount);
    const auto sent = m_router.routeMessage(named.isEmpty() ? action.recipient : named,
                                            std::move(message));
    return sent ? Result<void>() : Result<void>(sent.error());
}

} // namespace millrace
