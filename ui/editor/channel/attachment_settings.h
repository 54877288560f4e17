// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"

#include <QWidget>

class QComboBox;
class QVBoxLayout;

namespace millrace::ui {

class ChannelDocument;
class ChannelList;
class PropertyField;

/// Edits a channel's attachment handler and its properties as undoable changes to the document,
/// which must outlive the widget. An unsupported handler is shown by name; invalid settings are
/// reported in Problems, not here. UI thread only.
class AttachmentSettings : public QWidget
{
    Q_OBJECT

public:
    AttachmentSettings(ChannelDocument &document, const ChannelList &channels,
                       QWidget *parent = nullptr);

private:
    void syncWithDocument();
    void rebuild();
    void chooseType(int row);
    void commitEdit(const PropertyField &field);

    ChannelDocument &m_document;
    const ChannelList &m_channels;
    QComboBox *m_type;
    QVBoxLayout *m_layout;
    QString m_shownType;
    std::vector<PropertyField *> m_fields;
    std::vector<QWidget *> m_parts; ///< The labels and fields of the current handler.
};

} // namespace millrace::ui
