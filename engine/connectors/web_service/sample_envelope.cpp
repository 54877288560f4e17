// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/web_service/sample_envelope.h"

#include "engine/base/literals.h"
#include "engine/text/xml/xml_escaping.h"

#include <QByteArrayList>

#include <algorithm>

namespace millrace {

namespace {

constexpr int maxSampleSteps = 100'000;
constexpr size_t maxSampleDepth = 200;
constexpr char soapEncodingNamespace[] = "http://schemas.xmlsoap.org/soap/encoding/";
// The result is a template, in which a service must not be able to place a variable.
constexpr XmlEscaper sampleEscaper("&<>\"$");

const XmlElement *findOperation(const XmlElement &parent, const QByteArray &name)
{
    const auto found = std::ranges::find_if(parent.children, [&name](const XmlElement &each) {
        return each.name.local == "operation" && each.attribute("name") == name;
    });
    return found == parent.children.end() ? nullptr : &*found;
}

QByteArray childAttribute(const XmlElement &parent, QByteArrayView child, QByteArrayView name)
{
    return parent.child(child) ? parent.child(child)->attribute(name) : QByteArray();
}

QByteArray sampleValue(const XmlElement &declaration)
{
    const QByteArray fixed = declaration.attribute("fixed");
    return fixed.isEmpty() ? QByteArray("?") : sampleEscaper.escaped(fixed);
}

// What an element has besides its name, already escaped.
struct SampleContent
{
    QMap<QByteArray, QByteArray> attributes;
    QByteArray text;
    QByteArrayList lines;

    void add(const QByteArray &tag, const SampleContent &child)
    {
        QByteArray start = '<' + tag;
        for (auto each = child.attributes.cbegin(); each != child.attributes.cend(); ++each)
            start += ' ' + each.key() + "=\"" + each.value() + '"';
        const QByteArray end = "</" + tag + '>';
        if (child.lines.isEmpty()) {
            lines.append(child.text.isEmpty() ? start + "/>" : start + '>' + child.text + end);
            return;
        }
        lines.append(start + '>');
        for (const QByteArray &line : child.lines)
            lines.append("  " + line);
        lines.append(end);
    }
};

// Walks the declarations of XML Schema 1.0, part 1. After an error, it adds nothing more.
class SampleBuilder
{
public:
    SampleBuilder(const Wsdl &wsdl, OptionalParts optional) : m_wsdl(wsdl), m_optional(optional) {}

    Result<QByteArray> build(const WsdlPort &port, const QByteArray &name)
    {
        const Definition *binding = require("binding", port.binding);
        const Definition *type = binding ? follow("portType", *binding->element, "type") : nullptr;
        if (!type)
            return m_outcome.error();
        const XmlElement *bound = findOperation(*binding->element, name);
        const XmlElement *declared = findOperation(*type->element, name);
        const XmlElement *input = bound ? bound->child("input") : nullptr;
        if (!input || !declared || !declared->child("input"))
            return Error{ErrorCode::NotFound,
                         u"the port has no operation \"%1\""_s.arg(QString::fromUtf8(name))};

        SampleContent header;
        SampleContent body;
        for (const XmlElement &each : input->children) {
            if (each.name.local == "header")
                addParts(header, each, each.attribute("part"));
        }
        addParts(body, *declared->child("input"), childAttribute(*input, "body", "parts"));
        const QByteArray style = childAttribute(*bound, "operation", "style");
        if ((style.isEmpty() ? childAttribute(*binding->element, "binding", "style") : style)
            == "rpc") {
            SampleContent arguments = std::exchange(body, {});
            if (childAttribute(*input, "body", "use") == "encoded")
                arguments.attributes.insert("soapenv:encodingStyle", soapEncodingNamespace);
            const QByteArray uri = childAttribute(*input, "body", "namespace");
            body.add(tagOf({uri.isEmpty() ? binding->targetNamespace : uri, name}), arguments);
        }
        if (!m_outcome)
            return m_outcome.error();

        SampleContent envelope;
        envelope.attributes.insert("xmlns:soapenv", soapNamespace(port.version));
        for (auto each = m_prefixes.cbegin(); each != m_prefixes.cend(); ++each)
            envelope.attributes.insert("xmlns:" + each.value(), sampleEscaper.escaped(each.key()));
        envelope.add("soapenv:Header", header);
        envelope.add("soapenv:Body", body);
        SampleContent document;
        document.add("soapenv:Envelope", envelope);
        return document.lines.join('\n');
    }

private:
    using Definition = Wsdl::Definition;

    const Definition *require(const QByteArray &kind, const ExpandedName &name)
    {
        const Definition *found = m_wsdl.find(kind, name);
        if (!found)
            m_outcome = Error{ErrorCode::NotFound,
                              u"the WSDL does not define the "_s
                                  + QString::fromUtf8(kind + ' ' + name.toText())};
        return found;
    }

    const Definition *follow(const QByteArray &kind, const XmlElement &from, QByteArrayView key)
    {
        return require(kind, from.resolve(from.attribute(key)));
    }

    static ExpandedName reference(const XmlElement &from, QByteArrayView key,
                                  const Definition &scope)
    {
        ExpandedName name = from.resolve(from.attribute(key));
        if (name.uri.isEmpty() && scope.root->attribute("targetNamespace").isEmpty())
            name.uri = scope.targetNamespace;
        return name;
    }

