// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"

namespace tst_message_budget {

using namespace millrace;
using namespace millrace::test;

namespace {

Response acceptAll(const OutgoingMessage &, std::stop_token)
{
    return PipelineHarness::sent();
}

// Verifies that `content` ends as ERROR at `connector`, and that the next message is sent.
void verifyRunsOut(PipelineHarness &h, const QByteArray &content, MetaDataId connector,
                   QStringView cause = u"messageMegabytes")
{
    QVERIFY(h.deploy());
    const MessageId first = h.process(content).messageId;
    const MessageId second = h.process("next").messageId;
    QVERIFY(h.waitForQueues());
    const Message failed = h.load(first), next = h.load(second);
    const ConnectorMessage *part = h.connectorMessage(failed, connector);
    QCOMPARE(part->status, MessageStatus::Error);
    QVERIFY2(part->processingError.contains(cause), qPrintable(part->processingError));
    QCOMPARE(h.connectorMessage(next, 1)->status, MessageStatus::Sent);
}

} // namespace

class TestMessageBudget : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void failedAllocationDoesNotBlockAQueue()
    {
        PipelineHarness h;
        const Send send = [](const OutgoingMessage &outgoing, std::stop_token) {
            if (outgoing.message->messageId == 1)
                throw std::bad_alloc();
            return PipelineHarness::sent();
        };
        h.addDestination(u"out"_s, send)
            .properties.set("destinationConnectorProperties/queueEnabled", "true");
        verifyRunsOut(h, "first", 1);
    }

    void templateIsNotSentAsLiteralText()
    {
        PipelineHarness h;
        h.addDestination(u"out"_s, acceptAll)
            .properties.set("template",
                            "${message.encodedData.replace('a', $message.encodedData)}");
        verifyRunsOut(h, QByteArray(30'000, 'a'), 1);
    }

    void repeatedTokens()
    {
        PipelineHarness h;
        ConnectorConfig &destination = h.addDestination(u"out"_s, acceptAll);
        destination.properties.set("destinationConnectorProperties/reattachAttachments", "true");
        destination.properties.set("template", QByteArray("${DICOMMESSAGE}").repeated(3000));
        verifyRunsOut(h, QByteArray(45'000, 'a'), 1);
    }

    void onlyBacktrackingExhaustsAnAttachmentPattern()
    {
        PipelineHarness h;
        h.config.attachmentHandler.type = u"Regex"_s;
        h.config.attachmentHandler.properties.insert(u"regex.pattern0"_s, u"Base64\\^(.*?)\\|"_s);
        h.config.attachmentHandler.properties.insert(u"regex.pattern1"_s, u"(x+x+)+\\1y"_s);
        h.addDestination(u"out"_s, acceptAll);
        // The second pattern is reached only if the first one passes.
        verifyRunsOut(h, "Base64^" + QByteArray(12'000'000, 'A') + '|' + QByteArray(64, 'x'), 0,
                      u"regex.pattern1");
    }

    void anAttachmentScriptThatRunsOutLeavesAnError()
    {
        for (const char *respondsAfterProcessing : {"true", "false"}) {
            PipelineHarness h;
            h.config.source.properties.set("sourceConnectorProperties/respondAfterProcessing",
                                           respondsAfterProcessing);
            h.config.attachmentHandler = {
                u"JavaScript"_s,
                {},
                {{u"javascript.script"_s,
                  u"if (message == 'throw') throw 'no'; var all = [];"
                  "while (message == 'large') all.push(new Uint8Array(1 << 26)); return message;"_s}}};
            h.addDestination(u"out"_s, acceptAll);
            verifyRunsOut(h, "large", 0, u"scriptMegabytes");
            QCOMPARE(h.load(1).connectorMessages.front().raw->data, "large");
            QCOMPARE(h.dispatch("throw").error().code, ErrorCode::Script);
        }
    }

    void manyAttachments()
    {
        PipelineHarness h;
        h.config.attachmentHandler.type = u"Regex"_s;
        h.config.attachmentHandler.properties.insert(u"regex.pattern"_s, u"a"_s);
        h.addDestination(u"out"_s, acceptAll);
        verifyRunsOut(h, QByteArray(100'000, 'a'), 0);
    }
};

MILLRACE_TEST(TestMessageBudget)

} // namespace tst_message_budget

#include "tst_message_budget.moc"
