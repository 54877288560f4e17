// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/file_writer.h"
#include "engine/channel/spi/streamed_attachments.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/connectors/file/file_properties.h"
#include "engine/connectors/file/local_file_system.h"
#include "engine/connectors/file/remote_location.h"
#include "engine/connectors/file/remote_writer.h"
#include "engine/connectors/file_failure.h"
#include "engine/connectors/file_names.h"
#include "engine/connectors/folder_warning.h"
#include "engine/connectors/local_file.h"
#include "engine/connectors/name_pattern.h"
#include "engine/connectors/retry_properties.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/setting_rules.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/template_bytes.h"
#include "engine/connectors/tls_properties.h"

#include <QFile>
#include <QFileInfo>
#include <QScopeGuard>

#include <atomic>
#include <cerrno>
#include <climits>
#include <limits>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace millrace {

namespace {

bool appends(const PropertyTree &settings)
{
    return settings.flag("outputAppend", true) && !settings.flag("errorOnExists", false)
        && !settings.flag("temporary", false);
}

// Overwriting would lose the earlier file, so only the user chooses it.
QByteArrayList existingFileValues(const PropertyTree &settings, const ConnectorContent &)
{
    const bool overwrites = !settings.flag("outputAppend", true)
        && !settings.flag("errorOnExists", false);
    const QString scheme = settings.trimmed("scheme");
    const bool canAppend = !settings.flag("binary", false) && !settings.flag("temporary", false)
        && scheme != u"S3" && scheme != u"WEBDAV";
    return overwrites || canAppend ? QByteArrayList() : QByteArrayList{"false", "true"};
}

// With a temporary file, Append would overwrite.
QByteArrayList noTemporaryFileToAppend(const PropertyTree &settings, const ConnectorContent &)
{
    return settings.flag("outputAppend", true) ? QByteArrayList{"false"} : QByteArrayList();
}

bool joinsBinaryFiles(const PropertyTree &settings)
{
    const QByteArray name = settings.value("outputPattern");
    const bool isUnique = name.contains("UUID") || name.contains("message.messageId");
    const QString scheme = settings.trimmed("scheme");
    return settings.flag("binary", false) && appends(settings) && !isUnique && scheme != u"S3"
        && scheme != u"WEBDAV";
}

// Returns the path of the file `name` in the configured directory, before any mapping.
QString outputPath(const PropertyTree &settings, const QByteArray &name)
{
    return QString::fromUtf8(joinPath(settings.trimmed("host").toUtf8(), name));
}

QByteArray temporaryPathFor(const QByteArray &path, const OutgoingMessage &message)
{
    const bool overwrites = !message.properties->flag("errorOnExists", false);
    return temporaryPathOf(path, overwrites ? QByteArray() : temporaryTagOf(*message.message));
}

Result<QByteArray> nativeOutputPath(const PropertyTree &settings, const QByteArray &name,
                                    const PathMap &paths)
{
    ASSIGN_OR_RETURN(const QString local, paths.toLocal(outputPath(settings, name)));
    return QFile::encodeName(local);
}

} // namespace

// The bytes of one message, some of which may be streamed.
class FileWriter::Output
{
public:
    Output(std::vector<Attachment> parts, std::stop_token stop, SendResult &failure)
        : m_parts(std::move(parts)), m_stop(std::move(stop)), m_failure(failure)
    {}

    // Returns what send() reports if it fails. It is to be raised if bytes are left behind.
    SendResult &failure() const { return m_failure; }

    Blob blob() const
    {
        Blob whole;
        for (const Attachment &part : m_parts)
            whole += part.streamed ? *part.streamed : Blob(part.content);
        return whole;
    }

    // Where the bytes go, and where that is recorded.
    struct Target
    {
        const File &file;
        const QByteArray &path;
        PartialWriteRecord &record;
        PartialWriteRecord::Extent extent;
        qint64 offset; // Negative for a pipe.
    };

