// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/files/http_files.h"

namespace millrace {

namespace {

class WebDavFileSystem final : public RemoteFileSystem
{
public:
    WebDavFileSystem(const FileServer &fileServer, const WebDavOptions &options)
        : RemoteFileSystem(fileServer),
          m_origin((options.isSecure ? "https://" : "http://") + fileServer.authority())
    {}

    Result<FileEntry> entryAt(const QByteArray &path) override
    {
        ASSIGN_OR_RETURN(const std::vector<XmlRecord> found, findProperties(path, "0"));
        return entryFrom(found.front());
    }

    Result<void> remove(const QByteArray &path) override
    {
        return takeAway(requestFor("DELETE", path), path);
    }

private:
    bool canAppend() const override { return false; }

    Result<std::vector<FileEntry>> fetchEntries(const QByteArray &folder) override
    {
        ASSIGN_OR_RETURN(std::vector<XmlRecord> found, findProperties(joinPath(folder, {}), "1"));
        // The folder itself is included, but a proxy may have changed its path.
        const auto own = std::ranges::min_element(
            found, {}, [](const XmlRecord &record) { return pathOf(record).size(); });
        if (own->contains("collection"))
            found.erase(own);
        std::vector<FileEntry> entries;
        for (const XmlRecord &record : found)
            entries.push_back(entryFrom(record));
        return entries;
    }

    Result<QByteArray> download(const QByteArray &path, FileRange range) override
    {
        const auto fetch = [&](const HttpRequest &request) -> Result<HttpResponse> {
            Result<HttpResponse> response = send(request);
            if (response && isWebPage(*response) && !describesFile(response->headers, path))
                return webPageError();
            return response;
        };
        return downloadRange(requestFor("GET", path), range, fetch);
    }

    // Tells a file that contains HTML from a page that was sent in its place.
    bool describesFile(const HttpHeaders &headers, const QByteArray &path)
    {
        const Result<FileEntry> entry = entryAt(path);
        const QByteArray tag = plainEntityTag(headerValue(headers, "ETag"));
        const qint64 time = modifiedAt(serverTime(headerValue(headers, "Last-Modified")));
        return entry
            && ((!tag.isEmpty() && tag == entry->state.identity)
                || (time != 0 && time == entry->state.modified));
    }

    Result<ValueMap> upload(const QByteArray &path, const FileUpload &file) override
    {
        HttpRequest request = requestFor("PUT", path);
        request.body = file.content;
        if (file.mode == UploadMode::Create)
            request.headers.emplace_back("If-None-Match", "*");
        const Result<HttpResponse> sent = send(request);
        *file.wasKeptOut = !sent && !m_client.wasConnected();
        ASSIGN_OR_RETURN(const HttpResponse response, sent);
        const bool namesVersion = response.body.isEmpty() && hasHeader(response.headers, "ETag");
        if (confirmsChange(response) || namesVersion)
            return ValueMap();

        const Result<FileEntry> entry = entryAt(path);
        if (entry && entry->state.size == file.content.size())
            return ValueMap();

        // A gateway explains itself in a body, or keeps PROPFIND from reaching the server too.
        const int status = m_client.initialResponse().statusCode;
        const bool isIntercepted = !entry && ((status >= 200 && status < 400) || status == 401);
        if (isIntercepted || (!response.body.isEmpty() && status != 404))
            return unconfirmedChange(request);
        if (entry)
            return Error{ErrorCode::Corrupt,
                         u"the server accepted the file, but shows another size for it"_s};

        file.warn(diagnostic("unverified-upload"_code));
        return ValueMap();
    }

    Result<void> rename(const QByteArray &from, const QByteArray &to) override
    {
        HttpRequest request = requestFor("MOVE", from);
        request.headers.emplace_back("Destination", urlOf(to));
        request.headers.emplace_back("Overwrite", "F"); // It would also replace a whole folder.
        return takeAway(request, from);
    }

    Result<void> createFolder(const QByteArray &path) override
    {
        return change(requestFor("MKCOL", joinPath(path, {})));
    }

    static QByteArray pathOf(const XmlRecord &record)
    {
        QByteArray href = record.value("href").trimmed();
        if (!href.startsWith('/'))
            href = href.mid(UrlLayout(href).path);
        if (href.endsWith('/'))
            href.chop(1);
        return QByteArray::fromPercentEncoding(href);
    }

