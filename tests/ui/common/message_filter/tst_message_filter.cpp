// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the message filter's grammar, error messages and labels.
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/filter_time.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/matching/search_migration.h"
#include "engine/model/matching/search_text.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "ui/common/message_filter/saved_searches.h"

#include <QScopeGuard>
#include <QSettings>
#include <QTest>

namespace tst_message_filter {

using namespace millrace;
using namespace millrace::ui;

namespace {

const QDateTime now(QDate(2026, 11, 30), QTime(16, 20, 5, 250));

ChannelConfig channel()
{
    ChannelConfig config;
    config.id = u"c1"_s;
    config.source.transformer.inbound.name = u"EDI/X12"_s;
    for (const auto &[id, name] : {std::pair{1, "Archive"}, {2, "D2 Lab"}, {3, "Audit, old"}}) {
        ConnectorConfig destination;
        destination.metaDataId = id;
        destination.name = QString::fromLatin1(name);
        config.destinations.push_back(destination);
    }
    config.metaDataColumns = {{u"MRN"_s, MetaDataColumnType::String, {}},
                              {u"WEIGHT"_s, MetaDataColumnType::Number, {}},
                              {u"URGENT"_s, MetaDataColumnType::Boolean, {}},
                              {u"ADMITTED"_s, MetaDataColumnType::Timestamp, {}},
                              {u"ACCESSION NO"_s, MetaDataColumnType::String, {}},
                              {u"RAW"_s, MetaDataColumnType::String, {}}};
    return config;
}

QString timeText(const std::optional<Timestamp> &time)
{
    return time ? QDateTime::fromMSecsSinceEpoch(*time).toString(u"MM-dd hh:mm:ss.zzz"_s)
                : QString();
}

QString rangeText(const NumberRange &range)
{
    return (range.from ? QString::number(*range.from) : QString()) + QLatin1String("..")
        + (range.to ? QString::number(*range.to) : QString());
}

QString valueText(const Value &value)
{
    if (const DateValue *date = value.get<DateValue>())
        return timeText(date->time);
    return value.toText();
}

// A query as text, so that a row of a table can say it.
QString described(const MessageQuery &q)
{
    QStringList parts;
    const auto letters = [](const std::vector<MessageStatus> &statuses) {
        QString text;
        for (const MessageStatus status : statuses)
            text += QLatin1Char(char(status));
        return text;
    };
    if (!q.statuses.empty())
        parts += QLatin1String("status ") + letters(q.statuses);
    if (!q.withoutStatuses.empty())
        parts += QLatin1String("without ") + letters(q.withoutStatuses);
    for (const MetaDataId connector : q.connectors)
        parts += u"at %1"_s.arg(connector);
    if (q.since || q.before)
        parts += u"id %1..%2"_s.arg(q.since.value_or(0)).arg(q.before.value_or(0));
    if (q.receivedFrom)
        parts += QLatin1String("from ") + timeText(q.receivedFrom);
    if (q.receivedBefore)
        parts += QLatin1String("before ") + timeText(q.receivedBefore);
    for (const auto &[name, range] : {std::pair{"original", q.originalId},
                                      {"import", q.importId},
                                      {"attempts", q.attempts},
                                      {"revision", q.revision}}) {
        if (!range.isEmpty())
            parts += QLatin1String(name) + QLatin1Char(' ') + rangeText(range);
    }
    for (const auto &[name, answer] : {std::pair{"error", q.hasError},
                                       {"waiting", q.hasWaiting},
                                       {"warning", q.hasWarning},
                                       {"attachment", q.hasAttachment},
                                       {"processed", q.isProcessed}}) {
        if (answer)
            parts += (*answer ? QString() : u"no "_s) + QLatin1String(name);
    }
    for (const ContentCondition &content : q.contents) {
        QString types;
        for (const ContentType type : content.types)
            types += QString::number(int(type)) + QLatin1Char(' ');
        parts += (content.wanted == Wanted::Absent ? u"not "_s : QString())
            + (content.kind == ContentCondition::Kind::Pattern ? u"pattern "_s : u"text "_s)
            + (content.field.isEmpty() ? types : content.field + u' ') + QLatin1Char('\'')
            + content.text + QLatin1Char('\'');
    }
    static const char *const comparisons[] = {
        "=", "<", "<=", ">", ">=", "within", "like", "~", "has value"};
    for (const ColumnCondition &column : q.columns) {
        QString text = (column.wanted == Wanted::Absent ? u"not "_s : QString()) + column.column
            + QLatin1Char(' ') + QLatin1String(comparisons[int(column.comparison)]);
        if (column.comparison != ColumnCondition::Comparison::HasValue)
            text += QLatin1Char(' ') + valueText(column.value);
        if (column.comparison == ColumnCondition::Comparison::Within)
            text += QLatin1String(" to ") + valueText(column.end);
        if (column.letters == Qt::CaseSensitive)
            text += QLatin1String(" exactly");
        parts += text;
    }
    for (const std::vector<MessageQuery> &alternatives : q.alternatives) {
        QStringList each;
        std::ranges::transform(alternatives, std::back_inserter(each), described);
        parts += u"(%1)"_s.arg(each.join(u" | "_s));
    }
    for (const MessageQuery &excluded : q.excluded)
        parts += u"except (%1)"_s.arg(described(excluded));
    return parts.join(QLatin1String("; "));
}

} // namespace

class tst_MessageFilter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void asks_data();
    void asks();
    void reportsErrors_data();
    void reportsErrors();
    void marksTheWrongWord();
    void readsFieldsAsScriptsSpellThem();
    void comparesNumbers();
    void comparesDates();
    void times_data();
    void times();
    void repeatedTimeMeansTheFirst();
    void linesForOthers();
    void termsComeIn_data();
    void termsComeIn();
    void termsAreReadBack();
    void labels_data();
    void labels();
    void conditionsOnOneItemAreMerged();
    void savedSearchesKeepTheirMeaning();
    void savedSearchesAreKept();
    void savedSearchesOfVersion16AreRead();
};

