// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes what an OIE server answers and exports: messages, attachments, channels and libraries.
#include "engine/channel_xml/message_xml.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/oie_server/versions.h"
#include "tests/fuzz/fuzz_main.h"

#include <QBuffer>

#include <algorithm>

using namespace millrace;

namespace {

using fuzz::require;

// Maps are left out, because an export turns some of their values into text.
bool haveSameContent(const ConnectorMessage &first, const ConnectorMessage &second)
{
    const auto bytes = [](const std::optional<Content> &content) {
        return content ? std::optional(content->data) : std::nullopt;
    };
    return first.metaDataId == second.metaDataId && first.status == second.status
        && bytes(first.raw) == bytes(second.raw)
        && bytes(first.transformed) == bytes(second.transformed)
        && bytes(first.encoded) == bytes(second.encoded);
}

void tryMessage(const QByteArray &xml)
{
    const Result<MessageDocument> read = messageFromXml(xml);
    if (!read)
        return;
    require(read->message.connectorMessages.front().isSource());
    const Result<MessageDocument> again = messageFromXml(messageToXml(*read));
    require(again && again->message.messageId == read->message.messageId);
    require(std::ranges::equal(again->message.connectorMessages, read->message.connectorMessages,
                               haveSameContent));
    require(std::ranges::equal(again->attachments, read->attachments, {}, &Attachment::content,
                               &Attachment::content));
}

void tryMessageFile(const QByteArray &content)
{
    QBuffer file;
    file.setData(content);
    require(file.open(QIODevice::ReadOnly));
    if (isAtMessageList(file)) {
        for (const ListedMessage &listed : findListedMessages(file)) {
            require(listed.offset >= 0 && listed.size > 0
                    && listed.offset + listed.size <= content.size());
            tryMessage(content.sliced(listed.offset, listed.size));
        }
        return;
    }
    QByteArray joined;
    while (!file.atEnd()) {
        const QByteArray xml = readMessageLines(file.readLine(), file);
        tryMessage(xml);
        joined += xml;
    }
    require(joined == content);
}

void tryList(const PropertyTree &list)
{
    (void)attachmentsFromXml(list);
    (void)readConfigurationMap(list);
    oie::Inventory inventory;
    std::vector<CodeTemplateLibrary> libraries;
    for (const PropertyTree &item : list.children) {
        if (!oie::isStub(item))
            inventory.addChannel(item);
        else if (const Result<CodeTemplateLibrary> library = readCodeTemplateLibrary(item))
            libraries.push_back(*library);
    }
    inventory.addSharedCode(libraries, {});
    (void)inventory.sharedCodeOf(list.trimmed("channel/id"));
}

} // namespace

void millrace::fuzz::run(const QByteArray &input)
{
    tryMessageFile(input);
    if (const Result<PropertyTree> list = readXml(input))
        tryList(*list);
}
