// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/smtp.h"

#include "engine/base/literals.h"
#include "engine/net/curl_session.h"

#include <QSysInfo>
#include <QUrl>

#include <algorithm>
#include <limits>
#include <optional>

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <sys/socket.h>

namespace millrace {

namespace {

// Returns an IPv4 address of this machine, if possible one that others can reach.
QByteArray ownAddress()
{
    QByteArray address = "127.0.0.1";
    ifaddrs *first = nullptr;
    if (::getifaddrs(&first) != 0)
        return address;
    for (const ifaddrs *each = first; each; each = each->ifa_next) {
        const bool isOuter = (each->ifa_flags & IFF_UP) && !(each->ifa_flags & IFF_LOOPBACK);
        if (!isOuter || !each->ifa_addr || each->ifa_addr->sa_family != AF_INET)
            continue;
        char text[INET_ADDRSTRLEN] = {};
        address = ::inet_ntop(AF_INET, &reinterpret_cast<sockaddr_in *>(each->ifa_addr)->sin_addr,
                              text, sizeof text);
        break;
    }
    ::freeifaddrs(first);
    return address;
}

// EHLO takes a qualified name or an address literal (RFC 5321, section 4.1.4), and servers check
// that. libcurl would send the host name up to its first dot. Asking the DNS could block.
QString greetingName()
{
    const QString host = QSysInfo::machineHostName();
    return host.contains(u'.') ? host : QString::fromLatin1('[' + ownAddress() + ']');
}

QByteArray smtpUrl(const SmtpServer &server)
{
    QUrl url;
    url.setScheme(server.security == SmtpServer::Security::Tls ? u"smtps"_s : u"smtp"_s);
    url.setHost(server.address.host);
    url.setPort(server.address.port);
    url.setPath(u'/' + greetingName());
    return url.host().isEmpty() ? QByteArray() : url.toEncoded();
}

// The SASL mechanisms that one connection may use, and the token if it needs one.
struct SmtpLogin
{
    QByteArrayList mechanisms = {};
    QByteArray token = {};
};

// One connection to a server, from its greeting to QUIT.
class SmtpDialog
{
public:
    SmtpDialog(const SmtpServer &server, const SmtpLogin &login)
        : m_transfer(m_session, smtpUrl(server), "smtp,smtps")
    {
        m_transfer.setGate(server.gate);
        if (server.security != SmtpServer::Security::None) {
            m_transfer.set(CURLOPT_USE_SSL, long(CURLUSESSL_ALL));
            m_transfer.setTls(server.tls);
        }
        if (!server.user.isEmpty()) {
            m_transfer.setText(CURLOPT_USERNAME, server.user.toUtf8());
            if (login.token.isEmpty())
                m_transfer.setText(CURLOPT_PASSWORD, server.password.toUtf8());
            else
                m_transfer.setText(CURLOPT_XOAUTH2_BEARER, login.token);
            m_transfer.setText(CURLOPT_LOGIN_OPTIONS,
                               "AUTH=" + login.mechanisms.join(QByteArray(";AUTH=")));
            m_needsLogin = true;
        }
        m_transfer.set(CURLOPT_PREREQFUNCTION, &onReady);
        m_transfer.set(CURLOPT_PREREQDATA, this);
        if (!server.localAddress.host.isEmpty())
            m_transfer.setText(CURLOPT_INTERFACE, "host!" + server.localAddress.host.toUtf8());
        m_transfer.set(CURLOPT_LOCALPORT, long(server.localAddress.port));

        // libcurl takes zero for its own default.
        constexpr long longest = std::numeric_limits<int>::max() / 2;
        const long millis = server.timeout.count() > 0
            ? std::min(long(server.timeout.count()), longest)
            : longest;
        m_transfer.set(CURLOPT_CONNECTTIMEOUT_MS, millis);
        // That limit would also count the time in which the mail is still on its way.
        m_transfer.set(CURLOPT_SERVER_RESPONSE_TIMEOUT, longest / 1000);
        m_transfer.setIdleTimeout(server.timeout);
        m_transfer.set(CURLOPT_FORBID_REUSE, 1L); // Sends QUIT while the timeouts still apply.
        m_transfer.set(CURLOPT_SOCKOPTFUNCTION, &onSocket);
        m_transfer.set(CURLOPT_HEADERFUNCTION, &onReply);
        m_transfer.set(CURLOPT_HEADERDATA, this);
    }

