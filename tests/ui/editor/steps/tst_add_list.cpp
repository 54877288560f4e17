// SPDX-License-Identifier: GPL-3.0-or-later
// Adds each recipe as the user does, and checks what the sender and the receiver get. For the exact
// output of each script, see tests/e2e/commands/snippets.py.
#include "engine/authoring/documents.h"
#include "tests/support/test_main.h"
#include "tests/ui/editor/steps/steps_fixture.h"
#include "ui/editor/steps/add_list.h"
#include "ui/editor/steps/step_fields.h"

#include <QRegularExpression>

namespace tst_add_list {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

constexpr StepList filter{0, StepPart::Filter};
constexpr StepList transformer{0, StepPart::Transformer};

const QByteArray header = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\r";
const QByteArray ordinary = header + "PID|1||7||Doe^Ann\rPV1|1|I\r";
const QByteArray withoutId = header + "PID|1||||Doe^Ann\r";
const QByteArray sourceSettings = "sourceConnector/properties/sourceConnectorProperties/";

class TestAddList : public QObject
{
    Q_OBJECT

    AddList &list() const { return *m_editor->steps().findChild<AddList *>(); }

    // Types into the list, and takes its first entry.
    void add(const QString &query)
    {
        m_editor->find<QAbstractButton>("stepsAdd")->click();
        QTest::keyClicks(&list(), query);
        if (const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS"); !folder.isEmpty())
            list().grab().save(u"%1/add-%2.png"_s.arg(folder, query));
        QTest::keyClick(&list(), Qt::Key_Return);
        m_editor->activate();
    }

    // Returns the MSA of each reply, and what the receiver would get.
    QStringList outcomes(const QByteArrayList &inputs)
    {
        QStringList texts;
        for (const PreviewOutput &output : m_editor->preview(inputs)) {
            const QString reply = output.response ? QString::fromUtf8(output.response->message)
                                                  : QString();
            QString text = reply.section(u'\r', 1).trimmed() + u" -> "_s;
            const auto &parts = output.messages.at(0).connectorMessages;
            if (parts.size() > 1 && parts[1].encoded)
                text += QString::fromUtf8(parts[1].encoded->data.mid(header.size()));
            texts << text;
        }
        return texts;
    }

    // The source filters messages from F, and fails those from E.
    void startWithResponse(const QByteArray &response, const ChannelDocument::Change &change = {})
    {
        m_editor->start(transformer, ordinary, [&](PropertyTree &tree) {
            PropertyTree rule = newStep(StepKind::JavaScript, StepPart::Filter);
            rule.set("script",
                     "var from = String(msg['MSH']['MSH.3']['MSH.3.1']);\n"
                     "if (from == 'E') throw 'Failed';\n"
                     "return from != 'F';");
            insertSteps(tree, filter, {0}, {rule});
            tree.set(sourceSettings + "responseVariable", response);
            if (change)
                change(tree);
        });
    }

    std::unique_ptr<StepsEditor> m_editor;

private Q_SLOTS:
    void initTestCase() { m_editor = std::make_unique<StepsEditor>(); }
    void cleanupTestCase() { m_editor.reset(); }

    void rejectChangesOnlyTheReplyToARejectedMessage_data()
    {
        QTest::addColumn<QByteArray>("response");
        for (const char *response : {"None", "Auto-generate (After source transformer)",
                                     "Auto-generate (Destinations completed)"})
            QTest::newRow(response) << QByteArray(response);
    }
    void rejectChangesOnlyTheReplyToARejectedMessage()
    {
        QFETCH(QByteArray, response);
        const QByteArrayList others{ordinary, QByteArray(withoutId).replace("|A|", "|F|"),
                                    QByteArray(withoutId).replace("|A|", "|E|"), "no HL7"};
        startWithResponse(response, [](PropertyTree &tree) {
            tree.set("sourceConnector/transformer/inboundProperties/responseGenerationProperties/"
                     "errorACKMessage",
                     "Call ${channelName}");
        });
        const QStringList before = outcomes(others);
        QVERIFY(before.front().endsWith(u"PV1|1|I\r"));
        const PropertyTree unchanged = m_editor->document().tree();

        for (const QString &query : {u"reject"_s, u"nack"_s}) {
            add(query);
            QCOMPARE(outcomes(others), before);
            const QString rejected = outcomes({withoutId}).front();
            QVERIFY2(rejected.startsWith(u"MSA|AR|1|The patient ID is missing")
                         && rejected.endsWith(u" -> "),
                     qPrintable(rejected));
        }
        m_editor->document().undoStack()->undo();
        m_editor->document().undoStack()->undo();
        QVERIFY(m_editor->document().tree() == unchanged);
    }

    void theTextOfARejectionStaysOneField()
    {
        startWithResponse("Auto-generate (After source transformer)");
        add(u"reject"_s);
        QString script =
            stepElement(m_editor->document().tree(), transformer, {0})->string("script");
        m_editor->setScript(script.replace(u"The patient ID is missing"_s, u"a|b $c #if"_s));
        QCOMPARE(outcomes({withoutId}).front(), u"MSA|AR|1|a\\F\\b $c #if -> "_s);
    }

    void rejectSaysWhyItCannotKeepTheOtherReplies()
    {
        for (const auto &[response, waits] : {std::pair("d1", "true"),
                                              {"Postprocessor", "true"},
                                              {"Auto-generate (Before processing)", "true"},
                                              {"None", "false"}}) {
            startWithResponse(response, [waits](PropertyTree &tree) {
                tree.set(sourceSettings + "respondAfterProcessing", waits);
            });
            const PropertyTree before = m_editor->document().tree();
            add(u"reject"_s);
            QVERIFY(m_editor->document().tree() == before);
            QVERIFY(m_editor->shows("stepsAnswer"));
        }
    }

    void segmentsAreRenumberedAndInserted()
    {
        startWithResponse("Auto-generate (After source transformer)");
        add(u"renumber"_s);
        add(u"insert or replace"_s);
        QCOMPARE(
            outcomes({header + "PID|1\rOBR|1\rOBX|4\rOBX\rOBR|2\rOBX|9\r", header + "ZPI|5|a|b\r"}),
            QStringList({u"MSA|AA|1 -> PID|1\rZPI|1|Checked\rOBR|1\rOBX|1\rOBX|2\rOBR|2\rOBX|1\r"_s,
                         u"MSA|AA|1 -> ZPI|1|Checked\r"_s}));
    }

    // Unless that is its purpose, no recipe may lose a message that the sender is told was
    // accepted.
    void eachRecipeDeliversAnOrdinaryMessageOrSaysThatItFailed()
    {
        for (const StepList &place : {filter, transformer}) {
            m_editor->start(place, ordinary, [](PropertyTree &tree) {
                tree.set(sourceSettings + "responseVariable",
                         "Auto-generate (After source transformer)");
            });
            const PropertyTree blank = m_editor->document().tree();
            for (const ScriptSnippet *recipe : recipesFor(place)) {
                PropertyTree tree = blank;
                QVERIFY(prepareForRecipe(tree, place, *recipe).ok());
                const PropertyTree step = recipeStep(*recipe, place.part);
                QVERIFY2(!recipe->code.isEmpty() && !stepProblem(step, place.part),
                         qPrintable(recipe->title));
                insertSteps(tree, place, {0}, {step});

                const PreviewOutput output =
                    m_editor->preview({ordinary}, *authoring::readChannel(tree)).front();
                const bool isAccepted = output.response
                    && output.response->message.contains("|AA|");
                const bool isDelivered = output.messages.at(0).connectorMessages.size() > 1;
                QVERIFY2(output.response && isAccepted == isDelivered, qPrintable(recipe->title));
            }
        }
    }

    void typingFindsStepsToo()
    {
        m_editor->start(transformer, ordinary);
        add(u"xslt"_s);
        QCOMPARE(stepKind(stepElement(m_editor->document().tree(), transformer, {0})->name),
                 StepKind::Xslt);
        m_editor->start(filter, ordinary);
        add(u"rule"_s);
        QVERIFY(m_editor->shows("step.test"));
    }
};

MILLRACE_GUI_TEST(TestAddList)

} // namespace tst_add_list

#include "tst_add_list.moc"