    // Adds to `written` what has reached the file, even after a failure.
    Result<void> writeTo(const Target &target, qint64 &written) const
    {
        const File &file = target.file;
        const QByteArray &path = target.path;
        const bool isIndivisible = m_parts.size() == 1 && !m_parts.front().streamed
            && PartialWriteRecord::isIndivisible(target.offset, m_parts.front().content.size());
        std::optional<PartialWriteRecord::Scope> recording;
        if (!isIndivisible && target.offset >= 0)
            recording.emplace(target.record, path, target.extent, target.offset, blob().size());
        const auto write = [&](QByteArrayView bytes) -> Result<void> {
            if (recording)
                recording->announce(bytes);
            const qsizetype count = file.write(bytes);
            written += count;
            return count == bytes.size() ? Result<void>() : fileError("cannot write to", path);
        };

        qint64 flushed = 0;
        const auto stream = [&](QByteArrayView bytes) -> Result<void> {
            if (m_stop.stop_requested())
                return Error{ErrorCode::Stopped, u"the channel was halted"_s};
            if (written - flushed >= writeBackBytes) { // Leaves less for the final sync.
                ::sync_file_range(file.fd(), 0, 0, SYNC_FILE_RANGE_WRITE);
                flushed = written;
            }
            return write(bytes);
        };

        for (const Attachment &part : m_parts) {
            RETURN_IF_ERROR(part.streamed ? part.streamed->copyTo(stream) : write(part.content));
        }
        return {};
    }

    // Fails with Invalid if the streamed parts have more than `maxBytes`.
    Result<QByteArray> read(qint64 maxBytes) const
    {
        QByteArray whole;
        qint64 left = maxBytes;
        for (const Attachment &part : m_parts) {
            left -= part.streamed ? part.streamed->size() : 0;
            if (left < 0) {
                return Error{
                    ErrorCode::Invalid,
                    u"streamed attachments of more than %1 bytes can be written only to local files"_s
                        .arg(maxBytes)};
            }
            const Result<QByteArray> bytes = part.streamed ? part.streamed->read(maxBytes)
                                                           : part.content;
            if (!bytes)
                return bytes;
            whole += *bytes;
        }
        return whole;
    }

private:
    static constexpr qint64 writeBackBytes = 8 << 20;

    const std::vector<Attachment> m_parts;
    const std::stop_token m_stop;
    SendResult &m_failure;
};

// What the appends to one file share. Thread-safe.
class FileWriter::AppendedFile
{
public:
    // `file` is open for writing, and has this `status`.
    AppendedFile(QByteArray path, const File &file, const struct stat &status)
        : m_path(std::move(path)),
          m_anchor(S_ISREG(status.st_mode) ? ::open(m_path.constData(), O_PATH | O_CLOEXEC)
                                           : ::fcntl(file.fd(), F_DUPFD_CLOEXEC, 0)),
          m_device(status.st_dev), m_inode(status.st_ino)
    {}

    // Whether `path`, which has this `status`, still names this file, and the file is usable.
    bool isAt(const QByteArray &path, const struct stat &status) const
    {
        return !m_hasSyncFailed && path == m_path && status.st_dev == m_device
            && status.st_ino == m_inode;
    }

    Result<void> append(const File &file, const Output &content, Durability durability,
                        PartialWriteRecord &record)
    {
        std::unique_lock lock(m_mutex);
        qint64 written = 0;
        const off_t start = lseek(file.fd(), 0, SEEK_END);
        Result<void> outcome = content.writeTo(
            {file, m_path, record, PartialWriteRecord::Extent::EndOfFile, start}, written);
        if (outcome && durability == Durability::Relaxed)
            return outcome;

        if (outcome) {
            ++m_appended;
            lock.unlock();
            outcome = sync(file);
            if (outcome)
                return outcome;
            lock.lock();
        }

        // The message will be retried, so remove it unless another writer has appended too.
        struct stat status = {};
        if (written > 0
            && (fstat(file.fd(), &status) != 0 || status.st_size != start + written
                || ftruncate(file.fd(), start) != 0))
            content.failure() = SendResult::MayHaveArrived;
        return outcome;
    }

private:
    // Makes the earlier appends durable. Threads that wait at the same time share one sync.
    Result<void> sync(const File &file)
    {
        const qint64 needed = m_appended;
        const std::lock_guard lock(m_syncMutex);
        if (m_synced >= needed)
            return {};
        // The system reports lost data only once, so a second attempt would succeed.
        if (m_hasSyncFailed)
            return m_lastSync;
        const qint64 covered = m_appended;
        const QString path = QFile::decodeName(m_path);
        m_lastSync = syncDescriptor(file.fd(), path);
        if (m_lastSync && m_synced == 0)
            m_lastSync = syncFolderOf(path);
        if (m_lastSync)
            m_synced = covered;
        else
            m_hasSyncFailed = true;
        return m_lastSync;
    }

