// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/data_types.h"
#include "engine/model/errors/channel_problem.h"
#include "ui/common/document/step_edits.h"
#include "ui/common/widgets/tab_order.h"

#include <functional>

class QListWidget;
class QScrollArea;

namespace millrace::ui {

class ChannelDocument;
class ChannelList;
class ProblemList;
class PropertyForm;

/// Returns the data types that a channel receives and sends, such as "HL7 v2.x → XML".
QString dataTypesText(const ChannelConfig &channel, const std::vector<DataTypeDescription> &types);

/// Edits the data types and their properties for all connectors of a channel. Changes apply to the
/// document immediately and can be undone. One entry can be applied to many. UI thread only.
class DataTypesDialog : public Dialog
{
    Q_OBJECT

public:
    /// `document` and `channels` must outlive this object.
    DataTypesDialog(ChannelDocument &document, const ChannelList &channels,
                    QWidget *parent = nullptr);

    /// Selects the entry for one data type of `list`, if there is one, and focuses the field for
    /// `key`, a path below the transformer.
    void select(const StepList &list, TemplateSide side, const QByteArray &key = {});
    /// Marks the engine's problems at the fields they refer to.
    void setProblems(const std::vector<ChannelProblem> &problems);
    /// Calls setProblems() now, and whenever `problems` changes.
    void follow(const ProblemList &problems);

private:
    enum class Part { In, Out, ResponseIn, ResponseOut };
    struct DataTypeSlot
    {
        MetaDataId connector = sourceMetaDataId;
        Part part = Part::In;
        bool isInbound() const { return part == Part::In || part == Part::ResponseIn; }
        bool isResponse() const { return part == Part::ResponseIn || part == Part::ResponseOut; }
        StepList list() const
        {
            return {connector,
                    isResponse() ? StepPart::ResponseTransformer : StepPart::Transformer};
        }
        TemplateSide side() const
        {
            return isInbound() ? TemplateSide::Inbound : TemplateSide::Outbound;
        }
        QByteArray propertiesPrefix() const
        {
            return isInbound() ? "inboundProperties/" : "outboundProperties/";
        }
        /// Returns the element that holds this slot, or null.
        PropertyTree *transformerIn(PropertyTree &document) const;
        bool operator==(const DataTypeSlot &) const = default;
    };

    QWidget *makeApplyButton();
    void applyTo(const std::function<bool(const DataTypeSlot &)> &isTarget);
    /// What becomes of a value that differs both from its default and from the one that is copied.
    enum class OwnValues { Keep, Overwrite };
    /// Copies the selected data type and its properties to `targets`. Returns a line for each of
    /// their own values.
    QStringList copyShownType(PropertyTree &document, const std::vector<DataTypeSlot> &targets,
                              OwnValues own) const;
    QString slotName(const DataTypeSlot &slot) const;
    void fill();
    void syncWithDocument();
    void showTypeSlot();
    void markFields();
    QString typeName(const DataTypeSlot &slot) const;
    std::vector<PropertySpec> relevant(const DataTypeDescription &type,
                                       const DataTypeSlot &slot) const;

    ChannelDocument &m_document;
    std::vector<DataTypeDescription> m_types;
    QListWidget *m_list;
    PropertyForm *m_form;
    std::vector<DataTypeSlot> m_typeSlots; ///< One per row.
    std::vector<ChannelProblem> m_problems;
    DataTypeSlot m_shown;
    QString m_shownType;
    bool m_isShowing = false;
};

/// Returns the entry of `types` named `name`, or null.
inline const DataTypeDescription *findDataType(const std::vector<DataTypeDescription> &types,
                                               const QString &name)
{
    const auto found = std::find_if(
        types.begin(), types.end(),
        [&](const DataTypeDescription &type) { return type.name == name; });
    return found == types.end() ? nullptr : &*found;
}

} // namespace millrace::ui