    QByteArray tagOf(const ExpandedName &name)
    {
        if (!isXmlName(name.local))
            m_outcome = Error{ErrorCode::Invalid,
                              u"\"%1\" is not an XML name"_s.arg(QString::fromUtf8(name.local))};
        if (name.uri.isEmpty())
            return name.local;
        if (!m_prefixes.contains(name.uri))
            m_prefixes.insert(name.uri, "ns" + QByteArray::number(m_prefixes.size() + 1));
        return m_prefixes.value(name.uri) + ':' + name.local;
    }

    QByteArray declaredTag(const XmlElement &declaration, const Definition &scope)
    {
        QByteArray form = declaration.attribute("form");
        if (form.isEmpty())
            form = scope.root->attribute(declaration.name.local + "FormDefault");
        const bool isQualified = &declaration == scope.element || form == "qualified";
        return tagOf(
            {isQualified ? scope.targetNamespace : QByteArray(), declaration.attribute("name")});
    }

    // Adds the parts in `names`, or else all that have not been added yet.
    void addParts(SampleContent &out, const XmlElement &user, const QByteArray &names)
    {
        const Definition *message = follow("message", user, "message");
        if (!message)
            return;
        for (const XmlElement &part : message->element->children) {
            const bool isWanted = names.isEmpty()
                ? !m_addedParts.contains(&part)
                : names.split(' ').contains(part.attribute("name"));
            if (part.name.local != "part" || !isWanted)
                continue;
            m_addedParts.append(&part);
            if (part.attribute("element").isEmpty())
                addElement(out, part, *message);
            else if (const Definition *element = follow("element", part, "element"))
                visit(out, *element->element, *element);
        }
    }

    void visit(SampleContent &out, const XmlElement &node, const Definition &scope)
    {
        if (++m_steps > maxSampleSteps || m_path.size() > maxSampleDepth)
            m_outcome = Error{ErrorCode::Exhausted, u"the envelope would be too large"_s};
        const bool isOptional = node.name.local == "attribute"
            ? &node != scope.element && node.attribute("use") != "required"
            : node.attribute("minOccurs") == "0";
        const bool isRecursive = std::ranges::count(m_path, &node) > 0;
        if (!m_outcome || isRecursive || node.attribute("maxOccurs") == "0")
            return;
        if (node.attribute("use") == "prohibited") {
            out.attributes.remove(node.attribute("name"));
            return;
        }
        if (isOptional && m_optional == OptionalParts::Omit)
            return;

        if (const QByteArray most = node.attribute("maxOccurs"); !most.isEmpty() && most != "1")
            out.lines.append(isOptional ? "<!-- Optional, may repeat -->" : "<!-- May repeat -->");
        else if (isOptional && node.name.local != "attribute")
            out.lines.append("<!-- Optional -->");
        m_path.push_back(&node);
        expand(out, node, scope);
        m_path.pop_back();
    }

    void expand(SampleContent &out, const XmlElement &node, const Definition &scope)
    {
        const QByteArray &kind = node.name.local;
        if (const QByteArray ref = node.attribute("ref"); ref.startsWith("xml:")) {
            out.attributes.insert("xml:" + tagOf({{}, node.resolve(ref).local}), "?");
        } else if (!ref.isEmpty()) {
            const ExpandedName name = reference(node, "ref", scope);
            if (const Definition *target = isBuiltIn(name) ? nullptr : require(kind, name))
                visit(out, *target->element, *target);
        } else if (kind == "element") {
            addElement(out, node, scope);
        } else if (kind == "attribute") {
            out.attributes.insert(declaredTag(node, scope), sampleValue(node));
        } else if (kind == "any") {
            out.lines.append("<!-- Any element -->");
        } else if (kind != "annotation" && kind != "simpleType") {
            if (kind == "choice")
                out.lines.append("<!-- Keep one of these alternatives -->");
            if (kind == "extension" || kind == "restriction")
                addType(out, reference(node, "base", scope));
            if (kind == "restriction") // It inherits attributes, but repeats its elements.
                out.lines.clear();
            if (node.attribute("mixed") == "true")
                out.text = "?";
            for (const XmlElement &child : node.children)
                visit(out, child, scope);
        }
    }

    void addElement(SampleContent &out, const XmlElement &declaration, const Definition &scope)
    {
        const QByteArray tag = declaredTag(declaration, scope);
        SampleContent content;
        if (const XmlElement *type = declaration.child("complexType"))
            visit(content, *type, scope);
        else
            addType(content, reference(declaration, "type", scope));
        if (!content.text.isEmpty())
            content.text = sampleValue(declaration);
        out.add(tag, content);
    }

    void addType(SampleContent &out, const ExpandedName &name)
    {
        if (name.local.isEmpty() || isBuiltIn(name) || m_wsdl.find("simpleType", name))
            out.text = "?";
        else if (const Definition *type = require("complexType", name))
            visit(out, *type->element, *type);
    }

    static bool isBuiltIn(const ExpandedName &name)
    {
        return name.uri == "http://www.w3.org/2001/XMLSchema" || name.uri == soapEncodingNamespace;
    }

    const Wsdl &m_wsdl;
    const OptionalParts m_optional;
    QMap<QByteArray, QByteArray> m_prefixes; // By namespace.
    QList<const XmlElement *> m_addedParts;
    std::vector<const XmlElement *> m_path;
    int m_steps = 0;
    Result<void> m_outcome;
};

} // namespace

Result<QByteArray> sampleEnvelope(const Wsdl &wsdl, const WsdlPort &port,
                                  const QByteArray &operation, OptionalParts optional)
{
    return SampleBuilder(wsdl, optional).build(port, operation);
}

} // namespace millrace