    const QByteArray m_path;
    std::mutex m_mutex; // Keeps partial writes of different messages from interleaving.
    const File m_anchor; // Keeps the inode from being reused, and a pipe from ending.
    const dev_t m_device;
    const ino_t m_inode;
    std::atomic<qint64> m_appended = 0; // Counts the durable appends.
    std::atomic<bool> m_hasSyncFailed = false;

    std::mutex m_syncMutex; // Guards the members below.
    qint64 m_synced = 0;
    Result<void> m_lastSync;
};

ConnectorType FileWriter::descriptor()
{
    ConnectorType type;
    type.transportName = u"File Writer"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.file.FileDispatcherProperties";
    type.properties = propertySpecs();
    type.overriddenSettings = [](const PropertyTree &properties) {
        std::vector<SettingProblem> problems = remoteSettingWarnings(properties);
        if (properties.flag("outputAppend", true)
            && (properties.flag("temporary", false) || properties.flag("errorOnExists", false))) {
            problems.push_back({"outputAppend", diagnostic("cannot-append/options"_code)});
        }
        if (joinsBinaryFiles(properties))
            problems.push_back({"outputAppend", diagnostic("appended-binary-data"_code)});
        if (!appends(properties) && !properties.flag("errorOnExists", false))
            std::ranges::copy(coarseNameWarnings(properties), std::back_inserter(problems));
        return problems;
    };

    type.iconName = u"file"_s;
    type.summary = [](const PropertyTree &properties) {
        return pathSummary(properties, "outputPattern");
    };

    type.summaryLabel = SpecText::tr("File");
    type.payloadKey = "template";
    type.expectsPayload = true;
    type.streamedKey = [](const PropertyTree &) { return QByteArray("template"); };
    type.externalResources = externalResources;
    type.isolateSettings = useLocalFolders;
    type.createDestination = create;
    SettingRule binary = binaryPayloadRule("binary", type.payloadKey);
    binary.warning = "binary-as-text/write"_code;
    type.settingRules = {binary,
                         {{"outputAppend", "errorOnExists"},
                          existingFileValues,
                          SpecText::tr("File exists: Error")}};
    type.settingRules.push_back({.keys = {"temporary"},
                                 .values = noTemporaryFileToAppend,
                                 .completesKeys = {"outputAppend"}});
    addGiveUpSetting(type);
    addRemoteSchemes(type);
    return type;
}

