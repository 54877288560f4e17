// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/xslt_values.h"

#include "engine/text/java/collation.h"

#include <QLocale>

#include <libxslt/extensions.h>
#include <libxslt/functions.h>
#include <libxslt/xslt.h>
#include <libxslt/xsltInternals.h>
#include <libxslt/xsltutils.h>

#include <algorithm>
#include <cfloat>
#include <charconv>
#include <climits>
#include <cmath>

namespace millrace {

namespace {

// libxml2 can be off by a bit when it reads a fraction, which must not show as 4.3499999999999996.
double withoutReadingError(double number)
{
    if (!std::isfinite(number) || number == std::floor(number))
        return number;
    return QByteArray::number(number, 'e', DBL_DIG - 1).toDouble();
}

// Returns the argument at `index` of a call with `count` arguments, which stays on the stack.
xmlXPathObject &xpathArgument(xmlXPathParserContext *parser, int count, int index)
{
    return *parser->valueTab[parser->valueNr - count + index];
}

void convertNumberToText(xmlXPathObject &value)
{
    if (value.type != XPATH_NUMBER || !std::isfinite(value.floatval))
        return;
    const double number = withoutReadingError(value.floatval) + 0.0; // Turns -0 into 0.
    value.stringval = xmlStrdup(
        libxml::chars(QByteArray::number(number, 'f', QLocale::FloatingPointShortest)));
    value.type = XPATH_STRING;
}

// Calls `function`, whose first `textArguments` arguments are strings.
template<xmlXPathFunction function, int textArguments = INT_MAX>
void withNumbersAsText(xmlXPathParserContext *parser, int count)
{
    for (int i = 0; i < std::min(count, textArguments); ++i)
        convertNumberToText(xpathArgument(parser, count, i));
    function(parser, count);
}

// The JDK accepts a single argument.
void xpathConcat(xmlXPathParserContext *parser, int count)
{
    (count == 1 ? xmlXPathStringFunction : xmlXPathConcatFunction)(parser, count);
}

// libxslt finds nothing for an empty node, and goes on. The JDK fails.
void xpathDocument(xmlXPathParserContext *parser, int count)
{
    const xmlXPathObject *names = count > 0 ? &xpathArgument(parser, count, 0) : nullptr;
    const xmlNodeSet *nodes = names && names->type == XPATH_NODESET ? names->nodesetval : nullptr;
    for (int i = 0; nodes && i < nodes->nodeNr; ++i) {
        const libxml::Ptr<xmlChar> name(xmlXPathCastNodeToString(nodes->nodeTab[i]));
        if (libxml::view(name.get()).isEmpty()) {
            xsltTransformError(xsltXPathGetTransformContext(parser), nullptr, nullptr,
                               "document() was given an empty node\n");
        }
    }
    xsltDocumentFunction(parser, count);
}

// Leaves its argument on the stack as the result.
void xpathIdentity(xmlXPathParserContext *parser, int count)
{
    if (count != 1)
        xmlXPathErr(parser, XPATH_INVALID_ARITY);
}

QString xpathText(xmlXPathObject &value)
{
    return QString::fromUtf8(
        libxml::view(libxml::Ptr<xmlChar>(xmlXPathCastToString(&value)).get()));
}

// Returns the decimal places to which `pattern` rounds a number, before it scales a percentage.
int decimalPlaces(const QString &pattern, const xsltDecimalFormat &format)
{
    const auto symbol = [](const xmlChar *text) { return QString::fromUtf8(libxml::view(text)); };
    const QString positive = pattern.section(symbol(format.patternSeparator), 0, 0);
    const QString digits = symbol(format.digit) + symbol(format.zeroDigit);
    int places = 0;
    for (const QChar c : positive.section(symbol(format.decimalPoint), -1)) {
        if (!positive.contains(symbol(format.decimalPoint)) || !digits.contains(c))
            break;
        ++places;
    }
    return places + (positive.contains(symbol(format.percent)) ? 2 : 0)
        + (positive.contains(symbol(format.permille)) ? 3 : 0);
}

// format-number(number, pattern, decimal format?), which rounds a tie to the even neighbor.
void formatNumberHalfEven(xmlXPathParserContext *parser, int count)
{
    if (count == 2 || count == 3) {
        xsltStylesheet *style = xsltXPathGetTransformContext(parser)->style;
        QByteArray name = count == 3 ? xpathText(xpathArgument(parser, count, 2)).toUtf8()
                                     : QByteArray();
        const xsltDecimalFormat *format = xsltDecimalFormatGetByName(
            style, count == 3 ? reinterpret_cast<xmlChar *>(name.data()) : nullptr);
        xmlXPathObject *&first = parser->valueTab[parser->valueNr - count];
        double number = xmlXPathCastToNumber(first);
        if (format && std::isfinite(number)) {
            const int places = decimalPlaces(xpathText(xpathArgument(parser, count, 1)), *format);
            // The correction would change digits that the pattern shows.
            if (std::abs(number) < std::pow(10.0, DBL_DIG - places))
                number = withoutReadingError(number);
            // Unlike Qt's functions, this one rounds the exact binary value, as Java does.
            char text[2 * DBL_MAX_10_EXP];
            const auto [end, error] = std::to_chars(text, std::end(text), number,
                                                    std::chars_format::fixed, places);
            xmlXPathObject *rounded = error == std::errc()
                ? xmlXPathNewFloat(QByteArray(text, end - text).toDouble())
                : nullptr;
            if (rounded)
                xmlXPathFreeObject(std::exchange(first, rounded));
        }
    }
    xsltFormatNumberFunction(parser, count);
}

// sort-key(value, language, case order): text that sorts by code point as `value` collates.
void xpathSortKey(xmlXPathParserContext *parser, int count)
{
    if (count != 3)
        return xmlXPathErr(parser, XPATH_INVALID_ARITY);
    const libxml::Ptr<xmlXPathObject> caseOrder(valuePop(parser));
    const libxml::Ptr<xmlXPathObject> language(valuePop(parser));
    const libxml::Ptr<xmlXPathObject> value(valuePop(parser));
    convertNumberToText(*value);
    const Collation collation(xpathText(*language).toUtf8(),
                              xpathText(*caseOrder) == u"upper-first"
                                  ? Collation::CaseOrder::UpperFirst
                                  : Collation::CaseOrder::LowerFirst);
    valuePush(parser,
              xmlXPathNewString(libxml::chars(collation.sortKey(xpathText(*value)).toHex())));
}

QByteArray stylesheetAttribute(xmlNode &element, const char *name)
{
    const libxml::Ptr<xmlChar> value(xmlGetNoNsProp(&element, BAD_CAST name));
    return libxml::view(value.get()).toByteArray();
}

void wrapSelect(xmlNode &element, const QByteArray &before, const QByteArray &after = ")")
{
    if (const QByteArray select = stylesheetAttribute(element, "select"); !select.isEmpty())
        xmlSetProp(&element, BAD_CAST "select", libxml::chars(before + select + after));
}

void adaptSort(xmlNode &sort)
{
    const QByteArray type = stylesheetAttribute(sort, "data-type");
    if (!type.isEmpty() && type != "text")
        return;
    QByteArray arguments;
    for (const char *name : {"lang", "case-order"}) {
        const QByteArray value = stylesheetAttribute(sort, name);
        const bool isComputed = value.startsWith('{') && value.endsWith('}');
        arguments += ", " + (isComputed ? value.sliced(1).chopped(1) : '\'' + value + '\'');
        xmlUnsetProp(&sort, BAD_CAST name);
    }
    if (!xmlHasProp(&sort, BAD_CAST "select"))
        xmlSetProp(&sort, BAD_CAST "select", BAD_CAST ".");
    wrapSelect(sort, "millrace-sort-key(", arguments + ')');
}

// Changes each {expression} of an attribute value template to {string(expression)}.
QByteArray adaptedValueTemplate(const QByteArray &text)
{
    QByteArray result;
    bool isInExpression = false;
    char quote = 0;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (quote) {
            quote = c == quote ? 0 : quote;
        } else if (isInExpression) {
            quote = c == '"' || c == '\'' ? c : 0;
            isInExpression = c != '}';
            result += isInExpression ? "" : ")";
        } else if (c == '{') {
            isInExpression = text.mid(i + 1, 1) != "{";
            result += isInExpression ? "{string(" : "{{";
            i += isInExpression ? 0 : 1;
            continue;
        }
        result += c;
    }
    return result;
}

bool isInXsltNamespace(const xmlNode &element)
{
    return element.ns && xmlStrEqual(element.ns->href, XSLT_NAMESPACE);
}

// As in the JDK, an unknown instruction is an error only if it is reached.
void replaceWithFailure(xmlNode &instruction)
{
    const QByteArray reason = "XSLT 1.0 has no xsl:" + libxml::view(instruction.name).toByteArray();
    xmlNodeSetName(&instruction, BAD_CAST "message");
    xmlFreePropList(std::exchange(instruction.properties, nullptr));
    xmlSetProp(&instruction, BAD_CAST "terminate", BAD_CAST "yes");
    xmlNodeSetContent(&instruction, libxml::chars(reason));
}

// libxslt ignores a method that it does not know, unless that has a prefix.
void adaptOutput(xmlNode &output)
{
    const QByteArray method = stylesheetAttribute(output, "method").toLower();
    const bool isKnown = method.isEmpty() || method == "xml" || method == "html"
        || method == "text";
    if (isKnown && !method.isEmpty())
        xmlSetProp(&output, BAD_CAST "method", libxml::chars(method));
    if (!isKnown && !method.contains(':'))
        xmlSetProp(&output, BAD_CAST "method", libxml::chars("xml:unknown-" + method));
}

enum class StylesheetPart { Declarations, Template };

// The parser limits the depth of the document, and so the recursion.
void adaptElement(xmlNode &element, StylesheetPart part)
{
    const QByteArrayView name = libxml::view(element.name);
    const bool isInstruction = isInXsltNamespace(element);
    if (!isInstruction && part == StylesheetPart::Declarations)
        return; // A table that the stylesheet reads as data.
    const bool isUnknown = isInstruction && !isXsltElementName(name);
    if (isUnknown && part == StylesheetPart::Template && !hasXsltFallback(element))
        return replaceWithFailure(element);

    if (!isInstruction || name == "element" || name == "attribute"
        || name == "processing-instruction") {
        for (xmlAttr *attribute = element.properties; attribute; attribute = attribute->next) {
            const libxml::Ptr<xmlChar> value(
                xmlNodeGetContent(reinterpret_cast<xmlNode *>(attribute)));
            if (const QByteArrayView text = libxml::view(value.get()); text.contains('{')) {
                xmlSetNsProp(&element, attribute->ns, attribute->name,
                             libxml::chars(adaptedValueTemplate(text.toByteArray())));
            }
        }
    } else if (name == "value-of") {
        wrapSelect(element, "string(");
    } else if (name == "copy-of") {
        wrapSelect(element, "millrace-copy(");
    } else if (name == "sort") {
        adaptSort(element);
    } else if (name == "key") {
        xmlSetProp(&element, BAD_CAST "use",
                   libxml::chars("millrace-copy(" + stylesheetAttribute(element, "use") + ')'));
    } else if (name == "output") {
        adaptOutput(element);
    }

    const bool isRoot = isInstruction && (name == "stylesheet" || name == "transform");
    for (xmlNode *child = element.children; child; child = child->next) {
        if (child->type == XML_ELEMENT_NODE)
            adaptElement(*child, isRoot ? StylesheetPart::Declarations : StylesheetPart::Template);
    }
}

} // namespace

