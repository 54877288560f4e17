// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2_strict/strict_value.h"

#include "engine/base/byte_builder.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <cctype>

namespace millrace {

namespace {

struct EscapedCharacter
{
    QByteArrayView code;
    QByteArrayView character;
};

std::array<EscapedCharacter, 6> escapedCharacters(const Er7Delimiters &delimiters)
{
    return {{{"F", delimiters.field},
             {"S", delimiters.component},
             {"T", delimiters.subcomponent},
             {"R", delimiters.repetition},
             {"E", delimiters.escape},
             {"X000d", "\r"}}};
}

bool isFormattingCommand(QByteArrayView code)
{
    return code.startsWith('.') || code == "H" || code == "N";
}

// C, M and X take hexadecimal digits, so the folder in "\\pacs\Cardio\1.pdf" is text.
bool isKeptSequence(QByteArrayView code)
{
    if (isFormattingCommand(code) || code.startsWith('Z'))
        return true;
    if (code.size() < 2)
        return false;
    const QByteArrayView digits = code.sliced(1);
    const bool hasLength = code.front() == 'X' || (code.front() == 'C' && digits.size() == 4)
        || (code.front() == 'M' && (digits.size() == 4 || digits.size() == 6));
    return hasLength && std::ranges::all_of(digits, [](char c) { return std::isxdigit(uchar(c)); });
}

// Returns what is between the escape character that starts `text` and the next one. It is empty if
// a delimiter or the end of the text comes first.
QByteArrayView escapeCodeAt(QByteArrayView text, const Er7Delimiters &delimiters)
{
    text = text.sliced(delimiters.escape.size());
    const QByteArrayView code = text.first(
        std::max<qsizetype>(0, findDelimiter(text, delimiters.escape)));
    for (const EscapedCharacter &escaped : escapedCharacters(delimiters)) {
        if (findDelimiter(code, escaped.character) >= 0)
            return {};
    }
    return code;
}

void appendEscaped(ByteBuilder &out, QByteArrayView text, const Er7Delimiters &delimiters)
{
    const auto characters = escapedCharacters(delimiters);
    std::array<bool, 256> mayBeSpecial{};
    for (const EscapedCharacter &escaped : characters)
        mayBeSpecial[uchar(escaped.character.front())] = true;
    while (!text.isEmpty()) {
        const char *special = std::find_if(text.begin(), text.end(),
                                           [&](char c) { return mayBeSpecial[uchar(c)]; });
        out.append(QByteArrayView(text.begin(), special));
        text = QByteArrayView(special, text.end());
        if (text.isEmpty())
            return;
        QByteArrayView taken = characterAt(text, 0);
        const auto found = std::ranges::find(characters, taken, &EscapedCharacter::character);
        const QByteArrayView code = taken == delimiters.escape ? escapeCodeAt(text, delimiters)
                                                               : QByteArrayView();
        if (isKeptSequence(code)) {
            taken = text.first(code.size() + 2 * taken.size());
            out.append(taken);
        } else if (found == characters.end()) {
            out.append(taken);
        } else {
            for (const QByteArrayView part : {delimiters.escape, found->code, delimiters.escape})
                out.append(part);
        }
        text = text.sliced(taken.size());
    }
}

// Replaces each line break and the white space around it with a space.
QByteArray joinedLines(const QByteArray &text)
{
    if (!text.contains('\n'))
        return text;
    QByteArrayList lines = text.split('\n');
    for (QByteArray &line : lines)
        line = line.trimmed();
    lines.removeAll(QByteArray());
    return lines.join(' ');
}

struct FormatRule
{
    QByteArrayView type;
    QString description;
    QRegularExpression pattern;
};

std::vector<FormatRule> formatRules()
{
    const auto rule = [](QByteArrayView type, const QString &description, const QString &pattern) {
        return FormatRule{type, description,
                          QRegularExpression(QRegularExpression::anchoredPattern(pattern))};
    };

    const QString seconds = uR"(([0-5]\d(\.\d{1,4})?)?)"_s;
    const QString time = uR"(([012]\d([0-5]\d%1)?)?)"_s.arg(seconds);
    const QString timeWithMinutes = uR"(([012]\d[0-5]\d%1)?)"_s.arg(seconds);
    const QString date = uR"((\d{4}([01]\d(\d\d%1)?)?)?)"_s;
    const QString zone = uR"(([-+]\d{4})?)"_s;
    return {
        rule("SI", u"a non-negative integer"_s, uR"(\d*+)"_s),
        rule("NM", u"a number"_s, uR"([-+]?\d*+\.?\d*+)"_s),
        rule("DT", u"a date, YYYY[MM[DD]]"_s, date.arg(QString())),
        rule("TM", u"a time, HH[MM[SS[.SSSS]]][+ZZZZ]"_s, time + zone),
        rule("DTM", u"a date and time, YYYY[MM[DD[HH[MM[SS[.SSSS]]]]]][+ZZZZ]"_s,
             date.arg(time) + zone),
        rule("TSComponentOne", u"a date and time, YYYY[MM[DD[HHMM[SS[.SSSS]]]]][+ZZZZ]"_s,
             date.arg(timeWithMinutes) + zone),
        rule("TN", u"a US phone number, [NN ][(999)]999-9999[X99999][B99999][C text]"_s,
             uR"((\d\d? )?(\(\d{3}\))?\d{3}-\d{4}(X\d{1,5})?(B\d{1,5})?(C.*)?)"_s),
    };
}

} // namespace

Hl7Spacing spacingOfField(QByteArrayView segment, qsizetype field)
{
    return (segment == "NTE" && field == 3) || (segment == "OBX" && field == 5)
        ? Hl7Spacing::Preserve
        : Hl7Spacing::Trim;
}

QByteArrayView firstHl7Value(QByteArrayView er7, const Er7Delimiters &delimiters)
{
    PieceReader(er7, delimiters.component).next(er7);
    PieceReader(er7, delimiters.subcomponent).next(er7);
    return er7;
}

Hl7Text decodeHl7Text(QByteArrayView er7, const Er7Delimiters &delimiters)
{
    const auto characters = escapedCharacters(delimiters);
    Hl7Text text(1);
    for (qsizetype at = 0; (at = findDelimiter(er7, delimiters.escape)) >= 0;) {
        Budget::spend(1);
        text.back().text += er7.first(at);
        er7 = er7.sliced(at);
        const QByteArrayView code = escapeCodeAt(er7, delimiters);
        const auto found = std::ranges::find(characters, code, &EscapedCharacter::code);
        const bool isSequence = found != characters.end() || isKeptSequence(code);
        const qsizetype length = delimiters.escape.size() * (isSequence ? 2 : 1)
            + (isSequence ? code.size() : 0);
        if (isFormattingCommand(code)) {
            Budget::charge(4 * sizeof(Hl7TextRun));
            text.push_back({code.toByteArray(), true});
            text.emplace_back();
        } else {
            text.back().text += found != characters.end() ? found->character : er7.first(length);
        }
        er7 = er7.sliced(length);
    }

    text.back().text += er7;
    return text;
}

QByteArray encodeHl7Text(const Hl7Text &text, const Er7Delimiters &delimiters, Hl7Spacing spacing)
{
    const Budget::Scope temporary;
    ByteBuilder out(0);
    for (const Hl7TextRun &run : text) {
        if (run.isCommand) {
            // A command that contains a delimiter is thereby written as text.
            const QByteArray escape = delimiters.escape.toByteArray();
            const QByteArray sequence = escape + run.text + escape;
            if (escapeCodeAt(sequence, delimiters) == run.text)
                out.append(sequence);
            else
                appendEscaped(out, sequence, delimiters);
        } else {
            appendEscaped(out, spacing == Hl7Spacing::Trim ? joinedLines(run.text) : run.text,
                          delimiters);
        }
    }
    return spacing == Hl7Spacing::Trim ? out.take().trimmed() : out.take();
}

QString hl7ValueProblem(const Hl7Type &type, QByteArrayView value, QByteArrayView version)
{
    if (value.isEmpty() || value == "\"\"")
        return {};
    if (type.name == "NULLDT")
        return u"empty, because it is withdrawn"_s;
    if (type.name == "FT" || type.name == "ID" || type.name == "IS") {
        const qsizetype limit = type.name == "FT" ? 32000 : 200;
        return utf16Length(value) > limit ? u"at most %1 characters long"_s.arg(limit) : QString();
    }
    if (type.name == "DTM" && version < "2.5")
        return {};
    static const std::vector<FormatRule> rules = formatRules();
    const auto rule = std::ranges::find(rules, QByteArrayView(type.name), &FormatRule::type);
    return rule == rules.end() || rule->pattern.match(QString::fromUtf8(value)).hasMatch()
        ? QString()
        : rule->description;
}

} // namespace millrace
