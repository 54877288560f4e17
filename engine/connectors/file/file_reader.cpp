// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/file_reader.h"

#include "engine/base/folder_access.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/spi/decoded_text.h"
#include "engine/channel/spi/size_limit.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/connectors/file/file_properties.h"
#include "engine/connectors/file/local_file_system.h"
#include "engine/connectors/folder_warning.h"
#include "engine/connectors/local_file.h"
#include "engine/connectors/name_pattern.h"
#include "engine/connectors/output_names.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/model/settings/connector_content.h"
#include "engine/model/settings/property_values.h"
#include "engine/net/files/remote_file_system.h"
#include "engine/store/spool/spool.h"

#include <QDateTime>
#include <QDir>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QUuid>

#include <chrono>
#include <climits>
#include <set>

namespace millrace {

namespace {

constexpr char fileLogger[] = "connector.file";
// A larger file cannot be one message.

FileReadiness::Moment currentMoment()
{
    using namespace std::chrono;
    return {floor<milliseconds>(steady_clock::now().time_since_epoch()),
            QDateTime::currentMSecsSinceEpoch()};
}

TemplateText templateAt(const PropertyTree &properties, QByteArrayView key)
{
    return TemplateText(properties.value(key).trimmed());
}

Result<std::optional<FileAction>> readAction(const PropertyTree &properties, QByteArrayView key)
{
    const QString text = properties.trimmed(key, u"NONE"_s);
    if (text == QLatin1String("AFTER_PROCESSING"))
        return std::optional<FileAction>();
    if (text == QLatin1String("NONE"))
        return std::optional(FileAction::None);
    if (text == QLatin1String("MOVE"))
        return std::optional(FileAction::Move);
    if (text == QLatin1String("DELETE"))
        return std::optional(FileAction::Delete);
    return Error{
        ErrorCode::Invalid,
        u"%1 is \"%2\", but it must be NONE, MOVE or DELETE"_s.arg(QString::fromUtf8(key), text)};
}

Result<FileOrder> readOrder(const PropertyTree &properties)
{
    const QString text = properties.trimmed("sortBy", u"date"_s);
    if (text == QLatin1String("date"))
        return FileOrder::ByDate;
    if (text == QLatin1String("name"))
        return FileOrder::ByName;
    if (text == QLatin1String("size"))
        return FileOrder::BySize;
    return Error{ErrorCode::Invalid,
                 u"sortBy is \"%1\", but it must be date, name or size"_s.arg(text)};
}

Result<FileSizes> readFileSizes(const PropertyTree &properties)
{
    constexpr qint64 maxValue = std::numeric_limits<qint64>::max();
    FileSizes sizes;
    ASSIGN_OR_RETURN(sizes.minimum, readNumber(properties, "fileSizeMinimum", 0, 0, maxValue));
    if (properties.flag("ignoreFileSizeMaximum", true))
        return sizes;
    if (properties.trimmed("fileSizeMaximum").isEmpty())
        return Error{ErrorCode::Invalid,
                     u"fileSizeMaximum is empty, but it is required "
                     "(ignoreFileSizeMaximum is false)"_s};
    ASSIGN_OR_RETURN(sizes.maximum, readNumber(properties, "fileSizeMaximum", 0, 0, maxValue));
    return sizes;
}

Result<NameFilter> nameFilter(const QString &text, bool isExpression)
{
    return isExpression ? NameFilter::expression(text) : NameFilter::wildcards(text);
}

QByteArray withoutSlash(QByteArray folder)
{
    while (folder.size() > 1 && folder.endsWith('/'))
        folder.chop(1);
    return folder;
}

// Returns whether the error is caused by the channel's current state rather than by the message.
bool isTransient(ErrorCode code)
{
    return code == ErrorCode::Stopped || code == ErrorCode::Io || code == ErrorCode::Busy
        || code == ErrorCode::Timeout;
}

// Remembers a read error, to tell it from the errors of the channel.
class WatchedSource final : public ByteSource
{
public:
    explicit WatchedSource(ByteSource &source) : m_source(source) {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        Result<qsizetype> length = m_source.read(buffer, size);
        if (!length)
            m_error = length.error();
        return length;
    }
    const std::optional<Error> &error() const { return m_error; }

private:
    ByteSource &m_source;
    std::optional<Error> m_error;
};

Result<void> renderTexts(const ConnectorContext &context, PropertyTree &element,
                         TemplateTarget target)
{
    for (PropertyTree &child : element.children)
        RETURN_IF_ERROR(renderTexts(context, child, target));
    ASSIGN_OR_RETURN(const QByteArray text, context.render(TemplateText(element.text), target));
    element.text = text;
    return {};
}

Result<RemoteLocation> renderLocation(const ConnectorContext &context, const QByteArray &address)
{
    PropertyTree rendered = context.config().properties;
    rendered.set("host", address);
    const std::vector<PropertySpec> specs = joinSpecs({schemeSpecs(), accountSpecs()});
    for (const PropertySpec &spec : specs) {
        PropertyTree *element = rendered.find(spec.key);
        if (!element || spec.use != PropertyUse::Template)
            continue;
        const Result<void> done = renderTexts(context, *element, targetOf(spec));
        if (!done && isInUse(spec, FileReader::descriptor(), context.config().properties))
            return Error{done.error().code, spec.label + u": "_s + done.error().message};
    }
    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(context, TlsRole::Client));
    return RemoteLocation::from(context, rendered, tls);
}

QByteArrayList binaryForDicom(const PropertyTree &, const ConnectorContent &content)
{
    return content.dataType == dicomName ? QByteArrayList{"true"} : QByteArrayList();
}

// Returns "done" for the move-to directory "${fileDirectory}/done", and nothing for other forms.
// Reading that subfolder would send each file again, and move it deeper each time.
std::optional<QByteArray> subfolderNamedBy(const QByteArray &target)
{
    static const QRegularExpression form(uR"(\A\$\{fileDirectory\}/([^/$]+)/*\z)"_s);
    const QString name = form.match(QString::fromUtf8(target)).captured(1);
    if (name.isEmpty() || name == u"." || name == u"..")
        return std::nullopt;
    return name.toUtf8();
}

// Returns whether the move-to directory is certainly one that is polled.
bool movesWithinReach(const PropertyTree &properties)
{
    QString folder = properties.trimmed("host");
    QString target = properties.trimmed("moveToDirectory");
    if (target.isEmpty())
        return true;
    if (subfolderNamedBy(target.toUtf8()))
        return false;
    const QString scheme = properties.trimmed("scheme");
    if (isRemote(properties) && scheme != u"S3")
        folder = u'/' + folder.section(u'/', 1);
    target.replace(u"${fileDirectory}"_s, folder);
    if ((scheme == u"FTP" || scheme == u"SFTP") && !target.startsWith(u'/')
        && !target.startsWith(u'$'))
        target.prepend(folder + u'/');

    const auto cleaned = [](QString path) { return QDir::cleanPath(path.replace(u'\\', u'/')); };
    folder = cleaned(folder);
    target = cleaned(target);
    const bool isBelow = target.startsWith(folder.endsWith(u'/') ? folder : folder + u'/');
    return target == folder || (isBelow && properties.flag("directoryRecursion", false));
}

// Tries the move-to name on an example of a file that is read, such as "1.hl7" for "*.hl7".
bool keepsMatchingName(const PropertyTree &properties)
{
    static const QRegularExpression original(uR"(\$!?\{originalFilename\}|\$originalFilename)"_s);
    static const QRegularExpression variable(uR"(\$!?\{[^}]*\})"_s);
    QString name = properties.trimmed("moveToFileName");
    if (name.isEmpty() || original.match(name).captured() == name)
        return true;
    if (name.startsWith(u'.') && properties.flag("ignoreDot", true))
        return false;

    const QString pattern = properties.trimmed("fileFilter", u"*"_s);
    const bool isExpression = properties.flag("regex", false);
    QString example = isExpression ? u"1"_s : pattern.section(u',', 0, 0).trimmed();
    example.replace(u'*', u'1').replace(u'?', u'1');
    name = name.split(original).join(example).replace(variable, u"1"_s);
    const Result<NameFilter> filter = nameFilter(pattern, isExpression);
    return filter && filter->matches(name.toUtf8());
}

} // namespace

