// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the tables of the panes, DICOM images and attachments at full size.
#include "engine/authoring/content/dicom_view.h"
#include "engine/model/values/multi_map.h"
#include "tests/support/dicom_samples.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/panes_fixture.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/documents/picture_view.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"

#include <QBuffer>
#include <QDialog>
#include <QLabel>
#include <QSlider>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace tst_readable_views {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

// Returns the elements before the pixel data of an image that is two pixels wide and one high.
DicomBytes imageHeader(const QByteArray &colors, quint16 bits, const QByteArray &frames = "1 ")
{
    DicomBytes set;
    set.element(0x00100010, "PN", "DOE^JANE")
        .element(0x00280002, "US", set.shorts({quint16(colors == "RGB" ? 3 : 1)}))
        .element(0x00280004, "CS", padded(colors, ' '))
        .element(0x00280008, "IS", frames)
        .element(0x00280010, "US", set.shorts({1}))
        .element(0x00280011, "US", set.shorts({2}))
        .element(0x00280100, "US", set.shorts({bits}));
    return set;
}

class tst_ReadableViews : public PanesFixture
{
    Q_OBJECT

    // Returns the rows of a visible table, with bars between the cells.
    QStringList rows(int pane, const char *name) const
    {
        auto *table = m_panes->pane(pane)->findChild<QTreeWidget *>(QLatin1String(name));
        QStringList lines;
        if (!table || !table->isVisible())
            return lines;
        for (QTreeWidgetItemIterator item(table); *item; ++item) {
            QStringList cells;
            for (int column = 0; column < table->columnCount(); ++column)
                cells += (*item)->text(column);
            lines += cells.join(u'|');
        }
        return lines;
    }
    QLabel *description(int pane) const
    {
        return m_panes->pane(pane)->findChild<QLabel *>(u"contentType"_s);
    }
    void showRaw(const QByteArray &data, const QString &dataType)
    {
        Message shown = message();
        shown.connectorMessages[0].raw = Content{data, dataType};
        m_panes->setMessage(shown);
    }
    static QByteArray contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private Q_SLOTS:
    void initTestCase() { begin(u"tst_readable_views"_s); }
    void init() { openPanes(); }

    void listsObservations()
    {
        const QByteArray result = raw + "OBX|1|NM|2345-7^Glucose^LN||9.4|mmol/L|3.9-5.6|H|||F\r"
            + "OBX|2|CWE|882-1||A^Group A~B||||||P\rOBX|3|TX|note||Seen by Ann\r";
        showRaw(result, u"HL7V2"_s);
        m_panes->pane(1)->setView(ContentPane::View::Table);
        const QStringList expected{u"Glucose|9.4|mmol/L|H|3.9-5.6|F|2345-7"_s,
                                   u"882-1|Group A, B||||P|882-1"_s,
                                   u"note|Seen by Ann|||||note"_s};
        QCOMPARE(rows(1, "observations"), expected);
        keepScreen(*m_panes, u"panes-observations"_s);
        m_panes->setMessage(message());
        QVERIFY(m_panes->pane(1)->text()->isVisible());
        showRaw(result, u"HL7V2"_s); // The choice outlasts a message without observations.
        QCOMPARE(rows(1, "observations"), expected);
        toggleMask();
        QCOMPARE(rows(1, "observations").last(), u"note|•••• •• •••|||||note"_s);
    }

    void showsTheStatusAndHeadersOfHttp()
    {
        Message posted = message();
        ConnectorMessage &lab = posted.connectorMessages[2];
        lab.response = Response{MessageStatus::Sent, R"([{"id":1}])", {}, {}};
        lab.connectorMap = {
            {u"responseStatusLine"_s, u"HTTP/1.1 201 Created"_s},
            {u"responseHeaders"_s,
             MultiMap::fromPairs(MultiMap::Kind::Headers, {{"Location", "/Patient/Ann"}})}};
        posted.connectorMessages[0].sourceMap = {
            {u"method"_s, u"POST"_s},
            {u"uri"_s, u"/in"_s},
            {u"headers"_s,
             MultiMap::fromPairs(MultiMap::Kind::Headers, {{"Authorization", "Basic c2VjcmV0"}})}};
        m_panes->setMessage(posted);
        QCOMPARE(description(5)->text(), u"201 Created"_s);
        QVERIFY2(description(5)->toolTip().contains(u"JSON"_s),
                 qPrintable(description(5)->toolTip()));
        QVERIFY(m_panes->pane(5)->text()->isVisible());
        m_panes->pane(1)->setView(ContentPane::View::Table);
        QCOMPARE(rows(1, "httpHead").value(0), u"POST|/in"_s);
        QVERIFY(rows(1, "httpHead").size() == 2 && !rows(1, "httpHead").last().contains(u"c2Vj"_s));

        lab.response->message.clear();
        m_panes->setMessage(posted);
        QCOMPARE(rows(5, "httpHead"), (QStringList{u"201|Created"_s, u"location|/Patient/Ann"_s}));
        keepScreen(*m_panes, u"panes-http"_s);
        toggleMask();
        QVERIFY(!rows(5, "httpHead").last().contains(u"Ann"_s));
    }

