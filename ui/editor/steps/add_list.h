// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/code_editor/reference_index.h"
#include "ui/editor/steps/step_recipes.h"

#include <QMenu>

class QLineEdit;

namespace millrace::ui {

/// The menu of what can be added to a filter or transformer: rows, steps or rules, and recipes.
/// Typing searches all of them. It changes nothing itself. UI thread only.
class AddList : public QMenu
{
    Q_OBJECT

public:
    /// Whether the list is a table, which has rows as well as steps.
    enum class Rows { Offered, Omitted };
    enum class NewRow { Set, Remove, Loop };

    explicit AddList(QWidget *parent = nullptr);

    /// Lists what `list` can have.
    void setList(const StepList &list, Rows rows);

Q_SIGNALS:
    void rowChosen(millrace::ui::AddList::NewRow row);
    void stepChosen(millrace::ui::StepKind kind);
    /// `recipe` lives as long as the program. See step_recipes.h.
    void recipeChosen(const millrace::ui::ScriptSnippet &recipe);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void fill();
    void addSteps(const QString &query);
    void addAllRecipes();
    void addFoundRecipes(const QString &query);
    void addRecipe(QMenu &menu, const ScriptSnippet &recipe);

    StepList m_list;
    Rows m_rows = Rows::Omitted;
    QLineEdit *m_search;
    std::optional<ReferenceIndex> m_index; ///< Made for the first search.
};

} // namespace millrace::ui
