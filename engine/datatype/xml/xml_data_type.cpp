// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/xml/xml_data_type.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/property_specs.h"
#include "engine/datatype/xml/xml_batch.h"
#include "engine/datatype/xml/xml_outline.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <QRegularExpression>

#include <set>

namespace millrace {

namespace {

std::vector<PropertySpec> xmlSpecs()
{
    PropertySpec split{.key = "batchProperties/splitType",
                       .kind = PropertyKind::Choice,
                       .defaultValue = "Element_Name",
                       .label = SpecText::tr("Split batch by"),
                       .help = SpecText::tr("How a batch is split into messages.")};
    split.choices = {{"Element_Name", SpecText::tr("Element name")},
                     {"Level", SpecText::tr("Level")},
                     {"XPath_Query", SpecText::tr("XPath query")},
                     {"JavaScript", SpecText::tr("JavaScript")}};
    PropertySpec level{
        .key = "batchProperties/level",
        .kind = PropertyKind::Number,
        .defaultValue = "1",
        .label = SpecText::tr("Level"),
        .help = SpecText::tr(
            "Each element at this depth becomes a message; the root element is level 0.")};
    return {
        stripNamespacesSpec(),
        split,
        shownForSplitType(
            textSpec(
                "batchProperties/elementName", "", SpecText::tr("Element name"),
                SpecText::tr("Each element of this name, in any namespace, becomes a message.")),
            "Element_Name"),
        shownForSplitType(level, "Level"),
        shownForSplitType(
            textSpec("batchProperties/query", "", SpecText::tr("XPath query"),
                     SpecText::tr("Each node that this query finds becomes a message.")),
            "XPath_Query"),
        shownForSplitType(batchScriptSpec(), "JavaScript"),
    };
}

template<typename Visit>
void forEachStartTag(QByteArrayView xml, Visit visit)
{
    using Token = XmlTokenizer::Token;
    XmlTokenizer tokenizer(xml);
    for (Token token; (token = tokenizer.next()) != Token::EndOfInput;) {
        Budget::spend(1);
        if (token == Token::StartTag || token == Token::EmptyTag)
            visit(tokenizer);
    }
}

// The prefixes of names, including the type names in attributes such as xsi:type.
std::set<std::string_view> usedPrefixes(QByteArrayView xml)
{
    std::set<std::string_view> prefixes;
    const auto add = [&](QByteArrayView name) {
        if (prefixes.insert(XmlQualifiedName(name).prefix).second)
            Budget::charge(64);
    };
    forEachStartTag(xml, [&](const XmlTokenizer &tag) {
        add(tag.name());
        for (const auto &[name, value] : tag.attributes()) {
            add(name);
            if (name.endsWith(":type"))
                add(value);
        }
    });
    return prefixes;
}

using Range = std::pair<qsizetype, qsizetype>;

// Appends the ranges of the declarations that can go, in order and shifted by `offset`. `depth`
// counts the documents in whose text `xml` is embedded.
void findUnusedDeclarations(QByteArrayView xml, qsizetype offset, int depth,
                            std::vector<Range> &ranges)
{
    using Token = XmlTokenizer::Token;
    constexpr int maxDepth = 3;
    const std::set<std::string_view> used = usedPrefixes(xml);
    XmlTokenizer tokenizer(xml);
    for (Token token; (token = tokenizer.next()) != Token::EndOfInput;) {
        Budget::spend(1);
        if (token == Token::StartTag || token == Token::EmptyTag) {
            for (const auto &[name, value] : tokenizer.attributes()) {
                const XmlQualifiedName parts(name);
                if (!parts.isDeclaration() || (parts.hasColon() && used.contains(parts.local))
                    || *value.end() != '"')
                    continue;
                ranges.emplace_back(offset + tokenizer.offsetOf(name),
                                    offset + tokenizer.offsetOf(value) + value.size() + 1);
            }
        } else if ((token == Token::Text || token == Token::CData) && depth < maxDepth
                   && tokenizer.content().contains("xmlns")) {
            // The replacements keep the length, and with it the offsets.
            QByteArray embedded = tokenizer.content().toByteArray();
            Budget::charge(embedded.size());
            if (token == Token::Text) {
                embedded.replace("&lt;", "   <").replace("&gt;", ">   ");
                embedded.replace("&amp;", "    &");
            }
            findUnusedDeclarations(embedded, offset + tokenizer.offsetOf(tokenizer.content()),
                                   depth + 1, ranges);
        }
    }
}

} // namespace

DataTypeInfo XmlDataType::info()
{
    DataTypeInfo info;
    info.name = u"XML"_s;
    info.label = u"XML"_s;
    info.format = {TextKind::Xml, SerializationKind::Xml};
    info.propertiesClass = "com.mirth.connect.plugins.datatypes.xml.XMLDataTypeProperties";
    info.properties = xmlSpecs();
    info.create = [](const PropertyTree &tree) -> Result<std::unique_ptr<DataType>> {
        return std::unique_ptr<DataType>(std::make_unique<XmlDataType>(namespacesFrom(tree)));
    };
    info.batchFormat = xmlBatchFormat;
    return info;
}

Result<QByteArray> XmlDataType::serialize(const QByteArray &content) const
{
    const QByteArray stripped = m_namespaces == Namespaces::Strip ? stripNamespaces(content)
                                                                  : content;
    const QByteArrayView text = trimmed(stripped);
    return text.size() == stripped.size() ? stripped : text.toByteArray();
}

std::optional<QByteArray> XmlDataType::adjustWithoutSerializing(const QByteArray &content,
                                                                const DataType &) const
{
    if (m_namespaces == Namespaces::Keep)
        return std::nullopt;
    return stripNamespaces(content);
}

std::optional<Diagnostic> XmlDataType::differenceInReading(const QByteArray &content) const
{
    static const QRegularExpression declaration(uR"re(xmlns[^=]*+="[^"]*+")re"_s);
    if (m_namespaces == Namespaces::Keep
        || !QString::fromLatin1(stripNamespaces(content)).contains(declaration))
        return {};
    return diagnostic("oie-xml-parsing/namespaces"_code);
}

MessageMetaData XmlDataType::describe(const QByteArray &) const
{
    MessageMetaData meta;
    meta.type = u"XML-Message"_s;
    meta.version = u"1.0"_s;
    return meta;
}

PropertySpec stripNamespacesSpec()
{
    return flagSpec(
        "serializationProperties/stripNamespaces", "false", SpecText::tr("Strip namespaces"),
        SpecText::tr("Removes namespace declarations from an inbound message. Prefixes are kept."));
}

Namespaces namespacesFrom(const PropertyTree &properties)
{
    return properties.flag("serializationProperties/stripNamespaces", false) ? Namespaces::Strip
                                                                             : Namespaces::Keep;
}

QByteArray stripNamespaces(const QByteArray &xml)
{
    if (!xml.contains("xmlns"))
        return xml;
    std::vector<Range> declarations;
    findUnusedDeclarations(xml, 0, 0, declarations);
    QByteArray out;
    qsizetype kept = 0; // Input before this offset has been copied to `out` or dropped.
    for (const auto &[begin, end] : declarations) {
        out += QByteArrayView(xml).sliced(kept, begin - kept);
        kept = end;
    }
    return kept == 0 ? xml : out + QByteArrayView(xml).sliced(kept).toByteArray();
}

Outline XmlDataType::outline(const QByteArray &content, ContentDirection, size_t maxNodes) const
{
    return xmlOutline(content, maxNodes);
}

} // namespace millrace
