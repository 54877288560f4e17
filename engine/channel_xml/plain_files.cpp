// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/plain_files.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/file_references.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/config/script_elements.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <map>
#include <set>

namespace millrace {

namespace {

// How the Base64 of a template is broken into lines: "between" them or "after" each.
constexpr char breaksAttribute[] = "millraceBreaks";

// A document's own attributes with such a name get a trailing underscore in the files.
bool isReservedAttribute(const QByteArray &name)
{
    return name.startsWith("millrace") || name.startsWith(mirthSyncFileAttribute);
}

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
    return (element.name.endsWith("boundTemplate") || element.name == "schema")
        && element.attribute("encoding") == "base64";
}

class DocumentSplitter
{
public:
    DocumentSplitter(const QString &mainFile, const FileSet &previous) : m_previous(previous)
    {
        Result<PropertyTree> earlier = readXml(previous.value(mainFile));
        if (!earlier)
            return;
        visit(*earlier, {}, u"script"_s,
              [this](const PropertyTree &, PropertyTree &element, const Name &name) {
                  const QString path = QString::fromUtf8(element.attribute(fileAttribute));
                  if (m_previous.contains(path))
                      m_previousPaths[name.stem + name.suffix] << path;
              });
    }

    /// Moves the scripts and templates of `document` into files, which it returns.
    FileSet split(PropertyTree &document)
    {
        escapeAttributes(document);
        visit(document, {}, u"script"_s,
              [this](const PropertyTree &parent, PropertyTree &element, const Name &name) {
                  if (isBase64Template(element))
                      addTemplate(element, name);
                  else if (isScriptElement(parent, element)
                           && !(element.name == "batchScript" && element.text.isEmpty()))
                      add({&element, element.text, name});
              });
        // Of several scripts with one name, those that are unchanged are recognized first.
        reusePaths([this](const Part &part, const QString &path) {
            return m_previous.value(path) == part.content;
        });
        reusePaths([](const Part &, const QString &) { return true; });
        for (Part &part : m_parts) {
            if (part.element)
                extract(part, newPath(part));
        }
        return m_files;
    }

private:
    // The file name that an element gets unless it is taken.
    struct Name
    {
        QString stem;
        QString suffix;
    };
    struct Part
    {
        PropertyTree *element = nullptr; // Null once it has been extracted.
        QByteArray content;
        Name name;
        QByteArray breaks = {};
    };
    using Visitor =
        std::function<void(const PropertyTree &parent, PropertyTree &element, const Name &name)>;

    // Visits the elements that have no children. `stem` is the name for a script that has no better
    // one than "script" or "code".
    static void visit(PropertyTree &parent, const QString &folder, const QString &stem,
                      const Visitor &visitor)
    {
        for (PropertyTree &child : parent.children) {
            const QString own = stemOf(parent, child, stem);
            if (!child.children.empty()) {
                visit(child, folder + folderOf(child), own, visitor);
            } else if (!isBase64Template(child)) {
                visitor(parent, child, {folder + own, u".js"_s});
            } else if (child.name == "schema") {
                visitor(parent, child,
                        {folder + own, parent.value("format") == "json" ? u".json"_s : u".xsd"_s});
            } else {
                visitor(parent, child,
                        {folder + (child.name.startsWith("in") ? u"inbound"_s : u"outbound"_s),
                         u"-template.txt"_s});
            }
        }
    }

    static void escapeAttributes(PropertyTree &element)
    {
        for (auto &attribute : element.attributes) {
            if (isReservedAttribute(attribute.first))
                attribute.first += '_';
        }
        for (PropertyTree &child : element.children)
            escapeAttributes(child);
    }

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
        if (isStepList(parent) || element.name == "codeTemplate" || element.name == "documentType")
            return safeFileName(element.string("name"), u"unnamed"_s);
        const auto found = stems.find(element.name);
        return found == stems.end() ? inherited : found->second;
    }

    // A template stays in the XML if its Base64 could not be reproduced.
    void addTemplate(PropertyTree &element, const Name &name)
    {
        const QByteArray content = QByteArray::fromBase64(element.text);
        for (const QByteArray &breaks : QByteArrayList{"", "between", "after"}) {
            if (!content.isEmpty() && wrappedBase64(content, breaks) == element.text)
                return add({&element, content, name, breaks});
        }
    }

    // Text that looks like a merge conflict stays in the XML, where it is escaped.
    void add(const Part &part)
    {
        if (checkForConflictMarkers({}, part.content))
            m_parts.push_back(part);
    }

    void reusePaths(const std::function<bool(const Part &, const QString &path)> &matches)
    {
        for (Part &part : m_parts) {
            for (const QString &path : m_previousPaths.value(part.name.stem + part.name.suffix)) {
                if (part.element && !m_files.contains(path) && matches(part, path))
                    extract(part, path);
            }
        }
    }

    QString newPath(const Part &part) const
    {
        const auto isTaken = [this](const QString &path) { return m_files.contains(path); };
        QString stem = part.name.stem;
        // The next free number would be the same on every branch that adds such a script.
        if (!m_previous.isEmpty() && isTaken(stem + part.name.suffix)) {
            const QByteArray digest = QCryptographicHash::hash(part.content,
                                                               QCryptographicHash::Sha256);
            stem += u'-' + QString::fromLatin1(digest.toHex().first(6));
        }
        return unusedFileName(stem, part.name.suffix, isTaken);
    }

