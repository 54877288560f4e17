// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What an edit does to messages, and the words for it. The words say "would", because only a
/// simulation has run. All types are plain values, and no function can fail. See
/// docs/reference/review.md.

#include "engine/model/config/property_spec.h"
#include "engine/model/testing/test_results.h"

#include <QStringList>

#include <algorithm>
#include <vector>

namespace millrace {

/// Marks the words for effects, like SpecText. Commands print them in English.
struct EffectText
{
    MILLRACE_DECLARE_TR_NOOP(EffectText)
};

/// One thing that an edit does to a message. A message can have several.
struct MessageEffect
{
    /// The worst comes first.
    enum class Kind {
        Failing,
        NoReply, ///< The sender had a reply, and now gets none or an empty one.
        NoLongerSent, ///< To a destination that is still enabled.
        NoLongerFiltered,
        TestDiffers, ///< A saved test expects another result.
        DestinationGone, ///< It was disabled or removed.
        BecomesEmpty, ///< A field that a destination got with a value is now empty or missing.
        BecomesInvalid, ///< Likewise, it no longer has a value that its type allows.
        OtherEncoding, ///< The message is not ASCII, and the source would decode it in another way.
        Repaired, ///< It would no longer fail. The stored message is still failed.
        DestinationAdded, ///< It was enabled or added.
        ContentChanges,
        ReplyChanges,
        OtherChange, ///< Of a setting, of what a script writes, or of what nobody gets.
        NotReproduced, ///< The channel has no edit, but the stored result is another one.
        PartlyChecked, ///< A run has read the global object `field`, which could not be copied.
        Same,
    };

    Kind kind = Kind::Same;
    QString part = {}; ///< The key of TestResults that shows it best, such as "d1/sent".
    QString field = {}; ///< Such as "OBX-6", or empty for the whole part. A name may be data.

    /// Returns whether a deployment stops for it.
    bool isHarmful() const { return kind <= Kind::TestDiffers; }
    bool operator==(const MessageEffect &) const = default;
};

/// Returns the field of a difference without its indexes, or an empty string for a line of text.
QString effectField(const TestDifference &difference);

/// A message, a sample or a saved test, before and after an edit.
struct ReviewedMessage
{
    /// The key in `before` of what the channel was given.
    static inline const QString inputPart = u"input"_s;

    std::vector<MessageEffect> effects = {}; ///< The worst first. It is not empty.
    MessageId id = 0; ///< Set if it is stored.
    QString name = {}; ///< That of the patient, the sample or the test.
    QString type = {}; ///< Such as "ORU-R01".
    std::vector<TestDifference> differences = {}; ///< The first ones. Long values are shortened.
    /// What is worth showing of the results. Both are empty if they would take too much memory.
    TestResults before = {};
    TestResults after = {};
    QString test = {}; ///< The folder of a saved test.

    bool has(const MessageEffect &effect) const { return std::ranges::count(effects, effect) > 0; }
};

/// The messages that have one effect.
struct EffectGroup
{
    MessageEffect effect;
    qint64 count = 0;
    qint64 worstCount = 0; ///< Of those, the ones that have no worse effect.
};

/// What an edit changes for some messages, compared with the version before it.
struct EditEffect
{
    using Kind = MessageEffect::Kind;

    qint64 total = 0; ///< Includes the messages that could not be compared, but no tests.
    std::vector<EffectGroup> groups = {}; ///< The worst first.
    /// The newest first. A large group lacks its older ones.
    std::vector<ReviewedMessage> messages = {};

    /// Counts a message with `effects` in the groups. It does not change `total`.
    void count(const std::vector<MessageEffect> &effects);
    /// Counts `message`, also in `total`, and appends it.
    void add(ReviewedMessage message);

    /// Returns the number of messages whose worst effect is of this kind.
    qint64 countOf(Kind kind) const;
    qint64 compared() const;
    /// Returns the number of messages for which the edit changes something.
    qint64 different() const;
    /// Returns whether a message is partly checked, even if it has a worse effect too.
    bool isPartlyChecked() const;
    Kind worstKind() const { return groups.empty() ? Kind::Same : groups.front().effect.kind; }
    bool isHarmful() const { return !groups.empty() && groups.front().effect.isHarmful(); }
};

/// A number of messages, and what is true of them.
struct EffectCount
{
    qint64 count = 0;
    QString words; ///< In English, such as "would now fail". The UI translates it as EffectText.
    std::optional<MessageEffect::Kind> kind = {}; ///< The worst. Unset if they were not checked.
};
/// Returns the counts that are not zero, the worst first. Each message is in one, by its worst
/// effect. The last two are for those that are the same and those that were not checked.
std::vector<EffectCount> effectCounts(const EditEffect &effect);

/// Returns an English title such as "Would now fail at %1" or "%1: %2 would change". `%1` stands
/// for the connector of the part, and `%2` for the field. The UI translates it as EffectText.
QString effectTitle(const MessageEffect &effect);

} // namespace millrace
