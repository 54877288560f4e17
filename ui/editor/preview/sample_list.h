// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/icons.h"
#include "ui/editor/preview/sample_entry.h"

#include <QFrame>

class QLabel;
class QMenu;
class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

class PreviewSession;

/// The popup that lists the SampleSet of a channel with its results, and has the commands that
/// change it. Choosing a row shows that sample at its problem. It deletes itself when it closes. UI
/// thread only.
class SampleList : public QFrame
{
    Q_OBJECT

public:
    /// Opens the list at `anchor`. `session` must outlive it.
    SampleList(PreviewSession &session, QWidget *anchor);

protected:
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    enum Column { Name, Origin, Outcome, Remove };

    QLayout *makeCommands();
    QMenu *makeBuiltInMenu();
    ChannelConfig channel() const;
    void refresh();
    QTreeWidgetItem *nextRow(const SampleEntry &entry);
    void fillRow(QTreeWidgetItem *row, const QStringList &texts, const QString &symbol,
                 Token color);
    void addStoredRow();
    void addRow(const SampleEntry &entry, const ChannelConfig &channel);
    void place();
    void activate(int row, Column column);
    void showWarningMenu(const QPoint &position);
    void chooseFiles();
    void paste();
    void typeText();

    PreviewSession &m_session;
    QTreeWidget *m_table;
    QLabel *m_notice;
    std::vector<SampleEntry> m_rows;
    int m_storedRow = -1; ///< That of the stored messages, whose entry is empty.
};

} // namespace millrace::ui
