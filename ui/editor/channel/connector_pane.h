// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/data_types.h"
#include "engine/base/latest_request.h"
#include "engine/model/errors/channel_problem.h"
#include "ui/common/forms/template_variables.h"
#include "ui/editor/channel/broker_fields.h"

#include <QWidget>

#include <optional>

class QComboBox;
class QLabel;
class QScrollArea;

namespace millrace::ui {

class ChannelDocument;
class ChannelList;
class ErrorLine;
class FieldHelp;
class PropertyForm;
class RawSettingsView;

/// Edits one connector: its type, a form generated from the type's property specs, and on request
/// help for the current field. For the source it adds the inbound data type and batch settings.
/// Problems appear at their fields, and an unsupported type shows its raw settings in place of the
/// form.
///
/// UI thread only. The document and channel list must outlive it.
class ConnectorPane : public QWidget
{
    Q_OBJECT

public:
    ConnectorPane(ChannelDocument &document, std::vector<ConnectorTypeInfo> types,
                  const ChannelList &channels, QWidget *parent = nullptr);

    /// Shows connector `id`, or nothing for -1.
    void setConnector(MetaDataId id);
    MetaDataId connector() const { return m_id; }
    /// Focuses the field of property `key`. Returns false if it is unknown or hidden.
    bool goTo(const QByteArray &key);
    void focusForm();
    /// Shows or hides the column with help and variables.
    void setHelpShown(bool isShown);
    /// Returns the key of the field that last had the focus.
    QByteArray currentKey() const;
    PropertyForm *form() const { return m_form; }
    /// Sets what the fields that name an item of the workspace offer.
    void setWorkspaceNames(const WorkspaceNames &names);
    /// Sets what a JMS connector on the embedded broker offers.
    void setBrokerStatus(const broker::Status &status);
    /// Offers the keys of the configuration map as variables. `service` must outlive the pane.
    void setConfiguration(const ConfigurationService &service);
    /// Marks the engine's errors and warnings at the fields they refer to.
    void setProblems(const std::vector<ChannelProblem> &problems);
    /// Returns the connector, current field and any problem, for the status bar.
    QString statusText() const;

Q_SIGNALS:
    /// statusText() may have changed for another reason than an edit of the document.
    void statusTextChanged();
    /// The form has other fields, and so needs another height.
    void rebuilt();
    /// The user wants to edit the script or template `key` on a page of its own.
    void textPageRequested(const QByteArray &key);
    /// An action has read messages that the source would receive.
    void samplesFetched(const QByteArrayList &samples);
    /// The user wants to create an item that the connector needs.
    void newItemRequested(millrace::WorkspaceItem item);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// The form is rebuilt when any of these changes.
    struct Shape
    {
        MetaDataId id = -1;
        QString transportName;
        QString dataType;
        std::vector<PropertyKind> kinds = {}; ///< A flag may turn a setting into a script.
        PropertyTree rawSettings = {}; ///< Of an unsupported type.
        QStringList destinations = {}; ///< The labels that the source offers as its response.
        bool operator==(const Shape &) const = default;
    };

    const ConnectorConfig *config() const;
    Shape shape() const;
    void syncWithDocument();
    void rebuild();
    void addActionButtons(const ConnectorTypeInfo &type);
    void addTextPageLinks();
    void addCsvHeaderBox();
    void addWsdlAddress();
    void addProfileList();
    void completeBrokerEdit(const QByteArray &key, PropertyTree &properties) const;
    void updateVariables();
    void offerVariables();
    void listVariablesInHelp();
    void offerItemNames();
    void changeType(int row);
    void markFields();
    static std::vector<PropertySpec> inboundSpecs(
        const ConnectorConfig &source, const std::vector<DataTypeDescription> &dataTypes);

    ChannelDocument &m_document;
    const ChannelList &m_channels;
    std::vector<ConnectorTypeInfo> m_types;
    std::vector<DataTypeDescription> m_dataTypes;
    std::vector<PropertySpec> m_specs;
    MetaDataId m_id = -1;
    Shape m_shape;
    WorkspaceNames m_workspaceNames;
    BrokerNames m_brokerNames;
    const ConfigurationService *m_configuration = nullptr;
    std::vector<ChannelProblem> m_found;
    bool m_isRebuilding = false;
    QByteArray m_currentKey;
    std::optional<VariableSources> m_variableSources;
    std::vector<TemplateVariable> m_variables;
    LatestRequest
        m_variablesRequest; ///< Identifies the latest scan, so that stale results are dropped.

    QComboBox *m_type;
    QScrollArea *m_scroll;
    PropertyForm *m_form;
    QLabel *m_unknown;
    RawSettingsView *m_rawSettings = nullptr;
    ErrorLine *m_settingError = nullptr; ///< For a setting that has no field, such as a plugin.
    FieldHelp *m_help;
};

} // namespace millrace::ui
