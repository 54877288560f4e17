// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/document/rtf_source.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/connectors/document/rtf_styles.h"
#include "engine/text/xml/xml_escaping.h"

#include <QHash>
#include <QRegularExpression>

namespace millrace {

namespace {

constexpr qreal pointsPerPixel = 0.75;

std::optional<qreal> lengthInPoints(const QString &length)
{
    static const QHash<QString, qreal> units = {
        {u"pt"_s, 1},  {u"px"_s, pointsPerPixel}, {u"pc"_s, 12},       {u"em"_s, 12},
        {u"in"_s, 72}, {u"cm"_s, 72 / 2.54},      {u"mm"_s, 72 / 25.4}};
    if (length == "0"_L1)
        return 0.0;
    bool isNumber = false;
    const qreal points = length.left(length.size() - 2).toDouble(&isNumber)
        * units.value(length.right(2));
    if (isNumber && units.contains(length.right(2)) && points >= 0 && points <= maxPagePoints)
        return points;
    return std::nullopt;
}

// Returns the words of the last declaration of `property`, in lower case.
QStringList declaredWords(const QString &declarations, const QString &property)
{
    QStringList words;
    for (const QString &declaration : declarations.toLower().split(u';')) {
        if (declaration.section(u':', 0, 0).trimmed() == property)
            words = declaration.section(u':', 1).section(u'!', 0, 0).simplified().split(u' ');
    }
    return words;
}

// Qt knows no physical units except in font sizes.
QString withPixelLengths(const QString &css)
{
    static const QRegularExpression length(uR"((?<=[\s:])[\d.]++(mm|cm|in)\b)"_s);
    QString result;
    qsizetype end = 0;
    for (auto matches = length.globalMatch(css); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        const qreal pixels = lengthInPoints(match.captured()).value_or(0) / pointsPerPixel;
        result += css.mid(end, match.capturedStart() - end) + u"%1px"_s.arg(qRound(pixels));
        end = match.capturedEnd();
    }
    return result + css.mid(end);
}

// Applies the declarations of a page rule (CSS Paged Media Level 3).
void applyPageRule(const QString &rule, RtfSource &document)
{
    static const QHash<QString, QSizeF> papers = {
        {u"a3"_s, {842, 1191}},    {u"a4"_s, {595, 842}},     {u"a5"_s, {420, 595}},
        {u"b4"_s, {709, 1001}},    {u"b5"_s, {499, 709}},     {u"letter"_s, {612, 792}},
        {u"legal"_s, {612, 1008}}, {u"ledger"_s, {792, 1224}}};
    QSizeF &page = document.page;
    const QStringList size = declaredWords(rule, u"size"_s);
    for (const QString &word : size)
        page = papers.value(word, page);
    if (const std::optional<qreal> width = lengthInPoints(size.value(0)))
        page = {*width, lengthInPoints(size.value(1)).value_or(*width)};
    if (size.contains(page.width() < page.height() ? u"landscape"_s : u"portrait"_s))
        page.transpose();

    const QStringList all = declaredWords(rule, u"margin"_s);
    const auto side = [&](const QString &name, int index, qreal current) {
        const QString shorthand = all.value(index, all.value(index % 2, all.value(0)));
        return lengthInPoints(declaredWords(rule, u"margin-"_s + name).value(0, shorthand))
            .value_or(current);
    };
    const QMarginsF old = document.margins;
    document.margins = {side(u"left"_s, 3, old.left()), side(u"top"_s, 0, old.top()),
                        side(u"right"_s, 1, old.right()), side(u"bottom"_s, 2, old.bottom())};
}

QByteArray qtElementName(const QByteArray &name)
{
    static const QHash<QByteArray, QByteArray> equivalents = {
        {"article", "div"},    {"aside", "div"},  {"del", "s"},      {"fieldset", "div"},
        {"figcaption", "div"}, {"figure", "div"}, {"footer", "div"}, {"header", "div"},
        {"ins", "u"},          {"legend", "div"}, {"main", "div"},   {"nav", "div"},
        {"section", "div"},    {"strike", "s"}};
    return equivalents.value(name, name);
}

class HtmlConverter
{
public:
    explicit HtmlConverter(RtfSource &result) : m_result(result) {}

    Result<void> convert(const DocumentNodes &document)
    {
        for (const DocumentNode &node : document) {
            if (node.kind == DocumentNode::Kind::Start)
                RETURN_IF_ERROR(startElement(node));
            else if (node.kind == DocumentNode::Kind::End)
                endElement(qtElementName(node.value));
            else
                RETURN_IF_ERROR(addText(node.value));
        }
        return m_styles.checkSheet(m_css);
    }

private:
    using Attributes = QMap<QByteArray, QByteArray>;

