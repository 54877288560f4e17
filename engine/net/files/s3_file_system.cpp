// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/values/multi_map.h"
#include "engine/net/files/aws_credentials.h"
#include "engine/net/files/http_files.h"

#include <QDateTime>
#include <QRegularExpression>

namespace millrace {

namespace {

struct S3Object
{
    explicit S3Object(const QByteArray &path)
        : bucket(path.split('/').value(1)), key(path.mid(bucket.size() + 2))
    {}

    QByteArray bucket;
    QByteArray key;
};

void addS3Variable(ValueMap &map, const char *name, const QByteArray &text)
{
    if (!text.isEmpty())
        map.insert(QString::fromLatin1(name), QString::fromUtf8(text));
}

// Objects may contain HTML, and some compatible servers declare their own answers so.
bool isForeignPage(const HttpResponse &response)
{
    static const QRegularExpression digest(u"\\A[0-9a-fA-F]{32}"_s);
    const QByteArray tag = plainEntityTag(headerValue(response.headers, "ETag"));
    const auto isOfS3 = [](const auto &header) {
        const QByteArray name = header.first.toLower();
        return name == "x-amz-request-id" || name == "x-amzn-requestid";
    };
    return response.statusCode != 204 && isWebPage(response)
        && !QString::fromLatin1(tag).contains(digest)
        && std::ranges::none_of(response.headers, isOfS3);
}

class S3FileSystem final : public RemoteFileSystem
{
public:
    S3FileSystem(const FileServer &fileServer, S3Options options)
        : RemoteFileSystem(fileServer), m_options(std::move(options)),
          m_endpoint(awsEndpoint("s3", m_options.region))
    {}

    Result<void> checkPath(const QByteArray &path) const override
    {
        constexpr qsizetype maxKeyBytes = 1024;
        if (S3Object(path).key.size() > maxKeyBytes)
            return Error{ErrorCode::Invalid, u"the key is too long for S3"_s};
        return {};
    }

    Result<FileEntry> entryAt(const QByteArray &path) override
    {
        ASSIGN_OR_RETURN(const HttpResponse response, send(requestFor("HEAD", path)));
        const HttpHeaders &headers = response.headers;
        FileEntry entry;
        entry.state = {headerValue(headers, "Content-Length").toLongLong(),
                       modifiedAt(serverTime(headerValue(headers, "Last-Modified"))),
                       plainEntityTag(headerValue(headers, "ETag"))};
        addS3Variable(entry.variables, "s3BucketName", S3Object(path).bucket);
        addS3Variable(entry.variables, "s3Key", S3Object(path).key);
        addS3Variable(entry.variables, "s3ETag", entry.state.identity);
        entry.variables.insert(u"s3Metadata"_s,
                               MultiMap::fromPairs(MultiMap::Kind::Headers, headers));
        return entry;
    }

    Result<void> remove(const QByteArray &path) override
    {
        const Result<HttpResponse> response = send(requestFor("DELETE", path));
        return response ? Result<void>() : response.error();
    }

private:
    bool canAppend() const override { return false; }
    bool hasAtomicUploads() const override { return true; }

    Result<std::vector<FileEntry>> fetchEntries(const QByteArray &folder) override
    {
        const S3Object prefix(joinPath(folder, {}));
        std::vector<FileEntry> entries;
        QByteArray token;
        do {
            HttpRequest request = requestFor("GET", '/' + prefix.bucket);
            request.url += '?';
            if (!token.isEmpty())
                request.url += "continuation-token=" + token.toPercentEncoding() + '&';
            request.url += "delimiter=%2F&encoding-type=url&list-type=2&prefix="
                + prefix.key.toPercentEncoding();
            ASSIGN_OR_RETURN(const HttpResponse response, send(request));
            ASSIGN_OR_RETURN(const QByteArray next, readPage(response.body, prefix.key, entries));
            token = next;
        } while (!token.isEmpty() && entries.size() <= maxEntries);
        return entries;
    }

    // Adds to `entries` and returns the token of the next page, if there is one.
    static Result<QByteArray> readPage(const QByteArray &body, const QByteArray &prefix,
                                       std::vector<FileEntry> &entries)
    {
        ASSIGN_OR_RETURN(const XmlRecord page, xmlRecord(body, u"ListBucketResult"));
        const auto nameOf = [&](QByteArray key) {
            if (page.value("EncodingType") == "url")
                key = QByteArray::fromPercentEncoding(key.replace('+', ' '));
            return key.mid(prefix.size());
        };
        const std::vector<XmlRecord> objects = xmlRecords(body, u"Contents").value();
        for (const XmlRecord &object : objects) {
            FileEntry &entry = entries.emplace_back();
            entry.name = nameOf(object.value("Key"));
            entry.state = {object.value("Size").toLongLong(),
                           modifiedAt(serverTime(object.value("LastModified")))};
            addS3Variable(entry.variables, "s3StorageClass", object.value("StorageClass"));
        }
        const std::vector<XmlRecord> folders = xmlRecords(body, u"CommonPrefixes").value();
        for (const XmlRecord &folder : folders)
            entries.push_back(
                {.name = nameOf(folder.value("Prefix")).split('/').value(0), .isFolder = true});
        return page.value("NextContinuationToken");
    }

    Result<QByteArray> download(const QByteArray &path, FileRange range) override
    {
        return downloadRange(requestFor("GET", path), range,
                             [this](const HttpRequest &request) { return send(request); });
    }

