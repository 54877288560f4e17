// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_service.h"
#include "ui/testing/test_display.h"

#include <QFutureWatcher>
#include <QWidget>

class QLineEdit;
class QProgressBar;
class QSpinBox;

namespace millrace::ui {

class DiffView;

/// Checks a channel against its stored messages, and shows the differences by field with examples.
/// Errors appear in the view. UI thread only.
class HistoryCheckView : public QWidget
{
    Q_OBJECT

public:
    /// `setup` returns the channel and the shared code as edited. The view's commands are its
    /// actions(). `service` must outlive the view.
    HistoryCheckView(TestService &service, std::function<PreviewSetup()> setup);
    ~HistoryCheckView() override;

    /// Starts a check in place of the current one.
    void check(RunPermission permission = {});
    /// Says so if the report is about another version of the channel or the shared code.
    void channelChanged();
    void setPatientText(PatientText shown);
    /// Returns the toolbar, which the owner must place.
    QWidget *tools() const { return m_tools; }

Q_SIGNALS:
    /// The user wants to see a stored message.
    void messageRequested(qint64 messageId);

private:
    void addControls();
    void finish();
    void showSummary();
    void showReport();
    void addDifference(const HistoryDifference &difference);
    void addUnchecked(const UncheckedMessages &unchecked);
    void addWarning(const QString &text, const std::vector<MessageId> &messages);
    void showCurrent();
    void ignoreCurrent();
    const HistoryDifference *currentDifference() const;
    MessageId currentMessage() const;

    TestService &m_service;
    const std::function<PreviewSetup()> m_setup;
    PatientText m_shown = PatientText::Shown;
    HistoryCheckRequest m_request;
    QByteArray m_recording; ///< Of the last check that has recorded. It is never saved.
    std::optional<HistoryCheckReport> m_report;
    QFutureWatcher<Result<HistoryCheckReport>> m_job;
    MessageBar *m_bar;
    QTreeWidget *m_table;
    DiffView *m_values;
    QSpinBox *m_count;
    QLineEdit *m_ignored;
    QProgressBar *m_progress;
    QWidget *m_tools = nullptr;
    QAction *m_ignore = nullptr;
    QAction *m_open = nullptr;
};

} // namespace millrace::ui
