// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the chips, the completions and the facets of the Message Browser on stored messages.
#include "engine/authoring/documents.h"
#include "tests/support/test_main.h"
#include "tests/ui/adt_channel.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/screens.h"
#include "tests/ui/usability_flaws.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/message_filter/choice_list.h"
#include "ui/common/message_filter/filter_line.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/messages/facet_view.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_list_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"

#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QPainter>

namespace tst_search_field {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_SearchField : public QObject
{
    Q_OBJECT

    // Of twelve results, 1 to 3 have the virus, and 4 to 8 have influenza. 11 and 12 fail.
    static QByteArray result(int number)
    {
        const auto finding = [](bool isFound) -> QByteArray {
            return isFound ? "260373001^Detected" : "260415000^Not detected";
        };
        const QByteArray facility = number <= 6 ? "NORTH" : number <= 11 ? "SOUTH" : "";
        return "MSH|^~\\&|LAB|" + facility + "|EHR|H|20260302094107||ORU^R01|M"
            + QByteArray::number(number) + "|P|2.5\rPID|1||" + (number > 10 ? "BAD" : "000123")
            + "||Sampleson^Robin||19440211|F\rOBX|1|CWE|94500-6^SARS-CoV-2||" + finding(number <= 3)
            + "\rOBX|2|CWE|92142-9^Influenza A||" + finding(number > 3 && number <= 8) + '\r';
    }

    template<typename T = QWidget>
    T *part(const char *name) const
    {
        return m_browser->findChild<T *>(QLatin1String(name));
    }
    QList<QAbstractButton *> chipButtons() const
    {
        return m_line->findChildren<QAbstractButton *>(u"searchChip"_s);
    }
    QString chips() const
    {
        QStringList names;
        for (const QAbstractButton *chip : chipButtons())
            names += chip->accessibleName();
        return names.join(u" | "_s);
    }
    int found() const { return waitForIdle() ? m_browser->table()->messages()->rowCount() : -1; }
    void enter(const QString &text) const
    {
        for (const QChar letter : text) // The list of completions must leave the focus alone.
            QTest::keyClicks(QApplication::focusWidget(), letter);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        comeBack();
    }
    // The offscreen platform does not reactivate the window after a popup.
    void comeBack() const
    {
        (*m_window)->activateWindow();
        m_line->setFocus();
        QTRY_VERIFY(waitForIdle() && m_line->hasFocus());
    }

    static QListWidget *popup()
    {
        return qobject_cast<QListWidget *>(QApplication::activePopupWidget());
    }
    static QListWidgetItem *offer(const QString &pattern)
    {
        return popup() ? popup()->findItems(pattern, Qt::MatchWildcard).value(0) : nullptr;
    }
    static bool take(const QString &pattern)
    {
        if (!QTest::qWaitFor([&pattern] { return offer(pattern) != nullptr; }, pollTimeoutMs))
            return false;
        while (popup()->currentItem() != offer(pattern))
            QTest::keyClick(popup(), Qt::Key_Down);
        QTest::keyClick(popup(), Qt::Key_Return);
        return true;
    }

    QTreeWidgetItem *facet(const QString &text) const
    {
        return part<FacetView>("facets")->findItems(text, Qt::MatchRecursive).value(0);
    }
    QString facetCount(const QString &text) const
    {
        const QTreeWidgetItem *item = waitForIdle() ? facet(text) : nullptr;
        return item ? item->data(0, Qt::AccessibleTextRole).toString().section(u", "_s, 1)
                    : QString();
    }
    void pressOnFacet(const QString &text, Qt::Key key) const
    {
        part<FacetView>("facets")->setCurrentItem(facet(text));
        QTest::keyClick(part("facets"), key);
    }

    static QString flawsOf(QWidget &window)
    {
        return (layoutFlaws(window, LayoutCheck::Everything, {}) + accessibleNameFlaws(window)
                + tabOrderFlaws(window))
            .join(u"; "_s);
    }

    // A popup is a window of its own.
    void keepScreenWithPopup(const QString &name) const
    {
        if (!keepsScreens())
            return;
        QLabel screen;
        QPixmap picture = (*m_window)->grab();
        if (QWidget *open = QApplication::activePopupWidget())
            QPainter(&picture).drawPixmap((*m_window)->mapFromGlobal(open->pos()), open->grab());
        screen.setPixmap(picture);
        screen.setFixedSize(picture.size());
        keepScreen(screen, name);
    }

