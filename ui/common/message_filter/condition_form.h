// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/message_filter/filter_completion.h"

#include <QWidget>

class QGridLayout;

namespace millrace::ui {

/// Edits a WrittenCondition with pickers: the stage, the subject, the operator and the values, and
/// a row like that for each comparison after `where`. It does not check what the subjects name, and
/// does not follow Mask, apart from its completions. UI thread only.
class ConditionForm : public QWidget
{
    Q_OBJECT

public:
    /// Where the condition is used. Only a search has stages, keywords and columns.
    enum class Use {
        Search,
        Rule, ///< Also that of a row. A whole condition can be typed as its subject.
        Selection, ///< Like Rule, but one comparison without `where`, and no JavaScript.
    };

    /// `syntax` decides how the values are read.
    ConditionForm(Use use, CompletionSource source, ConditionSyntax syntax,
                  QWidget *parent = nullptr);
    ~ConditionForm() override;

    /// Offers `any` and `every` for each subject that `repeats`.
    void setRepeating(std::function<bool(const QString &field)> repeats);

    void setCondition(const WrittenCondition &condition);
    /// Shows as much of a label as can be read, even if it is incomplete.
    void setText(const QString &text);
    /// Returns the label of condition(), or what has been entered if that fails.
    QString text() const;
    /// Fails with Invalid if a subject or a value is missing, or the values cannot be read.
    Result<WrittenCondition> condition() const;

Q_SIGNALS:
    /// The user has changed something.
    void edited();
    /// The user has left a box, or has pressed Enter in it.
    void editingFinished();
    /// The user has chosen JavaScript instead of an operator. The pickers stay as they were.
    void scriptRequested();

private:
    struct Row;

    Row &addRow(const WrittenComparison &comparison);
    void placeRow(const Row &row);
    void connectRow(Row &row);
    void addCompleters(Row &row);
    void removeRow(const Row &row);
    void fillStages(Row &row) const;
    void setSubject(Row &row, const QString &field);
    void takeValue(Row &row, const CompletionPoint &point, const FilterChoice &choice);
    void updateRows();
    void updateTabOrder();
    bool isSubject(const QString &text) const;
    bool hasConditionAsSubject() const;
    void spreadSubject();
    Result<WrittenComparison> comparisonOf(const Row &row) const;

    const Use m_use;
    const CompletionSource m_source;
    const ConditionSyntax m_syntax;
    std::function<bool(const QString &field)> m_repeats;
    QGridLayout *m_grid;
    QWidget *m_addSelection;
    std::vector<std::unique_ptr<Row>> m_rows;
};

} // namespace millrace::ui
