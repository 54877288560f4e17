// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/schema_bundle.h"

#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/text/xml/libxml.h"

#include <QDir>
#include <QRegularExpression>
#include <QUrl>

namespace millrace {

namespace {

constexpr qint64 maxSchemaBundleBytes = 32 << 20;

// Returns the paths that `xsd` refers to. They and its own `name` are relative to the same folder.
QStringList schemaReferences(const QByteArray &xsd, const QString &name)
{
    static const QByteArrayList kinds{"include", "import", "redefine"};
    const libxml::ErrorCapture errors; // They are reported when the schema is compiled.
    const libxml::Ptr<xmlDoc> document = libxml::parse(xsd);
    const xmlNode *root = document ? xmlDocGetRootElement(document.get()) : nullptr;
    QStringList paths;
    for (const xmlNode *node = root ? root->children : nullptr; node; node = node->next) {
        if (node->type != XML_ELEMENT_NODE
            || !kinds.contains(reinterpret_cast<const char *>(node->name)))
            continue;
        const libxml::Ptr<xmlChar> value(
            xmlGetProp(node, reinterpret_cast<const xmlChar *>("schemaLocation")));
        const QUrl location(
            QString::fromUtf8(reinterpret_cast<const char *>(value.get())).trimmed());
        if (value && location.isRelative() && !location.path().startsWith(u'/'))
            paths << QDir::cleanPath(name + u"/../"_s + location.path());
    }
    return paths;
}

} // namespace

Result<QByteArray> bundleSchemaFiles(const QByteArray &xsd, const QString &path)
{
    static const QRegularExpression end(uR"(\?(\\*)>)"_s);
    const QFileInfo main(path);
    QStringList names = QStringList{main.fileName()} + schemaReferences(xsd, main.fileName());
    names.removeDuplicates();
    if (names.size() == 1 || !unbundleSchemaFiles(xsd).mainPath.isEmpty())
        return xsd;

    QByteArray bundle = xsd + "\n<?schema-file " + main.fileName().toUtf8() + "?>\n";
    for (qsizetype i = 1; i < names.size(); ++i) {
        const QString name = names[i];
        Result<QByteArray> content = readRegularFile(main.dir().filePath(name),
                                                     maxSchemaBundleBytes);
        if (content && (content->isEmpty() || !content->isValidUtf8()))
            content = Error{ErrorCode::Invalid, u"it is empty or not encoded in UTF-8"_s};
        else if (content && bundle.size() + content->size() > maxSchemaBundleBytes)
            content = Error{ErrorCode::Invalid, u"the files together exceed 32 MB"_s};
        if (!content) {
            return Error{content.error().code,
                         u"The schema refers to %1: %2"_s.arg(name, content.error().message)};
        }
        names += schemaReferences(*content, name);
        names.removeDuplicates();
        bundle += "<?schema-file " + name.toUtf8() + '\n'
            + QString::fromUtf8(*content).replace(end, uR"(?\1\>)"_s).toUtf8() + "?>\n";
    }
    return bundle;
}

SchemaFiles unbundleSchemaFiles(const QByteArray &bundle)
{
    static const QRegularExpression end(uR"(\?(\\*)\\>)"_s);
    constexpr QByteArrayView start("\n<?schema-file ");
    const QString folder = u"/schema"_s.repeated(16); // Leaves room for paths that begin with "..".
    SchemaFiles found;
    for (qsizetype at = bundle.indexOf(start); at >= 0;) {
        const qsizetype close = bundle.indexOf("?>", at);
        if (close < 0)
            break;
        const QString text = QString::fromUtf8(bundle.sliced(at, close - at).sliced(start.size()));
        const QString path = QDir::cleanPath(folder + u'/' + text.section(u'\n', 0, 0).trimmed());
        const QByteArray content = text.section(u'\n', 1).replace(end, uR"(?\1>)"_s).toUtf8();
        if (content.isEmpty())
            found.mainPath = path;
        found.files.insert(path, content.isEmpty() ? bundle : content);
        at = bundle.indexOf(start, close);
    }
    return found;
}

} // namespace millrace
