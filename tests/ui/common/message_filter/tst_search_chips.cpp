// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the rules of chips, facets and completion, without widgets or an engine.
#include "engine/base/literals.h"
#include "tests/support/test_main.h"
#include "ui/common/message_filter/facet_choice.h"
#include "ui/common/message_filter/filter_completion.h"

#include <QTest>

namespace tst_search_chips {

using namespace millrace;
using namespace millrace::ui;

namespace {

ChannelConfig channel()
{
    ChannelConfig config;
    for (const auto &[id, name] : {std::pair{1, "Archive"}, {2, "D2 Lab"}}) {
        ConnectorConfig destination;
        destination.metaDataId = id;
        destination.name = QString::fromLatin1(name);
        config.destinations.push_back(destination);
    }
    config.metaDataColumns = {{u"MRN"_s, MetaDataColumnType::String, {}},
                              {u"URGENT"_s, MetaDataColumnType::Boolean, {}},
                              {u"ACCESSION NO"_s, MetaDataColumnType::String, {}}};
    return config;
}

// Returns the chips of `line`, with bars between them.
QString shown(const QString &line)
{
    QStringList texts;
    for (const SearchTerm &term : splitSearch(line, channel()))
        texts += chipText(term);
    return texts.join(u" | "_s);
}

} // namespace

class tst_SearchChips : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void typedTextBecomesChips_data()
    {
        QTest::addColumn<QString>("chips");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("result");
        const auto row = [](const char *chips, const char *typed, const char *result) {
            QTest::addRow("%s + %s", chips, typed)
                << QString::fromUtf8(chips) << QString::fromUtf8(typed)
                << QString::fromUtf8(result);
        };
        row("", "outcome:failed PID-5=Sm*", "Outcome is Failed | PID-5 starts with Sm");
        row("PID-5 is van", "Dyke", R"(PID-5 is van | "Dyke")");
        row("PID-8 is F", "and MSH-4 is A", "PID-8 is F | MSH-4 is A");
        row("PID-8 is F", "PID-8=F", "PID-8 is F");
        row("", R"(PID-5 is "a, b", "empty")", R"(PID-5 is "a, b", "empty")");
        row("id:1 PID-8 is F", "or M", "ID is 1 | PID-8 is F, M");
        row("id:1 PID-8 is F", "or MSH-4 is A", "ID is 1 | (PID-8 is F or MSH-4 is A)");
        row("OBX-5 is 4", "where OBX-3 is K", "OBX-5 is 4 where OBX-3 is K");
        row("OBX-3 is K", "OBX-5 > 6", "OBX-5 > 6 where OBX-3 is K");
        row("", "OBX-3=K OBX-5>6", "OBX-3 is K | OBX-5 > 6");
        row("connector:1 PID-8=F", "connector:Archive", "PID-8 is F | Connector is Archive");
    }

    void typedTextBecomesChips()
    {
        QFETCH(QString, chips);
        QFETCH(QString, typed);
        QTEST(shown(SearchChips(chips, channel()).withMerged(typed)), "result");
    }

    void removingAChipDoesNotJoinItsNeighbors()
    {
        const SearchChips chips(u"PID-5 is van status:E Dyke"_s, channel());
        QCOMPARE(shown(chips.replaced(1, {})), uR"(PID-5 is van | "Dyke")"_s);
    }

    void maskHidesAllThatMayComeFromMessages()
    {
        const QString line = u"(ann or PID-5=ann) mrn=ann patient:ann raw:ann $.ann=1 any:ann,b "
                             "OBX-5 is 1 where OBX-3 is ann"_s;
        for (const SearchTerm &term : splitSearch(line, channel())) {
            const QString text = chipText(maskedTerm(term, CompletionSource().valueMask()));
            QVERIFY2(!text.contains(u"ann"), qPrintable(text));
        }
        QVERIFY(!isHiddenBy(splitSearch(u"status:E"_s).front(), CompletionSource().valueMask()));
    }

