// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/xslt.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/script/host/xml_output.h"
#include "engine/script/host/xslt_values.h"
#include "engine/text/charset.h"
#include "engine/text/xml/libxml.h"

#include <QRegularExpression>
#include <QString>

#include <libexslt/exslt.h>
#include <libxslt/documents.h>
#include <libxslt/imports.h>
#include <libxslt/security.h>
#include <libxslt/transform.h>
#include <libxslt/variables.h>
#include <libxslt/xsltutils.h>

#include <memory>
#include <mutex>

namespace millrace {

namespace {

// Stops infinite recursion. Real stylesheets need far fewer operations.
constexpr unsigned long maxOperations = 200'000'000;

struct Free
{
    void operator()(xsltStylesheet *stylesheet) const { xsltFreeStylesheet(stylesheet); }
    void operator()(xsltTransformContext *context) const { xsltFreeTransformContext(context); }
    void operator()(xsltSecurityPrefs *preferences) const { xsltFreeSecurityPrefs(preferences); }
};
template<typename T>
using Owned = std::unique_ptr<T, Free>;

// Adapts each included or imported stylesheet. Also makes a document() that cannot be read an
// error, where libxslt would go on with no nodes.
void installDocumentLoader()
{
    static const xsltDocLoaderFunc load = xsltDocDefaultLoader;
    xsltSetLoaderFunc(
        [](const xmlChar *uri, xmlDict *names, int options, void *context, xsltLoadType type) {
            xmlDoc *document = load(uri, names, options, context, type);
            if (document && type == XSLT_LOAD_STYLESHEET)
                adaptStylesheet(*document);

            const bool isStylesheetItself = libxml::view(uri).isEmpty();
            if (!document && type == XSLT_LOAD_DOCUMENT && !isStylesheetItself) {
                xsltTransformError(static_cast<xsltTransformContext *>(context), nullptr, nullptr,
                                   "document() cannot read %s\n", uri);
            }
            return document;
        });
}

void initialize()
{
    static std::once_flag once;
    std::call_once(once, [] {
        libxml::initialize();
        exsltRegisterAll();
        installDocumentLoader();
        xsltSetGenericErrorFunc(nullptr, libxml::ErrorCapture::print);
    });
}

Error invalid(const QString &what, const libxml::ErrorCapture &errors)
{
    return {ErrorCode::Invalid,
            errors.text().isEmpty() ? what : u"%1: %2"_s.arg(what, errors.text())};
}

Owned<xsltSecurityPrefs> preferences(XsltFiles files)
{
    Owned<xsltSecurityPrefs> result(xsltNewSecurityPrefs());
    for (const xsltSecurityOption option : {XSLT_SECPREF_WRITE_FILE, XSLT_SECPREF_CREATE_DIRECTORY,
                                            XSLT_SECPREF_READ_NETWORK, XSLT_SECPREF_WRITE_NETWORK})
        xsltSetSecurityPrefs(result.get(), option, xsltSecurityForbid);
    if (files == XsltFiles::Refused)
        xsltSetSecurityPrefs(result.get(), XSLT_SECPREF_READ_FILE, xsltSecurityForbid);
    return result;
}

bool includesFiles(const xmlNode *element)
{
    for (const xmlNode *child = element ? element->children : nullptr; child; child = child->next) {
        if (child->type == XML_ELEMENT_NODE
            && (xmlStrEqual(child->name, BAD_CAST "include")
                || xmlStrEqual(child->name, BAD_CAST "import")))
            return true;
    }
    return false;
}

Result<Owned<xsltStylesheet>> parseStylesheet(const QByteArray &text, XsltFiles files,
                                              const libxml::ErrorCapture &errors)
{
    libxml::Ptr<xmlDoc> document = libxml::parse(text, libxml::CData::AsText);
    if (!document)
        return invalid(u"The stylesheet is not valid XML"_s, errors);
    if (files == XsltFiles::Refused && includesFiles(xmlDocGetRootElement(document.get())))
        return Error{ErrorCode::Invalid,
                     u"The stylesheet includes others, and scripts may not read files"_s};
    adaptStylesheet(*document);
    Owned<xsltStylesheet> stylesheet(xsltParseStylesheetDoc(document.get()));
    if (!stylesheet)
        return invalid(u"The document is not a stylesheet"_s, errors);
    document.release(); // NOLINT: the stylesheet owns it
    if (stylesheet->errors > 0)
        return invalid(u"The stylesheet is invalid"_s, errors);
    return stylesheet;
}

QByteArray property(const XsltRequest &request, QByteArrayView name, const QByteArray &defaultValue)
{
    for (const auto &[key, value] : request.outputProperties) {
        if (key == name)
            return value;
    }
    return defaultValue;
}

// Returns an attribute of xsl:output from the first stylesheet that has it, by import precedence.
QByteArray outputAttribute(xsltStylesheet *stylesheet, xmlChar *xsltStylesheet::*member)
{
    for (; stylesheet; stylesheet = xsltNextImport(stylesheet)) {
        if (stylesheet->*member)
            return libxml::view(stylesheet->*member).toByteArray();
    }
    return {};
}

QByteArray outputAttribute(xsltStylesheet *stylesheet, int xsltStylesheet::*member)
{
    for (; stylesheet; stylesheet = xsltNextImport(stylesheet)) {
        if (stylesheet->*member >= 0)
            return stylesheet->*member ? "yes" : "no";
    }
    return {};
}

// libxslt itself overlooks the cdata-section-elements of an imported stylesheet.
bool isCDataElement(xsltStylesheet *stylesheet, const xmlNode &element)
{
    const xmlChar *space = element.ns ? element.ns->href : nullptr;
    for (; stylesheet; stylesheet = xsltNextImport(stylesheet)) {
        if (xmlHashLookup2(stylesheet->cdataSection, element.name, space))
            return true;
    }
    return false;
}

// The JDK declares the standard name in place of one that only Java knows, such as Cp1252.
QByteArray declaredEncoding(const QByteArray &encoding)
{
    static const QRegularExpression javaName(
        uR"(^(UTF8|CP125\d|(ISO-?)?8859[-_]\d+|SJIS|EUC_(JP|KR)|KOI8_R|BIG5)$)"_s);
    const QString name = QString::fromUtf8(encoding).toUpper();
    const auto charset = name.contains(javaName) ? Charset::find(name) : std::nullopt;
    return charset ? charset->name().toUpper() : encoding;
}

// `stylesheet` may be null.
XmlLayout layoutFor(const XsltRequest &request, xsltStylesheet *stylesheet)
{
    const auto setting = [&](QByteArrayView name, auto member) {
        return property(request, name, outputAttribute(stylesheet, member));
    };
    XmlLayout layout;
    layout.indent = setting("indent", &xsltStylesheet::indent) == "yes";
    layout.declaration = setting("omit-xml-declaration", &xsltStylesheet::omitXmlDeclaration)
        != "yes";
    layout.standalone = setting("standalone", &xsltStylesheet::standalone);
    layout.publicId = setting("doctype-public", &xsltStylesheet::doctypePublic);
    layout.systemId = setting("doctype-system", &xsltStylesheet::doctypeSystem);
    layout.hasCData = std::bind_front(isCDataElement, stylesheet);

    if (const QByteArray version = setting("version", &xsltStylesheet::version); !version.isEmpty())
        layout.version = version;
    const QByteArray encoding = setting("encoding", &xsltStylesheet::encoding);
    if (!encoding.isEmpty() && Charset::find(QString::fromUtf8(encoding)))
        layout.encoding = declaredEncoding(encoding);

    // The JDK obeys an xml:space that is copied from the source, but not one in the stylesheet.
    layout.obeysXmlSpace = request.source.contains("xml:space");
    return layout;
}

// The JDK names the characters of Latin-1 and the symbols, but no other letters. Comments, scripts
// and styles cannot have references.
QByteArray withHtmlEntities(const QByteArray &utf8)
{
    static const QRegularExpression candidate(
        uR"(<!--.*?-->|<(script|style)\b.*?</\1>|[\x{a0}-\x{ff}\x{2002}-\x{2666}])"_s,
        QRegularExpression::DotMatchesEverythingOption | QRegularExpression::CaseInsensitiveOption);
    const QString html = QString::fromUtf8(utf8);
    QByteArray out;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : candidate.globalMatch(html)) {
        const char16_t code = match.capturedView().front().unicode();
        const bool isNamed = code >= 0xa0 && (code <= 0xff || code >= 0x2002);
        if (const char *name = isNamed ? libxml::htmlEntityName(code) : nullptr) {
            out += QStringView(html).sliced(copied, match.capturedStart() - copied).toUtf8();
            out += '&' + QByteArray(name) + ';';
            copied = match.capturedEnd();
        }
    }
    return out + QStringView(html).sliced(copied).toUtf8();
}

Result<QByteArray> writtenByLibxslt(xmlDoc *result, xsltStylesheet *stylesheet)
{
    xmlChar *text = nullptr;
    int length = 0;
    if (xsltSaveResultToString(&text, &length, result, stylesheet) < 0)
        return Error{ErrorCode::Invalid, u"The result cannot be written"_s};
    const QByteArray output(reinterpret_cast<const char *>(text), length);
    xmlFree(text);

    const QByteArray encoding = outputAttribute(stylesheet, &xsltStylesheet::encoding);
    const auto charset = encoding.isEmpty() ? std::nullopt
                                            : Charset::find(QString::fromUtf8(encoding));
    return charset ? charset->toUtf8(output) : output;
}

xmlNode *htmlChild(xmlNode *parent, const char *name)
{
    xmlNode *child = xmlFirstElementChild(parent);
    while (child && xmlStrcasecmp(child->name, BAD_CAST name) != 0)
        child = xmlNextElementSibling(child);
    return child;
}

// Starts the head with the JDK's META. libxml2 writes the encoding into the first such element,
// which must not be the stylesheet's own.
void addContentType(xmlDoc *page)
{
    auto *top = reinterpret_cast<xmlNode *>(page);
    xmlNode *html = htmlChild(top, "html");
    xmlNode *head = htmlChild(html ? html : top, "head");
    if (!head)
        return;

    xmlNode *meta = xmlNewDocNode(page, nullptr, BAD_CAST "META", nullptr);
    xmlSetProp(meta, BAD_CAST "http-equiv", BAD_CAST "Content-Type");
    xmlSetProp(meta, BAD_CAST "content", BAD_CAST "text/html");
    if (head->children)
        xmlAddPrevSibling(head->children, meta);
    else
        xmlAddChild(head, meta);
}

Result<QByteArray> writtenAsHtml(xmlDoc *result, xsltStylesheet *stylesheet,
                                 const XmlLayout &layout)
{
    // libxslt derives a document type from the version, and the JDK does not.
    if (xmlDtd *type = xmlGetIntSubset(result)) {
        xmlUnlinkNode(reinterpret_cast<xmlNode *>(type));
        xmlFreeDtd(type);
    }
    addContentType(result);
    ASSIGN_OR_RETURN(QByteArray html, writtenByLibxslt(result, stylesheet));

    if (outputAttribute(stylesheet, &xsltStylesheet::indent) == "no" && html.endsWith('\n'))
        html.chop(1);
    if (!layout.publicId.isEmpty() || !layout.systemId.isEmpty())
        html.prepend(doctypeLine("html", layout));
    return withHtmlEntities(html);
}

// Serializes the result with the stylesheet's output method.
Result<QByteArray> written(const XsltRequest &request, xmlDoc *result, xsltStylesheet *stylesheet)
{
    const QByteArray method = outputAttribute(stylesheet, &xsltStylesheet::method);
    if (method == "text")
        return writtenByLibxslt(result, stylesheet);
    if (result->type == XML_HTML_DOCUMENT_NODE)
        return writtenAsHtml(result, stylesheet, layoutFor(request, stylesheet));
    return writeXmlTree(result, layoutFor(request, stylesheet));
}

// Passes on the properties that libxslt's serializer needs.
void overrideOutput(const XsltRequest &request, xsltStylesheet &stylesheet)
{
    for (const auto &[name, value] : request.outputProperties) {
        if (name == "method")
            xmlFree(std::exchange(stylesheet.method, xmlStrdup(libxml::chars(value))));
        else if (name == "encoding")
            xmlFree(std::exchange(stylesheet.encoding, xmlStrdup(libxml::chars(value))));
        else if (name == "indent")
            stylesheet.indent = value == "yes";
    }

    const QByteArray encoding = declaredEncoding(
        outputAttribute(&stylesheet, &xsltStylesheet::encoding));
    if (!encoding.isEmpty())
        xmlFree(std::exchange(stylesheet.encoding, xmlStrdup(libxml::chars(encoding))));
}

Result<QByteArray> applyStylesheet(const XsltRequest &request, xmlDoc *source,
                                   const libxml::ErrorCapture &errors)
{
    Result<Owned<xsltStylesheet>> parsed = parseStylesheet(*request.stylesheet, request.files,
                                                           errors);
    if (!parsed)
        return parsed.error();

    const Owned<xsltStylesheet> stylesheet = std::move(parsed).value();
    overrideOutput(request, *stylesheet);
    const Owned<xsltTransformContext> context(xsltNewTransformContext(stylesheet.get(), source));
    const Owned<xsltSecurityPrefs> security = preferences(request.files);
    if (!context || !security || xsltSetCtxtSecurityPrefs(security.get(), context.get()) != 0)
        return Error{ErrorCode::Io, u"There is no memory for a transformation"_s};

    context->opLimit = maxOperations;
    registerValueFunctions(*context->xpathCtxt);
    for (const auto &[name, value] : request.parameters) {
        if (name.contains('\0') || value.contains('\0'))
            return Error{ErrorCode::Invalid, u"A stylesheet parameter contains a NUL character"_s};
        xsltQuoteOneUserParam(context.get(), BAD_CAST name.constData(), BAD_CAST value.constData());
    }

    const libxml::BudgetWatch watch([&context] {
        context->opLimit = context->opCount = 1;
        libxml::interrupt(*context->xpathCtxt);
    });

    const libxml::Ptr<xmlDoc> result(xsltApplyStylesheetUser(stylesheet.get(), source, nullptr,
                                                             nullptr, nullptr, context.get()));
    Budget::check();
    if (!result || context->state != XSLT_STATE_OK)
        return invalid(u"The transformation failed"_s, errors);
    return written(request, result.get(), stylesheet.get());
}

} // namespace

Result<QByteArray> transformXml(const XsltRequest &request)
{
    initialize();
    const libxml::ErrorCapture errors;
    const libxml::Ptr<xmlDoc> source = libxml::parse(request.source, libxml::CData::AsText);
    if (!source)
        return invalid(u"The source is not valid XML"_s, errors);
    if (request.stylesheet)
        return applyStylesheet(request, source.get(), errors);
    if (property(request, "method", "xml") == "xml")
        return writeXmlTree(source.get(), layoutFor(request, nullptr));

    XsltRequest copying = request;
    copying.stylesheet = "<transform version='1.0' xmlns='http://www.w3.org/1999/XSL/Transform'>"
                         "<template match='/'><copy-of select='.'/></template></transform>";
    return applyStylesheet(copying, source.get(), errors);
}

Result<void> checkStylesheet(const QByteArray &stylesheet, XsltFiles files)
{
    initialize();
    const libxml::ErrorCapture errors;
    const Result<Owned<xsltStylesheet>> parsed = parseStylesheet(stylesheet, files, errors);
    return parsed ? Result<void>() : Result<void>(parsed.error());
}

} // namespace millrace
