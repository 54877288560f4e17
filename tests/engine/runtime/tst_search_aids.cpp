// SPDX-License-Identifier: GPL-3.0-or-later
// Tests completions and facets on stored messages. Each count is compared with what the search
// itself finds for the condition.
#include "engine/api/monitor_service.h"
#include "engine/model/matching/condition_text.h"
#include "engine/model/matching/message_filter.h"
#include "engine/runtime/search_aids/completions.h"
#include "engine/runtime/search_aids/facets.h"
#include "engine/services/engine.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"

namespace tst_search_aids {

using namespace millrace;
using namespace millrace::test;
using namespace std::chrono_literals;

namespace {

using Lines = QByteArrayList;
using Completions = std::vector<SearchCompletion>;

// What a destination did with a message. Without `sent`, it has filtered it.
struct Delivery
{
    QByteArray sent = {};
    QByteArray response = {};
    QString error = {};
    Diagnostics warnings = {};
};

QByteArray labResult(const QByteArray &facility, const QByteArray &patient, const QByteArray &rest)
{
    return R"(MSH|^~\&|LAB|)" + facility + "|EHR|H|20260302|topsecret|ORU^R01|1|P|2.5\rPID|1||"
        + patient + "\rPV1|1|I|7W^12\r" + rest;
}

QByteArray claim(const QByteArray &name, const QByteArray &doctor)
{
    return "ISA*00*          *00*          *ZZ*CLINIC         *ZZ*PAYER          *260302*0930*^*"
           "00501*000000001*0*P*:~ST*837*0001~NM1*IL*1*"
        + name + "*ANN~NM1*82*1*" + doctor + "*BOB~CLM*A1*120~SV1*HC:99213*120~SE*6*0001~";
}

Lines conditionsOf(const Completions &completions)
{
    Lines lines;
    for (const SearchCompletion &each : completions)
        lines += u"%1: %2"_s.arg(each.condition, QString::number(each.messages)).toUtf8();
    return lines;
}

QString countsOf(const Facet &facet)
{
    QStringList counts;
    for (const FacetCount &each : facet.counts)
        counts += u"%1 %2%3"_s.arg(each.value).arg(each.messages).arg(each.isPartial ? u"+" : u"");
    return counts.join(u", "_s);
}

} // namespace

class TestSearchAids : public QObject
{
    Q_OBJECT

    void store(const QByteArray &raw, const std::vector<Delivery> &deliveries = {})
    {
        using enum MessageStatus;
        const MessageId id = ++m_lastId;
        WriteBatch batch(channelA, StorageSettings::forMode(StorageMode::Development));
        ConnectorMessage source = connectorMessage(id, 0);
        source.status = Transformed;
        batch.insertMessage(id, someTime);
        batch.insertConnectorMessage(source);
        batch.storeContent(source, ContentType::Raw, raw,
                           m_channel->source.transformer.inbound.name);

        MetaDataId connector = 0;
        for (const Delivery &delivery : deliveries) {
            ConnectorMessage row = connectorMessage(id, ++connector);
            row.status = delivery.sent.isEmpty() ? Filtered
                : delivery.error.isEmpty()       ? Sent
                                                 : Error;
            row.processingError = delivery.error;
            row.warnings = delivery.warnings;
            batch.insertConnectorMessage(row);
            batch.storeErrors(row);
            batch.storeWarnings(row);
            if (delivery.sent.isEmpty())
                continue;
            const QByteArray escaped = QString::fromUtf8(delivery.sent).toHtmlEscaped().toUtf8();
            batch.storeContent(row, ContentType::Sent,
                               "<TcpProperties><template>"
                                   + QByteArray(escaped).replace('\r', "&#xd;")
                                   + "</template></TcpProperties>");
            Response response;
            response.message = delivery.response;
            batch.storeContent(row, ContentType::Response, response.toStored());
        }
        batch.markProcessed(id);
        m_lastWrite = m_store->submit(std::move(batch), Durability::Relaxed);
    }