    void checksFhir()
    {
        showRaw(R"({"resourceType":"Patient","gender":"female"})", u"JSON"_s);
        QCOMPARE(description(1)->text(), u"Valid FHIR Patient"_s);
        showRaw(R"({"resourceType":"Patient","gender":"F"})", u"JSON"_s);
        QCOMPARE(description(1)->text(), u"1 problem in FHIR Patient"_s);
        m_panes->pane(1)->setView(ContentPane::View::Table);
        QVERIFY(rows(1, "fhirProblems").value(0).startsWith(u"Patient.gender|"_s));
        keepScreen(*m_panes, u"panes-fhir"_s);
        showRaw(R"({"gender":"F"})", u"JSON"_s);
        QCOMPARE(description(1)->text(), u"JSON"_s);
    }

    void listsDicomTagsAndSavesTheFile()
    {
        const QByteArray file = dicomFile(DicomUid::explicitLittle,
                                          sampleDataSet(DicomForm::Explicit));
        showRaw(file.toBase64(), u"DICOM"_s);
        const QStringList tags = rows(1, "dicomTags");
        for (const QString &row :
             {u"PatientName|DOE^JANE|(0010,0010)|PN"_s, u"CodeMeaning|Head scan|(0008,0104)|LO"_s})
            QVERIFY2(tags.contains(row), qPrintable(tags.join(u'\n')));
        QVERIFY(tags.last().contains(u"(0002,"));
        m_panes->setSearch(ContentSearch({ContentCondition{u"doe^jane"_s}}, {}));
        QCOMPARE(m_panes->pane(1)->hitsInTable(), 1);

        const QTemporaryDir folder;
        m_panes->pane(1)->saveAs(folder.filePath(u"a.dcm"_s));
        QCOMPARE(contentOf(folder.filePath(u"a.dcm"_s)), file);
        toggleMask();
        QVERIFY(rows(1, "dicomTags").contains(u"PatientName|••••••••|(0010,0010)|PN"_s));
        QVERIFY(!m_panes->pane(1)->findChild<PictureView *>()->isVisible());
        showRaw("<dicom/>", u"DICOM"_s);
        QVERIFY(m_panes->pane(1)->text()->isVisible());
    }

    void drawsDicomFrames_data()
    {
        QTest::addColumn<QByteArray>("data");
        QTest::addColumn<QByteArray>("pixels");
        const auto row = [](const char *name, DicomBytes set, const QByteArray &stored,
                            const char *expected) {
            QTest::newRow(name) << set.element(0x7fe00010, "OW", stored).bytes
                                << QByteArray::fromHex(expected);
        };
        const DicomBytes any;
        row("stretched", imageHeader("MONOCHROME2", 16), any.shorts({100, 900}), "00ff");
        row("inverted", imageHeader("MONOCHROME1", 8), "\1\2", "ff00");
        // -1 and 5 become -12 and 0, in a window from -6 to 4.
        row("signed, rescaled and windowed",
            imageHeader("MONOCHROME2", 16)
                .element(0x00280101, "US", any.shorts({12}))
                .element(0x00280103, "US", any.shorts({1}))
                .element(0x00281050, "DS", "-0.5\\9")
                .element(0x00281051, "DS", "11")
                .element(0x00281052, "DS", "-10 ")
                .element(0x00281053, "DS", "2 "),
            any.shorts({0x0fff, 5}), "0099");
        row("RGB", imageHeader("RGB", 8), "abcdef", "616263646566");
        row("incomplete", imageHeader("MONOCHROME2", 16), "ab", "");
        row("palette", imageHeader("PALETTE COLOR", 8), "ab", "");
    }

