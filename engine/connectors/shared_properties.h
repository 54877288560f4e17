// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Property specs, validators and readers that connectors share. The functions can be called from
/// any thread.

#include "engine/base/result.h"
#include "engine/channel/spi/external_resource.h"
#include "engine/model/config/connector_action.h"
#include "engine/model/config/property_spec.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/settings/setting_schema.h"

namespace millrace {

/// The defaults that differ between source connectors.
struct SourceDefaults
{
    QByteArray responseVariable = "None";
    QByteArray firstResponse = "false";
};

/// The defaults that differ between destination connectors.
struct DestinationDefaults
{
    QByteArray validateResponse = "false";
};

/// Returns the specs of `<listenerConnectorProperties>`.
std::vector<PropertySpec> listenerConnectorSpecs(const QByteArray &defaultPort);
/// Returns the specs of `<sourceConnectorProperties>`, which every source has.
std::vector<PropertySpec> sourceConnectorSpecs(const SourceDefaults &defaults = {});
/// Returns the specs of `<pollConnectorProperties>`, which PollSchedule reads.
std::vector<PropertySpec> pollConnectorSpecs();
/// Returns the specs of `<destinationConnectorProperties>`, which every destination has.
std::vector<PropertySpec> destinationConnectorSpecs(const DestinationDefaults &defaults = {});
/// Returns the spec of `<charsetEncoding>`.
PropertySpec charsetSpec();
/// Return the specs of a destination's `<username>` and `<password>`, which are templates and are
/// shown while the setting `flagKey` is on.
PropertySpec usernameSpec(const QByteArray &flagKey);
PropertySpec passwordSpec(const QByteArray &flagKey);
/// Describes the Test Connection action, whose button follows the setting `afterKey`.
ConnectorActionInfo testConnectionAction(const QByteArray &afterKey);

/// Concatenates `lists`. Pass them in the order of the elements in a channel file.
std::vector<PropertySpec> joinSpecs(std::initializer_list<std::vector<PropertySpec>> lists);

/// Returns a validator that accepts integers in the inclusive range.
std::function<std::optional<QString>(const QByteArray &)> numberBetween(qint64 minimum,
                                                                        qint64 maximum);
/// Returns an error message unless `text` is a port number or contains a variable.
std::optional<QString> portOrTemplate(const QByteArray &text);
/// Returns an error message if `text` is blank.
std::optional<QString> notEmpty(const QByteArray &text);
/// The PropertySpec::requiredWhen of a setting that is needed whenever it is in use.
bool always(const PropertyTree &properties);
/// Returns whether `host` is "localhost" or a loopback address. Resolves no name.
bool isLoopbackHost(const QString &host);
/// Returns whether the setting `key` is an http:// URL whose requests may leave this machine.
bool isPlainHttpOverNetwork(const PropertyTree &properties, const QByteArray &key);
/// Reads an integer, or `defaultValue` if the property is missing or empty. Fails with Invalid,
/// naming the property and the range.
Result<qint64> readNumber(const PropertyTree &properties, QByteArrayView key, qint64 defaultValue,
                          qint64 minimum, qint64 maximum);
/// Reads a required port from 1 to 65535. Fails with Invalid, naming the property.
Result<quint16> readPort(const PropertyTree &properties, QByteArrayView key);
/// Returns the trimmed property, or an empty string if it contains '$' and so varies by message.
QString fixedText(const PropertyTree &properties, QByteArrayView key,
                  const QString &defaultValue = {});
/// Returns the property as a port, or 0 if it is not a literal port number.
quint16 fixedPort(const PropertyTree &properties, QByteArrayView key);

/// Returns the server of the HTTP or HTTPS URL at `key`, as far as it does not vary by message.
ExternalResource urlResource(const PropertyTree &properties, const QByteArray &key);

struct ConnectorLimits;
/// Returns `path` for a response. In an isolated workspace, that is where the file really is.
QString reportedPath(const ConnectorLimits &limits, const QString &path);

/// Returns "host:port" from two properties, for ConnectorTypeInfo::summary.
QString hostAndPort(const PropertyTree &properties, QByteArrayView hostKey, QByteArrayView portKey);

} // namespace millrace
