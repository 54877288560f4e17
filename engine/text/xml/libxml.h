// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Initialization, ownership, safe parsing and error capture for all code that uses libxml2. The
/// functions may be called from any thread, but a document must be used by one thread at a time.

#include <QByteArray>
#include <QHash>
#include <QString>

#include <libxml/parser.h>
#include <libxml/xmlschemas.h>
#include <libxml/xpath.h>
#include <libxml/xpathInternals.h>

#include <functional>
#include <memory>
#include <vector>

namespace millrace::libxml {

/// Frees an object with the matching libxml2 function.
struct Deleter
{
    void operator()(xmlChar *text) const { xmlFree(text); }
    void operator()(xmlDoc *document) const { xmlFreeDoc(document); }
    void operator()(xmlNode *node) const { xmlFreeNode(node); }
    void operator()(xmlParserCtxt *context) const { xmlFreeParserCtxt(context); }
    void operator()(xmlSchema *schema) const { xmlSchemaFree(schema); }
    void operator()(xmlSchemaParserCtxt *context) const { xmlSchemaFreeParserCtxt(context); }
    void operator()(xmlSchemaValidCtxt *context) const { xmlSchemaFreeValidCtxt(context); }
    void operator()(xmlXPathCompExpr *expression) const { xmlXPathFreeCompExpr(expression); }
    void operator()(xmlXPathContext *context) const { xmlXPathFreeContext(context); }
    void operator()(xmlXPathObject *object) const { xmlXPathFreeObject(object); }
};

/// Owns a libxml2 object. An owned node must not be linked into a tree.
template<typename T>
using Ptr = std::unique_ptr<T, Deleter>;

/// Initializes libxml2 and disables its network access, once per process. ErrorCapture and parse()
/// call it; call it yourself before using the library in another way.
void initialize();

/// Collects the errors that libxml2 reports on the current thread during the object's lifetime,
/// instead of letting it print them. Warnings are ignored. If captures are nested, the innermost
/// receives the errors.
class ErrorCapture
{
public:
    struct Entry
    {
        int code = 0; ///< A value of xmlParserErrors.
        int line = 0; ///< Starts at 1, or is 0 if unknown.
        int offset = 0; ///< For an XPath syntax error, the byte offset in the expression.
        QByteArray message;
    };

    ErrorCapture();
    ~ErrorCapture();
    Q_DISABLE_COPY_MOVE(ErrorCapture)

    /// Returns the first 1000 errors.
    const std::vector<Entry> &entries() const { return m_entries; }
    /// Returns about the first 2000 bytes of all errors and print() output as one line.
    QString text() const { return QString::fromUtf8(m_text.simplified()); }

    /// An xmlGenericErrorFunc that adds to the text() of the current thread's capture, if any.
    static void print(void *, const char *format, ...);

    /// Adds an error to the current thread's capture, if any.
    static void report(int line, QByteArray message);

private:
    static void install(ErrorCapture *capture);
    void add(const xmlError &error);

    ErrorCapture *m_outer = nullptr;
    std::vector<Entry> m_entries;
    QByteArray m_text;
};

/// Charges what libxml2 and libxslt allocate on the current thread to its Budget, if it has one.
///
/// The libraries have no progress callback and do not survive every failed allocation. So their
/// allocations succeed, and `interrupt` is called from within them once the budget has run out or
/// is stopped. It may only set flags. Call Budget::check() before using the result of the work.
class BudgetWatch
{
public:
    explicit BudgetWatch(std::function<void()> interrupt = {});
    /// Interrupts the evaluations in `context`, which must outlive this object.
    explicit BudgetWatch(xmlXPathContext &context);
    ~BudgetWatch();
    Q_DISABLE_COPY_MOVE(BudgetWatch)

    /// Reports a change in allocated memory to the current thread's watch, if any.
    static void record(qint64 bytes);

private:
    const std::function<void()> m_interrupt;
    BudgetWatch *const m_outer;
    mutable unsigned m_allocations = 0;
};

/// Makes the running and all later evaluations in `context` fail.
void interrupt(xmlXPathContext &context);

/// Restricts the files that libxml2 and libxslt load on the current thread during the object's
/// lifetime: imports, includes, document(), and the entities and DTDs in those files.
class FileFilter
{
public:
    using Test = std::function<bool(const QByteArray &path)>;

    /// A null test allows all files.
    explicit FileFilter(Test allows);
    ~FileFilter();
    Q_DISABLE_COPY_MOVE(FileFilter)

private:
    const Test m_allows;
    const Test *const m_outer;
};

/// Makes libxml2 take files from memory on the current thread during the object's lifetime. Others
/// are still subject to the FileFilter.
class FileSupply
{
public:
    /// Contents, by absolute path.
    using Files = QHash<QString, QByteArray>;

    /// `files` must outlive this object.
    explicit FileSupply(const Files &files);
    ~FileSupply();
    Q_DISABLE_COPY_MOVE(FileSupply)

private:
    const Files *const m_outer;
};

/// Selects whether parse() creates CDATA nodes or merges their content into text nodes.
enum class CData { Keep, AsText };

/// Parses `text` as UTF-8, regardless of its XML declaration. Internal entities are expanded;
/// external entities and DTDs are never loaded. `path` is the base for relative references.
/// Returns null if the XML is malformed; create an ErrorCapture first to get the reason. The tree
/// is charged to the Budget.
Ptr<xmlDoc> parse(const QByteArray &text, CData cdata = CData::Keep, const QByteArray &path = {});

/// Returns a view of a libxml2 string, which may be null.
inline QByteArrayView view(const xmlChar *text)
{
    return QByteArrayView(reinterpret_cast<const char *>(text));
}

/// Returns `text` as a libxml2 string that is valid as long as `text` is.
inline const xmlChar *chars(const QByteArray &text)
{
    return reinterpret_cast<const xmlChar *>(text.constData());
}

/// Returns "prefix:name", or just the name if `ns` is null or has no prefix.
QByteArray qualifiedName(const xmlNs *ns, const xmlChar *name);

/// Returns the name that HTML 4 has for a character, such as "eacute", or null.
const char *htmlEntityName(char16_t character);

} // namespace millrace::libxml
