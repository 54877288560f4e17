// SPDX-License-Identifier: GPL-3.0-or-later
// Plants known values in the personal fields of HL7 v2 messages, damages the messages as senders
// do, and looks for those values in all that is meant to be shared.
//
// MILLRACE_HL7_FOLDER names a folder of .hl7 files to use instead of the repository's samples, and
// MILLRACE_SEED selects other values and damage.
#include "engine/authoring/content/outline.h"
#include "engine/base/literals.h"
#include "engine/testing/deidentification.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/messages/ticket_report.h"

#include <QDate>
#include <QDirIterator>

#include <random>

namespace tst_planted_values {

using namespace millrace;
using namespace millrace::ui;

// The personal fields, with a pattern of their components: N is a name, 9 a number, D a birth date,
// S a street and Z a ZIP code. They are from the standard, and not from the product's dictionary.
const std::vector<std::tuple<QString, QList<int>, QString>> personalFields{
    {u"PID"_s, {2, 3, 4, 18, 19, 20, 21}, u"9"_s},
    {u"PID"_s, {5, 6, 9}, u"NNN"_s},
    {u"PID"_s, {7}, u"D"_s},
    {u"PID"_s, {11}, u"SSN-Z"_s},
    {u"PID"_s, {13, 14}, u"9-----9"_s},
    {u"NK1"_s, {2, 30}, u"NNN"_s},
    {u"NK1"_s, {4, 32}, u"SSN-Z"_s},
    {u"NK1"_s, {5, 6, 31}, u"9-----9"_s},
    {u"NK1"_s, {16}, u"D"_s},
    {u"MRG"_s, {1, 3, 5}, u"9"_s},
    {u"MRG"_s, {7}, u"NNN"_s},
    {u"PV1"_s, {7, 8, 9, 17}, u"9NNN"_s},
    {u"PV1"_s, {5, 19, 50}, u"9"_s},
    {u"PD1"_s, {4}, u"9NNN"_s},
    {u"GT1"_s, {2, 6, 7, 12}, u"9"_s},
    {u"GT1"_s, {3, 4}, u"NNN"_s},
    {u"GT1"_s, {5}, u"SSN-Z"_s},
    {u"GT1"_s, {8}, u"D"_s},
    {u"IN1"_s, {16}, u"NNN"_s},
    {u"IN1"_s, {18}, u"D"_s},
    {u"IN1"_s, {19}, u"SSN-Z"_s},
    {u"IN1"_s, {36, 49}, u"9"_s},
    {u"IN2"_s, {1, 2}, u"9"_s},
    {u"ORC"_s, {10, 11, 12}, u"9NNN"_s},
    {u"OBR"_s, {10, 16, 28}, u"9NNN"_s},
    {u"OBX"_s, {16}, u"9NNN"_s},
    {u"EVN"_s, {5}, u"9NNN"_s},
    {u"RXA"_s, {10}, u"9NNN"_s},
    {u"TXA"_s, {5, 9, 10, 11}, u"9NNN"_s},
};

enum class Damage { MissingSeparator, ExtraSeparator, WrappedLine, LiteralBreak, MissingBreak };

class PlantedMessage
{
public:
    PlantedMessage(const QString &original, std::mt19937 &random)
        : m_random(random), m_isUpperCase(below(2) == 0)
    {
        m_segments = original.split(QRegularExpression(u"[\r\n]+"_s), Qt::SkipEmptyParts);
        for (qsizetype i = 0; i < m_segments.size(); ++i) {
            const qsizetype before = values.size();
            m_segments[i] = withPlantedValues(m_segments[i]);
            if (values.size() > before)
                m_personalSegments += i;
        }
    }

    QByteArray sound() const { return m_segments.join(u'\r').toUtf8(); }

