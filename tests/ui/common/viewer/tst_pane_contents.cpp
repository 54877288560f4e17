// SPDX-License-Identifier: GPL-3.0-or-later
// Tests pane features: linked field selection, differences, tree and byte views, search matches,
// large content and copying.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/panes_fixture.h"
#include "ui/common/viewer/documents/hex_view.h"
#include "ui/common/viewer/pane_find_bar.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"

#include <QClipboard>
#include <QLabel>
#include <QTemporaryDir>
#include <QThreadPool>
#include <QToolButton>
#include <QTreeView>

namespace tst_pane_contents {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_PaneContents : public PanesFixture
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { begin(u"tst_pane_contents"_s); }
    void init() { openPanes(); }
    void sameFieldInEveryPane();
    void missingField();
    void differencesFromPaneOne();
    void treeAndHex();
    void binaryIsShownAsBytes();
    void largeContentDoesNotFreeze();
    void parsesLargeTextsInBackground();
    void hitsAreMarkedAndWalked();
    void matchesFollowDisplayedContent();
    void reportsMatchesInRemainder();
    void loadsLargeTextInSlices();
    void longLineIsCopiedWhole();
    void copiesTrueLineEnds();
    void savesContent();
    void indentAndLineEnds();
    void embeddedBase64IsFolded();
};

void tst_PaneContents::sameFieldInEveryPane()
{
    // A real click on the family name in pane 1.
    ContentText *text = m_panes->pane(1)->text();
    QTextCursor cursor = text->textCursor();
    cursor.setPosition(int(text->toPlainText().indexOf(u"TESTFAMILY"_s)) + 4);
    const QRect at = text->cursorRect(cursor);
    QTest::mouseClick(text->viewport(), Qt::LeftButton, {}, at.center());
    QCOMPARE(m_panes->fieldText(), u"PID-5.1"_s);
    for (int number = 1; number <= 4; ++number)
        QVERIFY2(m_panes->pane(number)->text()->hasMark(), qPrintable(QString::number(number)));
    QVERIFY(!m_panes->pane(5)->text()->hasMark()); // the answer has no PID
    // By key, to the next component.
    for (int i = 0; i < 8; ++i)
        QTest::keyClick(text, Qt::Key_Right);
    QCOMPARE(m_panes->fieldText(), u"PID-5.2"_s);
    // From the XML form as well.
    ContentText *xml = m_panes->pane(2)->text();
    QTest::keyClick(m_panes.get(), Qt::Key_2, Qt::ControlModifier);
    xml->showRange(int(xml->toPlainText().indexOf(u"000123"_s)),
                   int(xml->toPlainText().indexOf(u"000123"_s)));
    QCOMPARE(m_panes->fieldText(), u"PID-3.1"_s);
    QVERIFY(m_panes->pane(1)->text()->hasMark());
    // The field stays chosen for the next message.
    m_panes->setMessage(message());
    QVERIFY(m_panes->pane(1)->text()->hasMark());

    // Escape, a new search and a message of another type each end that.
    Message other = message();
    other.connectorMessages[0].connectorMap.insert(u"mirth_type"_s, u"ORU-R01"_s);
    const std::array<std::function<void()>, 3> endings{
        [&] { QTest::keyClick(text, Qt::Key_Escape); }, [&] { m_panes->setSearch({}); },
        [&] { m_panes->setMessage(other); }};
    for (const auto &end : endings) {
        for (const QString &value : {u"GIVEN"_s, u"000123"_s}) {
            const auto found = int(text->toPlainText().indexOf(value));
            text->showRange(found, found);
        }
        QCOMPARE(m_panes->fieldText(), u"PID-3.1"_s);
        end();
        QVERIFY(m_panes->fieldText() != u"PID-3.1");
    }
}

void tst_PaneContents::missingField()
{
    ContentText *answer = m_panes->pane(5)->text();
    QTest::keyClick(m_panes.get(), Qt::Key_5, Qt::ControlModifier);
    answer->showRange(int(answer->toPlainText().indexOf(u"Unknown"_s)),
                      int(answer->toPlainText().indexOf(u"Unknown"_s)));
    QCOMPARE(m_panes->fieldText(), u"MSA-3"_s);
    QVERIFY(!m_panes->pane(1)->text()->hasMark());
}

