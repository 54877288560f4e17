// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/net/curl_session.h"
#include "engine/net/files/remote_file_system.h"

#include <QDateTime>
#include <QHash>
#include <QRegularExpression>
#include <QTimeZone>

namespace millrace {

namespace {

bool isCurlOlderThan(unsigned major, unsigned minor)
{
    return curl_version_info(CURLVERSION_NOW)->version_num < CURL_VERSION_BITS(major, minor, 0U);
}

// Parses YYYYMMDDHHMMSS[.sss] (RFC 3659, section 2.3).
std::optional<Timestamp> ftpTime(const QByteArray &text)
{
    const auto at = [&text](int offset, int size) { return text.mid(offset, size).toInt(); };
    const QDateTime time(QDate(at(0, 4), at(4, 2), at(6, 2)), QTime(at(8, 2), at(10, 2), at(12, 2)),
                         QTimeZone::utc());
    if (!time.isValid())
        return std::nullopt;
    return time.toMSecsSinceEpoch() + text.mid(15).leftJustified(3, '0', true).toInt();
}

// Parses a line of LIST in the style of Unix. As in OIE, its time is taken as local.
std::optional<FileEntry> unixListEntry(const QString &line, QDateTime &modified)
{
    static const QStringList months = u"jan feb mar apr may jun jul aug sep oct nov dec"_s.split(
        u' ');
    static const QRegularExpression form(
        uR"(^([-a-z])\S{9,} .*?(\d+) +([A-Za-z]{3}) +(\d\d?) +(?:(\d{4})|(\d\d?):(\d\d)) (.+)$)"_s);
    const QRegularExpressionMatch match = form.match(line);
    if (!match.hasMatch())
        return std::nullopt;
    const auto number = [&match](int group) { return match.captured(group).toInt(); };
    const int month = int(months.indexOf(match.captured(3).toLower())) + 1;
    const QDate latest = QDate::currentDate().addDays(1); // The server's zone may be ahead.
    QDate day(number(5) > 0 ? number(5) : latest.year(), month, number(4));
    if (number(5) == 0 && (!day.isValid() || day > latest))
        day = QDate(latest.year() - 1, month, number(4));
    modified = QDateTime(day, QTime(number(6), number(7)));
    if (line[0] != u'-' && line[0] != u'd')
        return FileEntry();
    return FileEntry{
        match.captured(8).toLatin1(), line[0] == u'd', {match.captured(2).toLongLong()}};
}

// Like unixListEntry(), for the style of Windows.
std::optional<FileEntry> windowsListEntry(const QString &line, QDateTime &modified)
{
    static const QRegularExpression form(
        uR"(^(\d\d)-(\d\d)-(\d{2,4}) +(\d\d):(\d\d) ?([AP]M)? +(?:<DIR> +|(\d+) )(.+)$)"_s);
    const QRegularExpressionMatch match = form.match(line);
    if (!match.hasMatch())
        return std::nullopt;
    const auto number = [&match](int group) { return match.captured(group).toInt(); };
    const int century = number(3) < 70 ? 2000 : number(3) < 100 ? 1900 : 0;
    const QString half = match.captured(6);
    const int hour = half.isEmpty() ? number(4) : number(4) % 12 + (half == u"PM"_s ? 12 : 0);
    modified = QDateTime(QDate(century + number(3), number(1), number(2)), QTime(hour, number(5)));
    return FileEntry{match.captured(8).toLatin1(),
                     match.captured(7).isEmpty(),
                     {match.captured(7).toLongLong()}};
}

// One request to libcurl, and what the server answered.
struct FtpExchange
{
    QByteArray path = "/"; // A trailing slash makes it a folder.
    QByteArrayList commands = {}; // Sent first. After '*', a command may be refused.
    std::function<void(CurlTransfer &)> prepare = {}; // If null, no data is transferred.
    qint64 maxBytes = 0; // Receiving ends once there are more.
    QByteArrayView unsent = {};

    QByteArray received = {};
    QHash<QByteArray, QByteArray> replies = {}; // The last line for each command.
    QByteArray lastCommand = {};
    bool hasTriedToStore = false;
    bool hasOpenedData = false; // The server has sent a preliminary reply.
    bool storesWithTls13 = false;
    CurlTransfer *transfer = nullptr;

