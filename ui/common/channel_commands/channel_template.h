// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The built-in channel templates and the example channels. They are compiled-in resources, so a
/// missing one is a programming error and asserts. UI thread only.

#include "engine/authoring/built_in_channels.h"
#include "engine/authoring/channel_templates.h"

#include <QByteArray>
#include <QString>

#include <optional>
#include <vector>

namespace millrace::ui {

class ChannelList;

/// How the window offers a template.
struct ChannelTemplate
{
    QString title; ///< The button label.
    QString recipe; ///< The name of its authoring::ChannelRecipe.
    QString defaultName; ///< The suggested channel name.
    bool listens = false; ///< Needs a port.
    bool writesFiles = false; ///< Needs a folder.
    bool isBlank = false; ///< Is opened in the editor instead of being deployed.
    /// If set, the channel is not deployed, but opened at this connector, which needs an address,
    /// or the name of a queue or an exchange profile.
    std::optional<MetaDataId> unfinishedConnector = {};
    bool readsFiles = false; ///< Needs a folder of its own, whose files it takes.
};

/// Returns the templates that need nothing else in the workspace, with translated titles.
std::vector<ChannelTemplate> channelTemplates();
/// Returns channelTemplates(), followed by those that need a receiver, the broker or AS4.
std::vector<ChannelTemplate> offeredTemplates();
/// Returns a folder below `parent` for the channel called `name`. It does not exist yet, and none
/// of `channels` uses it, because they would take or overwrite each other's files.
QString folderFor(const QString &name, const QString &parent, const ChannelList &channels);

using authoring::TemplateValues;

/// Returns a channel file with a new ID. `values` are not validated.
QByteArray fillTemplate(const ChannelTemplate &channelTemplate, const TemplateValues &values);

/// The channels that run without any setup.
enum class Example { Admissions, Fhir, Database, Broker };

/// The default port of the admissions example and of the templates.
constexpr int examplePort = 6661;
/// Returns the port in the example's file, or 0 if it does not listen.
int defaultPortOf(Example example);
QString exampleChannelId(Example example = Example::Admissions);
/// Returns the example's channel file, set to listen on `port`. An example with output keeps it
/// in `folder`, or in the home folder if that is empty.
QByteArray exampleChannel(int port, Example example = Example::Admissions,
                          const QString &folder = {});

/// Returns the ID of the channel that Example::Admissions sends to.
QString exampleLabId();

using authoring::exampleDocumentType;
/// Returns the ID of the channel that receives the documents of Example::Broker.
QString exampleSubscriberId();

/// A synthetic message.
struct SampleMessage
{
    QString name; ///< The file name.
    QByteArray content; ///< HL7 v2 has CR line endings.
};
/// Returns the HL7 v2 messages of the examples, sorted by name.
std::vector<SampleMessage> sampleMessages();
/// Returns messages of a data type such as "JSON". There is at least one for each built-in type.
std::vector<SampleMessage> syntheticSamples(const QString &dataType);

} // namespace millrace::ui