    Result<void> send(const ComposedMail &mail, const Cancellation &cancellation)
    {
        m_unsent = mail.text;
        m_recipients = mail.recipients.size();
        m_transfer.setText(CURLOPT_MAIL_FROM, mail.sender);
        m_transfer.setList(CURLOPT_MAIL_RCPT, mail.recipients);
        m_transfer.set(CURLOPT_UPLOAD, 1L);
        m_transfer.set(CURLOPT_READFUNCTION, &onRead);
        m_transfer.set(CURLOPT_READDATA, this);
        return perform(cancellation);
    }

    // Returns how far a send() has come that has failed.
    MailFailure failure() const { return {m_failure, m_isRefusedForGood}; }

    // Returns whether the server has refused the login, or offers none of its mechanisms.
    bool isLoginDenied() const { return m_transfer.code() == CURLE_LOGIN_DENIED; }
    const QByteArrayList &offeredMechanisms() const { return m_offeredMechanisms; }

    Result<void> check(const Cancellation &cancellation)
    {
        m_transfer.setText(CURLOPT_CUSTOMREQUEST, "NOOP");
        m_transfer.set(CURLOPT_NOBODY, 1L);
        return perform(cancellation);
    }

private:
    Result<void> perform(const Cancellation &cancellation)
    {
        const Result<void> done = m_transfer.perform(cancellation);
        if (m_isAccepted) // libcurl insists on a complete reply with code 250.
            return {};
        if (m_isLoginMissing)
            return Error{ErrorCode::Io, u"the server offers no login; it may require STARTTLS"_s};

        // Gmail refuses a token with a challenge that has the reason, and libcurl ends there.
        if (isLoginDenied() && m_refusal.isEmpty() && m_challenge) {
            return Error{ErrorCode::Io,
                         u"the server refused the login: 334 "_s
                             + QString::fromUtf8(*m_challenge).left(200).simplified()};
        }
        if (isLoginDenied() && m_refusal.isEmpty()) {
            return Error{ErrorCode::Io,
                         u"the server offers no suitable login mechanism, only: "_s
                             + QString::fromLatin1(m_offeredMechanisms.join(' ').left(200))};
        }
        if (done || m_refusal.isEmpty())
            return done;

        return Error{done.error().code,
                     u"%1 (the server replied: %2)"_s.arg(done.error().message, m_refusal)};
    }

    // Called before the first command of the mail. libcurl gets here without a login if the server
    // offers none.
    static int onReady(void *self, char *, char *, int, int)
    {
        auto &dialog = *static_cast<SmtpDialog *>(self);
        dialog.m_answeredCommands = 0;
        dialog.m_isLoginMissing = dialog.m_needsLogin && !dialog.m_hasLoggedIn;
        return dialog.m_isLoginMissing ? CURL_PREREQFUNC_ABORT : CURL_PREREQFUNC_OK;
    }

    static int onSocket(void *, curl_socket_t socket, curlsocktype)
    {
        const int on = 1; // A fixed local port is still in TIME_WAIT from the previous mail.
        setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        return CURL_SOCKOPT_OK;
    }

    static size_t onReply(char *line, size_t, size_t size, void *self)
    {
        auto &dialog = *static_cast<SmtpDialog *>(self);
        const bool isRead = dialog.m_transfer.runGuarded([&] {
            dialog.m_transfer.noteActivity();
            dialog.m_hasLoggedIn |= QByteArrayView(line, qsizetype(size)).startsWith("235");
            const QByteArrayView reply(line, qsizetype(size));
            if (reply.startsWith("250") && reply.size() > 9 && reply.sliced(4).startsWith("AUTH "))
                dialog.m_offeredMechanisms = reply.sliced(9).toByteArray().simplified().split(' ');
            if (reply.startsWith("334"))
                dialog.m_challenge = QByteArray::fromBase64(reply.sliced(3).toByteArray());
            dialog.noteRefusalForGood(reply);
            const bool isRefusal = reply.startsWith('4') || reply.startsWith('5');
            // Once the content is under way, only the reply to it can say that it was refused.
            if (reply.startsWith("354"))
                dialog.m_failure = SendResult::MayHaveArrived;
            else if (isRefusal
                     && (dialog.m_awaitsVerdict || dialog.m_failure == SendResult::NotSent))
                dialog.m_failure = SendResult::Refused;
            if (std::exchange(dialog.m_awaitsVerdict, reply.startsWith("354")))
                dialog.m_isAccepted = dialog.m_unsent.isEmpty() && reply.startsWith("25");
            if (isRefusal)
                dialog.m_refusal = QString::fromUtf8(line, qsizetype(size)).left(200).simplified();
        });
        return isRead ? size : 0;
    }

