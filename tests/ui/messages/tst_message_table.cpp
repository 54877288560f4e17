// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the message table without an engine: keyset paging, live updates, sparse summaries and
// filtering.
#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/matching/message_filter.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "ui/common/core/message_text.h"
#include "ui/common/message_filter/filter_line.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QClipboard>
#include <QPromise>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>
#include <map>

namespace tst_message_table {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

namespace {

// An in-memory store for message queries. It can hold results back until deliver() is called.
class Rows
{
public:
    enum class Answers { AtOnce, WhenTold };

    void add(MessageId id, MessageStatus destination = MessageStatus::Sent)
    {
        MessageSummary message;
        message.messageId = id;
        message.processed = true;
        message.receivedDate = 1'700'000'000'000 + id * 1000;
        message.rawSize = 100 + id;
        message.metaData.insert(u"MRN"_s, Value(u"M%1"_s.arg(id)));
        message.connectors = {
            {0, u"Source"_s, MessageStatus::Transformed, 0, 0, 1, 0, 0, message.receivedDate + 7},
            {1, u"Archive"_s, destination, 1, 1, 1, 0, message.receivedDate + 2,
             message.receivedDate + 4},
            {2, u"Lab"_s, MessageStatus::Sent, 1, 2, 1, 0, message.receivedDate + 4,
             message.receivedDate + 18},
            {3, u"Audit"_s, MessageStatus::Filtered, 2, 1, 0, 0, 0, 0},
        };
        message.connectors[0].receivedDate = message.receivedDate;
        if (destination == MessageStatus::Error) {
            message.connectors[1].errorCode = 1;
            message.note = message.connectors[1].error = u"disk full"_s;
        }
        m_messages[id] = message;
    }
    void fail(MessageId id, MetaDataId connector, SendResult result, const QString &error)
    {
        ConnectorSummary &failed = m_messages.at(id).connectors[size_t(connector)];
        failed.status = MessageStatus::Error;
        failed.errorCode = 1;
        failed.sendResult = result;
        failed.error = error;
        if (QString &note = m_messages.at(id).note; note.isEmpty())
            note = error;
    }
    void failTransfer(MessageId id, const QString &error)
    {
        m_messages.at(id).continuations = {
            {.kind = Continuation::Kind::Transfer,
             .outcome = MessageOutcome::Failed,
             .id = 1,
             .place = {.kind = Continuation::Kind::Transfer, .error = error}}};
    }
    void continueAs(MessageId id, Continuation::Kind kind, MessageOutcome outcome)
    {
        m_messages.at(id).continuations = {
            {.kind = kind, .outcome = outcome, .connector = 1, .id = 1, .place = {.kind = kind}}};
    }
    ConnectorSummary &connector(MessageId id, size_t at)
    {
        return m_messages.at(id).connectors.at(at);
    }
    void remove(MessageId id) { m_messages.erase(id); }

    MessageTableModel::Loader loader()
    {
        return [this](const MessageQuery &query) {
            queries.push_back(query);
            auto promise = std::make_shared<QPromise<Result<MessagePage>>>();
            promise->start();
            auto future = promise->future();
            const auto answer = [this, promise, query] {
                promise->addResult(find(query));
                promise->finish();
            };
            if (answers == Answers::AtOnce)
                answer();
            else
                m_waiting.push_back(answer);
            return future;
        };
    }
    void deliver()
    {
        for (const auto &answer : std::exchange(m_waiting, {}))
            answer();
    }

    std::vector<MessageQuery> queries;
    Answers answers = Answers::AtOnce;
    QString failure;

private:
    Result<MessagePage> find(const MessageQuery &query) const
    {
        if (!failure.isEmpty())
            return Error{ErrorCode::Io, failure};
        MessagePage page;
        page.newestId = m_messages.empty() ? 0 : m_messages.rbegin()->first;
        for (auto at = m_messages.rbegin(); at != m_messages.rend(); ++at) {
            const MessageSummary &message = at->second;
            if ((query.before && message.messageId >= *query.before)
                || (query.since && message.messageId < *query.since))
                continue;
            const bool matches = query.statuses.empty()
                || std::any_of(message.connectors.begin(), message.connectors.end(),
                               [&](const ConnectorSummary &connector) {
                                   return std::count(query.statuses.begin(), query.statuses.end(),
                                                     connector.status)
                                       > 0;
                               });
            const bool hasText = query.contents.empty()
                || message.metaData.value(u"MRN"_s).toText().contains(query.contents.front().text);
            const bool isNamed = query.ids.empty()
                || std::count(query.ids.begin(), query.ids.end(), message.messageId) > 0;
            if (!matches || !hasText || !isNamed)
                continue;
            if (int(page.messages.size()) == query.limit) {
                page.more = true;
                break;
            }
            page.messages.push_back(message);
        }
        return page;
    }

