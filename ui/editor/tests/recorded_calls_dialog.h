// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_service.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/tests/test_display.h"

class QPushButton;

namespace millrace::ui {

class ContentEdit;

/// Shows the recorded calls of a channel as text, so that the user can remove patient data, change
/// an answer or write one, and saves them.
///
/// It shows its own errors and deletes itself when it closes. UI thread only.
class RecordedCallsDialog : public Dialog
{
    Q_OBJECT

public:
    /// `unsaved` is the text of a CallRecording, whose calls are added to the saved ones. `service`
    /// must outlive the dialog.
    RecordedCallsDialog(TestService &service, const ChannelId &channel, const QByteArray &unsaved,
                        PatientText shown, QWidget *parent);

    /// Saves the text, and closes the dialog if that succeeds. If someone else has saved other
    /// calls meanwhile, it first offers to overwrite those.
    void accept() override;

    /// Returns the text of an empty editor.
    static QString placeholderText();

private:
    void save();

    TestService &m_service;
    const ChannelId m_channel;
    MessageBar *m_problem;
    ContentEdit *m_text;
    QByteArray m_stored; ///< What the text is based on, or what the user has been warned of.
    QPushButton *m_save = nullptr;
};

} // namespace millrace::ui