std::vector<PropertySpec> FileWriter::propertySpecs()
{
    const std::vector<PropertySpec> where = {
        {.key = "host",
         .kind = PropertyKind::Folder,
         .defaultValue = "",
         .label = SpecText::tr("Directory"),
         .help = SpecText::tr("Missing directories are created."),
         .use = PropertyUse::Template,
         .validate = notEmpty,
         .protocolKey = "scheme"},
        {.key = "outputPattern",
         .defaultValue = "",
         .label = SpecText::tr("File name"),
         .help = SpecText::tr("Usually contains a variable, such as ${message.messageId}.hl7."),
         .use = PropertyUse::Template,
         .validate = notEmpty,
         .target = TemplateTarget::FileName},
    };

    const std::vector<PropertySpec> connection = {
        {.key = "keepConnectionOpen",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Keep connection open"),
         .help = SpecText::tr("If off, a new connection is opened for each file."),
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes()},
        {.key = "maxIdleTime",
         .kind = PropertyKind::Duration,
         .defaultValue = "0",
         .label = SpecText::tr("Max idle time"),
         .help = SpecText::tr(
             "Closes an idle connection after this many milliseconds. 0 keeps it open."),
         .choices = {{"0", SpecText::tr("no limit")}},
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes(),
         .validate = numberBetween(0, std::numeric_limits<qint32>::max()),
         .rank = PropertyRank::Rare},
    };

    const std::vector<PropertySpec> own = {
        {.key = "outputAppend",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Append"),
         .help = SpecText::tr("Appends to an existing file. If off, the file is overwritten."),
         .columns = {{"outputAppend", {}}, {"errorOnExists", {}}}},
        {.key = "errorOnExists",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Error if file exists"),
         .help = SpecText::tr("Sending fails if the file already exists.")},
        {.key = "temporary",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Create temp file"),
         .help = SpecText::tr("Writes to a file that ends in .tmp, and renames it when complete. "
                              "Never appends.")},
        {.key = "binary",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Binary data"),
         .help = SpecText::tr("Decodes the template from Base64 before writing it."),
         .group = PropertyGroup::Content},
        charsetSpec(),
        {.key = "template",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "",
         .label = SpecText::tr("Template"),
         .help = SpecText::tr("The content to write."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Content},
    };

    return joinSpecs({destinationConnectorSpecs(), schemeSpecs(), where, accountSpecs(), connection,
                      protocolSpecs(), own});
}

std::vector<ExternalResource> FileWriter::externalResources(const PropertyTree &properties)
{
    if (isRemote(properties))
        return {remoteResource(properties)};
    return {{.kind = ExternalResource::Kind::WritesFolder,
             .key = "host",
             .target = fixedText(properties, "host")}};
}

Result<std::unique_ptr<DestinationConnector>> FileWriter::create(ConnectorContext &context)
{
    RETURN_IF_ERROR(checkScheme(context.config().properties));
    Result<TextEncoding> encoding = TextEncoding::from(context.config().properties);
    if (!encoding)
        return encoding.error();
    return std::unique_ptr<DestinationConnector>(
        std::make_unique<FileWriter>(context, std::move(encoding).value()));
}

FileWriter::FileWriter(ConnectorContext &context, TextEncoding encoding)
    : DestinationConnector(context), m_encoding(std::move(encoding)),
      m_urlPrefix(urlPrefix(context.config().properties)), m_partialWrite(recoveryStem(context)),
      m_claims(recoveryStem(context)), m_names(context)
{}

FileWriter::~FileWriter() = default;

QString FileWriter::endpoint() const
{
    return folderSummary(properties());
}

Result<void> FileWriter::start()
{
    if (m_urlPrefix.isEmpty()) {
        warnOfUnwritableFolder(context(), "host", u"Directory"_s);
        return {};
    }
    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(context(), TlsRole::Client));
    const std::lock_guard lock(m_mutex);
    m_remote = std::make_shared<RemoteWriter>(context(), tls, m_claims, m_names);
    return {};
}

void FileWriter::stop()
{
    std::shared_ptr<RemoteWriter> closing;
    const std::lock_guard lock(m_mutex);
    closing.swap(m_remote);
    m_last.reset();
}

Response FileWriter::send(const OutgoingMessage &message, std::stop_token stop)
{
    const QString transport = u"File Writer"_s;
    const QString folder = message.properties->string("host").trimmed();
    const QString name = message.properties->string("outputPattern");
    if (folder.isEmpty() || name.trimmed().isEmpty())
        return sendFailure(MessageStatus::Queued, SendResult::NotSent, transport,
                           u"Error writing file"_s,
                           folder.isEmpty() ? u"No directory is set"_s : u"No file name is set"_s);

    auto parts = message.splitAtAttachments(message.value("template"));
    if (!parts)
        return {};
    // Only the first part has the declaration.
    const std::optional<Charset> declared = parts->size() > 1
        ? m_encoding.charsetToWrite(parts->front().content)
        : std::nullopt;
    const TextEncoding encoding = declared ? TextEncoding(*declared) : m_encoding;
    for (Attachment &part : *parts) {
        // A smaller object would be written as Base64, and the format must not depend on the size.
        if (part.type == streamedDicomFileType && !message.properties->flag("binary", false))
            return sendFailure(MessageStatus::Error, SendResult::NotSent, transport,
                               u"Error writing file"_s,
                               u"a DICOM object of this size needs the file type Binary"_s);
        if (part.streamed)
            continue;
        const Result<QByteArray> bytes = templateBytes(
            message, part.content,
            message.properties->flag("binary", false) ? ContentForm::Binary : ContentForm::Text,
            encoding);
        if (!bytes)
            return sendFailure(MessageStatus::Error, SendResult::NotSent, transport,
                               u"Error writing file"_s, bytes.error().message);
        part.content = *bytes;
    }
    SendResult result = SendResult::NotSent;
    const Output content(std::move(*parts), stop, result);

    const Result<QByteArray> written = m_urlPrefix.isEmpty()
        ? writeLocally(message, content)
        : writeRemotely(message, content, stop);
    if (!written)
        return fileFailure(message, written.error(), result, transport, u"Error writing file"_s);
    Response response;
    response.statusMessage = u"File successfully written: "_s + m_urlPrefix
        + reportedPath(context().limits(), outputPath(*message.properties, *written));
    return response;
}