    std::map<MessageId, MessageSummary> m_messages;
    std::vector<std::function<void()>> m_waiting;
};

// Answers come through the event loop.
void settle()
{
    for (int i = 0; i < 20; ++i)
        QCoreApplication::processEvents();
}

ChannelConfig channel()
{
    ChannelConfig config;
    config.id = u"c1"_s;
    for (const auto &[id, name] : {std::pair{1, "Archive"}, {2, "Lab"}, {3, "Audit"}}) {
        ConnectorConfig destination;
        destination.metaDataId = id;
        destination.name = QString::fromLatin1(name);
        config.destinations.push_back(destination);
    }
    return config;
}

MessageQuery query()
{
    MessageQuery query;
    query.channelId = u"c1"_s;
    return query;
}

const std::vector<MetaDataColumn> columns{{u"MRN"_s, MetaDataColumnType::String, u"mrn"_s}};

} // namespace

class tst_MessageTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void noteNamesTheDestinationOfEachFact();
    void opensOnTheNewestAndPagesOlder();
    void formatsMessageRow();
    void theNoteFollowsTheSearchedConnector();
    void reasonsAreReadable_data();
    void reasonsAreReadable();
    void theSourceColumnGivesWayToAReason_data();
    void theSourceColumnGivesWayToAReason();
    void theSourceColumnStaysAwayUntilTheNextSearch();
    void newMessagesComeOnTop();
    void lateAndChangedAndRemovedRows();
    void aBurstIsTakenInWhole();
    void countsNewMessagesWhenNotLive();
    void liveKeepsNoMoreRowsThanTheViewCarries();
    void showDuringACountIsNotLost();
    void searchesContentInSlices();
    void searchCanBeStopped();
    void searchFollowsItsRows();
    void staleAnswersAreDropped();
    void reportsFailure();
    void newMatchesDisplaceNoRows();
    void evictsAndReloadsDistantSummaries();
    void selectionAndPositionSurviveNewRows();
    void tableFollowsTheTheme();
    void columnsOfTheChannelChange();
    void completesWords();
    void aMessageThatLeavesTheFilterIsNotReplaced();
    void copies();
    void timesForPeople();
};

void tst_MessageTable::opensOnTheNewestAndPagesOlder()
{
    Rows rows;
    for (int id = 1; id <= 450; ++id)
        rows.add(id);
    MessageTableModel model(rows.loader(), columns);
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setQuery(query());
    settle();
    QCOMPARE(model.rowCount(), 200);
    QCOMPARE(model.idAt(0), MessageId(450));
    QVERIFY(model.canFetchMore({}));
    model.fetchMore({});
    settle();
    QCOMPARE(model.rowCount(), 400);
    QCOMPARE(rows.queries.back().before, std::optional<MessageId>(251));
    model.fetchMore({});
    settle();
    QCOMPARE(model.rowCount(), 450);
    QCOMPARE(model.idAt(449), MessageId(1));
    QVERIFY(!model.canFetchMore({}));
}

void tst_MessageTable::formatsMessageRow()
{
    Rows rows;
    rows.add(12040, MessageStatus::Error);
    MessageTableModel model(rows.loader(), columns);
    model.setQuery(query());
    settle();
    const auto text = [&](MessageTableModel::Column column, const QModelIndex &parent = {},
                          int row = 0) {
        return model.index(row, model.columnOf(column), parent).data().toString();
    };
    using Column = MessageTableModel::Column;
    QCOMPARE(text(Column::Id), u"12040"_s);
    QCOMPARE(model.index(0, 0).data(Qt::EditRole).toLongLong(), 12040);
    QCOMPARE(text(Column::MetaData), u"M12040"_s);
    QCOMPARE(model.headerData(model.columnOf(Column::MetaData), Qt::Horizontal).toString(),
             u"MRN"_s);
    QCOMPARE(text(Column::Source), u"Transformed"_s);
    QCOMPARE(text(Column::Destinations), u"Error, Sent | Filtered"_s);
    QCOMPARE(text(Column::Time), u"18\u202fms"_s);
    QCOMPARE(text(Column::Note), u"Archive: disk full"_s);
    QVERIFY(model.index(0, 0).data(MessageTableModel::IsErrorRole).toBool());
    const QModelIndex parent = model.index(0, 0);
    QCOMPARE(model.rowCount(parent), 4);
    QCOMPARE(text(Column::Destinations, parent, 2), u"Lab: Sent"_s);
    QCOMPARE(model.index(2, 0, parent).data(MessageTableModel::MetaDataIdRole).toInt(), 2);
    QCOMPARE(model.index(2, 0, parent).parent(), parent);
}

