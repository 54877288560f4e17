// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/connector_pane.h"

#include "engine/authoring/broker_address.h"
#include "engine/authoring/connector_forms.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/settings/property_values.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/document/table_edits.h"
#include "ui/common/forms/field_help.h"
#include "ui/common/forms/form_tabs.h"
#include "ui/common/forms/property_field.h"
#include "ui/common/forms/property_form.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/caret.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/popups.h"
#include "ui/editor/channel/connector_action_button.h"
#include "ui/editor/channel/data_types_dialog.h"
#include "ui/editor/channel/raw_settings_view.h"
#include "ui/editor/preview/sample_setup.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

const QByteArray propertiesPrefix = "properties/";
const QByteArray listenerPortKey = "listenerConnectorProperties/port";
const QByteArray responseKey = "properties/sourceConnectorProperties/responseVariable";
const QByteArray dataTypeKey = "transformer/inboundDataType";
const QByteArray inboundPrefix = "transformer/inboundProperties/";
const QByteArray processBatchKey = "properties/sourceConnectorProperties/processBatch";

// The form edits the whole connector element, so that it can include the source's data type.
PropertySpec prefixed(PropertySpec spec, const QByteArray &prefix)
{
    spec.key = prefix + spec.key;
    if (!spec.shownWhenKey.isEmpty())
        spec.shownWhenKey = prefix + spec.shownWhenKey;
    return spec;
}

void offerDestinationsAsResponse(std::vector<PropertySpec> &specs, const ChannelConfig &channel)
{
    const auto response = std::ranges::find(
        specs, QByteArray("sourceConnectorProperties/responseVariable"), &PropertySpec::key);
    if (response == specs.end())
        return;
    for (const ConnectorConfig &destination : channel.destinations)
        response->choices.push_back({u"d%1"_s.arg(destination.metaDataId).toLatin1(),
                                     connectorLabel(destination.metaDataId, destination.name)});
}

// General begins with the data type, the first of `inbound`. The others are about batches.
void addInboundSpecs(std::vector<FormGroup> &groups, const std::vector<PropertySpec> &inbound)
{
    std::vector<PropertySpec> &general =
        std::ranges::find(groups, generalTitle(), &FormGroup::title)->specs;
    general.insert(general.begin(), inbound.front());

    const auto batch = std::ranges::find(groups, batchTitle(), &FormGroup::title);
    if (batch == groups.end()) // The connector type is not supported.
        return;
    batch->specs.insert(batch->specs.end(), inbound.begin() + 1, inbound.end());
    std::ranges::stable_sort(batch->specs, {},
                             [](const PropertySpec &spec) { return isEditorKind(spec.kind); });
}

} // namespace

ConnectorPane::ConnectorPane(ChannelDocument &document, std::vector<ConnectorTypeInfo> types,
                             const ChannelList &channels, QWidget *parent)
    : QWidget(parent), m_document(document), m_channels(channels), m_types(std::move(types)),
      m_dataTypes(authoring::dataTypes()), m_type(new QComboBox), m_scroll(new QScrollArea(this)),
      m_form(new PropertyForm(document, channels)), m_unknown(new QLabel(this)),
      m_help(new FieldHelp(this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    showActionsInContextMenu(this);
    m_type->setObjectName(u"connectorType"_s);
    m_type->setAccessibleName(tr("Connector type"));
    m_type->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_type->installEventFilter(this);
    m_help->hide();
    m_form->useTabs(m_type);
    setFocusProxy(m_type);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setWidgetResizable(true);
    // A bar that comes and goes with the rows would move the right column.
    m_scroll->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    m_scroll->setBackgroundRole(QPalette::Base);
    m_scroll->viewport()->setAutoFillBackground(true);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setWidget(m_form);
    m_unknown->setWordWrap(true);
    m_unknown->setTextFormat(Qt::PlainText);
    m_unknown->setContentsMargins(scaled(16, this), scaled(16, this), scaled(16, this), 0);
    m_unknown->hide();
    auto *body = new QHBoxLayout;
    body->setSpacing(0);
    m_rawSettings = new RawSettingsView(this);
    m_rawSettings->hide();
    body->addWidget(m_scroll, 1);
    body->addWidget(m_rawSettings, 1);
    body->addWidget(m_help);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_unknown);
    m_settingError = new ErrorLine(this);
    m_settingError->setContentsMargins(0, scaled(8, this), 0, 0);
    m_settingError->hide();
    auto *errorRow = new QHBoxLayout;
    errorRow->setContentsMargins(scaled(16, this), 0, scaled(16, this), 0);
    errorRow->addWidget(m_settingError);
    layout->addLayout(errorRow);
    layout->addLayout(body, 1);

    connect(m_type, &QComboBox::activated, this, &ConnectorPane::changeType);
    connect(m_form, &PropertyForm::fieldEntered, this, [this](const PropertySpec &spec) {
        updateVariables(); // The configuration map may have changed.
        m_currentKey = spec.key.startsWith(propertiesPrefix) ? spec.key.mid(propertiesPrefix.size())
                                                             : spec.key;
        m_help->setField(spec);
        listVariablesInHelp();
        Q_EMIT statusTextChanged();
    });
    connect(m_form->tabs(), &FormTabs::currentChanged, this, [this] {
        if (!m_form->currentField())
            m_currentKey.clear();
        Q_EMIT statusTextChanged();
    });
    connect(m_help, &FieldHelp::variableChosen, this, [this](const QString &text) {
        if (mayInsertAtCaret(m_form->currentField(), m_help))
            m_form->insertVariable(text);
    });
    connect(&document, &ChannelDocument::changed, this, &ConnectorPane::syncWithDocument);
    connect(&document, &ChannelDocument::changed, this, &ConnectorPane::listVariablesInHelp);
}

