// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Adapts a connector's form to its current settings. Nothing here changes how a connector is
/// validated or run. Thread-safe; cannot fail.

#include "engine/model/config/connector_type_info.h"
#include "engine/model/testing/test_peer.h"

namespace millrace::authoring {

/// Returns editableSpecs(), with the labels that fit `properties`, and the ranks and groups that
/// arrange the form.
std::vector<PropertySpec> formSpecs(const ConnectorTypeInfo &type, const PropertyTree &properties);

/// Returns the settings that say where a connector sends or receives, in reading order: a method or
/// driver, the first host, URL or folder, and its port or file name. There may be none.
std::vector<PropertySpec> addressSpecs(const std::vector<PropertySpec> &specs);

/// Returns where the clients of a Web Service Listener get its WSDL, or an empty string for any
/// other connector. "<server>" stands for the name of a machine that listens on all interfaces.
QString wsdlAddressOf(const ConnectorConfig &connector);
/// The setting with the last part of that address.
inline constexpr char serviceNameKey[] = "serviceName";
/// Returns the URL of an AS4 Listener, in the same form.
QString as4AddressOf(const ConnectorConfig &listener);

/// Returns false if other settings keep the setting `key` from having an effect; see isInUse().
bool settingApplies(const ConnectorTypeInfo &type, const QByteArray &key,
                    const PropertyTree &properties);

/// Returns whether `spec` shows or hides earlier settings through ConnectorType::showWhile(),
/// which does not say what it depends on.
bool isUnnamedSwitch(const PropertySpec &spec);

/// Applies the rules that complete an edit of the setting `edited`; see SettingRule::completesKeys.
void updateDependentSettings(const ConnectorTypeInfo &type, const QByteArray &edited,
                             PropertyTree &properties);

/// Returns how the test sender reaches a source of this type, or nothing if it cannot.
std::optional<TestProtocol> testProtocolFor(const QString &transportName);

/// Returns whether the channel's source streams its input as attachments, which `mode` would not
/// store.
bool cannotStreamIn(const ChannelConfig &channel, StorageMode mode);

/// Returns whether a source puts the name of each file that it reads into the source map.
bool reportsFileNames(const QString &transportName);

/// Returns a source map like that of a message which `source` has received. It may be empty.
ValueMap sampleSourceMap(const ConnectorConfig &source);

} // namespace millrace::authoring
