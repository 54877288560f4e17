// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/base/coalesced_task.h"
#include "engine/base/literals.h"
#include "ui/common/core/edit_merge.h"
#include "ui/common/core/page.h"

namespace millrace::ui {

class ConflictNotice;
class MessageBar;
class Previews;
class ScriptSet;

/// The Global Scripts page. Saved scripts apply to each channel from its next deployment.
///
/// Scripts with syntax errors are saved with a warning in the message bar. A failed save is
/// reported there too, and keeps the edits. The navigation target is "globalScripts", with a path
/// as in ScriptSet. UI thread only.
class GlobalScriptsPage : public Page
{
    Q_OBJECT

public:
    /// `configurationService` must outlive this object.
    explicit GlobalScriptsPage(ConfigurationService &configurationService,
                               QWidget *parent = nullptr);

    /// Adds a preview, and makes all previews use the unsaved edits while the page is open.
    /// `previews` must outlive the page.
    void enablePreview(Previews &previews);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override { return tr("Global scripts"); }
    QString iconName() const override { return u"globe"_s; }
    QString statusText() const override;
    bool isModified() const override { return m_isModified; }
    bool hasEditsUsedBy(const QString &) const override { return m_isModified; }
    QJsonObject recoveryState() const override;
    void recover(const QJsonObject &state) override;
    void save() override;
    void discard() override;

    /// Returns the scripts with their unsaved edits.
    ChannelScripts texts() const;
    /// Changes the scripts as if the user had typed, so that each editor can undo it.
    void edit(const ChannelScripts &scripts);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void showScripts(const ChannelScripts &scripts);
    void edited();
    void updateCompletions();
    void saved(const ChannelScripts &sent, const Result<QStringList> &outcome);
    void follow(OnConflict choice);

    ConfigurationService &m_configurationService;
    ScriptSet *m_scripts;
    MessageBar *m_bar;
    ConflictNotice *m_conflict = nullptr;
    Previews *m_previews = nullptr;
    ChannelScripts m_base; ///< The stored version that the edits are based on.
    bool m_isModified = false;
    CoalescedTask m_saving;
};

} // namespace millrace::ui
