// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/connector_action.h"
#include "ui/common/widgets/tab_order.h"

class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

/// Asks the question of a connector action. It can be accepted only once there is an answer, so it
/// cannot fail. UI thread only.
class ActionQuestionDialog : public Dialog
{
    Q_OBJECT

public:
    ActionQuestionDialog(const QString &title, const ActionQuestion &question, QWidget *parent);

    /// Returns the values of the chosen options, in the order of the question.
    QStringList answer() const;

private:
    void addOptions(QTreeWidgetItem *parent, const std::vector<ActionOption> &options);

    const ActionQuestion::Kind m_kind;
    QTreeWidget *m_tree;
};

} // namespace millrace::ui