void tst_MessageFilter::asks_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("query");
    const auto row = [](const char *line, const char *query) {
        QTest::newRow(line) << QString::fromUtf8(line) << QString::fromUtf8(query);
    };
    row("", "");
    row("status:E,q", "status EQ");
    row("status:error,sent", "status ES");
    row("status:E status:Q", "status E; (status Q)");
    row("status = E or status is queued", "(status E | status Q)");
    row("not (status:E or id < 5)", "without E; except (id 0..5)");
    row("not (mrn is 1 and smith)", "(not MRN = 1 | not text 'smith')");
    row("not (status:S has:error mrn:1)", "(except (status S; error) | not MRN = 1)");
    row("mrn='a' mrn = 'b'", "MRN = 'a'; MRN = b");
    row("id < 10", "id 0..10");
    row("received > 2026-11-28", "from 11-29 00:00:00.000");
    row("destination is D2 Lab", "at 2");
    row("nothing:12 http://x", "text 'nothing:12'; text 'http://x'");
    row("-status:F", "without F");
    row("status:E connector:\"d2 lab\"", "status E; at 2");
    row("connector:3", "at 3");
    row("connector:source,Archive", "at 0; at 1");
    row("connector:\"Audit, old\"", "at 3");
    row("id:120", "id 120..121");
    row("id:100..200", "id 100..201");
    row("id:100..", "id 100..0");
    row("id:..9", "id 0..10");
    row("id>=100", "id 100..0");
    row("id<100 id>5", "id 6..100");
    row("original:5", "original 5..5");
    row("import:5..", "import 5..");
    row("attempts:0", "attempts 0..0");
    row("revision:7", "revision 7..7");
    row("attempts>2", "attempts 3..");
    row("after:today", "from 11-30 00:00:00.000");
    row("before:yesterday", "before 11-29 00:00:00.000");
    row("on:2026-11-28", "from 11-28 00:00:00.000; before 11-29 00:00:00.000");
    row("after:2h", "from 11-30 14:20:05.250");
    row("after:\"2026-11-30 10:15\" before:10:20",
        "from 11-30 10:15:00.000; before 11-30 10:20:00.000");
    row("has:error", "error");
    row("has:warning", "warning");
    row("has:waiting", "waiting");
    row("-has:attachment", "no attachment");
    row("has:attachment has:error", "error; attachment");
    row("processed:no", "no processed");
    row("-processed:no", "processed");
    row("TESTFAMILY GIVEN", "text 'TESTFAMILY'; text 'GIVEN'");
    row("“Jane Doe” „Doe, John“", "text 'Jane Doe'; text 'Doe, John'");
    row("\"“a” b\"", "text '“a” b'");
    row("Doe, Jane ,", "text 'Doe'; text 'Jane'");
    row("\"Doe,\" 1,5", "text 'Doe,'; text '1,5'");
    row("a status:S b", "status S; text 'a'; text 'b'");
    row("\"PV1|1:  2\" status:S", "status S; text 'PV1|1:  2'");
    row("\"a\" \"b\"", "text 'a'; text 'b'");
    row("-smith", "not text 'smith'");
    row("smith -\"john x\"", "text 'smith'; not text 'john x'");
    row("12:30", "text '12:30'");
    row("salt \"and\" pepper", "text 'salt'; text 'and'; text 'pepper'");
    row("not found Portland OR", "text 'not'; text 'found'; text 'Portland'; text 'OR'");
    row("status:E \"or\" raw:x", "status E; text 'or'; text 1 'x'");
    row("PID|1||12=3", "text 'PID|1||12=3'");
    row("\"say \"\"no\"\"\"", "text 'say \"no\"'");
    row("\"not closed", "text 'not closed'");
    row("text:\"a b\"", "text 'a b'");
    row("raw:x sent:y", "text 1 'x'; text 5 'y'");
    row("response:AE error:refused", "text 6 'AE'; text 12 13 14 19 'refused'");
    row("map:v sourcemap:w", "text 9 10 11 15 'v'; text 15 'w'");
    row("raw~\"OBX\\|5\"", "pattern 1 'OBX\\|5'");
    row("text!~^ZPD", "not pattern '^ZPD'");
    row("-raw~x", "not pattern 1 'x'");
    row("mrn=146,12*", "MRN ~ (?:\\A146\\z)|(?:\\A12)");
    row("mrn=1, 2", "MRN ~ \\A1\\z|\\A2\\z");
    row("-mrn==\"a,b\",c*", "not MRN ~ \\A(?-i:a\\,b)\\z|\\A(?-i:c\\*)\\z");
    row("mrn=\"a,b\"", "MRN = a,b");
    row("CLM01=A1", "text CLM-1 'A1'");
    row("N301=A1 NM110=B SV101.2=C", "text N3-1 'A1'; text NM1-10 'B'; text SV1-1.2 'C'");
    row("PID-5.1=Probanda", "text PID-5.1 'Probanda'");
    row("-OBX[2]-5:\"a b\"", "not text OBX[2]-5 'a b'");
    row("/a/b[2]/@c!~^1", "not pattern /a/b[2]/@c '^1'");
    row("$.name[0].family=a*", "text $.name[0].family 'a*'");
    row("PID-8 is empty", "not pattern PID-8 '[^&^]'");
    row("\"PID-5.1=x\"", "text 'PID-5.1=x'");
    row("mrn=123", "MRN = 123");
    row("MRN:123", "MRN = 123");
    row("mrn==Abc", "MRN = Abc exactly");
    row("mrn!=123", "not MRN = 123");
    row("-mrn=123", "not MRN = 123");
    row("mrn=12*", "MRN like 12*");
    row("mrn==12*", "MRN = 12* exactly");
    row("mrn~^1", "MRN ~ ^1");
    row("mrn!~^1", "not MRN ~ ^1");
    row("mrn is empty", "not MRN has value");
    row("mrn exists", "MRN has value");
    row("mrn>5", "MRN > 5");
    row("weight>=70.5", "WEIGHT >= 70.5");
    row("weight!=\"\"", "WEIGHT has value");
    row("urgent=yes", "URGENT = true");
    row("urgent!=true", "not URGENT = true");
    row("admitted=today", "ADMITTED within 11-30 00:00:00.000 to 12-01 00:00:00.000");
    row("admitted>yesterday", "ADMITTED >= 11-30 00:00:00.000");
    row("admitted<=yesterday", "ADMITTED < 11-30 00:00:00.000");
    row("admitted<2026-11-30", "ADMITTED < 11-30 00:00:00.000");
    row("accession_no=7", "ACCESSION NO = 7");
    row("raw=x raw:y", "text 1 'y'; RAW = x");
}