    static FileEntry entryFrom(const XmlRecord &record)
    {
        return {.name = lastPathSegment(pathOf(record)),
                .isFolder = record.contains("collection"),
                .state = {record.value("getcontentlength").toLongLong(),
                          modifiedAt(serverTime(record.value("getlastmodified"))),
                          plainEntityTag(record.value("getetag"))}};
    }

    // Returns at least one record.
    Result<std::vector<XmlRecord>> findProperties(const QByteArray &path, const char *depth)
    {
        HttpRequest request = requestFor("PROPFIND", path);
        request.headers.emplace_back("Depth", depth);
        request.headers.emplace_back("Content-Type", "application/xml");
        request.body = QByteArray("<?xml version='1.0'?><propfind "
                                  "xmlns='DAV:'><prop><resourcetype/><getcontentlength/"
                                  "><getlastmodified/><getetag/></prop></propfind>");
        ASSIGN_OR_RETURN(const HttpResponse response, send(request));
        Result<std::vector<XmlRecord>> records = xmlRecords(response.body, u"response");
        if (records && records->empty())
            return Error{ErrorCode::Io, u"the server does not support WebDAV at this path"_s};
        return records;
    }

    QByteArray urlOf(const QByteArray &path) const
    {
        return m_origin + path.toPercentEncoding("/");
    }

    HttpRequest requestFor(const char *method, const QByteArray &path) const
    {
        HttpRequest request = requestTo(server(), method, urlOf(path));
        request.authentication = HttpAuthentication::DigestOrBasic;
        request.credentials = {server().userName, server().password};
        return request;
    }

    // Servers use these (RFC 4918, section 9). A plain 200 may also come from a gateway.
    static bool confirmsChange(const HttpResponse &response)
    {
        return response.statusCode == 201 || response.statusCode == 204;
    }

    static Error unconfirmedChange(const HttpRequest &request)
    {
        return {ErrorCode::Io,
                u"%1 had no visible effect; a gateway may have answered it"_s.arg(
                    QString::fromLatin1(request.method))};
    }

    // Sends a request after which `path` must be gone.
    Result<void> takeAway(const HttpRequest &request, const QByteArray &path)
    {
        ASSIGN_OR_RETURN(const HttpResponse response, send(request));
        if (confirmsChange(response))
            return {};
        const Result<FileEntry> entry = entryAt(path);
        if (entry || entry.error().code != ErrorCode::NotFound)
            return unconfirmedChange(request);
        return {};
    }

    Result<void> change(const HttpRequest &request)
    {
        const Result<HttpResponse> response = send(request);
        return response ? Result<void>() : response.error();
    }

    Result<HttpResponse> send(const HttpRequest &request)
    {
        Result<HttpResponse> response = m_client.send(request, {.token = stopToken()});
        if (!response)
            return response;

        const int status = response->statusCode;
        const bool reads = request.method == "GET" || request.method == "PROPFIND";
        // Servers do describe a created file in HTML, and may declare an empty body so.
        if (status / 100 == 2 && status != 201 && status != 207 && request.method != "GET"
            && !response->body.isEmpty() && isWebPage(*response))
            return webPageError();
        if (status / 100 == 2 && (reads || status != 207)) // For a change, 207 lists failures.
            return response;

        const QString text = u"the server answered %1 with HTTP status %2"_s
                                 .arg(QString::fromLatin1(request.method))
                                 .arg(status);

        // A server that only takes uploads is not down.
        if (request.method == "PROPFIND" && (status == 400 || status == 501))
            return Error{ErrorCode::Invalid, text};

        switch (status) {
        case 401: return Error{ErrorCode::Io, u"the server denied the login"_s};
        case 404:
        case 410: return Error{ErrorCode::NotFound, text};
        case 403:
        case 405:
        case 409: return Error{ErrorCode::Invalid, text};
        case 412: return existingFileError();
        case 423: return Error{ErrorCode::Busy, text};

        // Apache and nginx answer 500 if the target's folder is missing.
        default: return Error{status == 500 && !reads ? ErrorCode::Busy : ErrorCode::Io, text};
        }
    }

    const QByteArray m_origin;
    HttpClient m_client;
};

} // namespace

std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server,
                                                const WebDavOptions &options)
{
    return std::make_unique<WebDavFileSystem>(server, options);
}

} // namespace millrace