Result<FileReaderSettings> FileReaderSettings::from(const PropertyTree &properties)
{
    FileReaderSettings s;
    RETURN_IF_ERROR(checkScheme(properties));
    if (properties.trimmed("host").isEmpty())
        return Error{ErrorCode::Invalid, u"host is not set"_s};
    s.folder = templateAt(properties, "host");
    if (properties.trimmed("fileFilter", u"*"_s).isEmpty())
        return Error{ErrorCode::Invalid, u"fileFilter is empty; use * to match all files"_s};
    s.filter = TemplateText(properties.value("fileFilter", "*").trimmed());
    s.filterIsExpression = properties.flag("regex", false);
    if (!s.filter.hasReferences()) {
        RETURN_IF_ERROR(nameFilter(properties.trimmed("fileFilter", u"*"_s), s.filterIsExpression));
    }
    s.streams = properties.flag(streamingKey, false);
    if (s.streams && SourceSettings::from(properties).processBatch)
        return Error{ErrorCode::Invalid,
                     u"%1 is true, but a streamed file cannot be split into messages "
                     "(processBatch is true)"_s.arg(QLatin1String(streamingKey))};
    if (properties.flag("binary", false)) {
        if (SourceSettings::from(properties).processBatch)
            return Error{ErrorCode::Invalid,
                         u"binary is true, but binary files cannot be split into messages "
                         "(processBatch is true)"_s};
        s.form = ContentForm::Binary;
    }

    ASSIGN_OR_RETURN(s.listing.order, readOrder(properties));
    ASSIGN_OR_RETURN(s.listing.sizes, readFileSizes(properties));
    if (properties.flag("checkFileAge", true)) {
        ASSIGN_OR_RETURN(
            const qint64 age,
            readNumber(properties, "fileAge", 1000, 0, std::numeric_limits<qint32>::max()));
        s.fileAge = std::chrono::milliseconds(age);
    }
    s.listing.recursion = properties.flag("directoryRecursion", false) ? Recursion::On
                                                                       : Recursion::Off;
    s.listing.dotFiles = properties.flag("ignoreDot", true) ? DotFiles::Ignored : DotFiles::Listed;

    const auto after = readAction(properties, "afterProcessingAction");
    const auto unread = readAction(properties, "errorReadingAction");
    const auto refused = readAction(properties, "errorResponseAction");
    for (const auto *action : {&after, &unread, &refused}) {
        if (!*action)
            return action->error();
    }
    const TemplateText errorFolder = templateAt(properties, "errorMoveToDirectory");
    const TemplateText errorName = templateAt(properties, "errorMoveToFileName");
    s.afterProcessing = {after->value_or(FileAction::None),
                         templateAt(properties, "moveToDirectory"),
                         templateAt(properties, "moveToFileName")};
    s.errorReading = {unread->value_or(FileAction::None), errorFolder, errorName};
    if (*refused && properties.find("errorResponseAction"))
        s.errorResponse = AfterProcessingAction{**refused, errorFolder, errorName};

    for (const AfterProcessingAction &how :
         {s.afterProcessing, s.errorReading, s.errorResponse.value_or(AfterProcessingAction())}) {
        // It still has the files that were moved before the action was changed.
        if (const std::optional<QByteArray> subfolder = subfolderNamedBy(how.folder.source()))
            s.listing.skippedFolders.append(*subfolder);
    }
    return s;
}

