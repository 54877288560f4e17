// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/review/effects/effect_text.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/hl7_names.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

struct EffectTr
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::Review)
};

QString translatedEffect(const QString &english)
{
    return QCoreApplication::translate("EffectText", qUtf8Printable(english));
}

// Without a connector, this returns an empty string unless all destinations that have the setting
// `key` call it the same.
QString settingLabelOf(const QString &key, const ConnectorConfig *connector)
{
    const QByteArray wanted = key.toUtf8();
    std::set<QString> labels;
    for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
        const auto spec = std::ranges::find(type.properties, wanted, &PropertySpec::key);
        const bool mayBeType = type.mode == ConnectorMode::Destination
            && (!connector || connector->transportName == type.transportName);
        if (mayBeType && spec != type.properties.end())
            labels.insert(spec->label);
    }
    return labels.size() == 1
        ? QCoreApplication::translate("PropertySpec", qUtf8Printable(*labels.begin()))
        : QString();
}

// Turns "settings/remotePort" into "Remote port", and "channelMap/id" into "Variable id".
QString labelWithinConnector(const QString &name, const ConnectorConfig *connector)
{
    const QString kind = name.section(u'/', 0, 0);
    const QString key = name.section(u'/', 1);
    if (kind == u"settings") {
        const QString label = settingLabelOf(key, connector);
        return label.isEmpty() ? key : label;
    }
    if (kind.endsWith(u"Map"))
        return EffectTr::tr("Variable %1").arg(shownFieldName(key));
    if (kind == u"metaData")
        return EffectTr::tr("Column %1").arg(key);
    if (kind == u"warnings")
        return EffectTr::tr("Warnings");
    return resultPartLabel(name).isEmpty() ? name : resultPartLabel(name);
}

QString connectorOfEffect(const MessageEffect &effect, const EditReview &review)
{
    const MetaDataId id = connectorOfPart(effect.part);
    const ConnectorConfig *connector = review.edited.channel.connector(id);
    if (!connector && review.baseline)
        connector = review.baseline->channel.connector(id);
    return connectorLabel(id, connector ? connector->name : QString()).trimmed();
}

QString objectionTo(const EffectGroup &group, const EditReview &review)
{
    using enum MessageEffect::Kind;
    const int count = int(group.count);
    const QString connector = connectorOfEffect(group.effect, review);
    switch (group.effect.kind) {
    case Failing:
        return EffectTr::tr("%n message(s) would fail at %1.", nullptr, count).arg(connector);
    case NoReply:
        return EffectTr::tr("The sender would get no reply to %n message(s).", nullptr, count);
    case NoLongerSent:
        return EffectTr::tr("%1 would no longer get %2 of these messages.")
            .arg(connector, grouped(count));
    case NoLongerFiltered:
        return EffectTr::tr("%1 would get %n message(s) that it does not get now.", nullptr, count)
            .arg(connector);
    case TestDiffers:
        return EffectTr::tr("%n saved test(s) expect a different value of %1.", nullptr, count)
            .arg(fieldLabelIn(group.effect.part, group.effect.field, review.edited.channel));
    default: return {};
    }
}

bool isChangeOfValue(MessageEffect::Kind kind)
{
    return kind >= MessageEffect::Kind::ContentChanges && kind <= MessageEffect::Kind::OtherChange;
}

bool isChangeOfSetting(const MessageEffect &effect)
{
    return effect.kind == MessageEffect::Kind::OtherChange && effect.part.contains(u"/settings/");
}

// Returns a short name for what changes, such as "PID-7" or "Remote port".
QString nameOfChange(const MessageEffect &effect, const ChannelConfig &channel)
{
    if (effect.kind == MessageEffect::Kind::ReplyChanges)
        return EffectTr::tr("Reply");
    if (!effect.field.isEmpty())
        return shownFieldName(effect.field);
    if (effect.kind == MessageEffect::Kind::ContentChanges)
        return EffectTr::tr("Content");
    const QString label = partLabel(effect.part, channel);
    return effect.part.startsWith(u"write") ? label : label.section(u" · "_s, -1);
}