    void extract(Part &part, const QString &path)
    {
        PropertyTree &element = *std::exchange(part.element, nullptr);
        m_files.insert(path, part.content);
        element.text.clear();
        element.attributes.emplace_back(fileAttribute, path.toUtf8());
        if (!part.breaks.isEmpty())
            element.attributes.emplace_back(breaksAttribute, part.breaks);
    }

    const FileSet m_previous;
    QMap<QString, QStringList> m_previousPaths; // By the Name of their elements, in order.
    std::vector<Part> m_parts;
    FileSet m_files;
};

constexpr char stepNumber[] = "sequenceNumber";

void forEachStepList(PropertyTree &parent, const std::function<void(PropertyTree &)> &change)
{
    static const QByteArrayList owners{"filter", "transformer", "responseTransformer"};
    for (PropertyTree &child : parent.children) {
        if (child.name == "elements" && owners.contains(parent.name))
            change(child);
        else
            forEachStepList(child, change);
    }
}

PropertyTree *iteratedSteps(PropertyTree &step)
{
    return step.name.contains("Iterator") ? step.find("properties/children") : nullptr;
}

void sortSteps(PropertyTree &list)
{
    std::vector<PropertyTree> sorted;
    for (const size_t at : scriptElementOrder(list))
        sorted.push_back(std::move(list.children[at]));
    list.children = std::move(sorted);
}

void removeStepNumbers(PropertyTree &list)
{
    sortSteps(list);
    for (PropertyTree &step : list.children) {
        takeChild(step, stepNumber);
        if (PropertyTree *inner = iteratedSteps(step))
            removeStepNumbers(*inner);
    }
}

void addStepNumbers(PropertyTree &list, const QByteArray &prefix)
{
    std::set<QString> numbers;
    for (const PropertyTree &step : list.children) {
        if (step.child(stepNumber))
            numbers.insert(step.trimmed(stepNumber));
    }
    if (numbers.size() == list.children.size()) // A merge leaves two steps with one number.
        sortSteps(list);
    int position = 0;
    for (PropertyTree &step : list.children) {
        const QByteArray number = prefix + QByteArray::number(position++);
        takeChild(step, stepNumber);
        const auto name = std::ranges::find(step.children, "name", &PropertyTree::name);
        step.children.insert(name == step.children.end() ? step.children.begin() : name + 1,
                             element(stepNumber, number));
        if (PropertyTree *inner = iteratedSteps(step))
            addStepNumbers(*inner, number + '-');
    }
}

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
    ASSIGN_OR_RETURN(const QString path, referencedPath(element, mainFile));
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
    const auto isReference = [](const auto &attribute) {
        return attribute.first == fileAttribute || attribute.first == mirthSyncFileAttribute;
    };
    if (std::ranges::any_of(element.attributes, isReference)) {
        ASSIGN_OR_RETURN(const QByteArray text, referencedText(element, mainFile, read));
        element.text = text;
    }
    std::erase_if(element.attributes, [&](const auto &attribute) {
        return isReference(attribute) || attribute.first == breaksAttribute;
    });
    for (auto &attribute : element.attributes) {
        if (isReservedAttribute(attribute.first) && attribute.first.endsWith('_'))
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

FileSet splitDocument(PropertyTree document, const QString &mainFile, const FileSet &previous)
{
    FileSet files = DocumentSplitter(mainFile, previous).split(document);
    files.insert(mainFile, writeProperties(document));
    return files;
}

PropertyTree withoutStepNumbers(PropertyTree channel)
{
    forEachStepList(channel, removeStepNumbers);
    return channel;
}

PropertyTree withStepNumbers(PropertyTree channel)
{
    forEachStepList(channel, [](PropertyTree &list) { addStepNumbers(list, {}); });
    return channel;
}

Result<QString> referencedPath(const PropertyTree &element, const QString &mainFile)
{
    if (QString name = QString::fromUtf8(element.attribute(mirthSyncFileAttribute));
        !name.isEmpty()) {
        if (!name.endsWith(u".js"))
            return invalid(u"%1: \"%2\" is not a .js file"_s.arg(mainFile, name));
        // mirthSync encodes slashes like this, so a name cannot leave its folder.
        name.replace(u'/', u"%2F"_s).replace(u'\\', u"%5C"_s);
        return QString(mainFile.left(mainFile.lastIndexOf(u'.')) + u'/' + name);
    }
    static const QRegularExpression allowed(
        uR"(\A(?:[^./\\][^/\\]*/)*[^./\\][^/\\]*\.(?:js|txt|xsd|json)\z)"_s);
    const QString path = QString::fromUtf8(element.attribute(fileAttribute));
    const bool isSavedTest = mainFile.endsWith(u"channel.xml") && path.startsWith(u"tests/");
    if (isSavedTest || !path.contains(allowed)) {
        return invalid(
            u"%1: \"%2\" is not a .js or .txt file of this folder"_s.arg(mainFile, path));
    }
    return path;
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
