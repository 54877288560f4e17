// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/document/document_writer.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/connectors/document/render_process.h"
#include "engine/connectors/file_failure.h"
#include "engine/connectors/file_names.h"
#include "engine/connectors/folder_warning.h"
#include "engine/connectors/name_pattern.h"
#include "engine/connectors/retry_properties.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/url_content.h"
#include "engine/model/secrets/credentials.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QTemporaryFile>

#include <algorithm>

#include <fcntl.h>
#include <unistd.h>

namespace millrace {

namespace {

constexpr char documentExistsKey[] = "pluginProperties/millrace.FileExists/action";

enum class DocumentOutput { File, Attachment, Both };

DocumentOutput outputOf(const PropertyTree &settings)
{
    const QString output = settings.trimmed("output").toUpper();
    if (output == "ATTACHMENT"_L1)
        return DocumentOutput::Attachment;
    return output == "BOTH"_L1 ? DocumentOutput::Both : DocumentOutput::File;
}

DocumentFormat formatOf(const PropertyTree &settings)
{
    return settings.trimmed("documentType").toLower() == "rtf"_L1 ? DocumentFormat::Rtf
                                                                  : DocumentFormat::Pdf;
}

bool keepsDocuments(const PropertyTree &settings)
{
    return settings.trimmed(documentExistsKey) == "ERROR"_L1;
}

QString documentPathFor(const PropertyTree &settings, const QByteArray &name)
{
    QString folder = settings.trimmed("host");
    if (!folder.isEmpty() && !folder.endsWith(u'/'))
        folder += u'/';
    return folder + QString::fromUtf8(name);
}

QString documentPath(const PropertyTree &settings)
{
    if (outputOf(settings) == DocumentOutput::Attachment)
        return {};
    return documentPathFor(settings, settings.value("outputPattern"));
}

// A document is renamed only when it is complete, and can differ each time that it is rendered.
bool isClaimedDocument(const QByteArray &path, const std::optional<WriteClaims::Claim> &claim)
{
    QFile file(QFile::decodeName(path));
    if (!claim || file.size() != claim->size || !file.open(QIODevice::ReadOnly))
        return false;
    const QByteArray bytes = file.readAll();
    MemorySource found(bytes);
    return claim->progress(found, bytes.size(), Blob()) == WriteClaims::Progress::Complete;
}

std::optional<QString> positiveLength(const QByteArray &text)
{
    if (text.trimmed().toDouble() > 0)
        return std::nullopt;
    return u"This must be a number greater than 0."_s;
}

Result<QSizeF> pageInPoints(const PropertyTree &settings)
{
    constexpr qreal minimum = 72;
    const QString unit = settings.trimmed("pageUnit");
    QSizeF page(settings.trimmed("pageWidth", u"8.5"_s).toDouble(),
                settings.trimmed("pageHeight", u"11"_s).toDouble());
    page *= unit == "MM"_L1 ? 72 / 25.4 : unit == "TWIPS"_L1 ? 0.05 : 72.0;
    if (!page.isEmpty() && page.width() <= maxPagePoints && page.height() <= maxPagePoints)
        return page.expandedTo({minimum, minimum});
    return Error{ErrorCode::Invalid,
                 u"the page width and height must be numbers that give at most 200 inches"_s};
}

QSet<QByteArray> fixedLinksOf(const QString &html)
{
    static const QRegularExpression link(uR"((?i)\b(?:src|href)\s*=\s*(["'])([^"'$]*+)\1)"_s);
    QSet<QByteArray> links;
    for (auto matches = link.globalMatch(html); matches.hasNext();)
        links.insert(matches.next().captured(2).toUtf8().replace("&amp;", "&"));
    return links;
}

