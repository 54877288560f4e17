// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the content of the newest matches of a search.

#include "engine/runtime/search_aids/match_scan.h"

#include <set>

namespace millrace::search_aids {

/// The message in one stage of one connector.
struct StageContent
{
    MetaDataId connector = 0;
    ContentType type = ContentType::Raw;
    QByteArray message; ///< See shownMessage().
    QByteArray stored; ///< What a search reads as `message`.
    QString dataType = {};
    const StageFormat *records = nullptr; ///< See findRecordFormat(). It is in SampledChannel.
};

/// What the messages of one channel have in common.
struct SampledChannel
{
    std::shared_ptr<const ChannelConfig> config;
    MessageQuery query;
    std::vector<StageFormat> formats;
};

/// A match with some of its content.
struct SampledMessage
{
    std::shared_ptr<const SampledChannel> channel;
    MessageSummary summary;
    std::vector<StageContent> contents = {}; ///< Raw comes first.

    qint64 bytes() const;
};

/// Says which messages to read.
struct SampleRequest
{
    Queries queries;
    std::set<ContentType> types; ///< The stages to load.
    /// Only the messages that have all of these in `types` or in an error. Word lists find them.
    QStringList words = {};
};

/// Shows `visit` the newest matches until `isOver`, but at least a few. Returns whether that were
/// all of them. Those of several megabytes are left out. Fails like walkMatches().
Result<bool> sampleMessages(const Context &context, const SampleRequest &request,
                            const IsOver &isOver, const std::function<void(SampledMessage)> &visit);

/// Tests sampled messages for a condition on a field, with the search's own parser and matcher.
/// Not thread-safe.
class ConditionCheck
{
public:
    explicit ConditionCheck(QString condition);
    ConditionCheck(const ConditionCheck &) = delete;
    ConditionCheck &operator=(const ConditionCheck &) = delete;
    ~ConditionCheck();

    /// Returns whether the search that has found `message` still does with the condition added.
    bool holds(const SampledMessage &message);

private:
    struct Matchers;

    QString m_condition;
    std::unique_ptr<Matchers> m_matchers;
};

} // namespace millrace::search_aids
