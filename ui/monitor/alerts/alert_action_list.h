// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/alert.h"

#include <QWidget>

#include <map>

class QComboBox;
class QLineEdit;
class QVBoxLayout;

namespace millrace::ui {

class ChannelList;

/// Edits the actions of an alert, one per row: a protocol and an address or channel. It reports the
/// user's changes and leaves it to its owner to apply them. No operation can fail. UI thread only.
class AlertActionList : public QWidget
{
    Q_OBJECT

public:
    /// `channels` must outlive this object.
    AlertActionList(const ChannelList &channels, QWidget *parent);

    void setActions(const std::vector<AlertAction> &actions);
    /// Moves the focus to the recipient of the last action.
    void focusLast();

Q_SIGNALS:
    void edited(size_t index, const millrace::AlertAction &action);
    void removeRequested(size_t index);

private:
    struct Row
    {
        QWidget *widget = nullptr;
        QComboBox *protocol = nullptr;
        QLineEdit *address = nullptr;
        QComboBox *channel = nullptr;
    };
    void addRow();
    void edit(size_t index, const AlertAction &action);
    void showAction(const Row &row, const AlertAction &action) const;

    const ChannelList &m_channels;
    QVBoxLayout *m_layout;
    std::vector<Row> m_rows;
    std::vector<AlertAction> m_actions;
    /// The recipients that each row had with its other protocols.
    std::map<std::pair<size_t, QString>, QString> m_earlier;
};

} // namespace millrace::ui
