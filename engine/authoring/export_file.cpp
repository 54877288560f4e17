// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/export_file.h"

#include "engine/authoring/document_fields.h"
#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/file_references.h"
#include "engine/channel_xml/plain_files.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/xml_tree.h"

#include <QDir>
#include <QFileInfo>

namespace millrace::authoring {

namespace {

// For all references together, since each of them can name the same large file.
constexpr qint64 maxReferencedBytes = 256 << 20;

// Searching first spares a large backup from being parsed once more. UTF-16 has zero bytes.
bool hasFileReferences(const QByteArray &xml)
{
    if (!xml.contains(fileAttribute) && !xml.contains(mirthSyncFileAttribute)
        && !xml.contains('\0'))
        return false;
    const Result<PropertyTree> root = readXml(xml);
    return root && !refuseFileReferences(*root);
}

// `folder` must be canonical.
Result<QByteArray> readBelow(const QDir &folder, const QString &path, qint64 maxBytes)
{
    const QString real = QFileInfo(folder.filePath(path)).canonicalFilePath();
    if (real.isEmpty())
        return Error{ErrorCode::NotFound, u"the file is missing"_s};
    if (folder.relativeFilePath(real).startsWith(u"../"))
        return Error{ErrorCode::Invalid, u"it leads out of the folder"_s};
    return readRegularFile(real, maxBytes);
}

Result<QByteArray> readWithScripts(const QString &path)
{
    QFile file(path);
    const QByteArray xml = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() != QFile::NoError)
        return Error{ErrorCode::Io, u"The file can't be read: "_s + file.errorString()};
    // A pipe has no folder. The reader of its content refuses the references.
    const QFileInfo mainFile(QFileInfo(path).canonicalFilePath());
    if (!mainFile.isFile() || !hasFileReferences(xml))
        return xml;

    qint64 bytesLeft = maxReferencedBytes;
    const FileSource read = [&](const QString &name) -> Result<QByteArray> {
        if (name == mainFile.fileName())
            return xml;
        const Result<QByteArray> content = readBelow(mainFile.dir(), name, bytesLeft);
        if (!content) {
            return Error{
                ErrorCode::Invalid,
                u"It refers to %1, which can't be read: %2"_s.arg(name, content.error().message)};
        }
        bytesLeft -= content->size();
        return content;
    };
    ASSIGN_OR_RETURN(PropertyTree document, joinDocument(mainFile.fileName(), read));
    // A linked folder leaves out the numbers of steps.
    const bool isOwnChannel = document.name == "channel" && xml.contains(fileAttribute);
    return writeProperties(isOwnChannel ? withStepNumbers(std::move(document)) : document);
}

// Replaces the IDs in mirthSync's file of a library with the templates in `folder`.
Result<QByteArray> withListedTemplates(PropertyTree library, const QDir &folder)
{
    for (const QFileInfo &file :
         folder.entryInfoList({u"*.xml"_s}, QDir::Files | QDir::NoSymLinks)) {
        const Result<QByteArray> xml = readWithScripts(file.filePath());
        const Result<PropertyTree> code = xml ? readXml(*xml) : xml.error();
        if (!code)
            return Error{code.error().code, u"%1: %2"_s.arg(file.fileName(), code.error().message)};
        for (PropertyTree &member : library.child("codeTemplates")->children) {
            if (member.name == code->name && member.trimmed("id") == code->trimmed("id"))
                member = *code;
        }
    }
    return writeProperties(library);
}

} // namespace

Result<QByteArray> readExportFile(const QString &path)
{
    ASSIGN_OR_RETURN(const QByteArray xml, readWithScripts(path));
    const QFileInfo file(path);
    if (file.fileName() != u"index.xml")
        return xml;
    const Result<PropertyTree> root = readXml(xml);
    const PropertyTree *first = root ? root->find("codeTemplates/codeTemplate") : nullptr;
    return first && !first->child("name") ? withListedTemplates(*root, file.dir()) : xml;
}

QByteArray exportFileOf(const PropertyTree &part)
{
    return writeExport(part);
}

QStringList settingsWithoutSecret(const PropertyTree &channel)
{
    if (std::ranges::none_of(findSecrets(channel), &ChannelSecret::isMissing))
        return {}; // Finding the titles takes far longer.

    QStringList titles;
    for (const DocumentField &field : documentFields(channel)) {
        if (field.secret.contains(secretPlaceholder))
            titles << field.title;
    }
    return titles;
}

} // namespace millrace::authoring