    QByteArray damaged(Damage damage)
    {
        QStringList segments = m_segments;
        const qsizetype index = m_personalSegments.at(below(m_personalSegments.size()));
        QString &segment = segments[index];
        const auto anywhere = [&] { return 4 + below(segment.size() - 4); };
        const auto atSeparator = [&] {
            const qsizetype at = segment.lastIndexOf(QRegularExpression(u"[|^~&]"_s), anywhere());
            return std::max<qsizetype>(at, 3);
        };

        switch (damage) {
        case Damage::MissingSeparator: segment.remove(atSeparator(), 1); break;
        case Damage::ExtraSeparator:
            segment.insert(below(2) == 0 ? atSeparator() : anywhere(), u"||^^~&"[below(6)]);
            break;
        case Damage::WrappedLine: segment.insert(anywhere(), below(2) == 0 ? u'\n' : u'\r'); break;
        case Damage::LiteralBreak:
        case Damage::MissingBreak:
            const QString joint = damage == Damage::LiteralBreak ? u"\\r"_s : QString();
            if (below(2) == 0)
                return segments.join(joint).toUtf8();
            segments[index - 1] += joint + segment;
            segments.removeAt(index);
        }
        return segments.join(u'\r').toUtf8();
    }

    // Damage can cut a value in two, so a part of it counts too. A birth date keeps its century.
    QString survivorIn(const QString &text) const
    {
        constexpr qsizetype part = 7;
        for (const QString &value : values) {
            const bool isDate = value.size() == 8 && value.startsWith(u"19");
            for (const QString &piece : {value.left(part), value.right(part)}) {
                if (text.contains(isDate ? value : piece, Qt::CaseInsensitive))
                    return value;
            }
        }
        return {};
    }

    QStringList values;

private:
    qsizetype below(qsizetype limit) { return qsizetype(m_random() % size_t(limit)); }

    QString drawn(QStringView characters, int size)
    {
        QString text;
        while (text.size() < size)
            text += characters[below(characters.size())];
        return text;
    }

