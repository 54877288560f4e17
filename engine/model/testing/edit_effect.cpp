// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/testing/edit_effect.h"

#include "engine/base/check.h"

#include <QRegularExpression>

namespace millrace {

namespace {

QString wordsFor(MessageEffect::Kind kind)
{
    using enum MessageEffect::Kind;
    switch (kind) {
    case Failing: return EffectText::tr("would now fail");
    case NoReply: return EffectText::tr("would get no reply");
    case NoLongerSent:
    case DestinationGone: return EffectText::tr("would no longer be sent");
    case NoLongerFiltered: return EffectText::tr("would no longer be filtered");
    case TestDiffers: return {}; // A test is not one of the messages.
    case BecomesEmpty: return EffectText::tr("would lose a value");
    case BecomesInvalid: return EffectText::tr("would get an invalid value");
    case OtherEncoding: return EffectText::tr("would be decoded differently");
    case Repaired: return EffectText::tr("would now pass");
    case DestinationAdded: return EffectText::tr("would go to a new destination");
    case ContentChanges:
    case ReplyChanges:
    case OtherChange: return EffectText::tr("would change");
    case NotReproduced: return EffectText::tr("would differ from the stored result");
    case PartlyChecked: return EffectText::tr("partly checked");
    case Same: return EffectText::tr("would not change");
    }
    return {};
}

} // namespace

QString effectField(const TestDifference &difference)
{
    static const QRegularExpression index(uR"(\[(?:\d+|\*)\])"_s);
    return difference.field.startsWith(u"line ") ? QString()
                                                 : QString(difference.field).remove(index);
}

void EditEffect::count(const std::vector<MessageEffect> &effects)
{
    MILLRACE_CHECK(!effects.empty());
    for (const MessageEffect &effect : effects) {
        auto group = std::ranges::find(groups, effect, &EffectGroup::effect);
        if (group == groups.end()) {
            const auto kindOf = [](const EffectGroup &each) { return each.effect.kind; };
            group = groups.insert(std::ranges::upper_bound(groups, effect.kind, {}, kindOf),
                                  {effect});
        }
        ++group->count;
        group->worstCount += &effect == &effects.front() ? 1 : 0;
    }
}

void EditEffect::add(ReviewedMessage message)
{
    count(message.effects);
    total += message.effects.front().kind == Kind::TestDiffers ? 0 : 1;
    messages.push_back(std::move(message));
}

qint64 EditEffect::countOf(Kind kind) const
{
    qint64 sum = 0;
    for (const EffectGroup &group : groups)
        sum += group.effect.kind == kind ? group.worstCount : 0;
    return sum;
}

qint64 EditEffect::compared() const
{
    qint64 sum = 0;
    for (const EffectGroup &group : groups)
        sum += group.worstCount;
    return sum - countOf(Kind::TestDiffers);
}

qint64 EditEffect::different() const
{
    return compared() - countOf(Kind::Same) - countOf(Kind::NotReproduced)
        - countOf(Kind::PartlyChecked);
}

bool EditEffect::isPartlyChecked() const
{
    return std::ranges::any_of(
        groups, [](const EffectGroup &group) { return group.effect.kind == Kind::PartlyChecked; });
}

std::vector<EffectCount> effectCounts(const EditEffect &effect)
{
    std::vector<EffectCount> counts;
    for (const EffectGroup &group : effect.groups) {
        const QString words = wordsFor(group.effect.kind);
        if (group.worstCount == 0 || words.isEmpty())
            continue;
        const auto same = std::ranges::find(counts, words, &EffectCount::words);
        if (same == counts.end())
            counts.push_back({group.worstCount, words, group.effect.kind});
        else
            same->count += group.worstCount;
    }

    if (effect.total > effect.compared())
        counts.push_back({effect.total - effect.compared(), EffectText::tr("not checked")});
    return counts;
}

QString effectTitle(const MessageEffect &effect)
{
    using enum MessageEffect::Kind;
    const bool hasField = !effect.field.isEmpty();
    switch (effect.kind) {
    case Failing: return EffectText::tr("Would now fail at %1");
    case NoReply: return EffectText::tr("The sender would get no reply");
    case NoLongerSent: return EffectText::tr("Would no longer be sent to %1");
    case NoLongerFiltered: return EffectText::tr("Would no longer be filtered for %1");
    case TestDiffers:
        return hasField ? EffectText::tr("A test expects a different %2")
                        : EffectText::tr("A test expects a different result");
    case DestinationGone:
        return EffectText::tr("Would no longer be sent to %1, which is disabled or deleted");
    case BecomesEmpty:
        return hasField ? EffectText::tr("%1: %2 would become empty")
                        : EffectText::tr("%1: a value would become empty");
    case BecomesInvalid:
        return hasField ? EffectText::tr("%1: %2 would become invalid")
                        : EffectText::tr("%1: a value would become invalid");
    case OtherEncoding: return EffectText::tr("Not ASCII, so it would be decoded differently");
    case Repaired: return EffectText::tr("Would now pass at %1");
    case DestinationAdded: return EffectText::tr("Would now go to %1");
    case ContentChanges:
        return hasField ? EffectText::tr("%1: %2 would change")
                        : EffectText::tr("%1: the content would change");
    case ReplyChanges:
        return hasField ? EffectText::tr("Reply to the sender: %2 would change")
                        : EffectText::tr("The reply to the sender would change");
    case OtherChange: return EffectText::tr("%2 would change");
    case NotReproduced: return EffectText::tr("Would differ from the stored result: %2");
    case PartlyChecked: return EffectText::tr("Partly checked: %2 could not be copied");
    case Same: return EffectText::tr("Would not change");
    }
    return {};
}

} // namespace millrace
