// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/editor/review/effects/edit_review.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QStackedWidget;
class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

class DiffView;
class ResultComparison;

/// Lists what was edited, and the messages by what the edit does to them. Beside the list, it shows
/// the selected edit or message before and after. See docs/reference/review.md.
///
/// Mask applies. No operation can fail. UI thread only.
class ReviewView : public QWidget
{
    Q_OBJECT

public:
    /// What the selected row stands for. The pointers are valid until the next setReviews().
    struct Selection
    {
        const EditReview *review = nullptr;
        const EffectGroup *group = nullptr;
        const ReviewedMessage *message = nullptr; ///< For the row of a group, its first.
        MessageId id = 0; ///< Set for a stored message, also if it was not checked.
    };

    explicit ReviewView(QWidget *parent = nullptr);
    ~ReviewView() override;

    /// Shows the reviews of one or more channels. It keeps the selection if that row still exists.
    void setReviews(std::vector<EditReview> reviews);
    /// Sets the edits to list, for reviews without a baseline. Call it before setReviews().
    void setEdits(std::vector<authoring::SettingDifference> edits) { m_edits = std::move(edits); }
    /// Puts `widget` below the list, and takes ownership of it.
    void addBelowList(QWidget *widget);

    Selection selection() const;
    ResultComparison *comparison() const { return m_comparison; }
    QTreeWidget *list() const { return m_list; }

Q_SIGNALS:
    void selectionChanged();
    /// The user has double-clicked the selected message or problem, or pressed Enter on it.
    void activated();

private:
    /// Indexes into the reviews. Those that do not apply are -1.
    struct Row
    {
        int review = -1;
        int group = -1;
        int message = -1;
        int edit = -1;
        MessageId id = 0;
        QString text = {}; ///< What is shown beside the list for a row without content.
        bool listsMore = false;
    };

    void findEdits();
    void rebuild();
    QTreeWidgetItem *addRow(QTreeWidgetItem *parent, const QString &text, const Row &row);
    void addHeading(const QString &text);
    void addEdits();
    void addGroups(int review);
    void addUnchecked(int review);
    void addMessages(QTreeWidgetItem *group, size_t count);
    const Row &rowOf(const QTreeWidgetItem *item) const;
    void showCurrent();
    void activate(QTreeWidgetItem *item);

    std::vector<EditReview> m_reviews;
    std::vector<authoring::SettingDifference> m_edits;
    std::vector<Row> m_rows;
    bool m_isChosenByUser = false; ///< Otherwise the selection follows the worst group.
    LatestRequest m_editsRequest;
    QBoxLayout *m_side = nullptr;
    QTreeWidget *m_list;
    QStackedWidget *m_details;
    ResultComparison *m_comparison;
    DiffView *m_diff;
    QLabel *m_text;
};

} // namespace millrace::ui
