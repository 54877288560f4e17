// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/monitoring/timings.h"
#include "engine/datatype/data_type.h"
#include "engine/datatype/output_check.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/storage_settings.h"
#include "engine/model/message/message.h"
#include "engine/script/script_pool.h"

#include <memory>

namespace millrace {

/// Returns the text of each value of `map` that is not null.
QByteArrayList textsOfValues(const ValueMap &map);
/// Returns the source map of `message`, the responses that it has got, and what its scripts have
/// read.
OutputSources outputSourcesOf(const ConnectorMessage &message);

/// Returns whether both data types are HL7 v2, and only the inbound one uses the strict parser.
bool isStrictOnlyInbound(const TransformerConfig &transformer);

class SplitSegmentCheck;

/// A connector's compiled filter and transformer, or a response transformer, with its inbound and
/// outbound data types. Produces the Transformed and Encoded content.
///
/// Immutable after create(), so several threads can run it at once.
class FilterTransformer
{
public:
    /// Identifies the stage for error messages and for selecting code templates.
    struct Origin
    {
        QString name; ///< For example `Destination 2 "Lab"`.
        CodeContext context;
    };
    /// Compiles the rules and steps into `scripts`, which must outlive the result. Fails with
    /// Invalid for a syntax error (giving its location) or an unusable data type.
    static Result<std::unique_ptr<FilterTransformer>, CompileError> create(
        const Origin &origin, const FilterConfig &filter, const TransformerConfig &transformer,
        ScriptPool &scripts, const DataTypeRegistry &dataTypes);

    /// Rejected means filtered out. Failed means that a script or a serializer failed.
    enum class Verdict { Accepted, Rejected, Failed };

    /// Runs on the Processed Raw content, or Raw if there is none. Updates the connector map and
    /// sets `transformed` and `encoded`, or `filteredBy` or `processingError` if it is not
    /// accepted. The caller sets the status. Unless `storage` keeps it, `transformed` may be
    /// deferred. The time of each rule and step is added to `timings`, unless the script fails.
    Verdict run(ConnectorMessage &message, ScriptContext &context, const StorageSettings &storage,
                Timings &timings) const;

    /// Returns whether there is a script to run.
    bool isActive() const { return m_active; }
    /// Returns whether run() divides its input into the segments of HL7 v2.
    bool parsesHl7() const;
    /// Returns whether a response transformer must run: it has a script, and the response has text
    /// or a Raw data type.
    bool isActiveFor(const Response &response) const;
    /// Transforms `response` and sets `responseTransformed` and `processedResponse`. On failure,
    /// sets `responseError` and the response status ERROR. Requires isActiveFor().
    Verdict runOnResponse(ConnectorMessage &message, Response &response, ScriptContext &context,
                          Timings &timings) const;
    /// Returns the response text as normalized by the data type when no script runs, or nothing if
    /// it is unchanged.
    std::optional<QByteArray> adjustResponse(const Response &response) const;

    const DataType &inbound() const { return *m_inbound; }
    const DataType &outbound() const { return *m_outbound; }

    /// Returns a check with the segment delimiters and the outbound template of this transformer.
    OutputCheck outputCheck(std::function<OutputSources()> sources) const;

private:
    FilterTransformer() = default;
    FilterTransformerInput newInput() const;
    Verdict transform(const QByteArray &content, ConnectorMessage &message, ScriptContext &context,
                      Timings &timings) const;
    Result<QByteArray> encode(const QByteArray &serialized, ConnectorMessage &message) const;
    void noteReading(const ConnectorMessage &message, const QByteArray &content) const;
    void noteWriting(const ConnectorMessage &message, const QByteArray &serialized,
                     const QByteArray &written) const;
    void noteDifference(const ConnectorMessage &message,
                        const std::optional<Diagnostic> &note) const;
    void addTimes(Timings &timings, MetaDataId connector, ChannelTiming::Stage stage,
                  const FilterTransformerOutput &output) const;

    bool m_active = false; ///< Whether there is a script to run.
    ScriptId m_script;
    std::vector<SourceLocation> m_rules; ///< The enabled ones.
    std::vector<SourceLocation> m_steps; ///< The enabled ones.
    ScriptPool *m_scripts = nullptr;
    std::shared_ptr<const DataType> m_inbound;
    std::unique_ptr<DataType> m_outbound;
    QByteArrayList m_computedKeys; ///< See computedKeysOf().
    std::unique_ptr<DataType> m_strictOutbound; ///< Set if isStrictOnlyInbound().
    std::optional<QByteArray> m_outboundTemplate; ///< Already serialized.
    std::shared_ptr<const XmlView> m_templateView; ///< May be null.
    std::shared_ptr<const SplitSegmentCheck> m_splitCheck; ///< May be null.
    OutputCheck m_outputCheck; ///< Without its sources.
    CodeContext m_context = {};
};

} // namespace millrace