ConnectorType FileReader::descriptor()
{
    ConnectorType type;
    type.transportName = u"File Reader"_s;
    type.readsAgain = true;
    type.mode = ConnectorMode::Source;
    type.propertiesClass = "com.mirth.connect.connectors.file.FileReceiverProperties";
    type.properties = propertySpecs();
    type.overriddenSettings = [](const PropertyTree &properties) {
        std::vector<SettingProblem> problems = remoteSettingWarnings(properties);
        const SourceSettings source = SourceSettings::from(properties);
        const QByteArray action = properties.value("errorResponseAction").trimmed();
        if (action == "DELETE" && source.processBatch) {
            problems.push_back(
                {"errorResponseAction", diagnostic("ineffective-setting/delete"_code)});
        }
        if (properties.trimmed("afterProcessingAction", u"NONE"_s) == "NONE"_L1) {
            problems.push_back({"afterProcessingAction", diagnostic("file-read-again"_code)});
        } else if (properties.trimmed("afterProcessingAction") == "MOVE"_L1
                   && movesWithinReach(properties) && keepsMatchingName(properties)) {
            problems.push_back({"moveToDirectory", diagnostic("file-read-again/moved"_code)});
        }
        return problems;
    };

    type.iconName = u"file"_s;
    type.summary = [](const PropertyTree &properties) {
        return pathSummary(properties, "fileFilter");
    };

    type.externalResources = externalResources;
    type.isolateSettings = useLocalFolders;
    type.sourceMapKeys = QStringList{
        u"originalFilename"_s, u"fileDirectory"_s,  u"fileSize"_s,
        u"fileLastModified"_s, u"pollId"_s,         u"pollSequenceId"_s,
        u"pollComplete"_s,     u"s3BucketName"_s,   u"s3Key"_s,
        u"s3ETag"_s,           u"s3StorageClass"_s, u"s3Metadata"_s};
    type.sampleSourceMap = [](const PropertyTree &settings) {
        return ValueMap{{u"originalFilename"_s, u"sample.txt"_s},
                        {u"fileDirectory"_s, settings.trimmed("host")}};
    };
    type.createSource = create;
    type.dataType = [](const PropertyTree &properties) {
        const bool isBinary = properties.flag("binary", false)
            && !properties.flag(streamingKey, false);
        return isBinary ? u"RAW"_s : QString();
    };
    type.settingRules = {{{"binary"}, binaryForDicom, {}, "binary-as-text/read"_code}};
    type.optionalElements.push_back({"streaming", streamingKey, {"true"}});
    addRemoteSchemes(type);
    return type;
}

