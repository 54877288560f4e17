// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/plain_files.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/xml_tree.h"

#include <QRegularExpression>

#include <map>

namespace millrace {

namespace {

// A document's own attributes with this prefix get a trailing underscore in the files.
constexpr char ownAttributePrefix[] = "millrace";
constexpr char fileAttribute[] = "millraceFile";
// How the Base64 of a template is broken into lines: "between" them or "after" each.
constexpr char breaksAttribute[] = "millraceBreaks";

QByteArray wrappedBase64(const QByteArray &content, const QByteArray &breaks)
{
    constexpr qsizetype lineLength = 76;
    const QByteArray encoded = content.toBase64();
    if (breaks.isEmpty())
        return encoded;
    QByteArrayList lines;
    for (qsizetype at = 0; at < encoded.size(); at += lineLength)
        lines << encoded.mid(at, lineLength);
    return lines.join('\n') + QByteArray(breaks == "after" ? "\n" : "");
}

bool isBase64Template(const PropertyTree &element)
{
    return element.name.endsWith("boundTemplate") && element.attribute("encoding") == "base64";
}

class DocumentSplitter
{
public:
    /// `stem` is the name for a script that has no better one than "script" or "code".
    void visit(PropertyTree &parent, const QString &folder, const QString &stem)
    {
        for (auto &attribute : parent.attributes) {
            if (attribute.first.startsWith(ownAttributePrefix))
                attribute.first += '_';
        }
        for (PropertyTree &child : parent.children) {
            visit(child, folder + folderOf(child), stemOf(parent, child, stem));
            if (isBase64Template(child)) {
                extractTemplate(child, folder);
            } else if (isScriptElement(parent, child)
                       && !(child.name == "batchScript" && child.text.isEmpty())) {
                extract(child, child.text, folder + stemOf(parent, child, stem), u".js"_s);
            }
        }
    }

    FileSet files;

private:
    static QString folderOf(const PropertyTree &element)
    {
        static const std::map<QByteArray, QString> folders{
            {"sourceConnector", u"source/"_s},
            {"destinationConnectors", u"destinations/"_s},
            {"filter", u"filter/"_s},
            {"transformer", u"transformer/"_s},
            {"responseTransformer", u"response-transformer/"_s},
            {"exportData", u"export-data/"_s}};
        if (element.name == "connector" || element.name == "codeTemplateLibrary")
            return safeFileName(element.string("name"), u"unnamed"_s) + u'/';
        const auto found = folders.find(element.name);
        return found == folders.end() ? QString() : found->second;
    }

    // Names have no position in them, so that inserting a step does not rename the others.
    static QString stemOf(const PropertyTree &parent, const PropertyTree &element,
                          const QString &inherited)
    {
        static const std::map<QByteArray, QString> stems{
            {"preprocessingScript", u"preprocessor"_s},
            {"postprocessingScript", u"postprocessor"_s},
            {"deployScript", u"deploy"_s},
            {"undeployScript", u"undeploy"_s},
            {"attachmentProperties", u"attachments"_s},
            {"pluginProperties", u"authentication"_s},
            {"inboundProperties", u"inbound-batch"_s},
            {"outboundProperties", u"outbound-batch"_s},
            {"select", u"select"_s},
            {"update", u"update"_s},
            {"query", u"query"_s}};
        if (isStepList(parent) || element.name == "codeTemplate")
            return safeFileName(element.string("name"), u"unnamed"_s);
        const auto found = stems.find(element.name);
        return found == stems.end() ? inherited : found->second;
    }

    // A template stays in the XML if its Base64 could not be reproduced.
    void extractTemplate(PropertyTree &element, const QString &folder)
    {
        const QByteArray content = QByteArray::fromBase64(element.text);
        const QString stem = element.name.startsWith("in") ? u"inbound"_s : u"outbound"_s;
        for (const QByteArray &breaks : QByteArrayList{"", "between", "after"}) {
            if (content.isEmpty() || wrappedBase64(content, breaks) != element.text)
                continue;
            if (extract(element, content, folder + stem, u"-template.txt"_s) && !breaks.isEmpty())
                element.attributes.emplace_back(breaksAttribute, breaks);
            return;
        }
    }

