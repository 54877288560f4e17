// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/built_in_channels.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/workspace_xml.h"

#include <QFile>

// A static library must initialize its resources explicitly, outside any namespace.
static void initChannelFiles()
{
    Q_INIT_RESOURCE(channels);
}

namespace millrace::authoring {

QByteArray builtInFile(const QString &resource)
{
    [[maybe_unused]] static const bool isInitialized = (initChannelFiles(), true);
    QFile file(resource);
    const bool exists = file.open(QIODevice::ReadOnly);
    MILLRACE_CHECK(exists);
    return file.readAll();
}

void replaceMetaDataColumns(PropertyTree &document, const std::vector<MetaDataColumn> &columns)
{
    document.set("properties/metaDataColumns", {});
    std::vector<PropertyTree> &list = document.find("properties/metaDataColumns")->children;
    list.clear();
    for (const MetaDataColumn &column : columns)
        list.push_back(writeMetaDataColumn(column));
}

QByteArray withOutputFolder(QByteArray example, const QString &folder)
{
    QString literal = folder;
    literal.replace(u'\\', uR"(\\)"_s).replace(u'\'', uR"(\')"_s);
    example.replace("your home folder", folder.toHtmlEscaped().toUtf8());
    example.replace("java.lang.System.getProperty('user.home')",
                    u"'%1'"_s.arg(literal.toHtmlEscaped()).toUtf8());
    return example;
}

publisher::DocumentType exampleDocumentType()
{
    return {u"Admission"_s, publisher::Format::Xml, builtInFile(u":/examples/admission.xsd"_s)};
}

} // namespace millrace::authoring
