// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/patient_mask.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/patient_fields.h"
#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/errors/error_wording.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "ui/common/viewer/sent_properties.h"
#include "ui/common/widgets/mask_switch.h"

#include <QDate>

#include <algorithm>
#include <deque>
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

// `fields` has positions in `text`, which may be UTF-8 that was read as Latin-1.
void hideAllButHarmless(QString &text, TextKind kind, const std::vector<FieldRange> &fields,
                        authoring::CodeTexts codeTexts, QChar replacement)
{
    const std::vector<bool> harmless = authoring::harmlessCharacters(text, kind, fields, codeTexts);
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
    std::deque<FieldPath> paths;
    std::vector<authoring::Hl7Value> values;
    for (const QStringView repetition : QStringView(value).split(u'~')) {
        path.component = firstComponent;
        for (const QStringView component : repetition.split(u'^')) {
            if (!component.isEmpty())
                values.push_back({paths.emplace_back(path), component});
            ++path.component;
        }
        ++path.repetition;
    }

    // A control ID is sometimes made from that of the patient, who is not known here.
    const auto isShown = [](FieldContent content) {
        return content == FieldContent::Code || content == FieldContent::CodeText
            || content == FieldContent::Label;
    };
    const bool isHarmless = !value.contains(u'&')
        && std::ranges::all_of(authoring::classifyLoneField(values), isShown);
    return isHarmless ? value : masked(value);
}

QString shownReason(const QString &summary)
{
    return errorReason(isMaskOn() ? maskedError(errorSummary(summary)) : summary);
}

PatientMask::PatientMask(const Message &message)
{
    QSet<QString> codeTexts;
    for (const ConnectorMessage &connector : message.connectorMessages) {
        for (const std::optional<Content> *content : {&connector.raw, &connector.processedRaw,
                                                      &connector.transformed, &connector.encoded}) {
            if (*content)
                learn((*content)->data, (*content)->dataType, codeTexts);
        }
        if (connector.response)
            learn(connector.response->message, {}, codeTexts);
        if (connector.sent) {
            if (const auto sent = readSentProperties(connector.sent->data)) {
                learn(sent->payload, {}, codeTexts);
                // The payload of an unknown connector is among its properties.
                for (const SentProperty &property : sent->all)
                    learn(property.value.toUtf8(), {}, codeTexts);
            }
        }
    }
    m_freeTexts.removeDuplicates();
    for (QStringList *list : {&m_values, &m_freeTexts})
        std::sort(list->begin(), list->end(),
                  [](const QString &a, const QString &b) { return a.size() > b.size(); });
    for (const QString &value : std::as_const(m_values))
        m_utf8 += value.toUtf8();

    // Anyone can complete "6690-2^••••• blood cells", and would then know that the patient is
    // called White. So if one such text has a known value, all of them are hidden.
    if (std::ranges::any_of(codeTexts,
                            [this](const QString &text) { return withoutKnown(text) != text; }))
        m_codeTexts = authoring::CodeTexts::Hidden;
}

void PatientMask::learn(const QByteArray &content, const QString &dataType,
                        QSet<QString> &codeTexts)
{
    const QByteArray start = startOfText(content, maxScannedBytes).toByteArray();
    const TextKind kind = authoring::textKindOf(start, dataType);
    if (kind != TextKind::Hl7 && kind != TextKind::Xml)
        return;

    const std::vector<FieldRange> ranges = authoring::hl7Fields(start, kind);
    QStringList texts;
    std::vector<authoring::Hl7Value> values;
    for (const FieldRange &range : ranges) {
        texts += QString::fromUtf8(start.mid(range.start, range.end - range.start));
        values.push_back({range.path, texts.last()});
    }
    const std::vector<FieldContent> contents = authoring::classifyValues(
        Hl7Names::ofMessage(QString::fromUtf8(start)), values);

    QSet<QString> known(m_values.begin(), m_values.end());
    for (size_t i = 0; i < ranges.size(); ++i) {
        const FieldRange &range = ranges[i];
        const FieldContent held = contents[i];
        const QString &written = texts.at(qsizetype(i));
        if (held == FieldContent::CodeText)
            codeTexts.insert(written);
        if (held == FieldContent::FreeText && written.size() >= shortestValue)
            m_freeTexts += written;
        if (held != FieldContent::Personal && held != FieldContent::PersonalDate
            && held != FieldContent::Misplaced)
            continue;
        m_knowsPatient |= range.path.segment == u"PID" && written.size() >= shortestValue;

        const QByteArray bytes = start.mid(range.start, range.end - range.start);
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
    hideAllButHarmless(text.text, kind, fields.ranges(), m_codeTexts, maskCharacter);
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
    hideAllButHarmless(bytes, kind, authoring::hl7Fields(content, kind), m_codeTexts,
                       QLatin1Char(replacement));
    QByteArray result = bytes.toLatin1();
    for (const QByteArray &value : m_utf8)
        result.replace(value, QByteArray(value.size(), replacement));
    return result;
}

} // namespace millrace::ui
