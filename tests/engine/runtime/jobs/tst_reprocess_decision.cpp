// SPDX-License-Identifier: GPL-3.0-or-later
// Tests where a message is sent again, by a table of facts and choices.
#include "engine/runtime/jobs/reprocess_decision.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_reprocess_decision {

using namespace millrace;

class tst_ReprocessDecision : public QObject
{
    Q_OBJECT

    static QByteArray describe(const ReprocessDecision &decision)
    {
        const char *skips[] = {"send",       "delivered", "resolved",  "in-progress",
                               "not-chosen", "routed",    "held-back", "impossible"};
        const char *actions[] = {"stored", "overwrite", "copy"};
        QByteArray text = decision.skip == ReprocessDecision::Skip::No
            ? actions[int(decision.action)]
            : skips[int(decision.skip)];
        const auto add = [&text](const char *label, const std::vector<MetaDataId> &ids) {
            text += ids.empty() ? "" : label;
            for (const MetaDataId id : ids)
                text += ' ' + QByteArray::number(id);
        };
        add("", decision.destinations);
        add(", repeats", decision.repeats);
        add(", followers", decision.followers);
        add(", fails", decision.leftUnreached);
        add(", may close", decision.replacedFailures);
        for (const SendResult result : decision.groups)
            text += " [" + sendResultName(result).toLatin1() + ']';
        return text + (decision.isOutdated ? " outdated" : "");
    }

private Q_SLOTS:
    void decides()
    {
        using SendResult::NotSent, SendResult::Accepted, SendResult::Refused,
            SendResult::MayHaveArrived;
        using enum DestinationFacts::State;
        using enum MessageFacts::State;
        using Request = ReprocessRequest;
        const auto with = [](auto Request::*choice, auto value) {
            Request request;
            request.recipients = Request::Recipients::Undelivered;
            request.*choice = value;
            return request;
        };
        const Request repair = with(&Request::outdated, Request::Outdated::Send);
        const Request resend = with(&Request::recipients, Request::Recipients::All);
        const Request everyGroup = with(&Request::results,
                                        std::set{NotSent, Refused, MayHaveArrived, Accepted});
        const Request onlyRefused = with(&Request::results, std::set{Refused});
        const Request onlyFirst = with(&Request::destinations, std::vector{1});
        const Request onlyCurrent = with(&Request::outdated, Request::Outdated::LeaveOut);
        const Request stored = with(&Request::way, ReprocessWay::StoredContent);
        const Request noFollowers = with(&Request::followers, std::vector<MetaDataId>());
        const Request withWaiting = with(&Request::waiting, Request::Waiting::Include);
        const Request edit = with(&Request::recipients, Request::Recipients::Edited);
        const auto unsent = [](MetaDataId id, std::vector<MetaDataId> preceding = {}) {
            return DestinationFacts{id, Failed, NotSent, false, {}, preceding};
        };
        const auto replaced = [](DestinationFacts facts) {
            facts.replacement = Replacement{ReplacementReason::EarlierTry};
            return facts;
        };
        const DestinationFacts filteredSecond{.id = 2, .state = Filtered, .preceding = {1}};
        const Request anyway = with(&Request::possiblyReplaced, Request::PossiblyReplaced::Send);
        const auto failed = [](std::vector<DestinationFacts> destinations) {
            return MessageFacts{FailedAtDestination, destinations};
        };

        const struct
        {
            MessageFacts facts;
            Request choices;
            const char *expected;
        } table[] = {
            {failed({{1, Failed, NotSent}}), repair, "overwrite 1 [not-sent]"},
            {failed({{1, Failed, Refused}}), repair, "overwrite 1 [refused]"},
            {failed({{1, Failed, MayHaveArrived}}), repair, "not-chosen [may-have-arrived]"},
            {failed({{1, Failed, Accepted}}), repair, "not-chosen [accepted]"},
            {failed({{1, Failed, Accepted}}), everyGroup, "overwrite 1, repeats 1 [accepted]"},
            {failed({{1, Failed, NotSent}}), onlyRefused, "not-chosen [not-sent]"},
            {failed({{1, Failed, Accepted}, {2, Failed, Refused}}), repair,
             "overwrite 2 [refused] [accepted]"},

            {failed({{1, Delivered}, unsent(2), {3, Unwanted}}), stored, "stored 2 [not-sent]"},
            {failed({unsent(1), unsent(2, {1})}), stored, "stored 1 2 [not-sent]"},
            {failed({unsent(1), {2, Failed}}), stored, "stored 1 [not-sent]"},
            {failed({{1, Failed}}), stored, "impossible [not-sent]"},
            {failed({unsent(1), {2, Failed}}), repair, "overwrite 1 2 [not-sent]"},
            {failed({unsent(1), {2, Failed}}), onlyFirst, "overwrite 1 [not-sent]"},

            {failed({unsent(1), filteredSecond}), repair, "overwrite 1 2, followers 2 [not-sent]"},
            {failed({unsent(1), filteredSecond}), stored, "stored 1, followers 2 [not-sent]"},
            {failed({unsent(1), filteredSecond}), noFollowers,
             "overwrite 1, followers 2 [not-sent]"},
            {failed({unsent(1), {2, Filtered}}), repair, "overwrite 1 [not-sent]"},
            {failed({unsent(1), filteredSecond}), edit, "copy 1 2 [not-sent]"},
            {failed({unsent(1), filteredSecond}), copiesBeside(repair), "not-chosen [not-sent]"},
            {failed({unsent(1), filteredSecond, {3, Delivered}}), copiesBeside(repair),
             "copy 3, repeats 3 [not-sent]"},
            {failed({replaced(unsent(1))}), resend, "held-back, may close 1"},

            {{NoFailure, {{1, Waiting}, {2, Delivered}}}, repair, "delivered"},
            {{NoFailure, {{1, Waiting}, {2, Delivered}}}, withWaiting, "overwrite 1"},
            {{NoFailure, {{1, Waiting}, {2, Delivered}}}, edit, "copy 1"},
            {{NoFailure, {{1, Waiting}}}, copiesBeside(withWaiting), "delivered"},

            {{FailedAtSource, {unsent(1)}}, repair, "overwrite 1 [not-sent]"},
            {{FailedAtDestination, {unsent(1)}, false, {}, true}, repair, "copy 1 [not-sent]"},

            {failed({{1, Routed, MayHaveArrived}}), everyGroup, "routed"},
            {failed({{1, Routed}, unsent(2)}), repair, "overwrite 2 [not-sent]"},
            {failed({{1, Routed}}), resend, "copy 1, repeats 1"},

            {failed({replaced(unsent(1))}), everyGroup, "held-back, may close 1"},
            {failed({replaced(unsent(1))}), anyway, "overwrite 1, may close 1 [not-sent]"},
            {failed({replaced(unsent(1)), unsent(2)}), repair,
             "overwrite 2, may close 1 [not-sent]"},
            {{FailedAtSource, {replaced({1}), {2}}}, repair, "overwrite 2, fails 1 [not-sent]"},
            {{FailedAtSource, {}, false, Replacement{ReplacementReason::Corrected}},
             repair,
             "held-back, may close 0"},

            {failed({{1, Failed, NotSent, true}}), repair, "overwrite 1 [not-sent] outdated"},
            {failed({{1, Failed, NotSent, true}}), onlyCurrent, "not-chosen [not-sent] outdated"},
            {failed({{1, Failed, NotSent, true}, unsent(2)}), onlyCurrent,
             "overwrite 2 [not-sent] outdated"},
            {failed({{1, Failed, Accepted, true}}), repair, "not-chosen [accepted]"},

            {failed({unsent(1), {2, Unreached}}), onlyFirst, "overwrite 1, fails 2 [not-sent]"},
            {{FailedAtSource, {{1}, {2}}}, repair, "overwrite 1 2 [not-sent]"},
            {{FailedAtSource, {{1}, {2}}}, onlyFirst, "overwrite 1, fails 2 [not-sent]"},
            {{FailedAtSource, {{1, Unwanted}}}, repair, "overwrite [not-sent]"},
            {{FailedAtSource, {}}, onlyRefused, "not-chosen [not-sent]"},
            {{FailedAtSource, {{1, Delivered}}}, repair, "overwrite [not-sent]"},
            {{FailedAtSource, {{1}, {2, Unwanted}}}, resend, "copy 1 [not-sent]"},

            {failed({{1, Delivered}, {2, Failed}, {3, Routed}}), edit,
             "copy 2 3, repeats 3 [not-sent]"},
            {failed({{1, Failed, MayHaveArrived}, {2, Failed}}), edit,
             "copy 2 [not-sent] [may-have-arrived]"},
            {{NoFailure, {{1, Delivered}}}, edit, "copy 1, repeats 1"},
            {{.state = NoFailure,
              .destinations = {{1, Delivered}, {2, Unwanted}},
              .hasFailedLater = true},
             edit,
             "copy 2"},

            {{NoFailure, {{1, Delivered}, {2, Unwanted}}}, everyGroup, "delivered"},
            {{NoFailure, {{1, Delivered}, {2, Unwanted}}}, resend, "copy 1 2, repeats 1"},
            {{Resolved, {{1, Unwanted}}}, repair, "resolved"},
            {{InProgress, {{1, Failed}}}, repair, "in-progress"},
        };
        for (const auto &row : table)
            QCOMPARE(describe(decideReprocessing(row.facts, row.choices)), row.expected);
    }
};

MILLRACE_TEST(tst_ReprocessDecision)

} // namespace tst_reprocess_decision

#include "tst_reprocess_decision.moc"
