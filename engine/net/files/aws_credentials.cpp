// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/files/aws_credentials.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/files/http_files.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonValue>
#include <QMessageAuthenticationCode>

namespace millrace {

namespace {

QByteArray sha256Hex(const QByteArray &data)
{
    return QCryptographicHash::hash(data, QCryptographicHash::Sha256).toHex();
}

// Reads the file that an environment variable names. Returns nothing if that fails.
QByteArray fileFromEnvironment(const char *variable, const QString &defaultPath = {})
{
    QFile file(qEnvironmentVariable(variable, defaultPath));
    return file.exists() && file.open(QIODevice::ReadOnly) ? file.readAll().trimmed()
                                                           : QByteArray();
}

AwsCredentials profileCredentials()
{
    const QByteArray profile = qEnvironmentVariable("AWS_PROFILE", u"default"_s).toUtf8();
    const QByteArray text =
        fileFromEnvironment("AWS_CONFIG_FILE", QDir::home().filePath(u".aws/config"_s)) + '\n'
        + fileFromEnvironment("AWS_SHARED_CREDENTIALS_FILE",
                              QDir::home().filePath(u".aws/credentials"_s));
    QMap<QByteArray, QByteArray> values;
    bool isSelected = false;
    for (const QByteArray &line : text.split('\n')) {
        if (line.startsWith('['))
            isSelected = line.startsWith('[' + profile + ']')
                || line.startsWith("[profile " + profile + ']');
        else if (const qsizetype equals = line.indexOf('='); isSelected && equals > 0)
            values.insert(line.left(equals).trimmed(), line.mid(equals + 1).trimmed());
    }
    return {values.value("aws_access_key_id"), values.value("aws_secret_access_key"),
            values.value("aws_session_token")};
}

class AwsCredentialSearch
{
public:
    AwsCredentialSearch(const FileServer &server, const S3Options &options,
                        const Cancellation &cancellation)
        : m_server(server), m_options(options), m_cancellation(cancellation)
    {}

    Result<AwsCredentials> defaults()
    {
        if (const QByteArray keyId = qgetenv("AWS_ACCESS_KEY_ID"); !keyId.isEmpty())
            return AwsCredentials{keyId, qgetenv("AWS_SECRET_ACCESS_KEY"),
                                  qgetenv("AWS_SESSION_TOKEN")};

        if (const QByteArray token = fileFromEnvironment("AWS_WEB_IDENTITY_TOKEN_FILE");
            !token.isEmpty()) {
            return fromTokenService("AssumeRoleWithWebIdentity&RoleSessionName=millrace&RoleArn="
                                        + qgetenv("AWS_ROLE_ARN").toPercentEncoding()
                                        + "&WebIdentityToken=" + token.toPercentEncoding(),
                                    nullptr);
        }

        if (const AwsCredentials profile = profileCredentials(); !profile.keyId.isEmpty())
            return profile;
        if (const QByteArray path = qgetenv("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI");
            !path.isEmpty())
            return fromContainer("http://169.254.170.2" + path);
        if (const QByteArray url = qgetenv("AWS_CONTAINER_CREDENTIALS_FULL_URI"); !url.isEmpty())
            return fromContainer(url);

        if (qgetenv("AWS_EC2_METADATA_DISABLED").toLower() != "true") {
            Result<AwsCredentials> instance = fromInstance();
            if (instance || instance.error().code == ErrorCode::Stopped)
                return instance;
        }

        return Error{ErrorCode::Io,
                     u"there are no AWS credentials in the environment, the profile or "
                     "the instance metadata"_s};
    }

    Result<AwsCredentials> fromTokenService(const QByteArray &action, const AwsCredentials *signer)
    {
        HttpRequest request = requestTo(m_server, "POST",
                                        awsEndpoint("sts", m_options.region) + '/');
        request.headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
        request.body = "Action=" + action + "&Version=2011-06-15";
        if (signer)
            signAwsRequest(request, *signer, "sts", m_options.region,
                           QDateTime::currentMSecsSinceEpoch());
        ASSIGN_OR_RETURN(const QByteArray body, fetch(request));
        ASSIGN_OR_RETURN(const XmlRecord record, xmlRecord(body, u"Credentials"));
        return AwsCredentials{record.value("AccessKeyId"), record.value("SecretAccessKey"),
                              record.value("SessionToken").trimmed(),
                              serverTime(record.value("Expiration"))};
    }

private:
    Result<AwsCredentials> fromContainer(const QByteArray &url)
    {
        QByteArray token = fileFromEnvironment("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE");
        if (token.isEmpty())
            token = qgetenv("AWS_CONTAINER_AUTHORIZATION_TOKEN");
        return fromJson(fetchMetadata("GET", url, "Authorization", token));
    }

    // Version 2 of the instance metadata service.
    Result<AwsCredentials> fromInstance()
    {
        const QByteArray base = joinPath(
            qEnvironmentVariable("AWS_EC2_METADATA_SERVICE_ENDPOINT", u"http://169.254.169.254"_s)
                .toUtf8(),
            "latest/");
        ASSIGN_OR_RETURN(
            const QByteArray token,
            fetchMetadata("PUT", base + "api/token", "X-aws-ec2-metadata-token-ttl-seconds", "60"));
        const auto get = [&](const QByteArray &name) {
            return fetchMetadata("GET", base + "meta-data/iam/security-credentials/" + name,
                                 "X-aws-ec2-metadata-token", token);
        };
        const Result<QByteArray> role = get({});
        return fromJson(role ? get(role->trimmed()) : role);
    }