    QTemporaryDir m_folder;
    std::unique_ptr<ExampleWindow> m_window;
    ChannelId m_id;
    MessageBrowser *m_browser = nullptr;
    FilterLine *m_line = nullptr;

private Q_SLOTS:
    void initTestCase()
    {
        const bool isLarge = keepsScreens() && qEnvironmentVariable("MILLRACE_THEME") == u"dark";
        m_window = std::make_unique<ExampleWindow>(isLarge ? QSize(1920, 1080) : QSize(1280, 720));
        useTheme();
        m_id = m_window->import(adtChannel(m_folder.path()));
        Engine &engine = m_window->engine();
        PropertyTree document = engine.channels().channelConfig(m_id)->document;
        document.set("preprocessingScript",
                     "if (/BAD/.test(message)) throw 'no ID'; return message;");
        QVERIFY(await(
            engine.channels().saveChannel(*authoring::readChannel(document), Unconditional())));
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, m_id)));
        for (int number = 1; number <= 12; ++number) {
            RawMessage message;
            message.content = result(number);
            QVERIFY(await(engine.messages().send(m_id, message)));
        }
        (*m_window)->navigateTo(targetForMessages(m_id));
        QVERIFY(waitForIdle());
        m_browser = m_window->page()->findChild<MessageBrowser *>();
        m_line = m_browser->findChild<FilterLine *>();
    }

    void init()
    {
        setMasking(Masking::Off);
        while (QWidget *open = QApplication::activePopupWidget())
            open->close();
        m_browser->setFilterText({});
        comeBack();
        QCOMPARE(found(), 12);
    }

    void cleanupTestCase()
    {
        setMasking(Masking::Off);
        m_window.reset();
    }

    void chipsAreTheQuery_andWorkByKeyboard()
    {
        enter(u"MSH-4=north"_s);
        enter(u"id<3"_s);
        QCOMPARE(found(), 2);
        QVERIFY(m_line->text().isEmpty() && chipButtons().size() == 2);

        QTest::keyClick(m_line, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(m_line, Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QApplication::clipboard()->text().startsWith(uR"(MSH-4 is "north" and id)"));

        QTest::keyClick(m_line, Qt::Key_End);
        QTest::keyClick(m_line, Qt::Key_Backspace);
        QCOMPARE(chips(), u"MSH-4 is north"_s);
        QTest::keyClick(m_line, Qt::Key_Backspace);
        enter(u"9"_s);
        QCOMPARE(found(), 6);

        QTest::keyClick(m_line, Qt::Key_Left);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Left);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Delete);
        QCOMPARE(found(), 8);
        const QAbstractButton *last = chipButtons().first();
        QTest::mouseClick(chipButtons().first(), Qt::LeftButton, {},
                          {last->width() - 8, last->height() / 2});
        QCOMPARE(found(), 12);
    }

    void aRefusedSearchListsNothing()
    {
        enter(u"MSH-4=north"_s);
        enter(u"status:X"_s);
        QCOMPARE(found(), 0);
        QCOMPARE(m_line->text(), u"status:X"_s);
        QVERIFY(part("filterProblem")->isVisible() && !part("reprocess")->isEnabled());
        keepScreenWithPopup(u"search-refused"_s);
        QTest::keyClick(m_line, Qt::Key_Escape);
        QCOMPARE(found(), 6);
    }

    void retypingKeepsTheDestination()
    {
        m_browser->setFilterText(u"connector:\"to file\" MSH-4=north"_s);
        QTest::keyClick(m_line, Qt::Key_A, Qt::ControlModifier);
        enter(u"MSH-4=south"_s);
        QCOMPARE(chips(), u"Connector is to file | MSH-4 is south"_s);
    }

    void twoConditionsOnASegmentAreMerged_editedAndSplit()
    {
        enter(u"OBX-3=94500-6"_s);
        enter(u"OBX-5.2=Detected"_s);
        QCOMPARE(chips(), u"OBX-5.2 is Detected where OBX-3 is 94500-6"_s);
        QCOMPARE(found(), 3);

        chipButtons().first()->click();
        keepScreenWithPopup(u"search-chip-form"_s);
        QCOMPARE(flawsOf(*part("chipEditor")), QString());
        auto *selected = m_line->findChildren<QLineEdit *>(u"conditionValues"_s).last();
        selected->clear();
        QTest::keyClick(selected, Qt::Key_Return);
        QVERIFY(part("chipProblem")->isVisible());
        selected->setText(u"92142-9"_s);
        QTest::keyClick(selected, Qt::Key_Return);
        QCOMPARE(found(), 5);

        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        chipButtons().first()->click();
        part<QAbstractButton>("splitChip")->click();
        QCOMPARE(chipButtons().size(), 2);
        QCOMPARE(found(), 8);
    }

    void theFormChangesStageAndOperator()
    {
        enter(u"MSH-4=north"_s);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        chipButtons().first()->click();
        part<QComboBox>("conditionStage")->setCurrentText(u"Sent"_s);
        part<QComboBox>("conditionOperator")->setCurrentText(u"is not"_s);
        part<QAbstractButton>("applyChip")->click();
        QCOMPARE(chips(), u"sent:MSH-4 is not north"_s);
    }

    void manyChipsTakeTwoRows()
    {
        const int oneRow = m_line->height();
        QStringList terms;
        for (int number = 1; number <= 24; ++number)
            terms += u"not \"a long text %1\""_s.arg(number);
        m_browser->setFilterText(terms.join(u' '));
        QCOMPARE(found(), 12);
        QVERIFY(m_line->height() < 2 * oneRow && part("moreChips")->isVisible());
        QVERIFY(m_line->rect().contains(chipButtons().last()->geometry()));
        keepScreenWithPopup(u"search-many-chips"_s);
        QCOMPARE(flawsOf(**m_window), QString());
    }

    void aValueIsOfferedWithItsPlace()
    {
        enter(u"outcome:delivered"_s);
        QTest::keyClicks(m_line, u"detec"_s);
        QVERIFY(offer(u"“detec” anywhere, as text"_s)); // It does not wait for the engine.
        QTRY_VERIFY(offer(u"Detected*94500-6* 3"_s));
        keepScreenWithPopup(u"search-completion"_s);
        QVERIFY(take(u"Detected*94500-6* 3"_s));
        QCOMPARE(found(), 3);
        QVERIFY(!popup());
    }

    void aFieldIsFoundByItsName_andGoesOnToItsValues()
    {
        QTest::keyClicks(m_line, u"facil"_s);
        QVERIFY(take(u"*MSH-4*"_s));
        QVERIFY(take(u"SOUTH*"_s));
        QCOMPARE(found(), 5);

        comeBack();
        QTest::keyClicks(m_line, u"influenza"_s);
        QTRY_VERIFY(offer(u"Influenza A*"_s));
        QTest::keyClick(popup(), Qt::Key_Return);
        QVERIFY(chips().endsWith(uR"(| "influenza")"));
    }

    void maskHidesPatientValues()
    {
        enter(u"PID-5.1=Sampleson"_s);
        setMasking(Masking::On);
        QVERIFY(!(chips() + m_line->accessibleDescription()).contains(u"Sampleson"));
        QTest::keyClick(m_line, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(m_line, Qt::Key_C, Qt::ControlModifier);
        QVERIFY(!QApplication::clipboard()->text().contains(u"Sampleson"));

        QTest::keyClicks(m_line, u"s"_s);
        QTRY_VERIFY(offer(u"*, in the messages found"_s));
        QVERIFY(!offer(u"*Sampleson*"_s) && m_line->displayText() != u"s");
    }

    void facetsWriteChips_andCountTheirOtherValues()
    {
        QCOMPARE(facetCount(u"Failed"_s), u"2"_s);
        QCOMPARE(facetCount(u"Waiting"_s), u"0"_s);
        QCOMPARE(facetCount(u"R01"_s), u"12"_s);
        pressOnFacet(u"Failed"_s, Qt::Key_Space);
        QCOMPARE(chips(), u"Outcome is Failed"_s);
        QCOMPARE(found(), 2);
        QCOMPARE(facetCount(u"Delivered"_s), u"10"_s);
        QCOMPARE(facet(u"Failed"_s)->checkState(0), Qt::Checked);

        part<QAbstractButton>("addFacet")->click();
        QTest::keyClicks(part("facetField"), u"MSH-4"_s);
        QTest::keyClick(part("facetField"), Qt::Key_Return);
        QCOMPARE(facetCount(u"(no value)"_s), u"1"_s);
        pressOnFacet(u"SOUTH"_s, Qt::Key_Minus);
        QCOMPARE(chips(), u"Outcome is Failed | MSH-4 is not SOUTH"_s);
        QCOMPARE(found(), 1);
        keepScreenWithPopup(u"search-facets"_s);
    }

    void aMenuKeepsWhatHasBeenTyped()
    {
        m_line->setText(u"MSH-4 is NORTH"_s);
        m_line->addTerms(u"after:today"_s);
        QCOMPARE(chips(), u"after:today | MSH-4 is NORTH"_s);
        QCOMPARE(found(), 6);
    }

    void foldedFacetsCountNothing()
    {
        part<QAbstractButton>("hideFacets")->click();
        m_browser->setFilterText(u"id:12"_s);
        QCOMPARE(facetCount(u"Failed"_s), QString());
        part<QAbstractButton>("showFacets")->click();
        QCOMPARE(facetCount(u"Failed"_s), u"1"_s);
    }

    void anEmptyResultSaysWhatEachChipRemoves()
    {
        m_browser->setFilterText(u"MSH-4=north outcome:failed"_s);
        QCOMPARE(found(), 0);
        const auto counts = m_browser->findChildren<QLabel *>(u"foundWithout"_s);
        QTRY_COMPARE(counts.at(1)->text(), u"6 found without it"_s);
        QCOMPARE(counts.at(0)->text(), u"2 found without it"_s);
        keepScreenWithPopup(u"search-no-result"_s);
        QCOMPARE(flawsOf(**m_window), QString());
        part<QAbstractButton>("removeCondition")->click();
        QCOMPARE(found(), 2);
    }

    void allFieldsShowsOnlyTheValuesOfAListedField()
    {
        part<QAbstractButton>("allFields")->click();
        QVERIFY(waitForIdle());
        auto *values = part<QTreeWidget>("valueTable");
        part<QLineEdit>("fieldSearch")->setText(u"south"_s);
        QVERIFY(values->headerItem()->text(1).startsWith(u"Values of MSH-4"));
        keepScreenWithPopup(u"search-all-fields"_s);
        part<QLineEdit>("fieldSearch")->setText(u"nowhere"_s);
        QCOMPARE(values->topLevelItemCount(), 0);

        part<QLineEdit>("fieldSearch")->setText(u"south"_s);
        Q_EMIT values->itemClicked(values->topLevelItem(2), 1);
        QCOMPARE(chips(), u"MSH-4 is empty"_s);
        QCOMPARE(found(), 1);
    }

    void theListFollowsAResolutionFromElsewhere_data()
    {
        QTest::addColumn<QString>("search");
        QTest::newRow("text") << u"BAD"_s;
        QTest::newRow("failures") << u"has:failure"_s;
    }

    void theListFollowsAResolutionFromElsewhere()
    {
        QFETCH(QString, search);
        for (const NavigationTarget &target : {targetForSearch(search), targetForMessages(m_id)}) {
            (*m_window)->navigateTo(target);
            auto *browser = m_window->page()->findChild<MessageBrowser *>();
            browser->setFilterText(search);
            const auto failures = [list = browser->table()->messages()] {
                int count = 0;
                for (int row = 0; row < list->rowCount(); ++row)
                    count += list->summary(list->index(row, 0))->outcome()
                        == MessageOutcome::Failed;
                return count;
            };
            QTRY_COMPARE(failures(), 2);
            ResolveRequest request{.messages = {}, .note = u"Known"_s};
            request.messages.query.channelId = m_id;
            MessageService &service = m_window->engine().messages();
            QVERIFY(await(service.resolve(request)));
            QTRY_COMPARE(failures(), 0);
            request.action = ResolveRequest::Action::Reopen;
            QVERIFY(await(service.resolve(request)));
        }
    }

    void resentCopiesAreCountedApart()
    {
        RawMessage copy;
        copy.content = result(1);
        copy.reprocessing = Reprocessing{.messageId = 1};
        QVERIFY(await(m_window->engine().messages().send(m_id, copy)));
        m_browser->setFilterText(u"MSH-4=north"_s);
        QCOMPARE(found(), 7);
        QCOMPARE(part<QLabel>("searchResult")->text(), u"6, and 1 resent copy"_s);
    }
};

MILLRACE_GUI_TEST(tst_SearchField)

} // namespace tst_search_field

#include "tst_search_field.moc"