    void storeLabResults()
    {
        const auto add = [this](const QByteArray &facility, const QByteArray &patient,
                                const QByteArray &virus, const QByteArray &flu,
                                const QString &error) {
            const QByteArray raw = labResult(facility, patient,
                                             "OBX|1|CWE|94500-6^SARS-CoV-2||1^" + virus
                                                 + "\rOBX|2|CWE|92142-9^Influenza A||2^" + flu);
            const QByteArray nack = "MSH|^~\\&|EHR|H|LAB|NORTH|||ACK|9|P|2.5\rMSA|AE|1|Bad ward";
            const Delivery ofHealth{QByteArray(raw).replace("7W", "UNKNOWN")};
            store(raw,
                  {{raw, error.isEmpty() ? QByteArray() : nack, error},
                   virus.toLower() == "detected" ? ofHealth : Delivery()});
        };
        add("NORTH", "4711||Sampleson^Robin", "Detected", "Not detected", {});
        add("north", "4711||Wedded^Robin", "DETECTED", "Detected", u"Connection refused"_s);
        add("NORTH^1.2^ISO", "0815||Fixture^Jamie", "Not detected", "Undetected", {});
        add("SOUTH", "0815||Fixture^Jamie", "Not detected", "Not detected", {});
        add("", "99||Müller^Zoe", "Not detected", "Not detected", u"Connection refused"_s);
    }

    search_aids::Context context()
    {
        if (m_lastWrite)
            need(m_store->wait(*std::exchange(m_lastWrite, {})));
        const auto channel = [this](const ChannelId &id) {
            return id == channelA ? m_channel : nullptr;
        };
        return {*m_reader, channel, m_stop.get_token(), m_limits};
    }

    std::vector<MessageQuery> queries(const QString &line)
    {
        return need(channelQueries(line, {*m_channel}));
    }

    qint64 found(const QString &line)
    {
        MessageQuery query = queries(line).at(0);
        query.limit = 10'000;
        return std::ssize(need(context().reader.findIds(query)));
    }

    // Also compares each count with the search.
    Completions complete(const QString &typed, const QString &line = {}, const QString &field = {})
    {
        const SearchCompletions result = need(
            search_aids::complete(context(), {queries(line), typed, field}));
        for (const SearchCompletion &each : result.completions) {
            const bool isField = each.kind == SearchCompletion::Kind::Field;
            const QString condition = each.condition + (isField ? u" is not empty"_s : QString());
            const qint64 matches = found(line + u' ' + condition);
            const bool isBound = each.isPartial || isField;
            if (isBound ? each.messages > matches : each.messages != matches) {
                QTest::qFail(qPrintable(u"%1 finds %2, not %3"_s.arg(condition).arg(matches).arg(
                                 each.messages)),
                             __FILE__, __LINE__);
            }
        }
        return result.completions;
    }

    Lines offered(const QString &typed, const QString &line = {}, const QString &field = {})
    {
        return conditionsOf(complete(typed, line, field));
    }

    // Also compares each count with the search.
    SearchFacets facets(const QString &line, const Lines &fields)
    {
        FacetRequest request{queries(line), queries(line)};
        for (const QByteArray &field : fields)
            request.fields.push_back({QString::fromUtf8(field), queries(line)});
        const SearchFacets result = need(search_aids::countFacets(context(), request));

        const auto compare = [&](const QString &subject, const Facet &facet) {
            for (const FacetCount &each : facet.counts) {
                const QString condition = subject + u" is "_s
                    + (each.value.isEmpty() ? u"empty"_s : quotedConstant(each.value));
                const qint64 matches = found(line + u' ' + condition);
                QVERIFY2(each.isPartial ? each.messages <= matches : each.messages == matches,
                         qPrintable(u"%1 finds %2"_s.arg(condition).arg(matches)));
            }
        };
        compare(u"outcome"_s, result.outcomes);
        if (queries(line).at(0).connectors.empty())
            compare(u"connector"_s, result.destinations);
        for (qsizetype at = 0; at < fields.size(); ++at)
            compare(QString::fromUtf8(fields[at]), result.fields.at(size_t(at)));
        return result;
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }

    void init()
    {
        NEW_DATABASE(m_databases);
        m_store = need(SqlMessageStore::open(m_databases.options()));
        need(m_store->openChannel(channelA, {}));
        m_reader = m_store->openReader();
        m_lastId = 0;
        m_stop = {};
        m_limits = {.completionTime = 1h, .facetTime = 1h, .patience = 1h};

        m_channel = std::make_shared<ChannelConfig>();
        m_channel->id = channelA;
        for (const QString &name : {u"EHR"_s, u"Public health"_s, u"Archive"_s}) {
            ConnectorConfig &destination = m_channel->destinations.emplace_back();
            destination.name = name;
            destination.metaDataId = int(m_channel->destinations.size());
        }
    }

    void cleanup()
    {
        m_lastWrite.reset();
        m_reader.reset();
        m_store.reset();
    }

