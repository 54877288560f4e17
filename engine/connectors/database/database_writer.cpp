// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/database_writer.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/sql_template.h"
#include "engine/connectors/database/database_settings.h"
#include "engine/connectors/retry_properties.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"
#include "engine/model/config/retry_settings.h"

namespace millrace {

ConnectorType DatabaseWriter::descriptor()
{
    const std::vector<PropertySpec> own = {
        {.key = "query",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "",
         .label = SpecText::tr("SQL"),
         .help = SpecText::tr("Runs for each message. In SQL, each ${variable} is a bound value, "
                              "so do not put it in quotes."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Sql,
         .syntax = PropertySyntax::Sql,
         .scriptWhenKey = "useScript"},
        useScriptSpec(),
    };

    ConnectorType type;
    type.transportName = u"Database Writer"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.jdbc.DatabaseDispatcherProperties";
    type.properties = joinSpecs(
        {destinationConnectorSpecs(), databaseConnectionSpecs(PropertyUse::Template), own});
    type.otherSettings.opaque({QByteArray(SqlTemplate::parametersKey)});
    type.payloadKey = "query";
    type.expectsPayload = true;
    type.createDestination = create;
    addDatabaseFeatures(type);

    // A script may have run other statements before the one that fails.
    addGiveUpSetting(type);
    type.showWhile({RetrySettings::giveUpKey}, [](const PropertyTree &properties) {
        return !properties.flag("useScript", false);
    });
    return type;
}

Result<std::unique_ptr<DestinationConnector>> DatabaseWriter::create(ConnectorContext &context)
{
    RETURN_IF_ERROR(checkDatabaseSettings(context));
    return std::unique_ptr<DestinationConnector>(std::make_unique<DatabaseWriter>(context));
}

Response DatabaseWriter::send(const OutgoingMessage &message, std::stop_token stop)
{
    // A message that was queued in the other mode is sent as it was prepared, or fails.
    if (message.properties->flag("useScript", false))
        return runScript(message);
    ValueList values;
    if (const PropertyTree *parameters = message.properties->find(SqlTemplate::parametersKey)) {
        for (const PropertyTree &parameter : parameters->children) {
            const QByteArray &text = parameter.text;
            values.push_back(parameter.name == SqlTemplate::nullKey
                                 ? Value()
                                 : Value(QString::fromUtf8(text.constData(), text.size())));
        }
    }

    std::unique_ptr<DatabaseConnection> connection = takeConnection();
    const Result<int> count = connection->update(*message.properties, message.value("query"),
                                                 values, stop);
    if (!count) {
        message.advise({.refusesMessage = count.error().code == ErrorCode::Conflict});
        return sendFailure(MessageStatus::Queued, connection->updateFailure(),
                           context().config().transportName, u"Error writing to database"_s,
                           count.error().message);
    }
    Response response;
    response.error = u""_s; // Unlike after other sends, scripts do not get null in OIE.
    response.statusMessage = u"Database write success"_s;
    if (*count >= 0)
        response.statusMessage += u", %1 rows updated"_s.arg(*count);
    const std::lock_guard lock(m_mutex);
    m_idle.push_back(std::move(connection));
    return response;
}

Response DatabaseWriter::runScript(const OutgoingMessage &message)
{
    const ScriptResponses responses{u"Database write success"_s, MessageStatus::Queued,
                                    "db-connector"};
    if (std::optional<Response> response = context().runDestinationScript("query", message,
                                                                          responses))
        return *std::move(response);
    return {MessageStatus::Sent, {}, responses.successText, {}, ResponseCheck::None};
}

std::unique_ptr<DatabaseConnection> DatabaseWriter::takeConnection()
{
    const std::lock_guard lock(m_mutex);
    if (m_idle.empty())
        return std::make_unique<DatabaseConnection>(context());
    std::unique_ptr<DatabaseConnection> connection = std::move(m_idle.back());
    m_idle.pop_back();
    return connection;
}

void DatabaseWriter::stop()
{
    std::vector<std::unique_ptr<DatabaseConnection>> closing; // Destroyed after the lock.
    const std::lock_guard lock(m_mutex);
    closing.swap(m_idle);
}

QString DatabaseWriter::endpoint() const
{
    return databaseSummary(properties());
}

} // namespace millrace
