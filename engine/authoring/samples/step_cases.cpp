// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/step_cases.h"

#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/samples/case_editor.h"
#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <ranges>

namespace millrace::authoring {

namespace {

struct StepCases
{
    Q_DECLARE_TR_FUNCTIONS(millrace::authoring::StepCases)
};

using CaseTexts = std::vector<std::pair<StepCase::Kind, QString>>;

std::unique_ptr<CaseEditor> caseEditorOf(const CaseSubject &subject, const QByteArray &message)
{
    if (message.size() > CaseSubject::maxBytes)
        return nullptr;
    const mapping::Format &format = subject.formats.inbound;
    const bool hasSegments = format.kind == mapping::Format::Kind::Hl7
        || format.records == RecordLayout::Segments;
    std::unique_ptr<CaseEditor> editor = hasSegments ? segmentCaseEditor(message) : nullptr;
    return editor ? std::move(editor) : nodeCaseEditor(message, subject.type, subject.formats);
}

// Returns a text of the same length and form that differs in its last digit or letter.
QString similarText(QString text)
{
    static const QRegularExpression last(u"[0-9A-Za-z](?=[^0-9A-Za-z]*$)"_s);
    const qsizetype at = text.indexOf(last);
    if (at < 0)
        return text + u'X';
    const bool isHighest = u"9Zz"_s.contains(text[at]);
    text[at] = QChar(text[at].unicode() + (isHighest ? -1 : 1));
    return text;
}

// Leap years are four apart, so the day stays valid.
QString withYearsAdded(QString date, int leapCycles)
{
    static const QRegularExpression year(uR"((?:18|19|20)\d\d)"_s);
    const qsizetype at = date.indexOf(year);
    if (at < 0)
        return similarText(date);
    return date.replace(at, 4, QString::number(date.sliced(at, 4).toInt() + 4 * leapCycles));
}

bool looksLikeDate(const QString &text)
{
    static const QRegularExpression date(
        uR"(^(\d{4}-\d\d-\d\d|\d\d?[/.]\d\d?[/.]\d{4})([T ]|$))"_s);
    return text.contains(date);
}

CaseTexts otherPrecisionsOf(const QString &date)
{
    using enum StepCase::Kind;
    static const QRegularExpression hl7(uR"(^(\d{8})(\d{4})?(\d\d(?:\.\d+)?)?([+-]\d{4})?$)"_s);
    static const QRegularExpression written(
        uR"(^(.+?)(?:([T ]\d\d?:\d\d)(:\d\d(?:\.\d+)?)?(.*))?$)"_s);
    static const QRegularExpression iso(uR"(^\d{4}-\d\d-\d\d)"_s);
    const bool isHl7 = date.contains(hl7);
    const bool isIso = date.contains(iso);
    const QRegularExpressionMatch parts = (isHl7 ? hl7 : written).match(date);
    const QString day = parts.captured(1);

    CaseTexts texts;
    if (parts.hasCaptured(3))
        texts.emplace_back(WithoutSeconds, day + parts.captured(2) + parts.captured(4));
    if (parts.hasCaptured(2))
        texts.emplace_back(WithoutTime, day);
    else if (day.size() > 6)
        texts.emplace_back(WithTime,
                           day
                               + (isHl7       ? u"0830"_s
                                      : isIso ? u"T08:30:00"_s
                                              : u" 8:30"_s));
    if ((isHl7 || isIso) && !parts.hasCaptured(2))
        texts.emplace_back(OnlyYear, day.first(4));
    return texts;
}

// Guesses a text for a simple pattern such as `^(A01|A04)$` or `ZZ\d+`.
std::optional<QString> textMatching(const QString &pattern)
{
    static const QRegularExpression repeated(uR"((\\.|\[[^\]]*\]|\w)\{(\d\d?),?\d*\})"_s);
    static const QRegularExpression range(uR"(\[(\w)[^\]]*\])"_s);
    static const QRegularExpression syntax(uR"(\|[^)]*|\(\?:|(?<!\\)[\^$()*+?]|\\)"_s);
    QString text = pattern;
    for (auto match = repeated.match(text); match.hasMatch(); match = repeated.match(text))
        text.replace(match.capturedStart(), match.capturedLength(),
                     match.captured(1).repeated(match.captured(2).toInt()));
    text.replace(uR"(\d)"_s, u"1"_s).replace(uR"(\w)"_s, u"A"_s).replace(uR"(\s)"_s, u" "_s);
    text.replace(range, uR"(\1)"_s).remove(syntax);
    const QRegularExpression expression(pattern);
    return expression.isValid() && text.contains(expression) ? std::optional(text) : std::nullopt;
}

QString textOutside(const QStringList &listed)
{
    QString text = u"XX"_s;
    while (listed.contains(text, Qt::CaseInsensitive))
        text += u'X';
    return text;
}

CaseTexts textsAround(const QString &limit, bool isDate)
{
    using enum StepCase::Kind;
    bool isNumber = false;
    const double number = limit.toDouble(&isNumber);
    const auto shifted = [&](int by) {
        return isNumber && !isDate ? QString::number(number + by, 'g', 15)
                                   : withYearsAdded(limit, by);
    };
    return {{Below, shifted(-1)}, {Equal, limit}, {Above, shifted(1)}};
}

CaseTexts textsToCompare(const ReadField::Comparison &comparison, bool isDate)
{
    using enum StepCase::Kind;
    const QString value = comparison.values.value(0);
    if (value.isEmpty())
        return {};
    if (isOrdering(comparison.test))
        return textsAround(value, isDate);

    std::optional<QString> matching = value;
    switch (positiveOf(comparison.test)) {
    case ConditionTest::Contains: matching = u'A' + value + u'B'; break;
    case ConditionTest::StartsWith: matching = value + u'B'; break;
    case ConditionTest::EndsWith: matching = u'A' + value; break;
    case ConditionTest::Matches: matching = textMatching(value); break;
    default: break;
    }
    const bool hasX = comparison.values.join(u' ').contains(u'X', Qt::CaseInsensitive);
    CaseTexts texts{
        {Other,
         hasX && !comparison.values.contains(u"QQ") ? u"QQ"_s : textOutside(comparison.values)}};
    if (matching)
        texts.emplace(texts.begin(), Matching, *matching);
    return texts;
}

// Makes the cases of one field.
class FieldCaseMaker
{
public:
    FieldCaseMaker(const CaseSubject &subject, const CaseEditor &editor, const ReadField &field,
                   std::vector<StepCase> &cases)
        : m_subject(subject), m_editor(editor), m_field(field), m_cases(cases),
          m_type(editor.dataType(field.path)), m_text(editor.firstText(field.path)),
          m_isDate(field.isDate || looksLikeDate(m_text) || hasType(u"DT DTM TS")),
          m_isNumber(field.isNumber || hasType(u"NM SI"))
    {}