const ConnectorConfig *ConnectorPane::config() const
{
    return m_id < 0 ? nullptr : m_document.channel().connector(m_id);
}

ConnectorPane::Shape ConnectorPane::shape() const
{
    const ConnectorConfig *connector = config();
    if (!connector)
        return {};
    Shape result{m_id, connector->transportName,
                 connector->isSource() ? connector->transformer.inbound.name : QString()};
    if (const auto *type = findConnectorType(m_types, connector->transportName, connector->mode)) {
        for (const PropertySpec &spec : effectiveSpecs(type->properties, connector->properties))
            result.kinds.push_back(spec.kind);
    } else {
        result.rawSettings = connector->properties;
    }

    if (connector->isSource()) {
        for (const ConnectorConfig &destination : m_document.channel().destinations)
            result.destinations << connectorLabel(destination.metaDataId, destination.name);
    }
    return result;
}

void ConnectorPane::setConnector(MetaDataId id)
{
    if (id == m_id)
        return;
    m_id = id;
    m_currentKey.clear();
    rebuild();
}

void ConnectorPane::syncWithDocument()
{
    if (m_id < 0)
        return;
    if (shape() == m_shape) {
        updateVariables();
        offerItemNames();
        return;
    }

    // Rebuild later, because the field that caused the change may still be emitting its signal.
    if (!m_isRebuilding) {
        m_isRebuilding = true;
        QMetaObject::invokeMethod(
            this,
            [this] {
                m_isRebuilding = false;
                const QByteArray key = m_currentKey;
                const bool hadFocus = isVisible() && m_form->isAncestorOf(focusWidget())
                    && focusWidget() != m_type;
                rebuild();
                if (hadFocus && !goTo(key))
                    focusForm();
                Q_EMIT statusTextChanged();
            },
            Qt::QueuedConnection);
    }
}

