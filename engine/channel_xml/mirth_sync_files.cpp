// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/mirth_sync_files.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/file_references.h"
#include "engine/channel_xml/migration/migration.h"
#include "engine/channel_xml/xml_edits.h"
#include "engine/channel_xml/xml_tree.h"

#include <map>

namespace millrace {

namespace {

// The elements that mirthSync extracts, with the names that it gives their files.
using ScriptNames = std::map<const PropertyTree *, QString>;

QString nameSuffixOf(const PropertyTree &element)
{
    const QString name = element.string("name").simplified();
    return name.isEmpty() ? QString() : QString(u'-' + name);
}

void addConnectorScriptNames(const PropertyTree &connector, ScriptNames &names)
{
    static const QByteArrayList scriptedSteps{
        "com.mirth.connect.plugins.javascriptrule.JavaScriptRule",
        "com.mirth.connect.plugins.javascriptstep.JavaScriptStep"};
    const bool isSource = connector.name == "sourceConnector";
    const QString kind = isSource ? u"sourceConnector"_s : u"destinationConnector"_s;
    const QString named = kind + nameSuffixOf(connector);
    names[connector.find("properties/script")] = named;
    for (const QByteArray &list : QByteArrayList{"filter", "transformer", "responseTransformer"}) {
        for (const PropertyTree &step : childrenOf(connector, QByteArray(list + "/elements"))) {
            if (scriptedSteps.contains(step.name)) {
                names[step.child("script")] = u"%1-%2-step-%3%4"_s.arg(
                    isSource ? kind : named, QString::fromLatin1(list),
                    step.trimmed("sequenceNumber"), nameSuffixOf(step));
            }
        }
    }
}

ScriptNames extractedScriptNames(const PropertyTree &document)
{
    ScriptNames names;
    if (document.name == "codeTemplate") {
        names[document.find("properties/code")] = document.string("name").simplified();
    } else if (document.name == "map") {
        for (const PropertyTree &entry : document.children) {
            if (entry.children.size() == 2)
                names[&entry.children[1]] = trimmedText(entry.children[0]);
        }
    } else if (document.name == "channel") {
        names[document.child("preprocessingScript")] = u"PreprocessingScript"_s;
        names[document.child("postprocessingScript")] = u"PostprocessingScript"_s;
        names[document.child("deployScript")] = u"DeployScript"_s;
        names[document.child("undeployScript")] = u"UndeployScript"_s;
        if (const PropertyTree *source = document.child("sourceConnector"))
            addConnectorScriptNames(*source, names);
        for (const PropertyTree &destination : childrenOf(document, "destinationConnectors"))
            addConnectorScriptNames(destination, names);
    }
    return names;
}

class ScriptExtractor
{
public:
    ScriptExtractor(const MirthSyncChange &change, const FileSet &present)
        : m_change(change), m_present(present), m_storage(change.storage)
    {
        Result<PropertyTree> earlier = readXml(present.value(change.earlierPath));
        if (!earlier)
            return;
        m_storage = ScriptStorage::Inline;
        visitLeaves(*earlier, [this](PropertyTree &leaf, const QString &key, const QString &) {
            const QByteArray name = leaf.attribute(mirthSyncFileAttribute);
            m_earlierNames[key] << QString::fromUtf8(name);
            if (!name.isEmpty())
                m_storage = ScriptStorage::Files;
        });
    }

    /// Moves the scripts of `document` into files, which it returns.
    FileSet extract(PropertyTree &document)
    {
        visitLeaves(document, [this](PropertyTree &leaf, const QString &key, const QString &stem) {
            QStringList &names = m_earlierNames[key];
            if (!names.isEmpty()) {
                if (const QString name = names.takeFirst(); !name.isEmpty())
                    add(leaf, name, m_present.value(scriptPath(m_change.earlierPath, name)));
            } else if (!stem.isEmpty() && m_storage == ScriptStorage::Files) {
                add(leaf, stem + u".js"_s, {});
            }
        });
        return m_files;
    }

private:
    // `key` is the same for an element in both versions, as long as its file should keep its name.
    // `stem` is the name that mirthSync would give that file, or empty if it would write none.
    using Visitor = std::function<void(PropertyTree &, const QString &key, const QString &stem)>;

    static void visitLeaves(PropertyTree &document, const Visitor &visitor)
    {
        visitLeaves(document, {}, extractedScriptNames(document), visitor);
    }

