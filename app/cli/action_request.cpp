// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/action_request.h"

#include "app/cli/commands/open_workspace.h"
#include "engine/authoring/connector_element.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/documents.h"
#include "engine/base/actor.h"
#include "engine/base/literals.h"
#include "engine/base/shared_promise.h"
#include "engine/base/when_ready.h"
#include "engine/settings/property_values.h"

#include <QRegularExpression>

namespace millrace {

namespace {

ActionCall actionCallFrom(const QJsonObject &request)
{
    static const QRegularExpression separator(uR"((?<!\\),)"_s);
    ActionCall call{request.value("connector"_L1).toInt(),
                    request.value("action"_L1).toString().toUtf8()};
    for (const QString &answer : request.value("answers"_L1).toVariant().toStringList()) {
        QStringList values = answer.split(separator, Qt::SkipEmptyParts);
        call.answers.push_back(values.replaceInStrings(u"\\,"_s, u","_s));
    }
    return call;
}

QString actionListText(const ConnectorTypeInfo &type, const PropertyTree &properties)
{
    QStringList lines;
    for (const ConnectorActionInfo &action : type.actions) {
        if (isActionAvailable(type, action, properties))
            lines << u"%1\t%2"_s.arg(QString::fromUtf8(action.id), action.help);
    }
    return lines.join(u'\n');
}

void appendAnswerLines(QStringList &lines, const std::vector<ActionOption> &options)
{
    for (const ActionOption &option : options) {
        if (option.children.empty())
            lines << u"  %1\t%2"_s.arg(QString(option.value).replace(u","_s, u"\\,"_s),
                                       option.label);
        appendAnswerLines(lines, option.children);
    }
}

Error openQuestion(const ActionQuestion &question)
{
    QStringList lines{question.text, question.detail};
    lines.removeAll(QString());
    lines << (question.kind == ActionQuestion::Kind::PickMany
                  ? u"Repeat the command with some of these answers, joined by commas:"_s
                  : u"Repeat the command with one of these answers:"_s);
    appendAnswerLines(lines, question.options);
    return {ErrorCode::Invalid, lines.join(u'\n')};
}

QString actionOutcomeText(const ActionOutcome &outcome)
{
    QStringList lines{outcome.message};
    for (const SettingChange &change : outcome.changes) {
        QByteArray value = change.text;
        for (const PropertyTree &child : change.children)
            value += writeProperties(child);
        lines << u"%1: %2"_s.arg(QString::fromUtf8(change.key), QString::fromUtf8(value));
    }
    return lines.join(u'\n').trimmed();
}

QFuture<Result<void>> saveActionChanges(ChannelService &channels, const ChannelConfig &channel,
                                        MetaDataId connector, const ConnectorTypeInfo &type,
                                        const std::vector<SettingChange> &changes)
{
    PropertyTree document = channel.document;
    const Result<ChannelConfig> stored = channels.channelConfig(channel.id);
    PropertyTree *element = connectorElement(document, connector);
    PropertyTree *properties = element ? element->child("properties") : nullptr;
    if (!stored || stored->document != document || !properties) {
        return readyFuture(Result<void>(
            Error{ErrorCode::Busy, u"the channel has changed meanwhile; nothing was saved"_s}));
    }
    applySettingChanges(type, *properties, changes);
    const Result<ChannelConfig> changed = authoring::readChannel(std::move(document));
    return changed ? channels.saveChannel(*changed) : readyFuture(Result<void>(changed.error()));
}

} // namespace

void answerActionRequest(QObject *context, ChannelService &channels, const QJsonObject &request,
                         const ActionReply &reply)
{
    const auto id = commands::namedChannel(channels, request.value("channel"_L1).toString());
    if (!id)
        return reply(id.error());
    const Result<ChannelConfig> channel = channels.channelConfig(*id);
    if (!channel)
        return reply(channel.error());
    const ActionCall call = actionCallFrom(request);
    const ConnectorConfig *connector = channel->connector(call.connector);
    if (!connector)
        return reply(Error{ErrorCode::NotFound, u"there is no connector %1"_s.arg(call.connector)});
    const ConnectorTypeInfo *type = findConnectorType(authoring::connectorTypes(),
                                                      connector->transportName, connector->mode);
    if (!type)
        return reply(Error{ErrorCode::NotFound, connector->transportName + u" is not supported"_s});
    if (call.action.isEmpty())
        return reply(actionListText(*type, connector->properties));

    const auto finish = [=, service = &channels,
                         actor = Actor::current()](const Result<ActionOutcome> &outcome) {
        if (!outcome)
            return reply(outcome.error());
        if (outcome->question)
            return reply(openQuestion(*outcome->question));
        const QString text = actionOutcomeText(*outcome);
        if (outcome->changes.empty() || !request.value("save"_L1).toBool())
            return reply(text);
        const ActorScope scope(actor);
        whenReady(context,
                  saveActionChanges(*service, *channel, call.connector, *type, outcome->changes),
                  [reply, text](const Result<void> &saved) {
                      reply(saved ? Result<QString>(text) : Result<QString>(saved.error()));
                  });
    };
    whenReady(context, channels.runConnectorAction(*channel, call), finish);
}

} // namespace millrace