    void addCases()
    {
        using enum StepCase::Kind;
        using Change = CaseEditor::Change;
        const bool isEmpty = m_text.isEmpty();
        if (isEmpty) {
            m_text = usualText();
            add(Filled, Change::Text, m_text);
        }
        if (m_field.comparison) {
            for (const auto &[kind, text] : textsToCompare(*m_field.comparison, m_isDate))
                add(kind, Change::Whole, text);
        }

        add(Empty, Change::Whole, {});
        add(Absent, Change::Absent, {});
        add(Repeated, Change::Repeated, otherText());
        add(RepeatedSegment, Change::RepeatedSegment, otherText());
        add(Null, Change::Null, {});
        if (m_isDate) {
            for (const auto &[kind, text] : otherPrecisionsOf(m_text))
                add(kind, Change::Text, text);
            return;
        }

        const bool isCode = !m_field.codes.isEmpty() || hasType(u"ID IS");
        if (!m_isNumber)
            add(Parts, Change::Parts, m_text);
        if (m_isNumber)
            add(NoNumber, Change::Text, u'<' + m_text);
        else if (!isCode)
            add(Escaped, Change::Escaped, m_text);
        else if (!m_field.comparison)
            add(Unlisted, Change::Text, textOutside(m_field.codes));
    }

    StepCase caseOf(StepCase::Kind kind, const QByteArray &message) const
    {
        const std::unique_ptr<CaseEditor> editor = caseEditorOf(m_subject, message);
        const mapping::Path path = mapping::withAllItems(m_field.path, 0);
        return {kind, name(), m_editor.segmentOf(path),
                editor ? editor->values(path) : QStringList(), message};
    }

private:
    bool hasType(QStringView names) const { return names.split(u' ').contains(m_type); }

