// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/preview/script_marks.h"

#include <QTreeWidget>

namespace millrace::ui {

class Previews;

/// A table of what happened in a preview. Activating a row opens its script or setting. No
/// operation can fail. UI thread only.
class PreviewList : public QTreeWidget
{
    Q_OBJECT

public:
    /// `previews` must outlive the list.
    explicit PreviewList(Previews &previews, QWidget *parent = nullptr);

    /// Lists the rules and steps of `connector`, or of all connectors, each with its verdict and
    /// the fields and map entries that it changed. The session must have a last run.
    void showChanges(const PreviewSession &session, std::optional<MetaDataId> connector,
                     const PreviewMask &mask);
    /// Lists the problems that kept the channel from running, or else its errors, blocked calls and
    /// log entries.
    void showLog(const PreviewSession &session, const PreviewMask &mask);

    /// Returns the number of rows that showLog() would have if there were no limit.
    static int logSize(const PreviewSession &session);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void restart(const PreviewSession &session, const QStringList &headings);
    void fitColumns();
    /// Returns null if the list is full. `open` is called when the row is activated.
    QTreeWidgetItem *addRow(QTreeWidgetItem *parent, const QStringList &cells,
                            std::function<void()> open);
    std::function<void()> opener(const ScriptPosition &position) const;

    Previews &m_previews;
    ChannelId m_channel;
    std::vector<std::function<void()>> m_openers; ///< By row number, in Qt::UserRole + 1.
};

} // namespace millrace::ui
