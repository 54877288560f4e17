// SPDX-License-Identifier: GPL-3.0-or-later
// libxslt finds many mistakes only when it reaches them with a message, so compiling is not enough.
#include "engine/script/host/xslt_check.h"

#include "engine/base/literals.h"
#include "engine/script/host/xslt.h"
#include "engine/script/host/xslt_values.h"
#include "engine/text/xml/libxml.h"

#include <QRegularExpression>
#include <QSet>

#include <libxslt/extensions.h>
#include <libxslt/xslt.h>

namespace millrace {

namespace {

constexpr char xsltDeclarations[] = " attribute-set decimal-format import include key "
                                    "namespace-alias output preserve-space strip-space template ";
// With the operators and node tests that a parenthesis can follow.
constexpr char xsltFunctions[] =
    " and boolean ceiling comment concat contains count current div document element-available "
    "false floor format-number function-available generate-id id key lang last local-name mod name "
    "namespace-uri node normalize-space not number or position processing-instruction round "
    "starts-with string string-length substring substring-after substring-before sum "
    "system-property text translate true unparsed-entity-uri ";

bool isAmong(const QByteArray &name, QByteArrayView names)
{
    return !name.isEmpty() && names.contains(QByteArray(' ' + name + ' '));
}

class StylesheetExaminer
{
public:
    explicit StylesheetExaminer(const QByteArray &text)
        : m_knowsAllFunctions(!text.contains("function-available")
                              && !text.contains("exslt.org/functions"))
    {}

    StylesheetVerdict examine(xmlNode &root)
    {
        visit(root, {});
        for (const auto &[name, call] : m_calls) {
            // A prefix may differ between the call and the template.
            if (!m_includesFiles && !name.contains(':') && !m_templates.contains(name))
                note(Kind::Faulty, *call, "the template " + name + " is called but not defined");
        }
        return m_verdict;
    }
    bool includesFiles() const { return m_includesFiles; }

private:
    using Kind = StylesheetVerdict::Kind;

    // What precedes a node.
    struct Context
    {
        QSet<QByteArray> variables; // The local ones.
        QSet<QByteArray> fragments; // The variables whose value is their content.
        bool hasContent = false; // The element that is being written has a child.
    };

    // Returns the name of an XSLT element, "#text" or "#element" for what a template writes as it
    // is, and nothing for what is ignored.
    static QByteArray roleOf(const xmlNode &node)
    {
        if (node.type == XML_TEXT_NODE)
            return xmlIsBlankNode(&node) ? "" : "#text";
        if (node.type != XML_ELEMENT_NODE)
            return {};
        const bool isXslt = node.ns && xmlStrEqual(node.ns->href, XSLT_NAMESPACE);
        return isXslt ? libxml::view(node.name).toByteArray() : "#element";
    }
    static QByteArray attribute(xmlNode &element, const char *name)
    {
        const libxml::Ptr<xmlChar> value(xmlGetNoNsProp(&element, BAD_CAST name));
        return libxml::view(value.get()).toByteArray();
    }
    static bool hasChildren(const xmlNode &element)
    {
        const xmlNode *child = element.children;
        while (child && roleOf(*child).isEmpty())
            child = child->next;
        return child;
    }

    // The worst finding counts, and the first of those.
    void note(Kind kind, const xmlNode &node, const QByteArray &text)
    {
        if (kind > m_verdict.kind)
            m_verdict = {kind,
                         u"%1 at line %2"_s.arg(QString::fromUtf8(text)).arg(xmlGetLineNo(&node))};
    }

    // `previous` is the role of the sibling before it.
    static bool isMisplaced(const QByteArray &role, const QByteArray &parent,
                            const QByteArray &previous)
    {
        if (isAmong(parent, " stylesheet transform "))
            return !isAmong(role, xsltDeclarations) && !isAmong(role, " param variable ");
        if (parent == "call-template") // Both processors ignore what does not belong there.
            return false;
        if (parent == "apply-templates")
            return !isAmong(role, " sort with-param ");
        if (parent == "choose")
            return role == "#text" || previous == "otherwise";
        const bool isLeading = previous.isEmpty() || previous == role;
        return isAmong(role, xsltDeclarations) || role == "with-param"
            || (role == "param" && (parent != "template" || !isLeading))
            || (role == "sort" && !isLeading) || (parent == "text" && role != "#text")
            || (parent == "attribute" && isAmong(role, " #element element "));
    }

    // The parser limits the depth of the document, and so the recursion.
    void visit(xmlNode &element, Context context)
    {
        const QByteArray own = roleOf(element);
        const bool isRoot = isAmong(own, " stylesheet transform ");
        checkElement(element, own, context);
        context.hasContent &= isAmong(own, " choose for-each if otherwise when ");
        QByteArray previous;
        for (xmlNode *child = element.children; child; child = child->next) {
            const QByteArray role = roleOf(*child);
            if (role.isEmpty() || (isRoot && role == "#element" && child->ns)) // The user's data.
                continue;
            if (isMisplaced(role, own, std::exchange(previous, role))) {
                note(Kind::NeedsJdk, *child,
                     (role == "#text" ? "text" : libxml::qualifiedName(child->ns, child->name))
                         + " is misplaced");
            }
            if (role != "#text")
                visit(*child, context);
            context.hasContent |= isAmong(role, " #element #text comment element text value-of ");
            if (!isAmong(role, " param variable ") || own == "call-template")
                continue;
            if (!isRoot)
                context.variables << attribute(*child, "name");
            if (role == "variable" && hasChildren(*child))
                context.fragments << attribute(*child, "name");
            else
                context.fragments.remove(attribute(*child, "name"));
        }
    }