void tst_MessageTable::theNoteFollowsTheSearchedConnector()
{
    Rows rows;
    rows.add(1, MessageStatus::Error);
    rows.fail(1, 2, SendResult::Refused, u"no ward"_s);
    MessageTableModel model(rows.loader(), columns);
    const auto noteFor = [&model](const std::vector<MetaDataId> &connectors) {
        MessageQuery searched = query();
        searched.connectors = connectors;
        model.setQuery(searched);
        settle();
        return model.index(0, model.columnOf(MessageTableModel::Column::Note)).data().toString();
    };
    QCOMPARE(noteFor({2}), u"Lab refused: no ward"_s);
    QCOMPARE(noteFor({}), u"Archive: disk full"_s);
}

void tst_MessageTable::reasonsAreReadable_data()
{
    QTest::addColumn<QString>("error"); // As its connector stores it, with %1 for the reason.
    const auto row = [](const char *name, const char *origin, const char *text) {
        QTest::newRow(name) << u"%1 error\nERROR MESSAGE: %2"_s.arg(QLatin1String(origin),
                                                                    QLatin1String(text));
    };
    QTest::newRow("MLLP") << u"NACK sent from receiver. (Error)\n%1\n\nMSA|AE"_s;
    row("HTTP", "HTTP Sender",
        "Received error response from HTTP server: HTTP/1.1 400 Bad Request\n{\"error\": \"%1\"}");
    row("FHIR", "HTTP Sender",
        "Received error response from HTTP server: HTTP/1.1 422 Unprocessable Entity: %1\n{}");
    row("SOAP", "Web Service Sender", "Error invoking web service: %1");
    row("SMTP", "SMTP Sender",
        "Error sending email message: RCPT failed: 550 (the server replied: 550 %1)");
    row("SQL", "Database Writer", "Error writing to database: %1");
    QTest::newRow("AS4") << u"EBMS:0004 Other: %1"_s;
    row("connection", "TCP Sender", "Error connecting to lab.hospital.test:6661: %1");
    row("script", "Transformer", "Error: %1");
}

void tst_MessageTable::reasonsAreReadable()
{
    QFETCH(QString, error);
    const QString words = u"Patient 400294 is not known on ward North 3, nor on any other ward"_s;
    const QString summary = errorSummary(error.arg(words));
    // A status code belongs to the reason.
    const QString start = errorReason(summary).left(40);
    QVERIFY2(start.contains(words.left(30)), qPrintable(start));
    const auto isReadable = [&start](const QTreeView *view, const QModelIndex &cell) {
        const int room = view->columnWidth(cell.column()) - scaled(16, view);
        return view->fontMetrics()
            .elidedText(cell.data().toString(), Qt::ElideRight, room)
            .contains(start);
    };

    Rows rows;
    rows.add(1);
    if (error.startsWith(u"EBMS"))
        rows.failTransfer(1, summary);
    else
        rows.fail(1, 1, SendResult::Refused, summary);
    std::vector<MetaDataColumn> three = columns;
    for (const QString &name : {u"SOURCE"_s, u"TYPE"_s})
        three.push_back({name, MetaDataColumnType::String, name});
    MessageTableModel model(rows.loader(), three);
    MessageTableView view;
    view.setModel(&model);
    view.resetColumns();
    view.resize(1000, 200); // What the rail and the outline leave of 1280 pixels.
    view.show();
    QVERIFY(QTest::qWaitForWindowExposed(&view));
    model.setQuery(query());
    settle();
    QVERIFY(isReadable(&view, model.index(0, model.columnOf(MessageTableModel::Column::Note))));
    QCOMPARE(view.horizontalScrollBar()->maximum(), 0);
}

void tst_MessageTable::theSourceColumnGivesWayToAReason_data()
{
    using enum Continuation::Kind;
    QTest::addColumn<Continuation::Kind>("kind");
    QTest::addColumn<MessageOutcome>("outcome");
    QTest::addColumn<QString>("reason");
    QTest::newRow("stored") << Document << MessageOutcome::Waiting << u"outbound store"_s;
    QTest::newRow("discarded") << Document << MessageOutcome::Filtered << u"subscriber"_s;
    QTest::newRow("transfer") << Transfer << MessageOutcome::Waiting << u"not finished"_s;
}

