// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/sample_repository.h"

#include "engine/base/literals.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

const QString keptSamplesCategory = u"channelSamples"_s;

QJsonObject keptSampleToJson(const KeptSample &sample)
{
    return {{u"kind"_s, int(sample.kind)},
            {u"id"_s, sample.id},
            {u"name"_s, sample.name},
            {u"content"_s, QString::fromLatin1(sample.content.toBase64())},
            {u"message"_s, sample.messageId},
            {u"received"_s, sample.receivedDate},
            {u"trait"_s, int(sample.trait.kind)},
            {u"part"_s, sample.trait.part},
            {u"others"_s, sample.others}};
}

KeptSample keptSampleFromJson(const QJsonObject &json)
{
    return {.kind = KeptSample::Kind(json[u"kind"].toInt()),
            .id = json[u"id"].toString(),
            .name = json[u"name"].toString(),
            .content = QByteArray::fromBase64(json[u"content"].toString().toLatin1()),
            .messageId = json[u"message"].toInteger(),
            .receivedDate = json[u"received"].toInteger(),
            .trait = {SampleTrait::Kind(json[u"trait"].toInt()), json[u"part"].toString()},
            .others = json[u"others"].toInt()};
}

} // namespace

Result<SampleRepository::Samples> SampleRepository::read(const ChannelId &id) const
{
    ASSIGN_OR_RETURN(const auto stored, m_store.setting(keptSamplesCategory, id));
    const QJsonArray array = QJsonDocument::fromJson(stored.value_or(QString()).toUtf8()).array();
    Samples samples;
    for (const QJsonValue entry : array)
        samples.push_back(keptSampleFromJson(entry.toObject()));
    return samples;
}

Result<void> SampleRepository::modify(const ChannelId &id,
                                      const std::function<void(Samples &)> &change)
{
    constexpr qsizetype maxBytes = 16 << 20;
    const std::lock_guard lock(m_changeMutex);
    const Result<Samples> stored = read(id);
    if (!stored && stored.error().code != ErrorCode::Corrupt)
        return stored.error();

    Samples samples = stored ? *stored : Samples();
    change(samples);
    if (samples.empty())
        return removeChannel(m_store, id);

    QJsonArray array;
    qsizetype bytes = 0;
    for (const KeptSample &sample : samples) {
        bytes += sample.content.size();
        if (bytes > maxBytes)
            return Error{ErrorCode::Invalid,
                         u"The pasted samples would exceed 16 MiB. Add a file instead."_s};
        array.append(keptSampleToJson(sample));
    }
    return m_store.saveSetting(
        keptSamplesCategory, id,
        QString::fromUtf8(QJsonDocument(array).toJson(QJsonDocument::Compact)));
}

Result<void> SampleRepository::removeChannel(ConfigurationStore &store, const ChannelId &id)
{
    return store.removeSetting(keptSamplesCategory, id);
}

} // namespace millrace
