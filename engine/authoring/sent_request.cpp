// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/sent_request.h"

#include "engine/authoring/documents.h"
#include "engine/authoring/sent_content.h"
#include "engine/connectors/http/http_request_builder.h"
#include "engine/connectors/name_values.h"
#include "engine/connectors/template_bytes.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/settings/property_values.h"

#include <algorithm>

namespace millrace::authoring {

namespace {

// Collects the parts of a SentRequest from the settings of one connector.
class RequestReader
{
public:
    RequestReader(const ConnectorMessage &message, const PropertyTree &sent,
                  const ConnectorTypeInfo &type)
        : m_message(message), m_sent(sent), m_type(type),
          m_specs(effectiveSpecs(type.properties, sent))
    {}

    SentRequest read()
    {
        const PropertySpec *payload = specOf(m_type.payloadKey);
        m_request.runsScript = payload && payload->kind == PropertyKind::Script;
        if (m_request.runsScript)
            return m_request;

        m_request.addressLabel = m_type.summaryLabel;
        m_request.address = m_type.summary ? m_type.summary(m_sent) : QString();
        m_request.isAddressAChannel = m_type.summaryKind == PropertyKind::Channel;
        if (payload && isInUse(*payload, m_type, m_sent))
            m_request.content = m_sent.value(payload->key);
        if (m_type.transportName == "HTTP Sender"_L1 && readHttpRequest())
            return m_request;

        if (m_type.transportName == "Web Service Sender"_L1)
            readServiceAddress();
        if ((m_type.transportName == "TCP Sender"_L1 && m_sent.flag("dataTypeBinary", false))
            || (m_type.transportName == "File Writer"_L1 && m_sent.flag("binary", false)))
            checkContent(templateBytes({}, m_request.content, ContentForm::Binary,
                                       Charset::named(u"UTF-8"_s).value()));
        for (const PropertySpec &spec : m_specs)
            readSetting(spec);
        return m_request;
    }

private:
    const PropertySpec *specOf(const QByteArray &key) const
    {
        const auto found = std::ranges::find(m_specs, key, &PropertySpec::key);
        return found == m_specs.end() ? nullptr : &*found;
    }

    std::optional<Value> variable(const QString &name) const
    {
        for (const ValueMap *map : {&m_message.responseMap, &m_message.connectorMap,
                                    &m_message.channelMap, &m_message.sourceMap}) {
            if (map->contains(name))
                return map->value(name);
        }
        return std::nullopt;
    }

    void add(const QString &label, const QByteArray &name, const QByteArray &value)
    {
        m_request.fields.push_back(
            {label, QString::fromUtf8(name),
             QString::fromUtf8(isCredentialName(name) ? QByteArray(credentialMask) : value)});
    }

    template<typename T>
    void check(const Result<T> &result)
    {
        if (!result && m_request.error.isEmpty())
            m_request.error = result.error().message;
    }

    // The connector gets the attachments in place of their tokens, which are not valid Base64.
    template<typename T>
    void checkContent(const Result<T> &result)
    {
        if (!m_request.content.contains("${ATTACH:")
            && !m_request.content.contains("${DICOMMESSAGE}"))
            check(result);
    }

    // Returns the rows of a table, or of the map variable that replaces it. The global maps are not
    // part of a message, so for a variable in those, only its name is added to the fields.
    HttpHeaders rowsOf(const PropertySpec &table)
    {
        HttpHeaders rows;
        const bool isTableUsed = isInUse(table, m_type, m_sent);
        if (isTableUsed) {
            rows = nameValues(m_sent.find(table.key));
        } else if (const PropertySpec *source = specOf(table.key + "Variable");
                   source && isInUse(*source, m_type, m_sent)) {
            if (const std::optional<Value> map = variable(m_sent.trimmed(source->key)))
                rows = nameValues(*map);
            else
                add(source->label, {}, m_sent.value(source->key));
        }

        const bool isHttp = m_type.transportName == "HTTP Sender"_L1
            || m_type.transportName == "Web Service Sender"_L1;
        if (isHttp && table.key == "headers")
            check(checkHeaders(rows, isTableUsed ? HeaderOrigin::Table : HeaderOrigin::Variable));
        for (auto &[name, value] : rows) {
            if (isCredentialName(name))
                value = credentialMask;
        }
        return rows;
    }