Result<QByteArray> FileWriter::writeRemotely(const OutgoingMessage &message, const Output &content,
                                             const std::stop_token &stop)
{
    std::unique_lock lock(m_mutex);
    const std::shared_ptr<RemoteWriter> remote = m_remote;
    lock.unlock();
    if (!remote)
        return Error{ErrorCode::Stopped, u"the connector is stopped"_s};
    const Result<QByteArray> bytes = content.read(context().limits().maxFrameBytes);
    return bytes ? remote->write(message, *bytes, stop, content.failure()) : bytes.error();
}

Result<QByteArray> FileWriter::writeLocally(const OutgoingMessage &message, const Output &content)
{
    const PropertyTree &settings = *message.properties;
    const PathMap paths = context().limits().pathMap();
    const Result<QString> folder = paths.toLocal(settings.trimmed("host"));
    if (!folder) // A queue keeps the message until the folder is mapped.
        return Error{ErrorCode::Io, folder.error().message};
    ASSIGN_OR_RETURN(const OutputNames::Choice choice,
                     chooseName(message, content, paths, *folder));
    ASSIGN_OR_RETURN(const QByteArray nativePath, nativeOutputPath(settings, choice.name, paths));

    // The path of the last file has been checked already.
    const bool isChecked = appends(settings) && wasLastAppendedTo(nativePath);
    Result<void> allowed = isChecked ? Result<void>() : context().limits().checkPath(nativePath);
    if (allowed && settings.flag("temporary", false))
        allowed = context().limits().checkPath(temporaryPathFor(nativePath, message));
    if (!allowed)
        return Error{ErrorCode::Invalid, allowed.error().message};
    const Result<void> written = write(nativePath, content, message, choice);
    if (written)
        return choice.name;
    if (written.error().code == ErrorCode::Corrupt)
        return written.error();
    const bool isFinal = isUnusableName(*folder, settings.string("outputPattern"));
    if (!isFinal && written.error().code == ErrorCode::Conflict)
        return written.error();
    return Error{isFinal ? ErrorCode::Invalid : ErrorCode::Io, written.error().message};
}

Result<OutputNames::Choice> FileWriter::chooseName(const OutgoingMessage &message,
                                                   const Output &content, const PathMap &paths,
                                                   const QString &localFolder)
{
    const PropertyTree &settings = *message.properties;
    if (appends(settings))
        return OutputNames::Choice{settings.value("outputPattern")};

    const auto pathOf = [&](const QByteArray &name) {
        return nativeOutputPath(settings, name, paths);
    };
    OutputNames::Folder folder = OutputNames::Folder::local(localFolder, pathOf);
    folder.isOwn = [&](const QByteArray &name) -> Result<bool> {
        ASSIGN_OR_RETURN(const QByteArray path, pathOf(name));
        const WriteClaims::Progress progress = earlierProgress(path, content, *message.message);
        return progress == WriteClaims::Progress::Complete
            || (progress == WriteClaims::Progress::Partial && !settings.flag("temporary", false));
    };
    return m_names.choose(message, folder,
                          settings.flag("errorOnExists", false) ? OutputNames::IfExists::Fail
                                                                : OutputNames::IfExists::Replace);
}