void tst_MessageTable::theSourceColumnGivesWayToAReason()
{
    QFETCH(Continuation::Kind, kind);
    QFETCH(MessageOutcome, outcome);
    QFETCH(QString, reason);
    using Column = MessageTableModel::Column;
    Rows rows;
    rows.add(1);
    rows.connector(1, 2).status = MessageStatus::Filtered;
    rows.continueAs(1, kind, outcome);
    MessageTableModel model(rows.loader(), {{u"SOURCE"_s, MetaDataColumnType::String, u"s"_s}});
    MessageTableView view;
    view.setModel(&model);
    view.resetColumns();
    view.show();
    QVERIFY(QTest::qWaitForWindowExposed(&view));
    model.setQuery(query());
    settle();

    const QModelIndex note = model.index(0, model.columnOf(Column::Note));
    const int source = model.columnOf(Column::MetaData);
    for (int width = 1000; width > 500; width -= 5) {
        view.resize(width, 200);
        settle();
        if (view.isColumnHidden(source))
            break;
        const QString shown = view.fontMetrics().elidedText(note.data().toString(), Qt::ElideRight,
                                                            view.columnWidth(note.column())
                                                                - scaled(16, &view));
        QVERIFY2(shown.contains(reason), qPrintable(shown));
    }
    QVERIFY(view.width() < 1000 && view.isColumnHidden(source));

    view.resize(view.width() - view.columnWidth(note.column()) + scaled(200, &view), 200);
    settle();
    QVERIFY(!view.isColumnHidden(model.columnOf(Column::Destinations)));
}

void tst_MessageTable::theSourceColumnStaysAwayUntilTheNextSearch()
{
    using Column = MessageTableModel::Column;
    Rows rows;
    rows.add(1);
    rows.connector(1, 2).sendDate += 14 * 60'000;
    rows.connector(1, 2).connectorName = u"the laboratory of the main hospital"_s;
    MessageTableModel model(rows.loader(), {{u"SOURCE"_s, MetaDataColumnType::String, u"s"_s}});
    MessageTableView view;
    view.setModel(&model);
    view.resetColumns();
    view.resize(1000, 200);
    view.show();
    QVERIFY(QTest::qWaitForWindowExposed(&view));
    model.setQuery(query());
    settle();

    const int note = model.columnOf(Column::Note);
    const int source = model.columnOf(Column::MetaData);
    view.resize(view.width() - view.columnWidth(note) + scaled(200, &view), 200);
    settle();
    QVERIFY(view.fontMetrics().horizontalAdvance(model.index(0, note).data().toString())
            > view.columnWidth(note));
    QVERIFY(!view.isColumnHidden(source)); // The note of a delivered message is no reason.

    rows.add(2, MessageStatus::Queued);
    rows.connector(2, 1).sendAttempts = 12;
    model.refresh();
    settle();
    QVERIFY(view.isColumnHidden(source));

    rows.add(2);
    model.refresh();
    settle();
    QVERIFY(view.isColumnHidden(source));

    model.setQuery(query());
    settle();
    QVERIFY(!view.isColumnHidden(source));
}

void tst_MessageTable::newMessagesComeOnTop()
{
    Rows rows;
    for (int id = 1; id <= 3; ++id)
        rows.add(id);
    MessageTableModel model(rows.loader(), columns);
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setQuery(query());
    settle();
    const QPersistentModelIndex second = model.indexOf(2);
    rows.add(4);
    rows.add(5);
    model.refresh();
    settle();
    QCOMPARE(model.rowCount(), 5);
    QCOMPARE(model.idAt(0), MessageId(5));
    QCOMPARE(second.row(), 3);
    QCOMPARE(second.data(MessageTableModel::MessageIdRole).toLongLong(), 2);
}

void tst_MessageTable::lateAndChangedAndRemovedRows()
{
    Rows rows;
    for (int id : {1, 2, 4, 5})
        rows.add(id, MessageStatus::Queued);
    MessageTableModel model(rows.loader(), columns);
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setQuery(query());
    settle();
    rows.add(3); // committed after 4 and 5
    rows.add(4, MessageStatus::Sent);
    rows.remove(1);
    model.refresh();
    settle();
    QCOMPARE(model.rowCount(), 4);
    QCOMPARE(model.idAt(2), MessageId(3));
    QCOMPARE(model.summary(model.indexOf(4))->connectors[1].status, MessageStatus::Sent);
    QVERIFY(!model.indexOf(1).isValid());
}

void tst_MessageTable::aBurstIsTakenInWhole()
{
    Rows rows;
    for (int id = 1; id <= 10; ++id)
        rows.add(id);
    MessageTableModel model(rows.loader(), columns);
    model.setQuery(query());
    settle();
    for (int id = 11; id <= 700; ++id)
        rows.add(id);
    model.refresh();
    settle();
    QCOMPARE(model.rowCount(), 700);
    for (int row = 0; row < 700; ++row)
        QCOMPARE(model.idAt(row), MessageId(700 - row));
    // More than is worth taking in: starts over at the newest.
    for (int id = 701; id <= 5000; ++id)
        rows.add(id);
    model.refresh();
    settle();
    QCOMPARE(model.idAt(0), MessageId(5000));
    QCOMPARE(model.rowCount(), 200);
    QVERIFY(model.canFetchMore({}));
}

