// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_json_util.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/java/java_double.h"
#include "engine/text/json_tree.h"
#include "engine/text/xml/xml_escaping.h"
#include "engine/text/xml/xml_json.h"
#include "engine/text/xml/xml_pretty_print.h"

#include <QRegularExpression>

#include <libxml/HTMLparser.h>

namespace millrace {

namespace {

Result<QByteArray> xmlUtilEncode(const QByteArray &text, const QList<bool> &)
{
    static constexpr XmlEscaper escaper("&<>\"'", XmlEscaper::Range::NonPrintableAscii);
    return escaper.escaped(text).replace("&#9;", "\t").replace("&#127;", "\x7f");
}

// Appends the character of an HTML 4 entity such as "&nbsp;". Returns false if there is none.
bool appendHtmlEntity(std::string &out, const QByteArray &reference)
{
    const QByteArray name = reference.sliced(1).chopped(1);
    const htmlEntityDesc *entity = htmlEntityLookup(
        reinterpret_cast<const xmlChar *>(name.constData()));
    if (entity)
        out = QString(QChar(entity->value)).toStdString();
    return entity;
}

// OIE expects a single entity and returns an empty string for plain text. Unknown entities stay.
Result<QByteArray> xmlUtilDecode(const QByteArray &text, const QList<bool> &)
{
    if (!text.contains('&'))
        return QByteArray();

    static const QRegularExpression unterminated(uR"(\A&#?\w+\z)"_s);
    if (text.size() < 16 && unterminated.match(QString::fromLatin1(text)).hasMatch()) {
        const QByteArray entity = text + ';';
        const QByteArray decoded = *xmlUtilDecode(entity, {});
        return decoded == entity ? text : decoded;
    }

    // Adjacent numeric references are decoded together, because they may be a surrogate pair.
    static const QRegularExpression references(uR"((?:&#\w+;)++|&\w+;)"_s);
    QByteArray result;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : references.globalMatch(QString::fromLatin1(text))) {
        Budget::spend(1);
        std::string decoded;
        if (appendDecodedXml(decoded, match.captured().toLatin1().replace("&#X", "&#x"),
                             XmlContent::Text)
            && !appendHtmlEntity(decoded, match.captured().toLatin1()))
            continue;
        result += text.sliced(copied, match.capturedStart() - copied);
        result += QByteArrayView(decoded);
        copied = match.capturedEnd();
    }
    return result.append(text.sliced(copied));
}

Result<QByteArray> xmlUtilPrettyPrint(const QByteArray &xml, const QList<bool> &)
{
    return prettyPrintXml(xml);
}

Result<QByteArray> xmlUtilToJson(const QByteArray &xml, const QList<bool> &flags)
{
    if (flags.size() <= 1)
        return xmlToJson(xml, {.normalizeNamespaces = flags.value(0, true)});
    return xmlToJson(xml,
                     {.autoArray = flags[0],
                      .autoPrimitive = flags[1],
                      .prettyPrint = flags[2],
                      .normalizeNamespaces = flags[3],
                      .alwaysArray = flags.value(4),
                      .alwaysExpandObjects = flags.value(5)});
}

// Unlike appendJsonString(), this escapes slashes and everything outside printable ASCII.
Result<QByteArray> jsonUtilEscape(const QByteArray &text, const QList<bool> &)
{
    QByteArray result;
    for (const QChar c : QString::fromUtf8(text)) {
        Budget::spend(1);
        if (const qsizetype index = QStringView(u"\"\\/\b\f\n\r\t").indexOf(c); index >= 0)
            result.append('\\').append("\"\\/bfnrt"[index]);
        else if (c >= u' ' && c <= u'~')
            result += c.toLatin1();
        else
            result += "\\u" + QByteArray::number(c.unicode(), 16).toUpper().rightJustified(4, '0');
    }
    return result;
}

void formatNumbers(JsonNode &node)
{
    node.scalar = withJavaNumberFormat(node.scalar);
    std::ranges::for_each(node.children, formatNumbers);
}

// As in OIE, malformed input is returned unchanged.
Result<QByteArray> jsonUtilPrettyPrint(const QByteArray &json, const QList<bool> &)
{
    if (QByteArrayView(json).trimmed().isEmpty())
        return QByteArray("null");
    Result<JsonNode> tree = parseJson(json);
    if (tree)
        formatNumbers(*tree);
    const Result<QByteArray> result = tree ? writeJson(*tree, JsonLayout::Spaces) : tree.error();
    return result ? *result : json;
}

Result<QByteArray> jsonUtilToXml(const QByteArray &json, const QList<bool> &flags)
{
    return jsonToXml(json, {.multiplePI = flags.value(0), .prettyPrint = flags.value(1)});
}

} // namespace

XmlJsonUtilMethod findXmlJsonUtilMethod(QByteArrayView name, qsizetype flagCount)
{
    struct Overloads
    {
        const char *name;
        qsizetype minFlags;
        qsizetype maxFlags;
        XmlJsonUtilMethod method;
    };

    static constexpr Overloads table[] = {
        {"XmlUtil.decode", 0, 0, xmlUtilDecode},
        {"XmlUtil.encode", 0, 0, xmlUtilEncode},
        {"XmlUtil.prettyPrint", 0, 0, xmlUtilPrettyPrint},
        {"XmlUtil.toJson", 0, 1, xmlUtilToJson},
        {"XmlUtil.toJson", 4, 4, xmlUtilToJson},
        {"XmlUtil.toJson", 6, 6, xmlUtilToJson},
        {"JsonUtil.escape", 0, 0, jsonUtilEscape},
        {"JsonUtil.prettyPrint", 0, 0, jsonUtilPrettyPrint},
        {"JsonUtil.toXml", 0, 0, jsonUtilToXml},
        {"JsonUtil.toXml", 2, 2, jsonUtilToXml},
    };

    for (const Overloads &entry : table) {
        if (name == entry.name && flagCount >= entry.minFlags && flagCount <= entry.maxFlags)
            return entry.method;
    }
    return nullptr;
}

} // namespace millrace
