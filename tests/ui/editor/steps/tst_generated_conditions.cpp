// SPDX-License-Identifier: GPL-3.0-or-later
// Types the same condition into each place that takes one, and runs it on messages of many shapes.
// condition_oracle.py makes up the conditions, and compares the outcomes with its own reading of
// the text and of each label.
//
// MILLRACE_RULES sets the number of seeds, and MILLRACE_RULES_MESSAGES a folder with other HL7
// messages. See StepsEditor::run() for running the results on OIE.
#include "engine/authoring/mapping/steps.h"
#include "tests/support/test_main.h"
#include "tests/ui/editor/steps/steps_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

namespace tst_generated_conditions {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

constexpr StepList filter{0, StepPart::Filter};
constexpr StepList transformer{0, StepPart::Transformer};

QByteArray askOracle(QStringList arguments, const QByteArray &input = {})
{
    arguments.prepend(QString::fromUtf8(MILLRACE_TEST_DATA "/ui/editor/steps/condition_oracle.py"));
    QProcess oracle;
    oracle.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    oracle.start(u"python3"_s, arguments);
    oracle.write(input);
    oracle.closeWriteChannel();
    MILLRACE_CHECK(oracle.waitForFinished(-1) && oracle.exitCode() == 0);
    return oracle.readAllStandardOutput();
}

QJsonValue isAccepted(const ConnectorMessage &source)
{
    if (source.processingError.contains(u"but the message has several"))
        return u"several patients"_s;
    if (source.status == MessageStatus::Error)
        return source.processingError.left(200);
    return source.status == MessageStatus::Transformed;
}

// Each segment has its position in field 60, which the rows copy into field 61.
QJsonValue markedSegments(const ConnectorMessage &source)
{
    if (!source.encoded)
        return isAccepted(source);
    QJsonArray positions;
    for (const QByteArray &segment : source.encoded->data.split('\r')) {
        const QByteArray mark = segment.split('|').value(segment.startsWith("MSH") ? 60 : 61);
        if (!mark.isEmpty())
            positions << mark.toInt();
    }
    return positions;
}

QJsonValue isMarked(const ConnectorMessage &source)
{
    return source.encoded ? !markedSegments(source).toArray().isEmpty() : isAccepted(source);
}

class TestGeneratedConditions : public QObject
{
    Q_OBJECT

    QString cell(StepColumn column) const
    {
        return m_editor->current().siblingAtColumn(column).data().toString();
    }

    void start(const StepList &list)
    {
        m_editor->steps().clearTarget(); // The page does not leave a text that it has refused.
        m_editor->start(list, m_inputs.front());
    }

    // Each of these types a condition, and returns its label.

    QString typeRule(const QString &text)
    {
        start(filter);
        m_editor->add(StepKind::RuleBuilder);
        m_editor->typeField(text);
        return m_editor->labels().front();
    }

    QString fillRule(const QJsonObject &form)
    {
        typeRule(form[u"field"].toString());
        m_editor->choose("step.condition", form[u"entry"].toInt());
        if (const QString values = form[u"values"].toString(); !values.isEmpty())
            m_editor->typeValues(values);
        return m_editor->labels().front();
    }

    QString typeWhereOfRule(const QString &text)
    {
        return typeRule(u"%1-60 where %2"_s.arg(m_segment, text)).section(u" where "_s, 1);
    }

    void typeRow(const QString &target, const QString &source)
    {
        start(transformer);
        m_editor->typeRow(target, source);
        m_editor->answer(0);
    }

    QString typeOnlyIf(const QString &text)
    {
        // A condition on the segment of the target would test only that item.
        typeRow(u"ZZZ-61"_s, u"\"1\" only if "_s + text);
        return cell(ConversionColumn).section(u"Only if "_s, 1);
    }

    QString typeWhereOfRow(const QString &text)
    {
        typeRow(m_segment + u"-61"_s, u"%1-60 where %2, if any"_s.arg(m_segment, text));
        return cell(SourceColumn).section(u" where "_s, 1).remove(u", if any"_s);
    }