    static Result<AwsCredentials> fromJson(const Result<QByteArray> &body)
    {
        if (!body)
            return body.error();
        const QJsonDocument json = QJsonDocument::fromJson(*body);
        const auto at = [&json](const char *key) {
            return json[QLatin1String(key)].toString().toUtf8();
        };
        if (at("AccessKeyId").isEmpty())
            return Error{ErrorCode::Io, u"the metadata service returned no AWS credentials"_s};
        return AwsCredentials{at("AccessKeyId"), at("SecretAccessKey"), at("Token"),
                              serverTime(at("Expiration"))};
    }

    Result<QByteArray> fetchMetadata(const char *method, const QByteArray &url, const char *header,
                                     const QByteArray &value)
    {
        HttpRequest request = requestTo(m_server, method, url);
        request.tls = nullptr; // The service is link-local and has no certificate.
        request.connectTimeout = std::chrono::seconds(2);
        if (!value.isEmpty())
            request.headers.emplace_back(header, value);
        return fetch(request);
    }

    Result<QByteArray> fetch(const HttpRequest &request)
    {
        const Result<HttpResponse> response = m_client.send(request, m_cancellation);
        if (response && response->statusCode == 200)
            return response->body;
        const QString why = response ? u"HTTP status %1"_s.arg(response->statusCode)
                                     : response.error().message;
        return Error{m_cancellation.isRequested() ? ErrorCode::Stopped : ErrorCode::Io,
                     u"cannot get AWS credentials: "_s + why};
    }

    const FileServer &m_server;
    const S3Options &m_options;
    const Cancellation &m_cancellation;
    HttpClient m_client;
};

} // namespace

QByteArray awsEndpoint(const QByteArray &service, const QByteArray &region)
{
    QByteArray url = qgetenv(QByteArray("AWS_ENDPOINT_URL_" + service.toUpper()).constData());
    if (url.isEmpty())
        url = qgetenv("AWS_ENDPOINT_URL");
    if (url.isEmpty())
        url = "https://" + service + '.' + region
            + (region.startsWith("cn-") ? ".amazonaws.com.cn" : ".amazonaws.com");
    return url.endsWith('/') ? url.chopped(1) : url;
}

// libcurl can sign requests too, but Debian 12's version does not hash an S3 payload.
void signAwsRequest(HttpRequest &request, const AwsCredentials &credentials,
                    const QByteArray &service, const QByteArray &region, Timestamp now)
{
    const QByteArray &url = request.url;
    const UrlLayout layout(url);
    const QByteArray time =
        QDateTime::fromMSecsSinceEpoch(now).toUTC().toString(u"yyyyMMdd'T'HHmmss'Z'").toLatin1();
    const QByteArray payload = sha256Hex(request.body.value_or(QByteArray()));
    QMap<QByteArray, QByteArray> headers;
    for (const auto &[name, value] : request.headers)
        headers.insert(name.toLower(), value);
    headers.insert("host", url.mid(layout.host, layout.path - layout.host));
    headers.insert("x-amz-content-sha256", payload);
    headers.insert("x-amz-date", time);
    if (!credentials.sessionToken.isEmpty())
        headers.insert("x-amz-security-token", credentials.sessionToken);

    QByteArray lines;
    request.headers.clear();
    for (auto header = headers.cbegin(); header != headers.cend(); ++header) {
        lines += header.key() + ':' + header.value().simplified() + '\n';
        request.headers.emplace_back(header.key(), header.value());
    }
    const QByteArray names = headers.keys().join(';');
    const QByteArrayList canonical = {request.method,
                                      url.mid(layout.path, layout.query - layout.path),
                                      url.mid(layout.query + 1),
                                      lines,
                                      names,
                                      payload};
    const QByteArrayList scope = {time.left(8), region, service, "aws4_request"};
    const QByteArrayList statement = {"AWS4-HMAC-SHA256", time, scope.join('/'),
                                      sha256Hex(canonical.join('\n'))};
    QByteArray key = "AWS4" + credentials.secret;
    for (const QByteArray &part : scope)
        key = QMessageAuthenticationCode::hash(part, key, QCryptographicHash::Sha256);
    const QByteArray signature = QMessageAuthenticationCode::hash(statement.join('\n'), key,
                                                                  QCryptographicHash::Sha256);
    request.headers.emplace_back("Authorization",
                                 "AWS4-HMAC-SHA256 Credential=" + credentials.keyId + '/'
                                     + scope.join('/') + ", SignedHeaders=" + names
                                     + ", Signature=" + signature.toHex());
}

Result<AwsCredentials> findAwsCredentials(const FileServer &server, const S3Options &options,
                                          const Cancellation &cancellation)
{
    AwsCredentialSearch search(server, options, cancellation);
    Result<AwsCredentials> found = AwsCredentials{server.userName.trimmed(),
                                                  server.password.trimmed()};
    if (options.usesDefaultCredentials && found->keyId.isEmpty() && found->secret.isEmpty())
        found = search.defaults();
    if (!found || options.sessionDuration.count() == 0)
        return found;
    return search.fromTokenService(
        "GetSessionToken&DurationSeconds="
            + QByteArray::number(qint64(options.sessionDuration.count())),
        &*found);
}

} // namespace millrace
