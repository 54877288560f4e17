// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messages/viewer/tool_row.h"

#include <QList>

#include <array>

class QAction;
class QHBoxLayout;
class QLabel;

namespace millrace::ui {

/// The toolbar below the content panes: display toggles, the field at the caret and search hit
/// navigation. It only displays state and emits signals, so nothing can fail. UI thread only.
class PaneTools : public ToolRow
{
    Q_OBJECT

public:
    /// The display options. Selection highlights the field at the caret in all panes.
    enum class Toggle { Selection, Differences, LineEnds, Indent, Mask, Details };
    static constexpr int toggleCount = int(Toggle::Details) + 1;

    explicit PaneTools(QWidget *parent = nullptr);

    bool isOn(Toggle toggle) const;
    void setOn(Toggle toggle, bool isOn);
    /// Shows a field's name (such as "PID-5.1"), its description and the caret position.
    void showField(const QString &name, const QString &label, const QString &position);
    QString fieldName() const;
    /// Shows the hit count, or hides it if `found` is -1. `current` is the selected hit, counted
    /// from 1, or 0. `isMore` indicates further hits beyond the displayed text or the hit limit.
    void showHits(int found, int current, bool isMore);
    /// Returns the actions for the next and the previous hit.
    QList<QAction *> hitActions() const { return m_hitActions; }
    /// Adds `tool` on the right and takes ownership of it.
    void addTool(QWidget *tool);

Q_SIGNALS:
    void toggled(millrace::ui::PaneTools::Toggle toggle, bool isOn);
    /// The user wants the next (+1) or previous (-1) hit.
    void hitRequested(int step);

private:
    void addToggle(Toggle toggle, const QString &text, const QString &iconName,
                   const QString &toolTip);
    void addHits();

    std::array<QToolButton *, toggleCount> m_toggles{};
    QHBoxLayout *m_tools;
    QLabel *m_fieldName;
    QLabel *m_fieldLabel;
    QLabel *m_position;
    QWidget *m_hits;
    QLabel *m_hitsLabel;
    QList<QAction *> m_hitActions;
};

} // namespace millrace::ui
