// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/viewer/patient_mask.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/patient_fields.h"
#include "engine/base/literals.h"
#include "engine/model/error_text.h"
#include "engine/model/error_wording.h"
#include "engine/search/field_search.h"
#include "engine/search/field_stage.h"
#include "ui/viewer/sent_properties.h"
#include "ui/widgets/mask_switch.h"

#include <QDate>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <vector>

namespace millrace::ui {

namespace {

constexpr qsizetype shortestValue = 3; // Shorter values would match almost anywhere.
constexpr qsizetype maxScannedBytes = 1 << 20; // Per content.
constexpr QChar maskCharacter(u'\u2022');

// Returns `value` and the forms that scripts commonly give it.
QStringList spellingsOf(const QString &value)
{
    QStringList forms{value, value.toUpper(), value.toLower(),
                      value.left(1).toUpper() + value.mid(1).toLower()};
    if (value.size() < 8 || !value.front().isDigit())
        return forms;
    const QDate date(value.left(4).toInt(), value.mid(4, 2).toInt(), value.mid(6, 2).toInt());
    return date.isValid() ? forms + authoring::dateSpellings(date) : forms;
}

// Returns the length of the first words of `value` with which `text` ends, or 0.
qsizetype cutValueLength(QStringView text, QStringView value)
{
    for (qsizetype size = std::min(text.size(), value.size() - 1); size >= shortestValue; --size) {
        if (!value[size].isLetterOrNumber() && text.endsWith(value.first(size)))
            return size;
    }
    return 0;
}

// Returns the positions of the line breaks that were inserted into long lines.
std::vector<qsizetype> wrapPositions(const DisplayText &text)
{
    std::vector<qsizetype> positions;
    qsizetype at = -1;
    for (const LineEnd end : text.ends) {
        at = text.text.indexOf(u'\n', at + 1);
        if (end == LineEnd::Broken)
            positions.push_back(at);
    }
    return positions;
}

using authoring::FieldContent;

bool isHarmless(FieldContent content)
{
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

void allowHl7Fields(const QString &text, const std::vector<FieldRange> &fields, Harmless &harmless)
{
    const Hl7Names names = Hl7Names::ofMessage(text);
    authoring::FieldClassifier classifier(names);
    const FieldPath *last = nullptr;
    for (const FieldRange &range : fields) {
        const FieldPath &path = range.path;
        if (!last || last->segment != path.segment || last->occurrence != path.occurrence) {
            const qsizetype from = std::max(0, range.start - 4);
            const qsizetype name = QStringView(text).mid(from, 4).indexOf(path.segment);
            if (name >= 0
                && (path.segment.startsWith(u'Z') || !names.segment(path.segment).isEmpty()))
                allow(harmless, from + name, from + name + path.segment.size());
        }
        last = &path;
        const QStringView value = QStringView(text).sliced(range.start, range.end - range.start);
        std::fill(harmless.begin() + range.start, harmless.begin() + range.end,
                  isHarmless(classifier.classify(path, value)));
    }
}

// `fields` has positions in `text`, which may be UTF-8 that was read as Latin-1.
void hideAllButHarmless(QString &text, TextKind kind, const std::vector<FieldRange> &fields,
                        QChar replacement)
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
        allowHl7Fields(text, fields, harmless);
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (!harmless[size_t(at)] && !QStringView(u" \t\r\n").contains(text.at(at)))
            text[at] = replacement;
    }
}

} // namespace

QString masked(const QString &text)
{
    QString hidden = text;
    for (QChar &c : hidden) {
        if (!c.isSpace())
            c = maskCharacter;
    }
    return hidden;
}

QString maskedError(const QString &error)
{
    QString shown = masked(error);
    for (const auto &[start, size] : fixedWordingIn(error))
        std::copy_n(error.begin() + start, size, shown.begin() + start);
    return shown;
}

QString maskedWarning(Diagnostic warning)
{
    // The warnings of version 1.3 do not say which of their words quote the message.
    const qsizetype shown = warning.is("unclassified"_code)
        ? 0
        : warning.withoutConfidential().arguments.size();
    for (qsizetype i = shown; i < warning.arguments.size(); ++i)
        warning.arguments[i] = masked(warning.arguments[i]);
    return warning.text();
}

QString maskedField(const QString &name, const QString &value)
{
    const Result<FieldSelector> selector = FieldSelector::parse(StagedField::parse(name).path);
    if (!selector || selector->syntax() != FieldSelector::Syntax::Hl7)
        return masked(value);

    // X12 and EDIFACT have these segments too, with names and notes where HL7 has codes.
    const FieldPath &named = selector->field();
    if (u"IN2 LOC NTE REL"_s.split(u' ').contains(named.segment))
        return masked(value);

    const int firstComponent = std::max(1, named.component);
    FieldPath path{
        named.segment, 1, named.field, 1, firstComponent, std::max(1, named.subcomponent)};
    authoring::FieldClassifier classifier;
    for (const QString &repetition : value.split(u'~')) {
        path.component = firstComponent;
        for (const QString &component : repetition.split(u'^')) {
            // A control ID is sometimes made from that of the patient, who is not known here.
            const FieldContent content = classifier.classify(path, component);
            const bool isShown = content == FieldContent::Code || content == FieldContent::Label;
            if (!component.isEmpty() && (!isShown || component.contains(u'&')))
                return masked(value);
            ++path.component;
        }
        ++path.repetition;
    }
    return value;
}

