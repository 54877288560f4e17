// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/alert.h"

#include <QWidget>

#include <functional>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QListWidget;
class QPlainTextEdit;

namespace millrace {
class ConfigurationService;
}

namespace millrace::ui {

class AlertActionList;
class AlertChannelTree;
class AlertConditionsForm;
class ChannelList;
class ErrorLine;

/// Edits one alert, and warns of anything that keeps it from being sent. Its owner applies each
/// edit by calling setAlert(). No operation can fail. UI thread only.
class AlertForm : public QWidget
{
    Q_OBJECT

public:
    /// `configuration` and `channels` must outlive this object.
    AlertForm(const ConfigurationService &configuration, const ChannelList &channels,
              QWidget *parent);

    void setAlert(const Alert &alert);
    /// Focuses and selects the name.
    void editName();

Q_SIGNALS:
    /// Emitted for each change by the user. `field` names the field if the change was typed.
    void edited(const millrace::Alert &alert, const QString &field);

private:
    QWidget *makeTrigger(const ChannelList &channels);
    QWidget *makeErrors(QWidget *parent);
    QWidget *makeActions(const ChannelList &channels);
    void connectFields();
    void edit(const QString &field, const std::function<void(Alert &)> &change);
    void editGroup(const QString &field, const std::function<void(AlertActionGroup &)> &change);
    void showGroup();
    QStringList warnings() const;

    const ConfigurationService &m_configuration;
    Alert m_alert;
    bool m_isShowing = false;
    QLineEdit *m_name;
    QCheckBox *m_enabled;
    ErrorLine *m_warnings;
    QWidget *m_trigger = nullptr;
    QWidget *m_errors = nullptr; ///< The types and the regular expression. Hidden while unused.
    QWidget *m_showErrors = nullptr;
    QListWidget *m_types = nullptr;
    AlertChannelTree *m_channels = nullptr;
    QLineEdit *m_regex = nullptr;
    AlertConditionsForm *m_conditions = nullptr;
    QCheckBox *m_desktop = nullptr;
    QComboBox *m_group = nullptr; ///< Shown only if the alert has several action groups.
    AlertActionList *m_actions = nullptr;
    QLineEdit *m_subject = nullptr;
    QPlainTextEdit *m_template = nullptr;
};

} // namespace millrace::ui