    QString newValue(QChar kind)
    {
        const QString name = drawn(u"JKQXZ", 1) + drawn(u"aehioruwy", 7);
        if (kind == u'D')
            values += QDate(1920, 1, 1).addDays(below(20'000)).toString(u"yyyyMMdd"_s);
        else if (kind == u'9' || kind == u'Z')
            values += drawn(u"345678", 1) + drawn(u"0123456789", kind == u'Z' ? 8 : 9);
        else
            values += m_isUpperCase ? name.toUpper() : name;
        return kind == u'S' && below(2) == 0 ? u"12 %1 St"_s.arg(values.last()) : values.last();
    }

    // Replaces what the sender has filled in, so that the message keeps its shape.
    QString withPlantedValues(const QString &segment)
    {
        QStringList fields = segment.split(u'|');
        if (fields.value(1) == u"1" && below(2) == 0) // Many senders leave set IDs out.
            fields[1].clear();
        for (const auto &[name, numbers, pattern] : personalFields) {
            for (const int number : numbers) {
                if (name == fields.first() && number < fields.size())
                    fields[number] = plantedField(fields[number], pattern);
            }
        }
        return fields.join(u'|');
    }

    QString plantedField(const QString &field, const QString &pattern)
    {
        QStringList repetitions = field.split(u'~');
        for (QString &repetition : repetitions) {
            QStringList components = repetition.split(u'^');
            for (qsizetype i = 0; i < std::min(components.size(), pattern.size()); ++i) {
                if (pattern[i] != u'-' && !components[i].isEmpty())
                    components[i] = newValue(pattern[i]);
            }
            repetition = components.join(u'^');
        }
        return repetitions.join(u'~');
    }

    std::mt19937 &m_random;
    const bool m_isUpperCase;
    QStringList m_segments;
    QList<qsizetype> m_personalSegments;
};

QStringList originals()
{
    const QString folder = qEnvironmentVariable("MILLRACE_HL7_FOLDER",
                                                millrace::test::sourcePath("resources"));
    QStringList paths;
    for (QDirIterator files(folder, {u"*.hl7"_s}, QDir::Files, QDirIterator::Subdirectories);
         files.hasNext();)
        paths += files.next();
    paths.sort();

    QStringList messages;
    for (const QString &path : std::as_const(paths)) {
        QFile file(path);
        const QString text = QString::fromUtf8(file.open(QIODevice::ReadOnly) ? file.readAll()
                                                                              : "");
        if (text.startsWith(u"MSH|^~\\&") && text.contains(u"PID|"))
            messages += text;
    }
    return messages;
}

// Returns each text that the product makes of `content` for other people's eyes, by its name.
std::map<QString, QString> sharedTexts(const QByteArray &content, MessageDeidentifier &exporter)
{
    Message message;
    message.connectorMessages.emplace_back().raw = Content{content, u"HL7V2"_s};
    const PatientMask mask(message);
    DisplayText pane = displayText(QByteArrayView(content), TextKind::Hl7, Indent::Off);
    mask.hide(pane, TextKind::Hl7);

    std::map<QString, QString> texts{{u"Mask"_s, pane.text},
                                     {u"report"_s, ticketReport(message, 0, {}, &mask)}};
    // Columns, the Fields tab and comparisons show fields without their message.
    for (const FieldRange &field : authoring::hl7Fields(content, TextKind::Hl7)) {
        const QString value = QString::fromUtf8(
            content.sliced(field.start, field.end - field.start));
        const FieldPath &path = field.path;
        const QString name = u"%1-%2.%3"_s.arg(path.segment).arg(path.field).arg(path.component);
        if (!value.isEmpty())
            texts[u"single fields"_s] += maskedField(name, value) + u' ';
    }
    if (const Result<QByteArray> exported = exporter.deidentify(content))
        texts[u"export"_s] = QString::fromUtf8(*exported);
    return texts;
}

class PlantedValuesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void noPlantedValueSurvives()
    {
        std::mt19937 random(quint32(qEnvironmentVariableIntValue("MILLRACE_SEED")));
        MessageDeidentifier exporter(7);
        int messages = 0;
        int exported = 0;
        int damagedExported = 0;
        std::map<QString, int> leaks;

        for (const QString &original : originals()) {
            PlantedMessage planted(original, random);
            if (planted.values.isEmpty())
                continue;
            QByteArrayList forms{planted.sound()};
            for (const Damage damage :
                 {Damage::MissingSeparator, Damage::MissingSeparator, Damage::ExtraSeparator,
                  Damage::ExtraSeparator, Damage::WrappedLine, Damage::LiteralBreak,
                  Damage::MissingBreak})
                forms += planted.damaged(damage);

            ++messages;
            if (const Result<QByteArray> sound = exporter.deidentify(forms.first()); !sound)
                qInfo().noquote() << "An undamaged message is left out:" << sound.error().message;
            for (const QByteArray &form : std::as_const(forms)) {
                const std::map<QString, QString> texts = sharedTexts(form, exporter);
                (&form == &forms.constFirst() ? exported
                                              : damagedExported) += int(texts.count(u"export"_s));
                for (const auto &[place, text] : texts) {
                    const QString survivor = planted.survivorIn(text);
                    if (!survivor.isEmpty() && ++leaks[place] <= 20)
                        qWarning().noquote()
                            << place << "has" << survivor << "in" << lineOf(survivor, form);
                }
            }
        }

        qInfo("Of %d messages, %d were exported, and %d of their %d damaged forms", messages,
              exported, damagedExported, 7 * messages);
        for (const auto &[place, count] : leaks)
            qInfo("%s: %d texts have a planted value", qPrintable(place), count);
        QVERIFY(messages >= 10);
        QVERIFY(leaks.empty());
        QVERIFY(exported >= 0.95 * messages);
    }

    void theMaskDoesNotSpellTheNameInTheTextOfACode()
    {
        Message message;
        const QByteArray content =
            "MSH|^~\\&|LAB||||||ORU^R01|1|P|2.5\rPID|1||4711||White^Ann\r"
            "OBX|1|NM|6690-2^White blood cells||7\rOBX|2|NM|718-7^Hemoglobin||9";
        message.connectorMessages.emplace_back().raw = Content{content, u"HL7V2"_s};
        const QByteArray shown = PatientMask(message).hidden(content);
        QVERIFY2(shown.contains("|6690-2^***** ***** *****||7") && shown.contains("|718-7^**"),
                 shown);
        QVERIFY(PatientMask().hidden(content).contains("718-7^Hemoglobin"));
    }

private:
    static QByteArray lineOf(const QString &value, const QByteArray &content)
    {
        const qsizetype at = std::max(content.indexOf(value.left(4).toUtf8()), qsizetype(0));
        const qsizetype start = content.lastIndexOf('\r', at) + 1;
        return content.mid(start, at + 80 - start).replace('\r', "<CR>").replace('\n', "<LF>");
    }
};

MILLRACE_GUI_TEST(PlantedValuesTest)

} // namespace tst_planted_values

#include "tst_planted_values.moc"
