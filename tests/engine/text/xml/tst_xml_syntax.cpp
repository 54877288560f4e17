// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/libxml.h"
#include "engine/text/xml/xml_escaping.h"
#include "tests/support/test_main.h"

#include <QTest>

namespace tst_xml_syntax {

using namespace millrace;

class tst_XmlSyntax : public QObject
{
    Q_OBJECT

    using Token = XmlTokenizer::Token;

private Q_SLOTS:
    void tokensCoverTheInput()
    {
        const std::pair<Token, QByteArray> expected[] = {
            {Token::Instruction, "<?xml version='1.0'?>"},
            {Token::Doctype, "<!DOCTYPE a [<!-- ' --><!ENTITY b '>'>]>"},
            {Token::StartTag, "<p:a b = '>' c=\"\">"},
            {Token::Text, "\x0b&amp;\x1c"},
            {Token::Error, "<b c=1>text"},
            {Token::EmptyTag, "<b />"},
            {Token::CData, "<![CDATA[<]]]>"},
            {Token::Comment, "<!--<a>-->"},
            {Token::EndTag, "</p:a >"},
            {Token::Error, "<!-- <a>"},
            {Token::EndOfInput, ""},
        };
        QByteArray input;
        for (const auto &entry : expected)
            input += entry.second;
        XmlTokenizer tokenizer(input);
        for (const auto &[token, text] : expected) {
            QCOMPARE(tokenizer.next(), token);
            QCOMPARE(input.first(tokenizer.end()).sliced(tokenizer.begin()), text);
        }
        for (qsizetype size = 0; size < input.size(); ++size) {
            XmlTokenizer truncated(QByteArrayView(input).first(size));
            for (qsizetype end = 0; truncated.next() != Token::EndOfInput; end = truncated.end())
                QVERIFY(truncated.begin() == end && truncated.end() > end);
            QCOMPARE(truncated.end(), size);
        }
    }

    void offsetsAreInBytes()
    {
        XmlTokenizer tokenizer("<\xc3\xa4 b='c' d>");
        QCOMPARE(tokenizer.next(), Token::Error);
        QCOMPARE(tokenizer.offsetOf(tokenizer.name()), 1);
        QCOMPARE(tokenizer.offsetOf(tokenizer.attributes().at(0).value), 7);
        QCOMPARE(tokenizer.error().offset, 11);
    }

    void findsDuplicateAttributesInTagsOfAnySize()
    {
        QByteArray tag = "<a";
        for (int i = 0; i < 40; ++i) {
            tag += " b" + QByteArray::number(i) + "=''";
            const QByteArray input = tag + '>' + tag + '>' + tag + " b0=''>";
            XmlTokenizer tokenizer(input);
            for (const Token token : {Token::StartTag, Token::StartTag, Token::Error})
                QCOMPARE(tokenizer.next(), token);
        }
    }

    void escapes()
    {
        using Range = XmlEscaper::Range;
        QCOMPARE(xmlTextEscaper.escaped("a&<>\"'\r\n\t"), "a&amp;&lt;&gt;\"'&#13;\n\t");
        QCOMPARE(xmlAttributeEscaper.escaped("\"'\r\n\tz"), "&quot;'&#13;&#10;&#9;z");
        const QByteArray wide = "\x0b\xed\x95\x9c\xf0\x9f\x98\x80\xed\xa0\xbd\xf0";
        QCOMPARE(XmlEscaper("", Range::Supplementary).escaped(wide),
                 "\x0b\xed\x95\x9c&#128512;&#55357;\xf0");
        QCOMPARE(XmlEscaper("", Range::NonAscii).escaped(wide),
                 "\x0b&#54620;&#128512;&#65533;\xf0");
        QCOMPARE(XmlEscaper("'", Range::NonPrintableAscii).escaped("'\x0b\x7f"),
                 "&apos;&#11;&#127;");
        QCOMPARE(XmlEscaper("", Range::HexadecimalControls).escaped("\r\n\x1c"), "&#xd;\n&#x1c;");
    }

    void decodes()
    {
        const auto decoded = [](QByteArrayView raw, auto... options) {
            std::string out;
            const auto error = appendDecodedXml(out, raw, options...);
            return error ? QByteArray::number(error->offset) : QByteArray::fromStdString(out);
        };
        QCOMPARE(decoded("&lt;\r\n\r\t&#13;", XmlContent::Text), "<\n\n\t\r");
        QCOMPARE(decoded("&lt;\r\n\n\t&#xb;", XmlContent::Attribute), "<   \x0b");
        QCOMPARE(decoded("&lt;\r\n", XmlContent::CData), "&lt;\n");
        QCOMPARE(decoded("&#55357;&#56832;", XmlContent::Text), "\xf0\x9f\x98\x80");
        QCOMPARE(decoded("&#55357;&#33;", XmlContent::Text), "\xef\xbf\xbd!");
        QCOMPARE(decoded("&#55357;", XmlContent::Text, UnpairedSurrogates::Keep), "\xed\xa0\xbd");
        QCOMPARE(decoded("&lt;&nbsp;", XmlContent::Text), "4");
    }

    void libxmlReadsUtf8RegardlessOfTheDeclaration()
    {
        for (const QByteArray prolog :
             {"<?xml version='1.0' encoding='ISO-8859-1'?>",
              "<?xml version='1.0' encoding='UTF-16'?>", "\xef\xbb\xbf"}) {
            const auto document = libxml::parse(prolog + "<a>\xc3\xa4</a>");
            QVERIFY2(document, prolog.constData());
            QCOMPARE(libxml::view(document->children->children->content).toByteArray(), "\xc3\xa4");
        }
    }

    void libxmlDoesNotFetchIncludedSchemas()
    {
        const libxml::ErrorCapture errors;
        const auto document = libxml::parse("<schema xmlns='http://www.w3.org/2001/XMLSchema'>"
                                            "<include schemaLocation='http://127.0.0.1:1/a.xsd'/>"
                                            "</schema>");
        const libxml::Ptr<xmlSchemaParserCtxt> parser(xmlSchemaNewDocParserCtxt(document.get()));
        QVERIFY(!libxml::Ptr<xmlSchema>(xmlSchemaParse(parser.get())));
        QCOMPARE(errors.entries().at(0).code, int(XML_IO_NETWORK_ATTEMPT));
    }

    void errorCapturesNest()
    {
        const libxml::ErrorCapture outer;
        {
            const libxml::ErrorCapture inner;
            QVERIFY(!libxml::parse("<a>"));
            QCOMPARE(inner.entries().at(0).line, 1);
        }
        QVERIFY(!libxml::parse("<a>\n</b>"));
        QCOMPARE(outer.entries().at(0).line, 2);
    }
};

MILLRACE_TEST(tst_XmlSyntax)

} // namespace tst_xml_syntax

#include "tst_xml_syntax.moc"