void tst_MessageFilter::asks()
{
    QFETCH(QString, line);
    const MessageFilter filter = parseMessageFilter(line, channel(), now);
    QCOMPARE(filter.problem(), QString());
    QTEST(described(filter.query(u"c1"_s)), "query");
    QCOMPARE(filter.query(u"c1"_s).channelId, u"c1"_s);
    QCOMPARE(filter.isEmpty(), line.isEmpty());
    const QString label = searchLabel(splitSearch(line, channel()));
    QTEST(described(parseMessageFilter(label, channel(), now).conditions), "query");
    QCOMPARE(searchLabel(splitSearch(label, channel())), label);
    int end = 0;
    for (const FilterWord &word : filter.words) {
        QVERIFY(word.start >= end && word.length > 0);
        end = word.start + word.length;
    }
    QVERIFY(end <= line.size());
}

void tst_MessageFilter::reportsErrors_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("problem"); // a piece of it
    const auto row = [](const char *line, const char *problem) {
        QTest::newRow(line) << QString::fromUtf8(line) << QString::fromUtf8(problem);
    };
    row("status:X", "“X” is not a status: R received");
    row("status:", "status needs a value");
    row("status>E", "Compare status with “is”");
    row("status is failed", "outcome is failed");
    row("id:abc", "id: expects a number or a range");
    row("id:..", "id: expects a number");
    row("id:0", "id: expects a number");
    row("id:5,x", "id: expects a number");
    row("id:9..1", "ends before it begins");
    row("connector:X", "“X” is not a connector of this channel: Source, Archive, D2 Lab");
    row("connector:Archive,X", "“X” is not a connector");
    row("connector:", "connector needs a value");
    row("-connector:Archive", "cannot be negated");
    row("id:1 or connector:Archive", "where the whole search looks");
    row("after:someday", "after: expects a time: today, yesterday");
    row("has:nothing",
        "has: expects error, failure, waiting, warning, resolved-warning, repair or attachment");
    row("delay>5", "delay expects a duration");
    row("processed:perhaps", "yes or no");
    row("attempts:-1", "expects a number");
    row("raw:", "raw needs a value");
    row("raw~(", "“(” is not a valid regular expression");
    row("mrn~[", "“[” is not a valid regular expression");
    row("text>5", "Write text contains");
    row("weight=heavy", "weight expects a number, not “heavy”");
    row("weight~5", "weight is not a text column");
    row("urgent=7", "urgent expects true or false");
    row("urgent>true", "urgent expects true or false");
    row("admitted=never", "admitted expects a time");
    row("mrn=1, -smith", "Commas list values");
    row("mrn=1, status:E", "Commas list values");
    row("weight=1,2", "with one value");
    row("PID-0=Probanda", "Write a path as in");
    row("msg['PID']=x", "Write a path as in");
    row("PID-7>soon", "take a number");
    row("PID-7>19701340", "or a date such as");
    row("OBX-5>6,5", "take a number such as 6.5");
    row("PID-8=F,", "Commas list values");
    row("icd10=E11", "is no keyword, column or field");
    row("PID-5~(", "not a valid regular expression");
    row("mrn>", "needs a value to compare with");
    row("PID-8=", "write PID-8 is empty");
    row("PID-8 is status:E", "needs a value");
    row("PID-8 is and status:E", "needs a value");
    row("PID-5 is Sm*", "no wildcard");
    row("status:E smith or id:5", "Say with parentheses");
    row("status:E and", "a condition on each side");
    row("(status:E or id:5", "not closed");
    row("status is E)", "closes nothing");
    row("OBX-5 > 6 where OBX-3 is K and OBX-11 is F", "Put parentheses around");
    row("OBX-5 > 6 where status:E", "After “where”");
    row("OBX-5 where OBX-3 is K", "whole condition before");
    row("foo = 1", "is no keyword");
    row("minutes >= 45", "$.minutes");
    row("OBX-5 > 6 where OBX-3 is K or OBX-3 is NA", "Put parentheses around");
    for (const char *foreign : {"PID-8 !== \"F\"", "PID-8 ===F", "PID-8 =~ F", "OBX-5 => 6"})
        row(foreign, "The operators are");
    row("connector:Archive and connector:3", "List the names");
    row("status:E attempts:1,2", "takes one value");
    row("/Patient/id:5", "with = or");
    row("sent after 10:30", "Write sent contains");
    row("foo=1", "columns are mrn, weight, urgent, admitted, accession_no, raw");
}

