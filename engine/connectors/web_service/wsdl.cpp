// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/web_service/wsdl.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"

#include <QByteArrayList>

#include <algorithm>

namespace millrace {

namespace {

constexpr size_t maxWsdlDocuments = 500;
constexpr qint64 maxWsdlBytes = 32 << 20;

std::vector<WsdlOperation> operationsOf(const XmlElement &binding)
{
    std::vector<WsdlOperation> operations;
    for (const XmlElement &operation : binding.children) {
        if (operation.name.local != "operation")
            continue;
        const XmlElement *soap = operation.child("operation");
        operations.push_back(
            {operation.attribute("name"), soap ? soap->attribute("soapAction") : QByteArray()});
    }
    return operations;
}

} // namespace

QByteArray wsdlSoapNamespace(SoapVersion version)
{
    return version == SoapVersion::Soap11 ? "http://schemas.xmlsoap.org/wsdl/soap/"
                                          : "http://schemas.xmlsoap.org/wsdl/soap12/";
}

Result<Wsdl> Wsdl::load(const QUrl &url, Schemas schemas, const Fetch &fetch)
{
    Wsdl wsdl;
    std::vector<Import> sources{Import{url}};
    qint64 bytes = 0;
    for (size_t i = 0; i < sources.size(); ++i) {
        const Import source = sources[i];
        const auto failure = [&source](const QString &reason, ErrorCode code = ErrorCode::Invalid) {
            return Error{code,
                         u"cannot load %1: %2"_s.arg(
                             QString::fromUtf8(maskedUrl(source.url.toEncoded())), reason)};
        };
        const Result<QByteArray> text = fetch(source.url);
        if (!text)
            return failure(text.error().message, text.error().code);
        bytes += text->size();
        if (bytes > maxWsdlBytes)
            return failure(u"the WSDL is larger than %1 MB"_s.arg(maxWsdlBytes >> 20));
        Result<XmlElement> root = XmlElement::parse(*text);
        if (!root)
            return failure(root.error().message);
        if (root->name.local != "definitions" && root->name.local != "schema")
            return failure(u"it is not a WSDL 1.1 document or a schema"_s);
        wsdl.m_documents.push_back(std::make_shared<const XmlElement>(std::move(*root)));

        for (const Import &next : wsdl.addDefinitions(*wsdl.m_documents.back(), source, schemas)) {
            if (next.url.isLocalFile() && !source.url.isLocalFile())
                return failure(u"it imports a local file"_s);
            if (std::ranges::find(sources, next) == sources.end())
                sources.push_back(next);
            if (sources.size() > maxWsdlDocuments)
                return failure(u"the WSDL has more than %1 documents"_s.arg(maxWsdlDocuments));
        }
    }
    return wsdl;
}

std::vector<Wsdl::Import> Wsdl::addDefinitions(const XmlElement &root, const Import &source,
                                               Schemas schemas)
{
    QByteArray uri = root.attribute("targetNamespace");
    if (uri.isEmpty())
        uri = source.inheritedNamespace;
    std::vector<Import> imports;
    for (const XmlElement &element : root.children) {
        const QByteArray &kind = element.name.local;
        const QByteArray location = element.attribute(root.name.local == "schema" ? "schemaLocation"
                                                                                  : "location");
        if (!location.isEmpty()) {
            imports.push_back({source.url.resolved(QUrl(QString::fromUtf8(location))),
                               kind == "import" ? QByteArray() : uri});
        } else if (kind == "service") {
            m_services.push_back({&element, &root, uri});
        } else if (kind != "types" && kind != "schema") {
            const ExpandedName name{uri, element.attribute("name")};
            m_definitions.emplace(std::pair(kind, name.toText()), Definition{&element, &root, uri});
        } else if (schemas == Schemas::Load) {
            const std::vector<Import> nested = addDefinitions(element, source, schemas);
            imports.insert(imports.end(), nested.begin(), nested.end());
        }
    }
    return imports;
}

std::vector<WsdlPort> Wsdl::ports() const
{
    std::vector<WsdlPort> all;
    for (const Definition &service : m_services) {
        const auto nameOf = [&service](const XmlElement &named) {
            return ExpandedName{service.targetNamespace, named.attribute("name")}.toText();
        };
        for (const XmlElement &element : service.element->children) {
            const XmlElement *address = element.child("address");
            for (const SoapVersion version : {SoapVersion::Soap11, SoapVersion::Soap12}) {
                if (address && address->name.uri == wsdlSoapNamespace(version)) {
                    all.push_back({nameOf(*service.element), nameOf(element),
                                   element.resolve(element.attribute("binding")), version,
                                   address->attribute("location").trimmed()});
                }
            }
        }
    }
    return all;
}

std::vector<WsdlOperation> Wsdl::operations(const WsdlPort &endpoint) const
{
    const Definition *binding = find("binding", endpoint.binding);
    return binding ? operationsOf(*binding->element) : std::vector<WsdlOperation>();
}

Result<WsdlPort> Wsdl::port(const QByteArray &service, const QByteArray &name) const
{
    QByteArrayList offered;
    for (const WsdlPort &each : ports()) {
        if (each.service == service && each.name == name)
            return each;
        offered.append(each.name + " in " + each.service);
    }
    return Error{
        ErrorCode::NotFound,
        u"the WSDL has no SOAP port \"%1\" in the service \"%2\"; it has %3"_s.arg(
            QString::fromUtf8(name), QString::fromUtf8(service),
            offered.isEmpty() ? u"none"_s : QString::fromUtf8(offered.mid(0, 10).join(", ")))};
}

const Wsdl::Definition *Wsdl::find(const QByteArray &kind, const ExpandedName &name) const
{
    const auto found = m_definitions.find({kind, name.toText()});
    return found == m_definitions.end() ? nullptr : &found->second;
}

} // namespace millrace