void tst_PaneContents::differencesFromPaneOne()
{
    const auto differing = [&](int pane) {
        const ContentText *text = m_panes->pane(pane)->text();
        QStringList values;
        for (const TextRange &range : text->differences())
            values += text->content().text.mid(range.start, range.end - range.start);
        return values;
    };
    QCOMPARE(differing(1), (QStringList{u"MILLRACE"_s, u"GIVEN"_s})); // as against Sent
    QCOMPARE(differing(2), QStringList{u"Given"_s}); // the XML lacks fields, it has one other value
    QCOMPARE(differing(3), (QStringList{u"LABSYS"_s, u"Given"_s}));
    QCOMPARE(differing(4), differing(3));
    QVERIFY(differing(5).isEmpty()); // an answer is another message
}

void tst_PaneContents::treeAndHex()
{
    ContentPane *pane = m_panes->pane(1);
    action("Tree", pane)->trigger();
    auto *tree = pane->findChild<QTreeView *>(u"contentTree"_s);
    QVERIFY(tree->isVisible());
    const QAbstractItemModel *model = tree->model();
    QCOMPARE(model->rowCount(), 2);
    QCOMPARE(model->index(1, 0).data().toString(), u"PID Patient Identification"_s);
    const QModelIndexList names = model->match(model->index(0, 0), Qt::DisplayRole,
                                               u"PID-5 Patient Name"_s, 1,
                                               Qt::MatchRecursive | Qt::MatchExactly);
    QCOMPARE(names.size(), 1);
    const QModelIndex family = model->index(0, 1, names.first());
    QCOMPARE(family.data().toString(), u"TESTFAMILY"_s);
    // A click in the tree is a selection like any other.
    tree->expandAll();
    tree->scrollTo(family);
    QTest::mouseClick(tree->viewport(), Qt::LeftButton, {}, tree->visualRect(family).center());
    QCOMPARE(m_panes->fieldText(), u"PID-5.1"_s);
    action("Hex", pane)->trigger();
    auto *hex = pane->findChild<HexView *>();
    QVERIFY(hex->isVisible());
    QVERIFY(hex->line(0).startsWith(u"00000000  4d 53 48 7c 5e 7e 5c 26"_s));
    QVERIFY(hex->line(0).endsWith(u"MSH|^~\\&|ADT|HOS"_s));
    hex->setFocus();
    QTest::keyClick(hex, Qt::Key_Right, Qt::ShiftModifier);
    QTest::keyClick(hex, Qt::Key_Right, Qt::ShiftModifier);
    QTest::keyClick(hex, Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QApplication::clipboard()->text(), u"4d 53 48"_s);
}

void tst_PaneContents::binaryIsShownAsBytes()
{
    Message binary = message();
    binary.connectorMessages[0].raw->data = QByteArray("\x00\xff\xfeMSH", 6);
    m_panes->setMessage(binary);
    QVERIFY(m_panes->pane(1)->findChild<HexView *>()->isVisible());
    QVERIFY(!action("Text", m_panes->pane(1)));
    m_panes->setMessage(message()); // text again
    QVERIFY(action("Text", m_panes->pane(1)));
}

void tst_PaneContents::largeContentDoesNotFreeze()
{
    Message large = message();
    QByteArray data = raw;
    while (data.size() < (20 << 20))
        data += "OBX|1|NM|3141-9^WEIGHT^LN||70.4|kg|||||F|||20260302101458\r";
    large.connectorMessages[0].raw->data = data;
    m_panes->setMessage(large);
    ContentPane *pane = m_panes->pane(1);
    auto *bar = pane->findChild<MessageBar *>();
    QVERIFY(bar->isVisible());
    QVERIFY2(bar->text().contains(u"First 1.0 MB of 20.0 MB"_s), qPrintable(bar->text()));
    QVERIFY(waitForIdle());
    QVERIFY(pane->text()->isComplete() && pane->text()->content().text.size() > 1000000);
    QVERIFY(pane->text()->content().text.size() <= (1 << 20));
    // The rest comes in slices, between which the window lives.
    const QList<LinkButton *> links = bar->findChildren<LinkButton *>();
    QVERIFY(!links.isEmpty());
    QTest::mouseClick(links.first(), Qt::LeftButton);
    QVERIFY(waitForIdle());
    QVERIFY(pane->text()->content().text.size() >= (20 << 20) && pane->text()->isComplete());
    QVERIFY(!bar->isVisible());
    QCOMPARE(pane->bytes().size(), data.size());
}