void ConnectorPane::rebuild()
{
    m_shape = shape();
    const ConnectorConfig *connector = config();
    if (!connector)
        return;
    const ConnectorTypeInfo *type = findConnectorType(m_types, connector->transportName,
                                                      connector->mode);
    m_type->clear();
    for (const ConnectorTypeInfo &info : m_types) {
        if (info.mode == connector->mode)
            m_type->addItem(icon(info.iconName), info.transportName);
    }
    const bool isKnown = type != nullptr;
    if (!isKnown)
        m_type->addItem(icon(u"plug"_s), connector->transportName);
    m_type->setCurrentIndex(m_type->findText(connector->transportName));
    m_unknown->setText(tr("The connector type %1 is not supported, so the channel cannot be "
                          "deployed. Its settings are preserved unless you choose another type.")
                           .arg(connector->transportName));
    m_unknown->setVisible(!isKnown);
    m_rawSettings->setProperties(m_shape.rawSettings);
    m_rawSettings->setVisible(!isKnown);

    m_specs = isKnown ? authoring::formSpecs(*type, connector->properties)
                      : std::vector<PropertySpec>();
    offerDestinationsAsResponse(m_specs, m_document.channel());
    std::vector<FormGroup> groups = connectorGroups(m_specs);
    for (FormGroup &group : groups) {
        for (PropertySpec &spec : group.specs)
            spec = prefixed(std::move(spec), propertiesPrefix);
    }
    if (connector->isSource())
        addInboundSpecs(groups, inboundSpecs(*connector, m_dataTypes));
    m_form->setAfterEdit([this, type](PropertyTree &document, const PropertySpec &spec) {
        PropertyTree *properties = connectorElement(document, m_id)->child("properties");
        if (type && properties && spec.key.startsWith(propertiesPrefix)) {
            const QByteArray key = spec.key.mid(propertiesPrefix.size());
            updateOptionalElements(*type, *properties, key);
            authoring::updateDependentSettings(*type, key, *properties);
            if (authoring::isJmsConnector(type->transportName))
                completeBrokerEdit(key, *properties);
            recallOptionalElements(document, m_id, *type, config()->properties);
        } else if (spec.key == dataTypeKey) {
            completeDataTypeChange(document, {m_id}, TemplateSide::Inbound,
                                   config()->transformer.inbound.name);
        }
    });
    m_form->setApplies([type](const PropertyTree &element, const PropertySpec &spec) {
        const PropertyTree *properties = element.child("properties");
        if (!type || !properties || !spec.key.startsWith(propertiesPrefix))
            return true;
        const QByteArray key = spec.key.mid(propertiesPrefix.size());
        const bool isForOtherBrokers = authoring::isJmsConnector(type->transportName)
            && authoring::isUnusedProviderSetting(key, *properties);
        return !isForOtherBrokers && authoring::settingApplies(*type, key, *properties);
    });
    if (isKnown)
        m_form->tabs()->setStartingValues({{}, {}, {}, {authoring::startingProperties(*type)}});
    m_form->show(
        groups, [id = m_id](PropertyTree &document) { return connectorElement(document, id); },
        QString::number(m_id));
    if (isKnown)
        addActionButtons(*type);
    if (isKnown && type->needsExchangeProfile)
        addProfileList();
    if (authoring::isJmsConnector(connector->transportName))
        m_form->addBelow(propertiesPrefix + authoring::destinationNameKey,
                         new BrokerNameLine(m_document, m_id, m_form));
    for (PropertyField *field : m_form->findChildren<PropertyField *>()) {
        connect(field, &PropertyField::newItemRequested, this,
                [this, field] { Q_EMIT newItemRequested(field->spec().namedItem); });
    }
    addTextPageLinks();
    markFields();
    if (m_shape.dataType == u"DELIMITED")
        addCsvHeaderBox();
    if (!authoring::wsdlAddressOf(*connector).isEmpty())
        addWsdlAddress();
    if (const auto *first = m_form->findChild<PropertyField *>())
        m_help->setField(first->spec());
    m_scroll->ensureVisible(0, 0);
    updateVariables();
    offerVariables();
    offerItemNames();
    Q_EMIT rebuilt();
}

void ConnectorPane::setWorkspaceNames(const WorkspaceNames &names)
{
    m_workspaceNames = names;
    m_brokerNames.documentTypes = names.documentTypes;
    offerItemNames();
}

void ConnectorPane::setBrokerStatus(const broker::Status &status)
{
    m_brokerNames.status = status;
    offerItemNames();
}

// config() still has the settings from before the edit.
void ConnectorPane::completeBrokerEdit(const QByteArray &key, PropertyTree &properties) const
{
    // While a name is typed, it passes through others, so only a choice from the list counts.
    const auto *typed = m_form->field(propertiesPrefix + key)->findChild<QLineEdit *>();
    if (key == authoring::destinationNameKey && !typed->isModified()
        && authoring::usesEmbeddedBroker(properties)) {
        const std::vector<broker::DestinationName> all = m_brokerNames.destinations();
        const auto chosen = std::ranges::find(all, properties.trimmed(key),
                                              &broker::DestinationName::name);
        if (chosen != all.end()
            && std::ranges::count(all, chosen->name, &broker::DestinationName::name) == 1)
            authoring::setBrokerDestination(properties, *chosen);
    }
    if (config()->isSource() && !authoring::selectsTopic(config()->properties))
        authoring::completeSubscriber(properties, m_document.channel().name);
}