QString listOfNames(QStringList names)
{
    constexpr qsizetype maxNames = 2;
    names.removeDuplicates();
    if (names.size() > maxNames) {
        return EffectTr::tr("%1 and %2 more")
            .arg(names.first(maxNames).join(u", "_s), grouped(names.size() - maxNames));
    }
    return names.size() == 1 ? names.front() : EffectTr::tr("%1 and %2").arg(names[0], names[1]);
}

// Returns the counts, in which a message is the same if only a setting changes for it. An edit is
// not the reason why a stored result was not reproduced.
EditEffect countedEffect(const EditEffect &effect, ReviewOf subject)
{
    using enum MessageEffect::Kind;
    EditEffect counted{effect.total, effect.groups};
    for (EffectGroup &group : counted.groups) {
        if (isChangeOfSetting(group.effect)
            || (group.effect.kind == NotReproduced && subject != ReviewOf::UneditedChannel))
            group.effect = {Same};
    }
    std::ranges::stable_sort(counted.groups, {}, [](const EffectGroup &group) {
        return std::pair(group.effect.kind, -group.count);
    });
    return counted;
}

// Returns the names of the values that change, the worst and most frequent first.
QString changedValuesOf(const EditEffect &effect, const ChannelConfig &channel)
{
    QStringList names;
    for (const EffectGroup &group : effect.groups) {
        if (isChangeOfValue(group.effect.kind) && effect.countOf(group.effect.kind) > 0)
            names << nameOfChange(group.effect, channel);
    }
    return listOfNames(names);
}

// Returns text such as "PID-7 would become invalid", for a kind that harmsValue().
QString harmedValuesOf(const EditEffect &effect, MessageEffect::Kind kind,
                       const ChannelConfig &channel)
{
    QStringList names;
    for (const EffectGroup &group : effect.groups) {
        if (group.effect.kind == kind)
            names << nameOfChange(group.effect, channel);
    }
    if (names.isEmpty())
        return {};
    return (kind == MessageEffect::Kind::BecomesEmpty ? EffectTr::tr("%1 would become empty")
                                                      : EffectTr::tr("%1 would become invalid"))
        .arg(listOfNames(names));
}

QString exampleValueText(const std::optional<QString> &value)
{
    constexpr qsizetype maxLength = 24;
    const QString text = value.value_or(QString()).simplified();
    if (text.isEmpty())
        return EffectTr::tr("empty");
    return text.size() > maxLength ? QString(text.left(maxLength) + u'…') : text;
}

QString messageCountsOf(const EditEffect &effect, const ChannelConfig &channel)
{
    const int total = int(effect.total);
    if (effect.compared() == 0)
        return EffectTr::tr("%n message(s) not checked", nullptr, total);

    QStringList parts;
    for (const auto &[count, words, kind] : effectCounts(effect)) {
        if (kind && harmsValue(*kind)) {
            parts << EffectTr::tr("%1 in %2 of %3")
                         .arg(harmedValuesOf(effect, *kind, channel), grouped(count),
                              grouped(total));
        } else if (parts.isEmpty() && kind && isChangeOfValue(*kind)) {
            parts << EffectTr::tr("%1 would change in %2 of %3")
                         .arg(changedValuesOf(effect, channel), grouped(count), grouped(total));
        } else if (parts.isEmpty()) {
            parts << EffectTr::tr("%1 of %n message(s) %2", nullptr, total)
                         .arg(grouped(count), translatedEffect(words));
        } else if (kind != MessageEffect::Kind::Same) {
            parts << grouped(count) + u' ' + translatedEffect(words);
        }
    }
    // Each message is counted once, but a lost value must not hide an invalid one.
    const QString invalid = harmedValuesOf(effect, MessageEffect::Kind::BecomesInvalid, channel);
    if (!invalid.isEmpty() && effect.countOf(MessageEffect::Kind::BecomesInvalid) == 0)
        parts << invalid;
    if (effect.isPartlyChecked() && effect.countOf(MessageEffect::Kind::PartlyChecked) == 0)
        parts << translatedEffect(u"partly checked"_s);
    return parts.join(u", "_s);
}