void tst_MessageFilter::reportsErrors()
{
    QFETCH(QString, line);
    QFETCH(QString, problem);
    const MessageFilter filter = parseMessageFilter(line, channel(), now);
    QVERIFY(!filter.isValid());
    QVERIFY2(filter.problem().contains(problem), qPrintable(filter.problem()));
}

void tst_MessageFilter::readsFieldsAsScriptsSpellThem()
{
    for (const auto &[line, field] :
         {std::pair("PID.3.1=7", "PID-3.1"),
          {"-pid.8=F", "PID-8"},
          {"sent[Archive]:OBX[2].5=7", "OBX[2]-5"},
          {"OBX.5 where OBX.3.1 is ABC.1>6", "OBX-5 where OBX-3.1 is ABC.1"},
          {"PID.3.1", ""},
          {"raw:PID.3", ""}}) {
        const MessageFilter filter = parseMessageFilter(QLatin1String(line), channel(), now);
        QVERIFY2(filter.isValid(), line);
        QCOMPARE(filter.conditions.contents.at(0).field, QLatin1String(field));
    }
    QCOMPARE(parseMessageFilter(u"raw:PID.3"_s, channel(), now).conditions.contents.at(0).text,
             u"PID.3"_s);
}

static bool fieldMatches(const QString &comparison, const QString &value)
{
    const MessageFilter filter = parseMessageFilter(u"OBX-5"_s + comparison, channel(), now);
    return value.contains(fieldValuePattern(filter.conditions.contents.at(0)));
}

void tst_MessageFilter::comparesNumbers()
{
    const QStringList numbers =
        u"0 -0 0.0 .5 0.50 0.05 -0.05 +1 6 6. 06.0 6.01 6.5 6.49 6.501 7 9.99 "
        u"10 59 60 100 109 110 -1 -6 -6.5 -6.51 -10 1970 1971 195000 12345678"_s.split(u' ');
    for (const QString &bound : numbers) {
        for (const QString &value : numbers) {
            const double difference = value.toDouble() - bound.toDouble();
            for (const auto &[op, holds] : {std::pair(u"<"_s, difference < 0),
                                            {u"<="_s, difference <= 0},
                                            {u">"_s, difference > 0},
                                            {u">="_s, difference >= 0}})
                QVERIFY2(fieldMatches(op + bound, value) == holds, qPrintable(value + op + bound));
        }
    }

    for (const QString &value : {u">10"_s, u">^6"_s, u">=7"_s, u"^6.1"_s, u" 7 "_s})
        QVERIFY2(fieldMatches(u">6"_s, value), qPrintable(value));
    for (const QString &value : {u"<10"_s, u">5"_s, u">=6"_s})
        QVERIFY2(!fieldMatches(u">6"_s, value), qPrintable(value));
    for (const QString &value : {QString(), u"7 mg"_s, u"1,5"_s, u"high"_s, u"-"_s, u"."_s})
        QVERIFY2(!fieldMatches(u">6"_s, value) && !fieldMatches(u"<=6"_s, value),
                 qPrintable(value));
}