    // A script may leave out the levels of an HL7 path that its variable stands for.
    QString name() const
    {
        const QString last = m_field.path.back().name;
        if (m_editor.segmentOf(m_field.path).isEmpty()) {
            return mapping::fieldText(m_field.path, m_subject.formats.inbound,
                                      mapping::FirstItem::Implied);
        }
        return last.contains(u'.') ? last.section(u'.', 0, 0) + u'-' + last.section(u'.', 1) : last;
    }

    QString usualText() const
    {
        QStringList codes = m_field.codes;
        codes.removeAll(QString());
        if (!codes.isEmpty())
            return codes.front();
        return m_isDate ? u"20240131"_s : m_isNumber ? u"12"_s : u"ABC"_s;
    }

    QString otherText() const
    {
        for (const QString &code : m_field.codes) {
            if (!code.isEmpty() && code != m_text)
                return code;
        }
        return m_isDate ? withYearsAdded(m_text, -1) : similarText(m_text);
    }

    void add(StepCase::Kind kind, CaseEditor::Change change, const QString &text)
    {
        const std::optional<QByteArray> message = m_editor.changed(m_field.path, change, text);
        if (message && !std::ranges::contains(m_cases, *message, &StepCase::message))
            m_cases.push_back(caseOf(kind, *message));
    }

    const CaseSubject &m_subject;
    const CaseEditor &m_editor;
    const ReadField &m_field;
    std::vector<StepCase> &m_cases;
    const QString m_type;
    QString m_text; // The value that the cases start from.
    const bool m_isDate;
    const bool m_isNumber;
};

} // namespace

QString StepCase::label() const
{
    switch (kind) {
    case Kind::Sample: return StepCases::tr("This sample");
    case Kind::Filled: return StepCases::tr("With a value");
    case Kind::Matching: return StepCases::tr("Matching value");
    case Kind::Other: return StepCases::tr("Other value");
    case Kind::Below: return StepCases::tr("Below");
    case Kind::Equal: return StepCases::tr("Equal");
    case Kind::Above: return StepCases::tr("Above");
    case Kind::Empty: return StepCases::tr("Empty");
    case Kind::Absent:
        return segment.isEmpty() ? StepCases::tr("Absent") : StepCases::tr("No %1").arg(segment);
    case Kind::Repeated: return StepCases::tr("Two that differ");
    case Kind::RepeatedSegment: return StepCases::tr("Second %1").arg(segment);
    case Kind::Null: return segment.isEmpty() ? StepCases::tr("Null") : StepCases::tr("HL7's null");
    case Kind::Parts: return StepCases::tr("With parts");
    case Kind::Escaped: return StepCases::tr("Escaped");
    case Kind::WithTime: return StepCases::tr("With a time");
    case Kind::WithoutSeconds: return StepCases::tr("No seconds");
    case Kind::WithoutTime: return StepCases::tr("No time");
    case Kind::OnlyYear: return StepCases::tr("Only a year");
    case Kind::Unlisted: return StepCases::tr("Unlisted code");
    case Kind::NoNumber: return StepCases::tr("Not a number");
    }
    return {};
}

std::vector<StepCase> stepCases(const CaseSubject &subject, const QByteArray &message)
{
    const std::unique_ptr<CaseEditor> editor = caseEditorOf(subject, message);
    std::vector<StepCase> cases;
    if (!editor)
        return cases;
    for (const ReadField &field : subject.fields | std::views::take(CaseSubject::maxFields)) {
        FieldCaseMaker maker(subject, *editor, field, cases);
        if (cases.empty())
            cases.push_back(maker.caseOf(StepCase::Kind::Sample, message));
        maker.addCases();
    }
    return cases;
}

QStringList firstFieldValues(const CaseSubject &subject, const QByteArray &message)
{
    const std::unique_ptr<CaseEditor> editor = caseEditorOf(subject, message);
    return editor && !subject.fields.empty() ? editor->values(subject.fields.front().path)
                                             : QStringList();
}

} // namespace millrace::authoring
