// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/patient_mask.h"

#include "engine/authoring/patient_fields.h"
#include "engine/base/literals.h"
#include "engine/model/error_text.h"
#include "ui/hl7/hl7_names.h"
#include "ui/messages/viewer/sent_properties.h"

#include <QDate>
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

} // namespace

bool isPatientField(const QString &segment, int field)
{
    return authoring::patientData(segment, field).has_value();
}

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
        const QString written = QString::fromUtf8(start.mid(range.start, range.end - range.start));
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
    for (const FieldRange &range : fields.ranges()) {
        if (!isPatientField(range.path.segment, range.path.field))
            continue;
        for (int at = range.start; at < range.end; ++at) {
            if (!text.text[at].isSpace())
                text.text[at] = maskCharacter;
        }
    }
    // A value may cross a wrap, so search the text without those line breaks.
    std::vector<qsizetype> ends = wrapPositions(text);
    ends.push_back(text.text.size());
    QString joined;
    qsizetype start = 0;
    for (const qsizetype end : ends) {
        joined += QStringView(text.text).sliced(start, end - start);
        start = end + 1;
    }
    joined = hidden(joined);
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
    QString result = text;
    for (const QString &value : m_values)
        result.replace(value, masked(value));
    return result;
}

QByteArray PatientMask::hidden(const QByteArray &utf8) const
{
    QByteArray result = utf8;
    for (const QByteArray &value : m_utf8)
        result.replace(value, QByteArray(value.size(), '*'));
    return result;
}

} // namespace millrace::ui
