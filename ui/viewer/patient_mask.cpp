// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/viewer/patient_mask.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/patient_fields.h"
#include "engine/base/literals.h"
#include "engine/model/error_text.h"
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

bool isPatientField(const QString &segment, int field)
{
    return authoring::patientData(segment, field).has_value();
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

// Free text and the parameters of a query can name anybody.
bool isFreeText(const FieldPath &path, QStringView valueType)
{
    static const QStringList coded{u"NM"_s,  u"SN"_s,  u"NA"_s, u"CE"_s,
                                   u"CWE"_s, u"CNE"_s, u"ID"_s, u"IS"_s};
    const QString &segment = path.segment;
    return (segment == u"OBX" && path.field == 5 && !coded.contains(valueType))
        || ((segment == u"NTE" || segment == u"DSP" || segment == u"QPD") && path.field >= 3)
        || (segment == u"QRD" && path.field == 8) || segment == u"RDT" || segment == u"ADD";
}

void allowHl7Fields(const QString &text, const std::vector<FieldRange> &fields, Harmless &harmless)
{
    const Hl7Names names = Hl7Names::ofMessage(text);
    QHash<std::pair<QString, int>, bool> isPlain;
    QStringView valueType;
    const FieldPath *last = nullptr;
    for (const FieldRange &range : fields) {
        const FieldPath &path = range.path;
        if (!last || last->segment != path.segment || last->occurrence != path.occurrence) {
            valueType = {};
            const qsizetype from = std::max(0, range.start - 4);
            const qsizetype name = QStringView(text).mid(from, 4).indexOf(path.segment);
            if (name >= 0
                && (path.segment.startsWith(u'Z') || !names.segment(path.segment).isEmpty()))
                allow(harmless, from + name, from + name + path.segment.size());
        }
        last = &path;
        if (path.field == 2)
            valueType = QStringView(text).sliced(range.start, range.end - range.start);
        auto known = isPlain.find({path.segment, path.field});
        if (known == isPlain.end())
            known = isPlain.insert({path.segment, path.field},
                                   !names.element(path.segment, path.field).isEmpty()
                                       && !isPatientField(path.segment, path.field));
        std::fill(harmless.begin() + range.start, harmless.begin() + range.end,
                  *known && !isFreeText(path, valueType));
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

QString maskedError(const QString &summary)
{
    const QString category = errorCategory(summary);
    const qsizetype kept = category.isEmpty() ? 0 : category.size() + 1; // With the colon.
    return summary.left(kept) + masked(summary.mid(kept));
}

QString shownReason(const QString &summary)
{
    return isMaskOn() ? maskedError(summary) : errorReason(summary);
}

PatientMask::PatientMask(const Message &message)
{
    for (const ConnectorMessage &connector : message.connectorMessages) {
        for (const std::optional<Content> *content : {&connector.raw, &connector.processedRaw,
                                                      &connector.transformed, &connector.encoded}) {
            if (*content)
                learn((*content)->data, (*content)->dataType);
        }
        if (connector.sent) {
            if (const auto sent = readSentProperties(connector.sent->data)) {
                learn(sent->payload, {});
                // The payload of an unknown connector is among its properties.
                for (const SentProperty &property : sent->all)
                    learn(property.value.toUtf8(), {});
            }
        }
    }
    std::sort(m_values.begin(), m_values.end(),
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
    const Hl7Names names = Hl7Names::ofMessage(QString::fromUtf8(start));
    for (const FieldRange &range : authoring::hl7Fields(start, kind)) {
        if (!isPatientField(range.path.segment, range.path.field))
            continue;
        // The later components of an identifier (authority, type) are not specific to the patient.
        const QString type = names.element(range.path.segment, range.path.field).dataType;
        if (range.path.component > 1
            && (type == QLatin1String("CX") || type == QLatin1String("CK")))
            continue;
        const QByteArray bytes = start.mid(range.start, range.end - range.start);
        const QString written = QString::fromUtf8(bytes);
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
    if (m_values.isEmpty())
        return maskedError(text);
    // errorSummary() cuts a long reason after a word, which can be in the middle of a value.
    qsizetype cut = 0;
    for (const QString &value : m_values)
        cut = std::max(cut, cutValueLength(text, value));
    return withoutKnown(text).chopped(cut) + masked(text.last(cut));
}

QString PatientMask::withoutKnown(const QString &text) const
{
    QString result = text;
    for (const QString &value : m_values)
        result.replace(value, masked(value));
    return result;
}

QByteArray PatientMask::hidden(const QByteArray &content) const
{
    const TextKind kind = authoring::textKindOf(content, {});
    QString bytes = QString::fromLatin1(content.constData(), content.size());
    hideAllButHarmless(bytes, kind, authoring::hl7Fields(content, kind), u'*');
    QByteArray result = bytes.toLatin1();
    for (const QByteArray &value : m_utf8)
        result.replace(value, QByteArray(value.size(), '*'));
    return result;
}

} // namespace millrace::ui
