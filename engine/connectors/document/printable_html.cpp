// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/document/printable_html.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/xml/xml_reader.h"

#include <QHash>
#include <QMap>
#include <QRegularExpression>

#include <algorithm>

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

bool hidesContent(const QString &css)
{
    static const QRegularExpression hiding(uR"(display\s*:\s*none|visibility\s*:\s*hidden)"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    return css.contains(hiding);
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
void applyPageRule(const QString &rule, PrintableHtml &document)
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

QByteArray qtElementName(QByteArrayView name)
{
    static const QHash<QByteArray, QByteArray> equivalents = {
        {"article", "div"},    {"aside", "div"},  {"del", "s"},      {"fieldset", "div"},
        {"figcaption", "div"}, {"figure", "div"}, {"footer", "div"}, {"header", "div"},
        {"ins", "u"},          {"legend", "div"}, {"main", "div"},   {"nav", "div"},
        {"section", "div"},    {"strike", "s"}};
    const QByteArray lower = name.toByteArray().toLower();
    return equivalents.value(lower, lower);
}

class HtmlConverter
{
public:
    HtmlConverter(const QByteArray &xhtml, const LinkLoader &load, PrintableHtml &result)
        : m_reader(xhtml), m_load(load), m_result(result)
    {}

    Result<void> convert()
    {
        for (Token token = m_reader.next(); token != Token::EndOfDocument;
             token = m_reader.next()) {
            if (token == Token::Bad)
                return m_reader.error();
            if (token == Token::Text && isBetweenCells() && !m_reader.text().trimmed().isEmpty())
                return m_reader.errorHere(u"Misplaced text"_s, u"a table needs it inside a cell"_s);
            if (token == Token::Text)
                append(xmlTextEscaper.escaped(m_reader.text()));
            else if (token == Token::End)
                endElement(qtElementName(m_reader.name()));
            else
                RETURN_IF_ERROR(startElement());
        }
        return {};
    }

private:
    using Token = XmlReader::Token;
    using Attributes = QMap<QByteArray, QByteArray>;

    bool isBetweenCells() const { return !m_tables.isEmpty() && m_tables.last() == "table"; }

    void append(const QByteArray &html)
    {
        Budget::charge(html.size());
        m_result.html += html;
    }

    // Skips the current element and returns its text.
    QByteArray takeElement()
    {
        QByteArray text;
        for (int open = 1; open > 0;) {
            switch (m_reader.next()) {
            case Token::Start: ++open; break;
            case Token::Text: text.append(m_reader.text()); break;
            default: --open; break;
            }
        }
        return text;
    }

    Result<void> startElement()
    {
        const QByteArray name = qtElementName(m_reader.name());
        Attributes attributes;
        for (const auto &[key, value] : m_reader.attributes())
            attributes.insert(key.toByteArray().toLower(), value);
        if (name == "script" || attributes.value("media") == "screen"
            || attributes.value("type") == "hidden"
            || hidesContent(QString::fromUtf8(attributes.value("style")))) {
            takeElement();
            return {};
        }
        if (name == "style")
            return addStyleSheet(takeElement());
        if (name == "link") {
            takeElement();
            if (attributes.value("rel").toLower() != "stylesheet")
                return {};
            const Result<QByteArray> css = m_load(attributes.value("href"));
            return css ? addStyleSheet(*css) : Result<void>(css.error());
        }
        if (name == "input" || name == "select" || name == "svg" || name == "object")
            return m_reader.errorHere(u"Unsupported element"_s, QString::fromUtf8(name));
        if (name == "img" && !attributes.value("src").startsWith("data:")) {
            ASSIGN_OR_RETURN(const QByteArray image, m_load(attributes.value("src")));
            attributes.insert("src", "data:;base64," + image.toBase64());
        }
        addStartTag(name, attributes);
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
        const QString source = QString::fromUtf8(sheet).remove(comment);
        QString css;
        qsizetype end = 0;
        for (auto rules = atRule.globalMatch(source); rules.hasNext();) {
            const QRegularExpressionMatch rule = rules.next();
            css += source.mid(end, rule.capturedStart() - end);
            end = rule.capturedEnd();
            const QString prelude = rule.captured(1).simplified().toLower();
            if (prelude == "page"_L1)
                applyPageRule(rule.captured(3).remove(atRule), m_result);
            else if (prelude.contains(printMedia))
                css += rule.captured(3).remove(atRule);
        }
        css += source.mid(end);
        if (hidesContent(css)) {
            return m_reader.errorHere(u"Unsupported style sheet"_s,
                                      u"only a style attribute can hide an element"_s);
        }
        append("<style>" + withPixelLengths(css).remove(u'<').toUtf8() + "</style>");
        return {};
    }

    XmlReader m_reader;
    const LinkLoader &m_load;
    PrintableHtml &m_result;
    QList<QByteArray> m_tables; // The open tables, cells and captions.
};

} // namespace

Result<PrintableHtml> printableHtml(const QByteArray &xhtml, QSizeF page, const LinkLoader &load)
{
    QByteArray whole = xhtml;
    if (!whole.contains("<html"))
        whole = "<html>" + (whole.contains("<body") ? whole : "<body>" + whole + "</body>")
            + "</html>";
    const qreal margin = std::min({36.0, page.width() / 8, page.height() / 8});
    PrintableHtml result{{}, page, {margin, margin, margin, margin}};
    RETURN_IF_ERROR(HtmlConverter(whole, load, result).convert());
    return result;
}

} // namespace millrace
