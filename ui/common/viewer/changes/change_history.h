// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/viewer/changes/message_changes.h"

#include <map>
#include <set>

namespace millrace::ui {

/// Knows the versions of a message on its way to one destination, and who made each. It follows a
/// part from version to version by their alignments, because its index can change on the way.
///
/// Internal to messageChanges(). It cannot fail. Use it from one thread.
class ChangeHistory
{
public:
    /// The message at one stage.
    struct Version
    {
        QByteArray bytes;
        TextFormat format;
        NamedFields fields;
    };

    /// `source` must have Raw and Encoded content. `target` and `replay` may be null. `channel` and
    /// `replay` must outlive the history.
    ChangeHistory(const ConnectorMessage &source, const ConnectorMessage *target,
                  const ChannelConfig &channel, const MessageReplay *replay);

    const Version &raw() const { return *m_versions.front(); }
    const Version &last() const { return *m_stages.back().to; }
    bool endsWithSent() const { return m_stages.back().maker == Maker::Template; }
    MetaDataId lastConnector() const { return m_stages.back().connector; }
    /// Returns the alignment of raw() and last(), or null if their formats differ.
    const authoring::ContentAlignment *alignment() const { return m_whole.alignment.get(); }

    std::optional<ChangedField> dataTypeChange() const;
    /// Returns who has made a change between raw() and last(), in the order in which they ran.
    std::vector<ChangeAuthor> authorsOf(const authoring::PartChange &change) const;
    /// Returns the parts of raw() from which a mapping row has made a value of last(), if one has.
    std::optional<std::vector<int>> sourcesOf(int part) const;
    /// Names what that row has read in its transformer's input, which may differ from raw().
    QStringList inputsOf(int part, const PatientMask *mask) const;

private:
    /// Bridge leads from a stored version to that of the replay, or back.
    enum class Maker { Preprocessor, Transformer, Template, Step, Bridge };

    /// The way from one version to the next.
    struct Link
    {
        Maker maker = Maker::Bridge;
        MetaDataId connector = sourceMetaDataId;
        const Version *from = nullptr;
        const Version *to = nullptr;
        std::shared_ptr<const authoring::ContentAlignment> alignment = {}; ///< Null across formats.
        std::set<int> moved = {}; ///< Parts of `to`.
        QString dataType = {}; ///< Of the result of a Transformer.
        std::vector<Link> steps = {}; ///< The replay of a Transformer, between two bridges.
        SourceLocation location = {}; ///< Of a Step.
        /// Of a Step that is a mapping row: parts of the transformer's input, by the part of `to`.
        std::map<int, std::vector<int>> sources = {};
        /// The script of a mapping row is generated, so its line numbers mean nothing to the user.
        bool isMappingRow = false;
    };

    /// A link that has had a share in a change, with the parts in its own two versions.
    struct Share
    {
        const Link *link;
        authoring::PartChange change;
    };

    const Version *versionOf(Content content, const std::optional<DataTypeConfig> &type,
                             ContentType stage);
    Link link(Maker maker, MetaDataId connector, const Version *from, const Version *to) const;
    const ChannelConfig &channelThatRan() const { return m_replay ? m_replay->channel : m_channel; }
    std::optional<DataTypeConfig> outboundType(MetaDataId connector) const;
    void addPreprocessor(const ConnectorMessage &source);
    void addTransformer(const ConnectorMessage &connector);
    void addSteps(Link &transformer, const ConnectorConfig &config);
    void addSources(Link &transformer) const;
    void addTemplate(const ConnectorMessage &target);

    static std::vector<Share> sharesIn(const std::vector<Link> &links,
                                       authoring::PartChange change);
    static std::vector<Share> stepsOf(const Share &transformer);
    static int unchangedOrigin(const std::vector<Link> &links, const Link *reader, int part);
    ChangeAuthor step(const Share &share) const;
    int lineOf(const Share &share, const ScriptElement &element) const;
    NavigationTarget ifPresent(MetaDataId connector, const NavigationTarget &target) const;
    ChangeAuthor transformer(MetaDataId connector) const;
    ChangeAuthor preprocessor() const;

    const ChannelConfig &m_channel;
    const MessageReplay *m_replay;
    const QString m_rawType;
    bool m_knowsProcessed; ///< Otherwise Processed Raw may just not have been stored.
    std::vector<std::unique_ptr<const Version>> m_versions; ///< Equal stages share one.
    std::vector<Link> m_stages;
    Link m_whole;
};

} // namespace millrace::ui
