// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/code/script_completion.h"
#include "ui/messages/viewer/content_tree.h"
#include "ui/steps/field_drag.h"

#include <QStyledItemDelegate>

namespace millrace::ui {

/// A message template as scripts see it, with the expression that accesses each node.
struct SampleTree
{
    /// The first node is the root, `msg` or `tmp` itself.
    std::vector<ContentNode> nodes = std::vector<ContentNode>(1);
    /// For each node, the accessor that follows `msg`, such as "['PID']['PID.5']".
    std::vector<QString> paths = std::vector<QString>(1);
    bool isXml = true; ///< False for JSON.
    bool isCut = false; ///< Whether nodes were omitted because of a limit.
    QString error; ///< The first syntax error with its position; empty if there is none.
};

/// The size at which an XML tree is cut off.
inline constexpr size_t maxSampleNodes = 20000;

/// Builds the tree of serialized XML or JSON; other text gives only a root. Repeated elements get
/// an index, and names in a namespace use `.*::name`. Malformed input gives the recognizable nodes
/// and sets `error`. Thread-safe.
SampleTree sampleTree(const QByteArray &serialized);
/// Returns the fields of `tree` for completion after `variable`. Repeated nodes are merged.
/// Thread-safe.
MessageFields messageFields(const SampleTree &tree, const QString &variable);

/// A model of a SampleTree whose rows can be dragged as FieldDrag data. UI thread only.
class SampleTreeModel : public ContentTreeModel
{
    Q_OBJECT

public:
    enum Role { NameRole = Qt::UserRole + 300, LabelRole };

    using ContentTreeModel::ContentTreeModel;

    void setTree(SampleTree tree, TemplateSide side);
    /// Returns the field of a row, or the whole message for an invalid index.
    FieldDrag field(const QModelIndex &index) const;

    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    Qt::DropActions supportedDragActions() const override { return Qt::CopyAction; }
    QStringList mimeTypes() const override { return {fieldMimeType()}; }
    QMimeData *mimeData(const QModelIndexList &indexes) const override;

private:
    std::vector<QString> m_paths;
    bool m_isXml = true;
    TemplateSide m_side = TemplateSide::Inbound;
};

/// Paints a node's name in the editor font, followed by its label.
class SampleDelegate : public QStyledItemDelegate
{
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
};

} // namespace millrace::ui
