// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/channel_state.h"

#include <QWidget>

class QListWidget;

namespace millrace::ui {

class SourceMapEditor;

/// The part of the Send Message dialog in which the user chooses destinations and edits the source
/// map. Nothing can fail. UI thread only.
class SendOptions : public QWidget
{
    Q_OBJECT

public:
    explicit SendOptions(QWidget *parent = nullptr);

    /// Lists the enabled destinations of `channel`, which may be null. All are selected, except
    /// those that the user has excluded from the previous list.
    void setChannel(const ChannelSnapshot *channel);
    /// Returns the selected destinations, or nothing if all are selected.
    std::optional<std::vector<MetaDataId>> destinations() const;
    SourceMapEditor *mapEditor() const { return m_map; }

private:
    QListWidget *m_destinations;
    SourceMapEditor *m_map;
};

} // namespace millrace::ui
