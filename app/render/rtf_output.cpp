// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/render/rtf_output.h"

#include <QBuffer>
#include <QImage>
#include <QTextBlock>
#include <QTextList>
#include <QTextTable>
#include <QUrl>

#include <algorithm>
#include <array>
#include <utility>

namespace millrace {

namespace {

constexpr qreal twipsPerPoint = 20;
constexpr qreal twipsPerPixel = 15;
constexpr qreal twipsPerIndent = 360;

QByteArray control(const char *word, qreal value)
{
    return '\\' + QByteArray(word) + QByteArray::number(qRound(value));
}

QByteArray escapedRtf(const QString &text)
{
    QByteArray rtf;
    for (const QChar c : text) {
        if (c == u'\\' || c == u'{' || c == u'}')
            rtf.append('\\').append(c.toLatin1());
        else if (c == QChar::LineSeparator)
            rtf += "\\line ";
        else if (c == u'\t')
            rtf += "\\tab ";
        else if (c < u' ' || c > u'~')
            rtf += control("u", qint16(c.unicode())) + '?';
        else
            rtf += c.toLatin1();
    }
    return rtf;
}

template<typename T>
int tableIndex(QList<T> &table, const T &item)
{
    if (!table.contains(item))
        table.append(item);
    return int(table.indexOf(item));
}

// Returns the right edge of each column. Those without a width get an equal share of the rest.
QList<qreal> columnEdges(const QTextTable &table, qreal width)
{
    const QList<QTextLength> constraints = table.format().columnWidthConstraints();
    QList<qreal> edges(table.columns(), 0.0);
    qreal rest = width;
    for (qsizetype column = 0; column < edges.size(); ++column) {
        if (constraints.value(column).type() != QTextLength::VariableLength)
            edges[column] = constraints[column].value(width / twipsPerPixel) * twipsPerPixel;
        rest -= edges[column];
    }
    const qreal share = std::max(twipsPerIndent, rest / std::max(1, int(edges.count(0.0))));
    qreal right = 0;
    for (qreal &edge : edges) {
        right += edge > 0 ? edge : share;
        edge = right;
    }
    for (qreal &edge : edges)
        edge *= std::min<qreal>(1, width / right);
    return edges;
}

class RtfWriter
{
public:
    RtfWriter(const QTextDocument &document, qreal widthTwips)
        : m_document(document), m_width(widthTwips)
    {}

    QByteArray write(const QByteArray &pageSetup)
    {
        writeContent(m_document.rootFrame()->begin());
        QByteArray head = "{\\rtf1\\ansi\\ansicpg1252\\deff0\\uc1{\\fonttbl";
        for (int i = 0; i < m_fonts.size(); ++i)
            head += '{' + control("f", i) + "\\fnil " + escapedRtf(m_fonts[i].remove(u';')) + ";}";
        head += "}{\\colortbl;";
        for (const QColor &color : std::as_const(m_colors)) {
            head += control("red", color.red()) + control("green", color.green())
                + control("blue", color.blue()) + ';';
        }
        return head + '}' + pageSetup + '\n' + m_body + "\\par}\n";
    }

private:
    // Leaves the last paragraph open, because a cell ends it with \cell instead of \par.
    void writeContent(QTextFrame::iterator item)
    {
        for (bool isOpen = false; !item.atEnd(); ++item) {
            if (isOpen)
                m_body += "\\par\n";
            const auto *table = qobject_cast<const QTextTable *>(item.currentFrame());
            isOpen = !table || m_isInTable;
            if (table && m_isInTable)
                writeNestedTable(*table);
            else if (table)
                writeTable(*table);
            else if (item.currentFrame())
                writeContent(item.currentFrame()->begin());
            else
                writeParagraph(item.currentBlock());
        }
    }

    void writeTable(const QTextTable &table)
    {
        const QList<qreal> edges = columnEdges(table, m_width);
        m_isInTable = true;
        for (int row = 0; row < table.rows(); ++row) {
            QList<QTextTableCell> cells;
            m_body += "\\trowd\\trgaph60";
            for (int column = 0; column < table.columns();) {
                const QTextTableCell cell = table.cellAt(row, column);
                cells.append(cell);
                column = std::min(column + std::max(1, cell.columnSpan()), table.columns());
                if (cell.rowSpan() > 1)
                    m_body += cell.row() == row ? "\\clvmgf" : "\\clvmrg";
                if (table.format().border() > 0) {
                    for (const char *side : {"t", "l", "b", "r"})
                        m_body.append("\\clbrdr").append(side).append("\\brdrs\\brdrw10");
                }
                writeColor("clcbpat", cell.format().background());
                m_body += control("cellx", edges[column - 1]);
            }
            for (const QTextTableCell &cell : std::as_const(cells)) {
                m_body += "\\pard\\intbl";
                if (cell.row() == row)
                    writeContent(cell.begin());
                m_body += "\\cell\n";
            }
            m_body += "\\row\n";
        }
        m_isInTable = false;
    }