void adaptStylesheet(xmlDoc &stylesheet)
{
    if (xmlNode *root = xmlDocGetRootElement(&stylesheet))
        adaptElement(*root, StylesheetPart::Template);
}

bool hasXsltFallback(xmlNode &element)
{
    if (stylesheetAttribute(*xmlDocGetRootElement(element.doc), "version") == "1.0")
        return false;
    for (xmlNode *child = xmlFirstElementChild(&element); child;
         child = xmlNextElementSibling(child)) {
        if (isInXsltNamespace(*child) && libxml::view(child->name) == "fallback")
            return true;
    }
    return false;
}

bool isXsltElementName(QByteArrayView name)
{
    static constexpr char names[] =
        " apply-imports apply-templates attribute attribute-set call-template choose comment copy "
        "copy-of decimal-format element fallback for-each if import include key message "
        "namespace-alias number otherwise output param preserve-space processing-instruction sort "
        "strip-space stylesheet template text transform value-of variable when with-param ";
    return QByteArrayView(names).contains(QByteArray(' ' + name.toByteArray() + ' '));
}

void registerValueFunctions(xmlXPathContext &context)
{
    static constexpr std::pair<const char *, xmlXPathFunction> functions[] = {
        {"concat", withNumbersAsText<xpathConcat>},
        {"contains", withNumbersAsText<xmlXPathContainsFunction>},
        {"document", xpathDocument},
        {"format-number", formatNumberHalfEven},
        {"key", withNumbersAsText<xsltKeyFunction>},
        {"millrace-copy", withNumbersAsText<xpathIdentity>},
        {"millrace-sort-key", xpathSortKey},
        {"normalize-space", withNumbersAsText<xmlXPathNormalizeFunction>},
        {"starts-with", withNumbersAsText<xmlXPathStartsWithFunction>},
        {"string", withNumbersAsText<xmlXPathStringFunction>},
        {"string-length", withNumbersAsText<xmlXPathStringLengthFunction>},
        {"substring", withNumbersAsText<xmlXPathSubstringFunction, 1>},
        {"substring-after", withNumbersAsText<xmlXPathSubstringAfterFunction>},
        {"substring-before", withNumbersAsText<xmlXPathSubstringBeforeFunction>},
        {"translate", withNumbersAsText<xmlXPathTranslateFunction>},
    };

    for (const auto &[name, function] : functions) {
        xmlXPathRegisterFunc(&context, BAD_CAST name, nullptr); // A name cannot be redefined.
        xmlXPathRegisterFunc(&context, BAD_CAST name, function);
    }
}

} // namespace millrace
