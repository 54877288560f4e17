// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/code/script_completion.h"
#include "ui/messages/viewer/content_tree.h"
#include "ui/steps/field_drag.h"

#include <QHash>
#include <QSet>
#include <QStyledItemDelegate>

namespace millrace::ui {

/// What a standard says about a node of a SampleTree, and whether it is one of several.
struct NodeFacts
{
    QString type = {}; ///< See FieldDrag for this member and the next two.
    int table = 0;
    QStringList codes = {};
    FieldList item = {}; ///< Set if the node itself is an item. Its path lacks `msg` or `tmp`.
    bool isFirstSubcomponent = false; ///< See FieldDrag.
};

/// A message template as scripts see it, with the expression that accesses each node.
struct SampleTree
{
    /// The first node is the root, `msg` or `tmp` itself.
    std::vector<ContentNode> nodes = std::vector<ContentNode>(1);
    /// For each node, the accessor that follows `msg`, such as "['PID']['PID.5']".
    std::vector<QString> paths = std::vector<QString>(1);
    std::vector<NodeFacts> facts = std::vector<NodeFacts>(1); ///< For each node.
    bool isXml = true; ///< False for JSON.
    bool isCut = false; ///< Whether nodes were omitted because of a limit.
    QString error; ///< The first syntax error with its position; empty if there is none.

    /// Appends a node and returns its index.
    int add(int parent, const QString &name, const QString &value, const QString &path);
};

/// The size at which an XML tree is cut off.
inline constexpr size_t maxSampleNodes = 20000;

/// Builds the tree of serialized XML or JSON; other text gives only a root. Elements that repeat,
/// or that HL7 v2 allows to, get an index, and names in a namespace use `.*::name`. Malformed input
/// gives the recognizable nodes and sets `error`. Thread-safe.
SampleTree sampleTree(const QByteArray &serialized);
/// Returns the fields of `tree` for completion after `variable`. Repeated nodes are merged.
/// Thread-safe.
MessageFields messageFields(const SampleTree &tree, const QString &variable);

/// A model of a SampleTree whose rows can be dragged as FieldDrag data. The outbound one also
/// accepts inbound fields. UI thread only.
class SampleTreeModel : public ContentTreeModel
{
    Q_OBJECT

public:
    /// For the value column, LabelRole is the meaning of a code. CaptionRole is the name and label
    /// without what the parent row says, such as "1 Family Name" for PID.5.1.
    enum Role { NameRole = Qt::UserRole + 300, LabelRole, CaptionRole, MappedRole, PathRole };

    using ContentTreeModel::ContentTreeModel;

    void setTree(SampleTree tree, TemplateSide side);
    /// Marks the fields that have one of these mappingKey() values.
    void setMapped(const QSet<QString> &keys);
    /// Shows values, by their paths after `msg` or `tmp`, in place of the tree's own.
    void setValues(const QHash<QString, QString> &values);
    /// Returns the field of a row, or the whole message for an invalid index.
    FieldDrag field(const QModelIndex &index) const;
    /// Returns the field that a value dropped on `index` goes to: the row itself, the first item of
    /// an array of values, or the `value` of a FHIR identifier. Returns nothing for other rows.
    std::optional<FieldDrag> targetAt(const QModelIndex &index) const;

    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    Qt::DropActions supportedDragActions() const override { return Qt::CopyAction; }
    QStringList mimeTypes() const override { return {fieldMimeType()}; }
    QMimeData *mimeData(const QModelIndexList &indexes) const override;
    bool canDropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                         const QModelIndex &parent) const override;
    bool dropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                      const QModelIndex &parent) override;

Q_SIGNALS:
    void dropped(const millrace::ui::FieldDrag &source, const millrace::ui::FieldDrag &target);

private:
    FieldDrag fieldOfNode(size_t at) const;
    bool isMapped(size_t at) const;
    void announceChange();

    std::vector<QString> m_paths;
    std::vector<NodeFacts> m_facts;
    bool m_isXml = true;
    TemplateSide m_side = TemplateSide::Inbound;
    QSet<QString> m_mapped;
    QHash<QString, QString> m_values;
};

/// Paints both columns of a row in the first one: the caption at the left, and the value at the
/// right.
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
