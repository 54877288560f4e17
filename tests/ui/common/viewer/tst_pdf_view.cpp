// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the PDF attachment viewer with valid and corrupted documents.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/theme.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/documents/pdf_view.h"

#include <QBuffer>
#include <QLabel>
#include <QPainter>
#include <QPdfWriter>
#include <QRandomGenerator>
#include <QScrollArea>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTest>
#include <QToolButton>
#include <QTreeWidget>

#include <csignal>

#include <QDir>
#include <unistd.h>

namespace tst_pdf_view {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

namespace {

// A page each: its number, and a bar as wide as that.
QByteArray pdf(int pages)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setPageSize(QPageSize(QPageSize::A5));
    writer.setResolution(72);
    QPainter painter(&writer);
    for (int page = 1; page <= pages; ++page) {
        if (page > 1)
            writer.newPage();
        painter.setFont(QFont(u"DejaVu Sans"_s, 20));
        painter.drawText(20, 60, u"Report %1"_s.arg(page));
        painter.fillRect(20, 100, 60 * page, 40, Qt::darkBlue);
    }
    painter.end();
    return bytes;
}

// Each of twelve forms draws the next one ten times.
QByteArray endlessPdf()
{
    constexpr int firstForm = 5;
    constexpr int lastForm = firstForm + 12;
    const auto resources = [](int form) {
        return "/Resources<</XObject<</F " + QByteArray::number(form) + " 0 R>>>>";
    };
    const auto stream = [](const QByteArray &entries, const QByteArray &content) {
        return "<<" + entries + "/Length " + QByteArray::number(content.size()) + ">>\nstream\n"
            + content + "\nendstream";
    };
    QByteArrayList objects{"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
                           "<</Type/Page/Parent 2 0 R/MediaBox[0 0 99 99]/Contents 4 0 R"
                               + resources(firstForm) + ">>",
                           stream({}, "/F Do")};
    const QByteArray form = "/Subtype/Form/BBox[0 0 99 99]";
    for (int number = firstForm; number < lastForm; ++number)
        objects += stream(form + resources(number + 1), QByteArray("/F Do ").repeated(10));
    objects += stream(form, "0 0 9 9 re f");
    QByteArray file = "%PDF-1.4\n";
    for (int i = 0; i < objects.size(); ++i)
        file += QByteArray::number(i + 1) + " 0 obj\n" + objects[i] + "\nendobj\n";
    return file + "trailer\n<</Root 1 0 R>>\n%%EOF\n";
}

// Returns the ID of a child process, or 0.
pid_t childProcess()
{
    for (const QString &name : QDir(u"/proc"_s).entryList({u"[0-9]*"_s}, QDir::Dirs)) {
        QFile status(u"/proc/%1/status"_s.arg(name));
        if (status.open(QIODevice::ReadOnly)
            && status.readAll().contains("PPid:\t" + QByteArray::number(getpid()) + '\n'))
            return name.toInt();
    }
    return 0;
}

int darkPixels(const QImage &image)
{
    int count = 0;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x)
            count += qGray(image.pixel(x, y)) < 128 ? 1 : 0;
    }
    return count;
}

} // namespace

