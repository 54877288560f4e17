// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The built-in channel templates and the example channel. They are compiled-in resources, so a
/// missing one is a programming error and asserts. UI thread only.

#include <QByteArray>
#include <QString>

#include <vector>

namespace millrace::ui {

/// Describes a channel file with placeholders.
struct ChannelTemplate
{
    QString title; ///< The button label.
    QString resource; ///< The Qt resource path.
    QString defaultName; ///< The suggested channel name.
    bool listens = false; ///< Needs a port.
    bool writesFiles = false; ///< Needs a folder.
    bool isBlank = false; ///< Is opened in the editor instead of being deployed.
};

/// Returns all templates, with translated titles.
std::vector<ChannelTemplate> channelTemplates();

/// The values for a template's placeholders.
struct TemplateValues
{
    QString name;
    int port = 0;
    QString folder;
};

/// Returns a channel file with a new ID. `values` are escaped but not validated.
QByteArray fillTemplate(const ChannelTemplate &channelTemplate, const TemplateValues &values);

/// The example channel's default port.
constexpr int examplePort = 6661;
QString exampleChannelId();
/// Returns the example's channel file, set to listen on `port`.
QByteArray exampleChannel(int port);

/// An HL7 v2 message for the example channel.
struct SampleMessage
{
    QString name; ///< The file name.
    QByteArray content; ///< With CR line endings.
};
/// Returns the sample messages, sorted by name.
std::vector<SampleMessage> sampleMessages();

} // namespace millrace::ui
