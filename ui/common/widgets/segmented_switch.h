// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/tokens.h"

#include <QWidget>

class QAbstractButton;
class QButtonGroup;
class QHBoxLayout;

namespace millrace::ui {

/// A row of toggle buttons in one frame.
///
/// Indexes must come from addSegment(). For any other index, segment() returns null and the other
/// functions have undefined behavior. UI thread only.
class SegmentedSwitch : public QWidget
{
    Q_OBJECT

public:
    /// Whether the segments act like radio buttons (Exclusive) or check boxes (Independent).
    enum class Mode { Exclusive, Independent };

    explicit SegmentedSwitch(Mode mode, QWidget *parent = nullptr);

    /// Appends a segment and returns its index. In Exclusive mode the first one starts selected.
    int addSegment(const QString &text, const QString &iconName = {}, const QString &toolTip = {});
    void setText(int index, const QString &text);
    void setIconColorToken(int index, Token ink);
    QAbstractButton *segment(int index) const;
    /// Returns the selected index in Exclusive mode, or -1 if there are no segments.
    int current() const;
    void setCurrent(int index);
    bool isOn(int index) const;
    void setOn(int index, bool on);

Q_SIGNALS:
    /// Emitted in Exclusive mode when the user or setCurrent() changes the selection.
    void currentChanged(int index);
    /// Emitted in Independent mode when a segment changes state.
    void toggled(int index, bool on);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Mode m_mode;
    QHBoxLayout *m_layout;
    QButtonGroup *m_group;
};

} // namespace millrace::ui
