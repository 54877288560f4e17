// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/xslt.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/script/host/xml_output.h"
#include "engine/script/host/xslt_values.h"
#include "engine/text/charset.h"
#include "engine/xml/libxml.h"

#include <QRegularExpression>
#include <QString>

#include <libexslt/exslt.h>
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

void initialize()
{
    static std::once_flag once;
    std::call_once(once, [] {
        libxml::initialize();
        exsltRegisterAll();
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

XmlLayout layoutFor(const XsltRequest &request, const xsltStylesheet *stylesheet)
{
    const auto word = [](int flag, const char *otherwise) {
        return QByteArray(flag < 0 ? otherwise : flag ? "yes" : "no");
    };
    XmlLayout layout;
    layout.indent = property(request, "indent", word(stylesheet ? stylesheet->indent : -1, "no"))
        == "yes";
    layout.declaration = property(request, "omit-xml-declaration",
                                  word(stylesheet ? stylesheet->omitXmlDeclaration : -1, "no"))
        != "yes";
    layout.standalone = property(request, "standalone",
                                 stylesheet && stylesheet->standalone >= 0
                                     ? word(stylesheet->standalone, "no")
                                     : QByteArray());
    layout.encoding = property(
        request, "encoding",
        stylesheet && stylesheet->encoding
            ? QByteArray(reinterpret_cast<const char *>(stylesheet->encoding))
            : "UTF-8");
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

// Serializes the result with the stylesheet's output method.
Result<QByteArray> written(const XsltRequest &request, xmlDoc *result, xsltStylesheet *stylesheet)
{
    const xmlChar *own = nullptr;
    XSLT_GET_IMPORT_PTR(own, stylesheet, method)
    QByteArray method = property(
        request, "method", own ? QByteArray(reinterpret_cast<const char *>(own)) : QByteArray());
    if (method.isEmpty())
        method = result->type == XML_HTML_DOCUMENT_NODE ? "html" : "xml";
    if (method == "xml")
        return writeXmlTree(result, layoutFor(request, stylesheet));
    xmlChar *text = nullptr;
    int length = 0;
    if (xsltSaveResultToString(&text, &length, result, stylesheet) < 0)
        return Error{ErrorCode::Invalid, u"The result cannot be written"_s};
    QByteArray output(reinterpret_cast<const char *>(text), length);
    xmlFree(text);
    const xmlChar *encoding = nullptr;
    XSLT_GET_IMPORT_PTR(encoding, stylesheet, encoding)
    if (const auto charset = encoding ? Charset::find(QString::fromUtf8(libxml::view(encoding)))
                                      : std::nullopt)
        output = charset->toUtf8(output);
    return method == "html" ? withHtmlEntities(output) : output;
}

Result<QByteArray> applyStylesheet(const XsltRequest &request, xmlDoc *source,
                                   const libxml::ErrorCapture &errors)
{
    Result<Owned<xsltStylesheet>> parsed = parseStylesheet(*request.stylesheet, request.files,
                                                           errors);
    if (!parsed)
        return parsed.error();
    const Owned<xsltStylesheet> stylesheet = std::move(parsed).value();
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
    return writeXmlTree(source.get(), layoutFor(request, nullptr));
}

Result<void> checkStylesheet(const QByteArray &stylesheet, XsltFiles files)
{
    initialize();
    const libxml::ErrorCapture errors;
    const Result<Owned<xsltStylesheet>> parsed = parseStylesheet(stylesheet, files, errors);
    return parsed ? Result<void>() : Result<void>(parsed.error());
}

} // namespace millrace
