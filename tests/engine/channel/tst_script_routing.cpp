// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the router of scripts that run before a message is stored, and how its failures show.
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/warnings/message_warnings.h"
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

    void aFailureLeavesAWarningAndALogEntry_data()
    {
        QTest::addColumn<QString>("place");
        QTest::addColumn<int>("connector");
        for (const char *place : {"attachment", "preprocessor", "source", "postprocessor"})
            QTest::newRow(place) << QString::fromLatin1(place) << 0;
        for (const char *place : {"destination", "response"})
            QTest::newRow(place) << QString::fromLatin1(place) << 1;
    }

    void aFailureLeavesAWarningAndALogEntry()
    {
        QFETCH(QString, place);
        QFETCH(int, connector);
        const QByteArray call = "$g('said', router.routeMessage('Lab', 'm').getStatusMessage());";
        const QString returning = QString::fromLatin1(call + "return message;");
        ConnectorConfig &destination = h->addDestination(
            u"out"_s, [](const auto &, std::stop_token) { return PipelineHarness::sent("reply"); });
        if (place == u"attachment")
            h->config.attachmentHandler = {
                u"JavaScript"_s, {}, {{u"javascript.script"_s, returning}}};
        else if (place == u"preprocessor")
            h->config.scripts.preprocessing = returning;
        else if (place == u"postprocessor")
            h->config.scripts.postprocessing = QString::fromLatin1(call);
        else
            (place == u"source"            ? h->config.source.transformer
                 : place == u"destination" ? destination.transformer
                                           : *destination.responseTransformer)
                .steps = {PipelineHarness::script(call)};
        QVERIFY(h->deploy());
        QCOMPARE(textsOf(h->connectorMessage(h->process("m"), connector)->warnings), QStringList());

        h->route = [](const ChannelId &, const RawMessage &) -> Result<std::optional<Response>> {
            return Error{ErrorCode::Stopped, u"Channel \"Lab\" is stopped"_s};
        };
        const qint64 before = Log::after(0).empty() ? 0 : Log::after(0).back().number;
        const Message message = h->process("m");
        const QString text =
            u"router could not send a message to \"Lab\": Channel \"Lab\" is stopped"_s;
        QCOMPARE(textsOf(h->connectorMessage(message, connector)->warnings),
                 {u"Script: "_s + text});
        QCOMPARE(h->connectorMessage(message, 1)->status, MessageStatus::Sent);
        QCOMPARE(h->globalMap().get(u"said"_s).toText(), text);
        QVERIFY(std::ranges::any_of(Log::after(before), [&text](const LogEntry &entry) {
            return entry.level == LogLevel::Error && entry.text.startsWith(text);
        }));
    }

    void aWarningOutlastsTheRemovalOfContent()
    {
        for (const int journalAfterMessages : {0, 100}) {
            PipelineHarness removing({}, {}, journalAfterMessages);
            removing.route = [](const auto &, const auto &) -> Result<std::optional<Response>> {
                return Error{ErrorCode::Stopped, u"stopped"_s};
            };
            removing.config.removeContentOnCompletion = true;
            removing.config.source.transformer.steps = {
                PipelineHarness::script("router.routeMessage('Lab', msg).getStatus();")};
            QVERIFY(removing.deploy());
            const ConnectorMessage source = removing.process("m").connectorMessages.front();
            QVERIFY(!source.raw);
            QCOMPARE(source.warnings.size(), 1);
        }
    }

    void aWarningQuotesNoMessageData()
    {
        h->route = [](const ChannelId &id, const RawMessage &) -> Result<std::optional<Response>> {
            return Error{ErrorCode::NotFound, u"There is no channel "_s + id};
        };
        h->config.source.transformer.steps = {
            PipelineHarness::script("router.routeMessage(msg, 'Lab');")};
        QVERIFY(h->deploy());
        QCOMPARE(
            textsOf(h->process("PID|1||DOE^JANE").connectorMessages.front().warnings),
            {u"Script: router could not send a message to its target: There is no such channel"_s});
    }

    void onlyRealFailuresOfFilesAreWarnings()
    {
        const QTemporaryDir folder;
        h->config.source.transformer.steps = {PipelineHarness::script(
            "var File = java.io.File, folder = new File(msg), missing = new File(folder, "
            "'missing');"
            "$c('r', [folder.mkdir(), missing.delete(), missing.renameTo(folder)].join());")};
        QVERIFY(h->deploy());
        const ConnectorMessage source =
            h->process(folder.path().toUtf8()).connectorMessages.front();
        QCOMPARE(source.channelMap.value(u"r"_s).toText(), u"false,false,false"_s);
        QCOMPARE(textsOf(source.warnings),
                 {u"Script: File.renameTo() failed: No such file or directory"_s});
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

    void anAttachmentOfJoinedBase64IsDecoded()
    {
        h->config.source.transformer.steps = {
            PipelineHarness::script("var id = addAttachment(msg, 'text/plain').getId();"
                                    "$c('r', getAttachment(id, true).getContentString());")};
        QVERIFY(h->deploy());
        const ConnectorMessage source = h->process("QQ==Qj8_").connectorMessages.front();
        QCOMPARE(source.channelMap.value(u"r"_s).toText(), u"AB??"_s);
    }

    void aRoundedNumberWarnsIfItLeavesTheScript()
    {
        h->config.source.transformer.steps = {PipelineHarness::script(
            "var o = JSON.parse(msg); $c('v', o[o.map]); if (o.msg) msg = String(o.n);")};
        QVERIFY(h->deploy());
        const auto warnings = [this](const QByteArray &members) {
            const Message message = h->process("{\"n\":9007199254740993," + members + '}');
            return textsOf(message.connectorMessages.front().warnings)
                .filter(u"JSON number"_s)
                .size();
        };
        QCOMPARE(warnings(R"("map":"n")"), 1);
        QCOMPARE(warnings(R"("map":"map","msg":true)"), 1);
        QCOMPARE(warnings(R"("map":"map")"), 0);
    }

    void replacedCharactersAreAWarning()
    {
        h->config.source.transformer.steps = {
            PipelineHarness::script("new java.lang.String(String(msg)).getBytes('ISO-8859-1');")};
        QVERIFY(h->deploy());
        QCOMPARE(textsOf(h->process("é?").connectorMessages.front().warnings), QStringList());
        QCOMPARE(textsOf(h->process("€").connectorMessages.front().warnings),
                 {u"Script: Characters were encoded in ISO-8859-1, which lacks them."_s});
    }

    void anUnsetVariableInAnAcknowledgmentIsAWarning()
    {
        for (const char *respondsAfterProcessing : {"true", "false"}) {
            PipelineHarness hl7;
            TransformerConfig &transformer = hl7.config.source.transformer;
            transformer.inbound.name = transformer.outbound.name = u"HL7V2"_s;
            transformer.inbound.properties.set("responseGenerationProperties/successfulACKMessage",
                                               "${channelName} $5 ${nope}");
            PropertyTree &source = hl7.config.source.properties;
            source.set("sourceConnectorProperties/responseVariable",
                       "Auto-generate (Before processing)");
            source.set("sourceConnectorProperties/respondAfterProcessing", respondsAfterProcessing);
            QVERIFY(hl7.deploy());
            QVERIFY(hl7.dispatch("MSH|^~\\&|A|B|C|D|||ADT^A01|1|P|2.5\r"));
            QVERIFY(hl7.waitForQueues());
            QVERIFY(hl7.load(1).connectorMessages.front().warnings.value(0).is(
                "unset-reply-variable"_code));
            QCOMPARE(textsOf(hl7.load(1).connectorMessages.front().warnings),
                     {u"${nope} has no value and was left as text in the reply."_s});
        }
    }

    void aFailureInABatchScriptIsAWarningOfItsMessage()
    {
        h->route = [](const auto &, const auto &) -> Result<std::optional<Response>> {
            return Error{ErrorCode::Stopped, u"stopped"_s};
        };
        DataTypeConfig &inbound = h->config.source.transformer.inbound;
        inbound.properties.set("batchProperties/splitType", "JavaScript");
        inbound.properties.set("batchProperties/batchScript",
                               "var line = reader.readLine(); if (line === null || line == 'b') "
                               "router.routeMessage('Lab', 'm'); return line;");
        h->config.source.properties.set("sourceConnectorProperties/processBatch", "true");
        QVERIFY(h->deploy());
        RawMessage raw;
        raw.content = "a\nb\nc\nd";
        raw.sourceMap.insert(u"millrace_inputWarnings"_s, u"Forged"_s);
        QVERIFY(h->channel().dispatchPayload(raw, Channel::Admission::Normal));
        for (MessageId id = 1; id <= 4; ++id) {
            const ConnectorMessage source = h->load(id).connectorMessages.front();
            QCOMPARE(source.warnings.size(), id % 2 == 0 ? 1 : 0);
        }
    }
};

MILLRACE_TEST(tst_ScriptRouting)

} // namespace tst_script_routing

#include "tst_script_routing.moc"
