// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/ui/workspace_fixture.h"
#include "ui/shell/main_window.h"

#include <QElapsedTimer>
#include <QFile>
#include <QPointer>
#include <QRandomGenerator>
#include <QTimer>

#include <functional>

namespace millrace::ui::test {

/// Runs commands, clicks, drags and types at random from a seed, and checks after each step that
/// the UI is still usable. It sends window system events so that popups, modal dialogs and focus
/// behave normally. UI thread only.
///
/// The same seed gives the same walk. For that, the monkey acts only on an idle UI, and holds back
/// the timers with which the UI polls or hides notices.
class Monkey : public QObject
{
    Q_OBJECT

public:
    /// Logs each step immediately to `logFile`, unless that is empty. `workspace` must outlive this
    /// object.
    Monkey(Workspace &workspace, quint32 seed, const QString &logFile);
    ~Monkey() override;

    /// Performs one random action, and answers any resulting menus and dialogs at random.
    void step();
    /// Closes the UI, discarding unsaved changes.
    void leave();

    /// Returns the distinct problems found so far.
    const QStringList &findings() const { return m_findings; }
    qint64 slowestMillis() const { return m_slowest; }
    QString slowestStep() const { return m_slowestStep; }

protected:
    bool eventFilter(QObject *receiver, QEvent *event) override;

private:
    struct Act
    {
        int weight;
        void (Monkey::*run)();
    };
    void act();
    void runCommand();
    void click();
    void pressKeys();
    void typeText();
    void goSomewhere();
    void drag();
    void sendMessage();

    // These handle popups and dialogs that run a nested event loop.
    void answer();
    void answerPopup(QWidget *popup);
    void answerModal(QWidget *modal);
    void clickIn(QWidget *window);
    void clickAt(QWidget *widget, const QPoint &position, Qt::MouseButton button,
                 bool isDouble = false);
    void pressKey(int key, Qt::KeyboardModifiers modifiers = {});
    void typeKeys(const QString &text);
    void continueDrag();

    void openWindow();
    void settle();
    void look();
    void lookForNames(const QWidget *window);
    QList<QWidget *> windows() const;
    QWidget *anyWidget(QWidget *window, const std::function<bool(const QWidget *)> &filter);
    QPoint anyPoint(const QWidget *widget, QString *description = nullptr);

    int random(int bound) { return int(m_random.bounded(bound)); }
    bool chance(int percent) { return random(100) < percent; }
    template<typename List>
    auto anyOf(const List &list)
    {
        return list[random(int(list.size()))];
    }
    void note(const QString &what);
    void find(const QString &finding);

    Workspace &m_workspace;
    const quint32 m_seed;
    QRandomGenerator m_random;
    QFile m_log;
    std::unique_ptr<MainWindow> m_window;
    bool m_wantsNewWindow = false;
    QTimer m_answerTimer;
    int m_loopLevel = 0; ///< Of the event loop in which the monkey is acting.
    bool m_isAnswering = false;
    bool m_staysBusy = false; ///< The UI once failed to become idle.
    int m_answers = 0; // in this step
    int m_dragSteps = 0; // still to come
    QPointer<QWindow> m_dragWindow;
    QPointer<QWidget> m_modal; ///< The open modal dialog.
    int m_modalSteps = 0;
    int m_steps = 0;
    qint64 m_slowest = 0;
    QString m_slowestStep;
    QStringList m_trail;
    QStringList m_findings;
};

} // namespace millrace::ui::test
