// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/oie_client.h"

#include "engine/channel_xml/xml_tree.h"
#include "engine/model/errors/oie_error.h"
#include "engine/net/certificates.h"
#include "engine/net/socket.h"

#include <QRegularExpression>

namespace millrace::oie {
namespace {

using namespace std::chrono_literals;

// An error is a Java exception as XML, with its causes nested, or plain text, or HTML, or empty.
QString reasonIn(const HttpResponse &response)
{
    static const QRegularExpression message(u"<(detailMessage|message)>[^<]+</\\1>"_s);
    const QString body = QString::fromUtf8(response.body).trimmed();
    QString reason = body.startsWith(u'<') ? QString() : body;
    for (const QRegularExpressionMatch &match : message.globalMatch(body)) {
        const Result<PropertyTree> element = readXml(match.captured().toUtf8());
        const QString text = element ? QString::fromUtf8(element->text) : QString();
        // The rest of a script's error quotes its code, which may have passwords.
        if (const QString details = oieScriptErrorDetails(u"MirthJavascriptTransformerException"_s
                                                          + text);
            !details.isEmpty())
            return details.left(300);
        if (!text.trimmed().isEmpty())
            reason = text;
    }
    reason = reason.trimmed().section(u'\n', 0, 0).left(300);
    return reason.isEmpty() ? u"HTTP status %1"_s.arg(response.statusCode) : reason;
}

QString withoutQuery(const QByteArray &path)
{
    return QString::fromLatin1(path).section(u'?', 0, 0);
}

} // namespace

Result<Client> Client::open(ServerRecords &records, const QString &name,
                            std::shared_ptr<Session> session, Cancellation cancellation)
{
    Client client(records, std::move(session), std::move(cancellation));
    ASSIGN_OR_RETURN(const ServerRecord record, records.read(name));
    client.m_profile = record.profile;
    ASSIGN_OR_RETURN(client.m_url, apiUrl(record.profile.url));
    if (client.m_url.scheme() == u"https") {
        // The certificate that OIE creates for itself names no host.
        const bool isPinned = !record.profile.certificate.isEmpty();
        const TlsConfig config{.trustedCertificates = record.profile.certificate,
                               .trustsSystemAuthorities = !isPinned,
                               .verifiesHostName = !isPinned,
                               .allowsExpired = isPinned};
        ASSIGN_OR_RETURN(client.m_tls, TlsContext::create(config, TlsRole::Client));
    }
    return client;
}

Result<void> Client::checkWritable() const
{
    if (m_profile.access == ServerProfile::Access::ReadWrite)
        return {};
    return Error{ErrorCode::Invalid,
                 u"Server \"%1\" is read-only. Allow changes in its profile first"_s.arg(name())};
}

HttpRequest Client::request(const QByteArray &method, const QByteArray &path) const
{
    HttpRequest request;
    request.method = method;
    request.url = m_url.toEncoded() + path;
    request.headers = {{"X-Requested-With", "Millrace"}, {"Accept", "application/xml, text/plain"}};
    request.connectTimeout = 15s;
    request.idleTimeout = method == "GET" ? 2min
                                          : 10min; // A deployment waits for the channel to stop.
    request.maxResponseBytes = 256 << 20;
    request.tls = m_tls;
    return request;
}

Result<HttpResponse> Client::exchange(const HttpRequest &request)
{
    // libcurl silently repeats a request if a connection that it has reused is cut.
    if (request.method != "GET")
        m_http = std::make_unique<HttpClient>();
    Result<HttpResponse> response = m_http->send(request, m_cancellation);
    if (response || response.error().code == ErrorCode::Stopped)
        return response;

    const QString &reason = response.error().message;
    switch (m_http->lastFailure()) {
    case HttpFailure::ResponseTooLarge: return Error{ErrorCode::Exhausted, reason};
    case HttpFailure::Tls:
        if (const auto presented = readServerCertificate(m_profile.url);
            presented && presented->info.pem.trimmed() != m_profile.certificate.trimmed()) {
            const QString what = m_profile.certificate.isEmpty() ? u"cannot be verified"_s
                                                                 : u"has changed"_s;
            return Error{
                ErrorCode::Io,
                u"The certificate of server \"%1\" %2, so nothing was sent. If SHA-256 %3 is the right one, trust it in the server's profile"_s
                    .arg(name(), what, QString::fromLatin1(presented->info.fingerprint))};
        }
        break;
    default: break;
    }

    return Error{response.error().code == ErrorCode::Timeout ? ErrorCode::Timeout : ErrorCode::Io,
                 u"The connection to server \"%1\" failed: %2"_s.arg(name(), reason)};
}

// Servers lock an account after a few wrong passwords, so a refusal is stored and never repeated.
Result<QByteArray> Client::cookieOtherThan(const QByteArray &expired)
{
    const std::lock_guard lock(m_session->mutex);
    if (m_session->url == m_url && m_session->cookie != expired && !m_session->cookie.isEmpty())
        return m_session->cookie;
    m_session->cookie.clear();
    ASSIGN_OR_RETURN(const ServerRecord record, m_records->read(name()));
    const auto hasSameLogin = [this](const ServerProfile &stored) {
        return stored.url == m_profile.url && stored.user == m_profile.user
            && stored.password == m_profile.password;
    };
    if (!hasSameLogin(record.profile))
        return Error{
            ErrorCode::Io,
            u"The login of server \"%1\" was changed in the meantime. Try again"_s.arg(name())};
    m_profile.isLoginRefused = record.profile.isLoginRefused;
    if (isLoginRefused())
        return Error{
            ErrorCode::Invalid,
            u"Server \"%1\" has refused the login before. Enter the password again"_s.arg(name())};

    HttpRequest login = request("POST", "/users/_login");
    login.headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
    login.body = "username=" + QUrl::toPercentEncoding(m_profile.user)
        + "&password=" + QUrl::toPercentEncoding(m_profile.password);
    ASSIGN_OR_RETURN(const HttpResponse response, exchange(login));
    const Result<PropertyTree> status = readXml(response.body);
    if (response.statusCode == 401 || (status && status->trimmed("status").startsWith(u"FAIL"))) {
        m_profile.isLoginRefused = true;
        RETURN_IF_ERROR(m_records->update(name(), [&hasSameLogin](ServerRecord &stored) {
            if (hasSameLogin(stored.profile))
                stored.profile.isLoginRefused = true;
        }));
        return Error{ErrorCode::Invalid,
                     u"Server \"%1\" refused the login of %2: %3"_s.arg(name(), m_profile.user,
                                                                        reasonIn(response))};
    }
    QByteArrayList cookies;
    for (const auto &[header, value] : response.headers) {
        if (header.toLower() == "set-cookie")
            cookies += value.split(';').first();
    }
    if (!status || !status->trimmed("status").startsWith(u"SUCCESS") || cookies.isEmpty())
        return malformed("/users/_login", reasonIn(response));
    m_session->url = m_url;
    return m_session->cookie = cookies.join("; ");
}

Result<QByteArray> Client::send(const QByteArray &method, const QByteArray &path,
                                const QByteArray &body, const QByteArray &contentType)
{
    HttpRequest call = request(method, path);
    if (!body.isEmpty()) {
        call.headers.emplace_back("Content-Type", contentType);
        call.body = body;
    }
    return sendInSession(call, path);
}

Result<QByteArray> Client::getJson(const QByteArray &path)
{
    HttpRequest call = request("GET", path);
    for (auto &[name, value] : call.headers) {
        if (name == "Accept")
            value = "application/json";
    }
    return sendInSession(call, path);
}

Result<QByteArray> Client::sendInSession(const HttpRequest &request, const QByteArray &path)
{
    const QByteArray &method = request.method;
    if (method != "GET")
        RETURN_IF_ERROR(checkWritable());
    // A session can expire at any time. The server has then not looked at the request.
    QByteArray cookie;
    for (int attempt = 0; attempt < 2; ++attempt) {
        ASSIGN_OR_RETURN(cookie, cookieOtherThan(cookie));
        HttpRequest call = request;
        call.headers.emplace_back("Cookie", cookie);
        ASSIGN_OR_RETURN(HttpResponse response, exchange(call));
        if (response.statusCode / 100 == 2)
            return std::move(response.body);
        if (response.statusCode == 401)
            continue;
        if (response.body.left(200).contains(
                "ChannelDoesNotExistException")) // It was never deployed.
            return Error{ErrorCode::NotFound,
                         u"Server \"%1\" has no messages of this channel"_s.arg(name())};
        // A proxy that gives up says nothing about what the server has done.
        const bool isGateway = response.statusCode >= 502 && response.statusCode <= 504;
        return Error{isGateway ? ErrorCode::Io : ErrorCode::Invalid,
                     u"Server \"%1\" refused %2 %3: %4"_s.arg(name(), QString::fromLatin1(method),
                                                              withoutQuery(path),
                                                              reasonIn(response))};
    }

    return Error{ErrorCode::Io,
                 u"The login to server \"%1\" has expired, and so has a new one"_s.arg(name())};
}

Result<PropertyTree> Client::get(const QByteArray &path, const QByteArray &root)
{
    ASSIGN_OR_RETURN(const QByteArray body, send("GET", path));
    // A list is never missing, so taking an empty answer for one would hide all of its items.
    if (body.isEmpty() && root != "list" && root != "map")
        return Error{ErrorCode::NotFound,
                     u"Server \"%1\" has no %2"_s.arg(name(), withoutQuery(path))};
    Result<PropertyTree> tree = readXml(body);
    if (tree && tree->name == root)
        return tree;
    return malformed(
        path, tree ? u"it is not a <%1>"_s.arg(QString::fromLatin1(root)) : tree.error().message);
}

Error Client::malformed(const QByteArray &path, const QString &reason) const
{
    return {ErrorCode::Io,
            u"The answer of server \"%1\" to %2 is malformed: %3"_s.arg(name(), withoutQuery(path),
                                                                        reason)};
}

void Client::logOut()
{
    const std::lock_guard lock(m_session->mutex);
    if (m_session->cookie.isEmpty() || m_session->url != m_url)
        return;
    HttpRequest call = request("POST", "/users/_logout");
    call.headers.emplace_back("Cookie", std::exchange(m_session->cookie, {}));
    call.connectTimeout = call.idleTimeout = 2s;
    (void)m_http->send(call, m_cancellation); // Otherwise the session expires.
}

QByteArray channelPath(const ChannelId &id)
{
    return "/channels/" + QUrl::toPercentEncoding(id);
}

Result<ServerCertificate> readServerCertificate(const QString &address)
{
    ASSIGN_OR_RETURN(const QUrl url, apiUrl(address));
    const auto port = quint16(url.port(443));
    ASSIGN_OR_RETURN(const QByteArray pem, fetchServerCertificate(url.host(), port));
    ServerCertificate certificate;
    ASSIGN_OR_RETURN(certificate.info, describeCertificates({}, {pem}));

    const StopSignal never;
    ASSIGN_OR_RETURN(Socket socket,
                     Socket::connectTo(url.host(), port, {}, 0, tlsHandshakeTimeout, never));
    const Result<SharedTls> tls = TlsContext::create({}, TlsRole::Client);
    certificate.isVerified = tls && socket.startTls(*tls, url.host(), tlsHandshakeTimeout, never);
    return certificate;
}

} // namespace millrace::oie
