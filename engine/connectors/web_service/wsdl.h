// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/web_service/soap_envelope.h"

#include <QUrl>

#include <functional>
#include <map>
#include <memory>

namespace millrace {

/// An operation that a port offers.
struct WsdlOperation
{
    QByteArray name;
    QByteArray action;
};

/// A SOAP endpoint. The names of the service and the port have the form "{namespace}name".
struct WsdlPort
{
    QByteArray service;
    QByteArray name;
    ExpandedName binding;
    SoapVersion version = SoapVersion::Soap11;
    QByteArray address;
};

/// A service description (WSDL 1.1) with the documents that it imports. Immutable and thread-safe.
class Wsdl
{
public:
    /// Returns the document at a URL, in UTF-8.
    using Fetch = std::function<Result<QByteArray>(const QUrl &)>;
    /// Only sample envelopes need the schemas, which may be on servers that are out of reach.
    enum class Schemas { Skip, Load };

    /// A named child of `<definitions>` or `<schema>`. Valid as long as the Wsdl is.
    struct Definition
    {
        const XmlElement *element = nullptr;
        const XmlElement *root = nullptr;
        QByteArray targetNamespace = {};
    };

    /// Fails with the error of `fetch`, or with Invalid if a document is malformed, if there are
    /// too many, or if a remote one imports a local file.
    static Result<Wsdl> load(const QUrl &url, Schemas schemas, const Fetch &fetch);

    /// Returns the ports that use SOAP, in document order.
    std::vector<WsdlPort> ports() const;
    /// Fails with NotFound, listing the ports that exist.
    Result<WsdlPort> port(const QByteArray &service, const QByteArray &name) const;
    /// Returns the operations of a port, in document order.
    std::vector<WsdlOperation> operations(const WsdlPort &endpoint) const;
    /// Looks up a definition of a kind such as "binding" or "complexType". Returns null if none.
    const Definition *find(const QByteArray &kind, const ExpandedName &name) const;

private:
    struct Import
    {
        QUrl url;
        QByteArray inheritedNamespace = {}; ///< For an included schema that declares none.

        bool operator==(const Import &) const = default;
    };

    std::vector<Import> addDefinitions(const XmlElement &root, const Import &source,
                                       Schemas schemas);

    std::vector<std::shared_ptr<const XmlElement>> m_documents;
    std::map<std::pair<QByteArray, QByteArray>, Definition> m_definitions; ///< By kind and name.
    std::vector<Definition> m_services;
};

/// Returns the namespace of the WSDL extension elements for a version of SOAP.
QByteArray wsdlSoapNamespace(SoapVersion version);

} // namespace millrace
