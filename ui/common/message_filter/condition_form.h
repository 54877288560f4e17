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
    enum class Use { Search, Rule };

    /// `syntax` decides how the values are read.
    ConditionForm(Use use, CompletionSource source, ConditionSyntax syntax,
                  QWidget *parent = nullptr);
    ~ConditionForm() override;

    void setCondition(const WrittenCondition &condition);
    /// Fails with Invalid if a subject or a value is missing, or the values cannot be read.
    Result<WrittenCondition> condition() const;

Q_SIGNALS:
    /// The user has changed something.
    void edited();

private:
    struct Row;

    Row &addRow(const WrittenComparison &comparison);
    void addCompleters(Row &row);
    void removeRow(const Row &row);
    void fillStages(Row &row) const;
    void setSubject(Row &row, const QString &field);
    void takeValue(Row &row, const CompletionPoint &point, const FilterChoice &choice);
    void updateRows();

    const Use m_use;
    const CompletionSource m_source;
    const ConditionSyntax m_syntax;
    QGridLayout *m_grid;
    QWidget *m_addSelection;
    std::vector<std::unique_ptr<Row>> m_rows;
};

} // namespace millrace::ui