    int status(const char *command) const { return replies.value(command).left(3).toInt(); }
    bool lacks(const char *command) const
    {
        return status(command) / 10 == 50 || status(command) == 202;
    }
    QByteArray answer(const char *command) const { return replies.value(command).mid(4).trimmed(); }

    static size_t onReceive(char *data, size_t, size_t size, void *target)
    {
        auto &self = *static_cast<FtpExchange *>(target);
        const auto append = [&] { self.received.append(data, qsizetype(size)); };
        return self.transfer->runGuarded(append) && self.received.size() <= self.maxBytes ? size
                                                                                          : 0;
    }

    static size_t onSend(char *buffer, size_t, size_t size, void *target)
    {
        QByteArrayView &rest = static_cast<FtpExchange *>(target)->unsent;
        const qsizetype length = std::min(rest.size(), qsizetype(size));
        std::copy_n(rest.data(), length, buffer);
        rest = rest.sliced(length);
        return size_t(length);
    }

    // Only libcurl's trace tells which command a reply belongs to.
    static int onTrace(CURL *, curl_infotype type, char *data, size_t size, void *target)
    {
        if (type != CURLINFO_HEADER_OUT && type != CURLINFO_HEADER_IN)
            return 0;
        auto &self = *static_cast<FtpExchange *>(target);
        self.transfer->noteActivity();
        self.transfer->runGuarded([&] {
            const QByteArray line(data, qsizetype(size));
            if (type == CURLINFO_HEADER_IN) {
                self.replies.insert(self.lastCommand, line);
                self.hasOpenedData |= line.startsWith("150") || line.startsWith("125");
                // libcurl 7.88 has neither a socket nor a timer for opening the data connection.
                if (self.lastCommand == "PASV" || self.lastCommand == "EPSV")
                    self.transfer->skipNextWait();
                return;
            }
            self.lastCommand = line.left(4).trimmed();
            if (self.lastCommand == "STOR" || self.lastCommand == "APPE") {
                self.hasTriedToStore = true;
                self.storesWithTls13 = self.transfer->usesTls13();
            }
        });
        return 0;
    }
};

// All paths are absolute, so nothing depends on the working directory of a reused connection.
class FtpFileSystem final : public RemoteFileSystem
{
public:
    FtpFileSystem(const FileServer &fileServer, FtpOptions options)
        : RemoteFileSystem(fileServer), m_options(std::move(options))
    {}

    bool createsExclusively() const override { return false; }

    Result<void> checkPath(const QByteArray &path) const override
    {
        if (std::ranges::any_of(path, [](char c) { return uchar(c) < ' '; }))
            return Error{ErrorCode::Invalid, u"FTP does not allow control characters"_s};
        return {};
    }

    // Folders have no size, and so are not found.
    Result<FileEntry> entryAt(const QByteArray &path) override
    {
        if (!m_examinesFiles)
            return listedFile(path);
        FtpExchange exchange{.commands = {"TYPE I", "*SIZE " + path, "*MDTM " + path}};
        RETURN_IF_ERROR(perform(exchange));
        if (exchange.lacks("SIZE") || exchange.lacks("MDTM")) {
            // 501 is about this name only.
            m_examinesFiles = exchange.status("SIZE") == 501 || exchange.status("MDTM") == 501;
            return listedFile(path);
        }
        if (exchange.status("SIZE") == 550 || exchange.status("MDTM") == 550)
            return Error{ErrorCode::NotFound, u"No such file or directory"_s};
        const std::optional<Timestamp> time = ftpTime(exchange.answer("MDTM"));
        if (exchange.status("SIZE") != 213 || !time) {
            return Error{
                ErrorCode::Busy,
                u"the server answered SIZE with %1 and MDTM with %2"_s.arg(exchange.status("SIZE"))
                    .arg(exchange.status("MDTM"))};
        }
        return FileEntry{.state = {exchange.answer("SIZE").toLongLong(), modifiedAt(*time)}};
    }

    Result<qint64> sizeOf(const QByteArray &path) override
    {
        FtpExchange exchange{.commands = {"TYPE I", "*SIZE " + path}};
        RETURN_IF_ERROR(perform(exchange));
        const int status = exchange.status("SIZE");
        if (status == 213)
            return exchange.answer("SIZE").toLongLong();
        return Error{status == 550 ? ErrorCode::NotFound : ErrorCode::Invalid,
                     u"the server answered SIZE with %1"_s.arg(status)};
    }

