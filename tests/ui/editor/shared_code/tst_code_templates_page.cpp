// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Code Templates page.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/shared_code/code_template_tree.h"
#include "ui/editor/shared_code/code_templates_page.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QSignalSpy>
#include <QToolButton>
#include <QTreeView>

namespace tst_code_templates_page {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

class tst_CodeTemplatesPage : public QObject
{
    Q_OBJECT

    std::unique_ptr<ui::test::Workspace> m_workspace;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<ChannelList> m_channels;
    std::unique_ptr<CodeTemplatesPage> m_page;

    template<typename T>
    T *find(const char *name) const
    {
        return m_page->findChild<T *>(QLatin1String(name));
    }
    Engine &engine() { return m_workspace->engine(); }
    QTreeView *tree() const { return find<QTreeView>("codeTemplateTree"); }
    CodeArea *area() const { return m_page->findChild<CodeArea *>(); }
    void click(const char *button) { QTest::mouseClick(find<QWidget>(button), Qt::LeftButton); }
    void open()
    {
        m_page.reset();
        m_channels = std::make_unique<ChannelList>(engine().channels(), engine().configuration());
        m_page = std::make_unique<CodeTemplatesPage>(engine().channels(), engine().configuration(),
                                                     *m_channels);
        m_page->resize(scaled(1100, m_page.get()), scaled(640, m_page.get()));
        m_page->show();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    }
    static CodeTemplateLibrary dates()
    {
        CodeTemplateLibrary library;
        library.id = u"lib1"_s;
        library.name = u"Dates"_s;
        library.description = u"What our systems call a date"_s;
        library.includeNewChannels = true;
        CodeTemplate toIso;
        toIso.id = u"t1"_s;
        toIso.name = u"toIso"_s;
        toIso.code = "/** A date as ISO 8601. */\nfunction toIso(date) {\n    return "
                     "DateUtil.convertDate('yyyyMMdd', 'yyyy-MM-dd', date);\n}\n";
        toIso.contexts = {CodeContext::SourceFilterTransformer,
                          CodeContext::DestinationFilterTransformer};
        CodeTemplate snippet;
        snippet.id = u"t2"_s;
        snippet.name = u"Loop over OBX"_s;
        snippet.type = CodeTemplateType::DragAndDropCode;
        snippet.code = "for each (var obx in msg.OBX) {\n";
        library.templates = {toIso, snippet};
        return library;
    }
    void openWithDates()
    {
        QVERIFY(ui::test::await(
                    engine().configuration().saveCodeTemplateLibraries({dates()}, Unconditional()))
                    .ok());
        open();
    }
    void save()
    {
        m_page->save();
        QVERIFY(waitForIdle());
        QVERIFY(!m_page->isModified());
    }
    void shoot(const char *name)
    {
        const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS");
        if (!folder.isEmpty())
            m_page->grab().save(u"%1/%2.png"_s.arg(folder, QLatin1String(name)));
    }

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<ui::test::Workspace>();
        m_theme = std::make_unique<Theme>(*qApp);
        m_theme->setChoice(ThemeChoice::Light);
    }
    void cleanup()
    {
        m_page.reset();
        m_channels.reset();
        m_theme.reset();
        m_workspace.reset();
    }

