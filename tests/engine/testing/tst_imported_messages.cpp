// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/message_xml.h"
#include "engine/oie_server/proof_report.h"
#include "engine/oie_server/versions.h"
#include "engine/testing/imported_results.h"
#include "tests/engine/testing/lab_workspace.h"
#include "tests/support/test_main.h"

namespace tst_imported_messages {

using namespace millrace;
using namespace millrace::test;

// Returns the messages that a channel has made of `inputs` elsewhere, an hour ago.
std::vector<MessageDocument> processElsewhere(const QByteArray &script,
                                              const QByteArrayList &inputs)
{
    LabWorkspace other;
    other.deploy(other.channel(script));
    std::vector<MessageDocument> documents;
    for (const QByteArray &input : inputs) {
        Message message = need(
            other.engine().messages().loadMessage(other.id, other.send(input)).result());
        message.receivedDate -= 3'600'000;
        documents.push_back({message, {}});
    }
    return documents;
}

JobOutcome importText(LabWorkspace &lab, const QByteArray &text)
{
    QFile file(lab.path("import"));
    if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size() || !file.flush())
        qFatal("cannot write");
    return need(lab.engine().messages().importMessages(lab.id, {file.fileName()}).result());
}

// The folder of the File Writer is that of each workspace.
HistoryCheckReport check(LabWorkspace &lab, const QByteArray &script)
{
    return need(
        lab.tests().checkHistory({{lab.channel(script)}, 100, {u"d1/settings/host"_s}}).result());
}

