// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/workspace.h"
#include "ui/common/widgets/tab_order.h"

#include <vector>

class QButtonGroup;
class QLineEdit;
class QListWidget;
class QPushButton;
class QPushButton;

namespace millrace::ui {

class ErrorLine;
class ColorLabel;

/// A dialog for adding, removing, renaming and coloring channel tags. It edits a copy; the caller
/// saves tags() when the dialog is accepted.
///
/// An invalid name is explained in the form and disables saving. UI thread only.
class TagsDialog : public Dialog
{
    Q_OBJECT

public:
    explicit TagsDialog(std::vector<ChannelTag> tags, QWidget *parent = nullptr);

    const std::vector<ChannelTag> &tags() const { return m_tags; }
    /// Sets the color of the selected tag.
    void setTagColor(const TagColor &color);
    /// Reapplies the user's edits to `stored` after the workspace's tags changed. If both sides
    /// have changed the same thing, the user's edit stays and Save becomes Overwrite.
    void follow(const std::vector<ChannelTag> &stored);

private:
    QWidget *buildForm();
    void addSwatches(QWidget *row);
    void showCurrent();
    void refreshRow(int row);
    void refresh();
    void rename(const QString &name);
    void addTag();
    void removeTag();
    void chooseOther();

    void fillList(int row); ///< Selects `row` afterward.

    std::vector<ChannelTag> m_stored; ///< The tags before editing.
    std::vector<ChannelTag> m_tags; ///< The edited tags, in list order.
    QListWidget *m_list;
    ColorLabel *m_empty;
    QPushButton *m_remove;
    QWidget *m_form;
    QLineEdit *m_name = nullptr;
    QButtonGroup *m_swatches = nullptr;
    ColorLabel *m_channels = nullptr;
    ErrorLine *m_problem = nullptr;
    ErrorLine *m_conflict = nullptr;
    QPushButton *m_save = nullptr;
};

} // namespace millrace::ui
