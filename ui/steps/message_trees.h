// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/steps/field_mapping.h"

#include <QWidget>

#include <optional>

class QAction;
class QBoxLayout;

namespace millrace::ui {

class ChannelDocument;
class MessageBar;
class Previews;
class SamplePane;

/// Shows the inbound and the outbound tree of a filter or transformer side by side, and maps a
/// field that is dragged from one to the other. Each mapping is one undo step, and a bar says what
/// it does. A tree that is collapsed, or that has no template, leaves only its header above or
/// below the other one. The constructor's references must outlive it. UI thread only.
class MessageTrees : public QWidget
{
    Q_OBJECT

public:
    MessageTrees(Previews &previews, ChannelDocument &document, QWidget *parent);

    void setList(const StepList &list);
    SamplePane *inbound() const { return m_inbound; }
    SamplePane *outbound() const { return m_outbound; }
    /// Returns the commands that map the selected fields. Their objectName() is their ID.
    QList<QAction *> commands() const { return {m_map, m_mapWithOptions}; }
    /// Returns the number of trees that are side by side, 1 or 2.
    int openTrees() const { return m_openTrees; }

Q_SIGNALS:
    /// Emitted after a mapping has been added, with the path of its Message Builder.
    void mapped(const millrace::ui::StepPath &step);
    void openTreesChanged();
    /// The user has collapsed the only open tree.
    void hideRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void toggleCollapsed(const SamplePane *pane);
    void arrange();
    std::optional<FieldMapping> proposal(const FieldDrag &source, const FieldDrag &target);
    void askAndApply(const FieldMapping &mapping, const std::function<void()> &beforeApplying);
    void apply(const FieldMapping &wanted);
    void updateCommands();

    ChannelDocument &m_document;
    StepList m_list;
    SamplePane *m_inbound;
    SamplePane *m_outbound;
    QBoxLayout *m_sides;
    int m_openTrees = 0;
    MessageBar *m_notice;
    QAction *m_map;
    QAction *m_mapWithOptions;
};

} // namespace millrace::ui
