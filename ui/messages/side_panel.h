// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The parts that the forms beside the Message Browser share. Nothing here can fail. UI thread
/// only.

#include "ui/messages/job_scope.h"

#include <QComboBox>
#include <QPushButton>

class QBoxLayout;
class QVBoxLayout;

namespace millrace::ui {

/// Returns an empty layout for the choices of a form, or for its footer.
QVBoxLayout *createPanelLayout(const QWidget *panel);
/// Returns a widget that scrolls `content` if the panel is too small for it.
QWidget *createPanelScrollArea(QWidget *content);
/// Fills the empty `panel` with a title, `body` in a scroll area, and `footer`, which always stays
/// in sight. Takes ownership of the layouts.
void layOutSidePanel(QWidget *panel, const QString &title, QBoxLayout *body, QLayout *footer);

/// A button with a menu that looks like a combo box, for a choice that stands beside a ScopeBox.
class ComboMenuButton : public QPushButton
{
public:
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
};

/// Lets the user choose the messages that a job applies to.
class ScopeBox : public QComboBox
{
public:
    /// Offers those of `extents` that `scope` has. It starts with the selected messages or, without
    /// any, with the last extent.
    ScopeBox(const JobScope &scope, const std::vector<JobScope::Extent> &extents);

    JobScope::Extent extent() const { return JobScope::Extent(currentData().toInt()); }
    bool offers(JobScope::Extent extent) const { return findData(int(extent)) >= 0; }
    /// Does nothing unless `extent` is offered.
    void setExtent(JobScope::Extent extent)
    {
        if (offers(extent))
            setCurrentIndex(findData(int(extent)));
    }
    void setLabel(JobScope::Extent extent, const QString &label)
    {
        setItemText(findData(int(extent)), label);
    }
};

} // namespace millrace::ui
