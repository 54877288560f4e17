// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/testing/kept_sample.h"

#include <QHash>

#include <map>
#include <optional>
#include <set>

namespace millrace::authoring {

/// Chooses a few messages that together show the shapes of many. It keeps no content. Reentrant.
///
/// A shape is a set of features, such as "has PV1", "PID-3 repeats" or "OBX-5 is a number". The
/// most usual message of each type is chosen first. Each further one adds the most features that
/// the chosen ones of its type do not cover. Lacking a part that others have is a feature too.
///
/// Each destination that got a message gets a sample. Messages that went to none test little, so
/// they get only a few.
class ShapeCensus
{
public:
    /// `dataType` is that of the messages. Those that it cannot read form a type of their own.
    explicit ShapeCensus(DataTypeConfig dataType) : m_dataType(std::move(dataType)) {}

    /// Adds a message. Of equal ones, the last is chosen, since it will be pruned last.
    /// `connectors` has those at which it was sent, queued or failed.
    void add(MessageId id, Timestamp receivedDate, const QByteArray &content,
             const std::set<MetaDataId> &connectors = {});
    /// Returns `limit` messages, fewer if the others add nothing, and more only if a destination
    /// would otherwise have none.
    std::vector<KeptSample> choose(size_t limit) &&;

private:
    struct Feature
    {
        SampleTrait trait;
        int weight = 0;
        int parent = -1; ///< For Present and Missing, the Present feature of the enclosing part.
    };
    using Features = std::set<int>; ///< Indexes of m_features.
    struct Shape
    {
        KeptSample sample;
        Features features = {};
        std::set<MetaDataId> connectors = {};
    };
    struct Type
    {
        std::vector<Shape> shapes;
        Features covered;
    };

    int featureId(const Feature &feature, const QString &detail = {});
    int addPart(Shape &shape, const QString &part, int parent);
    void readHl7(Shape &shape, const QByteArray &content);
    void readTree(Shape &shape, const QByteArray &content);
    void addMissingParts(Type &type);
    static const Shape &usualShape(const Type &type);
    int gainOf(const Type &type, int feature) const;
    int gainOf(const Type &type, const Shape &shape) const;
    std::optional<KeptSample> takeBest(const std::vector<Type *> &types,
                                       std::optional<MetaDataId> connector);
    KeptSample take(Type &type, const Shape &shape);

    const DataTypeConfig m_dataType;
    std::vector<Feature> m_features;
    QHash<QString, int> m_ids;
    std::map<QString, Type> m_types;
    std::map<QString, Type> m_filteredTypes;
    std::set<MetaDataId> m_connectorsWithoutSample;
    Features m_covered; ///< In any type.
};

} // namespace millrace::authoring