    Result<void> remove(const QByteArray &path) override { return send({"DELE " + path}); }

private:
    // LIST is the last resort: it has no standard format, and its times are coarse.
    Result<std::vector<FileEntry>> fetchEntries(const QByteArray &folder) override
    {
        Result<QByteArrayList> lines = listing(folder, "MLSD");
        const bool hasFacts = lines || lines.error().code != ErrorCode::Invalid;
        if (!hasFacts)
            lines = listing(folder, "NLST");

        // Some servers lack NLST, and some refuse it for a folder without files.
        if (!lines && lines.error().code == ErrorCode::Invalid)
            return listedEntries(folder);
        if (!lines)
            return lines.error();

        std::vector<FileEntry> entries;
        for (const QByteArray &line : std::as_const(*lines)) {
            if (!hasFacts && !m_examinesFiles)
                return listedEntries(folder);
            Result<FileEntry> entry = hasFacts ? Result<FileEntry>(entryFromFacts(line))
                                               : entryNamed(folder, lastPathSegment(line));
            if (!entry)
                return entry.error();
            entries.push_back(std::move(*entry));
        }
        return entries;
    }

    Result<std::vector<FileEntry>> listedEntries(const QByteArray &folder)
    {
        ASSIGN_OR_RETURN(const QByteArrayList lines, listing(folder, "LIST"));
        return parseListing(lines, {});
    }

    // Returns the entries of LIST whose names end with `suffix`.
    static Result<std::vector<FileEntry>> parseListing(const QByteArrayList &lines,
                                                       const QByteArray &suffix)
    {
        std::vector<FileEntry> entries;
        for (const QByteArray &line : lines) {
            if (line.startsWith("total ") || !line.endsWith(suffix))
                continue;
            QDateTime modified;
            std::optional<FileEntry> entry = unixListEntry(QString::fromLatin1(line), modified);
            if (!entry)
                entry = windowsListEntry(QString::fromLatin1(line), modified);
            if (entry && modified.isValid())
                entry->state.modified = modifiedAt(modified.toMSecsSinceEpoch());
            if (!entry && !suffix.isEmpty())
                return Error{ErrorCode::Busy, u"the server lists it in an unknown format"_s};
            // Examining a file of unknown format reports it, without holding up the others.
            entries.push_back(entry.value_or(
                FileEntry{.name = line.mid(line.lastIndexOf(' ') + 1), .hasState = false}));
        }
        return entries;
    }

    // Works like entryAt() without SIZE and MDTM. Servers take an argument of LIST for a pattern,
    // so this lists the whole folder.
    Result<FileEntry> listedFile(const QByteArray &path)
    {
        const QByteArray name = lastPathSegment(path);
        ASSIGN_OR_RETURN(const QByteArrayList lines, listing(parentPath(path), "LIST"));
        ASSIGN_OR_RETURN(const std::vector<FileEntry> entries, parseListing(lines, name));
        const auto found = std::ranges::find(entries, name, &FileEntry::name);
        if (found == entries.end())
            RETURN_IF_ERROR(checkNoAlias(path, lines));
        if (found == entries.end() && name.startsWith('.'))
            return Error{ErrorCode::Busy, u"the server cannot tell whether a hidden file exists"_s};
        if (found == entries.end() || found->isFolder)
            return Error{ErrorCode::NotFound, u"No such file or directory"_s};
        return FileEntry{.state = found->state};
    }

    // Fails if `path` leads to a file although `lines` has no file of that name.
    Result<void> checkNoAlias(const QByteArray &path, const QByteArrayList &lines)
    {
        const QByteArray name = lastPathSegment(path);
        const auto isLink = [&name](const QByteArray &line) {
            return line.startsWith('l') && line.contains(QByteArray(' ' + name + " -> "));
        };
        if (std::ranges::any_of(lines, isLink))
            return Error{ErrorCode::Busy, u"a link of this name already exists"_s};

        const QString ending = u' ' + QString::fromUtf8(name);
        const auto matchesInAnyCase = [&ending](const QByteArray &line) {
            return QString::fromUtf8(line).endsWith(ending, Qt::CaseInsensitive);
        };
        if (std::ranges::none_of(lines, matchesInAnyCase))
            return {};

        // Only the server knows whether it ignores case.
        const Result<QByteArrayList> named = listing(parentPath(path), "LIST", name);
        if (!named && isOutage(named.error()))
            return named.error();
        if (named && std::ranges::any_of(*named, matchesInAnyCase))
            return Error{ErrorCode::Busy,
                         u"the file already exists, with its name in another case"_s};
        return {};
    }