void tst_MessageFilter::comparesDates()
{
    for (const QString &born :
         {u"19440211"_s, u"1944-02-11"_s, u"194402110830+0100"_s, u"1944-02-11T08:30:00Z"_s}) {
        for (const QString &holds :
             u"<1970 >1943 <=1944 >194401 >1944-01 <19440212 >=1944-02-11"_s.split(u' '))
            QVERIFY2(fieldMatches(holds, born), qPrintable(born + holds));
        for (const QString &fails : u">1970 >1944 <1944-02 >19440211 <1944-02-11"_s.split(u' '))
            QVERIFY2(!fieldMatches(fails, born), qPrintable(born + fails));
    }
}

void tst_MessageFilter::marksTheWrongWord()
{
    const MessageFilter filter = parseMessageFilter(u"status:E id:x smith"_s, channel(), now);
    QCOMPARE(filter.words.size(), 5u);
    QVERIFY(filter.words[0].problem.isEmpty() && filter.words[1].problem.isEmpty()
            && filter.words[4].problem.isEmpty());
    QVERIFY(!filter.words[2].problem.isEmpty());
    QCOMPARE(filter.words[2].start, 9);
    QCOMPARE(filter.words[2].length, 3);
    QCOMPARE(filter.words[3].start, 12);
    QCOMPARE(filter.words[0].kind, FilterWord::Kind::Key);
    QCOMPARE(filter.words[1].kind, FilterWord::Kind::Value);
    QCOMPARE(filter.words[4].kind, FilterWord::Kind::Text);
}

void tst_MessageFilter::times_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QDateTime>("start");
    QTest::addColumn<QDateTime>("end");
    const auto row = [](const char *text, const QDateTime &start, const QDateTime &end) {
        QTest::newRow(text) << QString::fromUtf8(text) << start << end;
    };
    const auto at = [](int year, int month, int day, int hour = 0, int minute = 0, int second = 0,
                       int millis = 0) {
        return QDateTime(QDate(year, month, day), QTime(hour, minute, second, millis));
    };
    row("today", at(2026, 11, 30), at(2026, 12, 1));
    row("Yesterday", at(2026, 11, 29), at(2026, 11, 30));
    row("now", now, now);
    row("2026", at(2026, 1, 1), at(2027, 1, 1));
    row("2026-2", at(2026, 2, 1), at(2026, 3, 1));
    row("2024-02-29", at(2024, 2, 29), at(2024, 3, 1));
    row("2026-11-03 7:05", at(2026, 11, 3, 7, 5), at(2026, 11, 3, 7, 6));
    row("2026-11-03T07:05:09", at(2026, 11, 3, 7, 5, 9), at(2026, 11, 3, 7, 5, 10));
    row("7:05:09.120", at(2026, 11, 30, 7, 5, 9, 120), at(2026, 11, 30, 7, 5, 9, 121));
    row("yesterday 22:00", at(2026, 11, 29, 22), at(2026, 11, 29, 22, 1));
    row("Today 6:00", at(2026, 11, 30, 6), at(2026, 11, 30, 6, 1));
    row("90s", now.addSecs(-90), now.addSecs(-90));
    row("4w", now.addDays(-28), now.addDays(-28));
    for (const char *wrong :
         {"", "2026-13", "2026-02-30", "25:00", "h", "2x", "tomorrow", "2026-11-03 noon"})
        row(wrong, {}, {});
}

void tst_MessageFilter::times()
{
    QFETCH(QString, text);
    QFETCH(QDateTime, start);
    QFETCH(QDateTime, end);
    const auto span = readTimeSpan(text, now);
    QCOMPARE(span.has_value(), start.isValid());
    if (span)
        QCOMPARE(*span, (FilterTimeSpan{start.toMSecsSinceEpoch(), end.toMSecsSinceEpoch()}));
}

