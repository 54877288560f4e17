// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the router of scripts that run before a message is stored.
#include "engine/base/literals.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"

namespace tst_script_routing {

using namespace millrace;
using test::PipelineHarness;

class tst_ScriptRouting : public QObject
{
    Q_OBJECT

    std::unique_ptr<PipelineHarness> h;

private Q_SLOTS:
    void init()
    {
        h = std::make_unique<PipelineHarness>();
        h->route = [](const ChannelId &target, const RawMessage &raw) {
            if (target == u"silent")
                return std::optional<Response>();
            return std::optional(PipelineHarness::sent(
                raw.content + ' ' + QByteArray::number(raw.trail->permitLimit)));
        };
    }
    void cleanup() { h.reset(); }

    // The sender's permit must be known, or routing back to the channel would deadlock.
    void anAttachmentScriptRoutesWithItsPermit()
    {
        h->config.attachmentHandler = {
            u"JavaScript"_s,
            {},
            {{u"javascript.script"_s,
              u"return router.routeMessage('other', message).getMessage() + ' ' + router.routeMessage('silent', message);"_s}}};
        QVERIFY(h->deploy());
        QCOMPARE(h->process("m").connectorMessages.front().raw->data, "m 1 null");
    }

    void aBatchScriptRoutesWithoutAPermit()
    {
        DataTypeConfig &inbound = h->config.source.transformer.inbound;
        inbound.properties.set("batchProperties/splitType", "JavaScript");
        inbound.properties.set("batchProperties/batchScript",
                               "var line = reader.readLine(); return line === null ? null : "
                               "router.routeMessage('other', line).getMessage();");
        h->config.source.properties.set("sourceConnectorProperties/processBatch", "true");
        QVERIFY(h->deploy());
        RawMessage raw;
        raw.content = "m";
        const auto result = h->channel().dispatchPayload(raw, Channel::Admission::Normal);
        QVERIFY(result);
        QCOMPARE(h->load(result->messageId).connectorMessages.front().raw->data, "m 0");
    }

    void attachmentsAreStoredAsTheScriptLeavesThem()
    {
        h->config.attachmentHandler = {
            u"JavaScript"_s,
            {},
            {{u"javascript.script"_s,
              u"addAttachment('a', 'text/plain').setId('first'); "
              "mirth_attachments.add(new Attachment('second', 'b', null)); return message;"_s}}};
        QVERIFY(h->deploy());
        QStringList ids;
        const Message message = h->process("m");
        for (const auto &attachment : message.attachments)
            ids << attachment.id;
        ids.sort();
        QCOMPARE(ids.join(u' '), u"first second"_s);
    }
};

MILLRACE_TEST(tst_ScriptRouting)

} // namespace tst_script_routing

#include "tst_script_routing.moc"
