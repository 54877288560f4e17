// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/connector_text_page.h"

#include "engine/authoring/connector_forms.h"
#include "engine/authoring/connector_types.h"
#include "ui/common/code_editor/channel_names.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/forms/field_help.h"
#include "ui/common/forms/form_groups.h"
#include "ui/common/forms/property_field.h"
#include "ui/common/widgets/caret.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/script_workbench.h"

#include <QBoxLayout>
#include <QSplitter>

namespace millrace::ui {

ConnectorTextPage::ConnectorTextPage(std::shared_ptr<ChannelDocument> document,
                                     const ChannelList &channels, Previews &previews,
                                     QWidget *parent)
    : Page(parent), m_document(std::move(document)), m_channels(channels), m_previews(previews),
      m_bar(new MessageBar(this)), m_help(new FieldHelp(this)),
      m_missing(new EmptyState(u"code"_s, tr("Nothing to edit"),
                               tr("The connector no longer has this setting."), this))
{
    auto *columns = new QSplitter(this);
    columns->setChildrenCollapsible(false);
    auto *holder = new QWidget(columns);
    m_fieldLayout = new QVBoxLayout(holder);
    m_fieldLayout->setContentsMargins(0, 0, 0, 0);
    m_workbench = new ScriptWorkbench(previews, m_document->id(), holder);
    columns->addWidget(m_help);
    addActions(m_workbench->commands());
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(columns, 1);
    layout->addWidget(m_missing, 1);
    m_missing->setReplaced({columns});

    connect(m_workbench, &ScriptWorkbench::maximizedChanged, this, [this] {
        const bool isTemplate = m_field && !qobject_cast<ScriptEditor *>(m_field->editor());
        m_help->setVisible(isTemplate && !m_workbench->isScriptMaximized());
    });
    connect(m_document.get(), &ChannelDocument::changed, this, &ConnectorTextPage::refresh);
    connect(m_document.get(), &ChannelDocument::modifiedChanged, this, &Page::titleChanged);
    connect(m_document.get(), &ChannelDocument::saved, m_bar, &MessageBar::dismiss);
    connect(m_document.get(), &ChannelDocument::saveFailed, this, [this](const Error &error) {
        if (!m_document->hasConflict()) // The header shows that.
            m_bar->show(MessageBar::Kind::Error, tr("Not saved."), error.message);
    });
    connect(&channels, &ChannelList::listChanged, this, [this] {
        if (!m_channels.find(m_document->id()))
            Q_EMIT subjectRemoved();
    });
}

ConnectorTextPage::~ConnectorTextPage()
{
    m_document->disconnect(this);
    delete m_workbench; // The field uses the document when it loses the focus.
}

NavigationTarget ConnectorTextPage::location() const
{
    return {PageId::ConnectorText, m_document->id(), ConnectorPlace{m_connector, m_key}};
}

void ConnectorTextPage::goTo(const NavigationTarget &location)
{
    const ConnectorPlace place = location.at<ConnectorPlace>() ? *location.at<ConnectorPlace>()
                                                               : ConnectorPlace{m_connector, m_key};
    const MetaDataId connector = place.connector.value_or(sourceMetaDataId);
    if (std::exchange(m_connector, connector) != connector)
        delete std::exchange(m_field, nullptr);
    m_key = place.key;
    refresh();
    Q_EMIT moved();
    if (!m_field)
        return;
    m_field->editor()->setFocus();
    auto *editor = qobject_cast<ScriptEditor *>(m_field->editor());
    if (editor && place.line > 0)
        editor->goTo(place.line);
}

QString ConnectorTextPage::title() const
{
    const QString &name = m_document->channel().name;
    return m_field ? u"%1 · %2"_s.arg(name, specText(m_field->spec().label)) : name;
}

std::optional<PropertySpec> ConnectorTextPage::findSpec() const
{
    const ConnectorConfig *connector = m_document->channel().connector(m_connector);
    const std::vector<ConnectorTypeInfo> &types = authoring::connectorTypes();
    const ConnectorTypeInfo *type = connector
        ? findConnectorType(types, connector->transportName, connector->mode)
        : nullptr;
    for (const PropertySpec &spec :
         type ? authoring::formSpecs(*type, connector->properties) : std::vector<PropertySpec>()) {
        if (m_key.isEmpty() ? spec.kind == PropertyKind::Script
                            : spec.key == m_key && isEditorKind(spec.kind))
            return spec;
    }
    return std::nullopt;
}

void ConnectorTextPage::refresh()
{
    const ChannelConfig &channel = m_document->channel();
    const ConnectorConfig *connector = channel.connector(m_connector);
    if (const std::optional<PropertySpec> spec = findSpec()) {
        if (!m_field || m_field->spec().key != spec->key || m_field->spec().kind != spec->kind)
            makeField(*spec);
        m_field->read(connector->properties);
    } else {
        m_workbench->clearScript();
        delete std::exchange(m_field, nullptr);
    }
    m_missing->setEmpty(!m_field);
    Q_EMIT titleChanged();
}

void ConnectorTextPage::makeField(const PropertySpec &spec)
{
    m_workbench->restorePage();
    delete m_field;
    m_key = spec.key;
    m_field = makePropertyField(spec, {}, m_channels, m_fieldLayout->parentWidget());
    m_field->fillHeight();
    m_field->read(m_document->channel().connector(m_connector)->properties);
    m_fieldLayout->addWidget(m_field);
    m_field->show();
    connect(m_field, &PropertyField::edited, this, &ConnectorTextPage::commitEdit);
    connect(m_field, &PropertyField::left, m_document.get(), &ChannelDocument::endMerging);
    connect(m_field, &PropertyField::edited, m_help,
            [this] { m_help->setVariables(m_field->variables()); });
    connect(m_help, &FieldHelp::variableChosen, m_field, [this](const QString &text) {
        if (mayInsertAtCaret(m_field, m_help))
            m_field->insertVariable(text);
    });

    auto *editor = qobject_cast<ScriptEditor *>(m_field->editor());
    const bool isSource = m_connector == sourceMetaDataId;
    const CodeContext context = isSource ? CodeContext::SourceReceiver
                                         : CodeContext::DestinationDispatcher;
    m_workbench->setScript({{m_connector, {context}}}, editor);
    m_workbench->pane()->showTab(editor || isSource ? PreviewPane::Output : PreviewPane::Sent);
    m_help->setVisible(!editor);
    m_help->setField(spec);
    if (editor) {
        editor->setContext(context);
        editor->setFunctions(
            functionsOf(codeTemplatesOf(m_document->id(), m_previews.libraries()), context));
        return;
    }
    const VariableSources sources = variableSources(m_document->channel(), m_connector);
    runInlineOrAsync(
        m_field, sources.bytes(), [sources] { return templateVariables(sources); },
        [this](const std::vector<TemplateVariable> &variables) {
            m_field->setVariables(variables);
            m_help->setVariables(m_field->variables());
        });
}

void ConnectorTextPage::commitEdit()
{
    const Result<void> done = m_document->edit(
        tr("Change %1").arg(specText(m_field->spec().label)),
        [this](PropertyTree &document) {
            m_field->write(*connectorElement(document, m_connector)->child("properties"));
        },
        location().toString());
    if (!done)
        m_bar->show(MessageBar::Kind::Error, tr("Not changed."), done.error().message);
}

} // namespace millrace::ui

#include "moc_connector_text_page.cpp"
