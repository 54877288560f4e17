// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the FHIR validator. tests/interop/fhir.py compares it with HAPI's.
#include "engine/base/literals.h"
#include "engine/datatype/fhir/definitions.h"
#include "engine/datatype/fhir/validator.h"
#include "tests/support/test_main.h"

#include <QTest>

namespace tst_fhir_validator {

using namespace millrace;

class TestFhirValidator : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsTheOneMistake_data();
    void findsTheOneMistake()
    {
        QFETCH(QByteArray, members);
        QFETCH(QString, start);
        const auto problems = fhir::validate(
            QByteArray("{\"resourceType\": \"Patient\", " + members + '}'));
        QCOMPARE(problems.size(), size_t(start.isEmpty() ? 0 : 1));
        if (!start.isEmpty())
            QCOMPARE(problems.front().sentence().left(start.size()), start);
    }

    void checksInvariants_data();
    void checksInvariants()
    {
        QFETCH(QByteArray, json);
        QFETCH(QString, place);
        QStringList places;
        for (const fhir::Problem &problem : fhir::validate(json))
            places << problem.path.section(u'.', -1);
        QCOMPARE(places.join(u' '), place);
    }

    void refusesOtherContent()
    {
        for (const char *text :
             {"", "{", "[]", "{}", "<Patient/>", "{\"resourceType\": \"Resource\"}"}) {
            QCOMPARE(fhir::validate(text).size(), size_t(1));
            QCOMPARE(fhir::resourceTypeOf(text), QString());
        }
    }

    void everyElementHasAKnownType()
    {
        QStringList names = fhir::resourceNames();
        QCOMPARE(names.size(), 146);
        for (qsizetype at = 0; at < names.size(); ++at) {
            const fhir::Type *type = fhir::findType(names[at]);
            QVERIFY2(type && type->format.isValid(), qPrintable(names[at]));
            for (const fhir::Element &element : type->elements) {
                if (!names.contains(element.type))
                    names << element.type;
            }
        }
    }
};

void TestFhirValidator::findsTheOneMistake_data()
{
    QTest::addColumn<QByteArray>("members");
    QTest::addColumn<QString>("start");
    QTest::newRow("minimal") << QByteArray(R"("active": true)") << QString();
    QTest::newRow("full") << QByteArray(
        R"("id": "a-1", "identifier": [{"value": "1"}], "name": [{"given": ["A", "B"]}], "gender": "female", "birthDate": "1980-02-29", "deceasedDateTime": "2020-01-01T08:00:00Z")")
                          << QString();
    QTest::newRow("extension of a primitive")
        << QByteArray(R"("name": [{"given": [null, "B"], "_given": [{"id": "x"}, null]}])")
        << QString();
    QTest::newRow("code from HL7 v2")
        << QByteArray(R"("gender": "F")")
        << uR"(Patient.gender: "F" is not male, female, other or unknown)"_s;
    QTest::newRow("no such day") << QByteArray(R"("birthDate": "1981-02-29")")
                                 << uR"(Patient.birthDate: "1981-02-29" is not a valid date)"_s;
    QTest::newRow("line break after a date")
        << QByteArray(R"("birthDate": "1980-02-28\n")") << uR"(Patient.birthDate: "1980-02-28)"_s;
    QTest::newRow("time without a zone")
        << QByteArray(R"("deceasedDateTime": "2020-01-01T08:00:00")")
        << uR"(Patient.deceasedDateTime: "2020-01-01T08:00:00" is not a valid dateTime)"_s;
    QTest::newRow("two choices")
        << QByteArray(R"("deceasedBoolean": true, "deceasedDateTime": "2020")")
        << uR"(Patient.deceasedDateTime: cannot be used together with deceasedBoolean)"_s;
    QTest::newRow("wrong choice")
        << QByteArray(R"("deceasedString": "x")")
        << uR"(Patient.deceasedString: must be one of deceasedBoolean, deceasedDateTime)"_s;
    QTest::newRow("misspelled") << QByteArray(R"("birthdate": "2020")")
                                << uR"(Patient.birthdate: must be spelled birthDate)"_s;
    QTest::newRow("unknown") << QByteArray(R"("name": [{"last": "x"}])")
                             << uR"(Patient.name[0].last: is not an element of HumanName)"_s;
    QTest::newRow("object for an array")
        << QByteArray(R"("name": {"family": "x"})") << uR"(Patient.name: must be an array)"_s;
    QTest::newRow("array for a value")
        << QByteArray(R"("gender": ["male"])") << uR"(Patient.gender: must not be an array)"_s;
    QTest::newRow("empty string") << QByteArray(R"("name": [{"family": ""}])")
                                  << uR"(Patient.name[0].family: is empty)"_s;
    QTest::newRow("empty object") << QByteArray(R"("name": [{}])")
                                  << uR"(Patient.name[0]: is empty)"_s;
    QTest::newRow("null") << QByteArray(R"("name": [{"given": [null]}])")
                          << uR"(Patient.name[0].given[0]: is null)"_s;
    QTest::newRow("quoted Boolean")
        << QByteArray(R"("active": "true")") << uR"(Patient.active: must be true or false)"_s;
    QTest::newRow("too large")
        << QByteArray(R"("multipleBirthInteger": 2147483648)")
        << uR"(Patient.multipleBirthInteger: "2147483648" is not a valid integer)"_s;
    QTest::newRow("Base64") << QByteArray(
        R"("photo": [{"contentType": "image/png", "data": "abc"}])")
                            << uR"(Patient.photo[0].data: "abc" is not a valid base64Binary)"_s;
    QTest::newRow("required") << QByteArray(R"("communication": [{"preferred": true}])")
                              << uR"(Patient.communication[0].language: is required)"_s;
    QTest::newRow("twice") << QByteArray(R"("active": true, "active": true)")
                           << uR"(Patient.active: occurs twice)"_s;
    QTest::newRow("contained") << QByteArray(
        R"("contained": [{"resourceType": "Observation", "status": "final"}])")
                               << uR"(Patient.contained[0].code: is required)"_s;
    QTest::newRow("required concept")
        << QByteArray(
               R"("contained": [{"resourceType": "Condition", "subject": {"display": "x"}, "clinicalStatus": {"coding": [{"code": "active"}]}}])")
        << uR"(Patient.contained[0].clinicalStatus: needs a coding with the system http)"_s;
}

