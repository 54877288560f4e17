// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_state.h"
#include "engine/model/value.h"

#include <QWidget>

class QListWidget;
class QTableWidget;

namespace millrace::ui {

/// The part of the Send Message dialog in which the user chooses destinations and edits the source
/// map. Credentials in the map are masked on screen. Nothing can fail. UI thread only.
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
    /// Selects exactly these destinations.
    void setDestinations(const std::vector<MetaDataId> &ids);
    /// Like destinations(), but lists them even if all are selected.
    std::vector<MetaDataId> selectedDestinations() const;
    void setSourceMap(const ValueMap &map);
    /// Returns the entries that have a name. A value keeps its type unless it was edited, which
    /// makes it a string.
    ValueMap sourceMap() const;

Q_SIGNALS:
    void sourceMapChanged();

private:
    int addRow(const QString &name, const QString &value);

    QListWidget *m_destinations;
    QTableWidget *m_map;
    ValueMap m_loaded; ///< As given to setSourceMap().
};

} // namespace millrace::ui