Result<void> FileWriter::write(const QByteArray &path, const Output &content,
                               const OutgoingMessage &message, const OutputNames::Choice &choice)
{
    const PropertyTree &settings = *message.properties;
    const Durability durability = message.durability;
    if (appends(settings))
        return append(path, content, durability);

    const bool isNew = choice.isExclusive || settings.flag("errorOnExists", false);
    const bool isTemporary = settings.flag("temporary", false);
    std::unique_lock lock(m_replaceMutex);
    int flags = isNew && !isTemporary ? O_EXCL : O_TRUNC;
    if (isNew && ::access(path.constData(), F_OK) == 0) {
        switch (earlierProgress(path, content, *message.message)) {
        case WriteClaims::Progress::Partial:
            flags = O_TRUNC;
            if (!isTemporary && isOnNetworkShare(path)) {
                message.message->addWarning(
                    diagnostic("interrupted-write/replaced"_code, {QFile::decodeName(path)}));
            }
            if (!isTemporary)
                break;
            [[fallthrough]]; // A temporary file is renamed only when it is complete.
        case WriteClaims::Progress::Foreign: return existingFileError(path);
        case WriteClaims::Progress::Complete:
            content.failure() = SendResult::MayHaveArrived;
            return durability == Durability::Durable ? syncFile(QFile::decodeName(path))
                                                     : Result<void>();
        }
    }
    if (isNew)
        m_claims.add(path, *message.message, 0, content.blob());
    auto withdrawal = qScopeGuard([&] { // A failure leaves no file, so a later one is not ours.
        if (isNew)
            m_claims.remove(path);
    });
    const QByteArray target = isTemporary ? temporaryPathFor(path, message) : path;
    ASSIGN_OR_RETURN(const File file, File::openForWriting(target, flags));
    qint64 size = 0;
    Result<void> written = content.writeTo(
        {file, target, m_partialWrite, PartialWriteRecord::Extent::WholeFile, 0}, size);
    if (written && durability == Durability::Durable)
        written = syncDescriptor(file.fd(), QFile::decodeName(target));
    if (!written) {
        // Do not leave a partial message behind.
        ::unlink(target.constData());
        return written;
    }
    if (isTemporary) {
        const Result<void> renamed = renameTemporaryFile(
            target, path, isNew ? ExistingFile::Keep : ExistingFile::Replace, withoutTemporaryFile);
        if (!renamed && renamed.error().code == ErrorCode::Corrupt)
            content.failure() = SendResult::MayHaveArrived;
        RETURN_IF_ERROR(renamed);
    }
    content.failure() = SendResult::MayHaveArrived; // The file can be collected from now on.
    lock.unlock();
    if (durability == Durability::Durable)
        written = syncFolderOf(QFile::decodeName(path));
    if (!written && isNew) // A second sync would not report the failure again.
        ::unlink(path.constData());
    else
        withdrawal.dismiss();
    return written;
}

WriteClaims::Progress FileWriter::earlierProgress(const QByteArray &path, const Output &content,
                                                  const ConnectorMessage &message)
{
    const std::optional<WriteClaims::Claim> claim = m_claims.find(path, message);
    LocalFileSystem files;
    const Result<FileEntry> entry = files.entryAt(path);
    if (!claim || !entry || entry->isFolder)
        return WriteClaims::Progress::Foreign;
    // A file that another program has only just begun looks like the start of any message.
    if (entry->state.size < claim->size && isOpenForWriting(path))
        return WriteClaims::Progress::Foreign;
    const auto found = files.open(path, entry->state);
    return found ? claim->progress(**found, entry->state.size, content.blob())
                 : WriteClaims::Progress::Foreign;
}

bool FileWriter::wasLastAppendedTo(const QByteArray &path)
{
    struct stat status = {};
    if (::stat(path.constData(), &status) != 0)
        return false;
    const std::lock_guard lock(m_mutex);
    return m_last && m_last->isAt(path, status);
}

Result<void> FileWriter::append(const QByteArray &path, const Output &content,
                                Durability durability)
{
    ASSIGN_OR_RETURN(const File file, File::openForWriting(path, O_APPEND));
    struct stat status = {};
    if (fstat(file.fd(), &status) != 0)
        return fileError("cannot examine", path);

    std::unique_lock lock(m_mutex);
    if (!m_last || !m_last->isAt(path, status))
        m_last = std::make_shared<AppendedFile>(path, file, status);
    const std::shared_ptr<AppendedFile> shared = m_last;
    lock.unlock();
    return shared->append(file, content, durability, m_partialWrite);
}

} // namespace millrace