std::vector<PropertySpec> FileReader::propertySpecs()
{
    const QByteArray move = "MOVE";
    const std::vector<PropertyChoice> actions = {{"NONE", SpecText::tr("None")},
                                                 {move, SpecText::tr("Move")},
                                                 {"DELETE", SpecText::tr("Delete")}};
    const std::vector<PropertySpec> where = {
        {.key = "host",
         .kind = PropertyKind::Folder,
         .defaultValue = "",
         .label = SpecText::tr("Directory"),
         .help = SpecText::tr("The directory to read files from."),
         .use = PropertyUse::Template,
         .validate = notEmpty,
         .protocolKey = "scheme"},
        {.key = "fileFilter",
         .defaultValue = "*",
         .label = SpecText::tr("Filename filter pattern"),
         .help = SpecText::tr("The files to read: comma-separated patterns with * and ?, or a "
                              "regular expression that matches the whole name. Files that end in "
                              ".part, .filepart or .tmp are read only if a pattern names that."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Line},
        {.key = "regex",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Regular expression"),
         .help = SpecText::tr("Treats the filename filter pattern as a regular expression.")},
        {.key = "directoryRecursion",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Include all subdirectories"),
         .help = SpecText::tr("Also reads files in subdirectories, recursively.")},
        {.key = "ignoreDot",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Ignore . files"),
         .help = SpecText::tr("Files whose name begins with a dot are not read."),
         .rank = PropertyRank::Rare},
    };

    const std::vector<PropertySpec> own = {
        {.key = "afterProcessingAction",
         .kind = PropertyKind::Choice,
         .defaultValue = "NONE",
         .label = SpecText::tr("After processing"),
         .help = SpecText::tr("The action for a processed file. A file that is left in place is "
                              "read again at the next poll."),
         .choices = actions},
        {.key = "moveToDirectory",
         .kind = PropertyKind::Folder,
         .defaultValue = "",
         .label = SpecText::tr("Move-to directory"),
         .help = SpecText::tr(
             "Missing directories are created. Leave empty to use the file's current directory."),
         .use = PropertyUse::Template,
         .shownWhenKey = "afterProcessingAction",
         .shownWhenValues = {move}},
        {.key = "moveToFileName",
         .defaultValue = "",
         .label = SpecText::tr("Move-to file name"),
         .help = SpecText::tr("Leave empty to keep the original name. If a file has that name "
                              "already, a number is added. Only a name without variables "
                              "replaces it."),
         .use = PropertyUse::Template,
         .shownWhenKey = "afterProcessingAction",
         .shownWhenValues = {move},
         .target = TemplateTarget::FileName},
        {.key = "errorReadingAction",
         .kind = PropertyKind::Choice,
         .defaultValue = "NONE",
         .label = SpecText::tr("Error reading action"),
         .help = SpecText::tr(
             "The action for a file that cannot be read or converted to a message."),
         .choices = actions},
        {.key = "errorResponseAction",
         .kind = PropertyKind::Choice,
         .defaultValue = "AFTER_PROCESSING",
         .label = SpecText::tr("Error in response action"),
         .help = SpecText::tr("The action for a file whose message gets an error response."),
         .choices = {{"AFTER_PROCESSING", SpecText::tr("After processing action")},
                     {move, SpecText::tr("Move")},
                     {"DELETE", SpecText::tr("Delete")}}},
        {.key = "errorMoveToDirectory",
         .kind = PropertyKind::Folder,
         .defaultValue = "",
         .label = SpecText::tr("Error move-to directory"),
         .help = SpecText::tr(
             "Missing directories are created. Leave empty to use the file's current directory."),
         .use = PropertyUse::Template},
        {.key = "errorMoveToFileName",
         .defaultValue = "",
         .label = SpecText::tr("Error move-to file name"),
         .help = SpecText::tr("Leave empty to keep the original name. If a file has that name "
                              "already, a number is added."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::FileName},
        {.key = "checkFileAge",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Check file age"),
         .help = SpecText::tr(
             "Waits until a file has stopped changing, because it may still be incomplete.")},
        {.key = "fileAge",
         .kind = PropertyKind::Duration,
         .defaultValue = "1000",
         .label = SpecText::tr("File age"),
         .help = SpecText::tr("How long a file must have been unchanged, in milliseconds."),
         .shownWhenKey = "checkFileAge",
         .shownWhenValues = {"true"},
         .validate = numberBetween(0, std::numeric_limits<qint32>::max())},
        {.key = "fileSizeMinimum",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = SpecText::tr("Minimum file size"),
         .help = SpecText::tr("Minimum size in bytes. Smaller files are skipped."),
         .validate = numberBetween(0, std::numeric_limits<qint64>::max()),
         .rank = PropertyRank::Rare},
        {.key = "fileSizeMaximum",
         .kind = PropertyKind::Number,
         .defaultValue = "",
         .label = SpecText::tr("Maximum file size"),
         .help = SpecText::tr("Maximum size in bytes. Larger files are skipped."),
         .shownWhenKey = "ignoreFileSizeMaximum",
         .shownWhenValues = {"false"},
         .validate = numberBetween(0, std::numeric_limits<qint64>::max()),
         .rank = PropertyRank::Rare},
        {.key = "ignoreFileSizeMaximum",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Ignore maximum size"),
         .help = SpecText::tr("If off, files above the maximum size are skipped."),
         .rank = PropertyRank::Rare},
        {.key = "sortBy",
         .kind = PropertyKind::Choice,
         .defaultValue = "date",
         .label = SpecText::tr("Sort files by"),
         .help = SpecText::tr("The order in which files are processed, ascending."),
         .choices = {{"date", SpecText::tr("Date")},
                     {"name", SpecText::tr("Name")},
                     {"size", SpecText::tr("Size")}}},
        {.key = streamingKey,
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Stream as attachment"),
         .help = SpecText::tr("Stores each file unchanged as an attachment, without loading it "
                              "into memory. The message contains only the attachment's token."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content},
        {.key = "binary",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Binary data"),
         .help = SpecText::tr("Reads files as binary data and stores them as Base64."),
         .group = PropertyGroup::Content},
        charsetSpec(),
    };

    return joinSpecs({pollConnectorSpecs(), sourceConnectorSpecs(), schemeSpecs(), where,
                      accountSpecs(), protocolSpecs(), own});
}

std::vector<ExternalResource> FileReader::externalResources(const PropertyTree &properties)
{
    std::vector<ExternalResource> resources;
    const auto add = [&](ExternalResource::Kind kind, const char *key) {
        resources.push_back({.kind = kind, .key = key, .target = fixedText(properties, key)});
    };

    const auto addAction = [&](const char *key, const char *folderKey) {
        const auto action = readAction(properties, key);
        if (action && *action == FileAction::Delete)
            add(ExternalResource::Kind::DeletesFiles, "host");
        else if (action && *action == FileAction::Move)
            add(ExternalResource::Kind::MovesFiles,
                properties.trimmed(folderKey).isEmpty() ? "host" : folderKey);
    };

    if (isRemote(properties))
        resources.push_back(remoteResource(properties));
    else
        add(ExternalResource::Kind::ReadsFolder, "host");
    addAction("afterProcessingAction", "moveToDirectory");
    addAction("errorReadingAction", "errorMoveToDirectory");
    addAction("errorResponseAction", "errorMoveToDirectory");
    return resources;
}

Result<std::unique_ptr<SourceConnector>> FileReader::create(ConnectorContext &context)
{
    const PropertyTree &properties = context.config().properties;
    Result<PollSchedule> schedule = PollSchedule::from(properties);
    if (!schedule)
        return schedule.error();
    Result<FileReaderSettings> settings = FileReaderSettings::from(properties);
    if (!settings)
        return settings.error();
    Result<TextEncoding> encoding = TextEncoding::from(properties);
    if (!encoding)
        return encoding.error();
    return std::unique_ptr<SourceConnector>(
        std::make_unique<FileReader>(context, std::move(schedule).value(),
                                     std::move(settings).value(), std::move(encoding).value()));
}

FileReader::FileReader(ConnectorContext &context, PollSchedule schedule,
                       FileReaderSettings settings, TextEncoding encoding)
    : PollingSource(context, std::move(schedule)), m_settings(std::move(settings)),
      m_encoding(std::move(encoding)), m_readiness(m_settings.fileAge)
{}

Result<void> FileReader::start()
{
    if (isRemote(properties()))
        return PollingSource::start();
    const FileAction after = m_settings.afterProcessing.action;
    const FileAction unread = m_settings.errorReading.action;
    const FileAction rejected = m_settings.errorResponse ? m_settings.errorResponse->action
                                                         : FileAction::None;
    if (after != FileAction::None || unread != FileAction::None || rejected != FileAction::None)
        warnOfUnwritableFolder(context(), "host", u"Directory"_s);
    if (after == FileAction::Move)
        warnOfUnwritableFolder(context(), "moveToDirectory", u"Move-to directory"_s);
    if (unread == FileAction::Move || rejected == FileAction::Move)
        warnOfUnwritableFolder(context(), "errorMoveToDirectory", u"Error move-to directory"_s);
    return PollingSource::start();
}

QString FileReader::endpoint() const
{
    return folderSummary(properties());
}

Result<void> FileReader::poll(const std::stop_token &stop)
{
    const auto disconnect = qScopeGuard([this] { m_files.reset(); });
    const Result<QByteArray> folder = openFolder();
    const Result<QByteArray> pattern = context().render(m_settings.filter, TemplateTarget::Line);
    if (!folder || !pattern)
        return folder ? pattern.error() : folder.error();
    ASSIGN_OR_RETURN(const auto filter,
                     nameFilter(QString::fromUtf8(*pattern), m_settings.filterIsExpression));
    m_files->setStopToken(stop);
    ASSIGN_OR_RETURN(auto files, listFiles(*m_files, *folder, filter, m_settings.listing));
    m_readiness.noteListing(files, currentMoment());
    forgetLeftoversBut(files);
    // A mere stop must not come between a message and its move, or the file would be read again.
    m_files->setStopToken(context().haltToken());
    m_missing.clear();
    m_stuck.clear();
    m_earlierOutages = std::exchange(m_outages, {});
    // The second round is for a server that lists its files differently than it describes them.
    for (int round = 0; round < 2 && !files.empty(); ++round) {
        std::vector<FoundFile> ready = awaitReady(std::move(files), stop);
        m_lastPath = ready.empty() ? QByteArray() : ready.back().path();
        m_changed.clear();
        RETURN_IF_ERROR(processAll(ready, stop));
        files = std::exchange(m_changed, {});
    }
    m_files->setStopToken(stop);
    return reportUnreachable();
}

Result<QByteArray> FileReader::openFolder()
{
    const bool isLocal = !isRemote(properties());
    const Result<QByteArray> directory = context().render(
        m_settings.folder, isLocal ? TemplateTarget::Folder : TemplateTarget::RemoteFolder);
    if (!directory)
        return directory;
    if (isLocal) {
        m_files = std::make_unique<LocalFileSystem>();
        const PathMap paths = context().limits().pathMap();
        const Result<QByteArray> local = paths.toLocal(withoutSlash(directory->trimmed()));
        if (local && paths.isConfined()) {
            QDir().mkpath(QFile::decodeName(*local));
            // The workspace cannot tell the folder from the settings if it has a variable.
            if (fixedText(properties(), "host").isEmpty()) {
                context().limits().gate.note(
                    Endpoint::ofFolder(QString::fromUtf8(*directory), Endpoint::Role::Source));
            }
        }
        return local;
    }
    ASSIGN_OR_RETURN(const RemoteLocation location, renderLocation(context(), *directory));
    m_remote = location;
    m_files = RemoteFileSystem::create(location.server);
    return location.folder;
}

// Returns those of `files` that are ready unless they have changed. All are judged at one moment,
// because a later one could otherwise become ready in time to overtake an earlier one.
std::vector<FoundFile> FileReader::awaitReady(std::vector<FoundFile> files,
                                              const std::stop_token &stop)
{
    pauseUnlessPollIsDue(m_readiness.timeToNextLook(files, currentMoment()), stop);
    const FileReadiness::Moment now = currentMoment();
    std::erase_if(files, [&](const FoundFile &file) {
        return stop.stop_requested() || m_readiness.timeLeft(file.path(), now).count() > 0;
    });
    return files;
}

// Returns whether `file` must wait for a program that has it open. Reports one that seems to hang.
bool FileReader::awaitsWriter(const FoundFile &file)
{
    constexpr std::chrono::minutes patience(5);
    const bool staysInPlace = m_settings.afterProcessing.action == FileAction::None;
    if (staysInPlace || !m_files->isOpenForWriting(file.path()))
        return false;
    if (m_readiness.timeUnchanged(file.path(), currentMoment()) >= patience)
        failed(file, u"it is not read until the program that writes it has closed it"_s);
    return true;
}

// Returns the index of the first file from `index` on that is still ready, or files.size().
// Refreshes that file's state.
Result<size_t> FileReader::nextReady(std::vector<FoundFile> &files, size_t index)
{
    for (; index < files.size(); ++index) {
        FoundFile &file = files[index];
        const Result<FileEntry> entry = m_files->entryAt(file.path());
        if (!entry && endsPoll(file, entry.error()))
            return entry.error();
        if (!entry && entry.error().code != ErrorCode::NotFound)
            failed(file, entry.error().message);
        else if (!entry)
            m_missing.insert(file.path());
        if (!entry || entry->isFolder || !m_settings.listing.sizes.contains(entry->state.size))
            continue;

        file.state = entry->state;
        file.variables.insert(entry->variables);
        const FileReadiness::Moment now = currentMoment();
        m_readiness.noteState(file.path(), file.state, now);
        if (m_readiness.timeLeft(file.path(), now).count() > 0)
            m_changed.push_back(file);
        else if (!awaitsWriter(file))
            break;
    }
    return index;
}

// A missing file was usually taken by another reader. If it is still listed, it is there but will
// never be read, for example because the server lists it under another name than it has.
Result<void> FileReader::reportUnreachable()
{
    std::erase_if(m_unreachable, [this](const auto &path) { return !m_missing.contains(path); });
    std::set<QByteArray> folders;
    for (const QByteArray &path : m_missing) {
        if (!m_unreachable.contains(path))
            folders.insert(parentPath(path));
    }

    for (const QByteArray &folder : folders) {
        const Result<std::vector<FileEntry>> entries = m_files->list(folder);
        if (!entries && entries.error().code == ErrorCode::NotFound)
            continue;
        if (!entries)
            return entries.error();
        for (const FileEntry &entry : *entries) {
            const FoundFile file{folder, entry.name, entry.state};
            if (!m_missing.contains(file.path()))
                continue;
            // A sender may have used the name again since.
            const Result<FileEntry> found = m_files->entryAt(file.path());
            if (!found && found.error().code == ErrorCode::NotFound
                && m_unreachable.insert(file.path()).second) {
                failed(file,
                       u"it is listed, but cannot be opened under that name; check its "
                       "permissions and the encoding of its name"_s);
            }
        }
    }
    return {};
}

Result<void> FileReader::checkPath(const QByteArray &path) const
{
    const ConnectorLimits &limits = context().limits();
    if (limits.gate.isIsolated()) // A subdirectory may be a link.
        RETURN_IF_ERROR(limits.pathMap().toLocal(path));
    return m_remote ? Result<void>() : limits.checkPath(path);
}

// Fails if it is known that `file` could not be moved or deleted, in which case it would be sent
// again after each restart. The error actions are not tested, because most files never need them.
Result<void> FileReader::checkAfterProcessing(const FoundFile &file,
                                              const ValueMap &sourceMap) const
{
    const AfterProcessingAction &how = m_settings.afterProcessing;
    const bool moves = how.action == FileAction::Move;
    const QString target = properties().trimmed("moveToDirectory");
    if (m_remote || how.action == FileAction::None
        || (moves && target.isEmpty() && properties().trimmed("moveToFileName").isEmpty()))
        return {};

    const auto checkFolder = [](const QString &label, const QByteArray &path) -> Result<void> {
        const QString name = QFile::decodeName(path);
        const int error = folderWriteError(name);
        if (error == 0)
            return {};
        return Error{ErrorCode::Io,
                     u"%1: files are not read until %2 can be written to: %3"_s.arg(
                         label, name, errnoText(error))};
    };
    RETURN_IF_ERROR(checkFolder(u"Directory"_s, file.folder));

    // Rendering ${COUNT} an extra time would skip a number.
    if (!moves || target.isEmpty() || target.contains("COUNT"_L1))
        return {};

    const Result<QByteArray> folder = context().render(how.folder, TemplateTarget::Folder,
                                                       sourceMap);
    // Processing the message may yet set a variable that is missing now.
    if (!folder || folder->trimmed().isEmpty() || folder->contains('$'))
        return {};

    const Result<QByteArray> local = context().limits().pathMap().toLocal(withoutSlash(*folder));
    return local ? checkFolder(u"Move-to directory"_s, *local) : Result<void>();
}

Result<void> FileReader::processAll(std::vector<FoundFile> &files, const std::stop_token &stop)
{
    const QString pollId = QString::number(
        std::chrono::steady_clock::now().time_since_epoch().count());
    qint32 sequence = 0;
    Result<size_t> next = nextReady(files, 0);
    while (next && *next < files.size() && !stop.stop_requested()) {
        receiving();
        const FoundFile file = std::move(files[*next]);
        next = nextReady(files, *next + 1);
        const QByteArray directory = m_remote ? m_remote->shown(file.folder) : file.folder;
        ValueMap sourceMap = {{u"originalFilename"_s, fileNameText(file.name)},
                              {u"fileDirectory"_s, fileNameText(directory)},
                              {u"fileSize"_s, file.state.size},
                              {u"fileLastModified"_s, file.state.modifiedMillis()},
                              {u"pollId"_s, pollId},
                              {u"pollSequenceId"_s, ++sequence}};
        sourceMap.insert(file.variables);
        if (next && *next == files.size())
            sourceMap.insert(u"pollComplete"_s, true);
        RETURN_IF_ERROR(process(file, sourceMap));
    }
    return next ? Result<void>() : next.error();
}

// Fails if the channel, the server or a folder is unavailable, which ends the poll.
Result<void> FileReader::process(const FoundFile &file, const ValueMap &sourceMap)
{
    if (const Result<void> allowed = checkPath(file.path()); !allowed) {
        failed(file, allowed.error().message);
        return {}; // The error action would move or delete it.
    }

    const bool isBatch = context().splitting() != Splitting::Off;
    const bool hasInputId = isBatch || m_settings.streams;
    const QString inputId = hasInputId ? m_files->fingerprint(file.path(), file.state) : QString();
    const auto leftover = m_leftovers.extract(file.path());

    // A server that refused both the reading and the action may by now allow both.
    const bool wasRefused = leftover && m_remote
        && leftover.mapped().how == &m_settings.errorReading;
    if (leftover && leftover.mapped().state == file.state && !wasRefused) {
        applyAction(file, *leftover.mapped().how, leftover.mapped().sourceMap);
    } else if (const Result<void> possible = checkAfterProcessing(file, sourceMap); !possible) {
        if (m_settings.listing.recursion == Recursion::Off)
            return possible.error();
        failed(file, possible.error().message); // Other subdirectories may be writable.
        return {};
    } else {
        const auto how = isBatch ? takeBatch(file, sourceMap, inputId)
            : m_settings.streams ? takeStreamed(file, sourceMap, inputId)
                                 : takeWhole(file, sourceMap);
        if (!how)
            return how.error();
        if (!*how) {
            // The position in a version that has been replaced is of no further use.
            const QString version = m_files->fingerprint(file.path(), file.state);
            if (hasInputId && !version.isEmpty() && version != inputId)
                context().forgetInput(inputId);
            return {};
        }
        applyAction(file, **how, sourceMap);

        // A broken batch that stays keeps its position, or each poll would repeat its first part.
        const bool isMeantToBeReadOnce = m_settings.afterProcessing.action != FileAction::None;
        if (isBatch && isMeantToBeReadOnce && (*how)->action == FileAction::None)
            return {};
    }

    // This comes last, so that a crash before the move does not repeat the messages.
    if (hasInputId && !m_leftovers.contains(file.path()))
        context().forgetInput(inputId);
    return {};
}

Result<const AfterProcessingAction *> FileReader::takeWhole(const FoundFile &file,
                                                            const ValueMap &sourceMap)
{
    if (const BudgetLimits &limits = context().limits().message;
        file.state.size > limits.inputBytes) {
        failed(file,
               u"it is left where it is, because it "_s
                   + exceededSizeText(file.state.size, limits));
        return nullptr;
    }

    Result<QByteArray> content = m_files->read(file.path(), file.state);
    if (!content)
        return unreadable(file, content.error());
    RawMessage message;
    message.form = m_settings.form;
    message.content = std::move(*content);
    if (message.form == ContentForm::Text)
        decodeMessage(message, m_encoding);
    message.sourceMap = sourceMap;
    return dispatch(file, std::move(message));
}

Result<const AfterProcessingAction *> FileReader::takeStreamed(const FoundFile &file,
                                                               const ValueMap &sourceMap,
                                                               const QString &inputId)
{
    Spool *const spool = context().limits().spool;
    if (!spool)
        return Error{ErrorCode::Io, u"files cannot be streamed without a workspace"_s};
    const auto opened = m_files->open(file.path(), file.state);
    if (!opened)
        return unreadable(file, opened.error());
    WatchedSource bytes(**opened);
    const std::unique_ptr<Spool::Writer> writer = spool->newWriter(Spool::Use::Keep);
    const std::stop_token halted = context().haltToken();
    const Result<void> copied = copyBytes(bytes, [&](QByteArrayView part) -> Result<void> {
        if (halted.stop_requested())
            return Error{ErrorCode::Stopped, u"the channel was halted"_s};
        return writer->write(part);
    });
    if (bytes.error())
        return unreadable(file, *bytes.error());
    const Result<Blob> content = copied ? writer->finish() : copied.error();
    if (!content) // Not the fault of the file, which stays where it is.
        return content.error();
    const Result<FileEntry> current = m_files->entryAt(file.path());
    if (!current)
        return unreadable(file, current.error());
    if (current->state != file.state)
        return unreadable(file, {ErrorCode::Busy, u"it was changed while it was read"_s});

    const Attachment attachment{Attachment::newId(), u"application/octet-stream"_s, {}, *content};
    RawMessage message;
    message.content = localAttachmentToken(attachment.id);
    message.attachments = {attachment};
    message.sourceMap = sourceMap;
    message.inputId = inputId;
    return dispatch(file, std::move(message));
}

Result<const AfterProcessingAction *> FileReader::dispatch(const FoundFile &file,
                                                           RawMessage message)
{
    message.outputDurability = Durability::Durable;
    const Result<DispatchResult> result = context().dispatch(std::move(message));
    if (!result)
        return refused(file, result.error());
    if (!result->response)
        return &m_settings.afterProcessing;
    if (result->notDelivered)
        result->notDelivered(); // Store the response; there is no peer to send it to.
    return result->response->status == MessageStatus::Error && m_settings.errorResponse
        ? &*m_settings.errorResponse
        : &m_settings.afterProcessing;
}

Result<const AfterProcessingAction *> FileReader::takeBatch(const FoundFile &file,
                                                            const ValueMap &sourceMap,
                                                            const QString &inputId)
{
    const auto opened = m_files->open(file.path(), file.state);
    if (!opened)
        return unreadable(file, opened.error());

    WatchedSource bytes(**opened);
    DecodedBatch text(bytes, m_encoding);
    RawMessage envelope;
    envelope.sourceMap = sourceMap;
    envelope.outputDurability = Durability::Durable;
    bool hasErrorResponse = false;
    StreamOptions options;
    options.inputId = inputId;
    options.decoding = &text;
    options.fileBytes = file.state.size;
    // These are the errors for which unreadable() leaves a file that still exists.
    options.willReadAgain = [&] {
        const auto &error = bytes.error();
        return error && (m_files->isOutage(*error) || error->code == ErrorCode::Busy);
    };

    // One bad message is no reason to delete a file that would otherwise be kept.
    if (m_settings.errorResponse && m_settings.errorResponse->action == FileAction::Move)
        options.onErrorResponse = [&hasErrorResponse] { hasErrorResponse = true; };
    const Result<DispatchResult> result = context().dispatchStream(std::move(envelope), text,
                                                                   options);
    if (bytes.error())
        return unreadable(file, *bytes.error());
    if (!result)
        return refused(file, result.error());

    if (result->messageId == 0)
        Log::warning(fileLogger, u"A file contained no message"_s,
                     {{"channel", context().channelName()},
                      Log::confidential("file", fileNameText(file.path()))});
    if (hasErrorResponse)
        return &*m_settings.errorResponse;
    return &m_settings.afterProcessing;
}

// An outage ends the poll, which keeps the files in order. But a server on HTTP can fail forever
// for one file and serve the others, so that file is passed over in the end.
bool FileReader::endsPoll(const FoundFile &file, const Error &error)
{
    constexpr int maxEndedPolls = 3;
    if (!m_files->isOutage(error))
        return false;
    const bool isHttp = m_remote
        && (std::holds_alternative<WebDavOptions>(m_remote->server.protocol)
            || std::holds_alternative<S3Options>(m_remote->server.protocol));
    if (!isHttp || error.code == ErrorCode::Stopped || file.path() == m_lastPath)
        return true;
    const int endedPolls = m_earlierOutages[file.path()];
    m_outages[file.path()] = std::min(endedPolls + 1, maxEndedPolls);
    return endedPolls < maxEndedPolls;
}

Result<const AfterProcessingAction *> FileReader::unreadable(const FoundFile &file,
                                                             const Error &error)
{
    if (endsPoll(file, error))
        return error;
    // Busy may also be a lasting refusal.
    if (m_files->isOutage(error) || (m_remote && error.code == ErrorCode::Busy)) {
        failed(file, u"it is left for the next poll: "_s + error.message);
        return nullptr;
    }
    if (error.code == ErrorCode::NotFound || error.code == ErrorCode::Busy) {
        Log::info(fileLogger, u"A file is left for the next poll"_s,
                  {{"channel", context().channelName()},
                   Log::confidential("reason", error.message),
                   Log::confidential("file", fileNameText(file.path()))});
        return nullptr;
    }
    failed(file, error.message);
    return &m_settings.errorReading;
}

Result<const AfterProcessingAction *> FileReader::refused(const FoundFile &file, const Error &error)
{
    if (isTransient(error.code))
        return error;
    if (error.code == ErrorCode::Exhausted) { // It can be read once the limit is raised.
        failed(file, u"it is left where it is: "_s + error.message);
        return nullptr;
    }
    failed(file, error.message);
    return &m_settings.errorReading;
}

// Fails with NotFound if the file is gone, Busy if it changed, Invalid if it is too large, or Io.
void FileReader::applyAction(const FoundFile &file, const AfterProcessingAction &how,
                             const ValueMap &sourceMap)
{
    if (how.action == FileAction::None)
        return;

    const QByteArray path = file.path();
    if (m_files->isOpenForWriting(path)) { // Whatever it writes next would be lost.
        m_leftovers[path] = {file.state, &how, sourceMap};
        return;
    }

    const Result<FileEntry> current = m_files->entryAt(path);
    const bool hasGrown = current && current->state.identity == file.state.identity
        && current->state.size > file.state.size;
    if (hasGrown) {
        Log::warning(
            fileLogger,
            u"A file has grown or was overwritten after it was read. It is read again from "
            "its start, which can repeat messages. Raise the file age"_s,
            {{"channel", context().channelName()}, Log::confidential("file", fileNameText(path))});
        return;
    }

    if (current ? current->state != file.state : current.error().code == ErrorCode::NotFound) {
        Log::info(
            fileLogger, u"A file was changed after it was read, and is left for the next poll"_s,
            {{"channel", context().channelName()}, Log::confidential("file", fileNameText(path))});
        return;
    }

    Result<void> done;
    if (!current)
        done = current.error();
    else
        done = how.action == FileAction::Delete ? m_files->remove(path)
                                                : move(file, how, sourceMap);
    if (done) {
        m_stuck.erase(path);
        m_readiness.forget(path);
        return;
    }

    failed(file,
           u"it could not be moved or deleted; this will be retried: "_s + done.error().message);
    m_leftovers[path] = {file.state, &how, sourceMap};
}

Result<void> FileReader::move(const FoundFile &file, const AfterProcessingAction &how,
                              const ValueMap &sourceMap)
{
    const Result<QByteArray> folder = context().render(how.folder, TemplateTarget::Folder,
                                                       sourceMap);
    const Result<QByteArray> name = context().render(how.name, TemplateTarget::FileName, sourceMap);
    if (!folder)
        return folder.error();
    FoundFile target = file;
    if (!folder->trimmed().isEmpty()) {
        Result<QByteArray> resolved = withoutSlash(withBytesOfName(*folder, file.folder));
        if (m_remote)
            resolved = m_remote->resolve(file.folder, *resolved);
        else
            resolved = context().limits().pathMap().toLocal(*resolved);
        if (!resolved)
            return resolved.error();
        target.folder = *resolved;
    }
    if (name && !name->trimmed().isEmpty())
        target.name = withBytesOfName(*name, file.name);
    RETURN_IF_ERROR(checkPath(target.path()));
    if (name && lastPathSegment(target.name).size() <= NAME_MAX) {
        return isMeantToReplace(how, target)
            ? m_files->move(file.path(), target.path(), ExistingFile::Replace)
            : moveWithoutReplacing(file, target, how);
    }

    // Retrying cannot help, and a file that stays is delivered again after a restart.
    Log::warning(fileLogger, u"The move-to name of a file is too long or not allowed"_s,
                 {{"channel", context().channelName()},
                  Log::confidential("file", fileNameText(file.path()))});
    if (target.folder == file.folder) // The filter might match a substitute name.
        return name ? Error{ErrorCode::Invalid, u"the name is too long"_s} : name.error();
    constexpr qsizetype keptCharacters = 64;
    target.name = fileNameText(file.name).left(keptCharacters).toUtf8() + '.'
        + QUuid::createUuid().toByteArray(QUuid::Id128);
    return m_files->move(file.path(), target.path(), ExistingFile::Keep);
}

// Only a fixed name says that the latest file is all that is wanted. But a file that has failed may
// be the only copy of its messages.
bool FileReader::isMeantToReplace(const AfterProcessingAction &how, const FoundFile &target) const
{
    const QByteArray &name = how.name.source();
    const QByteArray &folder = how.folder.source();
    if (&how != &m_settings.afterProcessing || name.isEmpty())
        return false;

    // An unset variable stays in the text as $id or ${id}, but $!{id} leaves no trace.
    static const QRegularExpression variable(uR"(\$[{A-Za-z])"_s);
    const bool folderMayLackValue = QString::fromUtf8(target.folder).contains(variable)
        || folder.contains("$!");
    return isFixedName(name, context().sharedMaps()) && !followsTimeOfDay(name)
        && !folderMayLackValue && !followsTimeOfDay(folder);
}

Result<void> FileReader::moveWithoutReplacing(const FoundFile &file, FoundFile target,
                                              const AfterProcessingAction &how)
{
    const bool staysInPlace = target.name == file.name
        && m_files->folderIdentity(target.folder) == m_files->folderIdentity(file.folder);
    if (staysInPlace)
        return {};

    // A server may accept files in a directory that it does not let us examine.
    const auto exists = [&](const QByteArray &name) -> Result<bool> {
        const Result<FileEntry> entry = m_files->entryAt(joinPath(target.folder, name));
        if (!entry && m_files->isOutage(entry.error()))
            return entry.error();
        return entry.ok();
    };
    const QByteArray place = m_remote ? m_remote->shown(target.folder) : target.folder;
    ASSIGN_OR_RETURN(
        const auto choice,
        OutputNames::chooseUnused(context(), {joinPath(place, {}), exists}, target.name));
    const QByteArray wanted = std::exchange(target.name, choice.name);
    RETURN_IF_ERROR(checkPath(target.path()));

    const Result<void> moved = m_files->move(file.path(), target.path(), ExistingFile::Keep);
    if (!moved && moved.error().code == ErrorCode::Conflict)
        return moved; // The next poll chooses another name.
    if (!moved) {
        // If the file was copied but not deleted, each retry would leave another copy.
        const Result<FileEntry> original = m_files->entryAt(file.path());
        const Result<FileEntry> copy = m_files->entryAt(target.path());
        if (choice.isExclusive && original && original->state == file.state && copy
            && copy->state.size == file.state.size)
            (void)m_files->remove(target.path());
        return moved;
    }
    // It is ordinary for a sender to use a name again.
    if (target.name != wanted
        && !variesOnlyWithInputName(how.name.source(), context().sharedMaps()))
        reportOtherName(file, target);
    return {};
}

void FileReader::reportOtherName(const FoundFile &file, const FoundFile &target)
{
    Log::warning(fileLogger, u"The move-to name of a file was taken, so a number was added"_s,
                 {{"channel", context().channelName()},
                  Log::confidential("file", fileNameText(file.path())),
                  Log::confidential("movedTo", fileNameText(target.path()))});
    if (std::exchange(m_hasRecordedOtherName, true))
        return;
    context().recordWarningEvent(
        u"Move-to name was taken"_s,
        u"The File Reader adds a number to such names. Check the variables in the move-to "
        "settings, which cannot come from the channel map, or add ${UUID}."_s);
}

void FileReader::forgetLeftoversBut(const std::vector<FoundFile> &files)
{
    if (m_leftovers.empty())
        return;
    std::set<QByteArray> paths;
    for (const FoundFile &file : files)
        paths.insert(file.path());
    std::erase_if(m_leftovers,
                  [&paths](const auto &leftover) { return !paths.contains(leftover.first); });
}

void FileReader::failed(const FoundFile &file, const QString &why)
{
    m_stuck.insert(file.path());
    const LogField cause{"cause", systemReasonIn(why)}; // Unlike `why`, it names no file.
    Log::error(fileLogger, u"A file failed"_s,
               {{"channel", context().channelName()},
                cause,
                Log::confidential("reason", why),
                Log::confidential("file", fileNameText(file.path()))});
    context().connectionChanged(ConnectionState::Failure,
                                fileNameText(file.path()) + u": "_s + why);
    context().reportSourceError(fileNameText(file.path()) + u": "_s + why);
}

} // namespace millrace