std::vector<PropertySpec> documentSpecs()
{
    const auto pageSide = [](const char *key, const char *defaultValue, const QString &label) {
        return PropertySpec{.key = key,
                            .defaultValue = defaultValue,
                            .label = label,
                            .help = SpecText::tr("An @page rule in the template overrides this."),
                            .use = PropertyUse::Template,
                            .validate = positiveLength,
                            .target = TemplateTarget::Line};
    };

    return {
        {.key = "host",
         .kind = PropertyKind::Folder,
         .defaultValue = "",
         .label = SpecText::tr("Directory"),
         .help = SpecText::tr("Missing directories are created."),
         .use = PropertyUse::Template,
         .shownWhenKey = "output",
         .shownWhenValues = {"FILE", "BOTH"},
         .validate = notEmpty},
        {.key = "outputPattern",
         .defaultValue = "",
         .label = SpecText::tr("File name"),
         .help = SpecText::tr("Usually contains a variable, such as ${UUID}.pdf."),
         .use = PropertyUse::Template,
         .shownWhenKey = "output",
         .shownWhenValues = {"FILE", "BOTH"},
         .validate = notEmpty,
         .target = TemplateTarget::FileName},
        {.key = documentExistsKey,
         .kind = PropertyKind::Choice,
         .defaultValue = "OVERWRITE",
         .label = SpecText::tr("File exists"),
         .help = SpecText::tr("What happens if another file has that name. OIE always overwrites."),
         .choices = {{"OVERWRITE", SpecText::tr("Overwrite")}, {"ERROR", SpecText::tr("Error")}},
         .shownWhenKey = "output",
         .shownWhenValues = {"FILE", "BOTH"}},
        {.key = "documentType",
         .kind = PropertyKind::Choice,
         .defaultValue = "pdf",
         .label = SpecText::tr("Document type"),
         .help = SpecText::tr("The format that the template is converted to."),
         .choices = {{"pdf", SpecText::tr("PDF")}, {"rtf", SpecText::tr("RTF")}},
         .choiceCase = Qt::CaseInsensitive},
        {.key = "encrypt",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Encrypted"),
         .help = SpecText::tr("Protects a PDF with a password. RTF cannot be encrypted.")},
        {.key = "output",
         .kind = PropertyKind::Choice,
         .defaultValue = "FILE",
         .label = SpecText::tr("Output"),
         .help = SpecText::tr(
             "Where the document goes. For an attachment, the response is the attachment's token."),
         .choices = {{"FILE", SpecText::tr("File")},
                     {"ATTACHMENT", SpecText::tr("Attachment")},
                     {"BOTH", SpecText::tr("Both")}},
         .choiceCase = Qt::CaseInsensitive},
        {.key = "password",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Password"),
         .help = SpecText::tr("The password that opens the PDF."),
         .use = PropertyUse::Template,
         .shownWhenKey = "encrypt",
         .shownWhenValues = {"true"},
         .validate = notEmpty,
         .requiredWhen = always,
         .protectsOutput = true},
        pageSide("pageWidth", "8.5", SpecText::tr("Page width")),
        pageSide("pageHeight", "11", SpecText::tr("Page height")),
        {.key = "pageUnit",
         .kind = PropertyKind::Choice,
         .defaultValue = "INCHES",
         .label = SpecText::tr("Page unit"),
         .help = SpecText::tr("Letter is 8.5 by 11 inches, and A4 is 210 by 297 millimeters."),
         .choices = {{"INCHES", SpecText::tr("Inches")},
                     {"MM", SpecText::tr("Millimeters")},
                     {"TWIPS", SpecText::tr("Twips")}}},
        {.key = "template",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "",
         .label = SpecText::tr("HTML template"),
         .help = SpecText::tr(
             "Must be well-formed XML. Insert text with ${XmlUtil.encode($name)}."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Content,
         .syntax = PropertySyntax::Xml},
    };
}

Result<ActionOutcome> testDocumentFolder(const ActionRequest &request)
{
    const QString folder = fixedText(request.properties, "host");
    if (folder.isEmpty())
        return Error{ErrorCode::Invalid, u"The directory is empty or depends on the message."_s};
    const PathMap paths = request.context.limits().pathMap();
    const Result<QString> localFolder = paths.toLocal(folder);
    const Result<QString> path = paths.toLocal(documentPath(request.properties));
    if (!localFolder || !path)
        return localFolder ? path.error() : localFolder.error();
    RETURN_IF_ERROR(request.context.limits().checkPath(QFile::encodeName(*path)));
    QFileInfo existing(QDir(*localFolder).absolutePath());
    while (!existing.exists() && existing.path() != existing.filePath())
        existing.setFile(existing.path());
    QTemporaryFile probe(existing.filePath() + u"/.millrace"_s);
    if (!probe.open())
        return Error{ErrorCode::Io,
                     u"Cannot write to %1: %2"_s.arg(existing.filePath(), probe.errorString())};
    return ActionOutcome{.message = u"Documents can be written to %1."_s.arg(folder)};
}

} // namespace

