// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The distinct words of 256 messages with consecutive IDs, from which a search learns which of
/// them it need not read. docs/reference/storage.md has the layout.
///
/// A word is a run of letters and digits outside Base64, without case and accents. If a message
/// contains "Lee^Ann", one of its words contains "lee" and one contains "ann". So a list can name
/// too many messages, but never too few.
///
/// Words that begin with `#` say which HL7 fields have the Base64. A search for `PID-5.1~^Lee` then
/// need not read the messages with a document in OBX-5.

#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_query.h"

#include <QSet>

#include <array>
#include <bitset>
#include <string>
#include <vector>

namespace millrace {

inline constexpr int wordListMessages = 256;
/// A list says in which groups of this many messages each word occurs.
inline constexpr int wordGroupMessages = 16;
/// Has one bit for each message of a list.
using ListedMessages = std::bitset<wordListMessages>;

/// Collects the words for one list. `position` is that of a message in it, from 0. Not thread-safe.
class WordListBuilder
{
public:
    /// Larger content is not worth reading for a list.
    static constexpr qint64 maxContentBytes = 16 << 20;
    /// The same for what remains without Base64.
    static constexpr qint64 maxTextBytes = 1 << 20;

    /// Adds a result of searchableContent(), which takes `storedBytes` when compressed. It leaves
    /// the message out if that or the list is too large.
    void addContent(int position, ContentType type, const QByteArray &content, qint64 storedBytes);
    void addColumnValue(int position, const QString &value);
    /// Makes every search read the message.
    void leaveOut(int position) { m_leftOut.set(size_t(position)); }
    bool isLeftOut(int position) const { return m_leftOut.test(size_t(position)); }

    QByteArray finish() const;

private:
    /// A word in `m_letters`. The slot is free if it has no groups.
    struct Slot
    {
        quint32 offset = 0;
        quint16 size = 0;
        quint16 groups = 0;
    };

    /// A word of up to 16 bytes that is known to be listed for a group.
    struct RecentWord
    {
        quint64 high = 0;
        quint64 low = 0;
        quint16 group = 0;

        bool operator==(const RecentWord &) const = default;
    };
    static constexpr int recentWordBits = 11;

    std::vector<std::string_view> unseenWords(const QByteArray &folded, quint16 group);
    void addWordsOfContent(int position, ContentType type, const QByteArray &content);
    void addWrapped(int position, ContentType type, const QByteArray &content);
    QByteArray skipBase64(int position, const QByteArray &content);
    void addText(int position, const QByteArray &text);
    void addFieldWords(int position, const QByteArray &message);
    void addValuesBesideBase64(int position, const QByteArray &message);
    void addWords(int position, const QByteArray &text);
    /// Returns false if it has left the message out instead.
    bool addWord(int position, std::string_view word);
    std::string_view wordIn(const Slot &slot) const;
    Slot &slotFor(std::string_view word);
    void growTable();

    /// A hash table with linear probing. Allocating each word would take a sixth of the time.
    std::vector<Slot> m_slots = std::vector<Slot>(4096);
    size_t m_wordCount = 0;
    std::string m_letters;
    /// Nearly all words recur, and this cache recognizes them much faster than the table.
    std::array<RecentWord, 1 << recentWordBits> m_recentWords;
    QByteArray m_lastSent; ///< In the current group.
    ListedMessages m_leftOut;
    quint16 m_groupsWithBase64 = 0;
    quint16 m_groupsWithWarnings = 0;
    bool m_hasSkippedBase64 = false; ///< In the current content.
    qint64 m_bytesLeft = 64 << 10;
    quint16 m_currentGroup = 0;
    QSet<QByteArray> m_contentsOfGroup; ///< Many stages and maps are the same.
};

/// The words that each match of a query must have. Immutable and thread-safe.
class WordQuery
{
public:
    /// `columns` are those of the query's channel.
    WordQuery(const MessageQuery &query, const std::vector<MetaDataColumn> &columns);

    /// Returns true if no list can help, as for a negation or the pattern `\d+`.
    bool isEmpty() const { return m_requirements.empty() && m_alternatives.empty(); }
    /// Returns the messages of a result of WordListBuilder::finish() that may match.
    ListedMessages candidatesIn(const QByteArray &list) const;

    /// What a word of a message must contain.
    struct Part
    {
        QByteArray text;
        bool startsWord = false;
        bool endsWord = false;
    };

private:
    struct Requirement
    {
        std::vector<Part> alternatives;
        bool mayBeInBase64 = false;
        bool isInWarningText = false;
        QByteArray fieldMark = {}; ///< Set if only the Base64 in one HL7 field matters.
    };

    void requireText(const ContentCondition &condition);
    void requireCondition(const QString &label);
    void requirePatient(const QString &words);

    quint16 groupsIn(const QByteArray &list) const;

    std::vector<Requirement> m_requirements;
    std::vector<std::vector<WordQuery>> m_alternatives; ///< See MessageQuery::alternatives.
};

} // namespace millrace