void tst_MessageFilter::repeatedTimeMeansTheFirst()
{
    const auto restore = qScopeGuard([zone = qgetenv("TZ")] {
        zone.isNull() ? qunsetenv("TZ") : qputenv("TZ", zone);
        tzset();
    });
    qputenv("TZ", "America/New_York");
    tzset();
    const auto utcOf = [](const QString &local) {
        return QDateTime::fromMSecsSinceEpoch(readTimeSpan(local, now)->start)
            .toUTC()
            .toString(u"HH:mm"_s);
    };
    QCOMPARE(utcOf(u"2027-11-07 00:59"_s), u"04:59"_s);
    QCOMPARE(utcOf(u"2027-11-07 02:00"_s), u"07:00"_s);
    QCOMPARE(utcOf(u"2027-11-07 01:00"_s), u"05:00"_s);
    QCOMPARE(utcOf(u"2027-11-07 01:59"_s), u"05:59"_s);
    QCOMPARE(utcOf(u"2027-03-14 03:00"_s), u"07:00"_s);
}

void tst_MessageFilter::linesForOthers()
{
    const ChannelConfig config = channel();
    const QString line = messageFilterLine({MessageStatus::Error, MessageStatus::Queued}, 2,
                                           config);
    QCOMPARE(line, u"status:E,Q connector:\"D2 Lab\""_s);
    QCOMPARE(described(parseMessageFilter(line, config, now).conditions), u"status EQ; at 2"_s);
    QCOMPARE(messageFilterLine({}, {}, config), QString());
    QCOMPARE(messageFilterLine({MessageStatus::Sent}, 9, config), u"status:S connector:9"_s);
}

void tst_MessageFilter::termsComeIn_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("terms");
    QTest::addColumn<QString>("result");
    const auto row = [](const char *name, const char *line, const char *terms, const char *result) {
        QTest::newRow(name) << QString::fromUtf8(line) << QString::fromUtf8(terms)
                            << QString::fromUtf8(result);
    };
    row("into nothing", "", "status:E", "status:E");
    row("behind others", "mrn=1 x", "status:E", "mrn=1 x status:E");
    row("in place of", "status:E  mrn=1", "status:Q connector:\"D2 Lab\"",
        "status:Q mrn=1 connector:\"D2 Lab\"");
    row("other operator", "mrn>1", "mrn<5", "mrn>1 mrn<5");
    row("negated ones add up", "-status:E", "-status:Q", "-status:E -status:Q");
    row("twice the same", "-status:E", "-status:E", "-status:E");
    row("takes out", "status:E connector:2 x", "status:Q connector:", "status:Q x");
    row("nothing to take out", "x", "connector:", "x");
    row("beside or", "id:1 or id:2", "x", "(id is \"1\" or id is \"2\") x");
    row("behind a value in words", "mrn is a b", "c", "mrn is \"a b\" c");
    row("quotes stay", "raw:\"a b\"", "sent:\"c d\"", "raw:\"a b\" sent:\"c d\"");
}

void tst_MessageFilter::termsComeIn()
{
    QFETCH(QString, line);
    QFETCH(QString, terms);
    QTEST(withFilterTerms(line, terms, channel()), "result");
}

void tst_MessageFilter::termsAreReadBack()
{
    const ChannelConfig config = channel();
    const auto read = [&config](const QString &term) {
        const MessageFilter filter = parseMessageFilter(term, config, now);
        return filter.isValid() ? described(filter.conditions) : filter.problem();
    };
    const MetaDataColumn &mrn = config.metaDataColumns[0], &weight = config.metaDataColumns[1],
                         &admitted = config.metaDataColumns[3];
    QCOMPARE(read(columnTerm(mrn, u"a \"b\" c"_s, Wanted::Present)), u"MRN = a \"b\" c"_s);
    QCOMPARE(read(columnTerm(mrn, u"“a”"_s, Wanted::Present)), u"MRN = “a”"_s);
    QCOMPARE(read(columnTerm(mrn, u"12*"_s, Wanted::Present)), u"MRN = 12*"_s);
    QCOMPARE(read(columnTerm(mrn, u"x"_s, Wanted::Absent)), u"not MRN = x"_s);
    QCOMPARE(read(columnTerm(mrn, {}, Wanted::Present)), u"not MRN has value"_s);
    QCOMPARE(read(columnTerm(mrn, {}, Wanted::Absent)), u"MRN has value"_s);
    QCOMPARE(read(columnTerm(weight, 70.25, Wanted::Present)), u"WEIGHT = 70.25"_s);
    const Value date = DateValue{now.toMSecsSinceEpoch()};
    QCOMPARE(read(columnTerm(admitted, date, Wanted::Present)),
             u"ADMITTED within 11-30 16:20:05.250 to 11-30 16:20:05.251"_s);
    QCOMPARE(columnTerm(config.metaDataColumns[4], u"7"_s, Wanted::Present),
             u"accession_no is \"7\""_s);
    QCOMPARE(read(contentTerm(u"raw"_s, u"a \"b\"\r\nsecond"_s, Wanted::Absent)),
             u"not text 1 'a \"b\"'"_s);
    for (const ConnectorConfig &destination : config.destinations)
        QCOMPARE(read(connectorTerm(destination.metaDataId, config)),
                 u"at %1"_s.arg(destination.metaDataId));
    QCOMPARE(read(connectorTerm(0, config)), u"at 0"_s);
    for (const FilterKeyword &word : filterKeywords()) {
        for (const ContentType type : word.types)
            QVERIFY(filterKeyword(contentKeyword(type)) != nullptr);
    }
    QCOMPARE(contentKeyword(ContentType::Sent), u"sent"_s);
}