    Result<ValueMap> upload(const QByteArray &path, const FileUpload &file) override
    {
        HttpRequest request = storeRequest(path);
        request.body = file.content;
        request.headers.emplace_back("Content-Type", "application/octet-stream");
        if (file.mode == UploadMode::Create)
            request.headers.emplace_back("If-None-Match", "*");
        const Result<HttpResponse> sent = send(request);
        *file.wasKeptOut = !sent && !m_client.wasConnected();
        ASSIGN_OR_RETURN(const HttpResponse response, sent);
        const HttpHeaders &headers = response.headers;
        ValueMap map;
        addS3Variable(map, "s3ETag", plainEntityTag(headerValue(headers, "ETag")));
        addS3Variable(map, "s3ExpirationTime", headerValue(headers, "x-amz-expiration"));
        addS3Variable(map, "s3VersionId", headerValue(headers, "x-amz-version-id"));
        const QByteArray encryption = "x-amz-server-side-encryption";
        addS3Variable(map, "s3SSEAlgorithm", headerValue(headers, encryption));
        addS3Variable(map, "s3SSECustomerAlgorithm",
                      headerValue(headers, encryption + "-customer-algorithm"));
        addS3Variable(map, "s3SSECustomerKeyMd5",
                      headerValue(headers, encryption + "-customer-key-MD5"));
        return map;
    }

    Result<void> rename(const QByteArray &from, const QByteArray &to) override
    {
        HttpRequest request = storeRequest(to);
        request.headers.emplace_back("x-amz-copy-source", from.toPercentEncoding("/"));
        const Result<HttpResponse> response = send(request);
        // A copy can still fail after its status 200 was sent.
        const Result<XmlRecord> copied = response ? xmlRecord(response->body, u"CopyObjectResult")
                                                  : Result<XmlRecord>(response.error());
        const Result<void> moved = copied ? remove(from) : Result<void>(copied.error());
        // Neither a missing folder nor an existing target is the cause, so move() must not retry.
        if (!moved && !isOutage(moved.error()))
            return Error{ErrorCode::Io, moved.error().message};
        return moved;
    }

    Result<void> createFolder(const QByteArray &) override
    {
        return Error{ErrorCode::Invalid, u"S3 has no folders"_s};
    }

    HttpRequest requestFor(const char *method, const QByteArray &path) const
    {
        // Amazon prefers the bucket in the host name, but its certificate covers only one label.
        static const QRegularExpression label(u"\\A[a-z0-9][a-z0-9-]{2,62}\\z"_s);
        const S3Object object(path);
        if (!m_endpoint.startsWith("https://s3." + m_options.region + ".amazonaws.com")
            || !QString::fromUtf8(object.bucket).contains(label))
            return requestTo(server(), method, m_endpoint + path.toPercentEncoding("/"));
        return requestTo(server(), method,
                         "https://" + object.bucket + '.' + lastPathSegment(m_endpoint) + '/'
                             + object.key.toPercentEncoding("/"));
    }

    HttpRequest storeRequest(const QByteArray &path) const
    {
        HttpRequest request = requestFor("PUT", path);
        for (const auto &[name, value] : m_options.metadata) {
            const char *prefix = name.toLower().startsWith("x-amz-") ? "" : "x-amz-meta-";
            request.headers.emplace_back(prefix + name, value);
        }
        return request;
    }

    Result<void> sign(HttpRequest &request)
    {
        constexpr Timestamp renewalMargin = 4 * 60 * 1000;
        const Timestamp now = QDateTime::currentMSecsSinceEpoch();
        if (!m_credentials
            || (m_credentials->expiration != 0
                && now + renewalMargin > m_credentials->expiration)) {
            ASSIGN_OR_RETURN(const AwsCredentials found,
                             findAwsCredentials(server(), m_options, {.token = stopToken()}));
            m_credentials = found;
        }
        signAwsRequest(request, *m_credentials, "s3", m_options.region, now);
        return {};
    }

    Result<HttpResponse> send(HttpRequest request)
    {
        if (!m_options.isAnonymous)
            RETURN_IF_ERROR(sign(request));
        Result<HttpResponse> response = m_client.send(request, {.token = stopToken()});
        if (!response)
            return response;
        if (response->statusCode / 100 == 2)
            return isForeignPage(*response) ? Result<HttpResponse>(webPageError()) : response;

        const int status = response->statusCode;
        const Result<XmlRecord> details = xmlRecord(response->body, u"Error");
        const QByteArray code = details ? details->value("Code").left(64) : QByteArray();
        const QString text = u"S3 answered with HTTP status %1 %2"_s.arg(status)
                                 .arg(QString::fromUtf8(code))
                                 .trimmed();
        if (status == 404 && code != "NoSuchBucket")
            return Error{ErrorCode::NotFound, text};

        if (status == 412)
            return existingFileError();

        // An answer to HEAD has no body.
        if (code == "AccessDenied" || code == "InvalidObjectState"
            || (status == 403 && request.method == "HEAD"))
            return Error{ErrorCode::Invalid, text};

        m_credentials.reset(); // They may have been rotated.
        return Error{ErrorCode::Io, text};
    }

    const S3Options m_options;
    const QByteArray m_endpoint;
    HttpClient m_client;
    std::optional<AwsCredentials> m_credentials;
};

} // namespace

std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server, const S3Options &options)
{
    return std::make_unique<S3FileSystem>(server, options);
}

} // namespace millrace