ConnectorType DocumentWriter::descriptor()
{
    ConnectorType type;
    type.transportName = u"Document Writer"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.doc.DocumentDispatcherProperties";
    type.properties = joinSpecs({destinationConnectorSpecs(), documentSpecs()});
    type.overriddenSettings = [](const PropertyTree &settings) {
        const bool replacesFiles = outputOf(settings) != DocumentOutput::Attachment
            && !keepsDocuments(settings);
        return replacesFiles ? coarseNameWarnings(settings) : std::vector<SettingProblem>();
    };
    type.optionalElements.push_back({parentPath(documentExistsKey), documentExistsKey, {"ERROR"}});
    addGiveUpSetting(type);

    type.iconName = u"file"_s;
    type.summary = documentPath;
    type.summaryLabel = SpecText::tr("File");
    type.payloadKey = "template";
    type.expectsPayload = true;
    type.externalResources = [](const PropertyTree &settings) -> std::vector<ExternalResource> {
        if (outputOf(settings) == DocumentOutput::Attachment)
            return {};
        return {{.kind = ExternalResource::Kind::WritesFolder,
                 .key = "host",
                 .target = fixedText(settings, "host")}};
    };

    type.getsReplyContent = [](const PropertyTree &settings) {
        return outputOf(settings) != DocumentOutput::File;
    };
    type.createDestination =
        [](ConnectorContext &context) -> Result<std::unique_ptr<DestinationConnector>> {
        const PropertyTree &settings = context.config().properties;
        if (settings.flag("encrypt", false) && formatOf(settings) == DocumentFormat::Rtf)
            return Error{ErrorCode::Invalid, u"encrypt is on, but RTF cannot be encrypted"_s};
        return std::unique_ptr<DestinationConnector>(std::make_unique<DocumentWriter>(context));
    };

    type.addAction({"test-write", SpecText::tr("Test write"),
                    SpecText::tr("Checks that files can be created in the directory."), "host"},
                   testDocumentFolder);
    type.showWhile({"encrypt"}, [](const PropertyTree &settings) {
        return settings.flag("encrypt", false) || formatOf(settings) != DocumentFormat::Rtf;
    });
    return type;
}

DocumentWriter::DocumentWriter(ConnectorContext &context)
    : DestinationConnector(context), m_fixedLinks(fixedLinksOf(properties().string("template"))),
      m_claims(recoveryStem(context)), m_names(context)
{}

Result<void> DocumentWriter::start()
{
    if (outputOf(properties()) != DocumentOutput::Attachment)
        warnOfUnwritableFolder(context(), "host", u"Directory"_s);
    return checkRenderer(formatOf(properties()));
}

QString DocumentWriter::endpoint() const
{
    return documentPath(properties());
}

Response DocumentWriter::send(const OutgoingMessage &message, std::stop_token stop)
{
    SendResult progress = SendResult::NotSent;
    const Result<Response> response = write(message, stop, progress);
    if (response)
        return *response;
    if (response.error().code == ErrorCode::Corrupt)
        progress = SendResult::MayHaveArrived;
    return fileFailure(message, response.error(), progress, u"Document Writer"_s,
                       u"Error writing document"_s);
}

Result<Response> DocumentWriter::write(const OutgoingMessage &message, const std::stop_token &stop,
                                       SendResult &progress)
{
    const PropertyTree &settings = *message.properties;
    ASSIGN_OR_RETURN(const QByteArray document, render(settings, stop));
    Response response;
    QStringList places;
    // The file comes first, because a retry returns to it but would add a second attachment.
    if (outputOf(settings) != DocumentOutput::Attachment) {
        ASSIGN_OR_RETURN(const QByteArray name, writeFile(message, document));
        progress = SendResult::MayHaveArrived;
        places.append(u"file: "_s
                      + reportedPath(context().limits(), documentPathFor(settings, name)));
    }
    if (outputOf(settings) != DocumentOutput::File) {
        ASSIGN_OR_RETURN(const QByteArray token, attach(message, document));
        response.message = token;
        places.prepend(u"attachment"_s);
    }
    response.statusMessage = u"Document successfully written to "_s + places.join(u" and "_s);
    return response;
}

Result<QByteArray> DocumentWriter::render(const PropertyTree &settings,
                                          const std::stop_token &stop) const
{
    const bool encrypts = settings.flag("encrypt", false);
    const QByteArray password = encrypts ? settings.value("password") : QByteArray();
    if (encrypts && password.isEmpty())
        return Error{ErrorCode::Invalid, u"the password is empty"_s};
    ASSIGN_OR_RETURN(const QSizeF page, pageInPoints(settings));
    const LinkLoader load = [&](const QByteArray &link) { return loadLink(link, stop); };
    ASSIGN_OR_RETURN(const DocumentNodes document, readDocument(settings.value("template"), load));
    return formatOf(settings) == DocumentFormat::Rtf ? renderRtf(document, page, stop)
                                                     : renderPdf(document, page, password, stop);
}

Result<QByteArray> DocumentWriter::loadLink(const QByteArray &link,
                                            const std::stop_token &stop) const
{
    const QString shown = QString::fromUtf8(maskedUrl(link).left(200));
    if (!m_fixedLinks.contains(link))
        return Error{ErrorCode::Invalid,
                     u"\"%1\" is not loaded, because it comes from a variable"_s.arg(shown)};
    HttpRequest options;
    options.connectTimeout = options.idleTimeout = std::chrono::seconds(30);
    const QUrl url =
        QUrl::fromLocalFile(QDir::currentPath() + u'/').resolved(QUrl(QString::fromUtf8(link)));
    const Result<HttpResponse> content = readUrl(url, options, context().limits(), stop);
    if (!content)
        return Error{content.error().code,
                     u"cannot load %1: %2"_s.arg(shown, content.error().message)};
    return content->body;
}

