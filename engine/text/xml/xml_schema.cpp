// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_schema.h"

#include "engine/base/literals.h"
#include "engine/text/xml/libxml.h"
#include "engine/text/xml/schema_bundle.h"

#include <QUrl>

namespace millrace {

namespace {

bool allowsNoSchemaFile(const QByteArray &)
{
    return false;
}

Error firstSchemaError(const libxml::ErrorCapture &errors)
{
    if (errors.entries().empty())
        return {ErrorCode::Invalid, u"line 1: this is not an XML document"_s};
    const libxml::ErrorCapture::Entry &first = errors.entries().front();
    return {ErrorCode::Invalid,
            u"line %1: %2"_s.arg(std::max(first.line, 1)).arg(QString::fromUtf8(first.message))};
}

// xmlGetNodePath() would write "*" for each element of a default namespace.
QByteArray schemaErrorPath(const xmlNode *node)
{
    QByteArray path;
    for (; node; node = node->parent) {
        if (node->type != XML_ELEMENT_NODE)
            continue;
        int position = 1;
        for (const xmlNode *other = node->prev; other; other = other->prev)
            position += other->type == XML_ELEMENT_NODE && xmlStrEqual(other->name, node->name);
        path.prepend('/' + libxml::qualifiedName(node->ns, node->name)
                     + (position > 1 ? '[' + QByteArray::number(position) + ']' : QByteArray()));
    }
    return path;
}

} // namespace

struct XmlSchema::Data
{
    libxml::Ptr<xmlDoc> source; // The schema points into it.
    libxml::Ptr<xmlSchema> schema;
};

Result<XmlSchema> XmlSchema::compile(const QByteArray &xsd)
{
    const libxml::ErrorCapture errors;
    const libxml::FileFilter noFiles(allowsNoSchemaFile);
    auto data = std::make_shared<Data>();
    data->source = libxml::parse(xsd, libxml::CData::AsText);
    if (!data->source)
        return firstSchemaError(errors);
    const SchemaFiles bundle = unbundleSchemaFiles(xsd);
    const libxml::FileSupply supply(bundle.files);
    // With its path, libxml2 recognizes the schema if one of the files includes it in turn.
    const libxml::Ptr<xmlSchemaParserCtxt> parser(
        bundle.mainPath.isEmpty()
            ? xmlSchemaNewDocParserCtxt(data->source.get())
            : xmlSchemaNewParserCtxt(QUrl::toPercentEncoding(bundle.mainPath, "/").constData()));
    data->schema.reset(xmlSchemaParse(parser.get()));
    if (!data->schema)
        return firstSchemaError(errors);
    XmlSchema compiled;
    compiled.d = std::move(data);
    return compiled;
}

Result<void> XmlSchema::validate(const QByteArray &document) const
{
    const libxml::ErrorCapture errors;
    const libxml::FileFilter noFiles(allowsNoSchemaFile);
    const libxml::Ptr<xmlDoc> tree = libxml::parse(document, libxml::CData::AsText);
    if (!tree || !errors.entries().empty()) // An undeclared prefix still yields a tree.
        return firstSchemaError(errors);
    if (!d)
        return {};

    // The parameter is `auto` because it became const in libxml2 2.12.
    const xmlStructuredErrorFunc keepFirst = [](void *target, auto error) {
        QString &text = *static_cast<QString *>(target);
        if (!text.isEmpty() || error->level < XML_ERR_ERROR)
            return;
        text = u"%1 (line %2): %3"_s.arg(
            QString::fromUtf8(schemaErrorPath(static_cast<const xmlNode *>(error->node))),
            QString::number(error->line), QString::fromUtf8(error->message).trimmed().left(1000));
    };

    QString problem;
    const libxml::Ptr<xmlSchemaValidCtxt> context(xmlSchemaNewValidCtxt(d->schema.get()));
    xmlSchemaSetValidStructuredErrors(context.get(), keepFirst, &problem);
    if (xmlSchemaValidateDoc(context.get(), tree.get()) == 0)
        return {};
    return Error{ErrorCode::Invalid, problem.isEmpty() ? u"it could not be validated"_s : problem};
}

} // namespace millrace
