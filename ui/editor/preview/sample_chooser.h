// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QPointer>
#include <QWidget>

namespace millrace::ui {

class DropDownButton;
class PreviewSession;
class Previews;

/// Names the shown sample of a channel's preview, and opens the SampleList. While it is visible,
/// the other samples run too. Mask hides the names of files and tests. UI thread only.
class SampleChooser : public QWidget
{
    Q_OBJECT

public:
    /// `previews` must outlive the chooser.
    explicit SampleChooser(Previews &previews, QWidget *parent = nullptr);
    ~SampleChooser() override;

    /// Follows `session`. The chooser is disabled while that is null.
    void setSession(PreviewSession *session);
    /// Updates the name. Call it after an edit of the channel, which may change the default sample.
    void refresh();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void setViewed(PreviewSession *session);

    Previews &m_previews;
    QPointer<PreviewSession> m_session;
    QPointer<PreviewSession> m_viewed; ///< The session whose set counts the chooser as a view.
    DropDownButton *m_name;
};

/// Makes the stored message before (-1) or after (+1) the sample the new one, if there is one.
/// After any other kind of sample, that is the newest message. Errors become the session's failure.
void loadAdjacentMessage(Previews &previews, PreviewSession &session, int direction);

/// Opens a dialog in which the user edits `content` of `dataType`, and passes the result to
/// `accept`. The dialog starts empty while Mask is on.
void askForContent(QWidget *parent, const QString &title, const QByteArray &content,
                   const QString &dataType, const std::function<void(const QByteArray &)> &accept);

} // namespace millrace::ui