void ConnectorPane::offerItemNames()
{
    for (PropertyField *field : m_form->findChildren<PropertyField *>()) {
        const PropertySpec &spec = field->spec();
        if (spec.key == responseKey)
            field->setItemNames(responseKeys(m_document.channel()));
        else if (spec.key.endsWith(authoring::destinationNameKey) && config()
                 && authoring::embeddedDestinationOf(*config()))
            field->setItemNames(m_brokerNames.names());
        else
            field->setItemNames(m_workspaceNames.of(spec.namedItem));
    }

    if (auto *line = m_form->findChild<BrokerNameLine *>())
        line->setNames(m_brokerNames);
    if (auto *list = m_form->findChild<QLabel *>(u"exchangeProfiles"_s)) {
        const QStringList names = m_workspaceNames.as4ProfilesOf(m_document.id(),
                                                                 m_document.channel().name);
        list->setText(names.isEmpty() ? tr("No exchange profile names this channel, so it refuses "
                                           "every message.")
                                      : tr("Exchange profiles: %1").arg(names.join(u", "_s)));
    }
}

void ConnectorPane::addProfileList()
{
    auto *list = new QLabel(m_form);
    list->setObjectName(u"exchangeProfiles"_s);
    list->setTextFormat(Qt::PlainText);
    list->setWordWrap(true);
    auto *add = new LinkButton(tr("New profile…"), m_form);
    add->setObjectName(u"newExchangeProfile"_s);
    connect(add, &LinkButton::clicked, this,
            [this] { Q_EMIT newItemRequested(WorkspaceItem::As4Profile); });
    m_form->tabs()->addAction(add, list);
}

void ConnectorPane::addActionButtons(const ConnectorTypeInfo &type)
{
    const auto run = [this](const ActionCall &call) { return m_document.runConnectorAction(call); };
    const std::vector<PropertySpec> address = authoring::addressSpecs(m_specs);
    for (const ConnectorActionInfo &action : type.actions) {
        auto *button = new ConnectorActionButton(m_document, m_id, type, action, run, m_form);
        connect(button, &ConnectorActionButton::samplesFetched, this,
                &ConnectorPane::samplesFetched);
        const bool isAboutAddress = action.id == "test-connection"
            || std::ranges::count(address, action.afterKey, &PropertySpec::key) > 0;
        if (isAboutAddress)
            m_form->tabs()->addAction(button->takeButton(), button);
        else
            m_form->addBelow(propertiesPrefix + action.afterKey, button);
    }
}

void ConnectorPane::addWsdlAddress()
{
    auto *address = new QLabel(m_form);
    address->setObjectName(u"wsdlAddress"_s);
    address->setTextFormat(Qt::PlainText);
    address->setTextInteractionFlags(Qt::TextSelectableByMouse);
    address->setWordWrap(true);
    m_form->addBelow(propertiesPrefix + authoring::serviceNameKey, address);

    const auto follow = [this, address] {
        if (const ConnectorConfig *connector = config())
            address->setText(tr("WSDL: %1").arg(authoring::wsdlAddressOf(*connector)));
    };
    follow();
    connect(&m_document, &ChannelDocument::changed, address, follow);
}

// The header is recorded in the transformers' steps, so it has no property spec.
void ConnectorPane::addCsvHeaderBox()
{
    auto *box = new QCheckBox(tr("CSV with header"), m_form);
    box->setObjectName(u"csvHeader"_s);
    box->setAccessibleName(box->text());
    m_form->addBelow(dataTypeKey, box);

    const auto follow = [this, box] {
        const auto formats = formatsOf(m_document.tree(), {});
        box->setChecked(formats.inbound.hasHeader);
        // A batch has its own settings for the header.
        box->setVisible(formats.arrival != mapping::Arrival::Split);
    };
    follow();
    connect(&m_document, &ChannelDocument::changed, box, follow);

    connect(box, &QCheckBox::clicked, this, [this, follow](bool isOn) {
        PropertyTree changed = m_document.tree();
        Result<void> done = setSourceCsvHeader(changed, isOn ? CsvHeader::Yes : CsvHeader::No);
        if (done)
            done = m_document.edit(tr("Change data type"),
                                   [&changed](PropertyTree &document) { document = changed; });
        if (!done) {
            m_settingError->setText(done.error().message);
            m_settingError->show();
        }
        follow();
    });
}