// An edited setting that no run shows is named only if nothing else is, because it may be the
// cause.
QStringList changedSettingsOf(const EditReview &review, const EditEffect &counted)
{
    QStringList names;
    for (const EffectGroup &group : review.effect.groups) {
        if (isChangeOfSetting(group.effect))
            names << nameOfChange(group.effect, review.edited.channel);
    }
    if (counted.different() == 0 && !review.changesSourceType() && !review.changesSourceAddress())
        names << review.unreplayedEdits;
    return names;
}

} // namespace

QString partLabel(const QString &part, const ChannelConfig &channel)
{
    const QString first = part.section(u'/', 0, 0);
    const QString rest = part.section(u'/', 1);
    if (part == ReviewedMessage::inputPart)
        return EffectTr::tr("Input");
    if (rest.isEmpty())
        return part == u"refused" ? resultPartLabel(u"error"_s) : part;

    const auto numberAfter = [&first](QStringView word) { return first.mid(word.size()); };
    if (first.startsWith(u"message"))
        return EffectTr::tr("Message %1 · %2")
            .arg(numberAfter(u"message"), partLabel(rest, channel));
    if (first == u"deploy")
        return EffectTr::tr("Deploy script");
    if (first.startsWith(u"attachment"))
        return EffectTr::tr("Attachment %1").arg(numberAfter(u"attachment"));
    if (first.startsWith(u"write")) {
        return EffectTr::tr("Write %1 · %2")
            .arg(numberAfter(u"write"),
                 rest == u"call" ? EffectTr::tr("Call") : EffectTr::tr("Content"));
    }

    const MetaDataId id = connectorOfPart(part);
    const ConnectorConfig *connector = channel.connector(id);
    return u"%1 · %2"_s.arg(connectorLabel(id, connector ? connector->name : QString()).trimmed(),
                            labelWithinConnector(rest, connector));
}

QString shownFieldName(const QString &name)
{
    static const QRegularExpression harmless(
        uR"(^([A-Z][A-Z0-9]{2}(\[[\d*]+\])?(\^[A-Z0-9]{0,3}|-[\d.*\[\]]+)?)?$)"_s);
    return isMaskOn() && !name.contains(harmless) ? masked(name) : name;
}

QString fieldLabelIn(const QString &part, const QString &field, const ChannelConfig &channel)
{
    if (field.isEmpty())
        return partLabel(part, channel);

    static const QRegularExpression hl7(
        uR"(\A([A-Z][A-Z0-9]{2})(?:\[\d+\])?-(\d+)(?:\[\d+\])?(?:\.(\d+))?)"_s);
    const QRegularExpressionMatch match = hl7.match(field);
    if (!match.hasMatch())
        return shownFieldName(field);
    const QString name = Hl7Names().label(match.captured(1), match.captured(2).toInt(),
                                          match.captured(3).toInt());
    return QString(shownFieldName(field) + u' ' + name).trimmed();
}

QString effectText(const MessageEffect &effect, const EditReview &review)
{
    const ChannelConfig &channel = review.edited.channel;
    QString field = fieldLabelIn(effect.part, effect.field, channel);
    if (effect.kind == MessageEffect::Kind::OtherChange && !effect.field.isEmpty())
        field = partLabel(effect.part, channel) + u": "_s + field;

    // A title may lack either placeholder, so both are added and then cut off again.
    const QString title = translatedEffect(effectTitle(effect)) + u"\n%1%2"_s;
    return title.arg(connectorOfEffect(effect, review).simplified(), field.simplified())
        .section(u'\n', 0, 0);
}

bool harmsValue(MessageEffect::Kind kind)
{
    return kind == MessageEffect::Kind::BecomesEmpty || kind == MessageEffect::Kind::BecomesInvalid;
}

Token effectColor(MessageEffect::Kind kind)
{
    using enum MessageEffect::Kind;
    if (kind <= NoLongerSent || harmsValue(kind))
        return Token::Error;
    if (kind <= OtherEncoding || kind == PartlyChecked)
        return Token::Warning;
    return kind == Same ? Token::Text2 : Token::Text;
}

