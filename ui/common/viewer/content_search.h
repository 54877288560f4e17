// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/matching/field_condition.h"
#include "ui/common/viewer/changes/field_differences.h"
#include "ui/common/viewer/stage_content.h"

#include <QRegularExpression>

#include <vector>

namespace millrace::ui {

/// Finds a message filter's text, regular expression and field terms in displayed content, for
/// highlighting.
///
/// It matches as the store does (see MessageQuery): case-insensitively, with ^ and $ at every line,
/// and against the original line endings. Indentation added for display is part of the searched
/// text. An invalid expression finds nothing. Immutable, and usable from any thread.
class ContentSearch
{
public:
    static constexpr size_t maxHits = 10000; ///< Per content.

    ContentSearch() = default;
    /// Searches the content of `connectors`, or of all connectors if that is empty. Negated
    /// conditions are ignored.
    ContentSearch(const std::vector<ContentCondition> &conditions,
                  std::vector<MetaDataId> connectors);

    /// Returns whether any term searches the content of `stage`.
    bool appliesTo(StageKey stage) const;
    /// Returns the hits as sorted, disjoint, non-empty ranges of `text`.
    std::vector<TextRange> hits(const DisplayText &text, StageKey stage) const;
    /// Counts the hits that start after the first `shown` bytes of `utf8`.
    size_t hitsInRemainder(const QByteArray &utf8, qsizetype shown, StageKey stage) const;

private:
    struct Term
    {
        ContentCondition condition;
        QRegularExpression pattern; ///< Only for regular expression and field terms.
        std::optional<FieldSelector> field = {};
        std::optional<FieldCondition> words = {}; ///< Replaces `pattern`.
    };
    struct Span
    {
        qsizetype start = 0;
        qsizetype end = 0;
    };
    bool appliesTo(const Term &term, StageKey stage) const;
    static std::vector<Span> foundInField(const Term &term, const QString &text, qsizetype from,
                                          StageKey stage);
    std::vector<Span> found(const QString &text, qsizetype from, StageKey stage) const;

    std::vector<Term> m_terms;
    std::vector<MetaDataId> m_connectors;
};

} // namespace millrace::ui