// Found by bench_window: reading what was sent, its fields and what differs held the window up.
void tst_PaneContents::parsesLargeTextsInBackground()
{
    const auto grown = [](QByteArray text) {
        while (text.size() < (200 << 10))
            text += "OBX|1|NM|3141-9^WEIGHT^LN||70.4\r";
        return text;
    };
    const auto differing = [&](int pane) {
        const ContentText *text = m_panes->pane(pane)->text();
        QStringList values;
        for (const TextRange &range : text->differences())
            values += text->content().text.mid(range.start, range.end - range.start);
        return values;
    };
    const QStringList expected{u"LABSYS"_s, u"Given"_s};
    Message large = message();
    large.connectorMessages[0].raw->data = grown(raw);
    large.connectorMessages[0].encoded->data = grown(encoded);
    large.connectorMessages[2].sent->data = sentXml(grown(encoded));
    m_panes->setMessage(large);
    QVERIFY(shownText(m_panes->pane(4)).isEmpty());
    QVERIFY(waitForIdle());
    QCOMPARE(differing(3), expected);
    QCOMPARE(differing(4), expected);
    QVERIFY(shownText(m_panes->pane(4)).startsWith(u"MSH|"_s));
    // What comes too late is dropped.
    m_panes->setMessage(large);
    m_panes->setMessage(message());
    QThreadPool::globalInstance()->waitForDone();
    QCoreApplication::processEvents();
    QCOMPARE(shownText(m_panes->pane(4)),
             QString::fromUtf8(encoded).replace(QLatin1Char('\r'), QLatin1Char('\n')));
    QCOMPARE(differing(4), expected);
}

void tst_PaneContents::hitsAreMarkedAndWalked()
{
    auto *label = m_panes->findChild<QLabel *>(u"hits"_s);
    auto *next = m_panes->findChild<QToolButton *>(u"nextHit"_s);
    auto *previous = m_panes->findChild<QToolButton *>(u"previousHit"_s);
    QVERIFY(!label->isVisible() && !next->isVisible());
    const QImage before = m_panes->pane(1)->grab().toImage();
    m_panes->setSearch(searchFor(u"testfamily"_s));
    QVERIFY(m_panes->pane(1)->grab().toImage() != before);
    QCOMPARE(label->text(), u"4 matches"_s); // the answer has none
    QVERIFY(!label->isVisible());
    m_panes->findBar()->show();
    QVERIFY(label->isVisible());
    ui::test::keepScreen(*m_panes, u"panes-hits-marked"_s);
    m_panes->focusPane(1);
    const auto selected = [&](int pane) {
        return m_panes->pane(pane)->text()->textCursor().selectedText();
    };
    for (int pane = 1; pane <= 4; ++pane) {
        QTest::mouseClick(next, Qt::LeftButton);
        QCOMPARE(m_panes->activePane(), pane);
        QCOMPARE(selected(pane), u"TESTFAMILY"_s);
        QCOMPARE(label->text(), u"Match %1 of 4"_s.arg(pane));
        QVERIFY(m_panes->pane(pane)->isAncestorOf(
            QApplication::focusWidget())); // it was within the panes
    }
    ui::test::keepScreen(*m_panes, u"panes-hits"_s);
    QTest::mouseClick(next, Qt::LeftButton); // round the end
    QCOMPARE(m_panes->activePane(), 1);
    QTest::mouseClick(previous, Qt::LeftButton);
    QCOMPARE(m_panes->activePane(), 4);
    QCOMPARE(label->text(), u"Match 4 of 4"_s);
    // Several in one pane, from the caret on.
    m_panes->setSearch(searchFor(u"hosp"_s, {ContentType::Raw}));
    QCOMPARE(label->text(), u"2 matches"_s);
    QTest::mouseClick(next, Qt::LeftButton);
    QCOMPARE(m_panes->activePane(), 1); // the only one that is looked into
    m_panes->pane(1)->text()->showRange(0, 0);
    QTest::mouseClick(next, Qt::LeftButton);
    QCOMPARE(label->text(), u"Match 1 of 2"_s);
    QTest::mouseClick(next, Qt::LeftButton);
    QCOMPARE(label->text(), u"Match 2 of 2"_s);
    QTest::mouseClick(previous, Qt::LeftButton);
    QCOMPARE(label->text(), u"Match 1 of 2"_s);
    m_panes->setSearch({});
    QVERIFY(!label->isVisible());
    QVERIFY(m_panes->pane(1)->text()->hits().empty());
}

