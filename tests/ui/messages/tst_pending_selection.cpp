// SPDX-License-Identifier: GPL-3.0-or-later
// Tests which row the Message Browser selects next, without a window.
#include "tests/support/test_main.h"
#include "ui/messages/pending_selection.h"

#include <QTest>

namespace tst_pending_selection {

using namespace millrace;
using namespace millrace::ui;

namespace {

using List = PendingSelection::List;
using Step = PendingSelection::Step;
using Action = Step::Action;

List loaded(const QList<MessageId> &ids, MessageId shown = 0)
{
    return {.rowOf = [ids](MessageId id) { return int(ids.indexOf(id)); },
            .rowCount = int(ids.size()),
            .shown = shown};
}

List loading(const QList<MessageId> &ids)
{
    List list = loaded(ids);
    list.isLoading = true;
    return list;
}

List ofSeveralChannels(List list)
{
    list.hasSeveralChannels = true;
    return list;
}

List slow(List list)
{
    list.isSlow = true;
    return list;
}

} // namespace

class PendingSelectionTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void searchSelectsItsFirstMatchOnce()
    {
        PendingSelection pending;
        QCOMPARE(pending.takeStep(loaded({9, 8})), Step());
        pending.searchStarted(0);
        QCOMPARE(pending.takeStep(loaded({})), Step());
        QCOMPARE(pending.takeStep(loading({9, 8})), Step({Action::SelectAutomatically, 0}));
        QCOMPARE(pending.takeStep(loaded({10, 9, 8})), Step());
    }

    void searchKeepsTheShownMessageInOneChannel()
    {
        PendingSelection pending;
        pending.searchStarted(8);
        const auto rowFor = [&pending](const List &list) {
            return PendingSelection(pending).takeStep(list).row;
        };
        QCOMPARE(rowFor(loaded({9, 8, 7})), 1);
        QCOMPARE(rowFor(loaded({9, 8, 7}, 7)), 2);
        QCOMPARE(rowFor(loaded({9, 7})), 0);
        QCOMPARE(rowFor(ofSeveralChannels(loaded({9, 8, 7}))), 0);
        pending.channelChanged();
        QCOMPARE(rowFor(loaded({9, 8, 7})), 0);
    }

    void searchOfSeveralChannelsWaitsForTheNewestMatch()
    {
        PendingSelection pending;
        pending.searchStarted(0);
        QCOMPARE(pending.takeStep(ofSeveralChannels(loading({5}))), Step());
        QCOMPARE(pending.takeStep(slow(ofSeveralChannels(loading({5})))),
                 Step({Action::SelectForNow, 0}));
        pending.currentChanged();
        pending.awaitNewerMatch();
        QCOMPARE(pending.takeStep(ofSeveralChannels(loaded({9, 5}, 5))),
                 Step({Action::SelectAutomatically, 0}));
    }

    void requestWaitsForItsRow()
    {
        PendingSelection pending;
        pending.request(7);
        pending.searchStarted(0);
        QCOMPARE(pending.takeStep(loading({9, 8})), Step());
        QCOMPARE(pending.takeStep(loading({9, 8, 7})), Step({Action::Reveal, 2}));
        QCOMPARE(pending.takeStep(loaded({9, 8, 7})), Step());
    }

    void requestWithoutARowSelectsNoOtherMessage()
    {
        PendingSelection pending;
        pending.searchStarted(0);
        pending.request(7);
        QCOMPARE(pending.takeStep(loaded({9, 8})), Step({Action::SearchById, -1, 7}));
        QCOMPARE(pending.takeStep(loaded({9, 8})), Step());
    }

    void newMessageIsFollowedOnlyIfItIsListed()
    {
        PendingSelection pending;
        pending.follow(10);
        QCOMPARE(pending.takeStep(loaded({9})), Step());
        QCOMPARE(pending.takeStep(loaded({11, 10, 9})), Step({Action::Reveal, 1}));
        QCOMPARE(pending.takeStep(loaded({11, 10, 9})), Step());
    }

    void jobKeepsItsMessageSelected()
    {
        PendingSelection pending;
        pending.keep(8, 1);
        QCOMPARE(pending.takeStep(loading({8})), Step());
        QCOMPARE(pending.takeStep(loaded({8, 7}, 8)), Step({Action::Select, 0}));
        QCOMPARE(pending.takeStep(loaded({8, 7}, 8)), Step());
    }

    void messageThatAJobTakesAwayIsNotReplaced()
    {
        PendingSelection pending;
        pending.keep(8, 1);
        QCOMPARE(PendingSelection(pending).takeStep(loaded({9, 7})), Step());
        QCOMPARE(pending.takeStep(loaded({9, 7}, 8)), Step({Action::DropShown}));
    }

    void correctionGoesOnWithTheNextRow()
    {
        PendingSelection pending;
        pending.keep(8, 1);
        pending.follow(10);
        const auto stepFor = [&pending](const QList<MessageId> &ids) {
            return PendingSelection(pending).takeStep(loaded(ids, 8));
        };
        QCOMPARE(stepFor({9, 7, 6}), Step({Action::Select, 1}));
        QCOMPARE(stepFor({9}), Step({Action::Select, 0}));
        QCOMPARE(stepFor({}), Step({Action::DropShown}));
        QCOMPARE(stepFor({10, 9, 8}), Step({Action::Reveal, 0}));
    }

    void newSearchForgetsTheMessageOfAJob()
    {
        PendingSelection pending;
        pending.keep(8, 1);
        pending.searchStarted(0);
        QCOMPARE(pending.takeStep(loaded({9, 8})), Step({Action::SelectAutomatically, 0}));
    }

    void anotherRowEndsAllButARequest()
    {
        PendingSelection pending;
        pending.searchStarted(0);
        pending.keep(8, 1);
        pending.follow(9);
        pending.currentChanged();
        QCOMPARE(pending.takeStep(loaded({9, 8}, 8)), Step());
        pending.request(8);
        pending.currentChanged();
        QCOMPARE(pending.takeStep(loaded({9, 8})), Step({Action::Reveal, 1}));
    }

    void anotherChannelHasOtherIds()
    {
        PendingSelection pending;
        pending.keep(8, 1);
        pending.follow(9);
        pending.channelChanged();
        QCOMPARE(pending.takeStep(loaded({9, 8}, 8)), Step());
    }

    void selectionIsAutomaticUntilARowIsChosen()
    {
        const ChannelId channel = QStringLiteral("a");
        const PendingSelection::Selection first{{channel, {9}}};
        PendingSelection pending;
        pending.setAutomatic(first);
        QVERIFY(pending.isAutomatic(first));
        QVERIFY(!pending.isAutomatic({{channel, {9, 8}}}));
        pending.rowChosen();
        QVERIFY(!pending.isAutomatic(first));

        pending.setAutomatic(first);
        pending.request(9);
        pending.takeStep(loaded({9}));
        QVERIFY(!pending.isAutomatic(first));
    }
};

MILLRACE_TEST(PendingSelectionTest)

} // namespace tst_pending_selection

#include "tst_pending_selection.moc"