void tst_MessageTable::countsNewMessagesWhenNotLive()
{
    Rows rows;
    rows.add(1);
    MessageTableModel model(rows.loader(), columns);
    model.setQuery(query());
    settle();
    model.setLive(MessageTableModel::Live::Off);
    settle();
    QSignalSpy changed(&model, &MessageTableModel::waitingCountChanged);
    for (int id = 2; id <= 13; ++id)
        rows.add(id);
    model.refresh();
    settle();
    QCOMPARE(model.rowCount(), 1);
    QCOMPARE(model.waitingCount(), 12);
    QCOMPARE(changed.count(), 1);
    model.showWaiting(); // once, without going live
    settle();
    QCOMPARE(model.waitingCount(), 0);
    QCOMPARE(model.rowCount(), 13);
    rows.add(14);
    model.refresh();
    settle();
    QCOMPARE(model.waitingCount(), 1);
    model.setLive(MessageTableModel::Live::On);
    settle();
    QCOMPARE(model.waitingCount(), 0);
    QCOMPARE(model.rowCount(), 14);
}

void tst_MessageTable::liveKeepsNoMoreRowsThanTheViewCarries()
{
    Rows rows;
    MessageTableModel model(rows.loader(), columns);
    model.setQuery(query());
    settle();
    int newest = 0;
    const auto receive = [&](int count, int lastWanted) {
        for (int i = 0; i < count; ++i)
            rows.add(++newest);
        model.refresh(0, lastWanted);
        settle();
    };
    for (int i = 0; i < 10; ++i)
        receive(1500, 20);
    QVERIFY2(model.rowCount() < 3000, qPrintable(QString::number(model.rowCount())));
    QCOMPARE(model.idAt(0), MessageId(newest));
    const int kept = model.rowCount();
    QVERIFY(model.canFetchMore({}));
    model.fetchMore({});
    settle();
    QVERIFY(model.rowCount() > kept);
    for (int row = 0; row < model.rowCount(); ++row)
        QCOMPARE(model.idAt(row), MessageId(newest - row));

    // While the user is scrolled far down, no rows are evicted and new ones are held back.
    while (model.rowCount() < 3000)
        receive(1000, 600);
    const int rowsThen = model.rowCount();
    const MessageId top = model.idAt(0);
    receive(30, 600);
    QCOMPARE(model.rowCount(), rowsThen);
    QCOMPARE(model.idAt(0), top);
    QCOMPARE(model.waitingCount(), 30);
    model.refresh(0, 10); // back at the top
    settle();
    QCOMPARE(model.waitingCount(), 0);
    QCOMPARE(model.idAt(0), MessageId(newest));
    QVERIFY(model.rowCount() < 3000);
}

void tst_MessageTable::showDuringACountIsNotLost()
{
    Rows rows;
    rows.add(1);
    MessageTableModel model(rows.loader(), columns);
    model.setQuery(query());
    settle();
    model.setLive(MessageTableModel::Live::Off);
    settle();
    rows.add(2);
    model.refresh();
    settle();
    QCOMPARE(model.waitingCount(), 1);
    QSignalSpy changed(&model, &MessageTableModel::waitingCountChanged);
    rows.answers = Rows::Answers::WhenTold;
    rows.add(3);
    model.refresh(); // a count is under way …
    model.showWaiting(); // … when one asks to see them
    QCOMPARE(changed.count(), 1);
    rows.answers = Rows::Answers::AtOnce;
    rows.deliver();
    settle();
    QCOMPARE(model.rowCount(), 3);
    QCOMPARE(model.waitingCount(), 0);
    QCOMPARE(changed.count(), 1); // The outdated count is no longer reported.
    rows.add(4);
    model.refresh(); // it is still not live
    settle();
    QCOMPARE(model.rowCount(), 3);
    QCOMPARE(model.waitingCount(), 1);
}

void tst_MessageTable::searchesContentInSlices()
{
    Rows rows;
    for (int id = 1; id <= 9000; ++id)
        rows.add(id);
    MessageTableModel model(rows.loader(), columns);
    QSignalSpy progress(&model, &MessageTableModel::searchProgressed);
    MessageQuery search = query();
    search.contents = {{u"M77"_s}}; // M77, M770…, M7700…: 1 + 10 + 100
    model.setQuery(search);
    QVERIFY(waitForIdle());
    QVERIFY(!model.isLoading());
    QCOMPARE(model.rowCount(), 111);
    QCOMPARE(model.idAt(0), MessageId(7799));
    QCOMPARE(model.idAt(110), MessageId(77));
    QVERIFY(!model.canFetchMore({}));
    QCOMPARE(model.searchedPercent(), 100);
    QVERIFY(progress.count() >= 2);
    for (const MessageQuery &asked : rows.queries)
        QVERIFY(asked.contents.empty()
                || (asked.since && asked.before)); // never the whole channel at once
    // More hits than a page: the rest waits for the view.
    search.contents = {{u"M8"_s}};
    model.setQuery(search);
    QVERIFY(waitForIdle());
    QVERIFY(!model.isLoading());
    const int first = model.rowCount();
    QVERIFY(first >= 200 && first < 1111);
    while (model.canFetchMore({})) {
        model.fetchMore({});
        QVERIFY(waitForIdle());
        QVERIFY(!model.isLoading());
    }
    QCOMPARE(model.rowCount(), 1111);
    // Nothing there at all.
    search.contents = {{u"nowhere"_s}};
    model.setQuery(search);
    QVERIFY(waitForIdle());
    QVERIFY(!model.isLoading());
    QCOMPARE(model.rowCount(), 0);
}

