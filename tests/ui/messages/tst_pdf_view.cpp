// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the PDF attachment viewer with valid and corrupted documents.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "ui/messages/viewer/attachments_page.h"
#include "ui/messages/viewer/pdf_view.h"
#include "ui/theme/fonts.h"
#include "ui/theme/theme.h"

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
            QVERIFY(PdfFile::isPdf(content));
            const auto file = PdfFile::open(content);
            QVERIFY(file && (*file)->pageCount() == 1);
        }
        QVERIFY(!PdfFile::isPdf("plain") && !PdfFile::isPdf({})
                && !PdfFile::isPdf(QByteArray(2000, ' ') + bytes));
    }

    void pagesAreDrawn()
    {
        const auto file = PdfFile::open(pdf(3));
        QVERIFY2(file.ok(), file ? "" : qPrintable(file.error().message));
        QCOMPARE((*file)->pageCount(), 3);
        const auto first = (*file)->page(1, 400);
        const auto third = (*file)->page(3, 400);
        QVERIFY(first.ok() && third.ok());
        QVERIFY(std::abs(first->picture.width() - 400) <= 1);
        QVERIFY(darkPixels(third->picture) > 2 * darkPixels(first->picture));
        QVERIFY2(third->text.contains(QLatin1String("Report 3")), qPrintable(third->text));
        const auto none = (*file)->page(4, 400);
        QVERIFY(!none && none.error().message.contains(QLatin1String("Page 4")));
        // An absurd width is cut down, not tried.
        const auto huge = (*file)->page(1, 2'000'000);
        QVERIFY(huge.ok() && qint64(huge->picture.width()) * huge->picture.height() < 41'000'000);
    }

    void damagedFilesAreSentences()
    {
        const QByteArray whole = pdf(2);
        for (const QByteArray &bytes :
             {QByteArray("%PDF-1.4\n"), QByteArray("%PDF-1.4\njunk and nothing else"),
              whole.left(whole.size() / 10)}) {
            const auto file = PdfFile::open(bytes);
            QVERIFY(!file.ok());
            QCOMPARE(file.error().code, ErrorCode::Invalid);
            QVERIFY2(file.error().message.contains(QLatin1String("damaged")),
                     qPrintable(file.error().message));
        }
        // A corrupted document must render or report an error, never crash.
        QRandomGenerator random(2026);
        for (int round = 0; round < 100; ++round) {
            QByteArray broken = whole;
            for (int i = 0; i < 8; ++i)
                broken[random.bounded(int(broken.size()))] = char(random.bounded(256));
            if (round % 3 == 0)
                broken.truncate(random.bounded(int(broken.size())));
            const auto file = PdfFile::open(broken);
            if (!file) {
                QVERIFY(!file.error().message.isEmpty());
                continue;
            }
            for (int page = 1; page <= std::min((*file)->pageCount(), 3); ++page) {
                const auto drawn = (*file)->page(page, 200);
                QVERIFY(drawn.ok() ? !drawn->picture.isNull() : !drawn.error().message.isEmpty());
            }
        }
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
