// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides which content a field is read from, for both searches and columns. A stage is written
/// before the path, as in `sent:PID-5`, `sent[Lab]:PID-5` or `all:PID-5`. The functions are
/// thread-safe.

#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_query.h"

namespace millrace {

/// A field as it is written. The path is not validated.
struct StagedField
{
    QString path;
    std::vector<ContentType> types = {}; ///< One, or fieldContentTypes(). Empty if none is named.
    QString connector = {}; ///< A name or metadata ID. Empty means any.

    /// Splits `text` after its stage, if it has one.
    static StagedField parse(const QString &text);
    QString toString() const;
};

/// Returns the connector that has this name or metadata ID.
std::optional<MetaDataId> connectorNamed(const ChannelConfig &channel, const QString &name);
/// Returns what StagedField::connector calls a connector: its name, if that is unambiguous.
QString nameInStage(const ChannelConfig &channel, MetaDataId connector);
/// Returns what precedes a path in one content of a message. That is empty for Raw.
QString stagePrefix(const ChannelConfig &channel, MetaDataId connector, ContentType type);

/// Returns the segment of a path such as "PID-5.1", in upper case, or an empty string.
QString segmentOfPath(const QString &path);

/// The contents that one field is read from.
class FieldStages
{
public:
    /// What a content is to the field.
    enum class Role {
        None,
        Read,
        Fallback, ///< It is read instead of Raw if that lacks the field's segment.
    };

    /// Uses the `field`, `types` and `connector` of `condition`. `searched` is
    /// MessageQuery::connectors.
    explicit FieldStages(const ContentCondition &condition,
                         const std::vector<MetaDataId> &searched = {});

    Role roleOf(MetaDataId connector, ContentType type) const;
    /// Returns the types that can have a role.
    std::vector<ContentType> types() const;
    /// Returns whether the field is of MSA or ERR, and has no stage.
    bool hasFallback() const { return m_hasFallback; }
    bool coversAllStages() const { return m_types.size() > 1; }

private:
    std::vector<ContentType> m_types;
    std::vector<MetaDataId> m_connectors;
    bool m_hasFallback = false;
};

/// Returns the label of the valid search `line`, with `prefix` before each field that has no stage
/// and is not in parentheses.
QString withStagePrefix(const QString &line, const QString &prefix);

} // namespace millrace