    void fromNothing()
    {
        open();
        QVERIFY(find<QWidget>("emptyState")->isVisible());
        shoot("templates-empty");
        click("emptyStateButton");
        auto *name = find<QLineEdit>("libraryName");
        QVERIFY(waitForIdle());
        QVERIFY(name->hasFocus());
        QTest::keyClicks(name, u"Dates"_s); // over the name it came with
        click("codeTemplates.newTemplate.button");
        auto *templateName = find<QLineEdit>("templateName");
        QVERIFY(waitForIdle());
        QVERIFY(templateName->hasFocus());
        QTest::keyClicks(templateName, u"toIso"_s);
        area()->setFocus();
        QTest::keyClick(area(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(area(), u"function toIso(d) { return d; }"_s);
        QVERIFY(m_page->isModified());
        save();
        const auto saved = engine().configuration().codeTemplateLibraries();
        QCOMPARE(saved.size(), size_t(1));
        QCOMPARE(saved.front().name, u"Dates"_s);
        QVERIFY(saved.front().isEnabledFor(u"any"_s));
        QCOMPARE(saved.front().templates.size(), size_t(1));
        QCOMPARE(saved.front().templates.front().name, u"toIso"_s);
        QCOMPARE(saved.front().templates.front().code,
                 QByteArray("function toIso(d) { return d; }"));
        QCOMPARE(saved.front().templates.front().contexts, allCodeContexts());
    }

    void treeIsAModel()
    {
        openWithDates();
        new QAbstractItemModelTester(tree()->model(), m_page.get());
        QCOMPARE(tree()->model()->rowCount(), 1);
        QCOMPARE(tree()->model()->rowCount(tree()->model()->index(0, 0)), 2);
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"t1"_s}));
        click("codeTemplates.duplicate.button");
        QCOMPARE(tree()->model()->rowCount(tree()->model()->index(0, 0)), 3);
        QCOMPARE(tree()->currentIndex().data().toString(), u"toIso copy"_s);
        m_page->undoStack()->undo();
        QCOMPARE(tree()->model()->rowCount(tree()->model()->index(0, 0)), 2);
        QVERIFY(!m_page->isModified());
    }

    void contexts()
    {
        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"t1"_s}));
        QVERIFY(find<QCheckBox>("SOURCE_FILTER_TRANSFORMER")->isChecked());
        QCOMPARE(find<QCheckBox>("contexts3")->checkState(), Qt::PartiallyChecked); // the source
        QCOMPARE(find<QCheckBox>("contexts1")->checkState(), Qt::Unchecked);
        find<QCheckBox>("CHANNEL_DEPLOY")->click();
        find<QCheckBox>("contexts3")->click();
        QCOMPARE(find<QCheckBox>("contexts3")->checkState(), Qt::Checked);
        save();
        const auto saved =
            engine().configuration().codeTemplateLibraries().front().templates.front().contexts;
        QCOMPARE(saved,
                 (std::set<CodeContext>{CodeContext::Deploy, CodeContext::SourceReceiver,
                                        CodeContext::SourceFilterTransformer,
                                        CodeContext::DestinationFilterTransformer}));
        find<QCheckBox>("contexts3")->click();
        QCOMPARE(find<QCheckBox>("contexts3")->checkState(), Qt::Unchecked);
        m_page->undoStack()->undo();
        QCOMPARE(find<QCheckBox>("contexts3")->checkState(), Qt::Checked);
    }

    void channels()
    {
        QFile file(sourcePath("resources/examples/adt_example.xml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto imported = ui::test::await(engine().channels().importXml(file.readAll()));
        QVERIFY(imported.ok());
        const ChannelId id = imported->channels.front();
        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"lib1"_s}));
        auto *list = find<QListWidget>("libraryChannels");
        QCOMPARE(list->count(), 1);
        QCOMPARE(list->item(0)->checkState(), Qt::Checked);
        list->setFocus();
        list->setCurrentRow(0);
        QTest::keyClick(list, Qt::Key_Space);
        QCOMPARE(find<QLabel>("libraryChannelsTitle")->text(), u"Enabled for 0 of 1 channels"_s);
        save();
        QVERIFY(!engine().configuration().codeTemplateLibraries().front().isEnabledFor(id));
        // New channels off: those that are there stay as they are.
        m_page->undoStack()->undo();
        find<QCheckBox>("libraryNewChannels")->click();
        save();
        QVERIFY(engine().configuration().codeTemplateLibraries().front().isEnabledFor(id));
        QVERIFY(!engine().configuration().codeTemplateLibraries().front().isEnabledFor(u"new"_s));
    }

    void editsToDifferentTemplatesCombine()
    {
        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"t1"_s}));
        QTest::keyClicks(area(), u"mine;"_s);
        auto libraries = engine().configuration().codeTemplateLibraries();
        libraries.front().templates.at(1).code = "theirs;";
        QVERIFY(ui::test::await(
                    engine().configuration().saveCodeTemplateLibraries(libraries, Unconditional()))
                    .ok());
        QVERIFY(waitForIdle() && m_page->isModified());
        save();
        libraries = engine().configuration().codeTemplateLibraries();
        QVERIFY(libraries.front().templates.at(0).code.contains("mine;"));
        QCOMPARE(libraries.front().templates.at(1).code, "theirs;");
    }

    void namesMustDiffer()
    {
        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"t2"_s}));
        auto *name = find<QLineEdit>("templateName");
        name->setFocus();
        name->selectAll();
        QTest::keyClicks(name, u"TOISO"_s);
        QVERIFY(find<QWidget>("templateNameProblem")->isVisible());
        QVERIFY(name->property("invalid").toBool());
        m_page->save();
        auto *bar = m_page->findChild<MessageBar *>();
        QVERIFY(waitForIdle());
        QVERIFY(bar->isVisible());
        QCOMPARE(bar->kind(), MessageBar::Kind::Error);
        QVERIFY(m_page->isModified());
        QTest::keyClicks(name, u"2"_s);
        QVERIFY(!find<QWidget>("templateNameProblem")->isVisible());
        save();
    }

    void piecesAreNotChecked()
    {
        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"t2"_s}));
        auto *editor = find<ScriptEditor>("templateCode");
        auto *type = find<QComboBox>("templateType");
        QCOMPARE(type->currentText(), u"Drag-and-drop code"_s);
        QVERIFY(editor->problems().empty());
        type->setFocus();
        QTest::keyClick(type, Qt::Key_Home);
        QCOMPARE(type->currentText(), u"Function"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(editor->problems().size(), size_t(1)); // the brace that is missing
        m_page->undoStack()->undo();
        QVERIFY(waitForIdle());
        QVERIFY(editor->problems().empty());
    }

    void deletesByKeyAndUndoBringsBack()
    {
        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"lib1"_s}));
        tree()->setFocus();
        QTest::keyClick(tree(), Qt::Key_Delete);
        QVERIFY(find<QWidget>("emptyState")->isVisible());
        m_page->undoStack()->undo();
        QCOMPARE(tree()->currentIndex().data().toString(), u"Dates"_s);
        QVERIFY(!m_page->isModified());
    }

    void warnsAboutPortabilityAfterExport()
    {
        CodeTemplateLibrary library = dates();
        library.templates.front().code = "class A {}";
        library.templates.front().contexts = {CodeContext::Deploy};
        QVERIFY(ui::test::await(
                    engine().configuration().saveCodeTemplateLibraries({library}, Unconditional()))
                    .ok());
        open();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"t1"_s}));
        const QString path = m_workspace->file(u"dates.xml"_s, {});
        m_page->exportTo(path);
        QVERIFY(waitForIdle());
        QVERIFY(QFile(path).size() > 0);
        auto *bar = m_page->findChild<MessageBar *>();
        QCOMPARE(bar->kind(), MessageBar::Kind::Warning);
        QVERIFY2(bar->text().contains(u"line 1: OIE does not support classes"_s),
                 qPrintable(bar->text()));
    }

    void exportsAndImports()
    {
        // Without a channel, an import would not ask.
        QFile channel(sourcePath("resources/examples/adt_example.xml"));
        QVERIFY(channel.open(QIODevice::ReadOnly));
        const auto imported = ui::test::await(engine().channels().importXml(channel.readAll()));
        QVERIFY(imported.ok());

        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"t1"_s}));
        const QString path = m_workspace->file(u"dates.xml"_s, {});
        m_page->exportTo(path);
        QVERIFY(waitForIdle());
        QVERIFY(QFile(path).size() > 0);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().contains("<name>toIso</name>"));
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"lib1"_s}));
        tree()->setFocus();
        QTest::keyClick(tree(), Qt::Key_Delete);
        // Unsaved: first it asks.
        m_page->importFile(path);
        auto *bar = m_page->findChild<MessageBar *>();
        QVERIFY(bar->isVisible());
        QVERIFY(m_page->isModified());
        QTest::mouseClick(bar->findChild<LinkButton *>(), Qt::LeftButton);
        QVERIFY(waitForIdle());
        QCOMPARE(tree()->model()->rowCount(), 1);
        QCOMPARE(engine().configuration().codeTemplateLibraries().front().templates.size(),
                 size_t(2));
        // The library reaches other channels only once that is accepted.
        QVERIFY(!engine().configuration().codeTemplateLibraries().front().includeNewChannels);
        for (const QString &name : {u"accept.code-templates"_s, u"importApply"_s}) {
            auto *choice = m_page->findChild<QAbstractButton *>(name);
            QVERIFY(choice);
            choice->click();
        }
        QVERIFY(waitForIdle());
        QVERIFY(engine().configuration().codeTemplateLibraries().front().includeNewChannels);
        m_page->importFile(m_workspace->file(u"junk.xml"_s, "junk"));
        QVERIFY(waitForIdle());
        QCOMPARE(bar->kind(), MessageBar::Kind::Error);
    }

    void ownSaveIsNotAConflict()
    {
        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"t1"_s}));
        QTest::keyClicks(area(), u" "_s);
        QVERIFY(m_page->isModified());
        m_page->save();
        // A rejected save queued behind it waits for the save without delivering its result.
        QVERIFY(!engine()
                     .configuration()
                     .saveCodeTemplateLibraries({dates(), dates()}, Unconditional())
                     .result());
        engine().flushNotifications();
        QVERIFY(m_page->findChild<MessageBar *>()->isHidden());
    }

    // A single template as exported by OIE.
    void oneTemplateIsImported()
    {
        const QByteArray xml =
            "<codeTemplate "
            "version=\"4.5.2\"><id>t9</id><name>pad</name><revision>3</"
            "revision><contextSet><delegate>"
            "<contextType>SOURCE_FILTER_TRANSFORMER</contextType></delegate></contextSet>"
            "<properties "
            "class=\"com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties\"><type>"
            "FUNCTION</type>"
            "<code>function pad(n) { return n; }</code></properties></codeTemplate>";
        const QString path = m_workspace->file(u"pad.xml"_s, xml);
        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"lib1"_s}));
        m_page->importFile(path);
        QCOMPARE(ui::test::pathOf(m_page->location()), QStringList(u"t9"_s));
        QCOMPARE(area()->text(), u"function pad(n) { return n; }"_s);
        QVERIFY(m_page->isModified());
        save();
        QCOMPARE(engine().configuration().codeTemplateLibraries().front().templates.size(),
                 size_t(3));
        QCOMPARE(engine().configuration().codeTemplateLibraries().front().templates[2].contexts,
                 std::set{CodeContext::SourceFilterTransformer});

        // Known: it asks.
        m_page->importFile(m_workspace->file(
            u"pad2.xml"_s, QByteArray(xml).replace("return n;", "return '0' + n;")));
        auto *bar = m_page->findChild<MessageBar *>();
        QVERIFY(bar->asks() && bar->text().contains(QLatin1String("Dates / pad")));
        QVERIFY(!m_page->isModified());
        shoot("templates-known");
        QTest::mouseClick(bar->findChildren<LinkButton *>().at(1), Qt::LeftButton);
        QCOMPARE(tree()->currentIndex().data().toString(), u"pad copy"_s);
        QVERIFY(area()->text().contains(QLatin1String("'0' + n")));
        m_page->undoStack()->undo();
        QVERIFY(!m_page->isModified());
        m_page->importFile(m_workspace->file(
            u"pad2.xml"_s, QByteArray(xml).replace("return n;", "return '0' + n;")));
        QTest::mouseClick(bar->findChildren<LinkButton *>().at(0), Qt::LeftButton);
        QCOMPARE(ui::test::pathOf(m_page->location()), QStringList(u"t9"_s));
        save();
        const CodeTemplateLibrary library =
            engine().configuration().codeTemplateLibraries().front();
        QCOMPARE(library.templates.size(), size_t(3));
        QVERIFY(library.templates[2].code.contains("'0' + n"));
        QCOMPARE(library.templates[2].revision, 4);

        m_page->importFile(m_workspace->file(
            u"list.xml"_s, "<list><codeTemplate><name>no id</name></codeTemplate></list>"));
        QCOMPARE(bar->kind(), MessageBar::Kind::Error);
        QVERIFY(!m_page->isModified());

        // One that comes twice in a file: the later one stays.
        const QByteArray once = QByteArray(xml).replace("t9", "t10");
        m_page->importFile(m_workspace->file(
            u"twice.xml"_s,
            "<list>" + once + QByteArray(once).replace("return n;", "return -n;") + "</list>"));
        QCOMPARE(ui::test::pathOf(m_page->location()), QStringList(u"t10"_s));
        QVERIFY(area()->text().contains(QLatin1String("-n")));
    }

    void oneTemplateMakesItsLibrary()
    {
        open();
        m_page->importFile(m_workspace->file(
            u"pad.xml"_s,
            "<codeTemplate><id>t9</id><name>pad</name><properties><type>FUNCTION</type><code>1</"
            "code></properties></codeTemplate>"));
        QCOMPARE(tree()->model()->rowCount(), 1);
        QCOMPARE(ui::test::pathOf(m_page->location()), QStringList(u"t9"_s));
        save();
        QCOMPARE(engine().configuration().codeTemplateLibraries().front().templates.size(),
                 size_t(1));
    }

    void othersChangesAreFollowed()
    {
        openWithDates();
        CodeTemplateLibrary library = engine().configuration().codeTemplateLibraries().front();
        library.name = u"Times"_s;
        QVERIFY(ui::test::await(
                    engine().configuration().saveCodeTemplateLibraries({library}, Unconditional()))
                    .ok());
        QVERIFY(waitForIdle());
        QCOMPARE(tree()->model()->index(0, 0).data().toString(), u"Times"_s);
        // Not over what is being edited.
        auto *name = find<QLineEdit>("libraryName");
        name->setFocus();
        QTest::keyClicks(name, u"!"_s);
        library.name = u"Days"_s;
        QVERIFY(ui::test::await(
                    engine().configuration().saveCodeTemplateLibraries({library}, Unconditional()))
                    .ok());
        auto *bar = m_page->findChild<MessageBar *>(u"conflictNotice"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(bar->kind(), MessageBar::Kind::Warning);
        QCOMPARE(tree()->model()->index(0, 0).data().toString(), u"Times!"_s);
        LinkButton *reload = bar->findChildren<LinkButton *>().at(1);
        QCOMPARE(reload->text(), u"Reload"_s);
        QTest::mouseClick(reload, Qt::LeftButton);
        QCOMPARE(tree()->model()->index(0, 0).data().toString(), u"Days"_s);
    }

    void savingKeepsUndo()
    {
        openWithDates();
        m_page->goTo(ui::test::targetAt(u"codeTemplates"_s, {}, {u"t1"_s, u"2"_s}));
        QTest::keyClicks(area(), u"x"_s);
        save();
        QVERIFY(waitForIdle());
        QVERIFY(m_page->undoStack()->canUndo());
        m_page->undoStack()->undo();
        QVERIFY(m_page->isModified());
        QCOMPARE(QString::fromUtf8(dates().templates.front().code), area()->text());
    }

    void everyControlIsNamed()
    {
        openWithDates();
        for (QWidget *widget : m_page->findChildren<QWidget *>()) {
            if (widget->focusPolicy() == Qt::NoFocus || widget->inherits("QScrollBar")
                || widget->objectName().startsWith(QLatin1String("qt_")))
                continue;
            const bool hasText = widget->inherits("QAbstractButton")
                && !static_cast<QAbstractButton *>(widget)->text().isEmpty();
            if (qobject_cast<QToolButton *>(widget) || qobject_cast<QLineEdit *>(widget)
                || qobject_cast<QCheckBox *>(widget) || qobject_cast<QComboBox *>(widget)
                || qobject_cast<QAbstractItemView *>(widget)) {
                if (widget->parentWidget()
                    && widget->parentWidget()->inherits("QComboBoxPrivateContainer"))
                    continue;
                QVERIFY2(hasText || !widget->accessibleName().isEmpty(),
                         qPrintable(widget->objectName()));
            }
        }
    }
};

MILLRACE_GUI_TEST(tst_CodeTemplatesPage)

} // namespace tst_code_templates_page

#include "tst_code_templates_page.moc"