    void completesHl7()
    {
        storeLabResults();
        const Completions results = complete(u"detected"_s);
        QCOMPARE(conditionsOf(results),
                 (Lines{R"(OBX-5.2 is "DETECTED" where OBX-3 is "94500-6": 2)",
                        R"(OBX-5.2 is "Detected" where OBX-3 is "92142-9": 1)",
                        R"(OBX-5.2 is "Not detected" where OBX-3 is "94500-6": 3)",
                        R"(OBX-5.2 is "Not detected" where OBX-3 is "92142-9": 3)",
                        R"(OBX-5.2 is "Undetected" where OBX-3 is "92142-9": 1)"}));
        QCOMPARE(results[0].meaning, u"SARS-CoV-2"_s);
        QCOMPARE(results[0].place, u"OBX-5.2 where OBX-3 is 94500-6"_s);
        QCOMPARE(results[0].field, u"OBX-5.2"_s);
        QVERIFY(std::ranges::none_of(results, &SearchCompletion::isPartial));

        const Completions wards = complete(u"unkn"_s);
        QCOMPARE(conditionsOf(wards).value(0), R"(sent[Public health]:PV1-3.1 is "UNKNOWN": 2)");
        QCOMPARE(wards[0].place, u"PV1-3.1 as sent to Public health"_s);
        QCOMPARE(offered(u"bad wa"_s), Lines{R"(response[EHR]:MSA-3 is "Bad ward": 2)"});
        QCOMPARE(offered(u"7w"_s), Lines{R"(PV1-3.1 is "7W": 5)"});
        QCOMPARE(offered(u"7w"_s, u"outcome:failed"_s), Lines{R"(PV1-3.1 is "7W": 2)"});
        QCOMPARE(offered(u"7w"_s, uR"(connector:"Public health" status:S)"_s),
                 Lines{R"(PV1-3.1 is "7W": 2)"});

        QCOMPARE(offered(u"influenza contains det"_s),
                 Lines{R"(OBX-5 contains "det" where OBX-3.2 is "Influenza A": 5)"});
        QCOMPARE(offered(u"sending facility is south"_s).value(0), R"(MSH-4 is "south": 1)");
        QVERIFY(offered({}, {}, u"MSH-4"_s).contains("MSH-4 is empty: 1"));

        QCOMPARE(offered(u"topsecret"_s), Lines());
        QCOMPARE(offered({}, {}, u"MSH-8"_s), Lines());
        QCOMPARE(offered(u"sou"_s, {}, u"MSH-4"_s), Lines{R"(MSH-4 is "SOUTH": 1)"});
        QCOMPARE(offered({}, {}, u"sent:PV1-3.1"_s),
                 (Lines{R"(sent:PV1-3.1 is "7W": 5)", R"(sent:PV1-3.1 is "UNKNOWN": 2)"}));
    }

    void findsFieldsAndSubjects()
    {
        storeLabResults();
        const Completions facilities = complete(u"send facil"_s);
        QCOMPARE(conditionsOf(facilities), Lines{"MSH-4: 4"});
        QCOMPARE(facilities[0].text, u"Sending Facility"_s);
        QCOMPARE(offered(u"PV1-"_s), (Lines{"PV1-1: 5", "PV1-2: 5", "PV1-3: 5"}));
        QCOMPARE(offered(u"pv1.3"_s), (Lines{"PV1-3: 5", "PV1-3.1: 5", "PV1-3.2: 5"}));
        QCOMPARE(offered(u"family"_s).value(0), "PID-5.1: 5");
        QCOMPARE(offered(u"attending"_s), Lines{"PV1-7: 0"});
        QCOMPARE(offered(u"acknowledgment code"_s).value(0), "response[EHR]:MSA-1: 2");
        QCOMPARE(offered(u"send facil"_s, u"nothing"_s), Lines{"MSH-4: 0"});

        QCOMPARE(offered(u"fail"_s).value(0), R"(outcome is "failed": 2)");
        QCOMPARE(offered(u"public"_s).value(0), R"(connector is "Public health": 5)");
        QCOMPARE(offered(u"robin sampl"_s), Lines{R"(patient is "4711": 2)"});
        QCOMPARE(offered(u"muller"_s), Lines{R"(patient is "99": 1)"});
        const Completions reasons = complete(u"refus"_s);
        QCOMPARE(reasons.size(), 1U);
        QCOMPARE(reasons[0].text, u"Connection refused"_s);
        QCOMPARE(reasons[0].messages, 2);

        const Lines start = offered({});
        QCOMPARE(start.value(0), R"(outcome is "failed": 2)");
        QVERIFY(start.contains(conditionsOf(reasons).first()));
        QVERIFY(start.contains(R"(MSH-9.2 is "R01": 5)"));

        store("text", {{.sent = "text", .warnings = {diagnostic("unclosed-quote"_code)}}});
        const Completions warnings = complete(u"quot"_s);
        QCOMPARE(warnings.size(), 1U);
        QCOMPARE(warnings[0].kind, SearchCompletion::Kind::Reason);
    }

