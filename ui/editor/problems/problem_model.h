// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/problems/problem_list.h"

#include <QAbstractItemModel>

namespace millrace::ui {

/// A read-only tree model of a ProblemList: channels sorted by name, each with its problems. It
/// updates row by row, so the selection survives while the user types.
///
/// The problems of a checklist stay when they are solved, and get a check mark.
///
/// It does no I/O and cannot fail. UI thread only.
class ProblemModel : public QAbstractItemModel
{
    Q_OBJECT

public:
    enum Column { ProblemColumn, WhereColumn, RemedyColumn, CodeColumn, ColumnCount };
    enum Role { IsErrorRole = Qt::UserRole + 1, ChannelIdRole, SearchRole, IsSolvedRole };
    using Checklist = std::map<ChannelId, std::vector<ChannelProblem>>;

    /// `problems` must outlive the model.
    explicit ProblemModel(const ProblemList &problems, QObject *parent = nullptr);

    /// Replaces the checklist, which is empty at first.
    void setChecklist(Checklist checklist);
    /// Returns the problem of a row, or null if it is solved or the row is a channel.
    const ChannelProblem *openProblemAt(const QModelIndex &index) const;
    /// Returns the channel of a channel row or problem row.
    ChannelId channelAt(const QModelIndex &index) const;
    /// Returns the location of a problem, or the channel's editor for a channel row.
    NavigationTarget targetAt(const QModelIndex &index) const;
    bool isChannel(const QModelIndex &index) const
    {
        return index.isValid() && index.internalId() == 0;
    }

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    struct Row : ProblemGroup
    {
        bool isSolved = false;

        bool operator==(const Row &) const = default;
    };
    struct Group
    {
        quintptr key = 0; ///< A stable key, used as the internal ID of child indexes.
        ChannelId id;
        QString name;
        std::vector<Row> rows;
    };
    void refresh(const ChannelId &id);
    std::vector<Row> rowsOf(const ChannelId &id) const;
    void insert(Group group);
    void replace(int row, std::vector<Row> now);
    int rowOf(const ChannelId &id) const; ///< Returns -1 if not listed.
    int rowOfKey(quintptr key) const;
    QString placeText(const Group &group, const Row &row) const;
    QVariant groupData(const Group &group, int column, int role) const;
    QVariant problemData(const Group &group, const Row &row, int column, int role) const;

    const ProblemList &m_problems;
    Checklist m_checklist;
    std::vector<Group> m_groups;
    quintptr m_lastKey = 0;
};

} // namespace millrace::ui