void tst_MessageTable::searchCanBeStopped()
{
    Rows rows;
    for (int id = 1; id <= 9000; ++id)
        rows.add(id);
    rows.answers = Rows::Answers::WhenTold;
    MessageTableModel model(rows.loader(), columns);
    MessageQuery search = query();
    search.contents = {{u"M88"_s}};
    model.setQuery(search);
    rows.deliver(); // the newest id
    settle();
    rows.deliver(); // the first slice
    settle();
    QVERIFY(model.isLoading());
    const int found = model.rowCount();
    QVERIFY(found > 0);
    model.cancel();
    rows.deliver();
    settle();
    QVERIFY(!model.isLoading());
    QCOMPARE(model.rowCount(), found); // what was found stays
    QVERIFY(model.searchedPercent() < 100);
    QVERIFY(!model.canFetchMore({}));
}

void tst_MessageTable::searchFollowsItsRows()
{
    Rows rows;
    for (int id = 1; id <= 5; ++id)
        rows.add(id, MessageStatus::Queued);
    MessageTableModel model(rows.loader(), columns);
    MessageQuery search = query();
    search.contents = {{u"M"_s}};
    model.setQuery(search);
    QVERIFY(waitForIdle());
    QVERIFY(!model.isLoading());
    QCOMPARE(model.rowCount(), 5);
    rows.queries.clear();
    rows.add(3, MessageStatus::Error);
    rows.add(6, MessageStatus::Sent);
    model.refresh();
    QVERIFY(waitForIdle());
    QCOMPARE(model.rowCount(), 6);
    settle();
    const auto statusOf = [&model](MessageId id) {
        return model.summary(model.indexOf(id))->connectors[1].status;
    };
    QCOMPARE(statusOf(3), MessageStatus::Error);
    // Its own rows by their ids, and what is new: not the channel once more.
    for (const MessageQuery &asked : rows.queries)
        QVERIFY(!asked.ids.empty() || (asked.since && *asked.since > 5));
}

void tst_MessageTable::staleAnswersAreDropped()
{
    Rows rows;
    rows.add(1, MessageStatus::Error);
    rows.add(2);
    rows.answers = Rows::Answers::WhenTold;
    MessageTableModel model(rows.loader(), columns);
    model.setQuery(query());
    settle();
    QVERIFY(model.isLoading());
    MessageQuery errors = query();
    errors.statuses = {MessageStatus::Error};
    model.setQuery(errors);
    settle();
    rows.deliver(); // both: the first answer is for a query that is gone
    settle();
    QVERIFY(!model.isLoading());
    QCOMPARE(model.rowCount(), 1);
    QCOMPARE(model.idAt(0), MessageId(1));
    model.setQuery(query());
    settle();
    model.cancel();
    settle();
    rows.deliver();
    settle();
    QCOMPARE(model.rowCount(), 0);
}

void tst_MessageTable::reportsFailure()
{
    Rows rows;
    rows.failure = u"disk is gone"_s;
    MessageTableModel model(rows.loader(), columns);
    QSignalSpy failed(&model, &MessageTableModel::loadFailed);
    model.setQuery(query());
    settle();
    QCOMPARE(failed.count(), 1);
    QCOMPARE(failed[0][0].toString(), u"disk is gone"_s);
    QVERIFY(!model.isLoading());
}

void tst_MessageTable::newMatchesDisplaceNoRows()
{
    Rows rows;
    for (int id = 2; id <= 2000; id += 2)
        rows.add(id);
    MessageTableModel model(rows.loader(), columns);
    model.setQuery(query());
    settle();
    while (model.canFetchMore({})) {
        model.fetchMore({});
        settle();
    }

    rows.add(1001);
    model.refresh(500, 500);
    settle();
    QCOMPARE(model.rowCount(), 1001);
}