    void writeNestedTable(const QTextTable &table)
    {
        for (int row = 0; row < table.rows(); ++row) {
            for (int column = 0; column < table.columns(); ++column) {
                const QTextTableCell cell = table.cellAt(row, column);
                if (cell.row() == row && cell.column() == column)
                    writeContent(cell.begin());
                m_body += column + 1 < table.columns() ? "\\tab " : "\\line ";
            }
        }
    }

    void writeParagraph(const QTextBlock &block)
    {
        const QTextBlockFormat format = block.blockFormat();
        const QTextList *list = block.textList();
        const int indent = list ? list->format().indent() : format.indent();
        m_body += m_isInTable ? "\\pard\\intbl" : "\\pard";
        m_body += control("sb", format.topMargin() * twipsPerPixel)
            + control("sa", format.bottomMargin() * twipsPerPixel)
            + control("li", format.leftMargin() * twipsPerPixel + indent * twipsPerIndent);
        writeIf(format.alignment().testFlag(Qt::AlignHCenter), "\\qc");
        writeIf(format.alignment().testFlag(Qt::AlignRight), "\\qr");
        writeIf(format.alignment().testFlag(Qt::AlignJustify), "\\qj");
        writeIf(format.pageBreakPolicy().testFlag(QTextFormat::PageBreak_AlwaysBefore), "\\pagebb");
        writeIf(format.hasProperty(QTextFormat::BlockTrailingHorizontalRulerWidth),
                "\\brdrb\\brdrs\\brdrw10");
        writeColor("cbpat", format.background());
        if (list) {
            const bool isNumbered = list->format().style() <= QTextListFormat::ListDecimal;
            m_body += control("fi", -twipsPerIndent) + ' '
                + (isNumbered ? escapedRtf(list->itemText(block)) : QByteArray("\\bullet"))
                + "\\tab";
        }

        for (auto item = block.begin(); !item.atEnd(); ++item) {
            const QTextFragment fragment = item.fragment();
            if (fragment.charFormat().isImageFormat())
                m_body +=
                    picture(fragment.charFormat().toImageFormat()).repeated(fragment.length());
            else
                writeText(fragment.text(), fragment.charFormat());
        }
        writeIf(format.pageBreakPolicy().testFlag(QTextFormat::PageBreak_AlwaysAfter), "\\page");
    }

    void writeText(const QString &text, const QTextCharFormat &format)
    {
        const QFont font = format.font().resolve(m_document.defaultFont());
        qreal points = font.pixelSize() > 0 ? font.pixelSize() * twipsPerPixel / twipsPerPoint
                                            : font.pointSizeF();
        if (format.hasProperty(QTextFormat::FontSizeAdjustment)) { // Headings and <font size>.
            constexpr std::array sizes{8, 10, 12, 14, 18, 24, 29};
            points = sizes[size_t(
                std::clamp(format.intProperty(QTextFormat::FontSizeAdjustment) + 2, 0, 6))];
        }
        m_body += '{' + control("f", tableIndex(m_fonts, font.family()))
            + control("fs", 2 * points);
        writeIf(font.bold(), "\\b");
        writeIf(font.italic(), "\\i");
        writeIf(font.underline(), "\\ul");
        writeIf(font.strikeOut(), "\\strike");
        writeIf(format.verticalAlignment() == QTextCharFormat::AlignSuperScript, "\\super");
        writeIf(format.verticalAlignment() == QTextCharFormat::AlignSubScript, "\\sub");
        writeColor("cf", format.foreground());
        writeColor("chcbpat", format.background());
        m_body += ' ' + escapedRtf(text) + '}';
    }

    QByteArray picture(const QTextImageFormat &format) const
    {
        const auto image =
            m_document.resource(QTextDocument::ImageResource, QUrl(format.name())).value<QImage>();
        QSizeF size = image.size();
        if (format.height() > 0)
            size *= format.height() / size.height();
        if (format.width() > 0 && format.height() > 0)
            size.setWidth(format.width());
        else if (format.width() > 0)
            size *= format.width() / size.width();
        size *= std::min(twipsPerPixel, m_width / size.width());
        QBuffer png;
        image.save(&png, "png");
        return "{\\pict\\pngblip" + control("picw", image.width()) + control("pich", image.height())
            + control("picwgoal", size.width()) + control("pichgoal", size.height()) + ' '
            + png.data().toHex() + '}';
    }

    void writeIf(bool condition, const char *words)
    {
        if (condition)
            m_body += words;
    }

    void writeColor(const char *word, const QBrush &brush)
    {
        if (brush.style() != Qt::NoBrush && brush.color().alpha() > 0)
            m_body += control(word, tableIndex(m_colors, brush.color()) + 1);
    }

    const QTextDocument &m_document;
    const qreal m_width;
    QByteArray m_body;
    QStringList m_fonts;
    QList<QColor> m_colors;
    bool m_isInTable = false;
};

} // namespace

QByteArray toRtf(const QTextDocument &document, QSizeF page, QMarginsF margins)
{
    page *= twipsPerPoint;
    margins *= twipsPerPoint;
    return RtfWriter(document, page.shrunkBy(margins).width())
        .write(control("paperw", page.width()) + control("paperh", page.height())
               + control("margl", margins.left()) + control("margt", margins.top())
               + control("margr", margins.right()) + control("margb", margins.bottom()));
}

} // namespace millrace