Result<QByteArray> DocumentWriter::writeFile(const OutgoingMessage &message,
                                             const QByteArray &document)
{
    const PropertyTree &settings = *message.properties;
    const PathMap paths = context().limits().pathMap();
    ASSIGN_OR_RETURN(const QString directory, paths.toLocal(settings.trimmed("host")));
    if (directory.isEmpty() || settings.trimmed("outputPattern").isEmpty())
        return Error{ErrorCode::Invalid, u"the directory or the file name is empty"_s};

    const auto pathOf = [&](const QByteArray &name) -> Result<QByteArray> {
        ASSIGN_OR_RETURN(const QString local, paths.toLocal(documentPathFor(settings, name)));
        return QFile::encodeName(local);
    };
    OutputNames::Folder folder = OutputNames::Folder::local(directory, pathOf);
    folder.isOwn = [&](const QByteArray &name) -> Result<bool> {
        ASSIGN_OR_RETURN(const QByteArray candidate, pathOf(name));
        return isClaimedDocument(candidate, m_claims.find(candidate, *message.message));
    };
    const bool keepsFiles = keepsDocuments(properties());
    ASSIGN_OR_RETURN(
        const OutputNames::Choice choice,
        m_names.choose(message, folder,
                       keepsFiles ? OutputNames::IfExists::Fail : OutputNames::IfExists::Replace));
    ASSIGN_OR_RETURN(const QByteArray nativePath, pathOf(choice.name));
    if (const Result<void> allowed = context().limits().checkPath(nativePath); !allowed)
        return Error{ErrorCode::Invalid, allowed.error().message};

    if (choice.isExclusive && !keepsFiles)
        m_claims.add(nativePath, *message.message, 0, Blob(document));
    const QString path = QFile::decodeName(nativePath);
    Result<void> written = createFolders(QFileInfo(path).absolutePath(), FileAccess::Default);
    if (written)
        written = keepsFiles ? createFile(nativePath, document, *message.message)
                             : writeFileAtomically(path, document, FileAccess::Default);
    if (written)
        return choice.name;
    if (isUnusableName(directory, QString::fromUtf8(choice.name)))
        return Error{ErrorCode::Invalid, written.error().message};
    return written.error();
}

Result<void> DocumentWriter::createFile(const QByteArray &path, const QByteArray &document,
                                        const ConnectorMessage &message)
{
    if (::access(path.constData(), F_OK) == 0) {
        return isClaimedDocument(path, m_claims.find(path, message))
            ? syncFile(QFile::decodeName(path))
            : existingFileError(path);
    }

    const QByteArray temporary = temporaryPathOf(path, temporaryTagOf(message));
    ASSIGN_OR_RETURN(const File file, File::openForWriting(temporary, O_TRUNC));
    const Result<void> written = file.write(document) == document.size()
        ? syncDescriptor(file.fd(), QFile::decodeName(temporary))
        : fileError("cannot write to", temporary);
    if (!written) {
        ::unlink(temporary.constData());
        return written;
    }

    m_claims.add(path, message, 0, Blob(document));
    const Result<void> renamed = renameTemporaryFile(temporary, path, ExistingFile::Keep,
                                                     u"set File exists to Overwrite");
    if (renamed)
        return syncFolderOf(QFile::decodeName(path));
    m_claims.remove(path);
    return renamed;
}

Result<QByteArray> DocumentWriter::attach(const OutgoingMessage &message,
                                          const QByteArray &document) const
{
    const std::shared_ptr<ScriptAttachments> attachments = message.scriptScope().attachments;
    const MessageId messageId = message.message->messageId;
    const bool isPdf = formatOf(*message.properties) == DocumentFormat::Pdf;
    const Attachment attachment{Attachment::newId(),
                                isPdf ? u"application/pdf"_s : u"application/rtf"_s,
                                document.toBase64()};
    RETURN_IF_ERROR(attachments->store(context().channelId(), messageId, attachment));
    if (outputOf(*message.properties) == DocumentOutput::Attachment) { // It is the only copy.
        ASSIGN_OR_RETURN(const auto kept, attachments->list(context().channelId(), messageId));
        if (std::ranges::count(kept, attachment.id, &AttachmentInfo::id) == 0)
            return Error{ErrorCode::Invalid, u"the channel does not store attachments"_s};
    }
    return "${ATTACH:" + attachment.id.toUtf8() + '}';
}

} // namespace millrace
