// SPDX-License-Identifier: GPL-3.0-or-later
// Tests where a message is sent again, by a table of facts and choices.
#include "engine/message_jobs/reprocess_decision.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_reprocess_decision {

using namespace millrace;

class tst_ReprocessDecision : public QObject
{
    Q_OBJECT

    static QByteArray describe(const ReprocessDecision &decision)
    {
        const char *skips[] = {"send",        "delivered",  "resolved",
                               "in-progress", "not-chosen", "routed"};
        QByteArray text = skips[int(decision.skip)];
        const auto add = [&text](const char *label, const std::vector<MetaDataId> &ids) {
            text += ids.empty() ? "" : label;
            for (const MetaDataId id : ids)
                text += ' ' + QByteArray::number(id);
        };
        add("", decision.destinations);
        add(", repeats", decision.repeats);
        add(", settles", decision.settled);
        for (const SendResult result : decision.groups)
            text += " [" + sendResultName(result).toLatin1() + ']';
        return text + (decision.isOutdated ? " outdated" : "")
            + (decision.dropsDestination ? " drops" : "");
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
        Request onlyFirstInPlace = onlyFirst;
        onlyFirstInPlace.target = Request::Target::Overwrite;
        const auto failed = [](std::vector<DestinationFacts> destinations) {
            return MessageFacts{FailedAtDestination, destinations};
        };

        const struct
        {
            MessageFacts facts;
            Request choices;
            const char *expected;
        } table[] = {
            {failed({{1, Undelivered, NotSent}}), repair, "send 1, settles 0 [not-sent]"},
            {failed({{1, Undelivered, Refused}}), repair, "send 1, settles 0 [refused]"},
            {failed({{1, Undelivered, MayHaveArrived}}), repair, "not-chosen [may-have-arrived]"},
            {failed({{1, Undelivered, Accepted}}), repair, "not-chosen [accepted]"},
            {failed({{1, Undelivered, Accepted}}), everyGroup,
             "send 1, repeats 1, settles 0 [accepted]"},
            {failed({{1, Undelivered, NotSent}}), onlyRefused, "not-chosen [not-sent]"},
            {failed({{1, Undelivered, Accepted}, {2, Undelivered, Refused}}), repair,
             "send 2 [refused] [accepted]"},
            {failed({{1, Delivered}, {2, Undelivered}, {3, Unwanted}}), repair,
             "send 2, settles 1 0 [not-sent]"},
            {failed({{1, FailedSinceDelivery}, {2, Undelivered}}), repair,
             "send 2, settles 0 [not-sent]"},

            {failed({{1, Routed, MayHaveArrived}}), everyGroup, "routed"},
            {failed({{1, Routed}, {2, Undelivered}}), repair, "send 2, settles 0 [not-sent]"},
            {failed({{1, Routed}}), resend, "send 1, repeats 1, settles 0"},

            {failed({{1, Undelivered, NotSent, true}}), repair,
             "send 1, settles 0 [not-sent] outdated"},
            {failed({{1, Undelivered, NotSent, true}}), onlyCurrent,
             "not-chosen [not-sent] outdated"},
            {failed({{1, Undelivered, NotSent, true}, {2, Undelivered}}), onlyCurrent,
             "send 2 [not-sent] outdated"},
            {failed({{1, Undelivered, Accepted, true}}), repair, "not-chosen [accepted]"},

            {failed({{1, Undelivered}, {2, Unreached}}), onlyFirst, "send 1 [not-sent] drops"},
            {failed({{1, Undelivered}, {2, Undelivered}}), onlyFirst, "send 1 [not-sent]"},
            {{FailedAtSource, {{1}, {2}}}, repair, "send 1 2, settles 0 [not-sent]"},
            {{FailedAtSource, {{1}, {2}}}, onlyFirst, "send 1 [not-sent]"},
            {{FailedAtSource, {{1}, {2}}}, onlyFirstInPlace, "send 1 [not-sent] drops"},
            {{FailedAtSource, {{1, Unwanted}}}, repair, "send, settles 0 [not-sent]"},
            {{FailedAtSource, {}}, onlyRefused, "not-chosen [not-sent]"},
            {{FailedAtSource, {{1, Delivered}}}, repair, "delivered"},

            {{NeverFailed, {{1, Delivered}}}, everyGroup, "delivered"},
            {{NeverFailed, {{1, Delivered}, {2, Unwanted}}},
             resend,
             "send 1 2, repeats 1, settles 0"},
            {{Resolved, {{1, Undelivered}}}, repair, "resolved"},
            {{InProgress, {{1, Undelivered}}}, repair, "in-progress"},
        };
        for (const auto &row : table)
            QCOMPARE(describe(decideReprocessing(row.facts, row.choices)), row.expected);
    }
};

MILLRACE_TEST(tst_ReprocessDecision)

} // namespace tst_reprocess_decision

#include "tst_reprocess_decision.moc"