    void checkElement(xmlNode &element, const QByteArray &role, const Context &context)
    {
        const auto needJdkIf = [&](bool holds, const QByteArray &text) {
            if (holds)
                note(Kind::NeedsJdk, element, "xsl:" + role + ' ' + text);
        };
        const QByteArray name = attribute(element, "name"), select = attribute(element, "select");
        m_includesFiles |= isAmong(role, " import include ");
        if (role == "template")
            m_templates << name.trimmed();
        else if (role == "call-template")
            m_calls.emplace_back(name.trimmed(), &element);
        if (role != "#element" && !isXsltElementName(role) && !hasXsltFallback(element))
            note(Kind::Faulty, element, "XSLT 1.0 has no xsl:" + role);
        needJdkIf(role == "attribute" && context.hasContent, "follows the content of its element");
        needJdkIf(role == "variable" && context.variables.contains(name), "hides $" + name);
        needJdkIf(isAmong(role, " param variable with-param ") && !select.isEmpty()
                      && hasChildren(element),
                  "has both a select and content");
        needJdkIf(role == "for-each" && select.startsWith('$')
                      && context.fragments.contains(select.sliced(1)),
                  "selects a result tree fragment");
        static const QRegularExpression quoted(uR"('[^']*'|"[^"]*")"_s);
        needJdkIf(
            role == "template"
                && QString::fromUtf8(attribute(element, "match")).remove(quoted).contains(u'$'),
            "has a variable in its pattern");
        needJdkIf(role == "comment" && element.children
                      && libxml::view(element.children->content).contains("--"),
                  "contains --");

        static const QRegularExpression braces(uR"(\{\{|\{((?:'[^']*'|"[^"]*"|[^}'"])*+)\})"_s);
        for (xmlAttr *each = element.properties; each; each = each->next) {
            const libxml::Ptr<xmlChar> value(xmlNodeGetContent(reinterpret_cast<xmlNode *>(each)));
            const QString text = QString::fromUtf8(libxml::view(value.get()));
            if (role != "#element"
                && isAmong(libxml::view(each->name).toByteArray(),
                           " count from match select test use value ")) {
                checkFunctions(element, text);
                continue;
            }
            for (const QRegularExpressionMatch &match : braces.globalMatch(text))
                checkFunctions(element, match.captured(1));
        }
    }

    void checkFunctions(xmlNode &element, const QString &expression)
    {
        static const QRegularExpression call(
            uR"('[^']*'|"[^"]*"|(?<![\w.$-])(?:([A-Za-z_][\w.-]*+):)?([A-Za-z_][\w.-]*+)\s*\()"_s);
        for (const QRegularExpressionMatch &match : call.globalMatch(expression)) {
            const QByteArray prefix = match.captured(1).toUtf8(), name = match.captured(2).toUtf8();
            if (name.isEmpty() || !m_knowsAllFunctions)
                continue;
            const xmlNs *space = prefix.isEmpty()
                ? nullptr
                : xmlSearchNs(element.doc, &element, libxml::chars(prefix));
            if (space ? xsltExtModuleFunctionLookup(libxml::chars(name), space->href) != nullptr
                      : isAmong(name, xsltFunctions))
                continue;
            if (space ? libxml::view(space->href).contains("//www.w3.org/") : name != "nodeset")
                note(Kind::Faulty, element, "XSLT 1.0 has no function " + name + "()");
            else
                note(Kind::NeedsJdk, element, name + "() is called");
        }
    }

    const bool m_knowsAllFunctions; // The stylesheet neither defines any nor asks for them.
    bool m_includesFiles = false;
    QSet<QByteArray> m_templates; // The names of those that are defined.
    std::vector<std::pair<QByteArray, const xmlNode *>> m_calls;
    StylesheetVerdict m_verdict;
};

} // namespace

StylesheetVerdict examineStylesheet(const QByteArray &stylesheet)
{
    using Kind = StylesheetVerdict::Kind;
    // This comes first, because it also registers the extension functions.
    const Result<void> compiled = checkStylesheet(stylesheet, XsltFiles::Refused);
    const libxml::ErrorCapture errors;
    const libxml::Ptr<xmlDoc> document = libxml::parse(stylesheet, libxml::CData::AsText);
    xmlNode *root = document ? xmlDocGetRootElement(document.get()) : nullptr;
    if (!root)
        return {Kind::Faulty, u"it is not valid XML (%1)"_s.arg(errors.text())};
    StylesheetExaminer examiner(stylesheet);
    const StylesheetVerdict verdict = examiner.examine(*root);
    if (verdict.kind != Kind::Runs || compiled || examiner.includesFiles())
        return verdict;
    return {Kind::MayNeedJdk, u"libxslt refuses it (%1)"_s.arg(compiled.error().message)};
}

} // namespace millrace
