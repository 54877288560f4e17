// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/model/testing/preview.h"

#include <QPointer>
#include <QSet>
#include <QWidget>

class QLabel;
class QLineEdit;
class QListWidget;
class QSplitter;
class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

class PreviewSession;
class Previews;

/// Shows a paused script: its call stack, and the watches and variables of the selected frame as a
/// tree that loads on demand. Expanded rows stay expanded from step to step.
///
/// A value that cannot be read is replaced by the error. UI thread only.
class DebuggerView : public QWidget
{
    Q_OBJECT

public:
    /// `previews` must outlive the view. `buttons` are the commands shown above the stack.
    DebuggerView(Previews &previews, const QList<QAction *> &buttons, QWidget *parent = nullptr);

    /// Follows the debugger of `session`, which may be null.
    void setSession(PreviewSession *session);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    QWidget *makeStack(const QList<QAction *> &buttons);
    QWidget *makeValues();
    void refresh();
    void fillValues();
    void addWatch();
    void removeWatch();
    void loadChildren(QTreeWidgetItem *parent, int reference);
    void showValue(QTreeWidgetItem *item, const DebugValue &value);
    void showError(QTreeWidgetItem *item, const Error &error);

    Previews &m_previews;
    QPointer<PreviewSession> m_session;
    LatestRequest m_latest; ///< Identifies answers whose rows no longer exist.
    QSet<QString> m_expanded; ///< The paths of the rows that the user has expanded.
    QLabel *m_hint;
    QSplitter *m_parts;
    QListWidget *m_stack = nullptr;
    QLineEdit *m_watch = nullptr;
    QTreeWidget *m_values = nullptr;
};

} // namespace millrace::ui
