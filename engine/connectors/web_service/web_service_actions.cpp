// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/web_service/web_service_actions.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tcp_connect.h"
#include "engine/connectors/tls_properties.h"
#include "engine/connectors/web_service/sample_envelope.h"
#include "engine/connectors/web_service/soap_client.h"
#include "engine/model/settings/property_values.h"

#include <map>

namespace millrace {

namespace {

constexpr qsizetype maxListedOperations = 20'000;

// An action's request with the WSDL that its settings name.
struct WsdlSession
{
    const ActionRequest &request;
    const SharedTls &tls;
    const SoapClient &client;
    const Wsdl &wsdl;
};

ActionHandler withWsdl(Wsdl::Schemas schemas, Result<ActionOutcome> (*action)(const WsdlSession &))
{
    return [schemas, action](const ActionRequest &request) -> Result<ActionOutcome> {
        ASSIGN_OR_RETURN(const SharedTls tls,
                         loadTls(request.properties, request.context.limits(), TlsRole::Client));
        const SoapClient client(request.properties, request.context.limits(), tls, request.stop);
        ASSIGN_OR_RETURN(const Wsdl wsdl, client.loadWsdl(schemas));
        return action({request, tls, client, wsdl});
    };
}

PropertyTree stringElement(const QByteArray &text)
{
    return {"string", {}, text, {}};
}

PropertyTree definitionEntry(const QByteArray &key, const char *className,
                             std::vector<PropertyTree> members)
{
    const PropertyTree value{QByteArray("com.mirth.connect.connectors.ws.DefinitionServiceMap_-")
                                 + className,
                             {},
                             {},
                             std::move(members)};
    return {"entry", {}, {}, {stringElement(key), value}};
}

// OIE's editor fills its lists of services, ports and operations from this.
std::vector<PropertyTree> definitionMap(const Wsdl &wsdl)
{
    std::map<QByteArray, std::vector<PropertyTree>> services;
    for (const WsdlPort &port : wsdl.ports()) {
        PropertyTree names{"operations", {}, {}, {}};
        PropertyTree actions{"actions", {}, {}, {}};
        for (const WsdlOperation &operation : wsdl.operations(port)) {
            names.children.push_back(stringElement(operation.name));
            actions.children.push_back(stringElement(operation.action));
        }
        const PropertyTree location{"locationURI", {}, port.address, {}};
        services[port.service].push_back(
            definitionEntry(port.name, "PortInformation", {names, actions, location}));
    }
    std::vector<PropertyTree> entries;
    for (const auto &[service, ports] : services) {
        PropertyTree map{"map", {}, {}, ports};
        map.attributes.emplace_back("class", "linked-hash-map");
        entries.push_back(definitionEntry(service, "DefinitionPortMap", {map}));
    }
    return entries;
}

bool hasEnvelope(const PropertyTree &properties)
{
    return !properties.trimmed("envelope").isEmpty();
}

// Fills an envelope that is empty, or is still the sample of the operation that was selected
// before. The operation can be selected without its schemas, so their absence is only mentioned.
void proposeEnvelope(const WsdlSession &session, const WsdlPort &port, const QByteArray &operation,
                     ActionOutcome &outcome)
{
    const PropertyTree &properties = session.request.properties;
    const QByteArray previous = properties.value("operation").trimmed();
    if (hasEnvelope(properties) && previous == operation)
        return;

    const Result<Wsdl> wsdl = session.client.loadWsdl(Wsdl::Schemas::Load);
    const auto sampleFor = [&](const QByteArray &name) {
        return wsdl ? sampleEnvelope(*wsdl, port, name, OptionalParts::Include) : wsdl.error();
    };
    const Result<QByteArray> previousSample = sampleFor(previous);
    const bool isSample = previousSample && *previousSample == properties.value("envelope");
    if (hasEnvelope(properties) && !isSample) {
        outcome.message += u" The envelope was kept, so check that it fits."_s;
        return;
    }

    const Result<QByteArray> envelope = sampleFor(operation);
    if (!envelope) {
        outcome.message += u" No envelope was generated: "_s + envelope.error().message;
        return;
    }
    outcome.changes.push_back({"envelope", *envelope});
    outcome.message += u" Replace each \"?\" in the envelope with a value."_s;
}

Result<ActionOutcome> selectOperation(const WsdlSession &session, const WsdlPort &port,
                                      const WsdlOperation &operation)
{
    ActionOutcome outcome{
        .message = u"Selected the operation \"%1\"."_s.arg(QString::fromUtf8(operation.name))};
    outcome.changes = {{"service", port.service},
                       {"port", port.name},
                       {"operation", operation.name},
                       {"soapAction", operation.action}};
    for (const SettingChange &change : outcome.changes) {
        if (hasVariable(change.text)) // The service could make the channel send it any secret.
            return Error{
                ErrorCode::Invalid,
                u"The WSDL has a variable in \"%1\"."_s.arg(QString::fromUtf8(change.text))};
    }
    outcome.changes.push_back({"wsdlDefinitionMap/map", {}, definitionMap(session.wsdl)});
    if (session.client.addressOf(port) != port.address)
        outcome.message += u" The Location URI still overrides the address of its port."_s;
    proposeEnvelope(session, port, operation.name, outcome);
    return outcome;
}

Result<ActionOutcome> getOperations(const WsdlSession &session)
{
    const auto localName = [](const QByteArray &name) {
        return QString::fromUtf8(name).section(u'}', -1);
    };

    ActionQuestion question{.text = SpecText::tr("Choose an operation.")};
    std::map<QString, std::pair<WsdlPort, WsdlOperation>> offered;
    qsizetype count = 0;
    for (const WsdlPort &port : session.wsdl.ports()) {
        ActionOption heading{localName(port.service) + u'/' + localName(port.name)};
        for (const WsdlOperation &operation : session.wsdl.operations(port)) {
            if (++count > maxListedOperations)
                return Error{ErrorCode::Exhausted, u"The WSDL has too many operations."_s};
            const QString name = QString::fromUtf8(operation.name);
            const QString value = heading.value + u'/' + name;
            if (offered.try_emplace(value, port, operation).second)
                heading.children.push_back({value, name});
        }
        if (!heading.children.empty())
            question.options.push_back(std::move(heading));
    }

    const ActionAnswers &answers = session.request.answers;
    if (answers.empty() && offered.size() > 1)
        return ActionOutcome{.question = question};

    const auto chosen = answers.empty() ? offered.begin() : offered.find(answers[0].first());
    if (chosen == offered.end())
        return Error{ErrorCode::NotFound, u"The WSDL has no such SOAP operation."_s};
    return selectOperation(session, chosen->second.first, chosen->second.second);
}

Result<ActionOutcome> generateEnvelope(const WsdlSession &session)
{
    ASSIGN_OR_RETURN(const WsdlPort port, session.client.selectedPort(session.wsdl));
    if (session.request.answers.empty()) {
        ActionQuestion question{
            .text = hasEnvelope(session.request.properties)
                ? SpecText::tr("Replace the SOAP envelope with a new one?")
                : SpecText::tr("Choose what the SOAP envelope should contain.")};
        question.options.push_back({u"all"_s, SpecText::tr("With optional elements")});
        question.options.push_back({u"required"_s, SpecText::tr("With required elements only")});
        return ActionOutcome{.question = question};
    }
    const QString answer = session.request.answers[0].first();
    if (answer != "all"_L1 && answer != "required"_L1)
        return Error{ErrorCode::Invalid, u"The answer must be \"all\" or \"required\"."_s};
    const Result<QByteArray> envelope = sampleEnvelope(
        session.wsdl, port, session.request.properties.value("operation").trimmed(),
        answer == "all"_L1 ? OptionalParts::Include : OptionalParts::Omit);
    if (!envelope)
        return envelope.error();
    return ActionOutcome{u"Replace each \"?\" in the envelope with a value."_s,
                         {SettingChange{"envelope", *envelope}}};
}

Result<ActionOutcome> testServiceConnection(const WsdlSession &session)
{
    ASSIGN_OR_RETURN(const WsdlPort port, session.client.selectedPort(session.wsdl));
    return testUrlConnection(session.request.context.limits().gate, session.client.addressOf(port),
                             session.tls, session.request.stop);
}

} // namespace

void addWebServiceActions(ConnectorType &type)
{
    type.addAction({"get-operations", SpecText::tr("Get operations"),
                    SpecText::tr("Reads the WSDL and fills in the service, port, operation and "
                                 "SOAP action, and an empty envelope."),
                    "wsdlUrl"},
                   withWsdl(Wsdl::Schemas::Skip, getOperations));
    type.addAction(testConnectionAction("locationURI"),
                   withWsdl(Wsdl::Schemas::Skip, testServiceConnection));
    type.addAction({"generate-envelope", SpecText::tr("Generate envelope"),
                    SpecText::tr("Writes a sample request for the operation."), "operation"},
                   withWsdl(Wsdl::Schemas::Load, generateEnvelope));
}

} // namespace millrace
