// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/value_offers.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_stage.h"

#include <QCoreApplication>
#include <QSet>

namespace millrace::search_aids {

namespace {

struct PlaceTr
{
    Q_DECLARE_TR_FUNCTIONS(SearchPlaces)
};

void addOnce(std::vector<size_t> &ascending, size_t last)
{
    if (ascending.empty() || ascending.back() != last)
        ascending.push_back(last);
}

QString keyOf(const ContentValue &value)
{
    return value.path + u'\n' + value.value.toCaseFolded() + u'\n' + value.code.toCaseFolded();
}

} // namespace

void ValueOffers::add(SampledMessage message)
{
    ++m_seen;
    const auto fits = [this](QStringView text) { return m_typed.fitOf(text) != Fit::None; };
    const QByteArray *raw = nullptr;
    QSet<QString> inRaw;
    bool hasValue = false;
    for (const StageContent &content : message.contents) {
        const bool isRaw = content.type == ContentType::Raw;
        if (raw && content.message == *raw)
            continue;
        raw = isRaw ? &content.message : raw;

        for (ContentValue &value : valuesIn(content, fits)) {
            if (isRaw)
                inRaw.insert(keyOf(value));
            else if (isEchoInResponse(content, value) || inRaw.contains(keyOf(value)))
                continue;
            addValue(message, content, std::move(value));
            hasValue = true;
        }
    }

    if (hasValue) {
        m_bytes += message.bytes();
        m_messages.push_back(std::move(message));
    }
}

void ValueOffers::addValue(const SampledMessage &message, const StageContent &content,
                           ContentValue value)
{
    const ChannelConfig &channel = *message.channel->config;
    const QString stage = stagePrefix(channel, content.connector, content.type);
    const auto entryOf = [&](const ContentValue &each) {
        const QString key = stage + keyOf(each);
        auto known = m_entryByKey.find(key);
        if (known == m_entryByKey.end()) {
            known = m_entryByKey.insert(key, m_entries.size());
            m_entries.push_back({each, content.type, stage, nameInStage(channel, content.connector),
                                 m_typed.fitOf(each.value)});
        }
        addOnce(m_entries[*known].messages, m_messages.size());
        return *known;
    };
    addOnce(m_messagesByValue[value.value.toCaseFolded()], m_messages.size());

    const QString code = std::exchange(value.code, {});
    const size_t general = entryOf(value);
    m_entries[general].general = general;
    if (code.isEmpty()) {
        m_entries[general].occursWithoutCode = true;
        return;
    }

    value.code = code;
    const size_t known = m_entries.size();
    m_entries[entryOf(value)].general = general;
    m_entries[general].codes += m_entries.size() > known ? 1 : 0;
}

bool ValueOffers::isFull(const Limits &limits) const
{
    constexpr size_t maxEntries = 50'000;
    return m_seen >= limits.messages || m_bytes >= limits.bytes || m_entries.size() >= maxEntries;
}

// A flag such as "HH" occurs with many codes. It is then offered for all of them at once, and for
// only the most frequent by themselves.
std::vector<const ValueOffers::Entry *> ValueOffers::ranked() const
{
    constexpr int maxCodesPerValue = 3;
    std::vector<const Entry *> entries;
    for (const Entry &entry : m_entries) {
        if (!entry.value.code.isEmpty() || entry.occursWithoutCode
            || entry.codes > maxCodesPerValue)
            entries.push_back(&entry);
    }
    std::ranges::stable_sort(entries, {}, [](const Entry *entry) {
        return std::tuple(entry->fit, -std::ssize(entry->messages), entry->type);
    });

    std::vector<int> codes(m_entries.size());
    std::vector<const Entry *> kept;
    for (const Entry *entry : entries) {
        if (entry->value.code.isEmpty() || ++codes[entry->general] <= maxCodesPerValue)
            kept.push_back(entry);
    }
    return kept;
}

Offer ValueOffers::offerOf(const Entry &entry) const
{
    const ContentValue &value = entry.value;
    const QString path = value.shownPath();
    SearchCompletion completion{.text = value.value,
                                .condition = equalityCondition(entry.stage + path, value.value),
                                .place = placeText(path, entry.type, entry.connector),
                                .meaning = value.name(),
                                .field = path,
                                .messages = std::ssize(entry.messages),
                                .isPartial = true};
    if (!value.code.isEmpty()) {
        completion.condition += u" where "_s + equalityCondition(value.codePath, value.code);
        completion.place += u" where %1 is %2"_s.arg(value.codePath, value.code);
        if (!value.codeText.isEmpty())
            completion.meaning = value.codeText;
    }
    return {completion, entry.fit};
}

std::vector<Offer> ValueOffers::offers(size_t count, Sample sample, const IsOver &isOver) const
{
    std::vector<Offer> offers;
    for (const Entry *entry : ranked()) {
        if (offers.size() == count)
            break;
        if (!canBeOffered(entry->value.value) || !canBeOffered(entry->value.code))
            continue;

        Offer offer = offerOf(*entry);
        ConditionCheck check(offer.completion.condition);
        if (!check.holds(m_messages[entry->messages.front()]))
            continue; // No search can say it, as for a member that is named "*".

        if (sample == Sample::Complete && !isOver()) {
            offer.completion.messages = std::ranges::count_if(
                m_messagesByValue.value(entry->value.value.toCaseFolded()),
                [&](size_t message) { return check.holds(m_messages[message]); });
            offer.completion.isPartial = false;
        }
        offers.push_back(std::move(offer));
    }
    return offers;
}

QString placeText(const QString &path, ContentType type, const QString &connector)
{
    if (type == ContentType::Sent)
        return PlaceTr::tr("%1 as sent to %2").arg(path, connector);
    if (type == ContentType::Response)
        return PlaceTr::tr("%1 in the response of %2").arg(path, connector);
    return path;
}

bool isEchoInResponse(const StageContent &content, const ContentValue &value)
{
    return content.type == ContentType::Response && value.field.segment == u"MSH";
}

} // namespace millrace::search_aids
