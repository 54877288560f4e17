// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QToolButton;

namespace millrace::ui {

class PreviewSession;

/// A button that sums up the SampleSet of a channel, as in "1 of 6 fails, 1 warns", and opens its
/// list. It is hidden while the shown sample is the only one and no stored message changes. UI
/// thread only.
class SampleStatus : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the button.
    explicit SampleStatus(PreviewSession &session, QWidget *parent = nullptr);

protected:
    void changeEvent(QEvent *event) override;

private:
    void refresh();

    PreviewSession &m_session;
    QToolButton *m_button;
};

} // namespace millrace::ui
