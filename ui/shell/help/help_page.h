// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "ui/common/core/page.h"
#include "ui/shell/help/help_index.h"

class QBoxLayout;
class QLabel;
class QListWidget;
class QSplitter;
class QTreeWidget;

namespace millrace::ui {

class FilterEdit;
class HelpView;

/// The page "help": the topics of the documentation or the results of a search, beside the text.
/// As a panel beside another page, it shows no topics. An unknown file is ignored. UI thread only.
class HelpPage : public Page
{
    Q_OBJECT

public:
    enum class Role { Page, Panel };

    explicit HelpPage(Role role, QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override { return tr("Help"); }
    QString iconName() const override { return u"info"_s; }

Q_SIGNALS:
    /// Emitted by a panel, for its Close button or Escape.
    void closeRequested();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    QWidget *makeSide();
    void addPanelButtons(QBoxLayout *row);
    void arrange();
    void listTopics();
    void search();
    void addResult(const HelpHit &hit);
    void follow(const HelpLink &link);

    const Role m_role;
    const HelpLibrary m_library;
    HelpIndex m_index{m_library};
    QSplitter *m_splitter = nullptr;
    FilterEdit *m_search = nullptr;
    QTreeWidget *m_topics = nullptr;
    QListWidget *m_results = nullptr;
    QLabel *m_noResults = nullptr;
    HelpView *m_view = nullptr;
};

} // namespace millrace::ui
