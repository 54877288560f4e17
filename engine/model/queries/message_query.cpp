// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/queries/message_query.h"

#include <ranges>

namespace millrace {

static bool requiresTextIn(const MessageQuery &query, ContentType type)
{
    return std::ranges::any_of(query.contents, [type](const ContentCondition &condition) {
        return condition.wanted == Wanted::Present && std::ranges::count(condition.types, type) > 0;
    });
}

std::vector<MetaDataId> MessageQuery::destinations() const
{
    const bool namesSource = std::ranges::count(connectors, sourceMetaDataId) > 0;
    return namesSource ? std::vector<MetaDataId>() : connectors;
}

std::vector<ContentCondition> MessageQuery::allContents() const
{
    std::vector<ContentCondition> all = contents;
    for (const MessageQuery &part : alternatives | std::views::join)
        all.append_range(part.allContents());
    return all;
}

bool MessageQuery::readsColumns() const
{
    return !columns.empty() || std::ranges::any_of(excluded, &MessageQuery::readsColumns)
        || std::ranges::any_of(alternatives | std::views::join, &MessageQuery::readsColumns);
}

bool MessageQuery::isSearch() const
{
    using enum MessageStatus;
    const auto areAll = [this](auto isOne) {
        return std::all_of(statuses.begin(), statuses.end(), isOne);
    };
    const bool hasIndex = areAll([](MessageStatus status) { return status == Received; })
        || areAll([](MessageStatus status) {
                              return status == Error || status == Filtered || status == Pending
                                  || status == Queued;
                          });
    return !hasIndex || hasParts() || !withoutStatuses.empty()
        || (!connectors.empty() && statuses.empty()) || !attempts.isEmpty() || !revision.isEmpty()
        || !originalId.isEmpty() || !importId.isEmpty() || hasRepair || wasRetried
        || !delay.isEmpty() || hasError || hasWarning || hasAttachment
        || isProcessed.value_or(false) || !contents.empty() || !columns.empty() || !causes.isEmpty()
        || !withoutCauses.isEmpty() || hasFailure == false || hasWaiting == false
        || hasResolvedWarning || !warningCauses.isEmpty() || !withoutWarningCauses.isEmpty()
        || (!outcomes.empty() && outcomes != std::vector{MessageOutcome::Failed});
}

bool MessageQuery::coversEarlierErrors() const
{
    return hasRepair.value_or(requiresTextIn(*this, ContentType::EarlierAttempts));
}

bool MessageQuery::asksForWarnings() const
{
    return hasWarning == true || hasResolvedWarning == true || !warningCauses.isEmpty()
        || requiresTextIn(*this, ContentType::Warnings);
}

bool MessageQuery::asksForErrors() const
{
    const auto isOfFailure = [](MessageOutcome outcome) {
        return outcome == MessageOutcome::Failed || outcome == MessageOutcome::Resolved;
    };
    return hasError == true || hasFailure == true || !causes.isEmpty() || coversEarlierErrors()
        || statuses == std::vector{MessageStatus::Error}
    || (!outcomes.empty() && std::ranges::all_of(outcomes, isOfFailure));
}

bool MessageSummary::isInSearchedPart(MetaDataId connector) const
{
    return searchedDestinations.empty() || std::ranges::count(searchedDestinations, connector) > 0
        || std::ranges::count(blockers, connector) > 0;
}

MessageSummary MessageSummary::searchedPart() const
{
    if (searchedDestinations.empty())
        return *this;

    const auto isSearched = [this](MetaDataId id) {
        return std::ranges::count(searchedDestinations, id) > 0;
    };
    const auto isOfAnother = [&](const ConnectorSummary &row) {
        return !isInSearchedPart(row.metaDataId);
    };
    MessageSummary part = *this;
    part.searchedDestinations.clear();
    std::erase_if(part.connectors, isOfAnother);
    std::erase_if(part.earlierErrors, isOfAnother);
    std::erase_if(part.endedErrors, isOfAnother);

    // What follows an unknown connector may follow any destination that has taken the message.
    const bool isFiltered = std::ranges::all_of(part.connectors, [](const ConnectorSummary &row) {
        return row.status == MessageStatus::Filtered;
    });
    std::erase_if(part.continuations, [&](const Continuation &next) {
        return next.connector ? !isSearched(*next.connector) : isFiltered;
    });

    // A destination that has finished does not wait for a slower one.
    const auto hasFinished = [&](const ConnectorSummary &row) {
        return isSearched(row.metaDataId) && row.status != MessageStatus::Received
            && row.status != MessageStatus::Transformed;
    };
    part.processed = processed
        || std::ranges::count_if(connectors, hasFinished) == std::ssize(searchedDestinations);

    const auto failed = std::ranges::find_if_not(part.connectors, &QString::isEmpty,
                                                 &ConnectorSummary::error);
    part.note = failed == part.connectors.end() ? QString() : failed->error;

    const auto isResolved = [](const auto &each) { return each.resolvedBy == resolvedByUser; };
    if (std::ranges::none_of(part.connectors, isResolved)
        && std::ranges::none_of(part.continuations, isResolved))
        part.resolutionNote.clear();
    return part;
}

MessageOutcome MessageSummary::outcome() const
{
    return searchedDestinations.empty() ? outcomeOf(connectors, processed, continuations)
                                        : searchedPart().outcome();
}

std::optional<qint64> MessageSummary::delay() const
{
    Timestamp last = 0;
    for (const ConnectorSummary &connector : connectors) {
        if (connector.status == MessageStatus::Sent)
            last = std::max(last, connector.sendDate);
    }
    return last > 0 ? std::optional(last - receivedDate) : std::nullopt;
}

std::vector<ConnectorSummary> errorsOf(const MessageSummary &message, const MessageQuery &query)
{
    std::vector<ConnectorSummary> errors;
    const auto add = [&](const ConnectorSummary &connector) {
        const bool isSearched = query.connectors.empty()
            || std::ranges::count(query.connectors, connector.metaDataId) > 0;
        const bool isNew = std::ranges::count(errors, connector.cause, &ConnectorSummary::cause)
            == 0;
        if (!connector.cause.isEmpty() && isSearched && isNew)
            errors.push_back(connector);
    };
    std::ranges::for_each(message.connectors, add);
    if (query.coversEarlierErrors())
        std::ranges::for_each(message.earlierErrors, add);
    return errors;
}

std::vector<ConnectorSummary> endedErrorsOf(const MessageSummary &message,
                                            const MessageQuery &query)
{
    std::vector<ConnectorSummary> errors = message.endedErrors;
    std::erase_if(errors, [&query](const ConnectorSummary &each) {
        return !query.connectors.empty()
            && std::ranges::count(query.connectors, each.metaDataId) == 0;
    });
    return errors;
}

} // namespace millrace
