// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/document_types_tab.h"

#include "engine/base/literals.h"
#include "ui/common/tabbed_page/content_preview.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/widgets/text.h"
#include "ui/messaging/broker/broker_dialogs.h"
#include "ui/messaging/broker/type_channels.h"

#include <QAction>

namespace millrace::ui {

DocumentTypesTab::DocumentTypesTab(const BrokerContext &shared, QWidget *parent)
    : BrokerTab(shared, parent),
      m_table(new RowTable(u"brokerTypes"_s, tr("Document types"),
                           {{tr("Name"), 140},
                            {tr("Version"), 60, RowTable::Column::Number},
                            {tr("Format"), 60},
                            {tr("Storage type"), 100},
                            {tr("Time to live"), 90},
                            {tr("Connection"), 90}},
                           this)),
      m_schema(new ContentPreview(tr("Schema"), this)), m_channels(new TypeChannels(shared, this))
{
    QAction *create = addCommand(u"newType"_s, tr("New document type…"), u"plus"_s, [this] {
        BrokerDialogs::editDocumentType(context(), m_types, {}, this,
                                        std::bind_front(&RowTable::selectWhenListed, m_table));
    });
    QAction *edit = addCommand(u"editType"_s, tr("Edit…"), u"settings"_s, [this] {
        BrokerDialogs::editDocumentType(context(), m_types, m_table->selectedKey(), this);
    });
    m_selectionCommands = {
        edit,
        addCommand(u"publishType"_s, tr("Publish…"), u"send"_s,
                   [this] { BrokerDialogs::publish(context(), m_table->selectedKey(), this); }),
        addCommand(u"removeType"_s, tr("Remove"), u"trash"_s, [this] { remove(); })};
    setBody(split(Qt::Vertical,
                  {{split(Qt::Horizontal, {{m_table, 3}, {m_schema, 2}}), 1}, {m_channels, 1}}));
    addEmptyState(u"file"_s, tr("No document types yet"),
                  tr("A channel publishes documents of a type, and each subscriber gets a copy. "
                     "While the broker is down, guaranteed documents wait on disk."),
                  create);
    addExampleLink();
    hideWhileEmpty(m_selectionCommands);
    connect(m_channels, &TypeChannels::navigationRequested, this, &AdminTab::navigationRequested);
    connect(m_channels, &TypeChannels::sendRequested, this, &DocumentTypesTab::sendRequested);
    connect(m_table, &RowTable::keysChanged, this, &DocumentTypesTab::showSelection);
    connect(m_table, &RowTable::activated, edit, &QAction::trigger);
    showSelection();
}

void DocumentTypesTab::refresh()
{
    whenReady(this, context().publisher.documentTypes(),
              [this](const Result<std::vector<publisher::DocumentType>> &types) {
                  setEmpty(types && types->empty());
                  if (!types)
                      m_table->setPlaceholder(types.error().message);
                  else if (std::exchange(m_types, *types) != *types)
                      showTypes();
                  else
                      showChannels();
              });
}

void DocumentTypesTab::showTypes()
{
    std::vector<StateRow> rows;
    for (const publisher::DocumentType &type : m_types) {
        rows.push_back(
            {type.name,
             {type.name, grouped(type.version), BrokerDialogs::formatLabels().at(int(type.format)),
              BrokerDialogs::storageLabels().at(int(type.storage)),
              type.timeToLive > 0 ? quantityText(type.timeToLive, Unit::Seconds) : tr("No limit"),
              type.connection}});
    }
    m_table->setRows(std::move(rows));
    showSelection();
}

void DocumentTypesTab::showSelection()
{
    const auto type = std::ranges::find(m_types, m_table->selectedKey(),
                                        &publisher::DocumentType::name);
    for (QAction *action : std::as_const(m_selectionCommands))
        action->setEnabled(type != m_types.end());
    if (type == m_types.end())
        m_schema->setNotice({});
    else if (type->schema.isEmpty())
        m_schema->setNotice(tr("This type has no schema."));
    else
        m_schema->setContent({.body = type->schema, .isHarmless = true});
    showChannels();
}

void DocumentTypesTab::showChannels()
{
    const auto type = findNamed(m_types, m_table->selectedKey());
    m_channels->setVisible(type.has_value());
    QStringList names;
    for (const publisher::DocumentType &each : m_types)
        names << each.name;
    if (type)
        m_channels->setType(*type, names);
}

void DocumentTypesTab::remove()
{
    const QString name = m_table->selectedKey();
    const auto seen = findItemBy(m_types, &publisher::DocumentType::name, name);
    confirm(tr("Remove %1?").arg(name), tr("Publishing a document of this type will then fail."),
            tr("Remove"), [this, name, seen] {
                await(context().publisher.removeDocumentType(name, seen),
                      tr("The document type was not removed."));
            });
}

} // namespace millrace::ui

#include "moc_document_types_tab.cpp"