class tst_PdfView : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_theme = std::make_unique<Theme>(*qApp); }
    void cleanupTestCase() { m_theme.reset(); }

    void detectsPdfByContent()
    {
        const QByteArray bytes = pdf(1);
        const QByteArray base64 = bytes.toBase64();
        const QByteArray asMailHasIt = base64.left(76) + "\r\n" + base64.mid(76) + "\r\n";
        for (const QByteArray &content : {bytes, "\r\n" + bytes, base64, asMailHasIt}) {
            QVERIFY(isPdf(content));
            QCOMPARE(decodePdfPage(content, 1, 100, {})->pageCount, 1);
        }
        QVERIFY(!isPdf("plain") && !isPdf({}) && !isPdf(QByteArray(2000, ' ') + bytes));
    }

    void pagesAreDrawn()
    {
        const QByteArray file = pdf(3);
        const auto first = decodePdfPage(file, 1, 400, {});
        const auto third = decodePdfPage(file, 3, 400, {});
        QVERIFY(first.ok() && third.ok());
        QCOMPARE(first->pageCount, 3);
        QVERIFY(std::abs(first->image.width() - 400) <= 1);
        QVERIFY(darkPixels(third->image) > 2 * darkPixels(first->image));
        QVERIFY2(third->text.contains(QLatin1String("Report 3")), qPrintable(third->text));
        QCOMPARE(decodePdfPage(file, 4, 400, {})->problem, DecodedPicture::Problem::DamagedPage);
        // An absurd width is cut down, not tried.
        const auto huge = decodePdfPage(file, 1, 2'000'000, {});
        QVERIFY(huge.ok() && !huge->image.isNull());
        QVERIFY(qint64(huge->image.width()) * huge->image.height() < 41'000'000);
    }

    void reportsDamagedFiles()
    {
        const QByteArray whole = pdf(2);
        for (const QByteArray &bytes :
             {QByteArray("%PDF-1.4\n"), QByteArray("%PDF-1.4\njunk and nothing else"),
              whole.left(whole.size() / 10)})
            QCOMPARE(decodePdfPage(bytes, 1, 200, {})->problem, DecodedPicture::Problem::Damaged);
        // A corrupted document must render or report a problem.
        QRandomGenerator random(2026);
        for (int round = 0; round < 100; ++round) {
            QByteArray broken = whole;
            for (int i = 0; i < 8; ++i)
                broken[random.bounded(int(broken.size()))] = char(random.bounded(256));
            if (round % 3 == 0)
                broken.truncate(random.bounded(int(broken.size())));
            for (int page = 1, pages = 1; page <= std::min(pages, 3); ++page) {
                const auto drawn = decodePdfPage(broken, page, 200, {});
                QVERIFY(drawn.ok());
                QCOMPARE(drawn->image.isNull(), drawn->problem != DecodedPicture::Problem::None);
                pages = drawn->pageCount;
            }
        }
    }

    // Regression: it kept a core busy, blocked the next PDF and prevented the exit.
    void survivesAnEndlessPdf()
    {
        auto view = std::make_unique<PdfView>();
        view->setContent(endlessPdf());
        QTRY_VERIFY(childProcess() != 0);
        view->setContent(pdf(2));
        QVERIFY(waitForIdle());
        QCOMPARE(view->pageCount(), 2);

        view->setContent(endlessPdf());
        pid_t renderer = 0;
        QTRY_VERIFY((renderer = childProcess()) != 0);
        kill(renderer, SIGXCPU); // The kernel would send this at the limit.
        QVERIFY(waitForIdle());
        QVERIFY2(view->notice().contains(u"too much time"_s), qPrintable(view->notice()));

        view->setContent(endlessPdf());
        QTRY_VERIFY(childProcess() != 0);
        view.reset();
        QTRY_COMPARE(childProcess(), 0);
    }

    // Regression: part of one remained visible in the corner.
    void thePageNumberHasNoArrows()
    {
        QSpinBox box;
        box.setButtonSymbols(QAbstractSpinBox::NoButtons);
        box.setAlignment(Qt::AlignRight);
        box.resize(80, 28);
        // Whether one may go up and down is seen by the arrows only.
        box.setRange(5, 5);
        const QImage without = box.grab().toImage();
        box.setRange(0, 9);
        QCOMPARE(box.value(), 5);
        QCOMPARE(box.grab().toImage(), without);
    }

    void isReadPageByPage()
    {
        PdfView view;
        view.resize(scaled(420, &view), scaled(480, &view));
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        auto *next = view.findChild<QToolButton *>(u"pdfNext"_s);
        auto *previous = view.findChild<QToolButton *>(u"pdfPrevious"_s);
        auto *number = view.findChild<QSpinBox *>(u"pdfPage"_s);
        auto *picture = view.findChild<QLabel *>(u"pdfPicture"_s);
        QVERIFY(!next->isEnabled() && !previous->isEnabled());
        view.setContent(pdf(3));
        QVERIFY(waitForIdle());
        QVERIFY(!picture->pixmap().isNull());
        QCOMPARE(view.pageCount(), 3);
        QCOMPARE(number->value(), 1);
        QVERIFY(!previous->isEnabled());
        const int dark = darkPixels(picture->pixmap().toImage());
        QVERIFY(dark > 0);
        QTest::mouseClick(next, Qt::LeftButton);
        QVERIFY(waitForIdle());
        QVERIFY(darkPixels(picture->pixmap().toImage()) > dark);
        QCOMPARE(picture->accessibleName(), u"Page 2 of 3"_s);
        QVERIFY(picture->accessibleDescription().contains(QLatin1String("Report 2")));
        // Faster than it can be drawn: what is seen at the end is what was asked for last.
        number->setValue(3);
        number->setValue(1);
        number->setValue(3);
        QVERIFY(waitForIdle());
        QCOMPARE(picture->accessibleName(), u"Page 3 of 3"_s);
        QVERIFY(!next->isEnabled());
        const int width = picture->pixmap().width();
        QTest::mouseClick(view.findChild<QToolButton *>(u"pdfLarger"_s), Qt::LeftButton);
        QVERIFY(waitForIdle());
        QVERIFY(picture->pixmap().width() > width);
        auto *area = view.findChild<QScrollArea *>(u"pdfArea"_s);
        area->setFocus();
        QTest::keyClick(area, Qt::Key_PageUp); // Scrolled to its top.
        QVERIFY(waitForIdle());
        QCOMPARE(picture->accessibleName(), u"Page 2 of 3"_s);

        view.setContent("%PDF-1.4\njunk");
        QVERIFY(waitForIdle());
        QVERIFY2(view.notice().contains(QLatin1String("damaged")), qPrintable(view.notice()));
        QVERIFY(!next->isEnabled() && number->value() == 0);
    }

    void amongAttachments()
    {
        for (const ThemeChoice choice : {ThemeChoice::Light, ThemeChoice::Dark}) {
            m_theme->setChoice(choice);
            AttachmentsPage page;
            page.resize(scaled(380, &page), scaled(560, &page));
            page.show();
            QVERIFY(QTest::qWaitForWindowExposed(&page));
            const QByteArray bytes = pdf(2);
            page.setAttachments(7,
                                {{u"a1"_s, u"application/pdf"_s, bytes.size()},
                                 {u"a2"_s, u"application/pdf"_s, 20}});
            page.list()->setCurrentItem(page.list()->topLevelItem(0));
            page.showContent(7, u"a1"_s,
                             Attachment{u"a1"_s, u"application/pdf"_s, bytes.toBase64()});
            auto *picture = page.pdf()->findChild<QLabel *>(u"pdfPicture"_s);
            QVERIFY(page.pdf()->isVisible());
            QVERIFY(waitForIdle());
            QVERIFY(!picture->pixmap().isNull());
            ui::test::keepScreen(page,
                                 choice == ThemeChoice::Light ? u"pdf-light"_s : u"pdf-dark"_s);
            page.list()->setCurrentItem(page.list()->topLevelItem(1));
            page.showContent(7, u"a2"_s,
                             Attachment{u"a2"_s, u"application/pdf"_s, "%PDF-1.7 junk"});
            QVERIFY(waitForIdle());
            QVERIFY(page.pdf()->notice().contains(QLatin1String("damaged")));
            ui::test::keepScreen(page,
                                 choice == ThemeChoice::Light ? u"pdf-damaged-light"_s
                                                              : u"pdf-damaged-dark"_s);
        }
    }

private:
    std::unique_ptr<Theme> m_theme;
};

MILLRACE_GUI_TEST(tst_PdfView)

} // namespace tst_pdf_view

#include "tst_pdf_view.moc"