    // Text that looks like a merge conflict stays in the XML, where it is escaped.
    bool extract(PropertyTree &element, const QByteArray &content, const QString &stem,
                 const QString &suffix)
    {
        if (!checkForConflictMarkers({}, content))
            return false;
        const QString path = unusedFileName(
            stem, suffix, [this](const QString &each) { return files.contains(each); });
        files.insert(path, content);
        element.text.clear();
        element.attributes.emplace_back(fileAttribute, path.toUtf8());
        return true;
    }
};

Result<QByteArray> readWithoutConflict(const QString &path, const FileSource &read)
{
    const Result<QByteArray> content = read(path);
    if (!content)
        return content;
    const Result<void> checked = checkForConflictMarkers(path, *content);
    return checked ? content : checked.error();
}

Result<QByteArray> referencedText(const PropertyTree &element, const QString &mainFile,
                                  const FileSource &read)
{
    static const QRegularExpression allowed(
        uR"(\A(?!tests/)(?:[^./\\][^/\\]*/)*[^./\\][^/\\]*\.(?:js|txt)\z)"_s);
    const QString path = QString::fromUtf8(element.attribute(fileAttribute));
    if (!path.contains(allowed)) {
        return invalid(
            u"%1: \"%2\" is not a .js or .txt file of this folder"_s.arg(mainFile, path));
    }
    if (!element.children.empty() || !element.text.trimmed().isEmpty())
        return invalid(u"%1: the element that refers to %2 must be empty"_s.arg(mainFile, path));
    const Result<QByteArray> content = readWithoutConflict(path, read);
    if (!content)
        return content;
    if (isBase64Template(element))
        return wrappedBase64(*content, element.attribute(breaksAttribute));
    // The text must survive being stored as XML.
    const auto stored = readXml(writeProperties(millrace::element("text", *content)));
    if (!content->isValidUtf8() || !stored || stored->text != *content)
        return invalid(u"%1: the file is not UTF-8 text"_s.arg(path));
    return content;
}

Result<void> insertReferencedFiles(PropertyTree &element, const QString &mainFile,
                                   const FileSource &read)
{
    if (!element.attribute(fileAttribute).isEmpty()) {
        ASSIGN_OR_RETURN(const QByteArray text, referencedText(element, mainFile, read));
        element.text = text;
    }
    std::erase_if(element.attributes, [](const auto &attribute) {
        return attribute.first == fileAttribute || attribute.first == breaksAttribute;
    });
    for (auto &attribute : element.attributes) {
        if (attribute.first.startsWith(ownAttributePrefix) && attribute.first.endsWith('_'))
            attribute.first.chop(1);
    }
    for (PropertyTree &child : element.children)
        RETURN_IF_ERROR(insertReferencedFiles(child, mainFile, read));
    return {};
}

} // namespace

QString safeFileName(const QString &name, const QString &fallback)
{
    constexpr qsizetype maxLength = 60; // At most 180 bytes.
    static const QRegularExpression device(u"^(?:con|prn|aux|nul|com.|lpt.)$"_s);
    QString safe = name.normalized(QString::NormalizationForm_KC).toCaseFolded().left(maxLength);
    for (QChar &character : safe) {
        if (!character.isLetterOrNumber())
            character = u' ';
    }
    safe = safe.simplified().replace(u' ', u'-');
    if (safe.contains(device)) // Windows reserves these names.
        safe += u'_';
    return safe.isEmpty() ? fallback : safe;
}

QString unusedFileName(const QString &stem, const QString &suffix,
                       const std::function<bool(const QString &)> &isTaken)
{
    QString name = stem + suffix;
    for (int number = 2; isTaken(name); ++number)
        name = stem + u'-' + QString::number(number) + suffix;
    return name;
}

FileSet splitDocument(PropertyTree document, const QString &mainFile)
{
    DocumentSplitter splitter;
    splitter.visit(document, {}, u"script"_s);
    splitter.files.insert(mainFile, writeProperties(document));
    return splitter.files;
}

Result<PropertyTree> joinDocument(const QString &mainFile, const FileSource &read)
{
    ASSIGN_OR_RETURN(const QByteArray xml, readWithoutConflict(mainFile, read));
    Result<PropertyTree> document = readXml(xml);
    if (!document)
        return invalid(u"%1: %2"_s.arg(mainFile, document.error().message));
    RETURN_IF_ERROR(insertReferencedFiles(*document, mainFile, read));
    return document;
}

Result<void> checkForConflictMarkers(const QString &path, const QByteArray &content)
{
    const QByteArray text = '\n' + content;
    for (const char *marker : {"\n<<<<<<< ", "\n>>>>>>> "}) {
        if (const qsizetype at = text.indexOf(marker); at >= 0) {
            return invalid(u"%1: line %2 has a conflict marker. Finish the merge first."_s.arg(
                path, QString::number(text.first(at + 1).count('\n'))));
        }
    }
    return {};
}

} // namespace millrace
