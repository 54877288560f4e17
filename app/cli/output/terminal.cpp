// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/terminal.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <cwchar>
#include <sys/ioctl.h>

namespace millrace::commands {

int terminalColumns(int descriptor)
{
    winsize size = {};
    return ::ioctl(descriptor, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : 80;
}

namespace {

int characterWidth(uint character)
{
    const int width = ::wcwidth(wchar_t(character));
    return width < 0 ? 1 : width; // Unknown in this locale.
}

QString wrappedLine(const QString &line, int width)
{
    // Captures the spaces and the next word. A command counts as one: it is in quotes, or it begins
    // the line or follows a colon, and then takes the rest.
    static const QRegularExpression word(
        uR"((\s*)("millrace [^"]*"\S*|(?:(?<=: )|(?<=^\s\s)|(?<=^\s{4}))millrace .*|\S+))"_s);
    if (displayWidth(line) <= width)
        return line;

    QStringList lines;
    QString indent;
    for (const QRegularExpressionMatch &match : word.globalMatch(line)) {
        if (lines.isEmpty()) {
            lines << match.captured();
            indent = match.captured(1) + u"  "_s;
        } else if (displayWidth(lines.last()) + displayWidth(match.captured()) <= width) {
            lines.last() += match.captured();
        } else {
            lines << indent + match.captured(2);
        }
    }
    return lines.join(u'\n');
}

} // namespace

QString wrappedForTerminal(const QString &text, int width)
{
    QStringList lines = text.split(u'\n');
    for (QString &line : lines)
        line = wrappedLine(line, width);
    return lines.join(u'\n');
}

int displayWidth(QStringView text)
{
    int width = 0;
    for (const uint character : text.toUcs4())
        width += characterWidth(character);
    return width;
}

QString elided(QString text, int width)
{
    if (displayWidth(text) <= width)
        return text;
    qsizetype length = 0;
    int remaining = width - 3;
    for (const uint character : text.toUcs4()) {
        remaining -= characterWidth(character);
        if (remaining < 0)
            break;
        length += QChar::requiresSurrogates(character) ? 2 : 1;
    }
    return text.left(length) + u"..."_s;
}

QString escapedForTerminal(QStringView text)
{
    QString escaped;
    for (const uint character : text.toUcs4()) {
        const auto units = QChar::fromUcs4(character);
        const QChar::Category category = QChar::category(character);
        if (category != QChar::Other_Control && category != QChar::Other_Format
            && category != QChar::Separator_Line && category != QChar::Separator_Paragraph) {
            escaped += QStringView(units);
        } else if (character == '\n' || character == '\r' || character == '\t') {
            escaped += character == '\n' ? u"\\n"_s : character == '\r' ? u"\\r"_s : u"\\t"_s;
        } else {
            for (const char16_t unit : units)
                escaped += u"\\u"_s + QString::number(int(unit), 16).rightJustified(4, u'0');
        }
    }
    return escaped;
}

QString escapedLinesForTerminal(QString text)
{
    text.replace(u"\r\n"_s, u"\n"_s);
    QString escaped;
    qsizetype start = 0;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (text.at(at) != u'\n' && text.at(at) != u'\t')
            continue;
        escaped += escapedForTerminal(QStringView(text).sliced(start, at - start)) + text.at(at);
        start = at + 1;
    }
    return escaped + escapedForTerminal(QStringView(text).sliced(start));
}

} // namespace millrace::commands
