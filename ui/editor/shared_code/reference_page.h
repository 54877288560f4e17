// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/base/literals.h"
#include "ui/common/core/page.h"

namespace millrace::ui {

/// The page "scriptReference": a ReferenceList of everything that scripts can use, including the
/// saved code templates. It cannot fail. UI thread only.
class ReferencePage : public Page
{
    Q_OBJECT

public:
    /// `configurationService` must outlive this object.
    explicit ReferencePage(ConfigurationService &configurationService, QWidget *parent = nullptr);

    NavigationTarget location() const override { return {PageId::ScriptReference}; }
    void goTo(const NavigationTarget &) override {}
    QString title() const override { return tr("Script reference"); }
    QString iconName() const override { return u"book"_s; }
    QString statusText() const override { return m_statusText; }

private:
    QString m_statusText;
};

} // namespace millrace::ui