    // Lists `folder`, or only `name` in it. Fails with Invalid if the server refuses.
    Result<QByteArrayList> listing(const QByteArray &folder, const char *command,
                                   const QByteArray &name = {})
    {
        FtpExchange exchange{.path = joinPath(joinPath(folder, name), {}),
                             .commands = {"CWD " + folder},
                             .maxBytes = server().maxListingBytes};
        exchange.prepare = [command](CurlTransfer &transfer) {
            transfer.set(CURLOPT_CUSTOMREQUEST, command);
        };

        const Result<void> done = perform(exchange);
        if (exchange.received.size() > exchange.maxBytes
            || exchange.received.count('\n') > qsizetype(maxEntries))
            return Error{ErrorCode::Exhausted, u"the listing is too large"_s};
        if (exchange.status("CWD") == 550)
            return Error{ErrorCode::NotFound, u"it does not exist or is not accessible"_s};
        if (!done)
            return done.error();

        // libcurl takes 450 for an empty folder, and vsftpd reports a refusal with 226.
        if (exchange.status(command) == 450
            || exchange.answer(command).contains("failed to open directory"))
            return Error{ErrorCode::Invalid, u"the server refused to list it"_s};

        QByteArrayList lines = exchange.received.replace("\r\n", "\n").split('\n');
        lines.removeAll(QByteArray());
        return lines;
    }

    // Parses "type=file;size=3; name" (RFC 3659, section 7.2). Other types get no name.
    static FileEntry entryFromFacts(const QByteArray &line)
    {
        const qsizetype space = line.indexOf("; ") + 1;
        FileEntry entry;
        for (const QByteArray &fact : line.left(space).toLower().split(';')) {
            if (fact == "type=file" || fact == "type=dir") {
                entry.name = lastPathSegment(line.mid(space + 1));
                entry.isFolder = fact == "type=dir";
            } else if (fact.startsWith("size=")) {
                entry.state.size = fact.mid(5).toLongLong();
            } else if (fact.startsWith("modify=")) {
                entry.state.modified = modifiedAt(ftpTime(fact.mid(7)).value_or(0));
            }
        }
        return entry;
    }

    Result<FileEntry> entryNamed(const QByteArray &folder, const QByteArray &name)
    {
        Result<FileEntry> entry = entryAt(joinPath(folder, name));
        if (entry)
            entry->name = name;
        if (entry || isOutage(entry.error()))
            return entry;
        FtpExchange exchange{.commands = {"*CWD " + joinPath(folder, name)}};
        if (const Result<void> done = perform(exchange); !done && isOutage(done.error()))
            return done.error();
        return FileEntry{
            .name = name, .isFolder = exchange.status("CWD") / 100 == 2, .hasState = false};
    }

    Result<QByteArray> download(const QByteArray &path, FileRange range) override
    {
        FtpExchange exchange{.path = path, .maxBytes = range.length};
        exchange.received.reserve(range.length);
        exchange.prepare = [text = range.text()](CurlTransfer &transfer) {
            if (!text.isEmpty())
                transfer.setText(CURLOPT_RANGE, text);
            else // libcurl would stop at the announced size, which may be wrong.
                transfer.set(CURLOPT_IGNORE_CONTENT_LENGTH, 1L);
        };
        const Result<void> done = perform(exchange);
        // Windows servers answer 550 for a file that is in use.
        if (exchange.status("RETR") == 550 || exchange.status("RETR") == 451)
            return Error{ErrorCode::Busy, u"the file is locked or not readable"_s};
        if (!done && exchange.received.size() <= range.length)
            return done.error();
        return exchange.received;
    }

