// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/replace/workspace_search.h"

#include <QTreeWidget>

namespace millrace::ui {

/// Lists the matches of a workspace search, grouped by channel or library. While replacing, each
/// row previews its replacement and has a check box. No operation can fail. UI thread only.
class SearchResults : public QTreeWidget
{
    Q_OBJECT

public:
    /// What the matches would become.
    struct Replacement
    {
        QString text;
        SearchOptions options;
    };

    explicit SearchResults(QWidget *parent = nullptr);

    void setHits(std::vector<SearchHit> hits);
    const std::vector<SearchHit> &hits() const { return m_hits; }
    /// Returns the match in a row, or null for a group.
    const SearchHit *hitAt(const QModelIndex &index) const;
    /// Returns the matches that the user has not unchecked.
    std::vector<SearchHit> checkedHits() const;

    /// Turns the preview on, or off for std::nullopt.
    void setReplacement(const std::optional<Replacement> &replacement);
    const std::optional<Replacement> &replacement() const { return m_replacement; }

private:
    void fill();

    std::vector<SearchHit> m_hits;
    std::optional<Replacement> m_replacement;
};

} // namespace millrace::ui