void tst_MessageTable::evictsAndReloadsDistantSummaries()
{
    Rows rows;
    for (int id = 1; id <= 12000; ++id)
        rows.add(id);
    MessageTableModel model(rows.loader(), columns);
    model.setQuery(query());
    settle();
    while (model.canFetchMore({})) {
        model.fetchMore({});
        settle();
    }
    QCOMPARE(model.rowCount(), 12000);
    rows.answers = Rows::Answers::WhenTold;
    const size_t asked = rows.queries.size();
    const QModelIndex middle = model.index(5000, model.columnOf(MessageTableModel::Column::Source));
    QCOMPARE(middle.data().toString(), QString()); // dropped, and asked for by looking at it
    QCOMPARE(model.index(5000, 0).data().toString(), u"7000"_s);
    QCOMPARE(rows.queries.size(), asked + 1);
    rows.deliver();
    settle();
    QCOMPARE(middle.data().toString(), u"Transformed"_s);
    QCOMPARE(model.rowCount(), 12000);
}

void tst_MessageTable::tableFollowsTheTheme()
{
    Rows rows;
    rows.add(1);
    MessageTableModel model(rows.loader(), columns);
    QWidget window;
    MessageTableView view(&window);
    view.setModel(&model);
    window.show();
    QVERIFY(QTest::qWaitForWindowExposed(&window));
    const QPalette before = QApplication::palette();
    for (const Tokens *tokens : {&Tokens::light(), &Tokens::dark(), &Tokens::light()}) {
        QApplication::setPalette(tokens->palette());
        for (const QPalette::ColorRole role : {QPalette::Base, QPalette::Text}) {
            QVERIFY(waitForIdle());
            QCOMPARE(view.palette().color(role), tokens->palette().color(role));
        }
        QVERIFY(waitForIdle());
        QCOMPARE(view.palette().color(QPalette::Inactive, QPalette::Highlight),
                 tokens->palette().color(QPalette::Active, QPalette::Highlight));
    }
    QApplication::setPalette(before);
}

void tst_MessageTable::selectionAndPositionSurviveNewRows()
{
    Rows rows;
    for (int id = 1; id <= 150; ++id)
        rows.add(id);
    MessageTableModel model(rows.loader(), columns);
    MessageTableView view;
    view.setModel(&model);
    model.setQuery(query());
    settle();
    view.resize(900, 300);
    view.show();
    QVERIFY(QTest::qWaitForWindowExposed(&view));
    QSignalSpy chosen(&view, &MessageTableView::currentMessageChanged);
    view.verticalScrollBar()->setValue(40);
    const int top = view.firstVisibleRow();
    const MessageId topId = model.idAt(top);
    const QModelIndex row = model.index(top + 2, 0);
    QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, view.visualRect(row).center());
    QCOMPARE(view.currentMessage(), MessageId(model.idAt(top + 2)));
    QCOMPARE(chosen.count(), 1);
    for (int id = 151; id <= 160; ++id)
        rows.add(id);
    model.refresh(view.firstVisibleRow());
    settle();
    QCOMPARE(model.rowCount(), 160);
    QCOMPARE(model.idAt(view.firstVisibleRow()), topId);
    QCOMPARE(view.currentMessage(), topId - 2);
    QCOMPARE(chosen.count(), 1);
    QTest::keyClick(&view, Qt::Key_Down);
    QCOMPARE(view.currentMessage(), topId - 3);
    QCOMPARE(chosen.count(), 2);
}

void tst_MessageTable::columnsOfTheChannelChange()
{
    Rows rows;
    rows.add(1);
    MessageTableModel model(rows.loader(), {});
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    MessageTableView view;
    view.setModel(&model);
    model.setQuery(query());
    settle();
    const int before = model.columnCount();
    model.setMetaDataColumns(columns);
    model.setQuery(query());
    settle();
    QCOMPARE(model.columnCount(), before + 1);
    QCOMPARE(model.index(0, 2).data().toString(), u"M1"_s);
    view.resize(1200, 200);
    view.show();
    QVERIFY(QTest::qWaitForWindowExposed(&view));
    QVERIFY(!view.grab().isNull());
}

void tst_MessageTable::completesWords()
{
    FilterLine line;
    line.setChannel(channel());
    line.resize(600, 30);
    line.show();
    QApplication::setActiveWindow(&line);
    QVERIFY(QTest::qWaitForWindowActive(&line));
    QSignalSpy run(&line, &FilterLine::run);
    const auto takeFirst = [] {
        QWidget *popup = QApplication::activePopupWidget();
        if (!popup)
            return false;
        QTest::keyClick(popup, Qt::Key_Down);
        QTest::keyClick(popup, Qt::Key_Return);
        return true;
    };
    QTest::keyClicks(&line, u"st"_s);
    QVERIFY(takeFirst());
    QCOMPARE(line.text(), u"status:"_s);
    QTest::keyClicks(&line, u"er"_s);
    QVERIFY(takeFirst());
    QCOMPARE(line.search(), u"status:error"_s);
    QTest::keyClicks(&line, u"connector:l"_s);
    QVERIFY(takeFirst());
    QCOMPARE(line.search(), u"status:error connector:Lab"_s);
    QCOMPARE(run.count(), 2); // Once for each value.
    QCOMPARE(line.filter().conditions.connectors, std::vector<MetaDataId>{2});
    QTest::keyClick(&line, Qt::Key_Escape);
    QCOMPARE(run.count(), 3); // emptied: all messages again
}

