// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xpath_query.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"

#include <QByteArrayList>
#include <QRegularExpression>

#include <algorithm>
#include <unordered_set>

namespace millrace {

namespace {

struct XPathProblem
{
    QString message;
    qsizetype position = 0;
};

libxml::Ptr<xmlXPathObject> evaluateXPath(const QByteArray &expression, xmlDoc &document)
{
    const libxml::Ptr<xmlXPathContext> context(q_check_ptr(xmlXPathNewContext(&document)));
    context->node = reinterpret_cast<xmlNode *>(&document);
    const libxml::BudgetWatch watch(*context);
    return libxml::Ptr<xmlXPathObject>(xmlXPathEval(libxml::chars(expression), context.get()));
}

using XPathNodes = std::unordered_set<xmlNode *>;

// Splits a union of paths into the steps of each: "//a/.. | b" gives {{"//a", "./.. "}, {" b"}}.
std::vector<QByteArrayList> splitXPath(QByteArrayView query)
{
    std::vector<QByteArrayList> paths(1, QByteArrayList(1));
    int depth = 0;
    char quote = 0;
    for (const char c : query) {
        QByteArrayList &steps = paths.back();
        if (quote) {
            quote = c == quote ? '\0' : quote;
        } else if (c == '"' || c == '\'') {
            quote = c;
        } else if (c == '(' || c == '[') {
            ++depth;
        } else if (c == ')' || c == ']') {
            --depth;
        } else if (depth == 0 && c == '|') {
            paths.push_back(QByteArrayList(1));
            continue;
        } else if (depth == 0 && c == '/' && !steps.last().endsWith('/')
                   && !steps.last().trimmed().isEmpty()) {
            steps.append(QByteArray("."));
        }
        steps.last() += c;
    }
    return paths;
}

// Errors are left to the caller's ErrorCapture.
XPathNodes takeXPathStep(const QByteArray &step, const XPathNodes &from, xmlXPathContext &context)
{
    const libxml::Ptr<xmlXPathCompExpr> compiled(
        xmlXPathCtxtCompile(&context, libxml::chars('(' + step + ')')));
    XPathNodes reached;
    for (xmlNode *node : from) {
        context.node = node;
        const libxml::Ptr<xmlXPathObject> result(xmlXPathCompiledEval(compiled.get(), &context));
        Budget::check();
        if (!result)
            break;
        if (const xmlNodeSet *nodes = result->nodesetval)
            reached.insert(nodes->nodeTab, nodes->nodeTab + nodes->nodeNr);
    }
    return reached;
}

void addInDocumentOrder(xmlNode *node, const XPathNodes &selected, xmlNodeSet *ordered)
{
    if (selected.contains(node))
        xmlXPathNodeSetAddUnique(ordered, node);
    if (node->type == XML_ELEMENT_NODE) {
        for (xmlAttr *attribute = node->properties; attribute; attribute = attribute->next)
            addInDocumentOrder(reinterpret_cast<xmlNode *>(attribute), selected, ordered);
    }
    for (xmlNode *child = node->children; child; child = child->next)
        addInDocumentOrder(child, selected, ordered);
}

// libxml2 removes duplicates from unions and from most steps by comparing all pairs of nodes, and
// cannot be interrupted meanwhile. So it is given one step from one node at a time.
libxml::Ptr<xmlXPathObject> evaluateXPathInSteps(const QByteArray &expression, xmlDoc &document)
{
    // The type of an expression does not depend on the document.
    const libxml::Ptr<xmlDoc> empty(q_check_ptr(xmlNewDoc(nullptr)));
    if (const auto probe = evaluateXPath(expression, *empty);
        !probe || probe->type != XPATH_NODESET)
        return nullptr;

    const libxml::Ptr<xmlXPathContext> context(q_check_ptr(xmlXPathNewContext(&document)));
    xmlXPathContextSetCache(context.get(), 1, -1, 0); // Reuses intermediate results' memory.
    const libxml::BudgetWatch watch(*context);
    auto *const root = reinterpret_cast<xmlNode *>(&document);
    XPathNodes selected;
    for (const QByteArrayList &steps :
         splitXPath(QByteArrayView(expression).sliced(1).chopped(1))) {
        XPathNodes nodes{root};
        for (const QByteArray &step : steps)
            nodes = takeXPathStep(step, nodes, *context);
        selected.merge(nodes);
    }
    libxml::Ptr<xmlXPathObject> result(q_check_ptr(xmlXPathNewNodeSet(nullptr)));
    addInDocumentOrder(root, selected, result->nodesetval);
    return result;
}

// Evaluates a call with placeholder arguments and returns the libxml2 error code.
int tryXPathCall(const QString &function, int argumentCount)
{
    const libxml::ErrorCapture errors;
    const libxml::Ptr<xmlDoc> document(q_check_ptr(xmlNewDoc(nullptr)));
    evaluateXPath(function.toUtf8() + '(' + QByteArray(",.").repeated(argumentCount).mid(1) + ')',
                  *document);
    return errors.entries().empty() ? int(XML_ERR_OK) : errors.entries().front().code;
}

// libxml2 resolves names only when evaluation reaches them. Checking them here reports a typo at
// deployment instead of failing some later batch.
std::optional<XPathProblem> checkXPathNames(const QString &query)
{
    constexpr size_t maxNesting = 200;
    static const QRegularExpression tokens(
        uR"re("[^"]*"|'[^']*'|::|([\p{L}_][\p{L}\p{N}_.-]*)(\s*\()?|\S)re"_s);
    static const QRegularExpression keywords(
        u"^(and|or|div|mod|node|text|comment|processing-instruction)$"_s);
    struct Parenthesis
    {
        QString function;
        int argumentCount = 0;
    };

    std::vector<Parenthesis> open;
    for (const QRegularExpressionMatch &match : tokens.globalMatch(query)) {
        const QString token = match.captured();
        if (token == u'$')
            return XPathProblem{u"there are no variables"_s, match.capturedStart()};
        if (token == u':') {
            return XPathProblem{u"namespace prefixes are not supported; use local-name()"_s,
                                match.capturedStart()};
        }
        if (!open.empty() && token == u')') {
            const auto [function, count] = open.back();
            open.pop_back();
            if (!function.isEmpty() && tryXPathCall(function, count) == XML_XPATH_INVALID_ARITY) {
                return XPathProblem{u"%1() has the wrong number of arguments"_s.arg(function),
                                    match.capturedEnd()};
            }
        } else if (!open.empty() && (token == u',' || open.back().argumentCount == 0)) {
            ++open.back().argumentCount;
        }
        if (!token.endsWith(u'('))
            continue;
        const QString function = match.captured(1).remove(keywords);
        if (function == u"id"_s
            || (!function.isEmpty() && tryXPathCall(function, 0) == XML_XPATH_UNKNOWN_FUNC_ERROR)) {
            return XPathProblem{u"the function %1() is not known"_s.arg(function),
                                match.capturedEnd(1)};
        }
        if (open.size() == maxNesting)
            return XPathProblem{u"it is nested too deeply"_s, match.capturedStart()};
        open.push_back({function});
    }

    if (!open.empty())
        return XPathProblem{u"a ) is missing"_s, query.size()};
    return std::nullopt;
}

// `expression` is the query in parentheses. The position is relative to the query.
std::optional<XPathProblem> checkXPathSyntax(const QByteArray &expression)
{
    const libxml::ErrorCapture errors;
    const libxml::Ptr<xmlXPathContext> context(q_check_ptr(xmlXPathNewContext(nullptr)));
    const libxml::Ptr<xmlXPathCompExpr> compiled(
        xmlXPathCtxtCompile(context.get(), libxml::chars(expression)));
    if (errors.entries().empty())
        return std::nullopt;
    const libxml::ErrorCapture::Entry &error = errors.entries().front();
    const qsizetype offset = std::clamp<qsizetype>(error.offset, 1, expression.size() - 1);
    QString message = QString::fromUtf8(error.message);
    if (error.code == XML_XPATH_INVALID_PREDICATE_ERROR)
        message = u"a ] is missing"_s;
    else if (error.code == XML_XPATH_EXPR_ERROR && error.offset == expression.size() - 1)
        message = u"a name is missing"_s;
    else if (error.code == XML_XPATH_EXPR_ERROR)
        message = u"unexpected token"_s;
    return XPathProblem{message, QString::fromUtf8(expression.sliced(1, offset - 1)).size()};
}

} // namespace

Result<XPathQuery> XPathQuery::parse(const QString &query)
{
    // The parentheses keep libxml2 from using its pattern matcher, which has a looser grammar.
    const QByteArray expression = '(' + query.toUtf8() + ')';
    std::optional<XPathProblem> problem = checkXPathNames(query);
    if (!problem)
        problem = checkXPathSyntax(expression);
    if (!problem)
        return XPathQuery(expression);
    return Error{ErrorCode::Invalid,
                 u"%1, at character %2 of \"%3\""_s.arg(
                     problem->message, QString::number(problem->position + 1), query)};
}

Result<libxml::Ptr<xmlXPathObject>> XPathQuery::select(xmlDoc &document) const
{
    const auto failure = [](const QString &reason) {
        return Error{ErrorCode::Invalid, u"The XPath query cannot be evaluated: "_s + reason};
    };
    const libxml::ErrorCapture errors;
    // Do not call xmlXPathOrderDocElems(): with that index, libxml2 sorts the text that follows an
    // element before that element's descendants.
    // Namespace nodes exist only within a result, so they cannot be passed between steps.
    libxml::Ptr<xmlXPathObject> result = m_expression.simplified().replace(' ', "").contains(
                                             "namespace::")
        ? evaluateXPath(m_expression, document)
        : evaluateXPathInSteps(m_expression, document);
    Budget::check();
    // At its size limit, libxml2 reports an error but may still return a truncated node-set.
    if (!errors.entries().empty())
        return failure(QString::fromUtf8(errors.entries().front().message));
    if (!result || result->type != XPATH_NODESET)
        return failure(u"expected a node set"_s);
    return result;
}

} // namespace millrace