    // Uses the connector's own code, so that the URL and the headers are exactly those it sends.
    bool readHttpRequest()
    {
        const HttpHeaders headers = rowsOf(*specOf("headers"));
        const HttpHeaders parameters = rowsOf(*specOf("parameters"));
        OutgoingMessage outgoing;
        outgoing.properties = &m_sent;
        const Result<HttpRequest> http = buildHttpRequest(outgoing, headers, parameters);
        checkContent(http);
        if (!http) {
            m_request.fields.clear();
            return false;
        }

        m_request.addressLabel.clear();
        m_request.address = QString::fromUtf8(http->method + ' ' + http->url);
        for (const auto &[name, value] : http->headers)
            add({}, name, value);
        if (http->authentication != HttpAuthentication::None)
            add({}, "Authorization", {});

        // A compressed or binary body, or one in another encoding, is shown as it was written.
        if (http->body && http->body->isValidUtf8() && !http->body->contains('\0'))
            m_request.content = *http->body;
        return true;
    }

    // Without a Location URI, the address is in the WSDL, which a preview does not fetch.
    void readServiceAddress()
    {
        const bool isKnown = !m_sent.trimmed("locationURI").isEmpty();
        m_request.addressLabel = isKnown ? QString() : specOf("wsdlUrl")->label;
        if (isKnown)
            m_request.address.prepend("POST "_L1);
        if (m_sent.flag("useAuthentication", false))
            add({}, "Authorization", {});
    }

    void readSetting(const PropertySpec &spec)
    {
        const TemplateTarget target = targetOf(spec);
        const bool isTable = spec.kind == PropertyKind::NameValues
            || spec.kind == PropertyKind::StringMap;
        if (isTable && spec.use == PropertyUse::Template) {
            for (const auto &[name, value] : rowsOf(spec))
                add(target == TemplateTarget::Headers ? QString() : spec.label, name, value);
            return;
        }

        const PropertyTree *element = m_sent.find(spec.key);
        if (!element || !isInUse(spec, m_type, m_sent))
            return;

        if (target == TemplateTarget::Sql) {
            int number = 0;
            for (const QByteArray &value : sentSqlValues(m_sent))
                add({}, '?' + QByteArray::number(++number), value);
        } else if (spec.key == "mapVariables") {
            for (const PropertyTree &name : element->children) {
                if (const std::optional<Value> value = variable(QString::fromUtf8(name.text)))
                    add(spec.label, name.text, value->toText().toUtf8());
            }
        } else if (!spec.columns.empty() && spec.use == PropertyUse::Template) {
            for (const PropertyTree &row : element->children) // Attachments, by their names.
                add(spec.label, {},
                    row.children.empty() ? row.text : row.value(spec.columns[0].key));
        } else if (isEnvelopeText(spec) && !element->text.trimmed().isEmpty()
                   && QString::fromUtf8(element->text.trimmed()) != m_request.address) {
            add(spec.label, {}, element->text);
        }
    }

    // Rare lines are technical, such as the name of a variable. A rare Bcc is still a recipient.
    static bool isEnvelopeText(const PropertySpec &spec)
    {
        const TemplateTarget target = targetOf(spec);
        return spec.use == PropertyUse::Template && spec.kind == PropertyKind::Text
            && (target == TemplateTarget::MailAddresses || target == TemplateTarget::Parameters
                || (target == TemplateTarget::Line && spec.rank == PropertyRank::Usual));
    }

    const ConnectorMessage &m_message;
    const PropertyTree &m_sent;
    const ConnectorTypeInfo &m_type;
    const std::vector<PropertySpec> m_specs;
    SentRequest m_request;
};

} // namespace

SentRequest sentRequest(const ConnectorMessage &message,
                        const std::vector<ConnectorTypeInfo> &types)
{
    SentRequest unknown;
    unknown.content = message.sent ? message.sent->data : QByteArray();
    const Result<PropertyTree> sent = readElement(unknown.content);
    const auto type = sent
        ? std::ranges::find(types, sentPropertiesClass(*sent), &ConnectorTypeInfo::propertiesClass)
        : types.end();
    return type == types.end() ? unknown : RequestReader(message, *sent, *type).read();
}

QString withheldReason(const ConnectorMessage &message)
{
    const QString leadIn = u"Not sent: "_s;
    const QString reason = errorReason(message.processingError);
    return reason.startsWith(leadIn) ? reason.mid(leadIn.size()) : reason;
}

} // namespace millrace::authoring
