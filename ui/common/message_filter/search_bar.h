// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/secret_key.h"

#include <QWidget>

#include <optional>

class QHBoxLayout;
class QLabel;
class QLineEdit;
class QMenu;
class QProgressBar;
class QToolButton;
class QPushButton;

namespace millrace::ui {

class FilterLine;
class LinkButton;

/// The top of the Message Browser: one row with the filter input, which has the count or progress
/// inside, and the time picker. It runs no queries. Filter syntax errors appear below the input. UI
/// thread only.
class SearchBar : public QWidget
{
    Q_OBJECT

public:
    explicit SearchBar(const ChannelId &channel, QWidget *parent = nullptr);

    FilterLine *line() const { return m_line; }
    /// These add a widget at either end of the filter's row, and take ownership of it.
    void prependWidget(QWidget *widget);
    void appendWidget(QWidget *widget);
    /// Adds a widget that takes its width from the filter, and so moves no button when it appears.
    void insertAfterLine(QWidget *widget);
    /// Adds what has no place in the row to `menu`: Live, the saved searches, and the time picker
    /// while the row is too narrow for it.
    void addToMenu(QMenu *menu) const;
    QAction *liveAction() const { return m_live; }
    QSize minimumSizeHint() const override;
    /// Shows progress and a cancel link. `percent` is -1 if unknown.
    void showProgress(const QString &text, int percent);
    /// Replaces the progress display with `text`, which may be empty. `warnings` are plain lines
    /// for its tooltip.
    void showResult(const QString &text, const QStringList &warnings = {});
    /// Sets the key of the saved searches. There are none without it.
    void setSearchKey(const SecretKey &key);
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
    std::optional<SecretKey> m_key;
    QHBoxLayout *m_row = nullptr;
    FilterLine *m_line;
    QPushButton *m_timePicker;
    QMenu *m_savedMenu;
    QAction *m_live;
    QProgressBar *m_progress;
    QLabel *m_text;
    QToolButton *m_warning;
    LinkButton *m_cancel;
    QLabel *m_problem;
    QLineEdit *m_name = nullptr;
    QWidget *m_saveRow; ///< Holds m_name.
};

} // namespace millrace::ui
