// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/publisher/document_validator.h"
#include "tests/support/test_main.h"

#include <QTemporaryFile>

namespace tst_document_types {

using namespace millrace;
using namespace millrace::publisher;

QByteArray xsd(const QByteArray &content)
{
    return "<xs:schema xmlns:xs='http://www.w3.org/2001/XMLSchema' targetNamespace='urn:t' "
           "elementFormDefault='qualified'>"
        + content + "</xs:schema>";
}

// Returns the error of compiling or validating, or "valid". Apostrophes stand for quotes.
QString verdict(Format format, QByteArray schema, QByteArray document)
{
    const auto validator = validatorFor({u"order"_s, format, schema.replace('\'', '"')});
    const Result<void> checked = validator ? (*validator)(document.replace('\'', '"'))
                                           : validator.error();
    return checked ? u"valid"_s : checked.error().message;
}

class tst_DocumentTypes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void errorsNameThePlace_data()
    {
        QTest::addColumn<int>("format");
        QTest::addColumn<QByteArray>("schema");
        QTest::addColumn<QByteArray>("document");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, Format format, const QByteArray &schema,
                            const QByteArray &document, const char *expected) {
            QTest::newRow(name) << int(format) << schema << document << QString::fromUtf8(expected);
        };
        using enum Format;
        const QByteArray order = xsd(
            "<xs:element name='order'><xs:complexType><xs:sequence><xs:element name='qty' "
            "type='xs:int' maxOccurs='9'/></xs:sequence></xs:complexType></xs:element>");
        row("XML", Xml, order, "<order xmlns='urn:t'><qty>1</qty></order>", "^valid$");
        row("XML value", Xml, order, "<order xmlns='urn:t'><qty>1</qty>\n<qty>x</qty></order>",
            R"(not a valid order: /order/qty\[2\] \(line 2\))");
        row("XML root", Xml, order, "<other/>", ": /other ");
        row("XML syntax", Xml, {}, "<a>\n<b></a>", "line 2");
        row("XML prefix", Xml, {}, "<p:a/>", "line 1");
        row("XML empty", Xml, {}, {}, "line 1");
        row("XSD", Xml, xsd("\n<xs:element name='a' type='xs:no'/>"), "<a/>", "schema of.*line 2");

        const QByteArray items = "{'properties': {'a/b': {'items': {'$ref': '#/definitions/n'}}},"
                                 "'required': ['a/b'], 'definitions': {'n': {'type': 'integer'}}}";
        row("JSON", Json, items, "{'a/b': [1, 1700000000000]}", "^valid$");
        row("JSON value", Json, items, "{'a/b': [1, '2']}", "order: /a~1b/1: ");
        row("JSON member", Json, items, "{}", "order: /: .*a/b");
        row("JSON syntax", Json, {}, "{'a': }", "not a valid order.*6");
        row("JSON depth", Json, "{}", QByteArray(100'000, '['), "not a valid order");
        row("recursion", Json, "{'type': 'array', 'items': {'$ref': '#'}}", "[[[1]]]", "/0/0/0: ");
        row("long text", Json, "{'pattern': '^[a-z]*$'}", '"' + QByteArray(1 << 20, 'a') + '"',
            "^valid$");
        row("pattern", Json, "{'properties': {'pattern': {'pattern': '^a'}}}", "{'pattern': 'b'}",
            "/pattern: .*\\^a");
        row("long name", Json, "{'patternProperties': {'^a*$': {}}}",
            "{'" + QByteArray(1 << 20, 'a') + "': 1}", "longer than");
        const QByteArray dates = "{'items': {'format': 'date-time'}}";
        row("format", Json, dates, "[null, {'a': 1}, '2024-02-29T23:00:00.5+01:00']", "^valid$");
        row("no such day", Json, dates, "['2023-02-29T23:00:00Z']", "/0: .*date-time");
        row("bad pattern", Json, "{'items': {'pattern': '('}}", "1", "schema of.*#/items/pattern");
        row("bad type", Json, "{'type': 'text'}", "1", "schema of");
        row("loop", Json, "{'allOf': [{'$ref': '#'}]}", "1", "schema of.*loop");
        row("remote", Json, "{'$ref': 'other.json'}", "1", "schema of.*into this schema");
        row("later draft", Json, "{'prefixItems': []}", "1", "#/prefixItems.*draft 7");

        row("text", Text, {}, "MSH|", "^valid$");
        row("text encoding", Text, {}, "\xe4", "UTF-8");
        row("text schema", Text, "{}", "a", "schema of");
    }

    void errorsNameThePlace()
    {
        QFETCH(int, format);
        QFETCH(QByteArray, schema);
        QFETCH(QByteArray, document);
        QFETCH(QString, expected);
        const QString actual = verdict(Format(format), schema, document);
        QVERIFY2(actual.contains(QRegularExpression(expected)), qPrintable(actual));
    }

    void noFileIsLoaded()
    {
        QTemporaryFile file;
        QVERIFY(file.open());
        file.write(xsd("<xs:element name='a'/>"));
        file.flush();
        const QByteArray path = file.fileName().toUtf8();
        QVERIFY(verdict(Format::Xml, xsd("<xs:include schemaLocation='" + path + "'/>"),
                        "<a xmlns='urn:t'/>")
                    .startsWith(u"The schema"));
        QVERIFY(
            verdict(Format::Xml, {}, "<!DOCTYPE a [<!ENTITY e SYSTEM '" + path + "'>]><a>&e;</a>")
                .startsWith(u"The document"));
    }
};

MILLRACE_TEST(tst_DocumentTypes)

} // namespace tst_document_types

#include "tst_document_types.moc"
