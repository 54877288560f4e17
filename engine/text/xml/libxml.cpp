// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/libxml.h"

#include "engine/base/budget.h"
#include "engine/base/regular_file.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <QDir>
#include <QUrl>

#include <libxml/HTMLparser.h>
#include <libxml/SAX2.h>
#include <libxml/globals.h>
#include <libxml/parserInternals.h>

#include <climits>
#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <malloc.h>
#include <mutex>
#include <utility>

namespace millrace::libxml {

namespace {

constexpr size_t maxEntries = 1000;
constexpr qsizetype maxTextBytes = 2000;

// libxml2 stores the error handler and its context per thread.
ErrorCapture *currentCapture()
{
    return static_cast<ErrorCapture *>(xmlStructuredErrorContext);
}

thread_local const FileFilter::Test *currentFileTest = nullptr;
thread_local const FileSupply::Files *currentFiles = nullptr;

xmlParserInput *loadFromMemory(const QByteArray &content, const char *url, xmlParserCtxt *context)
{
    xmlParserInputBuffer *buffer = xmlParserInputBufferCreateMem(
        content.constData(), int(content.size()), XML_CHAR_ENCODING_NONE);
    xmlParserInput *input = xmlNewIOInputStream(context, buffer, XML_CHAR_ENCODING_NONE);
    if (input) // The base of the references in it.
        input->filename = xmlMemStrdup(url);
    return input;
}

xmlParserInput *loadFilteredFile(const char *url, const char *id, xmlParserCtxt *context)
{
    const QUrl location(QString::fromUtf8(url));
    const QByteArray path = QDir::current().absoluteFilePath(location.path()).toUtf8();
    if (currentFiles && location.isRelative() && currentFiles->contains(location.path()))
        return loadFromMemory(*currentFiles->find(location.path()), url, context);
    if ((location.isRelative() || location.isLocalFile())
        && !refuseSpecialFile(QString::fromUtf8(path))) {
        ErrorCapture::print(nullptr, "%s is not a regular file\n", path.constData());
        return nullptr;
    }
    if (!currentFileTest || !*currentFileTest)
        return xmlNoNetExternalEntityLoader(url, id, context);
    // Open exactly the path that was tested. The default loader also consults catalogs, which a
    // document can supply, and libxml2 retries a name with its percent signs decoded.
    if (!(location.isRelative() || location.isLocalFile()) || !path.startsWith('/')
        || path.contains('%') || !(*currentFileTest)(path)) {
        ErrorCapture::print(nullptr, "access to %s is denied\n", path.constData());
        return nullptr;
    }
    return xmlNewInputFromFile(context, path.constData());
}

// An external entity stays undeclared, so a reference to it is an error and nothing is loaded.
void declareInternalEntity(void *context, const xmlChar *name, int type, const xmlChar *publicId,
                           const xmlChar *systemId, xmlChar *content)
{
    if (type == XML_INTERNAL_GENERAL_ENTITY || type == XML_INTERNAL_PARAMETER_ENTITY)
        xmlSAX2EntityDecl(context, name, type, publicId, systemId, content);
}

thread_local BudgetWatch *currentWatch = nullptr;

// These are compatible with malloc() and free(), so blocks may predate their installation.
void *watchedRealloc(void *memory, size_t size)
{
    const auto before = qint64(malloc_usable_size(memory));
    void *resized = std::realloc(memory, size);
    if (resized)
        BudgetWatch::record(qint64(malloc_usable_size(resized)) - before);
    else if (size > 0 && Budget::current())
        Budget::current()->failAllocation();
    return resized;
}

void *watchedMalloc(size_t size)
{
    return watchedRealloc(nullptr, size);
}

void watchedFree(void *memory)
{
    BudgetWatch::record(-qint64(malloc_usable_size(memory)));
    std::free(memory);
}

// A SAX callback is the only place where the parser can be stopped safely.
template<auto handler, typename... Arguments>
void unlessOverBudget(void *context, Arguments... arguments)
{
    if (Budget *budget = Budget::current(); budget && budget->error())
        xmlStopParser(static_cast<xmlParserCtxt *>(context));
    else
        handler(context, arguments...);
}

// libxml2 rescans a text node for each entity that it appends to it. The parser's `_private` points
// to the number of bytes that it may still scan.
xmlEntity *findEntity(void *context, const xmlChar *name)
{
    auto *parser = static_cast<xmlParserCtxt *>(context);
    auto *scanBytesLeft = static_cast<qint64 *>(parser->_private);
    const xmlNode *last = parser->node ? parser->node->last : nullptr;
    if (scanBytesLeft && last && last->type == XML_TEXT_NODE
        && (*scanBytesLeft -= view(last->content).size()) < 0)
        ErrorCapture::report(xmlSAX2GetLineNumber(context), "too many entity references");
    else if (const Budget *budget = Budget::current(); !budget || !budget->error())
        return xmlSAX2GetEntity(context, name);
    parser->wellFormed = 0;
    xmlStopParser(parser);
    return nullptr;
}

// libxml2 needs quadratic time for the attributes of a tag, even after a syntax error.
bool checkAttributeCounts(QByteArrayView text)
{
    using Token = XmlTokenizer::Token;
    constexpr auto limit = qsizetype(XmlTokenizer::maxAttributes);
    XmlTokenizer tokens(text);
    for (Token token = tokens.next(); token != Token::EndOfInput; token = tokens.next()) {
        if ((token == Token::Error || token == Token::Doctype)
            && text.first(tokens.end()).sliced(tokens.begin()).count('=') > limit) {
            ErrorCapture::report(int(text.first(tokens.begin()).count('\n')) + 1,
                                 "more than " + QByteArray::number(limit) + " attributes");
            return false;
        }
    }
    return true;
}

} // namespace

void initialize()
{
    static std::once_flag once;
    std::call_once(once, [] {
        xmlMemSetup(watchedFree, watchedMalloc, watchedRealloc, xmlMemStrdup);
        xmlInitParser();
        // Schema and stylesheet imports create their own parsers, without XML_PARSE_NONET.
        xmlSetExternalEntityLoader(loadFilteredFile);
    });
}

FileFilter::FileFilter(Test allows)
    : m_allows(std::move(allows)), m_outer(std::exchange(currentFileTest, &m_allows))
{}

FileFilter::~FileFilter()
{
    currentFileTest = m_outer;
}

FileSupply::FileSupply(const Files &files) : m_outer(std::exchange(currentFiles, &files)) {}

FileSupply::~FileSupply()
{
    currentFiles = m_outer;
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

void ErrorCapture::report(int line, QByteArray message)
{
    xmlError error = {};
    error.line = line;
    error.message = message.data();
    if (ErrorCapture *capture = currentCapture())
        capture->add(error);
}

BudgetWatch::BudgetWatch(std::function<void()> interrupt)
    : m_interrupt(std::move(interrupt)), m_outer(std::exchange(currentWatch, this))
{}

BudgetWatch::BudgetWatch(xmlXPathContext &context) : BudgetWatch([&context] { interrupt(context); })
{}

BudgetWatch::~BudgetWatch()
{
    currentWatch = m_outer;
}

void BudgetWatch::record(qint64 bytes)
{
    constexpr unsigned allocationsPerCheck = 32;
    BudgetWatch *watch = currentWatch;
    Budget *budget = Budget::current();
    if (!watch || !budget)
        return;
    if (budget->tryCharge(bytes) && ++watch->m_allocations % allocationsPerCheck == 0)
        budget->mayContinue();
    if (budget->error() && watch->m_interrupt)
        watch->m_interrupt();
}

void interrupt(xmlXPathContext &context)
{
    context.opLimit = context.opCount = 1;
}

Ptr<xmlDoc> parse(const QByteArray &text, CData cdata, const QByteArray &path)
{
    initialize();
    const Ptr<xmlParserCtxt> context(xmlNewParserCtxt());
    if (!context || text.size() > INT_MAX || !checkAttributeCounts(text))
        return nullptr;

    qint64 scanBytesLeft = (64 << 20) + Budget::inputFactor * text.size();
    context->_private = &scanBytesLeft;
    context->sax->getEntity = findEntity;
    context->sax->entityDecl = declareInternalEntity;
    context->sax->startElementNs = unlessOverBudget<xmlSAX2StartElementNs>;
    context->sax->comment = unlessOverBudget<xmlSAX2Comment>;
    context->sax->processingInstruction = unlessOverBudget<xmlSAX2ProcessingInstruction>;
    int options = XML_PARSE_NONET | XML_PARSE_NOENT | XML_PARSE_NOWARNING | XML_PARSE_IGNORE_ENC;
    if (cdata == CData::AsText)
        options |= XML_PARSE_NOCDATA;
    const BudgetWatch watch;
    Ptr<xmlDoc> document(xmlCtxtReadMemory(context.get(), text.constData(), int(text.size()),
                                           path.isEmpty() ? nullptr : path.constData(), "UTF-8",
                                           options));
    Budget::check();
    if (scanBytesLeft < 0)
        return nullptr;
    return document;
}

QByteArray qualifiedName(const xmlNs *ns, const xmlChar *name)
{
    QByteArray result;
    if (ns && ns->prefix)
        result.append(view(ns->prefix)).append(':');
    return result.append(view(name));
}

const char *htmlEntityName(char16_t character)
{
    const htmlEntityDesc *entity = htmlEntityValueLookup(character);
    return entity ? entity->name : nullptr;
}

} // namespace millrace::libxml
