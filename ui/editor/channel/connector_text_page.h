// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_spec.h"
#include "ui/common/core/page.h"
#include "ui/common/document/channel_document.h"

#include <memory>

class QVBoxLayout;

namespace millrace::ui {

class ChannelList;
class EmptyState;
class FieldHelp;
class MessageBar;
class Previews;
class PropertyField;
class ScriptWorkbench;

/// The page "connectorText", which gives one script or template of a connector the whole page, with
/// a preview of its result. Its path is {metadata ID, property key, line}. Without a key it shows
/// the connector's first script.
///
/// Save errors are reported in a message bar. The constructor's references must outlive the page.
/// UI thread only.
class ConnectorTextPage : public Page
{
    Q_OBJECT

public:
    ConnectorTextPage(std::shared_ptr<ChannelDocument> document, const ChannelList &channels,
                      Previews &previews, QWidget *parent = nullptr);
    ~ConnectorTextPage() override;

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override { return u"code"_s; }
    bool isModified() const override { return m_document->isModified(); }
    void save() override { m_document->save(); }
    QUndoStack *undoStack() const override { return m_document->undoStack(); }

private:
    std::optional<PropertySpec> findSpec() const;
    void refresh();
    void makeField(const PropertySpec &spec);
    void commitEdit();

    std::shared_ptr<ChannelDocument> m_document;
    const ChannelList &m_channels;
    const Previews &m_previews;
    MetaDataId m_connector = sourceMetaDataId;
    QByteArray m_key;
    MessageBar *m_bar;
    QVBoxLayout *m_fieldLayout;
    PropertyField *m_field = nullptr;
    FieldHelp *m_help;
    EmptyState *m_missing;
    ScriptWorkbench *m_workbench;
};

} // namespace millrace::ui
