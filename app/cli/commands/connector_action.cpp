// SPDX-License-Identifier: GPL-3.0-or-later
// The connector-action command. It prefers a running engine, which has the global maps.
#include "app/cli/commands/commands.h"
#include "app/cli/output/console.h"
#include "app/cli/output/progress_line.h"
#include "engine/authoring/connector_element.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "engine/model/settings/property_values.h"

#include <QRegularExpression>

namespace millrace::commands {

namespace {

ActionCall actionCallFrom(MetaDataId connector, const QStringList &arguments)
{
    static const QRegularExpression separator(uR"((?<!\\),)"_s);
    ActionCall call{connector, arguments.value(0).toUtf8()};
    for (const QString &answer : arguments.mid(1)) {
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
    for (const QByteArray &sample : outcome.samples)
        lines << QString::fromUtf8(sample).trimmed();
    return lines.join(u'\n').trimmed();
}

// A conflict is not retried, because the action ran with the earlier settings.
Result<void> saveActionChanges(ChannelService &channels, const ChannelConfig &channel,
                               MetaDataId connector, const ConnectorTypeInfo &type,
                               const std::vector<SettingChange> &changes)
{
    PropertyTree document = channel.document;
    PropertyTree *element = connectorElement(document, connector);
    PropertyTree *properties = element ? element->child("properties") : nullptr;
    if (!properties)
        return Error{ErrorCode::Invalid, u"the connector has no settings"_s};
    applySettingChanges(type, *properties, changes);
    ASSIGN_OR_RETURN(const ChannelConfig changed, authoring::readChannel(std::move(document)));
    Result<void> saved = awaitResult(channels.saveChannel(changed, channel));
    if (!saved && saved.error().code == ErrorCode::Conflict)
        return Error{ErrorCode::Conflict,
                     u"the channel has changed meanwhile; nothing was saved"_s};
    return saved;
}

Result<ExitCode> connectorAction(const CommandLine &line, EngineAccess &engine)
{
    bool isNumber = false;
    const ActionCall call = actionCallFrom(line.value(u"--connector"_s).toInt(&isNumber),
                                           line.files);
    if (!isNumber)
        return misused({ErrorCode::Invalid, u"connector-action needs --connector N"_s});
    if (line.has(u"--save"_s) && line.files.isEmpty())
        return misused({ErrorCode::Invalid, u"--save needs an action"_s});

    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Write));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    ASSIGN_OR_RETURN(const ChannelConfig config, services.channels.channelConfig(channel));
    const ConnectorConfig *connector = config.connector(call.connector);
    if (!connector)
        return Error{ErrorCode::NotFound, u"there is no connector %1"_s.arg(call.connector)};

    const ConnectorTypeInfo *type = findConnectorType(authoring::connectorTypes(),
                                                      connector->transportName, connector->mode);
    if (!type)
        return Error{ErrorCode::NotFound, connector->transportName + u" is not supported"_s};

    QString output;
    if (call.action.isEmpty()) {
        output = actionListText(*type, connector->properties);
    } else {
        ASSIGN_OR_RETURN(const auto outcome,
                         resultWithProgress("Waiting for the connector",
                                            services.channels.runConnectorAction(config, call)));
        if (outcome.question)
            return openQuestion(*outcome.question);
        if (!outcome.changes.empty() && line.has(u"--save"_s)) {
            RETURN_IF_ERROR(saveActionChanges(services.channels, config, call.connector, *type,
                                              outcome.changes));
            printSuccess(u"Saved the channel with these settings"_s);
        }
        output = actionOutcomeText(outcome);
    }

    if (!output.isEmpty())
        printText(output);
    else
        printSuccess(call.action.isEmpty() ? u"The connector has no actions"_s : u"Done"_s);
    return ExitCode::Done;
}

} // namespace

void addConnectorActionCommands(CommandList &list)
{
    list.add(Topic::Channel, "connector-action", connectorAction,
             "List or run a connector's actions, such as test-connection",
             {" [ACTION [ANSWER...]]", 0, std::numeric_limits<int>::max()})
        .channel()
        .option("--connector", "N", "The connector; the source is 0 (required)")
        .flag("--save", "Save the settings that the action fills in")
        .example("connector-action --channel ADT --connector 1 test-connection");
}

} // namespace millrace::commands