    void completesOtherFormats()
    {
        store(claim("LEE", "KIM"));
        store(claim("KIM", "LEE"));
        store(claim("Kim", "ROE"));
        const Lines names = offered(u"kim"_s);
        QVERIFY(names.contains(R"(NM1-3 is "Kim" where NM1-1 is "IL": 2)"));
        QVERIFY(names.contains(R"(NM1-3 is "KIM" where NM1-1 is "82": 1)"));
        QCOMPARE(offered(u"9921"_s), Lines{R"(SV1-1.2 is "99213": 3)"});
        QCOMPARE(offered(u"CLM-"_s), (Lines{"CLM-1: 3", "CLM-2: 3"}));
        QCOMPARE(offered(u"CLM01"_s), Lines{"CLM-1: 3"});

        store(R"({"status":"cancelled","password":"cancel1","part":[{"first name":"Cancellor"}]})");
        store(R"({"status":"Cancelled","dose":1.50,"note":null})");
        store(R"({"code":{"coding":[{"code":"K","display":"Potassium"}]},"valueString":"high"})");
        QCOMPARE(offered(u"stat"_s).value(0), "$.status: 2");
        QCOMPARE(
            offered(u"cancel"_s),
            (Lines{R"($.status is "Cancelled": 2)", R"($.part["first name"] is "Cancellor": 1)"}));
        QCOMPARE(offered(u"1.5"_s), Lines{R"($.dose is "1.50": 1)"});
        const Completions results = complete(u"high"_s);
        QCOMPARE(conditionsOf(results),
                 Lines{R"($.valueString is "high" where $.code.coding.code is "K": 1)"});
        QCOMPARE(results[0].meaning, u"Potassium"_s);

        store(R"(<Visit><birthDate value="1944"/><ward> Cardiology </ward></Visit>)");
        QCOMPARE(offered(u"cardio"_s), Lines{R"(/Visit/ward is "Cardiology": 1)"});
        QCOMPARE(offered(u"birth date"_s), Lines{"/Visit/birthDate/@value: 1"});

        m_channel->source.transformer.inbound.name = u"DELIMITED"_s;
        store("MRN,Insurer\n1,Acme\n2,Other\n");
        QCOMPARE(offered(u"insur"_s), Lines{"//row/column2: 1"});
        const Completions cells = complete(u"acm"_s);
        QCOMPARE(conditionsOf(cells), Lines{R"(//row/column2 is "Acme": 1)"});
        QCOMPARE(cells[0].meaning, u"Insurer"_s);
    }

    void quotesAnyValue()
    {
        m_channel->source.transformer.inbound.name = u"DELIMITED"_s;
        const Lines values{
            R"(zq "a", 'b')",    "zq*",        "zq*x",      "ZQ*X",  "zq A & B", R"(zq\n)",
            "zq where x or (y)", "zq %1 ${v}", "zq Müller", "zq <ü>"};
        for (const QByteArray &text : values) {
            const auto with = [&text](const char *from, const char *to, const char *nextFrom,
                                      const char *nextTo) {
                return QByteArray(text).replace(from, to).replace(nextFrom, nextTo);
            };
            store(labResult("N", "1", "NTE|1||" + with("\\", "\\E\\", "&", "\\T\\") + "\rNTE|2"));
            store("{\"a\":\"" + with("\\", "\\\\", "\"", "\\\"") + "\"}");
            store("<a><b>" + QString::fromUtf8(text).toHtmlEscaped().toUtf8() + "</b></a>");
            store('"' + QByteArray(text).replace('"', "\"\"") + "\",1\n");
            store(claim(QByteArray(text).replace('*', '+'), "ROE"));
        }

        for (const QByteArray &text : values) {
            const QString value = QString::fromUtf8(text);
            const auto isExact = [&value](const SearchCompletion &each) {
                return each.text.compare(value, Qt::CaseInsensitive) == 0 && !each.isPartial;
            };
            const Completions completions = complete(value);
            QVERIFY2(std::ranges::count_if(completions, isExact) == (value.contains(u'*') ? 4 : 5),
                     conditionsOf(completions).join('\n').constData());
        }
        const Lines fields{"NTE-3", "$.a", "/a/b", "//row/column1"};
        const SearchFacets withoutX12 = facets(u"-PAYER"_s, fields); // It would be read as CSV.
        for (const Facet &facet : withoutX12.fields)
            QCOMPARE(facet.counts.size(), size_t(values.size())); // Two differ only in case.
    }