void tst_MessageTable::aMessageThatLeavesTheFilterIsNotReplaced()
{
    Rows rows;
    for (int id = 1; id <= 5; ++id)
        rows.add(id, MessageStatus::Queued);
    MessageTableModel model(rows.loader(), columns);
    MessageTableView view;
    view.setModel(&model);
    MessageQuery queued = query();
    queued.statuses = {MessageStatus::Queued};
    model.setQuery(queued);
    settle();
    QSignalSpy chosen(&view, &MessageTableView::currentMessageChanged);
    view.setCurrentIndex(model.indexOf(3));
    QCOMPARE(chosen.count(), 1);
    rows.add(3, MessageStatus::Sent);
    model.refresh();
    settle();
    QCOMPARE(model.rowCount(), 4);
    QCOMPARE(chosen.count(), 1);
    QVERIFY(!view.currentIndex().isValid());
}

void tst_MessageTable::copies()
{
    Rows rows;
    rows.add(12040);
    MessageTableModel model(rows.loader(), columns);
    MessageTableView view;
    view.setModel(&model);
    model.setQuery(query());
    settle();
    view.resize(1400, 300);
    view.show();
    QVERIFY(QTest::qWaitForWindowExposed(&view));
    view.setCurrentIndex(model.index(0, 0));
    QTest::keyClick(&view, Qt::Key_C, Qt::ControlModifier);
    const QStringList lines = QApplication::clipboard()->text().split(u'\n');
    QVERIFY(lines.first().startsWith(u"ID\tReceived\t"));
    const QStringList cells = lines.last().split(u'\t');
    QVERIFY(QDateTime::fromString(cells[1], u"yyyy-MM-dd HH:mm:ss"_s).isValid());
    QCOMPARE(cells.size(), model.columnCount());
    QCOMPARE(cells[0], u"12040"_s);
    QCOMPARE(cells[2], u"M12040"_s);
    QCOMPARE(cells[4], u"Sent, Sent | Filtered"_s);
    // A click on a chip chooses its connector: the second of the first chain.
    QSignalSpy chosen(&view, &MessageTableView::connectorChosen);
    const QRect cell = view.visualRect(
        model.index(0, model.columnOf(MessageTableModel::Column::Destinations)));
    for (int x = cell.left(); x < cell.right(); x += 2)
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, QPoint(x, cell.center().y()));
    QList<int> connectors;
    for (const auto &call : chosen) {
        if (connectors.isEmpty() || connectors.back() != call[1].toInt())
            connectors += call[1].toInt();
    }
    QCOMPARE(connectors, (QList<int>{1, 2, 3}));

    // A destination that did not get the message keeps its place.
    const auto placeOf = [&](MetaDataId connector) {
        for (int x = cell.left(); x < cell.left() + 200; ++x) {
            chosen.clear();
            QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, QPoint(x, cell.center().y()));
            if (!chosen.isEmpty() && chosen.last()[1].toInt() == connector)
                return x;
        }
        return -1;
    };
    const int ofArchive = placeOf(1);
    const int ofLab = placeOf(2);
    ChannelConfig channel;
    for (const MetaDataId id : {9, 1, 2, 3})
        channel.destinations.emplace_back().metaDataId = id;
    view.setChannel(channel);
    QVERIFY(ofLab > ofArchive);
    QCOMPARE(placeOf(1), ofLab);
}

void tst_MessageTable::timesForPeople()
{
    QCOMPARE(utcTime(0), QString());
    QCOMPARE(utcTime(1), u"1970-01-01 00:00:00.001 UTC"_s);
}

void tst_MessageTable::noteNamesTheDestinationOfEachFact()
{
    Rows rows;
    for (const MessageId id : {1, 2}) {
        rows.add(id);
        rows.fail(id, 1, SendResult::Refused, u"no ward"_s);
        rows.connector(id, 1).resolvedBy = resolvedByUser;
    }
    rows.connector(1, 2).sendDate += 14 * 60'000;
    rows.fail(2, 2, SendResult::Refused, u"no bed"_s);

    MessageTableModel model(rows.loader(), columns);
    model.setQuery(query());
    settle();
    const int note = model.columnOf(MessageTableModel::Column::Note);
    QCOMPARE(model.index(1, note).data().toString(),
             u"Resolved by a user · Archive refused: no ward · Sent to Lab 14 min later"_s);
    QCOMPARE(model.index(0, note).data().toString(),
             u"D1 Archive: Resolved by a user · Lab refused: no bed"_s);
}

MILLRACE_GUI_TEST(tst_MessageTable)

} // namespace tst_message_table

#include "tst_message_table.moc"
