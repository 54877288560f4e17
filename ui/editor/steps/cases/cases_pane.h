// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

class CaseSet;

/// Lists what the selected step does with its cases, and the reason of the current one. A click or
/// Enter shows a case in the preview. No operation can fail. UI thread only.
class CasesPane : public QWidget
{
    Q_OBJECT

public:
    /// `cases` must outlive the pane.
    explicit CasesPane(CaseSet &cases, QWidget *parent = nullptr);

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void refresh();
    QTreeWidgetItem *itemAt(int line);
    void showReason();
    void activate(const QTreeWidgetItem *item);

    CaseSet &m_cases;
    QLabel *m_summary = nullptr;
    QTreeWidget *m_table;
    QLabel *m_reason;
};

} // namespace millrace::ui
