// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/model/message/message.h"

#include <QWidget>

#include <memory>
#include <optional>

class QCheckBox;
class QLabel;
class QTreeWidget;

namespace millrace::ui {

class ContentText;
class FilterEdit;
class PatientMask;

/// Shows the variable maps of one connector message, grouped by scope and filterable by name or
/// value. A long value appears below the list when selected, indented if it is XML or JSON.
///
/// Very long values are truncated with a note; nothing can fail. UI thread only.
class MapsPage : public QWidget
{
    Q_OBJECT

public:
    explicit MapsPage(QWidget *parent = nullptr);

    /// Shows the maps of `connector`, or nothing if it is null. Patient data is hidden if `mask` is
    /// not null. Credentials are hidden until the user asks for them.
    void setConnector(const ConnectorMessage *connector,
                      std::shared_ptr<const PatientMask> mask = {});
    /// Adds the maps of a preview to those that the next setConnector() shows.
    void setGlobalMaps(const ValueMap &globalChannelMap, const ValueMap &globalMap)
    {
        m_globalMaps = {globalChannelMap, globalMap};
    }
    QTreeWidget *tree() const { return m_tree; }
    ContentText *value() const { return m_value; }

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void fill();
    void fitNames();
    void filter(const QString &text);
    void showValue();

    FilterEdit *m_filter;
    QTreeWidget *m_tree;
    QWidget *m_valueBox; ///< Holds m_value and the truncation note.
    QLabel *m_cut;
    ContentText *m_value;
    QCheckBox *m_showCredentials;
    std::optional<ConnectorMessage> m_connector;
    std::optional<std::pair<ValueMap, ValueMap>> m_globalMaps;
    std::shared_ptr<const PatientMask> m_mask;
    LatestRequest m_latest;
};

} // namespace millrace::ui
