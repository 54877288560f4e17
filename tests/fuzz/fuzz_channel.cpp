// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes the import of channel files and other exports of configuration.
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/xml_tree.h"
#include "tests/fuzz/fuzz_main.h"

void millrace::fuzz::run(const QByteArray &input)
{
    const Result<ImportFile> file = readChannels(input);
    if (!file)
        return;
    // Whatever is imported is stored in this form, and must be readable at the next start.
    for (const ChannelConfig &channel : file->channels)
        require(readXml(writeChannel(channel)).ok());
}