void ConnectorPane::addTextPageLinks()
{
    for (const PropertySpec &spec : m_specs) {
        if (!isEditorKind(spec.kind) || !m_form->field(propertiesPrefix + spec.key))
            continue;
        auto *link = new LinkButton(tr("Open in the editor"), m_form);
        link->setObjectName(u"open."_s + QString::fromUtf8(spec.key));
        link->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
        connect(link, &LinkButton::clicked, this,
                [this, key = spec.key] { Q_EMIT textPageRequested(key); });
        m_form->addLink(propertiesPrefix + spec.key, link);
    }
}

void ConnectorPane::setConfiguration(const ConfigurationService &service)
{
    m_configuration = &service;
    updateVariables();
}

std::vector<PropertySpec> ConnectorPane::inboundSpecs(
    const ConnectorConfig &source, const std::vector<DataTypeDescription> &dataTypes)
{
    PropertySpec type{.key = dataTypeKey,
                      .kind = PropertyKind::Choice,
                      .defaultValue = "HL7V2",
                      .label = tr("Data type"),
                      .help = tr("The message format. It determines how scripts see messages and "
                                 "how batches are split. Its properties are in the Summary.")};
    for (const DataTypeDescription &each : dataTypes)
        type.choices.push_back({each.name.toUtf8(), each.label});
    std::vector<PropertySpec> specs{type};
    if (const DataTypeDescription *current = findDataType(dataTypes,
                                                          source.transformer.inbound.name)) {
        for (const PropertySpec &spec : current->properties) {
            if (!spec.key.startsWith("batchProperties/"))
                continue;
            PropertySpec batch = prefixed(spec, inboundPrefix);
            if (batch.shownWhenKey.isEmpty()) {
                batch.shownWhenKey = processBatchKey;
                batch.shownWhenValues = {"true"};
            }
            specs.push_back(std::move(batch));
        }
    }
    return specs;
}

void ConnectorPane::changeType(int row)
{
    const ConnectorConfig *connector = config();
    const QString name = m_type->itemText(row);
    const ConnectorTypeInfo *type = connector ? findConnectorType(m_types, name, connector->mode)
                                              : nullptr;
    if (!type || name == connector->transportName)
        return;

    const ConnectorTypeInfo *before = findConnectorType(m_types, connector->transportName,
                                                        connector->mode);
    const auto change = [this, id = m_id, type, before](std::optional<int> port) {
        if (id != m_id || m_type->currentText() != type->transportName)
            return; // The user has moved on.
        const auto done = m_document.edit(
            tr("Change connector type to %1").arg(type->transportName),
            [&](PropertyTree &document) { setConnectorType(document, id, *type, before, port); });
        MILLRACE_CHECK(done.ok());
    };

    const auto portSpec = std::ranges::find(type->properties, listenerPortKey, &PropertySpec::key);
    // A listener keeps its port, since the new type's default may be taken or need privileges.
    const int currentPort = int(connector->properties.number(listenerPortKey, 0));
    if (portSpec != type->properties.end() && currentPort > 0)
        change(currentPort);
    else if (portSpec == type->properties.end() || connector->properties.find(listenerPortKey))
        change(std::nullopt);
    else
        whenReady(this, m_channels.findFreePort(portSpec->defaultValue.toInt()), change);
}

void ConnectorPane::setProblems(const std::vector<ChannelProblem> &problems)
{
    const bool hasChanged = std::exchange(m_found, problems) != problems;
    markFields();
    if (hasChanged)
        Q_EMIT statusTextChanged();
}