    void drawsDicomFrames()
    {
        QFETCH(QByteArray, data);
        const auto frame = authoring::dicomFrame(dicomFile(DicomUid::explicitLittle, data), 0);
        QTEST(frame ? frame->pixels : QByteArray(), "pixels");
    }

    void joinsDicomAttachmentsToAFile()
    {
        QMap<QString, QByteArray> stored{{u"F0-a"_s, {}}};
        for (const Qt::GlobalColor color : {Qt::black, Qt::white}) {
            QImage frame(2, 1, QImage::Format_RGB32);
            frame.fill(color);
            QBuffer jpeg;
            QVERIFY(frame.save(&jpeg, "JPEG"));
            stored.insert(u"F%1-a"_s.arg(stored.size()), padded(jpeg.data(), '\0'));
        }
        Message image = message();
        const QByteArray header = dicomFile("1.2.840.10008.1.2.4.50",
                                            imageHeader("RGB", 8, "2 ").bytes);
        image.connectorMessages[0].raw = Content{header.toBase64(), u"DICOM"_s};
        for (const QString &id : stored.keys())
            image.attachments.insert(image.attachments.begin(),
                                     {id, u"DICOM"_s, stored[id].size()});
        AttachmentsPage *page = m_panes->details()->attachments();
        connect(m_panes.get(), &MessagePanes::attachmentRequested, page,
                [stored, page](MessageId message, const QString &id) {
                    page->showContent(message, id, Attachment{id, u"DICOM"_s, stored[id]});
                });
        m_panes->setMessage(image);
        QVERIFY(waitForIdle());
        keepScreen(*m_panes, u"panes-dicom"_s);
        QCOMPARE(page->list()->topLevelItemCount(), 1);
        m_panes->pane(1)->findChild<MessageBar *>()->findChild<LinkButton *>()->click();
        QVERIFY(waitForIdle());
        QVERIFY(page->picture()->isVisible() && page->picture()->window() != m_panes.get());
        const auto lightness = [page] {
            return page->picture()->label()->pixmap().toImage().pixelColor(0, 0).lightness();
        };
        QVERIFY(lightness() < 5);
        page->picture()->findChild<QSlider *>()->setValue(1);
        QVERIFY(waitForIdle());
        QVERIFY(lightness() > 250);

        const QTemporaryDir folder;
        page->save(folder.filePath(u"a.dcm"_s));
        const QByteArray saved = contentOf(folder.filePath(u"a.dcm"_s));
        QVERIFY(saved.mid(128, 4) == "DICM" && saved.contains("DOE^JANE"));
        QCOMPARE(authoring::dicomFrame(saved, 1)->pixels, stored[u"F2-a"_s]);
        toggleMask();
        QVERIFY(!page->picture()->isVisible());
    }

    void showsAnAttachmentAtFullSize()
    {
        Message withImage = message();
        withImage.attachments = {{u"a"_s, u"image/png"_s, 1}};
        m_panes->setMessage(withImage);
        m_panes->details()->setPage(ui::MessageDetails::Page::Attachments);
        AttachmentsPage *page = m_panes->details()->attachments();
        page->list()->setCurrentItem(page->list()->topLevelItem(0));
        QImage image(2000, 1000, QImage::Format_RGB32);
        image.fill(Qt::darkCyan);
        QBuffer png;
        QVERIFY(image.save(&png, "PNG"));
        page->showContent(12040, u"a"_s, Attachment{u"a"_s, u"image/png"_s, png.data()});
        QVERIFY(waitForIdle());
        QLabel *picture = page->picture()->label();
        keepScreen(*m_panes, u"panes-picture"_s);
        const int small = picture->width();
        QVERIFY(small < 500);
        QTest::mouseClick(page->findChild<QWidget *>(u"enlargeAttachment"_s), Qt::LeftButton);
        QVERIFY(waitForIdle());
        QVERIFY(picture->width() > 1000 && picture->width() < 2000);
        keepScreen(*picture->window(), u"panes-full-size"_s);
        QTest::mouseClick(picture, Qt::LeftButton);
        QCOMPARE(picture->size(), image.size());
        m_panes->setMessage(message()); // It must not show another message than the selected one.
        QVERIFY(waitForIdle());
        QVERIFY(!page->findChild<QDialog *>() && !picture->isVisible());
        QCOMPARE(page->picture()->window(), m_panes.get());
    }
};

MILLRACE_GUI_TEST(tst_ReadableViews)

} // namespace tst_readable_views

#include "tst_readable_views.moc"
