// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/known_damage.h"

#include "engine/base/literals.h"
#include "engine/channel/warnings/channel_wording.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/datatype/json/json_numbers.h"
#include "engine/datatype/output_check.h"
#include "engine/model/message/run_record.h"
#include "engine/script/undecoded_text.h"
#include "engine/text/kept_bytes.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

bool hasOneOf(const QByteArray &text, const QByteArrayList &parts)
{
    return std::ranges::any_of(parts, [&](const QByteArray &part) { return text.contains(part); });
}

// A short piece, or a part of a word, may be anything.
bool hasWordOf(const QByteArray &text, const QByteArrayList &words)
{
    constexpr qsizetype minLength = 3;
    const auto isLetterAt = [&text](qsizetype at) {
        return at >= 0 && at < text.size() && QChar::isLetter(uchar(text[at]));
    };
    return std::ranges::any_of(words, [&](const QByteArray &word) {
        if (word.size() < minLength)
            return false;
        for (qsizetype at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
            const bool followsEscape = at >= 2 && text[at - 2] == '\\'; // As in JSON's "\nword".
            if ((followsEscape || !isLetterAt(at - 1)) && !isLetterAt(at + word.size()))
                return true;
        }
        return false;
    });
}

void addKnownDamage(ConnectorMessage &message, KnownDamage damage)
{
    if (std::ranges::count(runOf(message).knownDamage, damage) == 0)
        editRun(message).knownDamage.push_back(std::move(damage));
}

// The two sides of a line break that does not end a segment.
struct CutValue
{
    QByteArray before;
    QByteArray lineBreak;
    QByteArray after;
};

// A break like those between the segments may be converted with them. That changes nothing.
KnownDamage damageOfCut(const Diagnostic &warning, const CutValue &cut,
                        const QByteArray &segmentEnd)
{
    static const QRegularExpression piece(uR"([^|^~&\\<>"\s]+)"_s);
    const auto piecesOf = [](const QByteArray &text) {
        QByteArrayList pieces;
        for (const QRegularExpressionMatch &match : piece.globalMatch(QString::fromLatin1(text)))
            pieces += match.captured().toLatin1();
        return pieces;
    };

    KnownDamage damage{warning};
    damage.firstField = int(cut.before.count('|'));
    const QByteArray field = cut.before.sliced(cut.before.lastIndexOf('|') + 1);
    for (const QByteArrayList &pieces : {piecesOf(field), piecesOf(cut.after)}) {
        const auto longest = std::ranges::max_element(pieces, {}, &QByteArray::size);
        if (longest != pieces.end())
            damage.signs += *longest;
    }

    const QByteArray start = cut.after.trimmed().split('|').first();
    const QByteArrayList breaks = cut.lineBreak == segmentEnd ? QByteArrayList{"\r", "\n", "\r\n"}
                                                              : QByteArrayList{cut.lineBreak};
    for (const QByteArray &each : breaks)
        damage.intactForms += QByteArray(field + each + cut.after.first(cut.after.indexOf(start))
                                         + start);
    return damage;
}

} // namespace

void noteOutsideText(ConnectorMessage &message, const QByteArray &text)
{
    QByteArrayList marks = suspectMarksIn(text);
    if (keptBytesIn(text) == KeptBytes::Escaped)
        marks += keptBytesMark;
    for (const QByteArray &mark : std::as_const(marks)) {
        if (!runOf(message).outsideMarks.contains(mark))
            editRun(message).outsideMarks += mark;
    }
}

void noteDamage(ConnectorMessage &message, const Diagnostic &warning, const QByteArrayList &signs)
{
    if (signs.isEmpty())
        return;

    // A script may parse thousands of texts, and each entry costs a pass over the output.
    std::vector<KnownDamage> &known = editRun(message).knownDamage;
    if (!known.empty() && known.back().warning == warning)
        known.back().signs += signs;
    else
        known.push_back({warning, signs});
    const bool hasContent = message.sent || message.deferredSent;
    if (message.isSource() || (hasContent && message.encoded))
        message.addWarning(scriptWarning(warning));
}

void noteCutValues(ConnectorMessage &message, const QByteArray &content)
{
    constexpr int maxCuts = 50;
    static const QRegularExpression linePattern(uR"(([^\r\n]*)(\r\n|\r|\n|$))"_s);
    static const QRegularExpression segmentStart(uR"(^\x0b?([A-Z][A-Z\d]{2})([^\w\s]|$))"_s);
    static const QRegularExpression visible(uR"([^\x00- ])"_s);

    CutValue cut;
    QByteArray segmentEnd;
    QString segment;
    int number = 0;
    int cuts = 0;
    for (const QRegularExpressionMatch &match :
         linePattern.globalMatch(QString::fromLatin1(content))) {
        const QString line = match.captured(1);
        const QByteArray lineBreak = match.captured(2).toLatin1();
        ++number;
        if (!line.contains(visible)) {
            cut.lineBreak += line.toLatin1() + lineBreak;
            continue;
        }

        if (const QRegularExpressionMatch start = segmentStart.match(line); start.hasMatch()) {
            segment = start.captured(1);
        } else if (!segment.isEmpty() && cuts++ < maxCuts) {
            cut.after = line.toLatin1();
            const Diagnostic warning = diagnostic("broken-segment/received"_code,
                                                  {QString::number(number), segment});
            addKnownDamage(message, damageOfCut(warning, cut, segmentEnd));
        }

        cut = {line.toLatin1(), lineBreak, {}};
        if (segmentEnd.isEmpty())
            segmentEnd = lineBreak;
    }
}

bool isRoutedWord(const Diagnostic &warning)
{
    return warning.is("routed-damage/word"_code);
}

void noteRoutedWords(ConnectorMessage &source)
{
    for (const Diagnostic &warning : std::as_const(source.warnings)) {
        if (isRoutedWord(warning))
            addKnownDamage(source, {warning, {warning.arguments.last().toLatin1()}});
    }
}

Diagnostics knownDamageIn(const QByteArray &output, const ConnectorMessage &message)
{
    Diagnostics found;
    for (const KnownDamage &damage : runOf(message).knownDamage) {
        const bool hasSign = damage.warning.is("rounded-number"_code)
            ? !numbersIn(output, damage.signs).isEmpty()
            : damage.warning.is("broken-segment"_code) ? hasWordOf(output, damage.signs)
                                                       : hasOneOf(output, damage.signs);
        // Base64 can spell NaN, and JSON has a null of its own.
        const bool isByChance = hasSign && isRoutedWord(damage.warning)
            && !suspectMarksIn(output).contains(markOfWord(damage.signs.first()));
        if (hasSign && !isByChance && !hasOneOf(output, damage.intactForms))
            found += damage.warning;
    }
    return found;
}

Diagnostics cutValuesRead(const QByteArray &payload, const ConnectorMessage &message,
                          const ChannelWording &wording)
{
    Diagnostics found;
    for (const KnownDamage &damage : runOf(message).knownDamage) {
        const bool isRead = damage.warning.is("broken-segment/received"_code)
            && wording.mayRead(damage.warning.arguments.last(), damage.firstField);
        if (isRead && !hasOneOf(payload, damage.intactForms))
            found += damage.warning;
    }
    return found;
}

} // namespace millrace
