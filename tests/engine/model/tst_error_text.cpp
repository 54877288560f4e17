// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/errors/error_cause.h"
#include "tests/support/test_main.h"

#include <QTest>

namespace tst_error_text {

using namespace millrace;

QString httpError(const char *status, const char *body)
{
    return u"HTTP Sender error\nERROR MESSAGE: Received error response from HTTP server: "
           "HTTP/1.1 %1\n%2"_s.arg(QString::fromUtf8(status), QString::fromUtf8(body));
}

class TestErrorText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theReasonComesFirst_data();
    void theReasonComesFirst();
    void otherBodiesAreOtherCauses();
    void onlyAnInstanceIsIgnored_data();
    void onlyAnInstanceIsIgnored();
};

void TestErrorText::theReasonComesFirst_data()
{
    QTest::addColumn<QString>("error");
    QTest::addColumn<QString>("reason");
    const auto row = [](const char *name, const QString &error, const char *reason) {
        QTest::newRow(name) << error << QString::fromUtf8(reason);
    };
    const auto of = [](const char *origin, const char *text) {
        return u"%1 error\nERROR MESSAGE: %2"_s.arg(QLatin1String(origin), QLatin1String(text));
    };
    row("none", {}, "");
    row("other", u"It failed\nat length"_s, "It failed");
    row("NACK", u"NACK sent from receiver. (Error)\nNo unit: mg\n\nMSA|AE"_s, "No unit: mg");
    row("bare NACK", u"NACK sent from receiver. (Error)\n\nMSA|AE"_s,
        "NACK sent from receiver. (Error)");
    row("TCP", of("TCP Sender", "Error connecting to [::1]:1: Connection refused"),
        "Connection refused");
    row("HTTP connection",
        of("HTTP Sender",
           "Error connecting to HTTP server: Failed to connect to a port 1 after 0 "
           "ms: Could not connect to server: Connection refused"),
        "Connection refused");
    row("no detail", of("HTTP Sender", "Error connecting to HTTP server"),
        "Error connecting to HTTP server");
    row("no phrase", httpError("503 ", ""), "503");
    row("capitals", httpError("400 ", "{\"Message\": \"No ward\"}"), "400 No ward");
    row("DICOM", of("DICOM Sender", "Error status code received from DICOM server: 0xA700"),
        "0xA700");
    row("XDS",
        httpError(
            "500 Error",
            "--part\r\n\r\n<rs:RegistryResponse><rs:RegistryErrorList>"
            "<rs:RegistryError codeContext='Old' severity='urn:ErrorSeverityType:Warning'/>"
            "<rs:RegistryError errorCode='XDSUnknownPatientId' codeContext='No ID 7^^^&amp;1'/>"
            "</rs:RegistryErrorList></rs:RegistryResponse>"),
        "500 No ID 7^^^&1");
    row("FHIR", httpError("422 Unprocessable: Unknown code U", "{\"a\": 1}"), "422 Unknown code U");
    row("JSON", httpError("400 Bad", "{\"error\": \"Bad\", \"message\": \"No ward\"}"),
        "400 No ward");
    row("nested JSON", httpError("400", "{\"errors\": [{\"detail\": \"No ward\"}]}"),
        "400 No ward");
    row("other JSON", httpError("400 Bad", "{\"a\": 1}"), "400 {\"a\": 1}");
    row("empty JSON", httpError("400 Bad", "{}"), "400 Bad");
    row("text", httpError("409 Conflict", "Seen\r\nbefore"), "409 Seen before");
    row("XML", httpError("400 Bad", "<e><t>A &amp; B</t></e>"), "400 A & B");
    row("wrapped",
        httpError("400 Bad", "<HttpResponse><Header>cookie</Header><Body>No</Body></HttpResponse>"),
        "400 No");
    row("web page", httpError("502 Bad Gateway", "<HTML>Sorry"), "502 Bad Gateway");
    row("SOAP", of("Web Service Sender", "Error invoking web service: No ward"), "No ward");
    row("SMTP",
        of("SMTP Sender",
           "Error sending email message: RCPT failed: 550 (the server replied: 550 No user (ann))"),
        "550 No user (ann)");
    row("JDBC",
        of("Database Writer",
           "Error writing to database: org.postgresql.util.PSQLException: ERROR: duplicate key"),
        "duplicate key");
    row("route", of("Channel Writer", "Error routing message to channel id: a: It is stopped"),
        "It is stopped");
    row("AS4", u"EBMS:0004 Other: Unknown party"_s, "EBMS:0004 Unknown party");
    row("AS4 without a connection",
        u"EBMS:0005 ConnectionFailure: Failed to connect to h port 80 after 0 ms: Couldn't connect "
        "to server: Connection refused"_s,
        "EBMS:0005 Connection refused");
    const QByteArray filler(195, 'x');
    row("long text", httpError("400 Bad", QByteArray(filler + " Sampleson").constData()),
        QByteArray("400 " + filler).constData());
    row("script", of("Response Transformer", "Error: no ward"), "no ward (Response Transformer)");
    row("mistake", of("Filter", "TypeError: x"), "TypeError: x (Filter)");
    row("own words", of("JavaScript Writer", "Error in PID: no name"), "Error in PID: no name");
}