QString uncheckedReasonText(const UncheckedMessages &unchecked)
{
    return translatedEffect(unchecked.reasonText());
}

QString reviewCountText(const EditReview &review, ReviewOf subject)
{
    QStringList parts;
    if (!review.problem.isEmpty())
        parts << EffectTr::tr("The edit has a problem");
    if (review.changesSourceType())
        parts << EffectTr::tr("The source type would change");
    if (review.changesSourceAddress())
        parts << EffectTr::tr("The source's address would change");

    const EditEffect counted = countedEffect(review.effect, subject);
    const QStringList settings = changedSettingsOf(review, counted);
    const qint64 same = counted.countOf(MessageEffect::Kind::Same);
    const bool changesSettings = !settings.isEmpty() || review.changesSourceAddress();
    if (counted.total > 0 && !(changesSettings && same > 0 && same == counted.compared()))
        parts << messageCountsOf(counted, review.edited.channel);
    else if (same < counted.total)
        parts << EffectTr::tr("%n message(s) not checked", nullptr, int(counted.total - same));
    if (!settings.isEmpty()) {
        parts.insert(counted.different() > 0 ? parts.size() : 0,
                     (subject == ReviewOf::DeployedEdit ? EffectTr::tr("%1 changed")
                                                        : EffectTr::tr("%1 would change"))
                         .arg(listOfNames(settings)));
    }
    if (const qint64 tests = review.effect.countOf(MessageEffect::Kind::TestDiffers))
        parts << EffectTr::tr("%n test(s) would fail", nullptr, int(tests));

    // "No change" alone would promise more than the messages can show.
    if (parts.size() == 1 && counted.different() == 0 && review.unreachedEdits > 0)
        parts << EffectTr::tr("%n edit(s) not checked", nullptr, review.unreachedEdits);
    return parts.isEmpty() ? EffectTr::tr("No messages to check") : parts.join(u" · "_s);
}

QString reviewExampleText(const EditReview &review)
{
    const EditEffect counted = countedEffect(review.effect, ReviewOf::Edit);
    const MessageEffect::Kind kind = counted.worstKind();
    if (isMaskOn() || !(harmsValue(kind) || kind == MessageEffect::Kind::ContentChanges))
        return {};

    const MessageEffect &worst = counted.groups.front().effect;
    for (const ReviewedMessage &message : review.effect.messages) {
        for (const TestDifference &each : message.differences) {
            const bool isLost = each.actual.value_or(QString()).isEmpty();
            const bool fits = each.part == worst.part && effectField(each) == worst.field
                && (isLost || kind != MessageEffect::Kind::BecomesEmpty);
            if (fits && !worst.field.isEmpty() && message.has(worst))
                return u"%1: %2 → %3"_s.arg(worst.field, exampleValueText(each.expected),
                                            exampleValueText(each.actual));
        }
    }
    return {};
}

Token reviewCountColor(const EditReview &review)
{
    if (!review.problem.isEmpty() || review.changesSourceType())
        return Token::Error;
    if (review.changesSourceAddress() && !review.effect.isHarmful())
        return Token::Warning;
    if (review.effect.total > 0 && review.effect.groups.empty())
        return Token::Warning;
    return effectColor(countedEffect(review.effect, ReviewOf::Edit).worstKind());
}

QStringList objectionsTo(const EditReview &review)
{
    QStringList sentences;
    if (!review.problem.isEmpty())
        sentences << (isMaskOn() ? masked(review.problem) : review.problem);
    if (review.changesSourceType()) {
        sentences << EffectTr::tr("The source connector would change from %1 to %2.")
                         .arg(review.baseline->channel.source.transportName,
                              review.edited.channel.source.transportName);
    }
    for (const EffectGroup &group : review.effect.groups) {
        if (group.effect.isHarmful())
            sentences << objectionTo(group, review);
    }
    return sentences;
}

} // namespace millrace::ui
