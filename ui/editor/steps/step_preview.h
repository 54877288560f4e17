// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/document/channel_document.h"
#include "ui/common/document/step_edits.h"

#include <QObject>

namespace millrace::ui {

class MessageTrees;
class PreviewSession;
class Previews;
class ScriptWorkbench;
class StepListPane;
class StepPane;

/// Connects the panes of a StepsPage to the channel's preview. It tells the workbench which step is
/// being edited, shows the outcome of each step in the list, and offers the fields of the sample
/// to the trees and for completion.
///
/// No operation can fail. The constructor's references must outlive it. UI thread only.
class StepPreview : public QObject
{
    Q_OBJECT

public:
    /// Puts a ScriptWorkbench around the parent of `steps`, whose own parent must be a QSplitter.
    StepPreview(Previews &previews, ChannelDocument &document, StepListPane &steps, StepPane &step,
                MessageTrees &trees, QObject *parent);

    ScriptWorkbench *workbench() const { return m_workbench; }
    /// Follows a change of the list or of its current step.
    void update();
    /// Gives the trees the content of the sample, and the editor its fields.
    void offerFields();
    /// Shows `line` of a step. For an Iterator, that is a line of its generated script.
    void goToLine(StepPath path, int line);

private:
    void showOutcomes();
    void useEditedTemplate();

    Previews &m_previews;
    PreviewSession &m_session;
    ChannelDocument &m_document;
    StepListPane &m_steps;
    StepPane &m_step;
    MessageTrees &m_trees;
    ScriptWorkbench *m_workbench;
    std::optional<StepList> m_list; ///< The one whose outcomes and fields are shown.
    QByteArrayList m_fieldSources; ///< All that the offered fields depend on.
};

} // namespace millrace::ui