    Result<ValueMap> upload(const QByteArray &path, const FileUpload &file) override
    {
        if (m_options.validatesConnection && m_isConnected && !m_lacksTicket)
            (void)send({"NOOP"}); // If this fails, libcurl discards the connection.
        FtpExchange exchange{.path = path, .unsent = file.content};
        exchange.prepare = [&file](CurlTransfer &transfer) {
            transfer.set(CURLOPT_UPLOAD, 1L);
            transfer.set(CURLOPT_APPEND, long(file.mode == UploadMode::Append));
            transfer.set(CURLOPT_INFILESIZE_LARGE, curl_off_t(file.content.size()));
            transfer.setLingering();
        };
        const Result<void> done = perform(exchange);
        // Before 8.9, libcurl does not read the ticket that replaces the one which it has used.
        m_lacksTicket = exchange.storesWithTls13 && isCurlOlderThan(8, 9);
        *file.wasKeptOut = !done && !file.content.isEmpty()
            && exchange.unsent.size() == file.content.size();
        // Servers open the file before the data connection, whose failures have the codes x2x.
        const int status = std::max(exchange.status("STOR"), exchange.status("APPE"));
        const bool isRefused = status >= 400 && status / 10 % 10 != 2 && !exchange.hasOpenedData;
        if (exchange.hasTriedToStore && !isRefused)
            *file.opening = FileOpening::Opened;
        RETURN_IF_ERROR(done);
        RETURN_IF_ERROR(checkStoredSize(path, file));
        return ValueMap();
    }

    // A server takes the end of the data connection for the end of the file, and confirms that.
    Result<void> checkStoredSize(const QByteArray &path, const FileUpload &file)
    {
        Result<qint64> size = sizeOf(path);
        const bool lacksSize = !size && size.error().code == ErrorCode::Invalid;
        if (lacksSize && file.mode != UploadMode::Append) { // Its earlier size is unknown then.
            if (const Result<FileEntry> listed = listedFile(path); listed && listed->hasState)
                size = listed->state.size;
        }
        const qint64 written = file.content.size(), start = file.earlierSize.value_or(0);
        // The receiver may have collected the file after the upload, or just before it.
        const bool isAlone = size && *size == written && start != written;
        if (!size || isAlone || *size >= start + written)
            return {};
        // Some gateways show every file as empty, and would get it again at each attempt.
        return Error{
            *size == 0 ? ErrorCode::Corrupt : ErrorCode::Io,
            u"the server accepted the file, but shows only %1 of its %2 bytes"_s.arg(*size).arg(
                start + written)};
    }

    Result<void> rename(const QByteArray &from, const QByteArray &to) override
    {
        return send({"RNFR " + from, "RNTO " + to});
    }

    Result<void> createFolder(const QByteArray &path) override { return send({"MKD " + path}); }

    Result<void> send(const QByteArrayList &commands)
    {
        FtpExchange exchange{.commands = commands};
        return perform(exchange);
    }

    void setServerOptions(CurlTransfer &transfer) const
    {
        constexpr long oneDay = 24L * 3600 * 1000; // To libcurl, 0 means its default.
        const long timeout = server().timeout.count() > 0
            ? std::min(long(server().timeout.count()), oneDay)
            : oneDay;
        transfer.set(CURLOPT_CONNECTTIMEOUT_MS, timeout);
        // That limit would also count the time in which the file is still on its way.
        transfer.set(CURLOPT_SERVER_RESPONSE_TIMEOUT, oneDay / 1000);
        transfer.setIdleTimeout(server().timeout);
        transfer.noteActivity(); // The timeout also covers the greeting.
        transfer.setText(CURLOPT_USERNAME, server().userName);
        transfer.setText(CURLOPT_PASSWORD, server().password);
        transfer.setTls(server().tls);

        // Many servers require the data connection to resume the control connection's session.
        transfer.set(CURLOPT_SSL_SESSIONID_CACHE, 1L);
        transfer.set(CURLOPT_USE_SSL, long(server().tls ? CURLUSESSL_ALL : CURLUSESSL_NONE));
        transfer.set(CURLOPT_FTPSSLAUTH, long(CURLFTPAUTH_TLS));
        transfer.set(CURLOPT_FTP_FILEMETHOD, long(CURLFTPMETHOD_NOCWD));
        transfer.set(CURLOPT_PATH_AS_IS, 1L);

        // As in OIE. Firewalls that must open the data port often know only PASV and PORT.
        transfer.set(CURLOPT_FTP_USE_EPSV, 0L);
        transfer.set(CURLOPT_FTP_USE_EPRT, 0L);
        if (!m_options.isPassive)
            transfer.set(CURLOPT_FTPPORT, "-");
    }

