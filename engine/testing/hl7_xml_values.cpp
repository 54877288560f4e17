// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/hl7_xml_values.h"

#include "engine/base/literals.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// Returns the path of a text in the elements `open`, outermost first, if they are those of a field.
// The caller counts the occurrences. Repetitions are not counted.
std::optional<FieldPath> pathOfElements(const QStringList &open)
{
    static const QRegularExpression fieldName(uR"(\A([A-Z][A-Z0-9]{2})\.([1-9]\d*)\z)"_s);
    for (qsizetype at = 1; at < open.size(); ++at) {
        const QRegularExpressionMatch match = fieldName.match(open[at]);
        if (!match.hasMatch() || match.captured(1) != open[at - 1])
            continue;
        FieldPath path{open[at - 1], 1, match.captured(2).toInt()};
        if (at + 1 < open.size())
            path.component = open[at + 1].section(u'.', -1).toInt();
        return path.field > 0 && path.component > 0 ? std::optional(path) : std::nullopt;
    }
    return std::nullopt;
}

bool isSchemaAttribute(const XmlTokenizer::Attribute &attribute)
{
    const XmlQualifiedName name(attribute.name);
    return name.isDeclaration() || name.local == "schemaLocation";
}

} // namespace

Result<std::vector<authoring::ContentField>> hl7XmlValues(const QByteArray &xml)
{
    using Token = XmlTokenizer::Token;
    XmlTokenizer tokens(xml);
    const auto unexpected = [&](const QString &what) {
        return Error{ErrorCode::Invalid,
                     u"line %1 has %2"_s.arg(xml.first(tokens.begin()).count('\n') + 1).arg(what)};
    };

    const auto localName = [&tokens] { return QString::fromUtf8(tokens.name()).section(u':', -1); };
    std::vector<authoring::ContentField> fields;
    QStringList open;
    QHash<QString, int> occurrences; // By the name of the element.
    for (Token token; (token = tokens.next()) != Token::EndOfInput;) {
        if (token == Token::StartTag || token == Token::EmptyTag) {
            if (!std::ranges::all_of(tokens.attributes(), isSchemaAttribute))
                return unexpected(u"an attribute"_s);
            if (token == Token::StartTag)
                open << localName();
            ++occurrences[localName()];
        } else if (token == Token::EndTag) {
            if (open.isEmpty() || open.takeLast() != localName())
                return unexpected(u"malformed XML"_s);
        } else if (token == Token::Text || token == Token::CData) {
            const QByteArray text = tokens.content().toByteArray();
            const QByteArray value = text.trimmed();
            if (value.isEmpty())
                continue;
            std::optional<FieldPath> path = pathOfElements(open);
            if (!path)
                return unexpected(u"text that is not in an HL7 v2 field"_s);
            path->occurrence = occurrences.value(path->segment);
            // The range of a section includes its markup, so that escaped text can replace it.
            const bool isText = token == Token::Text;
            const int start = int(tokens.begin() + (isText ? text.indexOf(value) : 0));
            const int end = int(isText ? start + value.size() : tokens.end());
            fields.push_back({{*path, start, end, start, end},
                              isText ? authoring::plainXmlText(QString::fromUtf8(value))
                                     : QString::fromUtf8(value)});
        } else if (token == Token::Error) {
            return unexpected(u"malformed XML"_s);
        } else if (token != Token::Instruction || localName() != u"xml") {
            return unexpected(u"a comment, a processing instruction or a document type"_s);
        }
    }

    if (!open.isEmpty())
        return Error{ErrorCode::Invalid, u"the XML is incomplete"_s};
    return fields;
}

} // namespace millrace
