// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"

#include <QWidget>

class QTableWidget;

namespace millrace::ui {

class ErrorLine;
class LinkButton;

/// Returns a message about the first invalid column, or an empty string. Names are checked in upper
/// case. Each must match `[A-Z][A-Z0-9_]*`, be unique, and not be MESSAGE_ID or METADATA_ID.
QString metaDataColumnProblem(const std::vector<MetaDataColumn> &columns);

/// Edits custom metadata columns (name, type and map variable) in place. Invalid input is explained
/// in an error line. The owner stores the columns on edited() and provides undo. UI thread only.
class MetaDataColumnsTable : public QWidget
{
    Q_OBJECT

public:
    explicit MetaDataColumnsTable(const QString &title, QWidget *parent = nullptr);

    std::vector<MetaDataColumn> columns() const;
    /// Shows `columns`. Does nothing if they are already shown, which preserves an unfinished row.
    void setColumns(const std::vector<MetaDataColumn> &columns);
    QTableWidget *table() const { return m_table; }

Q_SIGNALS:
    /// Emitted when the user changes columns(), even if the result is invalid. Validate it with
    /// metaDataColumnProblem().
    void edited();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void take();
    void showProblem();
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
