// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/web_service/soap_client.h"

#include "engine/base/literals.h"
#include "engine/connectors/url_content.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr int maxSoapRedirects = 20;

// Whether content and credentials that are meant for `from` may go to `to`.
bool isSameSoapServer(const QUrl &from, const QUrl &to)
{
    const int defaultPort = from.scheme() == "https"_L1 ? 443 : 80;
    const bool addsTls = from.scheme() == "http"_L1 && to.scheme() == "https"_L1;
    return from.host() == to.host()
        && (addsTls
            || (from.scheme() == to.scheme() && from.port(defaultPort) == to.port(defaultPort)));
}

QString displayedSoapUrl(const QUrl &url)
{
    return url.toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery);
}

} // namespace

SoapClient::SoapClient(const PropertyTree &settings, const ConnectorLimits &limits,
                       const SharedTls &tls, std::stop_token stop)
    : m_settings(settings), m_limits(limits), m_stop(std::move(stop))
{
    m_options.tls = tls;
    m_options.gate = limits.gate;
    m_options.connectTimeout = m_options.idleTimeout = std::chrono::milliseconds(
        std::clamp<qint64>(settings.number("socketTimeout", 30000), 0, 24LL * 3600 * 1000));
    m_options.maxResponseBytes = limits.maxFrameBytes;
    if (settings.flag("useAuthentication", false)) {
        m_options.authentication = HttpAuthentication::PreemptiveBasic;
        m_options.credentials = {settings.value("username"), settings.value("password")};
    }
}

Result<Wsdl> SoapClient::loadWsdl(Wsdl::Schemas schemas) const
{
    const QUrl first(m_settings.trimmed("wsdlUrl"));
    if (!first.isValid() || first.isRelative())
        return Error{ErrorCode::Invalid, u"the WSDL URL must be an http:, https: or file: URL"_s};
    return Wsdl::load(first, schemas, [&](const QUrl &url) -> Result<QByteArray> {
        // Whoever can alter such an import could choose where messages go.
        if (first.scheme() == "https"_L1 && url.scheme() != "https"_L1
            && schemas == Wsdl::Schemas::Skip && m_settings.trimmed("locationURI").isEmpty())
            return Error{ErrorCode::Invalid, u"it does not use HTTPS; set the Location URI"_s};
        HttpRequest options = m_options;
        if (options.authentication != HttpAuthentication::None)
            options.authentication = isSameSoapServer(first, url) ? HttpAuthentication::Basic
                                                                  : HttpAuthentication::None;
        ASSIGN_OR_RETURN(const HttpResponse response, readUrl(url, options, m_limits, m_stop));
        return xmlBodyText({response.headers, response.body});
    });
}

Result<WsdlPort> SoapClient::selectedPort(const Wsdl &wsdl) const
{
    return wsdl.port(m_settings.value("service").trimmed(), m_settings.value("port").trimmed());
}

QByteArray SoapClient::addressOf(const WsdlPort &port) const
{
    const QByteArray location = m_settings.value("locationURI").trimmed();
    return location.isEmpty() ? port.address : location;
}

Result<HttpResponse> SoapClient::post(HttpClient &http, const WsdlPort &port,
                                      const MimePart &entity) const
{
    HttpRequest request = m_options;
    request.method = "POST";
    request.url = addressOf(port);
    request.headers = entity.headers;
    request.body = entity.body;
    // A service behind a TLS proxy often advertises its internal address.
    if (m_settings.trimmed("locationURI").isEmpty()
        && QUrl(m_settings.trimmed("wsdlUrl")).scheme() == "https"_L1
        && QUrl::fromEncoded(request.url).scheme() != "https"_L1)
        return Error{
            ErrorCode::Invalid,
            u"the WSDL uses HTTPS, but the address in it does not; set the Location URI"_s};

    // HttpClient would follow 301 with a GET, which drops the message.
    for (int redirects = 0;; ++redirects) {
        Result<HttpResponse> response = http.send(request, {.token = m_stop});
        if (!response)
            return response;
        const QUrl from = QUrl::fromEncoded(request.url);
        if (redirects == maxSoapRedirects || !hasHeader(response->headers, "Location")
            || !QList<int>{301, 307, 308}.contains(response->statusCode))
            return response;
        const QUrl to = from.resolved(
            QUrl::fromEncoded(headerValue(response->headers, "Location")));
        if (!isSameSoapServer(from, to))
            return Error{ErrorCode::Io,
                         u"the service redirects to another server, %1; set the Location URI"_s.arg(
                             displayedSoapUrl(to))};
        request.url = to.toEncoded();
    }
}

} // namespace millrace
