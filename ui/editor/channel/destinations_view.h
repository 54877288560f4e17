// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/connector_types.h"
#include "ui/common/core/navigation_target.h"
#include "ui/editor/channel/connector_pane.h"

#include <QKeySequence>
#include <QWidget>

#include <map>

class QAction;
class QMenu;
class QSplitter;

namespace millrace::ui {

class DestinationTable;
class DestinationTableModel;
class EmptyState;
class Previews;
class SentPreview;
class UndeliveredFeed;

/// Describes a command on the selected destinations.
struct DestinationCommand
{
    QString name; ///< An identifier such as "duplicateDestination".
    QString text;
    QString menuText; ///< For use away from the table.
    QString iconName;
    QKeySequence key;
    /// `selected` is in the order of the rows.
    bool (*isPossible)(const ChannelConfig &channel, const std::vector<MetaDataId> &selected);
};
/// Returns the commands, so that menus can list them before the view exists.
std::vector<DestinationCommand> destinationCommands();

/// The table of destinations above a ConnectorPane and a SentPreview for the current one.
/// Commands are undoable edits; the pane shows invalid settings. UI thread only.
class DestinationsView : public QWidget
{
    Q_OBJECT

public:
    /// `document` and `channels` must outlive this object.
    DestinationsView(ChannelDocument &document, const ChannelList &channels,
                     QWidget *parent = nullptr);

    /// Returns the destination that the form shows, which is one of selected(), or -1.
    MetaDataId current() const;
    /// Returns the selected destinations in the order of their rows, or else the current one.
    std::vector<MetaDataId> selected() const;
    /// Makes destination `id` current. Ignores an unknown ID.
    void select(MetaDataId id);
    ConnectorPane *pane() const { return m_pane; }
    DestinationTable *table() const { return m_table; }
    /// Opens the menu of connector types, which adds a destination.
    void chooseNewDestination();
    /// Shows what the current destination would send. `previews` must outlive the view.
    void enablePreview(Previews &previews);
    /// Shows what waits and what has failed. `undelivered` must outlive the view.
    void follow(const UndeliveredFeed &undelivered);
    /// Sets the number of problems of each destination.
    void setProblems(const std::map<MetaDataId, int> &problems);
    /// Returns the actions, in the order of destinationCommands().
    const QList<QAction *> &commands() const { return m_commands; }

Q_SIGNALS:
    void currentChanged(millrace::MetaDataId id);
    void stepsRequested(millrace::MetaDataId id, millrace::ui::StepPart part);
    void navigationRequested(const millrace::ui::NavigationTarget &target);
    /// Pasting has adjusted something, or needs the user's attention.
    void pastedWithNotes(const QStringList &notes);
    /// A command has changed nothing.
    void editFailed(const QString &reason);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void makeCommands();
    void fillAddMenu();
    void add(const ConnectorTypeInfo &type);
    void cut();
    void copy();
    void paste();
    void toggleWaiting();
    void duplicate();
    void remove();
    void moveUp() { move(-1); }
    void moveDown() { move(1); }
    void rename();
    void enable();
    void disable();
    void move(int step);
    void moveBefore(int row);
    void reorder(const std::vector<MetaDataId> &order);
    void selectAll(const std::vector<MetaDataId> &ids, MetaDataId current);
    std::vector<MetaDataId> allIds() const;
    bool edit(const QString &text, const std::function<void(PropertyTree &)> &change);
    void update();
    MetaDataId focused() const; ///< Returns the destination of the table's current index.
    void shareHeight();

    ChannelDocument &m_document;
    std::vector<ConnectorTypeInfo> m_types;
    DestinationTableModel *m_model;
    DestinationTable *m_table;
    ConnectorPane *m_pane;
    SentPreview *m_sent = nullptr;
    const ChannelList &m_channels;
    QSplitter *m_rows;
    EmptyState *m_empty;
    QMenu *m_addMenu;
    QList<QAction *> m_commands;
    MetaDataId m_announced = -1; ///< The argument of the last currentChanged().
    bool m_isSplitByUser = false;
};

} // namespace millrace::ui