    QString typeLoop(const QString &text)
    {
        start(transformer);
        const mapping::PathPart item{m_segment, mapping::PathPart::current};
        const mapping::Assignment copy{
            {item, {m_segment + u".61"_s}},
            {{mapping::Source::Kind::Field, {item, {m_segment + u".60"_s}}}}};
        mapping::Table table = m_editor->steps().table();
        table.rows = {{mapping::Loop{{item}}, {{copy}}}};
        m_editor->steps().setTable(u"Set up"_s, table, {0});
        StepsEditor::settle();
        Q_EMIT m_editor->steps().cellEdited(m_editor->steps().current(), ConversionColumn, text);
        StepsEditor::settle();
        return cell(ConversionColumn);
    }

    using Typing = QString (TestGeneratedConditions::*)(const QString &);
    using Outcome = QJsonValue (*)(const ConnectorMessage &);

    QJsonObject resultOf(QString label, Typing type, Outcome outcomeOf)
    {
        QJsonArray outcomes;
        for (const ConnectorMessage &source : m_editor->run(m_inputs))
            outcomes << outcomeOf(source);

        const PropertyTree first = m_editor->document().tree();
        (this->*type)(label);
        if (m_editor->document().tree() != first)
            label += u" (typed again, it is another condition)"_s;
        return {{u"label"_s, label}, {u"outcomes"_s, outcomes}};
    }

    QJsonObject resultsOf(const QJsonObject &trial)
    {
        m_inputs.clear();
        for (const QJsonValue input : trial[u"inputs"].toArray())
            m_inputs << input.toString().toUtf8();
        m_segment = trial[u"meant"][u"segment"].toString();
        const QString text = trial[u"text"].toString();
        const QJsonObject form = trial[u"form"].toObject();

        using Self = TestGeneratedConditions;
        QJsonObject results;
        results[u"rule"] = resultOf(form.isEmpty() ? typeRule(text) : fillRule(form),
                                    &Self::typeRule, isAccepted);
        for (const auto &[place, type, outcome] :
             {std::tuple(u"only if", &Self::typeOnlyIf, &isMarked),
              std::tuple(u"loop", &Self::typeLoop, &markedSegments),
              std::tuple(u"where of a row", &Self::typeWhereOfRow, &markedSegments),
              std::tuple(u"where of a rule", &Self::typeWhereOfRule, &isAccepted)})
            results[QStringView(place)] = resultOf((this->*type)(text), type, outcome);
        return results;
    }

    std::unique_ptr<StepsEditor> m_editor;
    QByteArrayList m_inputs;
    QString m_segment;

private Q_SLOTS:
    void initTestCase() { m_editor = std::make_unique<StepsEditor>(); }
    void cleanupTestCase() { m_editor.reset(); }

    void aConditionMeansTheSameEverywhere()
    {
        const QString folder = qEnvironmentVariable(
            "MILLRACE_RULES_MESSAGES",
            QString::fromUtf8(MILLRACE_TEST_DATA "/../resources/samples/HL7V2"));
        const QByteArray made = askOracle(
            {u"generate"_s, folder, qEnvironmentVariable("MILLRACE_RULES", u"4"_s)});

        QJsonArray trials;
        for (const QJsonValue each : QJsonDocument::fromJson(made).array()) {
            QJsonObject trial = each.toObject();
            trial[u"results"] = resultsOf(trial);
            trials << trial;
        }
        QVERIFY(!trials.isEmpty());

        const QByteArray problems = askOracle({u"judge"_s}, QJsonDocument(trials).toJson());
        std::fputs(problems.constData(), stdout);
        QVERIFY(problems.isEmpty());
    }
};

MILLRACE_GUI_TEST(TestGeneratedConditions)

} // namespace tst_generated_conditions

#include "tst_generated_conditions.moc"
