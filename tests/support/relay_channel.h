// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "tests/support/paths.h"

#include <QFile>

namespace millrace::test {

/// Describes a channel of raw messages with a Channel Reader and Channel Writers. Its ID is also
/// its name.
struct RelayChannel
{
    QByteArray name;
    /// The channel that each destination writes to. Each destination but the second starts a chain.
    QByteArrayList targets = {"none"};
    QByteArray step = "1;"; ///< The script of the source transformer.
    QByteArray storageMode = "DEVELOPMENT";
    /// Whether all destinations queue their messages, and retry them after an hour.
    bool queues = false;
    QByteArray deployScript = "return;";

    /// Returns the channel. Aborts if the template cannot be read.
    ChannelConfig config() const
    {
        QFile file(sourcePath("tests/cases/raw_raw/channel.xml"));
        if (!file.open(QIODevice::ReadOnly))
            qFatal("%s", qPrintable(file.errorString()));
        PropertyTree document = authoring::readElement(file.readAll()).value();
        document.set("id", name);
        document.set("name", name);
        document.set("deployScript", deployScript);
        document.set("properties/messageStorageMode", storageMode);
        document.find("sourceConnector/transformer/elements")->children.front().set("script", step);
        std::vector<PropertyTree> &destinations = document.child("destinationConnectors")->children;
        destinations.resize(size_t(targets.size()), PropertyTree(destinations.front()));
        for (qsizetype at = 0; at < targets.size(); ++at) {
            PropertyTree &destination = destinations[size_t(at)];
            destination.set("metaDataId", QByteArray::number(at + 1));
            destination.set("name", "To " + targets[at]);
            destination.set("waitForPrevious", at == 1 ? "true" : "false");
            destination.set("properties/channelId", targets[at]);
            PropertyTree &settings = *destination.find("properties/destinationConnectorProperties");
            settings.set("queueEnabled", queues ? "true" : "false");
            settings.set("retryIntervalMillis", "3600000");
        }
        return authoring::readChannel(std::move(document)).value();
    }
};

} // namespace millrace::test
