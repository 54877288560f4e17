// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/code_editor/script_completion.h"
#include "ui/common/viewer/content_tree.h"
#include "ui/editor/steps/field_drag.h"

#include <QHash>
#include <QSet>
#include <QStyledItemDelegate>

namespace millrace::ui {

/// Says which item of a repeating element or an array a node is.
struct FieldList
{
    QString path; ///< That of the list, such as "['PID']['PID.3']".
    int index = 0;
    int size = 0; ///< The number of items in the message.

    bool isSet() const { return size > 0 || !path.isEmpty(); }
};

/// What a standard says about a node of a SampleTree, and whether it is one of several.
struct NodeFacts
{
    QString type = {}; ///< See FieldDrag for this member and the next two.
    int table = 0;
    QStringList codes = {};
    FieldList item = {}; ///< Set if the node itself is an item.
    bool isFirstSubcomponent = false; ///< See FieldDrag for this member and the next three.
    mapping::Path field = {};
    QString variable = {};
    bool isAbsent = false;
    bool isRequired = false;
    bool isInEveryMessage = false; ///< For a segment or field that HL7 v2 requires.
    bool isSegment = false; ///< In HL7 v2.
    bool isPaged = false; ///< Whether the tree leaves out the other items.
    /// Whether the node has children although its accessor leads to a text, as for an HL7 v2 field
    /// that has only its first component in the message.
    bool isText = false;
    bool differsByRow = false; ///< Whether the rows of CSV have several values in this column.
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
    mapping::Format::Kind kind = mapping::Format::Kind::Other; ///< See describeFormat().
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

/// What the output of a preview has, by outputKey().
struct OutputValues
{
    QHash<QString, QString> texts;
    QSet<QString> filled; ///< The fields that have a value or parts.

    bool operator==(const OutputValues &) const = default;
};
/// Returns a key that is the same for a field in the template and in the output.
QString outputKey(const mapping::Path &field);

/// A name in the path of a field in a script, with the index that follows it if that is a number.
struct ScriptPathPart
{
    QString name;
    std::optional<int> index = {};

    bool operator==(const ScriptPathPart &) const = default;
};
using ScriptPath = std::vector<ScriptPathPart>;

/// Parses `code` such as "msg['PID']['PID.3'][0]" or "msg.ids[i]".
ScriptPath parseScriptPath(const QString &code);
/// Returns whether `path` may lead to or through `field`. A part without an index matches any item.
bool leadsThrough(const ScriptPath &path, const ScriptPath &field);
/// Returns the fields that the enabled rules or steps of `list` name.
std::vector<ScriptPath> fieldsInScripts(const PropertyTree &document, const StepList &list);

/// The fields that the rules or steps of a list name.
struct MappedFields
{
    std::vector<mapping::Path> rows; ///< In generated rows.
    std::vector<ScriptPath> scripts; ///< In any other step.

    bool operator==(const MappedFields &) const = default;
};

/// A model of a SampleTree whose rows can be dragged as FieldDrag data. If they are the targets of
/// a transformer, they also accept inbound fields and typed values. UI thread only.
class SampleTreeModel : public ContentTreeModel
{
    Q_OBJECT

public:
    /// For the value column, LabelRole is the meaning of a code. CaptionRole is the name and label
    /// without what the parent row says, such as "1 Family Name" for PID.5.1.
    /// NoteRole is a text that an expanded row shows too, such as "× 3". MissingRole says that the
    /// output lacks the required field or one of its parts.
    enum Role {
        NameRole = Qt::UserRole + 300,
        LabelRole,
        CaptionRole,
        MappedRole,
        PathRole,
        NoteRole,
        AbsentRole,
        MissingRole
    };

    using ContentTreeModel::ContentTreeModel;

    void setTree(SampleTree tree, TemplateSide side);
    /// Sets whether steps write to these fields.
    void setTargets(bool areTargets) { m_areTargets = areTargets; }
    void setMapped(const MappedFields &fields);
    /// Shows values in place of the tree's own.
    void setValues(const OutputValues &values);
    /// Returns the field of a row, or the whole message for an invalid index.
    FieldDrag field(const QModelIndex &index) const;
    /// Returns the field that has the text of a row: the row itself, the first HL7 component, the
    /// first item of an array of values, or the `value` of a FHIR identifier.
    std::optional<FieldDrag> textAt(const QModelIndex &index) const;
    /// Like textAt(), but a field of HL7 or X12 stands for itself, with all its components.
    std::optional<FieldDrag> wholeTextAt(const QModelIndex &index) const;
    /// Returns the mapping::DropContext::repeatedLevels of a row.
    std::vector<size_t> repeatedLevels(const QModelIndex &index) const;
    /// Returns the innermost row on the way to the field of a table's row, or an invalid index.
    QModelIndex indexOf(const mapping::Path &field) const;
    /// Returns the FieldDrag::field of all rows.
    std::vector<mapping::Path> fields() const;
    const NodeFacts &facts(const QModelIndex &index) const { return m_facts[index.internalId()]; }

    QVariant data(const QModelIndex &index, int role) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    Qt::DropActions supportedDragActions() const override { return Qt::CopyAction; }
    /// Sets the function that gives a dragged field its plain text, in place of its expression.
    void setDragText(std::function<QString(const FieldDrag &)> text)
    {
        m_dragText = std::move(text);
    }
    QStringList mimeTypes() const override { return {fieldMimeType()}; }
    QMimeData *mimeData(const QModelIndexList &indexes) const override;
    bool canDropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                         const QModelIndex &parent) const override;
    bool dropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                      const QModelIndex &parent) override;

Q_SIGNALS:
    void dropped(const millrace::ui::FieldDrag &source, const millrace::ui::FieldDrag &target);
    void valueTyped(const millrace::ui::FieldDrag &target, const QString &text);

private:
    FieldDrag fieldOfNode(size_t at) const;
    bool isMapped(size_t at) const;
    bool isMissing(size_t at) const;
    void announceChange();

    std::vector<QString> m_paths;
    std::vector<NodeFacts> m_facts;
    bool m_isXml = true;
    TemplateSide m_side = TemplateSide::Inbound;
    mapping::Format::Kind m_kind = mapping::Format::Kind::Other;
    std::function<QString(const FieldDrag &)> m_dragText;
    bool m_areTargets = false;
    MappedFields m_mapped;
    OutputValues m_values;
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
    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const override;
    /// Leaves the editor empty, and keeps what is typed when the values change.
    void setEditorData(QWidget *, const QModelIndex &) const override {}
};

} // namespace millrace::ui
