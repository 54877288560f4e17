// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what a field becomes if it is dragged into a script or onto the list of steps.
#include "tests/support/test_main.h"
#include "tests/ui/editor/steps/steps_fixture.h"

namespace tst_dragging {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

constexpr StepList transformer{0, StepPart::Transformer};
const QByteArray required = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\rEVN||2026\r"
                            "PID|1||9^^^^SS~1^^^^MR||Doe^Jane\rPV1|1|O";
const QByteArray sample = required
    + "|||||7^House \\T\\ Co\rOBX|1|NM|NA^Sodium||140\rOBX|2|NM|K||7\r";

class TestDragging : public QObject
{
    Q_OBJECT

    QModelIndex node(const QString &path) const
    {
        const QAbstractItemModel *model = m_editor->tree()->model();
        return model
            ->match(model->index(0, 0), SampleTreeModel::PathRole, path, 1,
                    Qt::MatchEndsWith | Qt::MatchRecursive)
            .value(0);
    }
    QString dragged(const QString &path) const { return m_editor->drag(node(path))->text(); }
    QString variableFor(const QByteArray &input) const
    {
        const ConnectorMessage source = m_editor->run({input}).front();
        return source.channelMap.isEmpty() ? u"none"_s : source.channelMap.first().toText();
    }

    std::unique_ptr<StepsEditor> m_editor;

private Q_SLOTS:
    void initTestCase() { m_editor = std::make_unique<StepsEditor>(); }
    void cleanupTestCase() { m_editor.reset(); }
    void init() { m_editor->start(transformer, sample); }

    void onlyOptionalItemsAreGuarded()
    {
        m_editor->add(StepKind::JavaScript);
        QCOMPARE(dragged(u"['PID.5.2']"_s), u"msg['PID']['PID.5'][0]['PID.5.2'].toString()"_s);
        QCOMPARE(dragged(u"['PV1.2.1']"_s), u"msg['PV1']['PV1.2']['PV1.2.1'].toString()"_s);
        QCOMPARE(dragged(u"['PV1.7.1']"_s),
                 u"XMLList(msg['PV1']['PV1.7'][0])['PV1.7.1'].toString()"_s);
        QCOMPARE(dragged(u"['PV1.7.2']"_s),
                 u"XMLList(msg['PV1']['PV1.7'][0])['PV1.7.2'].toString()"_s);
        QCOMPARE(dragged(u"['OBX'][1]"_s), u"msg['OBX'][1]"_s);
    }

    void noDraggedFieldFailsAMessageWithOnlyTheRequiredOnes()
    {
        m_editor->add(StepKind::JavaScript);
        const QAbstractItemModel *model = m_editor->tree()->model();
        QStringList expressions;
        for (const QModelIndex &each :
             model->match(model->index(0, 0), SampleTreeModel::PathRole, u"['"_s, -1,
                          Qt::MatchStartsWith | Qt::MatchRecursive))
            expressions << m_editor->drag(each)->text();
        QVERIFY(expressions.size() > 50);
        m_editor->setScript(u"[%1];\n$c('read', %2 + '|' + %3);"_s.arg(
            expressions.join(u",\n"_s), dragged(u"['PV1.7.1']"_s), dragged(u"['OBX.3.1']"_s)));
        QCOMPARE(variableFor(QByteArray(required).replace("~1^^^^MR", "")), u"|"_s);
        QCOMPARE(variableFor(QByteArray(sample).replace("7^House", "7~8^House")), u"7|NA"_s);
    }

    void aDropMakesTheRowThatTypingDoes_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("source");
        QTest::newRow("component")
            << u"['PID.5.2']"_s << u"${patientNameGivenName}"_s << u"PID-5.2"_s;
        QTest::newRow("field") << u"['PV1.2.1']"_s << u"${patientClass}"_s << u"PV1-2"_s;
        QTest::newRow("parts") << u"['PV1.7'][0]"_s << u"${attendingDoctor}"_s << u"PV1-7"_s;
        QTest::newRow("repeated") << u"['PID.3.1']"_s << u"${patientIdentifierListIdNumber}"_s
                                  << u"PID-3.1"_s;
    }

    void aDropMakesTheRowThatTypingDoes()
    {
        QFETCH(QString, path);
        QFETCH(QString, target);
        QFETCH(QString, source);
        m_editor->typeRow(target, source);
        const PropertyTree typed = m_editor->document().tree();
        QCOMPARE(m_editor->steps().table().rows.size(), 1u);

        m_editor->start(transformer, sample);
        m_editor->dropOnEmptyArea(node(path));
        QCOMPARE(writeProperties(m_editor->document().tree()), writeProperties(typed));
        QVERIFY(!m_editor->steps().hasForm());
    }

    void aDroppedRowKeepsItsPlaceAndSegment()
    {
        m_editor->add(StepKind::JavaScript);
        m_editor->setScript(u"$c('value', $('observationValue') + '!');"_s);
        QAbstractItemModel *list = m_editor->steps().view()->model();
        list->dropMimeData(m_editor->drag(node(u"['OBX.5.1']"_s)).get(), Qt::CopyAction, 0, 0, {});
        m_editor->answer(1);
        const ConnectorMessage source = m_editor->run({sample}).front();
        QCOMPARE(source.channelMap.value(u"value"_s).toText(), u"140!"_s);
        QVERIFY(source.warnings.isEmpty() && !m_editor->steps().hasForm());
    }

    void aGuardedFieldInAnExpressionIsUnescaped()
    {
        m_editor->add(StepKind::JavaScript);
        m_editor->typeRow(u"PV1-2"_s, u'=' + dragged(u"['PV1.7.2']"_s));
        const QByteArray output = m_editor->run({sample}).front().encoded->data;
        QVERIFY2(output.contains("PV1|1|House \\T\\ Co|"), output.constData());
    }
};

MILLRACE_GUI_TEST(TestDragging)

} // namespace tst_dragging

#include "tst_dragging.moc"