    void facetsReadAndWriteChips()
    {
        using enum FacetChoice::State;
        const SearchChips chips(u"MSH-4=north -MSH-4=west connector:2 MSH-4=N*"_s, channel());
        const FacetChoice facility(chips, u"MSH-4"_s);
        QCOMPARE(facility.stateOf(u"NORTH"_s), Included);
        QCOMPARE(facility.stateOf(u"WEST"_s), Excluded);
        QCOMPARE(facility.stateOf(u"N"_s), Open);
        QCOMPARE(FacetChoice(chips, u"connector"_s).stateOf(u"D2 Lab"_s), Included);
        QCOMPARE(facility.others(), u"connector:2 MSH-4=N*"_s);
        QVERIFY(shown(facility.with(u"West"_s, Included)).startsWith(u"MSH-4 is north, West | C"));

        const SearchChips withEmpty(facility.with({}, Included), channel());
        QCOMPARE(FacetChoice(withEmpty, u"MSH-4"_s).stateOf({}), Included);
        QCOMPARE(FacetChoice(withEmpty, u"MSH-4"_s).stateOf(u"north"_s), Included);
        QCOMPARE(shown(FacetChoice({}, u"PV1-7"_s).with({}, Excluded)), u"PV1-7 is not empty"_s);
    }

    void aFacetLeavesOtherConditionsOnItsFieldAlone()
    {
        const SearchChips chips(u"OBX-3=K OBX-3=NA OBX-3==Cl"_s, channel());
        QCOMPARE(shown(FacetChoice(chips, u"OBX-3"_s).with(u"CA"_s, FacetChoice::State::Included)),
                 u"OBX-3 is K, CA | OBX-3 is NA | OBX-3 is exactly Cl"_s);
    }

    void aNameWithACommaIsCompletedAsAWhole()
    {
        QCOMPARE(completionPoint(u"Doe, Ja"_s, {}).typed, u"Doe, Ja"_s);
    }

    void completes_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("result"); // Of the first choice.
        const auto row = [](const char *text, const char *result) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(result);
        };
        row("", "status:");
        row("st", "status:");
        row("resp", "response:");
        row("id:1 ", "id:1 status:");
        row("id:1 -st", "id:1 -status:");
        row("mr", "mrn=");
        row("acc", "accession_no=");
        row("status:", "status:received");
        row("status:e,q", "status:e,queued");
        row("status is pen", "status is pending");
        row("(id:1 or status:pen", "(id:1 or status:pending");
        row("connector:la", R"(connector:"D2 Lab")");
        row("connector:\"D2", R"(connector:"D2 Lab")");
        row("after:t", "after:today");
        row("has:", "has:error");
        row("processed:n", "processed:no");
        row("mrn=", R"(mrn="000123")");
        row("mrn=9", R"(mrn="9 9")");
        row("urgent=", R"(urgent="true")");
        row("not detec", R"("not detec")");
        row("raw:", "");
        row("PV1-7 is empty", "");
        row("\"st", "");
    }

    void completes()
    {
        QFETCH(QString, text);
        const CompletionSource source{
            channel(), {}, [](const QString &) { return QStringList{u"000123"_s, u"9 9"_s}; }};
        const CompletionPoint point = completionPoint(text, source.channel);
        std::vector<FilterChoice> choices = filterChoices(point, source, {});
        std::erase_if(choices, [](const FilterChoice &choice) {
            return choice.kind == FilterChoice::Kind::Heading;
        });
        QTEST(choices.empty() ? QString()
                              : completedSearch(text, point, choices.front(), source.channel),
              "result");
    }

    void aStoredValueKeepsTheTypedOperator_andAPartialCountSaysSo()
    {
        const QString text = u"OBX-5 is not det"_s;
        const CompletionPoint point = completionPoint(text, {});
        QCOMPARE(completionRequest(point, {})->field, u"OBX-5"_s);
        const SearchCompletion value{.text = u"Detected"_s,
                                     .condition = uR"(OBX-5.2 is "Detected" where OBX-3 is "K")"_s};
        const std::vector<FilterChoice> choices = filterChoices(point, {}, {{value}, true});
        QVERIFY(choices.at(0).title.contains(u"newest"));
        QVERIFY(!choices.at(1).messages);
        QCOMPARE(shown(completedSearch(text, point, choices.at(1), {})),
                 u"OBX-5.2 is not Detected where OBX-3 is K"_s);
    }
};

MILLRACE_GUI_TEST(tst_SearchChips) // Mask belongs to the application.

} // namespace tst_search_chips

#include "tst_search_chips.moc"