void ConnectorPane::markFields()
{
    const auto isErrorWithoutField = [this](const ChannelProblem &problem) {
        const ProblemLocation &at = problem.location;
        return problem.isError() && at.connector == m_id && at.part == ProblemPart::Properties
            && !at.item.isEmpty()
            && std::ranges::count(m_specs, at.item.toUtf8(), &PropertySpec::key) == 0;
    };
    const auto error = std::ranges::find_if(m_found, isErrorWithoutField);
    m_settingError->setText(error == m_found.end() ? QString() : error->sentence());
    m_settingError->setVisible(error != m_found.end());
    m_form->setProblems(m_found, [this](const ProblemLocation &location) {
        return location.connector == m_id ? pathInConnector(location) : QByteArray();
    });
}

// Rescans only when scripts or steps have changed.
void ConnectorPane::updateVariables()
{
    VariableSources texts = variableSources(m_document.channel(), m_id);
    if (m_configuration) {
        for (const ConfigurationEntry &entry : m_configuration->configurationMap())
            texts.configurationKeys << entry.key;
    }
    if (texts == m_variableSources)
        return;
    m_variableSources = texts;
    runInlineOrAsync(
        this, texts.bytes(), [texts] { return templateVariables(texts); },
        m_variablesRequest.start().guard([this](const std::vector<TemplateVariable> &variables) {
            m_variables = variables;
            offerVariables();
        }));
}

void ConnectorPane::listVariablesInHelp()
{
    const PropertyField *field = m_form->currentField();
    const std::vector<TemplateVariable> offered = field ? field->variables()
                                                        : std::vector<TemplateVariable>();
    m_help->setVariables(offered.empty() ? m_variables : offered);
}

// The settings of a source, and those that are read at the start, have no message.
void ConnectorPane::offerVariables()
{
    const ConnectorConfig *connector = config();
    const ConnectorTypeInfo *type = connector
        ? findConnectorType(m_types, connector->transportName, connector->mode)
        : nullptr;
    if (!type)
        return;
    std::vector<TemplateVariable> withoutMessage = m_variables;
    std::erase_if(withoutMessage, [](const TemplateVariable &variable) {
        return variable.text.startsWith("${message."_L1);
    });
    for (const PropertySpec &spec : type->properties) {
        const bool hasMessage = !connector->isSource() && spec.use == PropertyUse::Template;
        if (PropertyField *field = m_form->field(propertiesPrefix + spec.key))
            field->setVariables(hasMessage ? m_variables : withoutMessage);
    }
    listVariablesInHelp();
}

bool ConnectorPane::goTo(const QByteArray &key)
{
    return m_form->goTo(propertiesPrefix + key) || m_form->goTo(key);
}

void ConnectorPane::focusForm()
{
    if (!goTo(m_currentKey) && !m_form->goToFirstField())
        m_type->setFocus(Qt::OtherFocusReason);
}

void ConnectorPane::setHelpShown(bool isShown)
{
    m_help->setVisible(isShown);
}

QByteArray ConnectorPane::currentKey() const
{
    return m_currentKey;
}

QString ConnectorPane::statusText() const
{
    const ConnectorConfig *connector = config();
    if (!connector)
        return {};
    const QString title = connectorLabel(m_id, connector->isSource() ? QString() : connector->name);
    for (const ChannelProblem &problem : m_found) {
        if (!problem.isError() || problem.location.connector != m_id)
            continue;
        if (const PropertyField *faulty = m_form->field(pathInConnector(problem.location))) {
            return tr("%1 · %2: %3")
                .arg(title, specText(faulty->spec().label), problem.capitalizedText());
        }
    }
    const PropertyField *field = m_form->currentField();
    const bool takesVariables = field && field->spec().use == PropertyUse::Template
        && !connector->isSource();
    return takesVariables ? tr("Type ${ to insert a variable") : QString();
}

// The type has the focus when the page opens. A key that was meant to move or to scroll must not
// replace the connector, so it opens the list instead. Neither must the wheel.
bool ConnectorPane::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::KeyPress) {
        static const QList<int> movingKeys{Qt::Key_Up,       Qt::Key_Down, Qt::Key_PageUp,
                                           Qt::Key_PageDown, Qt::Key_Home, Qt::Key_End};
        if (!movingKeys.contains(static_cast<QKeyEvent *>(event)->key()))
            return false;
        m_type->showPopup();
        return true;
    }
    if (event->type() != QEvent::Wheel)
        return false;
    event->ignore();
    return true;
}

} // namespace millrace::ui

#include "moc_connector_pane.cpp"
