// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QPointer>
#include <QWidget>

class QToolButton;

namespace millrace::ui {

class DropDownButton;
class PreviewSession;
class Previews;
class SampleMenu;

/// Names the sample of a channel's preview, with a menu of the others and arrows that step through
/// them. Showing it runs no script, and Mask hides the names of files and tests.
///
/// Errors in loading a sample become the session's failure. UI thread only.
class SampleChooser : public QWidget
{
    Q_OBJECT

public:
    /// `previews` must outlive the chooser.
    explicit SampleChooser(Previews &previews, QWidget *parent = nullptr);

    /// Follows `session`. The chooser is disabled while that is null.
    void setSession(PreviewSession *session);
    /// Updates the name. Call it after an edit of the channel, which may change the default sample.
    void refresh();

protected:
    void showEvent(QShowEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    QToolButton *makeArrow(int direction);
    void fillMenu();
    void typeSample();
    void step(int direction);

    Previews &m_previews;
    QPointer<PreviewSession> m_session;
    SampleMenu *m_menu;
    QToolButton *m_previous;
    DropDownButton *m_name;
    QToolButton *m_next;
};

/// Makes the stored message before (-1) or after (+1) the sample the new one, if there is one.
/// After any other kind of sample, that is the newest message. Errors become the session's failure.
void loadAdjacentMessage(Previews &previews, PreviewSession &session, int direction);

/// Opens a dialog in which the user edits `content` of `dataType`, and passes the result to
/// `accept`. The dialog starts empty while Mask is on.
void askForContent(QWidget *parent, const QString &title, const QByteArray &content,
                   const QString &dataType, const std::function<void(const QByteArray &)> &accept);

} // namespace millrace::ui
