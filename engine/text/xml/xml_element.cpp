// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_element.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/xml/xml_reader.h"

namespace millrace {

namespace {

constexpr qint64 bytesPerAttribute = 100;

XmlElement startedElement(const XmlReader &reader, const XmlElement &parent)
{
    XmlElement element;
    element.namespaces = parent.namespaces;
    qint64 entries = qint64(reader.attributes().size());
    for (const auto &[key, value] : reader.attributes()) {
        element.attributes.emplace_back(key.toByteArray(), value);
        if (XmlQualifiedName(key).isDeclaration()) {
            element.namespaces.insert(key.toByteArray().mid(qstrlen("xmlns:")), value);
            entries = qint64(reader.attributes().size()) + element.namespaces.size();
        }
    }
    Budget::charge(qint64(sizeof element) + entries * bytesPerAttribute);
    element.name = element.resolve(reader.name().toByteArray());
    element.prefix = QByteArrayView(XmlQualifiedName(reader.name()).prefix).toByteArray();
    return element;
}

Result<XmlElement> readElementTree(const QByteArray &xml)
{
    XmlReader reader(xml);
    XmlElement document;
    std::vector<XmlElement *> open{&document};
    for (;;) {
        XmlElement &parent = *open.back();
        switch (reader.next()) {
        case XmlReader::Token::Start:
            open.push_back(&parent.children.emplace_back(startedElement(reader, parent)));
            if (!open.back()->prefix.isEmpty() && open.back()->name.uri.isEmpty())
                return reader.errorHere(u"Malformed XML"_s, u"a prefix is not declared"_s);
            break;
        case XmlReader::Token::End: open.pop_back(); break;
        case XmlReader::Token::Text:
            (parent.children.empty() ? parent.text : parent.children.back().tail)
                .append(reader.text());
            break;
        case XmlReader::Token::EndOfDocument: return std::move(document.children.front());
        case XmlReader::Token::Bad: return reader.error();
        }
    }
}

void appendElementTree(QByteArray &xml, const XmlElement &element,
                       QMap<QByteArray, QByteArray> declarations)
{
    const QByteArray tag = element.prefix.isEmpty() ? element.name.local
                                                    : element.prefix + ':' + element.name.local;
    xml += '<' + tag;
    for (const auto &[key, value] : element.attributes) {
        xml += ' ' + key + "=\"" + xmlAttributeEscaper.escaped(value) + '"';
        declarations.remove(key);
    }

    for (auto each = declarations.cbegin(); each != declarations.cend(); ++each)
        xml += ' ' + each.key() + "=\"" + xmlAttributeEscaper.escaped(each.value()) + '"';
    if (element.text.isEmpty() && element.children.empty()) {
        xml += "/>";
        return;
    }

    xml += '>';
    xmlTextEscaper.append(xml, element.text);
    for (const XmlElement &child : element.children) {
        appendElementTree(xml, child, {});
        xmlTextEscaper.append(xml, child.tail);
    }
    xml += "</" + tag + '>';
}

} // namespace

Result<XmlElement> XmlElement::parse(const QByteArray &xml,
                                     const std::optional<BudgetLimits> &limits)
{
    Result<XmlElement> root = Error{};
    const Result<void> done = withinBudget(
        limits.value_or(BudgetLimits{.memorySetting = "XML tree limit"}), limits ? 0 : xml.size(),
        {}, [&] { root = readElementTree(xml); });
    if (!done)
        return done.error();
    return root;
}

const XmlElement *XmlElement::child(QByteArrayView local) const
{
    for (const XmlElement &each : children) {
        if (QByteArrayView(each.name.local) == local)
            return &each;
    }
    return nullptr;
}

QByteArray XmlElement::attribute(QByteArrayView local, QByteArrayView uri) const
{
    for (const auto &[key, value] : attributes) {
        const XmlQualifiedName parts(key);
        if (QByteArrayView(parts.local) == local && parts.hasColon() != uri.isEmpty()
            && (uri.isEmpty() || QByteArrayView(resolve(key).uri) == uri))
            return value;
    }
    return {};
}

ExpandedName XmlElement::resolve(const QByteArray &qualifiedName) const
{
    const qsizetype colon = qualifiedName.indexOf(':');
    return {namespaces.value(colon < 0 ? QByteArray() : qualifiedName.first(colon)),
            qualifiedName.mid(colon + 1)};
}

QByteArray XmlElement::toXml() const
{
    QMap<QByteArray, QByteArray> declarations;
    for (auto each = namespaces.cbegin(); each != namespaces.cend(); ++each)
        declarations.insert(each.key().isEmpty() ? QByteArray("xmlns") : "xmlns:" + each.key(),
                            each.value());
    QByteArray xml;
    appendElementTree(xml, *this, declarations);
    return xml;
}

} // namespace millrace
