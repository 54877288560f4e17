// SPDX-License-Identifier: GPL-3.0-or-later
// Tests message details: maps, errors and their links, the message tree and attachments.
#include "engine/base/literals.h"
#include "engine/model/config/code_template.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"
#include "tests/ui/panes_fixture.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/documents/picture_view.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/tree_page.h"
#include "ui/common/widgets/link_button.h"

#include <QBuffer>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTextBrowser>
#include <QThreadPool>
#include <QTreeView>
#include <QTreeWidget>

namespace tst_message_details {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_MessageDetails : public PanesFixture
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { begin(u"tst_message_details"_s); }
    void init() { openPanes(); }
    void largeTreeStaysClosed();
    void largeTreeIsSearched();
    void longErrorIsNotLaidOutWhole();
    void mapsErrorsInfo();
    void mapValuesAreShownWhole();
    void marksTruncatedMapValue();
    void errorLinkIsClicked();
    void errorLinksToChannelScript();
    void treeFollowsAndLeads();
    void attachments();
    void embeddedBase64OfAnAttachmentIsFolded();
    void maskedDetailsAreFilledOnce();
};

// Found by bench_window: all rows of a tree with many were opened, one after the other, and that
// took most of a second.
void tst_MessageDetails::largeTreeStaysClosed()
{
    const auto isOpen = [](const QTreeView *tree, int row) {
        return tree->isExpanded(tree->model()->index(row, 0));
    };
    m_panes->details()->setPage(ui::MessageDetails::Page::Tree);
    m_panes->focusPane(1);
    QTreeView *side = m_panes->details()->tree()->tree();
    QVERIFY(waitForIdle());
    QCOMPARE(side->model()->rowCount(), 2);
    QVERIFY(isOpen(side, 0) && isOpen(side, 1));
    m_panes->pane(1)->setView(ContentPane::View::Tree);
    auto *tree = m_panes->pane(1)->findChild<QTreeView *>(u"contentTree"_s);
    QVERIFY(isOpen(tree, 0) && isOpen(tree, 1));
    m_panes->setMessage(withObservations(5'000));
    QVERIFY(m_panes->pane(1)->isReading());
    QStringList told; // not that there are no fields
    for (const QLabel *each : m_panes->details()->tree()->findChildren<QLabel *>())
        told += each->text();
    QVERIFY2(told.contains(u"Reading…"_s), qPrintable(told.join(QLatin1Char('|'))));
    for (QTreeView *each : {side, tree}) {
        QVERIFY(waitForIdle());
        QCOMPARE(each->model()->rowCount(), 5'002);
        QVERIFY(!isOpen(each, 1) && !isOpen(each, 5'001));
    }
}

void tst_MessageDetails::largeTreeIsSearched()
{
    m_panes->details()->setPage(ui::MessageDetails::Page::Tree);
    m_panes->focusPane(1);
    m_panes->setMessage(withObservations(5'000));
    QTreeView *tree = m_panes->details()->tree()->tree();
    QVERIFY(waitForIdle());
    QCOMPARE(tree->model()->rowCount(), 5'002);
    auto *filter = m_panes->details()->findChild<QLineEdit *>(u"treeFilter"_s);
    QTest::keyClicks(filter, u"testfamily"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(tree->model()->rowCount(), 1);
    QVERIFY(tree->isExpanded(tree->model()->index(0, 0))); // what is found is seen
    filter->setText(u"70.4"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(tree->model()->rowCount(), 5'000);
    // The next message is searched as well; what was looked for in the one before is dropped.
    m_panes->setMessage(withObservations(3));
    QVERIFY(waitForIdle());
    QCOMPARE(tree->model()->rowCount(), 3);
    QThreadPool::globalInstance()->waitForDone();
    QCoreApplication::processEvents();
    QCOMPARE(tree->model()->rowCount(), 3);
}

void tst_MessageDetails::longErrorIsNotLaidOutWhole()
{
    Message failed = message();
    const QString text = u"Transformer error\n"_s + QString(300'000, QLatin1Char('x')) + u" end"_s;
    failed.connectorMessages[0].processingError = text;
    m_panes->setMessage(failed);
    m_panes->details()->setPage(ui::MessageDetails::Page::Errors);
    QTextBrowser *errors = m_panes->details()->errors();
    QVERIFY2(errors->document()->characterCount() < 25'000,
             qPrintable(QString::number(errors->document()->characterCount())));
    QTextCursor link = errors->document()->find(u"Copy full text"_s);
    QVERIFY(!link.isNull());
    ui::test::keepScreen(*m_panes, u"panes-long-error"_s);
    link.setPosition(link.selectionStart() + 3);
    errors->setTextCursor(link);
    errors->ensureCursorVisible();
    QTest::mouseClick(errors->viewport(), Qt::LeftButton, {}, errors->cursorRect(link).center());
    QCOMPARE(QApplication::clipboard()->text(), text);
}

void tst_MessageDetails::mapsErrorsInfo()
{
    ui::MessageDetails *details = m_panes->details();
    const auto has = [](QTreeWidget *tree, const QString &name, const QString &value) {
        for (const QTreeWidgetItem *item :
             tree->findItems(name, Qt::MatchExactly | Qt::MatchRecursive)) {
            if (item->text(tree->columnCount() - 1) == value)
                return true;
        }
        return false;
    };
    m_panes->focusPane(1);
    QVERIFY(has(details->maps(), u"mrn"_s, u"000123"_s));
    QVERIFY(has(details->maps(), u"localPort"_s, u"6661"_s));
    m_panes->focusPane(4); // maps of the connector in the focused pane
    QVERIFY(has(details->maps(), u"d2"_s, u"true"_s));
    QVERIFY(!has(details->maps(), u"mrn"_s, u"000123"_s));
    QCOMPARE(details->errorCount(), 1);
    QVERIFY(details->errors()->toPlainText().contains(
        u"D2 Lab · Processing error\nMSA-1 AE, Unknown patient 000123"_s));
    QVERIFY(has(details->info(), u"Chain, position"_s, u"1, 2"_s));
    m_panes->focusPane(1);
    details->setPage(ui::MessageDetails::Page::Maps);
    auto *filter = details->findChild<QLineEdit *>(u"messageMapsFilter"_s);
    QTest::keyClicks(filter, u"6661"_s);
    QVERIFY(details->maps()
                ->findItems(u"mrn"_s, Qt::MatchExactly | Qt::MatchRecursive)
                .first()
                ->isHidden());
    QVERIFY(!details->maps()
                 ->findItems(u"localPort"_s, Qt::MatchExactly | Qt::MatchRecursive)
                 .first()
                 ->isHidden());
}

void tst_MessageDetails::mapValuesAreShownWhole()
{
    Message withMaps = message();
    withMaps.connectorMessages[0].channelMap.insert(u"json"_s, u"{\"a\":[1,2],\"b\":\"text\"}"_s);
    withMaps.connectorMessages[0].channelMap.insert(u"short"_s, u"x"_s);
    m_panes->setMessage(withMaps);
    m_panes->focusPane(1);
    ui::MessageDetails *details = m_panes->details();
    details->setPage(ui::MessageDetails::Page::Maps);
    const auto choose = [details](const QString &name) {
        QTreeWidgetItem *item =
            details->maps()->findItems(name, Qt::MatchExactly | Qt::MatchRecursive).first();
        QTest::mouseClick(details->maps()->viewport(), Qt::LeftButton, {},
                          details->maps()->visualItemRect(item).center());
    };
    auto *value = details->findChild<ContentText *>(u"mapValue"_s);
    choose(u"json"_s);
    QVERIFY(value->isVisible());
    ui::test::keepScreen(*m_panes, u"panes-map-value"_s);
    QVERIFY2(value->toPlainText().startsWith(u"{\n  \"a\": [\n    1,"_s),
             qPrintable(value->toPlainText()));
    choose(u"short"_s);
    QVERIFY(!value->isVisible());
}

void tst_MessageDetails::marksTruncatedMapValue()
{
    Message withMaps = message();
    const QString value = QString(2'000'000, QLatin1Char('x'));
    withMaps.connectorMessages[0].channelMap.insert(u"large"_s, value);
    m_panes->setMessage(withMaps);
    m_panes->focusPane(1);
    ui::MessageDetails *details = m_panes->details();
    details->setPage(ui::MessageDetails::Page::Maps);
    QTreeWidgetItem *item =
        details->maps()->findItems(u"large"_s, Qt::MatchExactly | Qt::MatchRecursive).first();
    QTest::mouseClick(details->maps()->viewport(), Qt::LeftButton, {},
                      details->maps()->visualItemRect(item).center());
    auto *shown = details->findChild<ContentText *>(u"mapValue"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(originalText(shown->content(), 0, shown->content().text.size()).size(), 1 << 20);
    auto *cut = details->findChild<QLabel *>(u"mapValueCut"_s);
    QVERIFY(cut->isVisible());
    details->maps()->setFocus();
    QTest::keyClick(details->maps(), Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QApplication::clipboard()->text(), value);
}

void tst_MessageDetails::errorLinkIsClicked()
{
    Message failed = message();
    failed.connectorMessages[2].setError(
        ErrorKind::Processing,
        u"Transformer error\nERROR SOURCE:\tstep 2 'edit', line 3\nERROR MESSAGE:\tx"_s,
        {CodeContext::DestinationFilterTransformer, SourceLocation::Kind::Step, 1, u"edit"_s, 3});
    m_panes->setMessage(failed);
    ui::MessageDetails *details = m_panes->details();
    details->setPage(ui::MessageDetails::Page::Errors);
    QSignalSpy opened(m_panes.get(), &MessagePanes::scriptRequested);
    ui::test::keepScreen(*m_panes, u"panes-errors"_s);
    QTextCursor link = details->errors()->document()->find(u"Open step 2 'edit', line 3"_s);
    QVERIFY(!link.isNull());
    link.setPosition(link.selectionStart() + 3);
    QTest::mouseClick(details->errors()->viewport(), Qt::LeftButton, {},
                      details->errors()->cursorRect(link).center());
    QCOMPARE(opened.count(), 1);
    const auto location = opened[0][1].value<SourceLocation>();
    QCOMPARE(opened[0][0].toInt(), 2);
    QCOMPARE(location.index, 1);
    QCOMPARE(location.line, 3);
    // By key: Tab reaches the link, Enter opens it.
    details->errors()->setTextCursor(QTextCursor(details->errors()->document()));
    details->errors()->setFocus();
    QTest::keyClick(details->errors(), Qt::Key_Tab);
    QTest::keyClick(details->errors(), Qt::Key_Return);
    QCOMPARE(opened.count(), 2);
}

void tst_MessageDetails::errorLinksToChannelScript()
{
    Message failed = message();
    failed.connectorMessages[0].setError(
        ErrorKind::Processing, u"Preprocessor error\nERROR SOURCE:\tline 4\nERROR MESSAGE:\tx"_s,
        {CodeContext::Preprocessor, SourceLocation::Kind::Script, 0, {}, 4});
    failed.connectorMessages[1].setError(
        ErrorKind::Processing,
        u"Transformer error\nERROR SOURCE:\tcode template 'Dates / toIso', line 9\n"_s,
        {CodeContext::DestinationFilterTransformer, SourceLocation::Kind::CodeTemplate, 0,
         u"Dates / toIso"_s, 9});
    failed.connectorMessages[2].setError(
        ErrorKind::Processing, u"JavaScript Writer error\nERROR SOURCE:\tline 2\n"_s,
        {CodeContext::DestinationDispatcher, SourceLocation::Kind::Script, 0, {}, 2}); // a property
    m_panes->setMessage(failed);
    ui::MessageDetails *details = m_panes->details();
    details->setPage(ui::MessageDetails::Page::Errors);
    QVERIFY(details->errors()->toPlainText().contains(u"Open the script, line 2"_s));
    QSignalSpy opened(m_panes.get(), &MessagePanes::scriptRequested);
    const auto open = [&](const QString &text) {
        QTextCursor link = details->errors()->document()->find(text);
        QVERIFY2(!link.isNull(), qPrintable(details->errors()->toPlainText()));
        link.setPosition(link.selectionStart() + 3);
        QTest::mouseClick(details->errors()->viewport(), Qt::LeftButton, {},
                          details->errors()->cursorRect(link).center());
    };
    open(u"Open the preprocessor, line 4"_s);
    QCOMPARE(opened.count(), 1);
    QCOMPARE(opened[0][0].toInt(), 0);
    QCOMPARE(opened[0][1].value<SourceLocation>(),
             (SourceLocation{CodeContext::Preprocessor, SourceLocation::Kind::Script, 0, {}, 4}));
    open(u"Open code template 'Dates / toIso', line 9"_s);
    QCOMPARE(opened.count(), 2);
    QCOMPARE(opened[1][0].toInt(), 1);
    QCOMPARE(opened[1][1].value<SourceLocation>(),
             (SourceLocation{CodeContext::DestinationFilterTransformer,
                             SourceLocation::Kind::CodeTemplate, 0, u"Dates / toIso"_s, 9}));
}

void tst_MessageDetails::treeFollowsAndLeads()
{
    ui::MessageDetails *details = m_panes->details();
    details->setPage(ui::MessageDetails::Page::Tree);
    m_panes->focusPane(1);
    QTreeView *tree = details->tree()->tree();
    QVERIFY(waitForIdle());
    QVERIFY(tree->model()->rowCount() == 2);
    QCOMPARE(tree->model()->index(1, 0).data().toString(), u"PID Patient Identification"_s);
    // The caret chooses in the tree …
    ContentText *text = m_panes->pane(1)->text();
    const int given = int(text->toPlainText().indexOf(u"GIVEN"_s));
    text->showRange(given, given);
    QCOMPARE(tree->currentIndex().siblingAtColumn(0).data().toString(), u"PID-5.2 Given Name"_s);
    ui::test::keepScreen(*m_panes, u"panes-tree"_s);
    // … and a row that is found and clicked moves the caret.
    auto *filter = details->findChild<QLineEdit *>(u"treeFilter"_s);
    QTest::keyClicks(filter, u"identifier list"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(tree->model()->rowCount(), 1);
    const QModelIndex pid = tree->model()->index(0, 0);
    QCOMPARE(tree->model()->rowCount(pid), 1);
    QTest::mouseClick(tree->viewport(), Qt::LeftButton, {},
                      tree->visualRect(tree->model()->index(0, 0, pid)).center());
    QVERIFY2(m_panes->fieldText().startsWith(u"PID-3"_s), qPrintable(m_panes->fieldText()));
    filter->clear();
    // It is the focused pane's.
    m_panes->focusPane(5);
    QVERIFY(waitForIdle());
    QCOMPARE(tree->model()->index(1, 0).data().toString(), u"MSA Message Acknowledgment"_s);
}

void tst_MessageDetails::attachments()
{
    Message withFiles = message();
    withFiles.attachments = {{u"a1"_s, u"text/xml"_s, 11},
                             {u"a2"_s, u"image/png"_s, 90},
                             {u"a3"_s, u"application/pdf"_s, 5}};
    m_panes->setMessage(withFiles);
    ui::MessageDetails *details = m_panes->details();
    details->setPage(ui::MessageDetails::Page::Attachments);
    AttachmentsPage *page = details->attachments();
    QSignalSpy wanted(m_panes.get(), &MessagePanes::attachmentRequested);
    const auto choose = [&](int row) {
        page->list()->scrollToItem(page->list()->topLevelItem(row));
        QTest::mouseClick(page->list()->viewport(), Qt::LeftButton, {},
                          page->list()->visualItemRect(page->list()->topLevelItem(row)).center());
    };
    choose(0);
    QCOMPARE(wanted.count(), 1);
    QCOMPARE(wanted[0][1].toString(), u"a1"_s);
    page->showContent(12040, u"a1"_s, Attachment{u"a1"_s, u"text/xml"_s, "<a><b>x</b></a>"});
    QCOMPARE(page->notice(), QString());
    QCOMPARE(page->text()->toPlainText(), u"<a>\n  <b>x</b>\n</a>"_s);
    QTemporaryDir folder;
    page->save(folder.filePath(u"a1.xml"_s));
    QFile saved(folder.filePath(u"a1.xml"_s));
    QVERIFY(saved.open(QIODevice::ReadOnly));
    QCOMPARE(saved.readAll(), QByteArray("<a><b>x</b></a>"));
    const auto savedFrom = [&](const QString &type, const QByteArray &stored) {
        page->showContent(12040, u"a1"_s, Attachment{u"a1"_s, type, stored});
        page->save(folder.filePath(u"document"_s));
        QFile file(folder.filePath(u"document"_s));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    const QByteArray pdf = "%PDF-1.4\n%\xe2\xe3\xcf\xd3\n1 0 obj\n<<>>\nendobj\n";
    const QByteArray word("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1\0\0\0\0\0\0\0\0", 16);
    QCOMPARE(savedFrom(u"application/pdf"_s, pdf.toBase64()), pdf);
    QCOMPARE(savedFrom(u"text/plain"_s, pdf.toBase64().insert(20, "\\.br\\")), pdf);
    QCOMPARE(savedFrom(u"application/msword"_s, word.toBase64() + "\r\n"), word);
    QCOMPARE(savedFrom(u"text/plain"_s, QByteArray("No growth in 48 h").toBase64()),
             "No growth in 48 h");
    QCOMPARE(page->text()->toPlainText(), u"No growth in 48 h"_s);
    QCOMPARE(savedFrom(u"application/pdf"_s, pdf), pdf);
    for (const char *text : {"NONE", "ACGTTGCAACGTTGCAACGTTGCA", "4711\n4712\n4713\n4714\n4715\n"})
        QCOMPARE(savedFrom(u"text/plain"_s, text), text);
    page->showContent(12040, u"a1"_s, Attachment{u"a1"_s, {}, {}, Blob(QByteArray("streamed"))});
    QCOMPARE(page->text()->toPlainText(), u"streamed"_s);
    const Blob large(QByteArray((16 << 20) + 1, 'x'));
    page->showContent(12040, u"a1"_s, Attachment{u"a1"_s, {}, {}, large});
    QVERIFY(page->notice().contains(u"no preview available"_s));
    page->save(folder.filePath(u"large"_s));
    QTRY_COMPARE_WITH_TIMEOUT(QFile(folder.filePath(u"large"_s)).size(), large.size(),
                              millrace::test::pollTimeoutMs);
    choose(1);
    QImage image(20, 10, QImage::Format_RGB32);
    image.fill(Qt::red);
    QByteArray png;
    QBuffer buffer(&png);
    QVERIFY(buffer.open(QIODevice::WriteOnly) && image.save(&buffer, "PNG"));
    page->showContent(12040, u"a1"_s, Attachment{u"a1"_s, u"text/xml"_s, "late"}); // the one before
    QCOMPARE(page->notice(), u"Reading…"_s);
    page->showContent(12040, u"a2"_s, Attachment{u"a2"_s, u"image/png"_s, png});
    QCOMPARE(page->notice(), QString());
    QVERIFY(waitForIdle());
    QCOMPARE(page->picture()->label()->pixmap().size(), QSize(20, 10));
    page->picture()->setImage(png.left(40));
    page->showContent(12040, u"a2"_s, Attachment{u"a2"_s, u"image/png"_s, png.toBase64() + "\r\n"});
    QVERIFY(waitForIdle());
    QCOMPARE(page->picture()->label()->pixmap().size(), QSize(20, 10));
    page->picture()->setImage(png.left(40));
    QVERIFY(waitForIdle());
    QVERIFY(page->picture()->label()->text().contains(u"damaged"_s));
    ui::test::keepScreen(*m_panes, u"panes-attachments"_s);
    // Nothing in a picture can be masked.
    page->setMask(std::make_shared<const PatientMask>(withFiles));
    QVERIFY(page->notice().contains(u"masked"_s));
    page->setMask({});
    QVERIFY(page->notice().isEmpty());
    choose(2);
    page->showContent(12040, u"a3"_s,
                      Attachment{u"a3"_s, u"application/pdf"_s, QByteArray("\x01%PDF", 5)});
    QVERIFY2(page->notice().contains(u"no preview available"_s), qPrintable(page->notice()));
    choose(0);
    page->showContent(12040, u"a3"_s, Error{ErrorCode::NotFound, u"late"_s}); // the one before
    QCOMPARE(page->notice(), u"Reading…"_s);
    m_panes->setMessage(withFiles); // Reloading, as after a job, keeps the selection.
    QCOMPARE(page->list()->currentItem()->text(2), u"a1"_s);
    page->showContent(12040, u"a1"_s, Error{ErrorCode::NotFound, u"gone"_s});
    QVERIFY(page->notice().contains(u"gone"_s));
    m_panes->setMessage(message());
    QCOMPARE(page->notice(), u"The message has no attachments."_s);
}

void tst_MessageDetails::embeddedBase64OfAnAttachmentIsFolded()
{
    const QByteArray base64 = QByteArray(150'000, 'x').toBase64();
    Message withFile = message();
    withFile.attachments = {{u"a1"_s, u"text/plain"_s, base64.size() + 10}};
    m_panes->setMessage(withFile);
    m_panes->details()->setPage(ui::MessageDetails::Page::Attachments);
    AttachmentsPage *page = m_panes->details()->attachments();
    QTest::mouseClick(page->list()->viewport(), Qt::LeftButton, {},
                      page->list()->visualItemRect(page->list()->topLevelItem(0)).center());
    page->showContent(12040, u"a1"_s,
                      Attachment{u"a1"_s, u"text/plain"_s, "first\n" + base64 + "\nlast"});
    const QString text = page->text()->toPlainText();
    QVERIFY2(text.startsWith(u"first\n\u2039base64, "_s) && text.endsWith(u"\u203a\nlast"_s),
             qPrintable(text.left(200)));
    page->text()->showRange(9, 9);
    page->text()->setFocus();
    QTest::keyClick(page->text(), Qt::Key_Return);
    LinkButton *show = nullptr;
    for (LinkButton *link : page->findChildren<LinkButton *>()) {
        if (link->text() == u"Show as text"_s)
            show = link;
    }
    QVERIFY(show);
    QVERIFY(waitForIdle());
    QVERIFY(show->isVisible());
    QTest::mouseClick(show, Qt::LeftButton);
    QVERIFY(waitForIdle());
    QVERIFY(page->text()->toPlainText().size() > base64.size() && page->notice().isEmpty());
}

void tst_MessageDetails::maskedDetailsAreFilledOnce()
{
    toggleMask();
    QSignalSpy filled(m_panes->details()->maps()->model(), &QAbstractItemModel::modelReset);
    m_panes->setMessage(message());
    QCOMPARE(filled.count(), 1);
}

MILLRACE_GUI_TEST(tst_MessageDetails)

} // namespace tst_message_details

#include "tst_message_details.moc"