class tst_ImportedMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void replaysInOriginalOrderWithOriginalIds()
    {
        const QByteArray script = "$gc('n', ($gc('n') || 0) + 1); $c('n', $gc('n') + '/' + "
                                  "connectorMessage.getMessageId());";
        const auto all = processElsewhere(
            script, {LabWorkspace::message(1), LabWorkspace::message(2), LabWorkspace::message(3)});
        LabWorkspace lab;
        need(lab.engine().channels().saveChannel(lab.channel(script), Unconditional()).result());
        const QByteArray newest = messageToXml(all[2]) + messageToXml(all[1]);
        QCOMPARE(importText(lab, "<list>" + newest + "</list>").done, 2);
        QCOMPARE(need(lab.engine().messages().loadMessage(lab.id, 1).result()).importId,
                 std::optional<MessageId>(2));
        const JobOutcome again = importText(lab, newest + messageToXml(all[0]));
        QCOMPARE(again.done, 1);
        QCOMPARE(again.skipped, 2);
        const HistoryCheckReport report = check(lab, script);
        QCOMPARE(report.checked, 3);
        QCOMPARE(report.changed, 0);

        MessageDocument foreign = all[0];
        foreign.message.channelId = u"other"_s;
        QCOMPARE(importText(lab, messageToXml(foreign)).foreign, 1);
        QCOMPARE(importText(lab, "<list>" + messageToXml(all[0]).left(500)).failed, 1);
    }

    void exportsADateColumnOfAnyName()
    {
        MessageDocument document;
        ConnectorMessage &source = document.message.connectorMessages.emplace_back();
        source.metaData.insert(QChar(QChar::ByteOrderMark) + u"WHEN"_s, Value(DateValue{12345}));
        QVERIFY(messageToXml(document).contains("<time>12345</time>"));
    }

    void failuresAreNotThisEngines()
    {
        const QByteArray script = "if (msg['MSH']['MSH.10']['MSH.10.1'] == 'N1') throw 'no';";
        auto all = processElsewhere(script, {LabWorkspace::message(1), LabWorkspace::message(2)});
        all[1].message.connectorMessages[1].status = MessageStatus::Queued;
        LabWorkspace lab;
        need(lab.engine().channels().saveChannel(lab.channel(script), Unconditional()).result());
        QCOMPARE(importText(lab, messageToXml(all[0]) + messageToXml(all[1])).done, 2);
        QCOMPARE(check(lab, script).changed, 0);
        lab.deploy(lab.channel(script));
        QVERIFY(!QFile::exists(lab.path("out")));

        const MessageId own = lab.send(LabWorkspace::message(1));
        MessageQuery query;
        query.channelId = lab.id;
        query.outcomes = {MessageOutcome::Failed};
        QCOMPARE(need(lab.engine().messages().findMessages(query).result()).messages.size(), 3u);
        ReprocessRequest repair{{query}};
        repair.recipients = ReprocessRequest::Recipients::Undelivered;
        const ReprocessPlan plan =
            need(lab.engine().messages().planReprocess({repair}).result()).front();
        QCOMPARE(plan.messages, 1);
        QCOMPARE(plan.imported, 2);
        query.hasFailure = true;
        const MessagePage counted = need(lab.engine().messages().findMessages(query).result());
        QCOMPARE(counted.messages.size(), 1u);
        QCOMPARE(counted.messages.front().messageId, own);
    }

    void listInColumnGivesFirstItem()
    {
        LabWorkspace lab;
        const QByteArray column = "properties/metaDataColumns/metaDataColumn/";
        lab.deploy(lab.channel(
            "var n = msg['MSH']['MSH.10']['MSH.10.1'].toString();"
            "$c('t', n == 'N1' ? ['a', 'b'] : n == 'N2' ? Lists.list('c').append('d') : []);",
            {{column + "name", "T"}, {column + "type", "STRING"}, {column + "mappingName", "t"}}));
        QStringList values;
        for (const int number : {1, 2, 3}) {
            const Message message = need(
                lab.engine()
                    .messages()
                    .loadMessage(lab.id, lab.send(LabWorkspace::message(number)))
                    .result());
            values += message.connectorMessages.front().metaData.value(u"T"_s).toText();
        }
        QCOMPARE(values, QStringList({u"a"_s, u"c"_s, u"null"_s}));
    }

    void errorNamesMapKeyButNoOtherText()
    {
        const Message message = processElsewhere(
                                    "$c('k', 'hunter2'); $cfg('site').indexOf('hunter2');",
                                    {LabWorkspace::message(1)})
                                    .front()
                                    .message;
        const QString error = message.connectorMessages.front().processingError;
        QVERIFY2(error.contains(u"$c('k', '*******'); $cfg('site')"_s)
                     && !error.contains(u"hunter2"_s),
                 qPrintable(error));
    }

    void twoFailuresNeedNotBeTheSame()
    {
        const auto match = [](const QString &there, const QString &here) {
            ConnectorMessage imported;
            ConnectorMessage rerun;
            imported.processingError = there;
            rerun.processingError = u"Transformer error\nERROR MESSAGE: "_s + here;
            if (alignWithImported(imported, rerun) == ErrorComparison::Inconclusive)
                return u"unknown"_s;
            return imported.processingError == rerun.processingError ? u"same"_s : u"different"_s;
        };
        const QString typeError =
            u"Transformer error\nMirthJavascriptTransformerException: \nDETAILS:\tTypeError: a"_s;
        QCOMPARE(match(typeError, u"TypeError: b"_s), u"same"_s);
        QCOMPARE(match(typeError, u"ReferenceError: b"_s), u"different"_s);
        QCOMPARE(match(u"java.lang.OutOfMemoryError"_s, u"TypeError: b"_s), u"unknown"_s);

        HistoryCheckReport report;
        report.checked = report.uncomparedFailures = 1;
        QCOMPARE(verdictOn(report, {}).kind, ReplayVerdict::Kind::PartlyChecked);
    }

    void syncStateFollowsBothSides()
    {
        using enum SyncState;
        const oie::Versions converted{u"a"_s, u"A"_s};
        QCOMPARE(oie::syncState(converted, converted), Same);
        QCOMPARE(oie::syncState({u"b"_s, u"b"_s}, converted), Same);
        QCOMPARE(oie::syncState({u"b"_s, u"A"_s}, converted), ChangedHere);
        QCOMPARE(oie::syncState({u"a"_s, u"B"_s}, converted), ChangedThere);
        QCOMPARE(oie::syncState({u"b"_s, u"C"_s}, converted), ChangedBoth);
        QCOMPARE(oie::syncState(converted, {}), ChangedBoth);
        QCOMPARE(oie::syncState({{}, u"A"_s}, converted), OnlyThere);
        QCOMPARE(oie::withPart(Same, OnlyHere), ChangedHere);
        QCOMPARE(oie::withPart(ChangedHere, ChangedThere), ChangedBoth);
    }

    void reportKeepsOnlyFieldNamesOfTheChannel()
    {
        HistoryCheckReport report;
        for (const char *field : {"OBX[*]-5.1", "patients.Smithers.id", "d2/channelMap/4711",
                                  "source/encoded/line 3", "codes.E11.9"})
            report.differences.push_back({QString::fromLatin1(field)});
        oie::removePatientData(report, "tmp.patients[name].id = tmp.codes[code];");
        QStringList names;
        for (const HistoryDifference &difference : report.differences)
            names += difference.field;
        QCOMPARE(names.join(u' '),
                 u"OBX[*]-5.1 patients.….id d2/channelMap/… source/encoded/line 3 codes.…"_s);
    }
};

MILLRACE_TEST(tst_ImportedMessages)

} // namespace tst_imported_messages

#include "tst_imported_messages.moc"
