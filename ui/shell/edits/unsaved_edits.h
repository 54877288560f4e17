// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/diff/deploy_review.h"

#include <QObject>
#include <QPointer>

#include <functional>
#include <vector>

namespace millrace::ui {

class MessageBar;
class Page;
class PageArea;
class Previews;

/// Saves modified pages, and asks whether to save or discard them before the window is closed or
/// recreated, and whether to save them before a deployment.
///
/// If a save fails, the page shows the error and the window stays open. UI thread only.
class UnsavedEdits : public QObject
{
    Q_OBJECT

public:
    UnsavedEdits(PageArea *pages, DeploymentService &deployment, Previews &previews,
                 MessageBar *notice, QObject *parent);

    /// Asks for consent to the code of these channels, and calls `proceed` unless the user cancels.
    using ConsentQuestion = std::function<void(const std::vector<QString> &channelIds,
                                               const std::function<void()> &proceed)>;
    /// Sets a question that follows the review of each deployment.
    void setConsentQuestion(ConsentQuestion question) { m_askConsent = std::move(question); }

    /// Saves the current page and cancels any pending whenAllIsSaved() action.
    void save();
    /// Saves all modified pages and cancels any pending whenAllIsSaved() action.
    void saveAll();
    /// Calls `then` immediately if nothing is modified, and otherwise once the user has saved or
    /// chosen to discard. `actionText` completes the link text "Save all and ...", and
    /// `consequence` is added to the question.
    void whenAllIsSaved(const QString &actionText, std::function<void()> then,
                        const QString &consequence = {});
    /// Implements ChannelCommands::SaveQuestion. It asks unless the only edits are those of the
    /// current page.
    void askToSaveChannels(const std::vector<QString> &channelIds,
                           const std::function<void(ChannelCommands::Edits)> &proceed);
    /// Continues with whenReviewed() and whenSamplesPass() immediately if the channels use nothing
    /// that has unsaved edits, such as a code template, and otherwise once the user has saved those
    /// or chosen to go without them.
    void whenUsedEditsAreSaved(const std::vector<QString> &channelIds,
                               const ReviewedDeployment &deploy);
    /// Returns whether a channel, or something that it uses, has unsaved edits.
    bool affect(const QString &channelId) const;
    /// Discards the edits if the user chose that. Call this when the window closes.
    void leave();

private:
    /// Returns the pages that remain to be saved.
    using UnsavedPages = std::function<QList<Page *>()>;
    void askBeforeDeploying(const QString &names, const std::function<void()> &save,
                            const std::function<void()> &leave);
    void saveThen(const UnsavedPages &unsaved, const std::function<void()> &then);
    void saveAndDeploy(const UnsavedPages &unsaved, const std::function<void()> &deploy);

    PageArea *m_pages;
    DeploymentService &m_deployment;
    Previews &m_previews;
    MessageBar *m_notice;
    ConsentQuestion m_askConsent;
    QString m_questionText; ///< Recognizes our question, since the bar is shared.
    QPointer<QObject> m_pendingAction; ///< Deleting this connection context cancels the action.
    bool m_discardOnClose = false; ///< Set only while the confirmed action runs.
};

} // namespace millrace::ui
