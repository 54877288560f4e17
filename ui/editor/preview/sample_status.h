// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QToolButton;

namespace millrace::ui {

class PreviewSession;

/// Two buttons that sum up the SampleSet of a channel. One says how the samples ran, as in "1 of 6
/// would fail", and opens their list. The other says what the edit of a deployed channel does
/// to its messages, and opens Review. Each is hidden while it has nothing to say. UI thread only.
class SampleStatus : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the button.
    explicit SampleStatus(PreviewSession &session, QWidget *parent = nullptr);
    ~SampleStatus() override;

protected:
    void changeEvent(QEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void refresh();
    void showEffect();
    void showSamples();

    PreviewSession &m_session;
    bool m_isViewing = false; ///< Whether the set counts this widget as a view.
    QToolButton *m_button;
    QToolButton *m_count;
};

} // namespace millrace::ui
