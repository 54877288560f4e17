// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"

#include <QWidget>

class QTableWidget;

namespace millrace::ui {

class ErrorLine;
class LinkButton;

/// Edits custom metadata columns (name, type and map variable) in place. The owner stores the
/// columns on edited(), has them validated and provides undo. UI thread only.
class MetaDataColumnsTable : public QWidget
{
    Q_OBJECT

public:
    explicit MetaDataColumnsTable(const QString &title, QWidget *parent = nullptr);

    std::vector<MetaDataColumn> columns() const;
    /// Shows `columns`. Does nothing if they are already shown, which preserves an unfinished row.
    void setColumns(const std::vector<MetaDataColumn> &columns);
    /// Shows `sentence` below the table, or nothing if it is empty.
    void setProblem(const QString &sentence);
    QTableWidget *table() const { return m_table; }

Q_SIGNALS:
    /// Emitted when the user changes columns(), even if the result is invalid.
    void edited();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void add();
    void remove();
    void fill(const std::vector<MetaDataColumn> &columns);
    void fitHeight();

    QTableWidget *m_table;
    LinkButton *m_remove;
    ErrorLine *m_problem;
    bool m_isFilling = false;
};

} // namespace millrace::ui