QString shownReason(const QString &summary)
{
    return errorReason(isMaskOn() ? maskedError(errorSummary(summary)) : summary);
}

PatientMask::PatientMask(const Message &message)
{
    for (const ConnectorMessage &connector : message.connectorMessages) {
        for (const std::optional<Content> *content : {&connector.raw, &connector.processedRaw,
                                                      &connector.transformed, &connector.encoded}) {
            if (*content)
                learn((*content)->data, (*content)->dataType);
        }
        if (connector.response)
            learn(connector.response->message, {});
        if (connector.sent) {
            if (const auto sent = readSentProperties(connector.sent->data)) {
                learn(sent->payload, {});
                // The payload of an unknown connector is among its properties.
                for (const SentProperty &property : sent->all)
                    learn(property.value.toUtf8(), {});
            }
        }
    }
    m_freeTexts.removeDuplicates();
    for (QStringList *list : {&m_values, &m_freeTexts})
        std::sort(list->begin(), list->end(),
                  [](const QString &a, const QString &b) { return a.size() > b.size(); });
    for (const QString &value : std::as_const(m_values))
        m_utf8 += value.toUtf8();
}

void PatientMask::learn(const QByteArray &content, const QString &dataType)
{
    const QByteArray start = startOfText(content, maxScannedBytes).toByteArray();
    const TextKind kind = authoring::textKindOf(start, dataType);
    if (kind != TextKind::Hl7 && kind != TextKind::Xml)
        return;

    QSet<QString> known(m_values.begin(), m_values.end());
    authoring::FieldClassifier classifier(Hl7Names::ofMessage(QString::fromUtf8(start)));
    for (const FieldRange &range : authoring::hl7Fields(start, kind)) {
        const QByteArray bytes = start.mid(range.start, range.end - range.start);
        const QString written = QString::fromUtf8(bytes);
        const FieldContent held = classifier.classify(range.path, written);
        if (held == FieldContent::FreeText && written.size() >= shortestValue)
            m_freeTexts += written;
        if (held != FieldContent::Personal && held != FieldContent::PersonalDate)
            continue;
        m_knowsPatient |= range.path.segment == u"PID" && written.size() >= shortestValue;

        if (!bytes.isValidUtf8() && !known.contains(written)) // Encoding would not restore them.
            m_utf8 += bytes;
        // Senders use '&' between subcomponents even if the header does not declare it. In XML, a
        // value can span lines, whose endings differ between the content and the display.
        const QString whole = kind == TextKind::Xml ? authoring::plainXmlText(written) : written;
        const QStringList parts = kind == TextKind::Xml
            ? QStringList{displayText(whole.toUtf8(), kind, Indent::Off).text}
            : whole.split(u'&');
        for (const QString &value : QStringList{whole} + parts) {
            if (value.size() < shortestValue || known.contains(value))
                continue;
            for (const QString &form : spellingsOf(value)) {
                if (!known.contains(form)) {
                    known.insert(form);
                    m_values += form;
                }
            }
        }
    }
}

void PatientMask::hide(DisplayText &text, TextKind kind) const
{
    const FieldMap fields(text, kind);
    hideAllButHarmless(text.text, kind, fields.ranges(), maskCharacter);
    // A value may cross a wrap, so search the text without those line breaks.
    std::vector<qsizetype> ends = wrapPositions(text);
    ends.push_back(text.text.size());
    QString joined;
    qsizetype start = 0;
    for (const qsizetype end : ends) {
        joined += QStringView(text.text).sliced(start, end - start);
        start = end + 1;
    }

    joined = withoutKnown(joined);
    start = 0;
    const QChar *next = joined.constData();
    for (const qsizetype end : ends) {
        std::copy_n(next, end - start, text.text.begin() + start);
        next += end - start;
        start = end + 1;
    }

    for (TextFold &fold : text.folds) // Keep embedded documents out of copies.
        fold.hidden = text.text.mid(fold.start, fold.end - fold.start).toUtf8();
}

QString PatientMask::hidden(const QString &text) const
{
    if (!m_knowsPatient)
        return maskedError(text);
    // errorSummary() cuts a long reason after a word, which can be in the middle of a value.
    qsizetype cut = 0;
    for (const QString &value : m_values)
        cut = std::max(cut, cutValueLength(text, value));

    // A free text and a known value can overlap, so each is looked for in the original.
    QString shown = withoutKnown(text).chopped(cut) + masked(text.last(cut));
    for (const QString &freeText : m_freeTexts) {
        for (qsizetype at = 0; (at = text.indexOf(freeText, at)) >= 0; at += freeText.size())
            shown.replace(at, freeText.size(), masked(freeText));
    }
    return shown;
}

QString PatientMask::withoutKnown(const QString &text) const
{
    QString result = text;
    for (const QString &value : m_values)
        result.replace(value, masked(value));
    return result;
}

QByteArray PatientMask::hidden(const QByteArray &content, char replacement) const
{
    const TextKind kind = authoring::textKindOf(content, {});
    QString bytes = QString::fromLatin1(content.constData(), content.size());
    hideAllButHarmless(bytes, kind, authoring::hl7Fields(content, kind), QLatin1Char(replacement));
    QByteArray result = bytes.toLatin1();
    for (const QByteArray &value : m_utf8)
        result.replace(value, QByteArray(value.size(), replacement));
    return result;
}

} // namespace millrace::ui