    // The commands of a mail are MAIL, one RCPT for each recipient, DATA and the content.
    void noteRefusalForGood(QByteArrayView line)
    {
        const bool endsReply = line.size() > 3 && line[3] != '-';
        if (!m_answeredCommands || !endsReply)
            return;

        const qsizetype command = (*m_answeredCommands)++;
        if (!line.startsWith('4') && !line.startsWith('5'))
            return;
        // Servers often report a missing login or a wrong sender only here, as in "554 5.7.1 Relay
        // access denied". The second code tells these apart (RFC 3463).
        const QByteArrayView detail = line.sliced(line.sliced(4).startsWith('#') ? 5 : 4);
        const bool isAboutSender = detail.startsWith("5.1.7 ") || detail.startsWith("5.1.8 ")
            || detail.startsWith("5.7.60 ");
        const bool isAboutRecipient = command >= 1 && command <= m_recipients
            && !detail.startsWith("5.7.");
        const bool isAboutContent = command == m_recipients + 2;

        // 501 is for a malformed address. The other codes below 550 concern the session.
        const bool isPermanent = (line.startsWith("55") || line.startsWith("501"))
            && !detail.startsWith("4.");
        m_isRefusedForGood = isPermanent && !isAboutSender && (isAboutRecipient || isAboutContent);
        m_answeredCommands.reset(); // Only QUIT follows.
    }

    static size_t onRead(char *buffer, size_t size, size_t count, void *self)
    {
        QByteArrayView &unsent = static_cast<SmtpDialog *>(self)->m_unsent;
        const qsizetype length = std::min(qsizetype(size * count), unsent.size());
        std::copy_n(unsent.data(), length, buffer);
        unsent = unsent.sliced(length);
        return size_t(length);
    }

