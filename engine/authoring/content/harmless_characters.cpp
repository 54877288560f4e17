// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/harmless_characters.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/patient_fields.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring {

namespace {

bool isHarmless(FieldContent content, CodeTexts codeTexts)
{
    if (content == FieldContent::CodeText)
        return codeTexts == CodeTexts::Shown;
    return content == FieldContent::Code || content == FieldContent::Label
        || content == FieldContent::Reference;
}

// For each character of a content, whether it may be shown.
using Harmless = std::vector<bool>;

void allow(Harmless &harmless, qsizetype start, qsizetype end)
{
    std::fill(harmless.begin() + start, harmless.begin() + end, true);
}

// Allows well-formed tags, without the values of their attributes.
void allowXmlMarkup(const QString &text, Harmless &harmless)
{
    static const QRegularExpression markup(
        uR"(<!--.*?(?:-->|$)|<!\[CDATA\[.*?(?:\]\]>|$)|)"
        uR"(<[/?]?([\w.:-]++)(?:\s++[\w.:-]++\s*=\s*(?:"[^"]*+"|'[^']*+'))*+\s*[/?]?>)"_s,
        QRegularExpression::DotMatchesEverythingOption);

    // The serializer of HL7 v2 makes an element of any line, whatever it says.
    const bool isHl7 = QStringView(text).left(200).contains(u"<HL7Message");
    for (const QRegularExpressionMatch &match : markup.globalMatch(text)) {
        const QStringView name = match.capturedView(1);
        const bool isHl7Name = name == u"HL7Message" || name.indexOf(u'.') == 3 || name.size() == 3;
        if (name.isEmpty() || (isHl7 && !isHl7Name))
            continue;
        QChar quote;
        for (qsizetype at = match.capturedStart(); at < match.capturedEnd(); ++at) {
            const QChar c = text[at];
            harmless[size_t(at)] = quote.isNull() || c == quote;
            if (quote.isNull() && (c == u'"' || c == u'\''))
                quote = c;
            else if (c == quote)
                quote = QChar();
        }
    }
}

// Allows punctuation, the names of members, and true, false and null.
void allowJsonMarkup(const QString &text, Harmless &harmless)
{
    for (qsizetype at = 0; at < text.size(); ++at) {
        for (const QStringView word : {QStringView(u"true"), {u"false"}, {u"null"}}) {
            if (QStringView(text).sliced(at).startsWith(word))
                allow(harmless, at, at + word.size());
        }
        if (QStringView(u"{}[],:\"").contains(text[at]))
            allow(harmless, at, at + 1);
        if (text[at] != u'"')
            continue;
        const qsizetype start = at++;
        for (; at < text.size() && text[at] != u'"'; ++at)
            at += text[at] == u'\\' ? 1 : 0;
        if (at >= text.size())
            return;
        qsizetype next = at + 1;
        while (next < text.size() && text[next].isSpace())
            ++next;
        allow(harmless, next < text.size() && text[next] == u':' ? start : at, at + 1);
    }
}

// Allows the delimiters and the names of segments, if `text` is an X12 interchange.
void allowX12Markup(const QString &text, Harmless &harmless)
{
    static const QRegularExpression header(
        uR"(\A\s*ISA([^\w\s])(?:(?:(?!\1).){0,15}\1){15}(\W)([^\w ]))"_s);
    const QRegularExpressionMatch match = header.match(text);
    if (!match.hasMatch())
        return;

    const auto delimiter = [&match](int group) {
        return QRegularExpression::escape(match.captured(group));
    };
    const QRegularExpression markup(uR"((?:\A|%3)\s*[A-Z][A-Z\d]{1,2}%1|%1|%2|%3)"_s.arg(
        delimiter(1), delimiter(2), delimiter(3)));
    for (const QRegularExpressionMatch &each : markup.globalMatch(text))
        allow(harmless, each.capturedStart(), each.capturedEnd());
}

void allowHl7Fields(const QString &text, TextKind kind, const std::vector<FieldRange> &fields,
                    CodeTexts codeTexts, Harmless &harmless)
{
    const Hl7Names names = Hl7Names::ofMessage(text);
    std::vector<Hl7Value> values;
    values.reserve(fields.size());
    for (const FieldRange &range : fields)
        values.push_back(
            {range.path, QStringView(text).sliced(range.start, range.end - range.start)});
    const std::vector<FieldContent> contents = classifyValues(names, values);

    const FieldPath *last = nullptr;
    bool isSegment = true;
    for (size_t i = 0; i < fields.size(); ++i) {
        const FieldRange &range = fields[i];
        const FieldPath &path = range.path;
        if (!last || last->segment != path.segment || last->occurrence != path.occurrence) {
            const qsizetype from = std::max(0, range.start - 4);
            const qsizetype name = QStringView(text).mid(from, 4).indexOf(path.segment);
            // The rest of a wrapped line can start with the letters of a segment, as in ROLAND.
            isSegment = kind != TextKind::Hl7 || name >= 0;
            if (name >= 0 && isSegmentName(path.segment))
                allow(harmless, from + name, from + name + path.segment.size());
        }
        last = &path;
        std::fill(harmless.begin() + range.start, harmless.begin() + range.end,
                  isSegment && isHarmless(contents[i], codeTexts));
    }
}

} // namespace

std::vector<bool> harmlessCharacters(const QString &text, TextKind kind,
                                     const std::vector<FieldRange> &fields, CodeTexts codeTexts)
{
    Harmless harmless(size_t(text.size()));
    if (kind == TextKind::Xml)
        allowXmlMarkup(text, harmless);
    else if (kind == TextKind::Json)
        allowJsonMarkup(text, harmless);
    else
        allowX12Markup(text, harmless);
    for (qsizetype at = 0; kind == TextKind::Hl7 && at < text.size(); ++at) // The delimiters.
        harmless[size_t(at)] = text.at(at).unicode() < 0x80 && !text.at(at).isLetterOrNumber();
    if (!fields.empty())
        allowHl7Fields(text, kind, fields, codeTexts, harmless);
    return harmless;
}

} // namespace millrace::authoring
