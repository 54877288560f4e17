// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/effect_collector.h"

#include "engine/store/search/patient_identity.h"
#include "engine/testing/message_results.h"

namespace millrace {

namespace {

const Content *inputOfRun(const ReplayedMessage &run)
{
    const std::vector<ConnectorMessage> &rows = run.message.connectorMessages;
    return rows.empty() || !rows.front().raw ? nullptr : &*rows.front().raw;
}

qsizetype contentBytesOf(const ReplayedMessage &run)
{
    qsizetype bytes = 0;
    for (const ConnectorMessage &row : run.message.connectorMessages) {
        for (const std::optional<Content> *content : {&row.encoded, &row.sent})
            bytes += *content ? (*content)->data.size() : 0;
    }
    for (const Attachment &attachment : run.attachments)
        bytes += attachment.content.size();
    for (const QByteArray &written : run.notes.writes)
        bytes += written.size();
    return bytes + (inputOfRun(run) ? inputOfRun(run)->data.size() : 0);
}

// Leaves out the dozens of settings and variables that have not changed.
TestResults shownResultsOf(const ReplayedMessage &run, const ChannelConfig &channel,
                           const ReviewedMessage &message)
{
    TestResults parts = resultsOfRun(run, channel);
    for (const ConnectorMessage &row : run.message.connectorMessages) {
        if (!row.warnings.isEmpty()) {
            parts.insert(connectorPart(row.metaDataId) + u"/warnings"_s,
                         textsOf(row.warnings).join(u'\n').toUtf8());
        }
    }

    static const QStringList usual{u"status"_s, u"error"_s, u"sent"_s, u"encoded"_s, u"response"_s};
    for (const QString &part : parts.keys()) {
        const bool isNamed = std::ranges::count(message.differences, part, &TestDifference::part)
                + std::ranges::count(message.effects, part, &MessageEffect::part)
            > 0;
        if (!isNamed && !usual.contains(part.section(u'/', 1)))
            parts.remove(part);
    }
    return parts;
}

} // namespace

TestResults resultsOfRun(const ReplayedMessage &run, const ChannelConfig &channel)
{
    TestResults parts = resultsOf(run.message, channel,
                                  {comparableMaps, ResultScope::Settings::All});
    parts.insert(run.notes.writes);
    for (const ConnectorMessage &row : run.message.connectorMessages) {
        for (auto column = row.metaData.begin(); column != row.metaData.end(); ++column) {
            parts.insert(u"%1/metaData/%2"_s.arg(connectorPart(row.metaDataId), column.key()),
                         column->toText().toUtf8());
        }
    }
    for (size_t at = 0; at < run.attachments.size(); ++at)
        parts.insert(u"attachment%1/content"_s.arg(at + 1), run.attachments[at].content);
    return parts;
}

TestDifference shortened(TestDifference difference, qsizetype length)
{
    for (std::optional<QString> *value : {&difference.expected, &difference.actual}) {
        if (*value && (*value)->size() > length)
            *value = (*value)->left(length) + u'…';
    }
    return difference;
}

// Beyond the limit, a change is counted for its whole part, so that no message goes uncounted.
std::vector<MessageEffect> EffectCollector::withinGroupLimit(
    const std::vector<MessageEffect> &effects) const
{
    constexpr size_t maxGroups = 100;
    std::vector<MessageEffect> limited;
    for (MessageEffect effect : effects) {
        if (m_shares.size() >= maxGroups
            && std::ranges::count(m_shares, effect, &Share::effect) == 0)
            effect.field.clear();
        if (std::ranges::count(limited, effect) == 0)
            limited.push_back(effect);
    }
    return limited;
}

void EffectCollector::add(MessageId id, std::vector<MessageEffect> effects,
                          const ReplayedMessage &before, const ReplayedMessage &after,
                          const std::vector<TestDifference> &differences)
{
    constexpr size_t maxDifferences = 100;
    constexpr qsizetype longestValue = 300;
    if (effects.empty())
        return;

    ReviewedMessage message{withinGroupLimit(effects), id};
    const ReplayedMessage &named = inputOfRun(before) ? before : after;
    if (const Content *input = inputOfRun(named)) {
        message.name = patientCellText(input->data, input->dataType);
        const Value type = named.message.connectorMessages.front().metaData.value(u"TYPE"_s);
        message.type = type.isNull() ? QString() : type.toText();
    }
    for (const TestDifference &difference : differences) {
        if (!difference.isIgnored && message.differences.size() < maxDifferences)
            message.differences.push_back(shortened(difference, longestValue));
    }
    m_counts.count(message.effects);

    constexpr qsizetype largestRuns = 16 << 20;
    const qsizetype bytes = contentBytesOf(before) + contentBytesOf(after);
    const auto runs = bytes > 0 && bytes <= largestRuns
        ? std::make_shared<const Runs>(Runs{before, after, bytes})
        : nullptr;
    const auto record = std::make_shared<const Record>(Record{m_added++, message, runs});
    for (const MessageEffect &effect : message.effects) {
        auto share = std::ranges::find(m_shares, effect, &Share::effect);
        if (share == m_shares.end())
            share = m_shares.insert(share, {effect});

        constexpr size_t maxRecords = 1000;
        share->records.push_back(record);
        if (share->records.size() > maxRecords)
            share->records.pop_front();
        if (!runs)
            continue;

        // Few people look at the messages that stay the same.
        constexpr qsizetype maxBytes = 2 << 20;
        const size_t maxRuns = effect.kind == MessageEffect::Kind::Same ? 10 : 200;
        share->runs.push_back(runs);
        share->bytes += bytes;
        while (share->runs.size() > maxRuns
               || (share->bytes > maxBytes && share->runs.size() > 1)) {
            share->bytes -= share->runs.front()->bytes;
            share->runs.pop_front();
        }
    }
}

EditEffect EffectCollector::effect() const
{
    std::map<qint64, const Record *, std::greater<>> newestFirst;
    for (const Share &share : m_shares) {
        for (const std::shared_ptr<const Record> &record : share.records)
            newestFirst[record->number] = record.get();
    }

    EditEffect effect = m_counts;
    for (const auto &[number, record] : newestFirst) {
        ReviewedMessage &message = effect.messages.emplace_back(record->message);
        const std::shared_ptr<const Runs> runs = record->runs.lock();
        if (!runs)
            continue;
        message.before = shownResultsOf(runs->before, m_before, message);
        message.after = shownResultsOf(runs->after, m_after, message);
        const Content *input = inputOfRun(inputOfRun(runs->before) ? runs->before : runs->after);
        message.before.insert(ReviewedMessage::inputPart, input ? input->data : QByteArray());
    }
    return effect;
}

} // namespace millrace