void tst_MessageFilter::labels_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("label");
    const auto row = [](const char *line, const char *label) {
        QTest::newRow(line) << QString::fromUtf8(line) << QString::fromUtf8(label);
    };
    row("MSH-4 = NORTH", R"(MSH-4 is "NORTH")");
    row("PID-5.1 is Van Dyke, Lee status:E",
        R"(PID-5.1 is "Van Dyke", "Lee" and status is "error")");
    row("PID-5.1=Van Dyke", R"(PID-5.1 is "Van" and "Dyke")");
    row("PID-5.1=\"Sm*\"", R"(PID-5.1 starts with "Sm")");
    row("PID-5.1 is \"Sm*\"", R"(PID-5.1 is "Sm*")");
    row("PID-5.1!=S*.h", R"(PID-5.1 does not match "(?s)\AS.*\.h\z")");
    row("OBR-24 not in (CT, MR)", R"(OBR-24 is not "CT", "MR")");
    row("ORC-5 is in progress", R"(ORC-5 is "in progress")");
    row("PID-11.4 is OR and MSH-9.2=A01 or A04", R"(PID-11.4 is "OR" and MSH-9.2 is "A01", "A04")");
    row("PV1-7 is empty and (A01 or A04)", R"(PV1-7 is empty and ("A01" or "A04"))");
    row("sent[Archive]:PV1-3 is \"UNKNOWN\"", R"(sent[Archive]:PV1-3 is "UNKNOWN")");
    row("OBX-5 > 6 where OBX-3 is 2823-3", R"(OBX-5 > 6 where OBX-3 is "2823-3")");
    row("OBX-5 where OBX-3.1 is K>6", R"(OBX-5 > 6 where OBX-3.1 is exactly "K")");
    row("OBX-5>6 where OBX-3=K OBX-11=F", R"((OBX-5 > 6 where OBX-3 is "K") and OBX-11 is "F")");
    row("PID-7 is before 20080101", "PID-7 < 20080101");
    row("delay:>1m", "delay > 1m");
    row("-has:error after:2h", "not has:error and after:2h");
    row("id:5 or (smith)", R"((id is "5" or text:"smith"))");
    row("raw:a,b raw=c", R"(raw:"a,b" and raw is "c")");
    row("MSH-4=LAB not detected", R"(MSH-4 is "LAB" and "not" and "detected")");
}

void tst_MessageFilter::labels()
{
    QFETCH(QString, line);
    QFETCH(QString, label);
    QCOMPARE(parseMessageFilter(line, channel(), now).problem(), QString());
    QCOMPARE(searchLabel(splitSearch(line, channel())), label);
    QCOMPARE(searchLabel(splitSearch(label, channel())), label);
}

void tst_MessageFilter::conditionsOnOneItemAreMerged()
{
    const auto merged = [](const QString &line) {
        const std::vector<SearchTerm> terms = splitSearch(line);
        const std::optional<SearchTerm> term = mergedTerm(terms.at(0), terms.at(1));
        return term ? searchLabel(*term) : QString();
    };
    const QString potassium = uR"(sent:OBX-5 > 6 where OBX-3 is "K")"_s;
    QCOMPARE(merged(u"sent:OBX-3=K sent:OBX-5>6"_s), potassium);
    QCOMPARE(searchLabel(separatedTerms(splitSearch(potassium).at(0))),
             uR"(sent:OBX-3 is "K" and sent:OBX-5 > 6)"_s);
    QCOMPARE(merged(u"PID-3.5=MR PID-3.1=7"_s), uR"(PID-3.1 is "7" where PID-3.5 is "MR")"_s);
    // As the tested part, a negation would also hold for a message without potassium.
    QCOMPARE(merged(u"OBX-3=K OBX-11!=X"_s), uR"(OBX-3 is "K" where OBX-11 is not "X")"_s);
    for (const QString &line :
         {u"PID-5=a PID-8=F"_s, u"OBX-3=K OBX-3=NA"_s, u"$.a=1 $.b=2"_s, u"OBX-3=K sent:OBX-5=1"_s,
          u"OBX-3.1=K OBX-5=140 where OBX-3=NA"_s, u"OBX-3!=K OBX-5!=1"_s})
        QCOMPARE(merged(line), QString());
}

