// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/page.h"

#include <QVBoxLayout>

namespace millrace::ui {

/// A page of Monitor that consists of one panel, whose actions are its commands. UI thread only.
class PanelPage : public Page
{
public:
    /// Takes ownership of `panel`.
    PanelPage(PageId id, const QString &title, QWidget *panel, QWidget *parent)
        : Page(parent), m_id(id), m_title(title)
    {
        auto *layout = new QVBoxLayout(this);
        layout->setContentsMargins(0, 0, 0, 0);
        layout->addWidget(panel);
        addActions(panel->actions());
    }

    NavigationTarget location() const override { return {m_id}; }
    void goTo(const NavigationTarget &) override {}
    QString title() const override { return m_title; }
    QString iconName() const override { return QStringLiteral("watch"); }

private:
    const PageId m_id;
    const QString m_title;
};

} // namespace millrace::ui
