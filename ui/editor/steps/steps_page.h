// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/base/latest_request.h"
#include "ui/common/core/page.h"
#include "ui/common/document/channel_document.h"
#include "ui/editor/steps/step_list_pane.h"

#include <QThreadPool>
#include <QTimer>

#include <memory>

class QSplitter;
class QToolButton;

namespace millrace::ui {

class ChannelList;
class MessageBar;
class MessageTrees;
class StepPane;
class StepPreview;
class StepWithCases;
class TableEditor;
class Previews;
class ProblemList;

/// The page that edits a channel's filters, transformers and response transformers. It shows a
/// StepListPane above a StepPane with its cases and the preview, beside the MessageTrees or the
/// reference.
///
/// Steps are validated in the background and marked in the list. Save errors and conflicting
/// changes appear in a message bar. The constructor's references must outlive the page. UI thread
/// only.
class StepsPage : public Page
{
    Q_OBJECT

public:
    StepsPage(std::shared_ptr<ChannelDocument> document, ConfigurationService &configurationService,
              const ChannelList &channels, ProblemList &problems, Previews &previews,
              QWidget *parent = nullptr);
    ~StepsPage() override;

    /// Returns the target that opens `list`, optionally at a step and script line.
    static NavigationTarget targetFor(const ChannelId &channel, const StepList &list,
                                      const QString &sequenceNumber = {}, int line = 0);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    QString statusText() const override { return m_statusText; }
    bool isModified() const override { return m_document->isModified(); }
    void save() override;
    QUndoStack *undoStack() const override { return m_document->undoStack(); }
    /// Leaves out the trees, which are hidden if they do not fit.
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// The user wants to edit the properties of one of the data types of `list`.
    void dataTypesRequested(const millrace::ui::StepList &list, millrace::ui::TemplateSide side);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void connectPanes();
    void addMaximizeLink();
    void showStep();
    bool hasScriptStep() const;
    void arrangePanes();
    QString treesWidthKey() const;
    void orientTrees();
    int pairedTreeWidth() const; ///< Of each of two trees that are side by side.
    void fitList();
    QString listHeightKey() const;
    int listHeightLimit() const;
    int formHeight() const;
    void setList(const StepList &list);
    void documentChanged();
    void flush();
    void showProblems();
    void insertField(const FieldDrag &field, QWidget *tree);
    void check();
    void setStatusText(const QString &text);

    std::shared_ptr<ChannelDocument> m_document;
    const ProblemList &m_problems;
    StepList m_list;
    QAction *m_showTrees;
    MessageBar *m_notice;
    QSplitter *m_columns;
    QSplitter *m_side; ///< The list and the step.
    QToolButton *m_treesButton; ///< Brings the hidden trees back.
    StepListPane *m_steps;
    StepPane *m_step;
    StepWithCases *m_withCases = nullptr;
    MessageTrees *m_trees;
    QWidget *m_sideTabs = nullptr; ///< The trees or the reference.
    QWidget *m_maximizeLink = nullptr;
    StepPreview *m_preview = nullptr;
    TableEditor *m_table = nullptr;
    /// The step that was selected last in each list.
    std::map<std::pair<MetaDataId, StepPart>, StepPath> m_selections;
    QString m_statusText;
    bool m_isMoving = false;
    QTimer m_checkTimer{this};
    LatestRequest m_checkRequest;
    QThreadPool m_pool;
};

} // namespace millrace::ui
