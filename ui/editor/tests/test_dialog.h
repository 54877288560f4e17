// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_service.h"
#include "engine/base/latest_request.h"
#include "engine/model/workspace/original.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/tests/test_display.h"

class QCheckBox;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QTimer;

namespace millrace::ui {

class ContentEdit;
class RepliesForm;

/// Creates or edits a test, and shows everything that will be saved. Whenever the input, the
/// replies, the calls, the clock or the maps change, it runs the channel for new expected results.
///
/// It shows its own errors and deletes itself when it closes. UI thread only.
class TestDialog : public Dialog
{
    Q_OBJECT

public:
    /// Starts with `draft`, of which only the input need be set. `service` must outlive the dialog.
    TestDialog(TestService &service, PreviewSetup setup, const TestDraft &draft, PatientText shown,
               QWidget *parent);
    ~TestDialog() override;

    /// Loads a stored message of the channel in place of the draft, whose replies are kept.
    /// It starts de-identified.
    void loadMessage(MessageId messageId);
    /// De-identifies the draft, which comes from a stored message. If that fails or leaves free
    /// text, saving asks first.
    void startDeidentified();
    /// Runs the channel for new expected results.
    void record(RunPermission permission);
    /// Saves the test, and closes the dialog if that succeeds.
    void accept() override;

Q_SIGNALS:
    /// Emitted with the ChannelTest::folder of the saved test.
    void saved(const QString &folder);

private:
    /// Unchosen if the draft is from a stored message, and the user has not decided to keep it.
    enum class PatientData { Chosen, Unchosen };

    QWidget *makeInputs();
    QWidget *makeMapsAndClock();
    QWidget *makeResults();
    void showDraft();
    void showResults();
    QString assumptionsText(const QStringList &assumptions) const;
    void showPrivacyNotice();
    Result<void> takeEdits();
    void setDeidentified(bool isOn);
    QStringList savedFreeText() const;
    void askAboutPatientData();
    void invalidate();
    void showRecording(const Result<TestRecording> &recording, RunPermission permission);

    TestService &m_service;
    const PreviewSetup m_setup;
    const PatientText m_shown;
    TestDraft m_draft;
    Original<ChannelTest> m_original;
    std::optional<TestDraft> m_identified; ///< What m_draft was before it was de-identified.
    QStringList m_freeText; ///< The fields that de-identification has left.
    bool m_hasRealCalls = false; ///< Whether calls were recorded from the real servers.
    PatientData m_patientData = PatientData::Chosen;
    QStringList m_proposed; ///< Each rule is proposed only once.
    QFuture<Result<TestRecording>> m_recording;
    LatestRequest m_latest; ///< Tells answers about an earlier state from current ones.
    QTimer *m_typingPause;
    QLineEdit *m_name;
    QCheckBox *m_deidentify;
    MessageBar *m_notice;
    MessageBar *m_problem;
    ContentEdit *m_input;
    RepliesForm *m_replies;
    ContentEdit *m_sourceMap;
    ContentEdit *m_globalMap;
    ContentEdit *m_globalChannelMap;
    QLineEdit *m_clock;
    QLineEdit *m_timeZone;
    ContentEdit *m_calls;
    ContentEdit *m_results;
    QList<QCheckBox *> m_maps; ///< In the order of comparableMaps.
    QPlainTextEdit *m_ignored;
    QPushButton *m_save = nullptr;
};

} // namespace millrace::ui