    QByteArrayView m_unsent;
    QString m_refusal;
    std::optional<QByteArray> m_challenge; // The last one of the login, decoded.
    QByteArrayList m_offeredMechanisms;
    qsizetype m_recipients = 0;
    std::optional<qsizetype> m_answeredCommands; // Set while the commands of the mail are sent.
    bool m_isRefusedForGood = false;
    bool m_needsLogin = false;
    bool m_hasLoggedIn = false;
    bool m_isLoginMissing = false;
    bool m_awaitsVerdict = false; // The next reply answers the content.
    bool m_isAccepted = false;
    SendResult m_failure = SendResult::NotSent;
    CurlSession m_session{CurlSession::Blocking::Sometimes};
    CurlTransfer m_transfer;
};

// What is to be done on a connection. It is repeated only if the login fails.
using SmtpWork = std::function<Result<void>(SmtpDialog &)>;

// libcurl tries only one mechanism on a connection: of those that it may use and the server offers,
// the first in the order DIGEST-MD5, CRAM-MD5, NTLM, PLAIN, LOGIN. Many servers offer mechanisms
// that an account cannot use, so the first connection allows only the likeliest. Without TLS, those
// include the ones that do not reveal the password.
Result<void> runWithPassword(const SmtpServer &server, const SmtpWork &work)
{
    QByteArrayList allowed{"PLAIN", "LOGIN"};
    if (server.security == SmtpServer::Security::None)
        allowed = QByteArrayList{"DIGEST-MD5", "CRAM-MD5"} + allowed;
    QByteArrayList untried = allowed;
    for (const QByteArray other : {"DIGEST-MD5", "CRAM-MD5", "NTLM"}) {
        if (!untried.contains(other))
            untried << other;
    }

    for (;;) {
        SmtpDialog dialog(server, {allowed});
        const Result<void> done = work(dialog);
        if (!dialog.isLoginDenied())
            return done;
        untried.removeIf(
            [&](const QByteArray &each) { return !dialog.offeredMechanisms().contains(each); });
        if (!untried.isEmpty() && allowed.contains(untried.first()))
            untried.removeFirst();
        if (untried.isEmpty())
            return done;
        allowed = QByteArrayList{untried.first()};
    }
}

// A token can be revoked before it expires, so a refused one is replaced once.
Result<void> runWithToken(const SmtpServer &server, const Cancellation &cancellation,
                          const SmtpWork &work)
{
    OAuthTokens ownTokens;
    OAuthTokens &tokens = server.tokens ? *server.tokens : ownTokens;
    OAuthClient client = *server.oAuth;
    client.gate = server.gate;
    for (int attempt = 1;; ++attempt) {
        ASSIGN_OR_RETURN(const QByteArray token,
                         tokens.get(client, server.tls, server.timeout, cancellation));
        SmtpDialog dialog(server, {{"XOAUTH2"}, token});
        const Result<void> done = work(dialog);
        if (!dialog.isLoginDenied() || !dialog.offeredMechanisms().contains("XOAUTH2"))
            return done;
        tokens.discard(token);
        if (attempt == 2)
            return done;
    }
}

Result<void> runLoggedIn(const SmtpServer &server, const Cancellation &cancellation,
                         const SmtpWork &work)
{
    return server.oAuth ? runWithToken(server, cancellation, work) : runWithPassword(server, work);
}

} // namespace

Result<SmtpServer> SmtpServer::from(const Settings &settings)
{
    SmtpServer server;
    const QString mode = settings.security.trimmed().toLower();
    if (mode == "ssl"_L1)
        server.security = Security::Tls;
    else if (mode == "tls"_L1 || mode == "starttls"_L1)
        server.security = Security::StartTls;
    else if (!mode.isEmpty() && mode != "none"_L1)
        return Error{ErrorCode::Invalid, u"the SMTP encryption must be none, TLS or SSL"_s};

    server.address = {settings.host.trimmed(), settings.port.toUShort()};
    if (settings.port.trimmed().isEmpty())
        server.address.port = server.security == Security::Tls ? 465 : 25;
    if (smtpUrl(server).isEmpty())
        return Error{ErrorCode::Invalid, u"the SMTP host is empty or invalid"_s};
    if (server.address.port == 0)
        return Error{ErrorCode::Invalid, u"the SMTP port must be from 1 to 65535"_s};

    bool isNumber = true;
    if (!settings.timeout.trimmed().isEmpty())
        server.timeout = std::chrono::milliseconds(settings.timeout.toUInt(&isNumber));
    if (!isNumber)
        return Error{ErrorCode::Invalid, u"the SMTP timeout must be a number of milliseconds"_s};

    if (const std::optional<OAuthClient> &client = settings.oAuth;
        client && (client->tokenUrl.isEmpty() || client->id.isEmpty() || client->secret.isEmpty()))
        return Error{ErrorCode::Invalid,
                     u"OAuth requires a token endpoint, a client ID and a client secret"_s};
    server.oAuth = settings.oAuth;
    if (settings.authenticates || settings.oAuth) {
        if (settings.user.isEmpty())
            return Error{ErrorCode::Invalid, u"SMTP authentication requires a user name"_s};
        server.user = settings.user;
        server.password = settings.password;
    }
    return server;
}

Result<QByteArray> sendMail(const SmtpServer &server, const Mail &mail,
                            const Cancellation &cancellation, MailFailure *failure)
{
    if (failure)
        *failure = {};
    ASSIGN_OR_RETURN(const ComposedMail composed, composeMail(mail, QDateTime::currentDateTime()));
    RETURN_IF_ERROR(runLoggedIn(server, cancellation, [&](SmtpDialog &dialog) {
        const Result<void> sent = dialog.send(composed, cancellation);
        if (failure)
            *failure = dialog.failure();
        return sent;
    }));
    return composed.messageId;
}

Result<void> checkSmtpServer(const SmtpServer &server, const Cancellation &cancellation)
{
    return runLoggedIn(server, cancellation,
                       [&](SmtpDialog &dialog) { return dialog.check(cancellation); });
}

Mail testMail(const QString &from, const QString &to)
{
    return {.from = from,
            .to = to,
            .subject = u"Millrace Test Email"_s,
            .body = {"Millrace can send email with these settings.\r\n"}};
}

} // namespace millrace
