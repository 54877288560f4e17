// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/matching/field_condition.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/patient_search.h"
#include "engine/model/queries/message_query.h"

#include <QRegularExpression>

namespace millrace {

/// Evaluates the conditions of a MessageQuery that SQL cannot: searches in (compressed) content,
/// and metadata comparisons on which databases differ, such as regular expressions and non-ASCII
/// case folding.
///
/// Immutable and thread-safe.
class MessageMatcher
{
public:
    /// Whether any of the channel's custom metadata is encrypted, which hides it from SQL.
    enum class Columns { Plain, Encrypted };

    /// Compiles the conditions. Fails with Invalid if a regular expression or a path is malformed.
    static Result<MessageMatcher> of(const MessageQuery &query, Columns columns);
    /// Returns true if the SQL query must evaluate `condition`; the matcher then skips it.
    bool isEvaluatedInSql(const ColumnCondition &condition) const;

    /// Returns true if messages must be checked with a ContentScan.
    bool readsContents() const { return !m_contents.empty(); }
    /// Returns true if messages must be checked with columnsMatch().
    bool readsColumns() const { return !m_columns.empty(); }
    /// Returns true if a ContentScan needs takeRaw().
    bool readsPatients() const;
    /// Returns SQL that selects the content rows to scan, such as `" AND content_type IN (1, 4) AND
    /// metadata_id IN (0)"`.
    QString contentClause() const;
    /// Returns false if an uncompressed row of any type is sure to meet no condition, so that a
    /// ContentScan need not see it. This parses nothing.
    bool mayMatch(const QByteArray &content) const;
    /// Tests one message, given its custom metadata per connector. Fails with Invalid if a regular
    /// expression exceeds the matching limits.
    Result<bool> columnsMatch(
        const std::vector<std::pair<MetaDataId, const ValueMap *>> &rows) const;

    /// Tests one message's content, a row at a time. The matcher must outlive the scan.
    class ContentScan
    {
    public:
        explicit ContentScan(const MessageMatcher &matcher)
            : m_matcher(matcher), m_states(matcher.m_contents.size())
        {}
        /// Scans one uncompressed row. Fails like columnsMatch().
        Result<void> take(MetaDataId connector, ContentType type, const QByteArray &content);
        /// Scans the source's Raw content for the patients, which take() does not. `searchable` is
        /// its searchableContent().
        void takeRaw(const QByteArray &content, const QString &dataType,
                     const QByteArray &searchable);
        /// Returns true if further rows cannot change matches().
        bool isDecided() const;
        bool matches() const;

    private:
        struct Sightings
        {
            bool hasMatch = false;
            bool hasMiss = false; ///< Some content in the format of a field does not match.
        };
        /// What the rows so far say about one condition. They come in no particular order.
        struct State
        {
            Sightings read;
            Sightings fallback;
            bool hasSegmentInRaw = false;
            std::optional<QByteArray> lastScanned;
        };

        Result<void> takeField(size_t at, MetaDataId connector, ContentType type,
                               const QByteArray &content);
        bool isMet(size_t at) const;

        const MessageMatcher &m_matcher;
        std::vector<State> m_states;
    };

private:
    struct Text
    {
        ContentCondition condition;
        QByteArray lower; ///< The lowercase search text if it is ASCII, otherwise empty.
        QRegularExpression pattern;
        std::optional<FieldSelector> field = {};
        /// Stored content can match only if it has one of these, in any case. Empty if none is
        /// known.
        QByteArrayList literals = {};
        std::optional<FieldStages> stages = {}; ///< Set with `field`.
        QString segment = {};
        std::optional<PatientSearch> patient = {};
        std::optional<FieldCondition> words = {}; ///< Set with `field`, which it tests.

        Result<void> readWords();
        bool hasFormatOfField(const QByteArray &message, const StageFormat *format) const;
        bool mayNamePatient(const QByteArray &searchable) const;
        Result<bool> isInText(const QByteArray &text) const;
        bool mayBeIn(const QByteArray &stored) const;
        Result<bool> isIn(ContentType type, const QByteArray &stored,
                          const std::vector<MetaDataId> &connectors,
                          const StageFormat *format = nullptr) const;
        Result<bool> isInField(const QByteArray &content, const StageFormat *format) const;
    };
    struct Column
    {
        ColumnCondition condition;
        QRegularExpression pattern;

        Result<bool> isMet(const Value &value) const;
    };

    Columns m_columnStorage = Columns::Plain;
    std::vector<Text> m_contents;
    std::vector<Column> m_columns;
    std::vector<MetaDataId> m_connectors;
};

/// Converts a pattern with `*` wildcards to a SQL LIKE pattern with backslash escapes.
QString likePattern(const QString &wildcards);

} // namespace millrace
