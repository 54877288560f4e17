// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/source_map.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace millrace::e4x {

namespace {

bool startsCharacter(char c)
{
    return (uchar(c) & 0xC0) != 0x80;
}

// Returns whether the string whose text begins at `start` is the key in a call such as $cfg('key')
// or channelMap.get('key'). A key is no secret, and is what the reader of an error needs.
bool isMapKey(const QByteArray &source, qsizetype start)
{
    static const QRegularExpression call(QStringLiteral(
        R"((?<![\w$])(?:\$(?:c|co|s|r|g|gc|cfg)?|(?:connector|channel|source|response|global|)"
        R"(globalChannel|configuration)Map\.(?:get|put|containsKey))\(\s*['"]$)"));
    constexpr qsizetype longestCall = 48;
    return call.match(QString::fromLatin1(source.first(start).right(longestCall))).hasMatch();
}

} // namespace

qsizetype SourceMap::originalPosition(qsizetype rewritten) const
{
    const auto after = std::ranges::upper_bound(pieces, rewritten, {}, &Piece::rewritten);
    if (after == pieces.begin())
        return 0;
    const Piece &piece = *std::prev(after);
    return std::min(piece.original + (piece.isCopied ? rewritten - piece.rewritten : 0),
                    source.size());
}

QString SourceMap::maskedText(qsizetype start, qsizetype end) const
{
    QByteArray text;
    auto string = strings.begin();
    auto checked = strings.end();
    bool isKey = false;
    for (qsizetype i = start; i < end; ++i) {
        while (string != strings.end() && string->second <= i)
            ++string;
        const bool isInString = string != strings.end() && i >= string->first;
        if (isInString && std::exchange(checked, string) != string)
            isKey = isMapKey(source, string->first);
        if (!isInString || isKey)
            text += source[i];
        else if (startsCharacter(source[i]))
            text += '*';
    }
    return QString::fromUtf8(text);
}

int lineOf(QByteArrayView source, qsizetype position)
{
    const QByteArrayView before = source.first(std::min(position, source.size()));
    return 1 + int(std::count(before.begin(), before.end(), '\n'));
}

int columnOf(QByteArrayView source, qsizetype position)
{
    const QByteArrayView before = source.first(std::min(position, source.size()));
    const QByteArrayView line = before.sliced(before.lastIndexOf('\n') + 1);
    return 1 + int(std::count_if(line.begin(), line.end(), startsCharacter));
}

qsizetype positionOf(QByteArrayView source, int line, int column)
{
    qsizetype position = 0;
    for (; position < source.size(); ++position) {
        if (line > 1)
            line -= source[position] == '\n';
        else if (startsCharacter(source[position]) && --column <= 0)
            break;
    }
    return position;
}

} // namespace millrace::e4x