void TestErrorText::theReasonComesFirst()
{
    QFETCH(QString, error);
    QTEST(errorReason(error), "reason");
    QTEST(errorReason(errorSummary(error)), "reason");
}

void TestErrorText::otherBodiesAreOtherCauses()
{
    const auto cause = [](const char *body) {
        return errorSignature(ParsedError::of(httpError("400 Bad Request", body)));
    };
    QVERIFY(cause("{\"error\": \"No ward\"}") != cause("{\"error\": \"No name\"}"));
    QVERIFY(cause(R"({"resultCode": 17, "message": "No"})")
            != cause(R"({"resultCode": 18, "message": "No"})"));
    QVERIFY(cause(R"({"data": {"code": 17}, "message": "No"})")
            != cause(R"({"data": {"code": 18}, "message": "No"})"));
    QCOMPARE(cause("{\"error\": \"No patient 1\"}"), cause("{\"error\": \"No patient 2\"}"));
}

void TestErrorText::onlyAnInstanceIsIgnored_data()
{
    QTest::addColumn<QString>("one");
    QTest::addColumn<QString>("other");
    QTest::addColumn<bool>("isSame");
    const auto row = [](const char *one, const char *other, bool isSame) {
        QTest::newRow(one) << QString::fromUtf8(one) << QString::fromUtf8(other) << isSame;
    };
    row("Patient Not Found in the index", "Patient Is Locked in the index", false);
    row("Patient Account Number is missing", "Patient Birth Date is missing", false);
    row("Segment PV1 is missing", "Segment IN1 is missing", false);
    row("OBX[2]-5 is empty", "OBX[2]-6 is empty", false);
    row("'PID-3' is empty", "'PID-5' is empty", false);
    row("Said \"Duplicate order\"", "Said \"Unknown patient\"", false);
    row("violates constraint \"UQ_1\"", "violates constraint \"UQ_2\"", false);
    row("Cannot read text/csv", "Cannot read application/json", false);
    row("Failed with error 1062", "Failed with error 1452", false);
    row("[1001] Refused", "[1002] Refused", false);
    row("EBMS:0004 Other: Refused", "EBMS:0010 Other: Refused", false);
    row("DICOM Sender error: Error status code received from DICOM server: 0xA700",
        "DICOM Sender error: Error status code received from DICOM server: 0xC000", false);

    row("OBX[3]-5 is empty", "OBX[14]-5 is empty", true);
    row("Key (name)=(Lee) exists", "Key (name)=(van der Berg) exists", true);
    row("Unknown ward 'ICU'", "Unknown ward 'West 2'", true);
    row("Cannot open /in/lee.txt", "Cannot open /in/kim/a.txt", true);
    row("Closed since Mon Jan 4 08:00:01 2027", "Closed since Tue Feb 16 9:10:11 2027", true);
    row("Bad XML at line 1, column 17", "Bad XML at line 20, column 3", true);
    row("Error: 4001234 is unknown", "Error: 4001235 is unknown", true);
    row("No patient LEE^ANN", "No patient KIM^BOB^J", true);
}

void TestErrorText::onlyAnInstanceIsIgnored()
{
    QFETCH(QString, one);
    QFETCH(QString, other);
    QTEST(errorSignature(ParsedError::of(one)) == errorSignature(ParsedError::of(other)), "isSame");
}

MILLRACE_TEST(TestErrorText)

} // namespace tst_error_text

#include "tst_error_text.moc"
