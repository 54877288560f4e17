// SPDX-License-Identifier: GPL-3.0-or-later
// Tests inputs that expand or take superlinear time. tests/fuzz/seeds.py has more.
#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/datatype/dicom/dicom_deflate.h"
#include "tests/engine/datatype/batch_fixture.h"
#include "tests/support/dicom_samples.h"
#include "tests/support/test_main.h"

namespace tst_data_type_budget {

using namespace millrace;
using namespace millrace::test;

namespace {

const BudgetLimits small{.memoryBytes = 1 << 20};
const QByteArray longName(4000, 'Z');

std::unique_ptr<DataType> typeNamed(const QString &name)
{
    return DataTypeRegistry().create(name, {}).value();
}

QString failureOf(const std::function<void()> &work, const BudgetLimits &limits = small,
                  const std::stop_token &stop = {})
{
    const Result<void> done = withinBudget(limits, 0, stop, work);
    return done ? QString() : done.error().message;
}

QByteArrayList splitXml(const QByteArray &query, const QByteArray &xml, qint64 maxBytes = 0)
{
    MemorySource source(xml);
    return split(
        *formatOf(u"XML"_s,
                  {{"batchProperties/splitType", "XPath_Query"}, {"batchProperties/query", query}}),
        source, BatchOrigin::Payload, maxBytes);
}

} // namespace

class TestDataTypeBudget : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void expansionRunsOut_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QByteArray>("input");
        const auto row = [](const char *name, const QString &type, const QByteArray &input) {
            QTest::newRow(name) << type << input;
        };
        const QByteArray gaps = "<r>" + QByteArray("<A><A.9999/></A>").repeated(500) + "</r>";
        row("HL7 segment name", u"HL7V2"_s, longName + QByteArray("|a").repeated(500));
        row("HL7 skipped fields", u"HL7V2"_s, gaps);
        row("EDI segment name", u"EDI/X12"_s, longName + QByteArray("*a").repeated(500));
        row("EDI skipped elements", u"EDI/X12"_s, gaps);
        row("columns", u"DELIMITED"_s, QByteArray(100'000, ','));
        row("NCPDP groups", u"NCPDP"_s,
            QByteArray(56, '1') + '\x1e' + QByteArray(50'000, '\x1d') + "AM01");
        row("deflated DICOM", u"DICOM"_s,
            dicomFile(DicomUid::deflated, deflateDicom(QByteArray(3 << 20, '\0'))).toBase64());
    }

    void expansionRunsOut()
    {
        QFETCH(QString, type);
        QFETCH(QByteArray, input);
        const auto converter = typeNamed(type);
        const QString failure = failureOf([&] {
            (void)(input.startsWith('<') ? converter->deserialize(input)
                                         : converter->serialize(input))
                .ok();
        });
        QVERIFY2(failure.contains(u"(messageMegabytes) of 1 MB"), qPrintable(failure));
    }

    void conversionObeysStopTimeAndDepth()
    {
        const auto type = typeNamed(u"HL7V2"_s);
        const QByteArray xml = "<r>" + QByteArray("<A/>").repeated(50'000) + "</r>";
        const auto convert = [&] { (void)type->deserialize(xml); };
        std::stop_source stop;
        QCOMPARE(failureOf(convert, {}, stop.get_token()), QString());
        stop.request_stop();
        QCOMPARE(failureOf(convert, {}, stop.get_token()), u"Processing was stopped"_s);

        const auto repeat = [&] {
            for (int i = 0; i < 200; ++i)
                convert();
        };
        QVERIFY(failureOf(repeat, {.processorTime = std::chrono::milliseconds(1)})
                    .contains(u"messageSeconds"));
        const auto nest = [&] { (void)type->deserialize(QByteArray("<A>").repeated(2000)); };
        QVERIFY(failureOf(nest).contains(u"deeper than 1000"));
    }

    void attributesAreLimited()
    {
        QByteArray xml = "<a";
        for (int i = 0; i < 10'000; ++i)
            xml += " b" + QByteArray::number(i) + "=''";
        QCOMPARE(splitXml("/a/@*", xml + "/>").size(), 10'000);
        QVERIFY(splitXml("/a", xml + " c=''/>").value(0).contains("more than 10000 attributes"));
    }

    void outlinesAreLimited()
    {
        const QByteArray fields = "PID" + QByteArray("|a").repeated(100);
        const Outline hl7 = typeNamed(u"HL7V2"_s)->outline(fields, ContentDirection::Inbound, 10);
        QVERIFY(hl7.isTruncated);
        QCOMPARE(hl7.fields.size(), size_t(10));
        const QByteArray elements = longName + QByteArray("*a").repeated(2000);
        QVERIFY(typeNamed(u"EDI/X12"_s)
                    ->outline(elements, ContentDirection::Inbound, 9999)
                    .isTruncated);
    }

    void unorderedDicomIsLimited()
    {
        DicomBytes data;
        for (quint32 number = 5000; number > 0; --number)
            data.element(0x00120000 + number, "LO", {});
        const auto xml = typeNamed(u"DICOM"_s)
                             ->serialize(
                                 dicomFile(DicomUid::explicitLittle, data.bytes).toBase64());
        QVERIFY(!xml && xml.error().message.contains(u"out of order"));
    }

    void xmlBatchesObeyTheSizeLimit()
    {
        const QByteArray error = "<a message of the batch has more than 8 bytes, the limit>";
        const auto format = formatOf(u"XML"_s, {{"batchProperties/elementName", "a"}});
        MemorySource source("<r><a>1</a><a>12</a></r>");
        QCOMPARE(split(*format, source, BatchOrigin::Payload, 8),
                 QByteArrayList({"<a>1</a>\n", error}));
        QCOMPARE(splitXml("//a", "<!--" + longName, 8), QByteArrayList{error});
    }

    void xmlBatchesDoNotMultiplyTheirInput()
    {
        const auto format = formatOf(u"XML"_s, {{"batchProperties/elementName", "a"}});
        MemorySource source("<r xmlns='" + longName + "'>" + QByteArray("<a/>").repeated(1000)
                            + "</r>");
        const auto splitter = format->createSplitter({source});
        QString failure;
        for (int i = 0; i < 1000 && failure.isEmpty(); ++i)
            failure = failureOf([&] { (void)splitter->next(); });
        QVERIFY(failure.contains(u"messageMegabytes"));
    }

    // In parentheses, a query is left to libxml2 as a whole.
    void queriesSelectTheSameInSteps()
    {
        const QByteArray xml = "<r><a k='|/'><b>1</b><b>2</b></a><c><a><b>3</b></a></c></r>";
        for (const QByteArray query :
             {"//b/..", "//c | //a | //a/@k", "/ | r/c", "//a/b[last()]", "//*//b",
              "//a[@k = '|/']/b", "(//a)[2]/ancestor::*", "/x/y = 1"}) {
            QVERIFY(!splitXml(query, xml).isEmpty());
            QCOMPARE(splitXml(query, xml), splitXml('(' + query + ')', xml));
        }
    }

    void adjacentCDataSectionsAreOneNode()
    {
        const QByteArray sections = "<![CDATA[a]]]]><![CDATA[>b]]>";
        QCOMPARE(splitXml("/r/text()", "<r>" + sections + "</r>"), QByteArrayList{sections});
    }
};

MILLRACE_TEST(TestDataTypeBudget)

} // namespace tst_data_type_budget

#include "tst_data_type_budget.moc"
