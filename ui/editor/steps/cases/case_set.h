// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/editor/preview/preview_input.h"
#include "ui/editor/preview/stored_message_check.h"
#include "ui/editor/steps/cases/case_rows.h"

namespace millrace::ui {

class PreviewSession;

/// The cases of one rule or step, with their results. See docs/reference/preview.md.
///
/// They run in the background after each result of the session, and never with side effects. A
/// change cancels them, so they do not delay the preview. What goes wrong is told in their rows. UI
/// thread only.
class CaseSet : public QObject
{
    Q_OBJECT

public:
    /// `session` must outlive the set.
    explicit CaseSet(PreviewSession &session, QObject *parent = nullptr);
    ~CaseSet() override;

    /// Sets the step, whose path may be empty. If it is another one, the preview leaves its case.
    void setStep(const StepList &list, const StepPath &path);
    /// Nothing runs unless the set is viewed.
    void setViewed(bool isViewed);

    /// Returns the sample, its cases, and then the stored messages that would fail. There are none
    /// before the first results, or if the step reads no field that can be varied.
    const std::vector<CaseRow> &rows() const { return m_rows; }
    /// Returns whether the rows are about the code and the sample as they are now.
    bool isCurrent() const { return m_isCurrent; }
    /// Makes one of the rows the sample of the preview.
    void show(const CaseRow &row);

Q_SIGNALS:
    void changed();

private:
    using RunCases = std::vector<RunCase>;

    void cancel();
    void start();
    void setRows(std::vector<CaseRow> rows);
    void run(const PreviewSetup &setup, const authoring::CaseInput &input,
             const std::vector<authoring::StepCase> &cases,
             const std::function<void(const RunCases &)> &done);
    const StoredMessageCheck &storedMessages();
    void followStoredMessages();
    void addStoredRow(const Message &example, const QString &label);

    PreviewSession &m_session;
    StepList m_list;
    StepPath m_path;
    bool m_isViewed = false;
    std::vector<CaseRow> m_rows;
    bool m_isCurrent = false;

    // What the rows are about. The input stays while the session shows one of its cases.
    std::optional<CaseStep> m_step;
    std::optional<authoring::CaseInput> m_input;
    PreviewSetup m_setup;

    LatestRequest m_latest;
    QFuture<Result<std::vector<SampleOutcome>>> m_running;
    QFuture<RunCases> m_judging;
    bool m_awaitsStored = false;
    /// For a version that the samples do not check, because there is no edit to review.
    StoredMessageCheck m_ownCheck;
    std::optional<PreviewSetup> m_ownChecked;
};

} // namespace millrace::ui
