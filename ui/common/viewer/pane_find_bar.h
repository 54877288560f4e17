// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QLineEdit;

namespace millrace::ui {

/// The bar beside the path of a message in which the user finds text and steps through hits. It is
/// hidden until open(), but its actions work regardless. Nothing can fail. UI thread only.
class PaneFindBar : public QWidget
{
    Q_OBJECT

public:
    explicit PaneFindBar(QWidget *parent = nullptr);

    /// Shows the bar and moves the focus into it. A non-empty `text` replaces the current one.
    void open(const QString &text);
    /// Returns the text to find, which is empty while the bar is closed.
    QString text() const;
    /// Shows the hit count, or none if `found` is -1. `current` is the selected hit, counted from
    /// 1, or 0. `isMore` indicates further hits beyond the displayed text or the hit limit.
    void showHits(int found, int current, bool isMore);
    /// Returns the actions for the previous and the next hit.
    QList<QAction *> hitActions() const { return m_hitActions; }

Q_SIGNALS:
    void textChanged();
    /// The user wants the next (+1) or previous (-1) hit.
    void hitRequested(int step);
    /// The user has closed the bar, which clears the text.
    void closed();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void closeBar();

    QLineEdit *m_input;
    QLabel *m_hits;
    QList<QAction *> m_hitActions;
};

} // namespace millrace::ui
