// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/code_template.h"

#include <QAbstractItemModel>

namespace millrace::ui {

/// A read-only, two-level model of code template libraries and their templates. It keeps its own
/// copy of the names and cannot fail. UI thread only.
class CodeTemplateTree : public QAbstractItemModel
{
    Q_OBJECT

public:
    /// The role for the ID of a library or template.
    static constexpr int IdRole = Qt::UserRole + 1;

    using QAbstractItemModel::QAbstractItemModel;

    /// Updates the rows in place if the IDs and their order are unchanged, and otherwise resets the
    /// model.
    void setLibraries(const std::vector<CodeTemplateLibrary> &libraries);
    /// Returns the row of a library or template, or an invalid index.
    QModelIndex indexOf(const QString &id) const;

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex & = {}) const override { return 1; }
    QVariant data(const QModelIndex &index, int role) const override;

private:
    struct Leaf
    {
        QString id;
        QString name;
        CodeTemplateType type = CodeTemplateType::Function;
        bool operator==(const Leaf &) const = default;
    };
    struct Branch
    {
        QString id;
        QString name;
        std::vector<Leaf> leaves;
    };
    static bool hasSameRows(const std::vector<Branch> &first, const std::vector<Branch> &second);

    std::vector<Branch> m_branches;
};

} // namespace millrace::ui
