// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/document/step_edits.h"

#include <QWidget>

class QBoxLayout;

namespace millrace::ui {

class ChannelDocument;
class Previews;
class SamplePane;

/// Shows the inbound and the outbound tree of a filter or transformer side by side. A tree that is
/// collapsed, or that has no template, leaves only its header above or below the other one. The
/// constructor's references must outlive it. UI thread only.
class MessageTrees : public QWidget
{
    Q_OBJECT

public:
    MessageTrees(Previews &previews, ChannelDocument &document, QWidget *parent);

    void setList(const StepList &list);
    SamplePane *inbound() const { return m_inbound; }
    SamplePane *outbound() const { return m_outbound; }
    /// Sets where the outbound tree is if both are open.
    void setOrientation(Qt::Orientation orientation);
    /// Returns the number of trees that are side by side, 1 or 2.
    int openTrees() const { return m_openTrees; }

Q_SIGNALS:
    void openTreesChanged();
    /// The user has collapsed the only open tree.
    void hideRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void toggleCollapsed(const SamplePane *pane);
    void arrange();

    StepList m_list;
    SamplePane *m_inbound;
    SamplePane *m_outbound;
    QBoxLayout *m_sides;
    Qt::Orientation m_orientation = Qt::Horizontal;
    int m_openTrees = 0;
};

} // namespace millrace::ui