void tst_MessageFilter::savedSearchesKeepTheirMeaning()
{
    for (
        const auto &[saved, meaning] :
        {std::pair("PID-8= smith", R"(PID-8 is empty and "smith")"),
         {R"(mrn!=Sm"ith",=1 connector:1 connector:3,)",
          R"(mrn is not "Smith", "=1" and connector is "1", "3")"},
         {"status:E x status:Q", R"(status is "error", "queued" and "x")"},
         {R"(not "found" (a) id is 5)",
          R"x("not" and "found" and "(a)" and "id" and "is" and "5")x"},
         {R"(OBX-5 is "7" where OBX-3 is "K" and OBX-11 is empty mmol)",
          R"(OBX-5 is "7" where (OBX-3 is "K" and OBX-11 is empty) and "mmol")"},
         {"OBX-5 where OBX-3.1 is K>6 -Doe, mrn=1, 2",
          R"(OBX-5 > 6 where OBX-3.1 is exactly "K" and not "Doe" and mrn is "1", "2")"},
         {R"(sent[Archive]:PID-3=1 error:a"b c" after:"2026-03-10 14:30")",
          R"(sent[Archive]:PID-3 is "1" and error contains "ab c" and after:"2026-03-10 14:30")"}}) {
        const QString line = migratedSearch(QLatin1String(saved), SavedGrammar::WithoutConnectives);
        QCOMPARE(parseMessageFilter(line, channel(), now).problem(), QString());
        QCOMPARE(searchLabel(splitSearch(line, channel())), QLatin1String(meaning));
    }
}

void tst_MessageFilter::savedSearchesAreKept()
{
    QCoreApplication::setOrganizationName(u"millrace-test"_s);
    QCoreApplication::setApplicationName(u"tst_message_filter"_s);
    QSettings().clear();
    const ChannelId one = u"one"_s, two = u"two"_s;
    const SecretKey key = SecretKey::generate();
    saveSearch(key, one, {u"Of the lab / today"_s, u"status:E after:today"_s});
    saveSearch(key, one, {u"a"_s, u"x"_s});
    saveSearch(key, one, {u"a"_s, u"y"_s});
    saveSearch(key, two, {u"other"_s, u"z"_s});
    QCOMPARE(savedSearches(key, one),
             (std::vector<SavedSearch>{{u"a"_s, u"y"_s},
                                       {u"Of the lab / today"_s, u"status:E after:today"_s}}));
    removeSavedSearch(key, one, u"a"_s);
    QCOMPARE(savedSearches(key, one).size(), 1u);
    QCOMPARE(savedSearches(key, two).size(), 1u);

    // In version 1.3, fields had no stage.
    const QByteArray ofVersion13 = "[\"Old\", \"-PID-8:F MSH-7>20260101 sent:/a/b=1 ann\"]";
    QSettings().setValue(u"messages/old/searches-%1"_s.arg(key.id()),
                         QString::fromLatin1(*key.encryptText(ofVersion13)));
    saveSearch(key, u"old"_s, {u"New"_s, u"PID-8=F"_s});
    QCOMPARE(savedSearches(key, u"old"_s).at(0).line, u"PID-8=F"_s);
    QCOMPARE(savedSearches(key, u"old"_s).at(1).line,
             u"-all:PID-8=F MSH-7>20260101 sent:\"/a/b=1\" \"ann\""_s);

    // Earlier versions did not encrypt them.
    QSettings().setValue(u"messages/two/searches"_s, QStringList{u"Ann"_s, u"raw:Sampleson"_s});
    QCOMPARE(savedSearches(key, two).at(0).line, u"raw:\"Sampleson\""_s);
    QCOMPARE(savedSearches(key, two).size(), 2u);
    for (const QString &name : QSettings().allKeys()) {
        const QString stored = QSettings().value(name).toStringList().join(u' ');
        QVERIFY(!stored.contains(u"Sampleson") && !stored.contains(u"status:E"));
    }
    QSettings().clear();
}

// saveSearch() of version 1.6.0 has written the file.
void tst_MessageFilter::savedSearchesOfVersion16AreRead()
{
    QCoreApplication::setOrganizationName(u"millrace-test"_s);
    QCoreApplication::setApplicationName(u"tst_message_filter"_s);
    const auto clear = qScopeGuard([] { QSettings().clear(); });
    const QSettings saved(
        millrace::test::sourcePath("tests/ui/common/message_filter/data/searches_1_6.conf"),
        QSettings::IniFormat);
    for (const QString &name : saved.allKeys())
        QSettings().setValue(name, saved.value(name));

    QCOMPARE(savedSearches(*SecretKey::fromText(QByteArray(64, '7')), u"lab"_s),
             (std::vector<SavedSearch>{{u"Failed today"_s, u"has:failure after:today"_s},
                                       {u"Müller"_s, u"patient:Müller PID-8=F"_s}}));
}

MILLRACE_TEST(tst_MessageFilter)

} // namespace tst_message_filter

#include "tst_message_filter.moc"
