// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/xml/libxml.h"

#include <libxml/SAX2.h>
#include <libxml/globals.h>

#include <climits>
#include <cstdarg>
#include <cstdio>
#include <mutex>

namespace millrace::libxml {

namespace {

constexpr size_t maxEntries = 1000;
constexpr qsizetype maxTextBytes = 2000;

// libxml2 stores the error handler and its context per thread.
ErrorCapture *currentCapture()
{
    return static_cast<ErrorCapture *>(xmlStructuredErrorContext);
}

// An external entity stays undeclared, so a reference to it is an error and nothing is loaded.
void declareInternalEntity(void *context, const xmlChar *name, int type, const xmlChar *publicId,
                           const xmlChar *systemId, xmlChar *content)
{
    if (type == XML_INTERNAL_GENERAL_ENTITY || type == XML_INTERNAL_PARAMETER_ENTITY)
        xmlSAX2EntityDecl(context, name, type, publicId, systemId, content);
}

} // namespace

void initialize()
{
    static std::once_flag once;
    std::call_once(once, [] {
        xmlInitParser();
        // Schema and stylesheet imports create their own parsers, without XML_PARSE_NONET.
        xmlSetExternalEntityLoader(xmlNoNetExternalEntityLoader);
    });
}

ErrorCapture::ErrorCapture()
{
    initialize();
    m_outer = currentCapture();
    install(this);
}

ErrorCapture::~ErrorCapture()
{
    install(m_outer);
}

void ErrorCapture::install(ErrorCapture *capture)
{
    // The parameter is `auto` because it became const in libxml2 2.12.
    const xmlStructuredErrorFunc handler = [](void *, auto error) {
        if (error && error->message && error->level >= XML_ERR_ERROR)
            currentCapture()->add(*error);
    };
    xmlSetStructuredErrorFunc(capture, capture ? handler : nullptr);
    xmlSetGenericErrorFunc(nullptr, capture ? print : nullptr);
}

void ErrorCapture::add(const xmlError &error)
{
    if (m_entries.size() < maxEntries) {
        m_entries.push_back(
            {error.code, error.line, error.int1, QByteArray(error.message).trimmed()});
    }
    if (m_text.size() <= maxTextBytes)
        m_text += "line " + QByteArray::number(error.line) + ": " + error.message;
}

void ErrorCapture::print(void *, const char *format, ...)
{
    ErrorCapture *capture = currentCapture();
    if (!capture || capture->m_text.size() > maxTextBytes)
        return;
    char buffer[500];
    va_list arguments;
    va_start(arguments, format);
    std::vsnprintf(buffer, sizeof buffer, format, arguments);
    va_end(arguments);
    capture->m_text += buffer;
}

Ptr<xmlDoc> parse(const QByteArray &text, CData cdata, const QByteArray &path)
{
    initialize();
    const Ptr<xmlParserCtxt> context(xmlNewParserCtxt());
    if (!context || text.size() > INT_MAX)
        return nullptr;
    context->sax->entityDecl = declareInternalEntity;
    int options = XML_PARSE_NONET | XML_PARSE_NOENT | XML_PARSE_NOWARNING | XML_PARSE_IGNORE_ENC;
    if (cdata == CData::AsText)
        options |= XML_PARSE_NOCDATA;
    return Ptr<xmlDoc>(xmlCtxtReadMemory(context.get(), text.constData(), int(text.size()),
                                         path.isEmpty() ? nullptr : path.constData(), "UTF-8",
                                         options));
}

QByteArray qualifiedName(const xmlNs *ns, const xmlChar *name)
{
    QByteArray result;
    if (ns && ns->prefix)
        result.append(view(ns->prefix)).append(':');
    return result.append(view(name));
}

} // namespace millrace::libxml
