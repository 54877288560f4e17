// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "ui/common/core/page.h"
#include "ui/shell/help/help_index.h"

class QLabel;
class QListWidget;
class QSplitter;
class QTreeWidget;

namespace millrace::ui {

class FilterEdit;
class HelpView;

/// The page "help": the topics of the documentation or the results of a search, beside the text.
/// An unknown file is ignored. UI thread only.
class HelpPage : public Page
{
    Q_OBJECT

public:
    explicit HelpPage(QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override { return tr("Help"); }
    QString iconName() const override { return u"info"_s; }

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QWidget *makeSide();
    void listTopics();
    void search();
    void addResult(const HelpHit &hit);
    void follow(const HelpLink &link);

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
