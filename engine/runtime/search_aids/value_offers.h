// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/runtime/search_aids/content_values.h"
#include "engine/runtime/search_aids/typed_text.h"

#include <QHash>

namespace millrace::search_aids {

/// Collects the values in Raw, Sent and Response that fit a typed text, each with the place where
/// it occurs. Not thread-safe.
class ValueOffers
{
public:
    explicit ValueOffers(TypedText typed) : m_typed(std::move(typed)) {}

    void add(SampledMessage message);
    bool isEmpty() const { return m_entries.empty(); }
    bool isFull(const Limits &limits) const;

    /// Whether the added messages were all that may have such a value.
    enum class Sample { Complete, Partial };
    /// Returns the best `count`. In a complete sample, the search's matcher counts them until
    /// `isOver`. The others get the number of messages in which they were seen, and are partial.
    std::vector<Offer> offers(size_t count, Sample sample, const IsOver &isOver) const;

private:
    /// One value in one field of one stage, with or without a code.
    struct Entry
    {
        ContentValue value;
        ContentType type = ContentType::Raw;
        QString stage; ///< See stagePrefix().
        QString connector;
        Fit fit = Fit::None;
        std::vector<size_t> messages = {};
        size_t general = 0; ///< The entry of the same value without a code, which may be this one.
        int codes = 0; ///< For a general entry, with how many it occurs.
        bool occursWithoutCode = false;
    };

    void addValue(const SampledMessage &message, const StageContent &content, ContentValue value);
    std::vector<const Entry *> ranked() const;
    Offer offerOf(const Entry &entry) const;

    TypedText m_typed;
    std::vector<SampledMessage> m_messages; ///< Those that have a value that fits.
    qint64 m_seen = 0;
    qint64 m_bytes = 0;
    std::vector<Entry> m_entries;
    QHash<QString, size_t> m_entryByKey;
    QHash<QString, std::vector<size_t>> m_messagesByValue; ///< In folded case, wherever it is.
};

/// Returns a text such as "OBX-5 as sent to Lab". `connector` is a name.
QString placeText(const QString &path, ContentType type, const QString &connector);
/// Returns whether `value` is in the header of an acknowledgment, which only mirrors the message.
bool isEchoInResponse(const StageContent &content, const ContentValue &value);

} // namespace millrace::search_aids