    void countsFacets()
    {
        storeLabResults();
        store(R"({"of":"another format"})");
        const SearchFacets all = facets(
            {}, {"MSH-4", "sent[Public health]:PV1-3.1", "MSA-1", "all:PV1-3", "PV1-7", "OBX-5.2"});
        QCOMPARE(countsOf(all.outcomes),
                 u"failed 2, waiting 0, unconfirmed 0, resolved 0, simulated 0, delivered 3, "
                 "filtered 1"_s);
        // A destination that a failure may have kept the message from counts too.
        QCOMPARE(countsOf(all.destinations), u"EHR 5, Public health 5, Archive 2"_s);
        QCOMPARE(countsOf(all.fields[0]), u"NORTH 3, NORTH^1.2^ISO 1, SOUTH 1,  1"_s);
        QCOMPARE(countsOf(all.fields[1]), u"UNKNOWN 2,  0"_s);
        QCOMPARE(countsOf(all.fields[4]), u" 5"_s);

        facets(u"UNKNOWN"_s, {"MSH-4"});
        facets(uR"(PID-3 is "4711")"_s, {"MSH-4"});
        facets(uR"(sent:PV1-3 is not "7W" MSH-4 is "NORTH")"_s, {"MSH-4"});
        facets(u"status:F"_s, {"sent:PV1-3"});
        facets(uR"(connector:"Public health")"_s, {"sent:PV1-3", "MSH-4"});
    }

    void looksBeyondTheNewestMessages()
    {
        const QByteArray rare = labResult("Quixotic", "1", {});
        store(rare, {{rare, {}, u"Connection refused"_s}});
        const QByteArray usual = labResult("NORTH", "2", {});
        for (int count = 0; count < 300; ++count)
            store(usual, {{usual}});

        m_limits = {.completionTime = 0ms, .facetTime = 0ms, .patience = 1h};
        QCOMPARE(offered(u"quix"_s), Lines{R"(MSH-4 is "Quixotic": 1)"});
        QCOMPARE(offered(u"quix"_s, {}, u"MSH-4"_s), Lines{R"(MSH-4 is "Quixotic": 1)"});
        QVERIFY(complete(u"north"_s).at(0).isPartial);

        const SearchFacets newest = facets({}, {"MSH-4"});
        QVERIFY(newest.outcomes.isPartial && newest.fields[0].isPartial);
        QVERIFY(countsOf(newest.outcomes).startsWith(u"failed 1, waiting 0, unconfirmed 0+"));
        QCOMPARE(countsOf(newest.destinations), u"EHR 301, Public health 1, Archive 1"_s);

        m_limits = {.facetTime = 1h, .messages = 1};
        const SearchFacets filled = facets(u"PID-3 is not empty"_s, {"MSH-4"});
        QVERIFY(countsOf(filled.outcomes).startsWith(u"failed 1, waiting 0, unconfirmed 0+"));
        QVERIFY(filled.destinations.isPartial && filled.fields[0].isPartial);

        m_stop.request_stop();
        QCOMPARE(search_aids::complete(context(), {queries({}), u"a"_s}).error().code,
                 ErrorCode::Stopped);
    }

    void recordsOneEventForManyKeys()
    {
        const QTemporaryDir folder;
        EngineOptions options;
        options.dataDir = folder.filePath(u"data"_s);
        const auto engine = need(Engine::open(options));
        const std::vector all{everythingOf(channelA)};
        for (const char *typed : {"s", "sm", "smith"}) {
            need(engine->messages().completeSearch({all, QString::fromLatin1(typed)}).result());
            need(engine->messages().searchFacets({all, all, {{u"PID-5"_s, all}}}).result());
        }

        engine->flushEvents();
        Lines names;
        for (const ServerEvent &event :
             need(engine->monitor().serverEvents({.text = channelA}).result()))
            names += event.name.toUtf8();
        QCOMPARE(names, (Lines{"View search completions", "View facets"}));
    }

private:
    TestDatabases m_databases;
    std::unique_ptr<SqlMessageStore> m_store;
    std::unique_ptr<MessageReader> m_reader;
    std::shared_ptr<ChannelConfig> m_channel;
    std::optional<CommitTicket> m_lastWrite;
    MessageId m_lastId = 0;
    std::stop_source m_stop;
    search_aids::Limits m_limits;
};

MILLRACE_TEST(TestSearchAids)

} // namespace tst_search_aids

#include "tst_search_aids.moc"
