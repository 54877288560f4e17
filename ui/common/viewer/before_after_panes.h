// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/viewer/changes/field_differences.h"

#include <QSplitter>

#include <array>

namespace millrace::ui {

class ContentPane;

/// Two panes side by side, such as before and after, in which the fields that differ are marked.
/// Large content is compared in the background. No operation can fail. UI thread only.
class BeforeAfterPanes : public QSplitter
{
    Q_OBJECT

public:
    enum class Marks { Differences, None };

    explicit BeforeAfterPanes(QWidget *parent = nullptr);

    /// Returns the left pane for 0, and the right one for 1.
    ContentPane *pane(size_t side) const { return m_panes.at(side); }
    /// Marks what the panes have now, and any content that arrives later. Call it after filling
    /// them.
    void compare(Marks marks = Marks::Differences);
    /// Shows `notice` in both panes instead of content.
    void setNotice(const QString &notice);
    /// Returns what is marked in each pane. It is empty until compared() is emitted.
    const std::array<ChangedRanges, 2> &changes() const { return m_changes; }

Q_SIGNALS:
    void compared();

private:
    std::array<ContentPane *, 2> m_panes{};
    std::array<ChangedRanges, 2> m_changes;
    Marks m_marks = Marks::Differences;
    LatestRequest m_latest;
};

} // namespace millrace::ui
