// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/script_text.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace::authoring::mapping {

QString literal(const QString &text)
{
    QString result = u"'"_s;
    for (const QChar c : text) {
        if (c == u'\'' || c == u'\\')
            result.append(u'\\').append(c);
        else if (c == u'\n')
            result += u"\\n"_s;
        else if (!c.isPrint() && !c.isSurrogate())
            result += u"\\u%1"_s.arg(uint(c.unicode()), 4, 16, QChar(u'0'));
        else
            result += c;
    }
    return result + u'\'';
}

QString literals(const QStringList &texts)
{
    QStringList all;
    for (const QString &text : texts)
        all << literal(text);
    return all.join(u", "_s);
}

QString withoutGuards(QString expression)
{
    static const QRegularExpression item(uR"(\bXMLList\(([^()]*\])\))"_s);
    static const QRegularExpression firstPart(uR"(\bXMLList\(([^()]*)\.children\(\)\[0\]\))"_s);
    static const QRegularExpression anyNamespace(
        uR"(\.(@?)\*::(?|([A-Za-z_$][\w$]*)|\['([^']*)'\]))"_s);
    while (expression.contains(item))
        expression.replace(item, uR"(\1)"_s);
    return expression.replace(firstPart, uR"(\1)"_s).replace(anyNamespace, uR"(['\1\2'])"_s);
}

bool TextCursor::skip(QStringView text)
{
    if (!m_rest.startsWith(text))
        return false;
    m_rest.remove(0, text.size());
    return true;
}

bool TextCursor::skipLast(QStringView text)
{
    if (!m_rest.endsWith(text))
        return false;
    m_rest.chop(text.size());
    return true;
}

std::optional<QString> TextCursor::string()
{
    if (!m_rest.startsWith(u'\'') && !m_rest.startsWith(u'"'))
        return std::nullopt;

    QString value;
    for (qsizetype at = 1; at < m_rest.size(); ++at) {
        QChar c = m_rest.at(at);
        if (c == m_rest.at(0)) {
            m_rest.remove(0, at + 1);
            return value;
        }
        if (c == u'\\' && ++at < m_rest.size()) {
            c = m_rest.at(at);
            bool isKnown = !c.isLetterOrNumber() && !c.isSpace();
            if (c == u'n') {
                c = u'\n';
                isKnown = true;
            } else if (c == u'u') {
                c = QChar(m_rest.mid(at + 1, 4).toUShort(&isKnown, 16));
                at += 4;
            }
            if (!isKnown)
                break;
        }
        value += c;
    }
    return std::nullopt;
}

QString TextCursor::word()
{
    qsizetype size = 0;
    while (size < m_rest.size() && (m_rest.at(size).isLetterOrNumber() || m_rest.at(size) == u'_'))
        ++size;
    const QString found = m_rest.first(size);
    m_rest.remove(0, size);
    return found;
}

QStringList TextCursor::strings()
{
    QStringList values;
    for (;;) {
        if (const std::optional<QString> value = string())
            values << *value;
        else if (!m_rest.isEmpty() && QStringView(u"[], \n").contains(m_rest.at(0)))
            m_rest.remove(0, 1);
        else
            return values;
    }
}

} // namespace millrace::authoring::mapping
