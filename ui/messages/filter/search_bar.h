// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QWidget>

class QHBoxLayout;
class QLabel;
class QLineEdit;
class QMenu;
class QProgressBar;
class QToolButton;

namespace millrace::ui {

class FilterLine;
class LinkButton;

/// The top of the Message Browser: the filter input, saved searches, the Live toggle and search
/// progress. It runs no queries. Filter syntax errors appear below the input. UI thread only.
class SearchBar : public QWidget
{
    Q_OBJECT

public:
    explicit SearchBar(const ChannelId &channel, QWidget *parent = nullptr);

    FilterLine *line() const { return m_line; }
    /// These add a widget at either end of the filter's row, and take ownership of it.
    void prependWidget(QWidget *widget);
    void appendWidget(QWidget *widget);
    /// Shows progress and a cancel link. `percent` is -1 if unknown.
    void showProgress(const QString &text, int percent);
    /// Replaces the progress display with `text`, which may be empty.
    void showResult(const QString &text);
    /// Opens the row in which the user names and saves the current filter.
    void beginSaving();

Q_SIGNALS:
    void cancelled();
    void liveChanged(bool isLive);

protected:
    void resizeEvent(QResizeEvent *) override;

private:
    QWidget *buildSaveRow();
    void fillSaved();
    void saveNamed();
    void showProblem(const QString &problem);

    const ChannelId m_channel;
    QHBoxLayout *m_row = nullptr;
    QList<QToolButton *> m_pickers;
    FilterLine *m_line;
    QToolButton *m_saved;
    QMenu *m_savedMenu;
    QToolButton *m_live;
    QProgressBar *m_progress;
    QLabel *m_text;
    LinkButton *m_cancel;
    QLabel *m_problem;
    QLineEdit *m_name = nullptr;
    QWidget *m_saveRow; ///< Holds m_name.
};

} // namespace millrace::ui