    Result<void> perform(FtpExchange &exchange)
    {
        QByteArrayList commands;
        for (const QByteArray &command : m_options.initialCommands)
            commands.append('*' + command); // Each time, because libcurl reconnects silently.
        commands.append(exchange.commands);
        RETURN_IF_ERROR(
            checkPath(commands.join() + exchange.path + server().userName + server().password));

        // Many servers refuse a data connection without a ticket, and only a login gets a new one.
        if (exchange.prepare && std::exchange(m_lacksTicket, false))
            m_session.emplace(CurlSession::Blocking::Sometimes);

        const QByteArray url = (m_options.hasImplicitTls ? "ftps://" : "ftp://")
            + server().authority() + "/%2F" + exchange.path.mid(1).toPercentEncoding("/");
        CurlTransfer transfer(*m_session, url, "ftp,ftps");
        exchange.transfer = &transfer;
        setServerOptions(transfer);
        transfer.setList(CURLOPT_QUOTE, commands);
        transfer.set(CURLOPT_WRITEFUNCTION, &FtpExchange::onReceive);
        transfer.set(CURLOPT_READFUNCTION, &FtpExchange::onSend);
        transfer.set(CURLOPT_DEBUGFUNCTION, &FtpExchange::onTrace);
        for (const CURLoption option : {CURLOPT_WRITEDATA, CURLOPT_READDATA, CURLOPT_DEBUGDATA})
            transfer.set(option, &exchange);
        transfer.set(CURLOPT_VERBOSE, 1L);
        if (exchange.prepare)
            exchange.prepare(transfer);
        else
            transfer.set(CURLOPT_NOBODY, 1L);
        const Result<void> done = transfer.perform({.token = stopToken()});
        exchange.transfer = nullptr;
        // The server may have confirmed the transfer before the rest of its data was given up.
        if (done && transfer.wasShutDown() && !exchange.hasTriedToStore && exchange.prepare) {
            m_isConnected = false;
            return Error{stopToken().stop_requested() ? ErrorCode::Stopped : ErrorCode::Timeout,
                         u"the transfer was interrupted"_s};
        }
        m_isConnected = done.ok();
        return done ? done : Result<void>(classify(transfer, done.error()));
    }

    // See RFC 959, section 4.2, for the reply codes.
    static Error classify(const CurlTransfer &transfer, const Error &error)
    {
        const int status = transfer.responseCode();
        const QString text = u"the server refused with FTP status %1"_s.arg(status);
        switch (transfer.code()) {
        case CURLE_LOGIN_DENIED: return {ErrorCode::Io, u"the server denied the login"_s};
        case CURLE_USE_SSL_FAILED: return {ErrorCode::Io, u"the server does not offer TLS"_s};
        case CURLE_QUOTE_ERROR:
        case CURLE_UPLOAD_FAILED:
        case CURLE_REMOTE_FILE_NOT_FOUND:
        case CURLE_FTP_COULDNT_RETR_FILE:
            if (status == 450)
                return {ErrorCode::Busy, text};
            return {status / 10 == 50 || status / 10 == 55 ? ErrorCode::Invalid : ErrorCode::Io,
                    text};
        default: return error;
        }
    }

    const FtpOptions m_options;
    std::optional<CurlSession> m_session{std::in_place, CurlSession::Blocking::Sometimes};
    bool m_lacksTicket = false; // For resuming the TLS session on a data connection.
    bool m_isConnected = false;
    bool m_examinesFiles = true; // False once the server has turned out to lack SIZE or MDTM.
};

} // namespace

Result<void> checkFtpsSupport(const FtpOptions &options)
{
    const bool isBroken = !isCurlOlderThan(7, 87) && isCurlOlderThan(8, 0);
    if (options.isPassive || !isBroken)
        return {};
    return Error{
        ErrorCode::Invalid,
        u"FTP with TLS needs Passive mode, because this system has libcurl %1. Active mode "
        "needs version 8"_s.arg(QLatin1String(curl_version_info(CURLVERSION_NOW)->version))};
}

std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server, const FtpOptions &options)
{
    return std::make_unique<FtpFileSystem>(server, options);
}

} // namespace millrace
