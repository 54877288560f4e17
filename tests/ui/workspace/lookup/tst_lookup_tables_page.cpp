// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Lookup tables page.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/code_table_editor.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/workspace/lookup/lookup_tables_page.h"

#include <QAction>
#include <QDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QTableWidget>
#include <QUndoStack>

namespace tst_lookup_tables_page {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_LookupTablesPage : public QObject
{
    Q_OBJECT

    const LookupTable m_sex{u"Sex"_s, u"PID-8"_s, {{u"F"_s, u"female"_s}, {u"M"_s, u"male"_s}}};
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<LookupTablesPage> m_page;

    ConfigurationService &service() { return m_workspace->engine().configuration(); }
    LookupTables stored() { return service().lookupTables().result().value(); }
    QTableWidget *rows() { return m_page->findChild<QTableWidget *>(); }
    QListWidget *names() { return m_page->findChild<QListWidget *>(); }
    QString notice() { return m_page->findChild<MessageBar *>()->text(); }
    bool hasConflict()
    {
        return m_page->findChild<MessageBar *>(u"conflictNotice"_s)->hasMessage();
    }
    void trigger(const QString &name)
    {
        m_page->findChild<QAction *>(u"lookupTables."_s + name)->trigger();
    }
    bool save()
    {
        m_page->save();
        return waitForIdle() && !m_page->isModified();
    }

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<Workspace>();
        m_theme = std::make_unique<Theme>(*qApp);
        QVERIFY(await(service().saveLookupTables({m_sex}, Unconditional())).ok());
        m_page = std::make_unique<LookupTablesPage>(service());
        m_page->resize(900, 640);
        m_page->show();
        m_page->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()) && waitForIdle());
    }
    void cleanup()
    {
        m_page.reset();
        m_workspace.reset();
    }

    void addsRenamesAndDeletesTables()
    {
        rows()->setFocus();
        rows()->editItem(rows()->item(1, 1));
        QTest::keyClicks(QApplication::focusWidget(), u"m"_s);
        trigger(u"new"_s); // What was typed belongs to the table that was shown.
        QTest::keyClicks(QApplication::focusWidget(), u"Race"_s);
        QVERIFY(save());
        rows()->item(0, 0)->setText(u"W"_s);
        rows()->item(0, 1)->setText(u"white"_s);
        QVERIFY(save());
        LookupTable sex = m_sex;
        sex.values[u"M"_s] = u"m"_s;
        const LookupTable race{u"Race"_s, {}, {{u"W"_s, u"white"_s}}};
        QVERIFY(stored() == (LookupTables{race, sex}));

        names()->setCurrentRow(0);
        QVERIFY(!m_page->isModified());
        trigger(u"remove"_s);
        m_page->undoStack()->undo();
        QCOMPARE(rows()->item(0, 1)->text(), u"female"_s);
        m_page->undoStack()->redo();
        QVERIFY(save() && stored() == LookupTables{race});
    }

    void aRepeatedKeyIsNotSaved()
    {
        rows()->item(1, 0)->setText(u"F"_s);
        QVERIFY(!save() && notice().contains(u"\"F\" twice") && stored() == LookupTables{m_sex});
        m_page->undoStack()->undo();
        QCOMPARE(rows()->currentItem()->text(), u"M"_s);
    }

    void changesFromElsewhereDoNotReplaceEdits()
    {
        QVERIFY(await(service().saveLookupTables({m_sex, {u"Ward"_s}}, Unconditional())).ok());
        QVERIFY(waitForIdle());
        QCOMPARE(names()->count(), 2);
        rows()->item(0, 1)->setText(u"f"_s);
        QVERIFY(await(service().saveLookupTables({{u"Sex"_s}}, Unconditional())).ok());
        QVERIFY(waitForIdle());
        QVERIFY(hasConflict());
        QCOMPARE(rows()->item(0, 1)->text(), u"f"_s);
    }

    void changesOfOtherTablesAreMerged()
    {
        const LookupTable race{u"Race"_s};
        const LookupTable ward{u"Ward"_s, u"changed"_s};
        QVERIFY(await(service().saveLookupTables({m_sex, {u"Ward"_s}}, Unconditional())).ok());
        QVERIFY(waitForIdle());
        rows()->item(0, 1)->setText(u"f"_s);
        QVERIFY(await(service().saveLookupTables({race, m_sex, ward}, Unconditional())).ok()
                && waitForIdle());
        QVERIFY(!hasConflict());
        m_page->undoStack()->undo();
        QCOMPARE(names()->count(), 3);
        m_page->undoStack()->redo();
        LookupTable sex = m_sex;
        sex.values[u"F"_s] = u"f"_s;
        QVERIFY(save() && stored() == (LookupTables{race, sex, ward}));
    }

    void recoveryKeepsChangesOfOtherTables()
    {
        const LookupTable ward{u"Ward"_s};
        trigger(u"remove"_s);
        const QJsonObject state = m_page->recoveryState();
        for (const bool isSexChanged : {false, true}) {
            m_page.reset();
            const LookupTable sex = isSexChanged ? LookupTable{u"Sex"_s} : m_sex;
            QVERIFY(await(service().saveLookupTables({sex, ward}, Unconditional())).ok());
            m_page = std::make_unique<LookupTablesPage>(service());
            m_page->recover(state);
            QVERIFY(waitForIdle());
            QCOMPARE(hasConflict(), isSexChanged);
            QCOMPARE(save(), !isSexChanged);
            QCOMPARE(stored(), isSexChanged ? (LookupTables{sex, ward}) : LookupTables{ward});
        }
    }

    void typedTextSurvivesAChangeFromElsewhere()
    {
        rows()->setFocus();
        rows()->editItem(rows()->item(1, 1));
        QTest::keyClicks(QApplication::focusWidget(), u"m"_s);
        QVERIFY(await(service().saveLookupTables({m_sex, {u"Ward"_s}}, Unconditional())).ok());
        QVERIFY(waitForIdle());
        QCOMPARE(names()->count(), 1); // The change waits for the cell.
        QVERIFY(save());
        QCOMPARE(names()->count(), 2);
        QCOMPARE(stored().front().values.last(), u"m"_s);
    }

    void editsAreRecovered()
    {
        rows()->item(0, 1)->setText(u"f"_s);
        const QJsonObject state = m_page->recoveryState();
        m_page = std::make_unique<LookupTablesPage>(service());
        m_page->recover(state);
        QVERIFY(waitForIdle() && m_page->isModified() && save());
        QCOMPARE(stored().front().values.first(), u"f"_s);
    }

    void asksForTheEncodingOfAFile()
    {
        m_page->importFile(m_workspace->file(u"Names.csv"_s, "a,M\xfcller\n"));
        auto *question = m_page->findChild<QDialog *>(u"encodingQuestion"_s);
        QVERIFY(question && !m_page->isModified());
        QCOMPARE(question->findChild<QPlainTextEdit *>()->toPlainText(), u"a,Müller"_s);
        question->accept();
        QCOMPARE(rows()->item(0, 1)->text(), u"Müller"_s);
    }

    void importsEditsAndExportsALargeTable()
    {
        QByteArray csv = "\"key\",\"value\"\r\n";
        for (int i = 100000; i < 150000; ++i)
            csv += '"' + QByteArray::number(i) + "\",\"a, \"\"b\"\"\"\r\n";
        m_page->importFile(m_workspace->file(u"bad.csv"_s, "a,b,c\n"));
        QVERIFY(notice().contains(u"Row 1") && !m_page->isModified());
        m_page->importFile(m_workspace->file(u"Loinc.csv"_s, csv));
        m_page->findChild<CodeTableEditor *>()->addText(csv);
        QCOMPARE(m_page->undoStack()->count(), 1);
        QTest::keyClicks(m_page->findChild<QLineEdit *>(u"lookupFind"_s), u"149998"_s);
        QCOMPARE(rows()->currentRow(), 49998);
        QFile exported(m_workspace->file(u"out.csv"_s, {}));
        m_page->exportFile(exported.fileName());
        QVERIFY(exported.open(QIODevice::ReadOnly) && exported.readAll() == csv);

        rows()->clearSelection();
        rows()->setRangeSelected({1, 0, 30000, 1}, true);
        rows()->setRangeSelected({49999, 0, 50000, 0}, true);
        rows()->setFocus();
        QTest::keyClick(rows(), Qt::Key_Delete);
        QVERIFY(save());
        const QMap<QString, QString> values = stored().front().values;
        QCOMPARE(values.size(), qsizetype(19999));
        QCOMPARE(values.keys().mid(0, 2), (QStringList{u"100000"_s, u"130001"_s}));
    }
};

MILLRACE_GUI_TEST(tst_LookupTablesPage)

} // namespace tst_lookup_tables_page

#include "tst_lookup_tables_page.moc"