void tst_PaneContents::matchesFollowDisplayedContent()
{
    auto *label = m_panes->findChild<QLabel *>(u"hits"_s);
    m_panes->setSearch(searchFor(u"testfamily"_s));
    QCOMPARE(label->text(), u"4 matches"_s);
    for (const ContentType missing : {ContentType::ProcessedRaw, ContentType::Transformed})
        m_panes->showStage({missing == ContentType::Transformed ? 2 : 0, missing});
    QCOMPARE(label->text(), u"2 matches"_s);
    toggleMask(); // what is hidden is not found
    QCOMPARE(label->text(), u"No matches"_s);
    QVERIFY(!m_panes->findBar()->hitActions().first()->isEnabled());
    toggleMask();
    QCOMPARE(label->text(), u"2 matches"_s);
    m_panes->clear(u"No message is selected."_s);
    m_panes->showStage({0, ContentType::Raw});
    QVERIFY(!label->isVisible());
    // The first hit of the next message comes into view, also in a large one, when its slice has
    // come.
    Message large = withObservations(6'000);
    large.connectorMessages[0].raw->data += "NTE|1||needle\r";
    m_panes->setSearch(searchFor(u"NEEDLE"_s));
    m_panes->setMessage(large);
    QVERIFY(waitForIdle());
    QCOMPARE(label->text(), u"1 match"_s);
    ContentText *text = m_panes->pane(1)->text();
    QVERIFY(waitForIdle());
    QVERIFY(text->isComplete());
    QTextCursor hit(text->document());
    hit.setPosition(text->hits().front().start);
    QVERIFY(text->viewport()->rect().contains(text->cursorRect(hit)));
    QCOMPARE(text->textCursor().position(), 0); // Only the user moves the caret.
    // A hit is shown as text where bytes are seen.
    m_panes->pane(1)->setView(ContentPane::View::Hex);
    m_panes->focusPane(1);
    m_panes->findBar()->hitActions().last()->trigger();
    QCOMPARE(m_panes->pane(1)->view(), ContentPane::View::Text);
    QCOMPARE(text->textCursor().selectedText(), u"needle"_s);
}

void tst_PaneContents::reportsMatchesInRemainder()
{
    Message large = message();
    QByteArray &data = large.connectorMessages[0].raw->data;
    while (data.size() < (2 << 20))
        data += "OBX|1|NM|3141-9^WEIGHT^LN||70.4|kg|||||F|||20260302101458\r";
    data += "NTE|1||needle\rNTE|2||needle\r";
    m_panes->setSearch(searchFor(u"needle"_s));
    m_panes->setMessage(large);
    auto *bar = m_panes->pane(1)->findChild<MessageBar *>();
    QVERIFY(waitForIdle());
    QVERIFY2(bar->text().contains(u"First 1.0 MB of 2.0 MB shown, 2 more matches not shown"_s),
             qPrintable(bar->text()));
    QVERIFY(m_panes->pane(1)->text()->hits().empty());
    auto *label = m_panes->findChild<QLabel *>(u"hits"_s);
    QCOMPARE(label->text(), u"No matches in these panes"_s);
    ui::test::keepScreen(*m_panes, u"panes-hits-behind"_s);
    const QList<LinkButton *> links = bar->findChildren<LinkButton *>();
    QVERIFY(!links.isEmpty());
    QTest::mouseClick(links.first(), Qt::LeftButton); // Show all
    QVERIFY(waitForIdle());
    QCOMPARE(m_panes->pane(1)->text()->hits().size(), 2u);
    QVERIFY(!bar->isVisible());
    QCOMPARE(label->text(), u"2 matches"_s);
}

void tst_PaneContents::loadsLargeTextInSlices()
{
    ContentPane *pane = m_panes->pane(1);
    int initialDisplayBytes = 0;
    connect(pane, &ContentPane::contentArrived, this,
            [&] { initialDisplayBytes = pane->text()->document()->characterCount(); });
    m_panes->setMessage(withObservations(20'000));
    QVERIFY(waitForIdle());
    QVERIFY(initialDisplayBytes > 0);
    QVERIFY2(initialDisplayBytes > 10'000 && initialDisplayBytes < 100'000,
             qPrintable(QString::number(initialDisplayBytes)));
    QVERIFY(waitForIdle());
    QVERIFY(pane->text()->isComplete());
    QCOMPARE(shownText(pane), pane->text()->content().text);
}

void tst_PaneContents::longLineIsCopiedWhole()
{
    Message wide = message();
    wide.connectorMessages[0].raw->data = "MSH|^~\\&|" + QByteArray(50000, 'A') + "\rPID|1\r";
    m_panes->setMessage(wide);
    ContentText *text = m_panes->pane(1)->text();
    QVERIFY(text->document()->blockCount() > 10);
    text->setFocus();
    text->selectAll();
    text->copy();
    QCOMPARE(QApplication::clipboard()->text().toUtf8(), wide.connectorMessages[0].raw->data);
}

void tst_PaneContents::copiesTrueLineEnds()
{
    ContentText *text = m_panes->pane(1)->text();
    text->setFocus();
    QTest::keyClick(text, Qt::Key_A, Qt::ControlModifier);
    QTest::keyClick(text, Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QApplication::clipboard()->text().toUtf8(), raw);
}

void tst_PaneContents::savesContent()
{
    QTemporaryDir folder;
    const QString path = folder.filePath(u"raw.hl7"_s);
    m_panes->pane(1)->saveAs(path);
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), raw);
    auto *bar = m_panes->pane(1)->findChild<MessageBar *>();
    QCOMPARE(bar->kind(), MessageBar::Kind::Good);
    m_panes->pane(1)->saveAs(folder.filePath(u"no/such/folder/x"_s));
    QCOMPARE(bar->kind(), MessageBar::Kind::Error);
}

void tst_PaneContents::indentAndLineEnds()
{
    action("Indent")->trigger();
    QCOMPARE(shownText(m_panes->pane(2)), QString::fromUtf8(transformed));
    action("Indent")->trigger();
    QVERIFY(shownText(m_panes->pane(2)).contains(QLatin1Char('\n')));
    const QImage before = m_panes->pane(1)->grab().toImage();
    action("Line ends")->trigger();
    QVERIFY(m_panes->pane(1)->grab().toImage() != before);
    QCOMPARE(shownText(m_panes->pane(1)).size(), raw.size()); // marks are painted, not text
}

void tst_PaneContents::embeddedBase64IsFolded()
{
    QByteArray document;
    for (int i = 0; i < 90'000; ++i)
        document += char('0' + i % 75);
    const QByteArray base64 = document.toBase64();
    const QByteArray content = raw + "OBX|1|ED|PDF||^application^pdf^Base64^" + base64
        + "||||||F\r";
    Message large = message();
    large.connectorMessages[0].raw = Content{content, u"HL7V2"_s};
    m_panes->setMessage(large);
    ContentText *text = m_panes->pane(1)->text();
    const auto placeholder = text->toPlainText().indexOf(u"\u2039base64, "_s);
    QVERIFY2(placeholder > 0, qPrintable(text->toPlainText().left(500)));
    QVERIFY(text->toPlainText().size() < 500);
    QVERIFY(text->toPlainText().contains(u"||||||F"_s)); // what is behind it is seen
    ui::test::keepScreen(*m_panes, u"panes-folded"_s);
    text->selectAll();
    text->copy();
    QCOMPARE(QApplication::clipboard()->text().toUtf8(), content); // copies are whole
    QTextCursor caret = text->textCursor();
    caret.setPosition(int(placeholder) + 3);
    text->setTextCursor(caret);
    text->setFocus();
    QTest::keyClick(text, Qt::Key_Return);
    LinkButton *show = nullptr;
    for (LinkButton *link : m_panes->pane(1)->findChildren<LinkButton *>()) {
        if (link->isVisible() && link->text() == u"Show as text"_s)
            show = link;
    }
    QVERIFY(show);
    QTest::mouseClick(show, Qt::LeftButton);
    QVERIFY(waitForIdle());
    QVERIFY(text->toPlainText().size() > base64.size());
    // Another document of that size has another sign: they differ.
    const FoldedContent one = foldBase64(base64),
                        other = foldBase64(document.replace('1', '2').toBase64());
    QCOMPARE(one.runs.size(), 1u);
    QVERIFY(one.runs[0].placeholder != other.runs[0].placeholder);
    QCOMPARE(decodedRun(other.runs[0]), document);
}

MILLRACE_GUI_TEST(tst_PaneContents)

} // namespace tst_pane_contents

#include "tst_pane_contents.moc"
