// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the filter and transformer editor.

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/drop.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_chooser.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/editor/steps/field_drag.h"
#include "ui/editor/steps/sample_pane.h"
#include "ui/editor/steps/step_delegate.h"
#include "ui/editor/steps/step_inputs.h"
#include "ui/editor/steps/step_list_model.h"
#include "ui/editor/steps/step_pane.h"
#include "ui/editor/steps/steps_page.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QComboBox>
#include <QContextMenuEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableWidget>
#include <QTimer>
#include <QToolButton>
#include <QTreeView>

namespace tst_steps_page {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

constexpr StepList sourceTransformer{0, StepPart::Transformer};
constexpr StepList sourceFilter{0, StepPart::Filter};

const QByteArray sample = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\rPID|1||77^^^H||DOE^JANE||"
                          "1970\rOBX|1|NM|1||5\rOBX|2|NM|2||6\r";

PropertyTree step(StepKind kind, StepPart part,
                  std::initializer_list<std::pair<const char *, const char *>> settings)
{
    PropertyTree tree = newStep(kind, part);
    for (const auto &[path, value] : settings)
        tree.set(path, value);
    return tree;
}

} // namespace

class TestSteps : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<ChannelList> m_channels;
    std::unique_ptr<ChannelDocuments> m_documents;
    std::unique_ptr<ProblemList> m_problems;
    std::unique_ptr<Previews> m_previews;
    std::shared_ptr<ChannelDocument> m_document;
    std::unique_ptr<StepsPage> m_page;
    ChannelId m_id;

    template<typename Widget = QWidget>
    Widget *find(const char *name) const
    {
        auto *widget = m_page->findChild<Widget *>(QLatin1String(name));
        if (!widget)
            qWarning("no %s", name);
        return widget;
    }
    QAction *command(const char *id) const { return find<QAction>(id); }
    QTreeView *view() const { return find<QTreeView>("stepTree"); }
    ScriptEditor *script() const { return find<ScriptEditor>("stepScript"); }
    QModelIndex row(const StepPath &path) const
    {
        return static_cast<StepListModel *>(view()->model())->indexOf(path);
    }
    QStyleOptionViewItem option(const StepPath &path) const
    {
        QStyleOptionViewItem option;
        option.initFrom(view());
        option.rect = view()->visualRect(row(path));
        return option;
    }
    void click(const QPoint &position)
    {
        QTest::mouseClick(view()->viewport(), Qt::LeftButton, {}, position);
    }
    void select(const StepPath &path)
    {
        view()->setFocus();
        click(view()->visualRect(row(path)).center());
        QCOMPARE(view()->currentIndex(), row(path));
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(view(), key, modifiers);
    }
    void open(const StepList &list) { m_page->goTo(StepsPage::targetFor(m_id, list)); }

    // "a b[c d]": the titles as the list shows them.
    QString rows(const QModelIndex &parent = {}) const
    {
        QStringList texts;
        for (int at = 0; at < view()->model()->rowCount(parent); ++at) {
            const QModelIndex index = view()->model()->index(at, 0, parent);
            const QString inner = rows(index);
            texts << index.data().toString()
                    + (inner.isEmpty() ? QString() : QLatin1Char('[') + inner + QLatin1Char(']'));
        }
        return texts.join(QLatin1Char(' '));
    }
    const PropertyTree &element(const StepList &list, const StepPath &path) const
    {
        static const PropertyTree none;
        const PropertyTree *found = stepElement(m_document->tree(), list, path);
        return found ? *found : none;
    }
    void setSteps(const StepList &list, std::vector<PropertyTree> steps)
    {
        QVERIFY(m_document
                    ->edit(u"Set up"_s,
                           [&](PropertyTree &tree) {
                               connectorElement(tree, list.connector)
                                   ->child(list.part == StepPart::Filter ? "filter" : "transformer")
                                   ->child("elements")
                                   ->children.clear();
                               insertSteps(tree, list, {0}, steps);
                           })
                    .ok());
    }
    // a b[c] d, all of them scripts but the Iterator b
    void setUpLetters()
    {
        const auto script = [](const char *name) {
            return step(StepKind::JavaScript, StepPart::Transformer,
                        {{"name", name}, {"script", "var x;"}});
        };
        PropertyTree iterator = step(StepKind::Iterator, StepPart::Transformer,
                                     {{"name", "b"}, {"properties/target", "msg['OBX']"}});
        iterator.find("properties/prefixSubstitutions")->children = {
            {"string", {}, "msg['OBX']", {}}};
        iterator.find("properties/children")->children = {script("c")};
        setSteps(sourceTransformer, {script("a"), iterator, script("d")});
        QCOMPARE(rows(), u"a b[c] d"_s);
    }
    void setTemplate(const QByteArray &content, TemplateSide side = TemplateSide::Inbound)
    {
        QVERIFY(m_document
                    ->edit(u"Set up"_s,
                           [&](PropertyTree &tree) {
                               setMessageTemplate(tree, sourceTransformer, side, content);
                           })
                    .ok());
        QVERIFY(waitForIdle());
        QVERIFY(treeOf(side)->model()->rowCount() > 0);
    }
    QTreeView *treeOf(TemplateSide side) const
    {
        return find<QTreeView>(side == TemplateSide::Inbound ? "sampleTree" : "outboundTree");
    }
    // The field at these rows.
    QModelIndex field(std::initializer_list<int> path,
                      TemplateSide side = TemplateSide::Inbound) const
    {
        QModelIndex at;
        for (const int location : path)
            at = treeOf(side)->model()->index(location, 0, at);
        return at;
    }
    void shoot(const char *name)
    {
        const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS");
        if (folder.isEmpty())
            return;
        for (const ThemeChoice choice : {ThemeChoice::Light, ThemeChoice::Dark}) {
            m_theme->setChoice(choice);
            QVERIFY(waitForIdle());
            m_page->grab().save(u"%1/steps-%2-%3.png"_s.arg(
                folder, QLatin1String(name), choice == ThemeChoice::Dark ? u"dark"_s : u"light"_s));
        }
        m_theme->setChoice(ThemeChoice::Light);
    }

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<Workspace>();
        m_theme = std::make_unique<Theme>(*qApp);
        m_theme->setChoice(ThemeChoice::Light);
        m_channels = std::make_unique<ChannelList>(m_workspace->engine().channels(),
                                                   m_workspace->engine().configuration());
        const auto imported = await(
            m_workspace->engine().channels().importXml(exampleChannel(freePort())));
        QVERIFY2(imported.ok(), imported.ok() ? "" : qPrintable(imported.error().message));
        m_id = imported->channels.front();
        QVERIFY(waitForIdle());
        QVERIFY(m_channels->find(m_id));
        m_documents = std::make_unique<ChannelDocuments>(m_workspace->engine().channels(),
                                                         m_workspace->engine().dataDir(),
                                                         m_workspace->engine().recoveryKey());
        m_problems = std::make_unique<ProblemList>(
            m_workspace->engine().channels(), m_workspace->engine().configuration(), *m_documents);
        const EngineServices services = m_workspace->engine().services();
        m_previews = std::make_unique<Previews>(
            Previews::Services{services.channels, services.messages, services.configuration,
                               services.preview, services.tests},
            *m_documents, *m_problems);
        m_document = m_documents->open(m_id);
        m_page = std::make_unique<StepsPage>(m_document, m_workspace->engine().configuration(),
                                             *m_channels, *m_problems, *m_previews);
        m_page->resize(1360, 760);
        m_page->show();
        m_page->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
        open(sourceTransformer);
    }
    void cleanup()
    {
        m_page.reset();
        m_document.reset();
        m_previews.reset();
        m_problems.reset();
        m_documents.reset();
        m_channels.reset();
        m_workspace.reset();
    }

    void showsWhereOneIs()
    {
        QCOMPARE(m_page->title(), u"ADT example · Transformer"_s);
        QCOMPARE(m_page->location().toString(), u"steps/%1/0/transformer/0"_s.arg(m_id));
        QVERIFY(find<QToolButton>("sampleType")->text().contains(u"HL7"_s));
        QSignalSpy moved(m_page.get(), &Page::moved);
        select({2});
        QCOMPARE(moved.count(), 1);
        QCOMPARE(pathOf(m_page->location()).last(), u"2"_s);

        m_page->goTo(StepsPage::targetFor(m_id, {1, StepPart::ResponseTransformer}));
        QCOMPARE(m_page->title(), u"ADT example · Response"_s);
        QCOMPARE(rows(), u"Map the response"_s);
    }

    void leadsToAStepAndItsLine()
    {
        m_page->goTo(StepsPage::targetFor(m_id, {1, StepPart::Transformer}, u"0"_s, 1));
        QCOMPARE(rows(), u"Set lab as receiver"_s);
        m_page->goTo(StepsPage::targetFor(m_id, sourceTransformer, u"2"_s, 3));
        QCOMPARE(view()->currentIndex(), row({2}));
        QCOMPARE(script()->line(), 3);
        m_page->goTo(StepsPage::targetFor(m_id, {77, StepPart::Transformer}, u"9-9"_s)); // gone
        QCOMPARE(pathOf(m_page->location()).first(), u"0"_s);
        std::optional<TemplateSide> asked;
        connect(m_page.get(), &StepsPage::dataTypesRequested, m_page.get(),
                [&asked](const StepList &, TemplateSide side) { asked = side; });
        for (QAction *action : find<QToolButton>("outboundType")->menu()->actions()) {
            if (action->text() == u"Properties…")
                action->trigger();
        }
        QVERIFY(asked == TemplateSide::Outbound);
    }

    void offersTheDataTypeOfAPastedTemplate()
    {
        QVERIFY(m_document
                    ->edit(u"Paste"_s,
                           [](PropertyTree &tree) {
                               setMessageTemplate(tree, sourceTransformer, TemplateSide::Outbound,
                                                  R"({"a": 1})");
                           })
                    .ok());
        QVERIFY(waitForIdle());
        const auto links = find<MessageBar>("outboundTreeWarning")->findChildren<LinkButton *>();
        QCOMPARE(links.size(), 1);
        QCOMPARE(links.front()->text(), u"Change to JSON"_s);
        links.front()->click();
        QCOMPARE(m_document->channel().source.transformer.outbound.name, u"JSON"_s);
    }

    void keysWorkOnRows()
    {
        setUpLetters();
        const QAbstractItemModelTester tester(
            view()->model(), QAbstractItemModelTester::FailureReportingMode::QtTest);
        select({2});
        press(Qt::Key_Up, Qt::AltModifier);
        QCOMPARE(rows(), u"a b[c d]"_s);
        QCOMPARE(view()->currentIndex(), row({1, 1}));
        press(Qt::Key_Up, Qt::AltModifier);
        press(Qt::Key_Up, Qt::AltModifier);
        QCOMPARE(rows(), u"a d b[c]"_s);
        press(Qt::Key_Down, Qt::AltModifier);
        QCOMPARE(rows(), u"a b[d c]"_s);
        press(Qt::Key_D, Qt::ControlModifier);
        QCOMPARE(rows(), u"a b[d d c]"_s);
        QCOMPARE(view()->currentIndex(), row({1, 1}));
        press(Qt::Key_Delete);
        QCOMPARE(rows(), u"a b[d c]"_s);
        press(Qt::Key_Space);
        QCOMPARE(element(sourceTransformer, {1, 1}).value("enabled"), QByteArray("false"));
        press(Qt::Key_F2);
        auto *editor = view()->findChild<QLineEdit *>(u"stepNameEditor"_s);
        QVERIFY(editor);
        editor->selectAll();
        QTest::keyClicks(editor, u"Renamed"_s);
        QTest::keyClick(editor, Qt::Key_Return);
        QVERIFY(waitForIdle());
        QCOMPARE(rows(), u"a b[d Renamed]"_s);
        for (int steps = m_document->undoStack()->index(); steps > 1; --steps)
            m_document->undoStack()->undo();
        QCOMPARE(rows(), u"a b[c] d"_s);
        press(Qt::Key_Home, Qt::ControlModifier);
        press(Qt::Key_Up, Qt::AltModifier); // the first stays
        QCOMPARE(rows(), u"a b[c] d"_s);
    }

    void stepsAreAddedFilledAndUndone()
    {
        setSteps(sourceTransformer, {});
        QVERIFY(find("stepsEmpty")->isVisible());
        QVERIFY(!m_page->findChild<StepPane *>()->isVisible());
        QAction *mapper = nullptr;
        for (QAction *action : find<QMenu>("stepsAddMenu")->findChildren<QAction *>()) {
            if (action->text() == u"Mapper"_s)
                mapper = action;
        }
        QVERIFY(mapper);
        mapper->trigger();
        QCOMPARE(rows(), u"Mapper"_s);
        QVERIFY(find("stepsEmpty")->isHidden());
        auto *variable = find<QLineEdit>("step.variable");
        QVERIFY(waitForIdle());
        QVERIFY(variable->hasFocus());
        QTest::keyClicks(variable, u"mrn"_s);
        QCOMPARE(rows(), u"mrn"_s); // named by what it sets
        QCOMPARE(element(sourceTransformer, {0}).value("name"), QByteArray("mrn"));
        auto *mapping = find<ExpressionEdit>("step.mapping");
        mapping->setFocus();
        QTest::keyClicks(mapping, u"msg['PID']['PID.3']['PID.3.1'].toString("_s);
        QTest::keyClick(mapping, Qt::Key_Tab);
        QVERIFY(mapping->property("invalid").toBool());
        QVERIFY(find<ErrorLine>("step.mapping.problem")->text().contains(u"JavaScript"_s));
        QVERIFY(waitForIdle());
        QVERIFY(row({0}).data(ProblemRole).isValid());
        shoot("error");
        mapping->setFocus();
        QTest::keyClick(mapping, Qt::Key_End);
        QTest::keyClicks(mapping, u")"_s);
        QVERIFY(!mapping->property("invalid").toBool());
        QCOMPARE(row({0}).data(SummaryRole).toString(), u"mrn ← PID-3.1"_s);
        QVERIFY(waitForIdle());
        QVERIFY(!row({0}).data(ProblemRole).isValid());

        // A new one shows no error before the user can fill it in, regardless of its position.
        mapper->trigger();
        QCOMPARE(rows(), u"mrn ← PID-3.1 Mapper"_s);
        QVERIFY(find<ErrorLine>("step.variable.problem")->isHidden());
        m_document->undoStack()->undo();
        QCOMPARE(rows(), u"mrn ← PID-3.1"_s);
        mapping = find<ExpressionEdit>("step.mapping");

        auto *scope = find<QComboBox>("step.scope");
        scope->setFocus();
        QTest::keyClick(scope, Qt::Key_Down);
        QCOMPARE(element(sourceTransformer, {0}).value("scope"), QByteArray("GLOBAL_CHANNEL"));
        m_document->undoStack()->undo();
        QCOMPARE(scope->currentText(), u"Channel map"_s);
        m_document->undoStack()->undo();
        m_document->undoStack()->undo();
        QCOMPARE(mapping->toPlainText(), QString());
        m_document->undoStack()->undo();
        m_document->undoStack()->undo();
        QCOMPARE(rows(), QString());
    }

    // Unquoted text such as ADT^A01 must be reported while editing, not at run time.
    void reportsUnquotedText()
    {
        setSteps(sourceFilter,
                 {step(StepKind::RuleBuilder, StepPart::Filter,
                       {{"field", "msg['MSH']['MSH.9']['MSH.9.1'].toString()"},
                        {"condition", "EQUALS"}})});
        open(sourceFilter);
        auto *values = find<QTableWidget>("step.values");
        auto *problem = find<ErrorLine>("step.values.problem");
        values->setFocus();
        int rows = 1;
        for (const char *text : {"'A04'", "=ADT^A01"}) {
            values->setCurrentCell(values->rowCount() - 1, 0);
            QTest::keyClick(values, Qt::Key_F2);
            QTest::keyClicks(values->findChildren<QLineEdit *>().last(), QLatin1String(text));
            QTest::keyClick(values->findChildren<QLineEdit *>().last(), Qt::Key_Return);
            ++rows;
            QVERIFY(waitForIdle());
            QCOMPARE(values->rowCount(), rows);
            QCoreApplication::sendPostedEvents(nullptr,
                                               QEvent::DeferredDelete); // the editor of this cell
        }
        QVERIFY(waitForIdle());
        QVERIFY(problem->isVisible()); // when the engine's check is back
        QVERIFY2(problem->text().startsWith(u"ADT^A01 contains "_s), qPrintable(problem->text()));
        QVERIFY(!values->property("invalid").toBool()); // it may be right
        const std::vector<ChannelProblem> &all = m_problems->problemsOf(m_id);
        QVERIFY(std::any_of(all.begin(), all.end(), [](const ChannelProblem &one) {
            return one.is("unquoted-text"_code) && !one.isError();
        }));
        shoot("quotes");

        // Invalid JavaScript is reported immediately.
        setSteps(sourceFilter,
                 {step(StepKind::RuleBuilder, StepPart::Filter,
                       {{"field", "msg"}, {"condition", "EQUALS"}})});
        const auto enter = [&](const QString &text) {
            values = find<QTableWidget>("step.values");
            values->setFocus();
            values->setCurrentCell(0, 0);
            QTest::keyClick(values, Qt::Key_F2);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            auto *editor = values->findChildren<QLineEdit *>().last();
            editor->selectAll();
            QTest::keyClicks(editor, text);
            QTest::keyClick(editor, Qt::Key_Return);
            problem = find<ErrorLine>("step.values.problem");
        };
        enter(u"=Dr. O'Brien"_s);
        QVERIFY(waitForIdle());
        QVERIFY(values->property("invalid").toBool() && problem->isVisible());
        shoot("quotes-syntax");
        enter(u"Dr. O'Brien"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(element(sourceFilter, {0}).value("values/string"), QByteArray("'Dr. O\\'Brien'"));
        QVERIFY(!values->property("invalid").toBool());
    }

    void reportsUnquotedMapping()
    {
        setSteps(sourceTransformer,
                 {step(StepKind::Mapper, StepPart::Transformer,
                       {{"variable", "city"},
                        {"mapping", "msg['PID']['PID.11']['PID.11.3'].toString()"},
                        {"defaultValue", "unknown"}})});
        auto *problem = find<ErrorLine>("step.defaultValue.problem");
        QVERIFY(waitForIdle());
        QVERIFY(problem->isVisible());
        QVERIFY(!find<ErrorLine>("step.mapping.problem")->isVisible());
    }

    void listsOfAStepGrowAndShrink()
    {
        setSteps(sourceFilter,
                 {step(StepKind::RuleBuilder, StepPart::Filter,
                       {{"field", "msg['PID']['PID.8'].toString()"}, {"condition", "EQUALS"}})});
        open(sourceFilter);
        auto *values = find<QTableWidget>("step.values");
        QVERIFY(values->isVisible());
        values->setFocus();
        values->setCurrentCell(0, 0);
        QTest::keyClick(values, Qt::Key_F2);
        auto *editor = values->findChild<QLineEdit *>();
        QVERIFY(editor);
        QTest::keyClicks(editor, u"'F'"_s);
        QTest::keyClick(editor, Qt::Key_Return);
        QVERIFY(waitForIdle());
        QCOMPARE(values->rowCount(), 2);
        QCOMPARE(row({0}).data(SummaryRole).toString(), u"PID-8 is \"F\""_s);
        QCOMPARE(element(sourceFilter, {0}).value("values/string"), QByteArray("'F'"));
        values->setCurrentCell(0, 0);
        QTest::keyClick(values, Qt::Key_Delete);
        QVERIFY(element(sourceFilter, {0}).child("values")->children.empty());
        auto *condition = find<QComboBox>("step.condition");
        condition->setFocus();
        QTest::keyClick(condition, Qt::Key_Home);
        QVERIFY(!values->isVisible());
    }

    // A08 went over A01.
    void enterMovesToNextValue()
    {
        setSteps(sourceFilter,
                 {step(StepKind::RuleBuilder, StepPart::Filter,
                       {{"field", "msg['MSH']['MSH.9'].toString()"},
                        {"condition", "EQUALS"},
                        {"values/string", "\"A02\" "}})});
        open(sourceFilter);
        auto *values = find<QTableWidget>("step.values");
        values->setFocus();
        values->setCurrentCell(1, 0);
        for (const char *value : {"A01, A04", "A08"}) {
            QTest::keyClick(values, value[0]);
            auto *editor = values->findChild<QLineEdit *>();
            QVERIFY(editor);
            editor->setText(QString::fromLatin1(value));
            QTest::keyClick(editor, Qt::Key_Return);
            QVERIFY(waitForIdle());
            QVERIFY(values->hasFocus() && !values->findChild<QLineEdit *>());
        }
        QCOMPARE(values->currentRow(), 4);
        QCOMPARE(values->item(2, 0)->text(), u"A04"_s);
        const PropertyTree list = *element(sourceFilter, {0}).child("values");
        QByteArrayList stored;
        for (const PropertyTree &value : list.children)
            stored << value.text;
        QCOMPARE(stored.join('|'), "\"A02\" |'A01'|'A04'|'A08'");
        shoot("values");
    }

    void rulesAreJoinedByAClick()
    {
        const auto rule = [](const char *name) {
            return step(StepKind::JavaScript, StepPart::Filter,
                        {{"name", name}, {"script", "return true;"}});
        };
        setSteps(sourceFilter, {rule("a"), rule("b"), rule("c")});
        open(sourceFilter);
        QVERIFY(!row({0}).data(JoinRole).isValid());
        click(StepDelegate::joinRect(option({1})).center());
        QCOMPARE(element(sourceFilter, {1}).value("operator"), QByteArray("OR"));
        click(StepDelegate::joinRect(option({1})).center());
        QCOMPARE(element(sourceFilter, {1}).value("operator"), QByteArray("AND"));
        click(StepDelegate::tickRect(option({2})).center());
        QCOMPARE(element(sourceFilter, {2}).value("enabled"), QByteArray("false"));
        shoot("filter");
    }

    void copiesBetweenConnectors()
    {
        setUpLetters();
        select({1});
        press(Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QApplication::clipboard()->text().contains(u"IteratorStep"_s));
        open({2, StepPart::Transformer});
        QCOMPARE(rows(), QString());
        view()->setFocus();
        press(Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(rows(), u"b[c]"_s);
        open(sourceFilter);
        view()->setFocus();
        press(Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(rows(), QString());
        QVERIFY2(find<MessageBar>("stepsNotice")->text().contains(u"Transformer steps"_s),
                 qPrintable(find<MessageBar>("stepsNotice")->text()));
        QApplication::clipboard()->setText(u"no steps"_s);
        press(Qt::Key_V, Qt::ControlModifier);
        QVERIFY(find<MessageBar>("stepsNotice")->isVisible());
    }

    void exportsAndImportsLists()
    {
        setUpLetters();
        auto *pane = m_page->findChild<StepListPane *>();
        const QString fileName = m_workspace->file(u"steps.xml"_s, {});
        pane->exportFile(fileName);
        QFile file(fileName);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().startsWith("<transformer"));
        select({2});
        pane->importFile(fileName);
        QCOMPARE(rows(), u"a b[c] d a b[c] d"_s);
        pane->importFile(u"/nowhere/x.xml"_s);
        QVERIFY(find<MessageBar>("stepsNotice")->isVisible());
    }

    void rowsAreDragged()
    {
        setUpLetters();
        std::unique_ptr<QMimeData> data(view()->model()->mimeData({row({0})}));
        const QRect last = view()->visualRect(row({2}));
        QVERIFY(drop(view()->viewport(), QPoint(last.center().x(), last.bottom() - 1), *data,
                     Qt::MoveAction));
        QCOMPARE(rows(), u"b[c] d a"_s);
        data.reset(view()->model()->mimeData({row({2})}));
        QVERIFY(
            drop(view()->viewport(), view()->visualRect(row({0})).center(), *data, Qt::MoveAction));
        QCOMPARE(rows(), u"b[c a] d"_s);
        data.reset(view()->model()->mimeData({row({0})}));
        QVERIFY(drop(view()->viewport(), QPoint(20, view()->viewport()->height() - 4), *data,
                     Qt::CopyAction));
        QCOMPARE(rows(), u"b[c a] d b[c a]"_s);
    }

    void fieldsAreDraggedOntoTheList()
    {
        setUpLetters();
        setTemplate(sample);
        auto *tree = find<QTreeView>("sampleTree");
        std::unique_ptr<QMimeData> data(tree->model()->mimeData({field({1, 2, 0})})); // PID.3.1
        QVERIFY2(data->text().startsWith(u"msg['PID']['PID.3'][0]['PID.3.1']"_s),
                 qPrintable(data->text()));
        QVERIFY(drop(view()->viewport(), QPoint(20, view()->viewport()->height() - 4), *data,
                     Qt::CopyAction));
        // The first step now has the functions of the table.
        QCOMPARE(view()->currentIndex().row(), 4);
        QCOMPARE(row({4}).siblingAtColumn(SourceColumn).data().toString(), u"PID-3.1"_s);
        m_document->undoStack()->undo();
        // Into the Iterator over OBX.
        data.reset(tree->model()->mimeData({field({2, 0})}));
        QVERIFY2(data->text().startsWith(u"XMLList(msg['OBX'][0])"_s), qPrintable(data->text()));
        QVERIFY(
            drop(view()->viewport(), view()->visualRect(row({1})).center(), *data, Qt::CopyAction));
        QVERIFY2(
            element(sourceTransformer, {1, 1}).string("mapping").startsWith(u"msg['OBX'][i]"_s),
            qPrintable(element(sourceTransformer, {1, 1}).string("mapping")));

        open(sourceFilter);
        QVERIFY(waitForIdle());
        QVERIFY(tree->model()->rowCount() > 0);
        data.reset(tree->model()->mimeData({field({1, 2, 0})}));
        QVERIFY(drop(view()->viewport(), QPoint(20, view()->viewport()->height() - 4), *data,
                     Qt::CopyAction));
        QCOMPARE(stepKind(element(sourceFilter, {0}).name), StepKind::RuleBuilder);
        QCOMPARE(rows(), u"any PID-3.1 is not empty"_s);
    }

    void twoValuesInOneRowAreNoCondition()
    {
        PropertyTree rule = step(StepKind::RuleBuilder, StepPart::Filter,
                                 {{"field", "msg['MSH']['MSH.9']['MSH.9.2'].toString()"},
                                  {"condition", "EQUALS"},
                                  {"values/string", "'A04', 'A08'"}});
        setSteps(sourceFilter, {rule});
        open(sourceFilter);
        QVERIFY(waitForIdle());
        QCOMPARE(rows(), u"MSH-9.2: each value needs its own row"_s);
        const QWidget *problem = find("step.values.problem");
        QVERIFY(problem->isVisible()
                && problem->accessibleName().contains(u"Give each value a row"));
        rule.set("values/string", "f('A,04', [1, 2])");
        setSteps(sourceFilter, {rule});
        QVERIFY(rows().startsWith(u"MSH-9.2 is "));
    }

    void leavingAnIteratorWarnsOfAMissingArray()
    {
        QVERIFY(m_document
                    ->edit(u"Set up"_s,
                           [](PropertyTree &tree) {
                               tree.set("sourceConnector/transformer/outboundDataType", "JSON");
                               setMessageTemplate(tree, sourceTransformer, TemplateSide::Outbound,
                                                  "{}");
                           })
                    .ok());
        PropertyTree iterator = step(StepKind::Iterator, StepPart::Transformer,
                                     {{"properties/target", "msg['OBX']"}});
        iterator.find("properties/prefixSubstitutions")->children = {
            {"string", {}, "tmp['items']", {}}};
        iterator.find("properties/children")->children = {
            step(StepKind::MessageBuilder, StepPart::Transformer,
                 {{"messageSegment", "tmp['items'][i]['id']"}, {"mapping", "'x'"}})};
        setSteps(sourceTransformer, {iterator});
        select({0, 0});
        press(Qt::Key_Down, Qt::AltModifier);
        QVERIFY(
            find<MessageBar>("stepsNotice")->text().contains(u"The template has no tmp['items']."));
    }

    void theContextMenuActsOnWhatWasClicked()
    {
        setUpLetters();
        select({0});
        const auto offersDelete = [this](const QPoint &at) {
            bool isOffered = false;
            QTimer::singleShot(0, this, [&] {
                if (QWidget *menu = QApplication::activePopupWidget()) {
                    isOffered = menu->actions().contains(command("steps.remove"));
                    menu->close();
                }
            });
            QContextMenuEvent event(QContextMenuEvent::Mouse, at,
                                    view()->viewport()->mapToGlobal(at));
            QApplication::sendEvent(view()->viewport(), &event);
            QCoreApplication::processEvents();
            return isOffered;
        };
        QVERIFY(offersDelete(view()->visualRect(row({2})).center()));
        QCOMPARE(view()->currentIndex(), row({2}));
        QVERIFY(!offersDelete({20, view()->visualRect(row({2})).bottom() + 3}));
    }

    void fieldsOfTheOutboundTemplate()
    {
        setSteps(sourceTransformer, {});
        QVERIFY(waitForIdle());
        QVERIFY(find("outboundTake")->isVisible() && !treeOf(TemplateSide::Outbound)->isVisible());
        setTemplate(sample, TemplateSide::Outbound);
        auto *tree = treeOf(TemplateSide::Outbound);
        tree->setFocus();
        tree->setCurrentIndex(field({3, 2, 0}, TemplateSide::Outbound)); // After SFT and EVN.
        QVERIFY2(m_page->statusText().contains(u"PID.3.1"_s), qPrintable(m_page->statusText()));
        QTest::keyClick(tree, Qt::Key_Return); // There is nothing to insert into.
        QCOMPARE(view()->model()->rowCount(), 0);
        const std::unique_ptr<QMimeData> data(tree->model()->mimeData({tree->currentIndex()}));
        QVERIFY(drop(view()->viewport(), QPoint(20, 20), *data, Qt::CopyAction));
        QCOMPARE(data->text(), u"tmp['PID']['PID.3'][0]['PID.3.1']"_s);
        QVERIFY(waitForIdle());
        QTest::keyClick(find("fieldValueEditor"), Qt::Key_Escape);
        m_page->findChild<StepListPane *>()->add(StepKind::MessageBuilder);
        tree = treeOf(TemplateSide::Inbound);
        setTemplate(sample);
        tree->setCurrentIndex(field({1, 2, 0}));
        find("step.mapping")->setFocus();
        QTest::keyClick(tree, Qt::Key_Return);
        QCOMPARE(element(sourceTransformer, {0}).string("mapping"),
                 u"XMLList(msg['PID']['PID.3'][0])['PID.3.1'].toString()"_s);
    }

    void scriptsAreNeverLost()
    {
        setUpLetters();
        const int before = m_document->undoStack()->index();
        select({0});
        QWidget *area = script()->focusProxy();
        area->setFocus();
        QTest::keyClick(area, Qt::Key_End, Qt::ControlModifier);
        QTest::keyClicks(area, u" // one"_s);
        QVERIFY(m_page->isModified());
        select({2}); // at once
        QCOMPARE(element(sourceTransformer, {0}).string("script"), u"var x; // one"_s);
        QCOMPARE(m_document->undoStack()->index(), before + 1);
        QCOMPARE(script()->text(), u"var x;"_s);
        m_document->undoStack()->undo();
        QCOMPARE(element(sourceTransformer, {0}).string("script"), u"var x;"_s);
        m_document->undoStack()->redo();
        select({0});
        QCOMPARE(script()->text(), u"var x; // one"_s);
        area->setFocus();
        QTest::keyClick(area, Qt::Key_End, Qt::ControlModifier);
        QTest::keyClicks(area, u" two"_s);
        QSignalSpy saved(m_document.get(), &ChannelDocument::saved);
        m_page->save();
        QVERIFY(saved.wait(10000));
        QVERIFY(!m_page->isModified());
        const auto stored = [this] {
            return m_workspace->engine()
                .channels()
                .channelConfig(m_id)
                ->source.transformer.steps.front()
                .properties.string("script");
        };
        QCOMPARE(stored(), u"var x; // one two"_s);
        QTest::keyClicks(area, u" three"_s);
        m_document->save(); // while the page may still hold it, as deploying from elsewhere does
        QVERIFY(saved.wait(10000));
        QCOMPARE(stored(), u"var x; // one two three"_s);
    }

    void aSyntaxErrorIsMarkedInTheList()
    {
        setUpLetters();
        select({0});
        QWidget *area = script()->focusProxy();
        area->setFocus();
        QTest::keyClicks(area, u"if (a {"_s);
        QVERIFY(waitForIdle());
        QVERIFY(!row({0}).data(ProblemRole).isValid()); // The line is still being typed.
        view()->setFocus();
        QVERIFY(waitForIdle());
        QVERIFY(row({0}).data(ProblemRole).isValid());
        QVERIFY(row({0}).data(Qt::AccessibleTextRole).toString().contains(u"Line 1"_s));
        QVERIFY(!row({2}).data(ProblemRole).isValid());
    }

    void generatedScriptMatchesExecuted()
    {
        setSteps(sourceTransformer,
                 {step(StepKind::Mapper, StepPart::Transformer,
                       {{"variable", "mrn"}, {"mapping", "msg['PID']"}})});
        command("steps.showGenerated")->trigger();
        auto *generated = find<ScriptEditor>("stepGenerated");
        const auto expected = authoring::generatedScript(
            m_document->channel().source.transformer.steps.front());
        QVERIFY(expected.ok());
        QVERIFY(waitForIdle());
        QCOMPARE(generated->text(), QString::fromUtf8(*expected));
        shoot("generated");
        setUpLetters();
        select({1, 0});
        QVERIFY(waitForIdle());
        QVERIFY(generated->text().contains(u"getArrayOrXmlLength"_s));
        QVERIFY(find("stepGeneratedNote")->isVisible());
        setSteps(sourceTransformer, {step(StepKind::MessageBuilder, StepPart::Transformer, {})});
        QVERIFY(waitForIdle());
        QVERIFY(find<QLabel>("stepGeneratedNote")->text().contains(u"message segment"_s));
    }

    void changingTypePreservesBehavior()
    {
        setSteps(sourceTransformer,
                 {step(StepKind::Mapper, StepPart::Transformer,
                       {{"name", "m"}, {"variable", "mrn"}, {"mapping", "msg['PID']"}})});
        command("steps.changeKind")->trigger();
        for (QAction *action : find<QMenu>("stepKinds")->actions()) {
            if (action->text() == u"JavaScript")
                action->trigger();
        }
        find<QMenu>("stepKinds")->close();
        QCOMPARE(stepKind(element(sourceTransformer, {0}).name), StepKind::JavaScript);
        QVERIFY2(script()->text().contains(u"channelMap.put('mrn'"_s),
                 qPrintable(script()->text()));
        m_document->undoStack()->undo();
        QCOMPARE(find<QLineEdit>("step.variable")->text(), u"mrn"_s);
    }

    void templatesAreTextOfTheChannel()
    {
        auto *text = find<QPlainTextEdit>("sampleText");
        QVERIFY(waitForIdle());
        QVERIFY(!text->isVisible());
        find<QToolButton>("sampleType")->menu()->actions().constLast()->trigger();
        QVERIFY(text->isVisible() && text->hasFocus());
        QApplication::clipboard()->setText(u"MSH|^~\\&|A\nPID|1||9"_s);
        QTest::keyClick(text, Qt::Key_V, Qt::ControlModifier);
        QTest::keyClicks(text, u"9"_s);
        m_page->save(); // at once
        QCOMPARE(m_document->channel().source.transformer.inboundTemplate,
                 QByteArray("MSH|^~\\&|A\rPID|1||99"));
        QVERIFY(waitForIdle());
        QVERIFY(find<QTreeView>("sampleTree")->isVisible());
        QCOMPARE(find<QTreeView>("sampleTree")->model()->rowCount(), 3); // With the variables.
        auto *filter = find<QLineEdit>("sampleFilter");
        filter->setFocus();
        QTest::keyClicks(filter, u"identifier list"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(find<QTreeView>("sampleTree")->model()->rowCount(), 1);
        filter->selectAll();
        QTest::keyClicks(filter, u"pid-3"_s); // as lists of steps write it
        QVERIFY(waitForIdle());
        QCOMPARE(find<QTreeView>("sampleTree")->model()->rowCount(), 1);
        filter->selectAll();
        QTest::keyClicks(filter, u"pid-99"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(find<QTreeView>("sampleTree")->model()->rowCount(), 0);
        QVERIFY(!m_document->isSaving());
    }

    void reportsUnreadableTemplate()
    {
        QVERIFY(m_document
                    ->edit(u"Set up"_s,
                           [&](PropertyTree &tree) {
                               tree.set("sourceConnector/transformer/inboundDataType",
                                        "FHIR"); // which is not here
                               setMessageTemplate(tree, sourceTransformer, TemplateSide::Inbound,
                                                  "x");
                           })
                    .ok());
        QVERIFY(waitForIdle());
        QVERIFY2(find<QLabel>("sampleState")->text().contains(u"cannot be read"_s),
                 qPrintable(find<QLabel>("sampleState")->text()));
    }

    void warnsAboutMalformedTemplate()
    {
        const auto setTemplate = [this](const QByteArray &xml) {
            return m_document->edit(u"Set up"_s, [&](PropertyTree &tree) {
                tree.set("sourceConnector/transformer/inboundDataType", "XML");
                setMessageTemplate(tree, sourceTransformer, TemplateSide::Inbound, xml);
            });
        };
        const MessageBar *warning = find<MessageBar>("sampleTreeWarning");
        QVERIFY(setTemplate("<a><b>1</c></a>").ok());
        QVERIFY(waitForIdle());
        QVERIFY(!warning->isHidden() && warning->text().contains(u"Line 1, column 8"));
        QVERIFY(setTemplate("<a><b>1</b></a>").ok());
        QVERIFY(waitForIdle());
        QVERIFY(warning->isHidden());
    }

    void aStoredMessageIsTakenAsTheSample()
    {
        QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, m_id)).ok());
        RawMessage message;
        message.content = sample;
        QVERIFY(await(m_workspace->engine().messages().send(m_id, message)).ok());
        SampleChooser chooser(*m_previews);
        chooser.setSession(&m_previews->session(m_id));
        chooser.show();
        m_previews->session(m_id).samples().addStoredMessages();
        QVERIFY(waitForIdle());
        QCOMPARE(field({3}).data(SampleTreeModel::NameRole).toString(), u"OBX"_s);
        // Only an explicit command puts the message into the channel file.
        QVERIFY(!m_document->isModified());
        const QList<QAction *> commands = find<QToolButton>("sampleType")->menu()->actions();
        commands[commands.size() - 2]->trigger();
        QVERIFY(waitForIdle() && !m_document->isModified());
        find<QAbstractButton>("keepPatientData")->click();
        QVERIFY(waitForIdle());
        QCOMPARE(m_document->channel().source.transformer.inboundTemplate, sample);
        // What a destination gets is what the source encoded.
        const auto stored = await(m_workspace->engine().messages().loadMessage(m_id, 1));
        QVERIFY(stored.ok());
        QCOMPARE(TemplateCommands::contentFor(*stored, {1, StepPart::Transformer},
                                              TemplateSide::Inbound),
                 stored->connectorMessages.front().encoded->data);
        QVERIFY(TemplateCommands::contentFor(*stored, {77, StepPart::Transformer},
                                             TemplateSide::Inbound)
                    .isEmpty());
        QVERIFY(
            await(m_workspace->engine().deployment().apply(ChannelAction::Undeploy, m_id)).ok());
    }

    void removingDestinationShowsSource()
    {
        open({3, StepPart::Filter});
        QCOMPARE(rows(), u"Only admissions and discharges"_s);
        QVERIFY(
            m_document->edit(u"Remove"_s, [](PropertyTree &tree) { removeDestination(tree, 3); })
                .ok());
        QCOMPARE(pathOf(m_page->location()).first(), u"0"_s);
        QSignalSpy gone(m_page.get(), &Page::subjectRemoved);
        QVERIFY(await(m_workspace->engine().channels().removeChannel(m_id)).ok());
        QVERIFY(waitForIdle());
        QCOMPARE(gone.count(), 1);
    }

    void unknownStepsAreShownAsTheyAre()
    {
        PropertyTree foreign{"com.example.FooStep", {}, {}, {}};
        foreign.set("name", "foo");
        foreign.set("secret", "kept");
        setSteps(sourceTransformer, {foreign});
        auto *text = find<QPlainTextEdit>("stepUnknown");
        QVERIFY(text->isVisible());
        QVERIFY(text->toPlainText().contains(u"<secret>kept</secret>"_s));
        QVERIFY(waitForIdle());
        QVERIFY(row({0}).data(ProblemRole).isValid());
    }

    void everyWidgetHasANameForAll()
    {
        for (const QWidget *widget : m_page->findChildren<QWidget *>()) {
            const bool isInner = widget->objectName().startsWith(QLatin1String("qt_"))
                || qobject_cast<const QAbstractScrollArea *>(widget->parentWidget());
            if (widget->focusPolicy() == Qt::NoFocus || !widget->isVisible() || widget->focusProxy()
                || isInner)
                continue;
            const auto *button = qobject_cast<const QAbstractButton *>(widget);
            QVERIFY2(!widget->accessibleName().isEmpty() || (button && !button->text().isEmpty()),
                     qPrintable(widget->objectName()));
        }
    }
};

MILLRACE_GUI_TEST(TestSteps)

} // namespace tst_steps_page

#include "tst_steps_page.moc"
