// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/code_template.h"
#include "ui/common/core/navigation_target.h"

#include <QAbstractListModel>
#include <QWidget>

#include <vector>

class QLabel;
class QListView;
class QStackedWidget;

namespace millrace::ui {

class Previews;
class ScriptEditor;

/// Describes one script of a ScriptSet.
struct ScriptPart
{
    QString id; ///< For navigation and object names, such as "preprocessor".
    QString name; ///< The display name.
    QString text; ///< A sentence that explains when the script runs.
    CodeContext context = CodeContext::None;
};

/// The list model of a ScriptSet: each script's name, line count and problem. Row arguments must be
/// in range.
class ScriptSetModel : public QAbstractListModel
{
    Q_OBJECT

public:
    enum Role { SummaryRole = Qt::UserRole + 1, HasScriptRole, ProblemRole };

    ScriptSetModel(std::vector<ScriptPart> parts, QObject *parent);

    const ScriptPart &part(int row) const { return m_rows[size_t(row)].part; }
    void setScript(int row, const QString &script);
    /// An empty `problem` clears it.
    void setProblem(int row, const QString &problem);
    int rowCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;

private:
    struct Row
    {
        ScriptPart part;
        int lines = 0; ///< Zero if there is no script.
        QString problem;
    };
    void changed(int row);

    std::vector<Row> m_rows;
};

/// A list of related scripts beside an editor for the selected one, used for global and channel
/// scripts. Each script keeps its own cursor and undo history.
///
/// Syntax errors are marked in both the editor and the list. The owner loads and saves the text.
/// Indexes must be in [0, count()). UI thread only.
class ScriptSet : public QWidget
{
    Q_OBJECT

public:
    /// `settingsKey` is the key under which the layout is remembered.
    ScriptSet(std::vector<ScriptPart> parts, const QString &settingsKey, QWidget *parent = nullptr);
    ~ScriptSet() override;

    /// Adds a preview on `channel`, which is empty for the global scripts, and returns its
    /// commands. `previews` must outlive the set.
    QList<QAction *> enablePreview(Previews &previews, const ChannelId &channel);

    int count() const { return m_model->rowCount(); }
    QString script(int index) const;
    /// Replaces the text without emitting scriptEdited().
    void setScript(int index, const QString &script);
    ScriptEditor *editor(int index) const { return m_editors[size_t(index)]; }
    int current() const;
    void setCurrent(int index);
    /// Returns the number of problems in all scripts.
    int problemCount() const;

    /// Returns the current script and the position of its caret.
    ScriptPlace place() const;
    /// Shows a script. An unknown ID is ignored.
    void goTo(const ScriptPlace &place);
    /// Returns the cursor position for the status bar.
    QString statusText() const;

Q_SIGNALS:
    void scriptEdited(int index);
    void currentChanged(int index);
    void problemsChanged();
    void statusTextChanged();

private:
    QWidget *buildList();
    QWidget *buildPane();
    void addEditor(const ScriptPart &part, int index);
    void showCurrent();
    void showProblems(int index);

    ScriptSetModel *m_model;
    QListView *m_list = nullptr;
    QLabel *m_title = nullptr;
    QLabel *m_text = nullptr;
    QStackedWidget *m_pages = nullptr;
    std::vector<ScriptEditor *> m_editors;
};

} // namespace millrace::ui