void TestFhirValidator::checksInvariants_data()
{
    QTest::addColumn<QByteArray>("json");
    QTest::addColumn<QString>("place");
    const auto observation = [](const char *place, const QByteArray &members) {
        QTest::newRow(members.constData())
            << QByteArray(R"({"resourceType":"Observation","status":"final","code":{"text":"a"},)"
                          + members + '}')
            << QString::fromLatin1(place);
    };
    observation("system", R"("method":{"coding":[{"system":"LN","code":"1"}]})");
    observation("system", R"("identifier":[{"system":"urn:oid:MAIN"}])");
    observation("system", R"("valueQuantity":{"value":1,"code":"g"})");
    observation("denominator", R"("valueRatio":{"numerator":{"value":1}})");
    observation("high", R"("valueRange":{"low":{"value":10},"high":{"value":9}})");
    observation("", R"("valueRange":{"low":{"value":10,"unit":"g"},"high":{"value":9}})");
    observation("end", R"("effectivePeriod":{"start":"2026-02","end":"2026-01-31"})");
    observation("", R"("effectivePeriod":{"start":"2026-02-03","end":"2026-02"})");
    observation("",
                R"("effectivePeriod":{"start":"2026-02-03T10:00:00+02:00",)"
                R"("end":"2026-02-03T09:00:00Z"})");
    observation("extension[0]", R"("extension":[{"url":"http://a"}])");
    observation("dataAbsentReason", R"("valueString":"a","dataAbsentReason":{"text":"b"})");
    observation("reference", R"("subject":{"reference":"#p"})");
    observation(
        "", R"("subject":{"reference":"#p"},"contained":[{"resourceType":"Patient","id":"p"}])");
    observation("periodUnit", R"("effectiveTiming":{"repeat":{"period":1}})");

    const auto bundle = [](const char *place, const QByteArray &type, const QByteArray &entry) {
        const QByteArray one = R"({"resource":{"resourceType":"Patient"})" + entry + '}';
        QTest::addRow("%s %s", type.constData(), entry.constData())
            << QByteArray(R"({"resourceType":"Bundle","type":")" + type + R"(","entry":[)" + one
                          + (entry.contains("twice") ? ',' + one : QByteArray()) + "]}")
            << QString::fromLatin1(place);
    };
    bundle("", "collection", R"(,"fullUrl":"http://a")");
    bundle("fullUrl", "collection", "");
    bundle("fullUrl", "collection", R"(,"fullUrl":"Patient/1")");
    bundle("fullUrl", "collection", R"(,"fullUrl":"http://twice")");
    bundle("request", "transaction", "");
    bundle("", "transaction", R"(,"request":{"method":"POST","url":"Patient"})");
    bundle("entry", "message", R"(,"fullUrl":"http://a")");
}

MILLRACE_TEST(TestFhirValidator)

} // namespace tst_fhir_validator

#include "tst_fhir_validator.moc"