    static void visitLeaves(PropertyTree &parent, const QString &path, const ScriptNames &names,
                            const Visitor &visitor)
    {
        QMap<QByteArray, int> counts;
        for (PropertyTree &child : parent.children) {
            const QString own = u"%1/%2%3"_s.arg(path, QString::fromUtf8(child.name),
                                                 QString::number(counts[child.name]++));
            if (!child.children.empty()) {
                visitLeaves(child, own, names, visitor);
            } else if (const auto name = names.find(&child); name != names.end()) {
                const QString stem = mirthSyncFileName(name->second);
                visitor(child, stem, stem);
            } else {
                visitor(child, own, {});
            }
        }
    }

    static QString scriptPath(const QString &xmlPath, QString name)
    {
        name.replace(u'/', u"%2F"_s).replace(u'\\', u"%5C"_s);
        return xmlPath.left(xmlPath.lastIndexOf(u'.')) + u'/' + name;
    }

    void add(PropertyTree &leaf, const QString &preferredName, const QByteArray &earlierContent)
    {
        QByteArray content = leaf.text;
        if (!checkForConflictMarkers({}, content)) // In the XML, such text is escaped.
            return;
        // An editor may have converted the line endings, which would make every line differ.
        if (earlierContent.contains("\r\n") && !content.contains('\r'))
            content.replace('\n', "\r\n");
        // mirthSync lets two scripts with one name share a file. That is right only if they agree.
        const auto isTaken = [&](const QString &name) {
            const QString path = scriptPath(m_change.path, name);
            return m_files.contains(path) ? m_files.value(path) != content : m_change.isTaken(path);
        };
        const QString name = isTaken(preferredName)
            ? unusedFileName(preferredName.left(preferredName.lastIndexOf(u'.')), u".js"_s, isTaken)
            : preferredName;
        m_files.insert(scriptPath(m_change.path, name), content);
        leaf.text.clear();
        setAttribute(leaf, mirthSyncFileAttribute, name.toUtf8());
    }

    const MirthSyncChange &m_change;
    const FileSet &m_present;
    ScriptStorage m_storage;
    QMap<QString, QStringList> m_earlierNames; // By key, in order. Empty for inline text.
    FileSet m_files;
};

} // namespace

QString mirthSyncFileName(const QString &name)
{
    constexpr qsizetype maxBytes = 240; // Leaves room for a number and a suffix.
    QString safe;
    for (const QChar character : name.simplified()) {
        if (character == u'/' || character == u'\\' || character.unicode() < u' '
            || (character == u'.' && safe.isEmpty()))
            safe += u'%'
                + QString::number(character.unicode(), 16).toUpper().rightJustified(2, u'0');
        else
            safe += character;
    }
    safe.truncate(maxBytes);
    while (safe.toUtf8().size() > maxBytes || (!safe.isEmpty() && safe.back().isHighSurrogate()))
        safe.chop(1);
    return safe.isEmpty() ? u"Unnamed"_s : safe;
}

PropertyTree withGlobalScripts(PropertyTree map, const ChannelScripts &scripts)
{
    const bool isNew = map.children.empty();
    for (const auto &[key, script] : {std::pair(QByteArray("Undeploy"), scripts.undeploy),
                                      {"Postprocessor", scripts.postprocessing},
                                      {"Deploy", scripts.deploy},
                                      {"Preprocessor", scripts.preprocessing}}) {
        bool isFound = false;
        for (PropertyTree &entry : map.children) {
            const QByteArray name = entry.value("string").trimmed();
            if (entry.children.size() == 2
                && (name == key || (name == "Shutdown" && key == "Undeploy"))) {
                entry.children[1].text = script.toUtf8();
                isFound = true;
            }
        }
        if (!isFound && (isNew || !script.isEmpty()))
            map.children.push_back(mapEntry(key, script.toUtf8()));
    }
    map.text.clear();
    return map;
}

FileSet mirthSyncFiles(const MirthSyncChange &change, const FileSet &present)
{
    // A script with a merge conflict is about to be replaced, and must not hide the rest.
    Result<PropertyTree> earlier = joinDocument(change.earlierPath, [&](const QString &path) {
        const QByteArray content = present.value(path);
        return Result<QByteArray>(checkForConflictMarkers(path, content) ? content : QByteArray());
    });
    // A file in an old format stays in that format until it is edited.
    const PropertyTree asWritten = earlier ? *earlier : PropertyTree();
    PropertyTree migrated = asWritten;
    migrateExport(migrated);
    PropertyTree document = change.edit(migrated);
    if (document == migrated)
        document = asWritten;
    FileSet files = ScriptExtractor(change, present).extract(document);
    files.insert(change.path, patchedXml(present.value(change.earlierPath), document));
    return files;
}

} // namespace millrace
