// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/row_formatter.h"

#include "engine/base/literals.h"
#include "engine/text/xml/xml_escaping.h"

#include <QRegularExpression>
#include <QSet>

namespace millrace {

Result<QByteArray> RowFormatter::format(const ValueObject &row, const QByteArray &indent)
{
    // All control characters except tab and line feed, including the terminating NUL.
    static constexpr char special[] = "&<>\1\2\3\4\5\6\7\10\13\14\15\16\17\20\21\22\23\24\25\26\27"
                                      "\30\31\32\33\34\35\36\37";
    static constexpr XmlEscaper escaper(std::string_view(special, sizeof special),
                                        XmlEscaper::Range::Supplementary);
    QSet<QString> seen;
    QByteArray children;
    for (const auto &[column, value] : row) {
        if (seen.contains(column)) {
            return Error{
                ErrorCode::Invalid,
                u"Several columns are named \"%1\". Give each one its own alias."_s.arg(column)};
        }
        seen.insert(column);
        if (value.isNull())
            continue;
        const auto *bytes = value.get<QByteArray>();
        QByteArray text = bytes ? m_encoding.decode(*bytes) : value.toText().toUtf8();
        text.squeeze(); // The conversion reserves three bytes for each character.
        text = escaper.escaped(text);
        const QByteArray name = elementName(column);
        children += indent + "    <" + name;
        if (text.isEmpty())
            children += "/>\n";
        else
            children.append('>').append(text).append("</" + name + ">\n");
    }

    if (children.isEmpty())
        return QByteArray(indent + "<result/>\n");
    children.prepend(indent + "<result>\n").append(indent + "</result>\n");
    return children;
}

// The character classes are NameStartChar and NameChar of XML 1.0, section 2.3.
QByteArray RowFormatter::elementName(const QString &column)
{
    static const QString start = uR"(:A-Z_a-z\xC0-\xD6\xD8-\xF6\xF8-\x{2FF}\x{370}-\x{37D})"
                                 R"(\x{37F}-\x{1FFF}\x{200C}\x{200D}\x{2070}-\x{218F})"
                                 R"(\x{2C00}-\x{2FEF}\x{3001}-\x{D7FF}\x{F900}-\x{FDCF})"
                                 R"(\x{FDF0}-\x{FFFD}\x{10000}-\x{EFFFF})"_s;
    static const QRegularExpression forbidden(
        uR"(^[^%1]|[^%1.0-9\xB7\x{300}-\x{36F}\x{203F}\x{2040}-]+)"_s.arg(start));
    QByteArray &name = m_names[column];
    if (name.isEmpty())
        name = column.trimmed().isEmpty() ? QByteArray("_")
                                          : QString(column).replace(forbidden, u"_"_s).toUtf8();
    return name;
}

} // namespace millrace
