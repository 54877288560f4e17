// SPDX-License-Identifier: GPL-3.0-or-later
// Parsing, XPath, schema validation and XSLT for xml.js and dom.js. Input size is bounded by the
// script's memory limit. External entities and network access are disabled.
#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/script/host/native_arguments.h"
#include "engine/script/host/xslt.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/xml/libxml.h"

#include <QHash>

#include <algorithm>
#include <cctype>
#include <cstring>
#include <vector>

namespace millrace {

namespace {

constexpr unsigned long maxXPathSteps = 50'000'000; // Evaluation is aborted beyond this.
constexpr size_t treeFactor = 8; // Estimated tree size per byte of XML.

// Throws org.xml.sax.SAXParseException for the first error.
JSValue throwParseError(JSContext *context, const libxml::ErrorCapture &errors)
{
    const auto first = errors.entries().empty()
        ? libxml::ErrorCapture::Entry{.message = "The text is not valid XML"}
        : errors.entries().front();
    return throwJava(context, "org.xml.sax.SAXParseException",
                     u"lineNumber: %1; %2"_s.arg(first.line).arg(QString::fromUtf8(first.message)));
}

// Reads an XML argument. Fails if its tree would not fit in the script's remaining memory.
std::optional<QByteArray> xmlArgument(JSContext *context, const NativeArguments &arguments,
                                      int index)
{
    std::optional<QByteArray> text = arguments.utf8(index);
    if (text
        && (size_t(text->size()) * treeFactor > Host::of(context).environment().memoryLeft()
            || text->size() > INT_MAX)) {
        throwJava(context, "java.lang.OutOfMemoryError", u"Java heap space"_s);
        return std::nullopt;
    }
    return text;
}

void put(JSContext *context, JSValueConst array, uint32_t index, JSValue value)
{
    JS_DefinePropertyValueUint32(context, array, index, value, JS_PROP_C_W_E);
}

JSValue uriOf(JSContext *context, const xmlNs *ns)
{
    return ns && ns->href && *ns->href ? js::newUtf8(context, libxml::view(ns->href)) : JS_NULL;
}

JSValue attributesOf(JSContext *context, const xmlNode *element)
{
    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    const auto add = [&](const QByteArray &name, QByteArrayView value, JSValue uri) {
        const JSValue attribute = JS_NewArray(context);
        put(context, attribute, 0, js::newUtf8(context, name));
        put(context, attribute, 1, js::newUtf8(context, value));
        put(context, attribute, 2, uri);
        put(context, array, index++, attribute);
    };
    for (const xmlNs *ns = element->nsDef; ns; ns = ns->next)
        add(ns->prefix ? "xmlns:" + libxml::view(ns->prefix).toByteArray() : QByteArray("xmlns"),
            libxml::view(ns->href), JS_NewString(context, "http://www.w3.org/2000/xmlns/"));
    for (xmlAttr *attribute = element->properties; attribute; attribute = attribute->next) {
        const libxml::Ptr<xmlChar> value(
            xmlNodeListGetString(element->doc, attribute->children, 1));
        add(libxml::qualifiedName(attribute->ns, attribute->name), libxml::view(value.get()),
            uriOf(context, attribute->ns));
    }
    return array;
}

// [type, name or text, attributes, children, namespace]; undefined for what the DOM leaves out.
JSValue treeOf(JSContext *context, const xmlNode *node)
{
    if (node->type != XML_ELEMENT_NODE && node->type != XML_TEXT_NODE
        && node->type != XML_CDATA_SECTION_NODE && node->type != XML_COMMENT_NODE
        && node->type != XML_PI_NODE)
        return JS_UNDEFINED;

    const JSValue array = JS_NewArray(context);
    put(context, array, 0,
        JS_NewInt32(context, node->type)); // libxml2 numbers them as the DOM does
    if (node->type == XML_PI_NODE) {
        put(context, array, 1, js::newUtf8(context, libxml::view(node->name)));
        put(context, array, 2, js::newUtf8(context, libxml::view(node->content)));
    } else if (node->type != XML_ELEMENT_NODE) {
        put(context, array, 1, js::newUtf8(context, libxml::view(node->content)));
    } else {
        put(context, array, 1, js::newUtf8(context, libxml::qualifiedName(node->ns, node->name)));
        put(context, array, 2, attributesOf(context, node));
        const JSValue children = JS_NewArray(context);
        uint32_t index = 0;
        for (const xmlNode *child = node->children; child;
             child = child->next) { // Recursion is bounded by libxml2's depth limit of 256.
            const JSValue tree = treeOf(context, child);
            if (!JS_IsUndefined(tree))
                put(context, children, index++, tree);
        }
        put(context, array, 3, children);
        put(context, array, 4, uriOf(context, node->ns));
    }
    return array;
}

// parseXml(text): the document's nodes.
JSValue parseXml(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto text = xmlArgument(context, NativeArguments(context, argc, argv), 0);
    if (!text)
        return JS_EXCEPTION;
    const libxml::ErrorCapture errors;
    const libxml::Ptr<xmlDoc> document = libxml::parse(*text);
    if (!document)
        return throwParseError(context, errors);
    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    for (const xmlNode *node = document->children; node; node = node->next) {
        const JSValue tree = treeOf(context, node);
        if (!JS_IsUndefined(tree))
            put(context, array, index++, tree);
    }
    return array;
}

// --- XPath ---

std::vector<xmlNode *> elementsOf(xmlDoc *document)
{
    std::vector<xmlNode *> elements;
    for (xmlNode *node = document->children; node;) {
        if (node->type == XML_ELEMENT_NODE)
            elements.push_back(node);
        if (node->type == XML_ELEMENT_NODE && node->children) {
            node = node->children;
            continue;
        }
        while (node && !node->next)
            node = node->parent && node->parent->type == XML_ELEMENT_NODE ? node->parent : nullptr;
        node = node ? node->next : nullptr;
    }
    return elements;
}

// Maps each element to its index in the document, and each other child to its index among the
// siblings that are not elements.
using NodeNumbers = QHash<const xmlNode *, qint64>;

NodeNumbers numberNodes(const std::vector<xmlNode *> &elements)
{
    NodeNumbers numbers;
    const auto numberSiblings = [&numbers](const xmlNode *node) {
        for (qint64 number = 0; node; node = node->next) {
            if (node->type != XML_ELEMENT_NODE && node->type != XML_DTD_NODE)
                numbers.insert(node, number++);
        }
    };
    numberSiblings(elements.front()->doc->children);
    for (size_t i = 0; i < elements.size(); ++i) {
        numbers.insert(elements[i], qint64(i));
        numberSiblings(elements[i]->children);
    }
    return numbers;
}

// Locates a node as ['element', number], ['attribute', number, name], ['child', number, index among
// non-element children] or ['document', -1].
JSValue nodeLocation(JSContext *context, xmlNode *node, const NodeNumbers &numbers)
{
    const xmlNode *element = node->type == XML_ELEMENT_NODE ? node : node->parent;

    const JSValue place = JS_NewArray(context);
    const char *kind = node->type == XML_ATTRIBUTE_NODE ? "attribute"
        : node->type == XML_ELEMENT_NODE                ? "element"
        : node->type == XML_DOCUMENT_NODE               ? "document"
                                                        : "child";
    put(context, place, 0, JS_NewString(context, kind));
    put(context, place, 1, JS_NewInt64(context, numbers.value(element, -1)));
    if (node->type == XML_ATTRIBUTE_NODE) {
        put(context, place, 2, js::newUtf8(context, libxml::qualifiedName(node->ns, node->name)));
    } else if (qstrcmp(kind, "child") == 0) {
        put(context, place, 2, JS_NewInt64(context, numbers.value(node)));
    }
    return place;
}

JSValue resultOf(JSContext *context, const xmlXPathObject &result,
                 const std::vector<xmlNode *> &elements)
{
    const JSValue array = JS_NewArray(context);
    switch (result.type) {
    case XPATH_BOOLEAN:
        put(context, array, 0, JS_NewString(context, "boolean"));
        put(context, array, 1, JS_NewBool(context, result.boolval));
        break;
    case XPATH_NUMBER:
        put(context, array, 0, JS_NewString(context, "number"));
        put(context, array, 1, JS_NewFloat64(context, result.floatval));
        break;
    case XPATH_NODESET: {
        const NodeNumbers numbers = numberNodes(elements);
        const JSValue nodes = JS_NewArray(context);
        uint32_t index = 0;
        for (int i = 0; result.nodesetval && i < result.nodesetval->nodeNr; ++i) {
            if (result.nodesetval->nodeTab[i]->type != XML_NAMESPACE_DECL)
                put(context, nodes, index++,
                    nodeLocation(context, result.nodesetval->nodeTab[i], numbers));
        }
        put(context, array, 0, JS_NewString(context, "nodes"));
        put(context, array, 1, nodes);
        break;
    }
    default:
        put(context, array, 0, JS_NewString(context, "string"));
        put(context, array, 1, js::newUtf8(context, libxml::view(result.stringval)));
    }
    return array;
}

// xpath(document, context element index or -1, expression, [prefix, namespace …]): returns
// ["nodes", node locations], ["string", text] and so on.
JSValue xpath(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto text = xmlArgument(context, arguments, 0);
    const auto number = text ? arguments.number(1) : std::nullopt;
    const auto expression = number ? arguments.cString(2) : std::nullopt;
    if (!expression)
        return JS_EXCEPTION;

    const libxml::ErrorCapture errors;
    const libxml::Ptr<xmlDoc> document = libxml::parse(*text);
    if (!document)
        return throwParseError(context, errors);

    const std::vector<xmlNode *> elements = elementsOf(document.get());
    const libxml::Ptr<xmlXPathContext> evaluation(xmlXPathNewContext(document.get()));
    evaluation->opLimit = maxXPathSteps;
    evaluation->node = *number >= 0 && size_t(*number) < elements.size()
        ? elements[size_t(*number)]
        : reinterpret_cast<xmlNode *>(document.get());
    for (uint32_t i = 0;; i += 2) {
        const js::Owned prefix(context, JS_GetPropertyUint32(context, arguments.value(3), i));
        const js::Owned uri(context, JS_GetPropertyUint32(context, arguments.value(3), i + 1));
        QByteArray prefixText, uriText;
        if (JS_IsUndefined(prefix) || JS_IsException(prefix)
            || !js::toUtf8(context, prefix, prefixText) || !js::toUtf8(context, uri, uriText))
            break;
        xmlXPathRegisterNs(evaluation.get(), libxml::chars(prefixText), libxml::chars(uriText));
    }

    const libxml::BudgetWatch watch(*evaluation);
    const libxml::Ptr<xmlXPathObject> result(
        xmlXPathEvalExpression(libxml::chars(*expression), evaluation.get()));
    Budget::check();
    if (!result)
        return throwJava(context, "javax.xml.xpath.XPathExpressionException",
                         errors.entries().empty()
                             ? u"Wrong expression: %1"_s.arg(QString::fromUtf8(*expression))
                             : QString::fromUtf8(errors.entries().front().message));
    return resultOf(context, *result, elements);
}

// --- Schemas ---

bool reads(const xmlNode *schema)
{
    for (const xmlNode *child = schema ? schema->children : nullptr; child; child = child->next) {
        if (child->type == XML_ELEMENT_NODE
            && (xmlStrEqual(child->name, BAD_CAST "include")
                || xmlStrEqual(child->name, BAD_CAST "import")
                || xmlStrEqual(child->name, BAD_CAST "redefine")))
            return true;
    }
    return false;
}

// Returns null with an exception pending on failure.
libxml::Ptr<xmlSchema> schemaFrom(JSContext *context, const NativeArguments &arguments)
{
    const auto text = xmlArgument(context, arguments, 0);
    const auto path = text && !arguments.isAbsent(1) ? arguments.cString(1)
                                                     : std::optional(QByteArray());
    if (!text || !path)
        return nullptr;

    const libxml::ErrorCapture errors;
    const libxml::Ptr<xmlDoc> document = libxml::parse(*text, libxml::CData::Keep, *path);
    if (!document) {
        throwParseError(context, errors);
        return nullptr;
    }
    if (reads(xmlDocGetRootElement(document.get()))
        && !checkAccess(context, AccessKind::Files, u"a schema that includes others"_s))
        return nullptr;

    const libxml::FileFilter filter(Host::of(context).environment().access.fileFilter());
    const libxml::Ptr<xmlSchemaParserCtxt> parser(xmlSchemaNewDocParserCtxt(document.get()));
    libxml::Ptr<xmlSchema> schema(xmlSchemaParse(parser.get()));
    if (!schema)
        throwParseError(context, errors);
    return schema;
}

// checkSchema(schema, path or null)
JSValue checkSchema(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    return schemaFrom(context, NativeArguments(context, argc, argv)) ? JS_UNDEFINED : JS_EXCEPTION;
}

// Blanks out the XML declaration, preserving line numbers. Stream validation would otherwise decode
// the UTF-8 text with the declared encoding.
QByteArray withoutDeclaration(QByteArray text)
{
    const qsizetype start = byteOrderMarkSize(text);
    const qsizetype end = text.indexOf("?>", start);
    if (end < 0 || !text.sliced(start).startsWith("<?xml") || !std::isspace(uchar(text[start + 5])))
        return text;
    for (qsizetype i = 0; i < end + 2; ++i) {
        if (text[i] != '\n')
            text[i] = ' ';
    }
    return text;
}

// Feeds the validator in chunks, which is the only opportunity to check for a stop.
struct TextInPieces
{
    const QByteArray &text;
    const Host &host;
    qsizetype at = 0;
    bool isStopped = false;
};

int readPiece(void *source, char *buffer, int size)
{
    auto *pieces = static_cast<TextInPieces *>(source);
    pieces->isStopped |= pieces->host.shouldStop();
    if (pieces->isStopped)
        return -1;
    const qsizetype length = std::min<qsizetype>(size, pieces->text.size() - pieces->at);
    std::memcpy(buffer, pieces->text.constData() + pieces->at, size_t(length));
    pieces->at += length;
    return int(length);
}

// validateXml(schema, path or null, document): a list of [line, message, isMalformed].
JSValue validateXml(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const libxml::Ptr<xmlSchema> schema = schemaFrom(context, arguments);
    const auto text = schema ? xmlArgument(context, arguments, 2) : std::nullopt;
    if (!text)
        return JS_EXCEPTION;

    const libxml::ErrorCapture errors;
    const libxml::Ptr<xmlDoc> document = libxml::parse(*text);
    if (document) {
        const libxml::FileFilter filter(Host::of(context).environment().access.fileFilter());
        const libxml::Ptr<xmlSchemaValidCtxt> validation(xmlSchemaNewValidCtxt(schema.get()));
        const QByteArray bare = withoutDeclaration(*text);
        TextInPieces pieces{bare, Host::of(context)};
        // With a DTD, validate the tree, in which entities are expanded.
        const int result = document->intSubset
            ? xmlSchemaValidateDoc(validation.get(), document.get())
            : xmlSchemaValidateStream(
                  validation.get(),
                  // libxml2 takes ownership of the input buffer.
                  xmlParserInputBufferCreateIO(readPiece, nullptr, &pieces, XML_CHAR_ENCODING_NONE),
                  XML_CHAR_ENCODING_UTF8, nullptr, nullptr);
        if (pieces.isStopped)
            // QuickJS ends the script at its next interrupt check.
            return JS_ThrowInternalError(context, "interrupted");
        // A failure without error entries must not be mistaken for a valid document.
        if (result < 0 || (result > 0 && errors.entries().empty()))
            return throwJava(context, "org.xml.sax.SAXException",
                             u"The document could not be validated (libxml2: %1)"_s.arg(result));
    }

    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    for (const libxml::ErrorCapture::Entry &problem : errors.entries()) {
        const JSValue entry = JS_NewArray(context);
        put(context, entry, 0, JS_NewInt32(context, problem.line));
        put(context, entry, 1, js::newUtf8(context, problem.message));
        put(context, entry, 2, JS_NewBool(context, document == nullptr));
        put(context, array, index++, entry);
    }
    return array;
}

// --- Transformations ---

XsltFiles filesAllowed(JSContext *context)
{
    return Host::of(context).environment().access.allows(AccessKind::Files) ? XsltFiles::Readable
                                                                            : XsltFiles::Refused;
}

// [name, value, name, value …]. False with an exception pending.
bool pairsFrom(JSContext *context, JSValueConst array,
               std::vector<std::pair<QByteArray, QByteArray>> &pairs)
{
    for (uint32_t i = 0;; i += 2) {
        const js::Owned name(context, JS_GetPropertyUint32(context, array, i));
        const js::Owned value(context, JS_GetPropertyUint32(context, array, i + 1));
        if (JS_IsUndefined(name))
            return true;
        auto &[first, second] = pairs.emplace_back();
        if (!js::toUtf8(context, name, first) || !js::toUtf8(context, value, second))
            return false;
    }
}

// checkStylesheet(text)
JSValue checkStylesheetText(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto text = xmlArgument(context, NativeArguments(context, argc, argv), 0);
    if (!text)
        return JS_EXCEPTION;
    const libxml::FileFilter filter(Host::of(context).environment().access.fileFilter());
    const Result<void> result = checkStylesheet(*text, filesAllowed(context));
    return result ? JS_UNDEFINED
                  : throwJava(context, "javax.xml.transform.TransformerConfigurationException",
                              result.error().message);
}

// transformXml(source, stylesheet or null, [parameter, value …], [output property, value …])
JSValue transform(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    XsltRequest request;
    request.files = filesAllowed(context);
    const auto source = xmlArgument(context, arguments, 0);
    if (!source)
        return JS_EXCEPTION;

    request.source = *source;
    if (!arguments.isAbsent(1)) {
        request.stylesheet = xmlArgument(context, arguments, 1);
        if (!request.stylesheet)
            return JS_EXCEPTION;
    }

    if (!pairsFrom(context, arguments.value(2), request.parameters)
        || !pairsFrom(context, arguments.value(3), request.outputProperties))
        return JS_EXCEPTION;

    const libxml::FileFilter filter(Host::of(context).environment().access.fileFilter());
    const Result<QByteArray> result = transformXml(request);
    return result
        ? js::newUtf8(context, *result)
        : throwJava(context, "javax.xml.transform.TransformerException", result.error().message);
}

} // namespace

void addXmlNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"parseXml", parseXml, 1},
                {"xpath", xpath, 4},
                {"checkSchema", checkSchema, 2},
                {"validateXml", validateXml, 3},
                {"checkStylesheet", checkStylesheetText, 1},
                {"transformXml", transform, 4}});
}

} // namespace millrace