    void append(const QByteArray &html)
    {
        Budget::charge(html.size());
        m_result.html += html;
    }

    Result<void> addText(const QByteArray &text)
    {
        if (m_isInStyle)
            return addStyleSheet(text);
        if (m_hiddenDepth > 0)
            return {};
        if (m_tables.endsWith("table") && !text.trimmed().isEmpty())
            return notShownInRtf(u"text between the cells of a table"_s);
        append(xmlTextEscaper.escaped(text));
        return {};
    }

    // An invisible element stays without its content, so that a cell keeps its column.
    Result<void> startElement(const DocumentNode &node)
    {
        const QString style = QString::fromUtf8(node.attributes.value("style"));
        if (m_hiddenDepth > 0 || declaredWords(style, u"visibility"_s).contains(u"hidden"))
            ++m_hiddenDepth;
        else
            RETURN_IF_ERROR(m_styles.addElement(node));
        m_isInStyle = node.value == "style";
        if (m_hiddenDepth == 0)
            addStartTag(qtElementName(node.value), node.attributes);
        else if (node.value != "img")
            addStartTag(qtElementName(node.value),
                        {{"colspan", node.attributes.value("colspan", "1")}});
        return {};
    }

    void addStartTag(const QByteArray &name, Attributes attributes)
    {
        if (attributes.contains("style")) {
            const QString style = withPixelLengths(QString::fromUtf8(attributes.value("style")));
            attributes.insert("style", style.toUtf8());
            // Qt takes sizes only from attributes.
            for (const QString &key : {u"width"_s, u"height"_s}) {
                if (const QStringList words = declaredWords(style, key); !words.isEmpty())
                    attributes.insert(key.toUtf8(), words.first().toUtf8().replace("px", ""));
            }
        }
        if (name == "table" || name == "td" || name == "th" || name == "caption")
            m_tables.append(name);
        append('<' + name);
        for (auto each = attributes.cbegin(); each != attributes.cend(); ++each)
            append(' ' + each.key() + "=\"" + xmlAttributeEscaper.escaped(each.value()) + '"');
        append(">");
    }

    void endElement(const QByteArray &name)
    {
        m_isInStyle = false;
        if (m_hiddenDepth > 0)
            --m_hiddenDepth;
        if (m_tables.endsWith(name))
            m_tables.removeLast();
        if (name != "br" && name != "hr" && name != "img")
            append("</" + name + '>');
    }

    // Qt gives up at most at-rules, and applies those for screens instead of those for print.
    Result<void> addStyleSheet(const QByteArray &sheet)
    {
        static const QRegularExpression comment(uR"((?s)/\*.*?(\*/|$))"_s);
        static const QRegularExpression atRule(
            uR"(@([^{};@]*+)(\{((?:[^{}]++|(?2))*+)(?:\}|$)))"_s);
        static const QRegularExpression printMedia(uR"(^media .*\b(print|all)\b)"_s);
        static const QRegularExpression marginBox(
            u"(?i)@(top|bottom|left|right)-[^{]*+\\{[^}]*content"_s);
        const QString source = QString::fromUtf8(sheet).remove(comment);
        QString css;
        qsizetype end = 0;
        for (auto rules = atRule.globalMatch(source); rules.hasNext();) {
            const QRegularExpressionMatch rule = rules.next();
            css += source.mid(end, rule.capturedStart() - end);
            end = rule.capturedEnd();
            const QString prelude = rule.captured(1).simplified().toLower();
            if (rule.captured(3).contains(marginBox))
                return notShownInRtf(u"a margin box of @page, such as @top-center"_s);
            if (prelude == "page"_L1)
                applyPageRule(rule.captured(3).remove(atRule), m_result);
            else if (prelude.contains(printMedia))
                css += rule.captured(3).remove(atRule);
        }

        css += source.mid(end);
        m_css += css;
        append(withPixelLengths(css).remove(u'<').toUtf8());
        return {};
    }

    RtfSource &m_result;
    RtfStyleCheck m_styles;
    QString m_css; // All style sheets so far.
    QList<QByteArray> m_tables; // The open tables, cells and captions.
    int m_hiddenDepth = 0; // The number of open elements that are invisible.
    bool m_isInStyle = false;
};

} // namespace

Result<RtfSource> rtfSource(const DocumentNodes &document, QSizeF page)
{
    const qreal margin = defaultPageMargin(page);
    RtfSource result{{}, page, {margin, margin, margin, margin}};
    RETURN_IF_ERROR(HtmlConverter(result).convert(document));
    return result;
}

} // namespace millrace
