// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/edits/unsaved_edits.h"

#include "ui/common/document/channel_documents.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/shell/edits/deploy_check.h"
#include "ui/shell/page_area.h"

#include <QApplication>
#include <QUndoStack>

#include <algorithm>

namespace millrace::ui {

namespace {

QString titlesOf(const QList<Page *> &pages)
{
    QStringList titles;
    for (const Page *page : pages)
        titles << page->title();
    return titles.join(UnsavedEdits::tr(", "));
}

} // namespace

UnsavedEdits::UnsavedEdits(PageArea *pages, DeploymentService &deployment, Previews &previews,
                           MessageBar *notice, QObject *parent)
    : QObject(parent), m_pages(pages), m_deployment(deployment), m_previews(previews),
      m_notice(notice)
{
    connect(pages, &PageArea::currentTextChanged, this, [this] {
        if (m_notice->text() == m_questionText && m_pages->modifiedPages().isEmpty())
            m_notice->dismiss();
    });
    // Reload and Overwrite settle a conflict, and must not also quit or deploy.
    connect(pages, &PageArea::saveRefused, this, [this] { delete m_pendingAction; });
}

void UnsavedEdits::save()
{
    if (!commitEditedCell())
        return;
    delete m_pendingAction;
    if (Page *page = m_pages->modifiedInCurrentTab())
        page->save();
}

void UnsavedEdits::saveAll()
{
    if (!commitEditedCell())
        return;
    delete m_pendingAction;
    for (Page *page : m_pages->modifiedPages())
        page->save();
}

void UnsavedEdits::whenAllIsSaved(const QString &actionText, std::function<void()> then,
                                  const QString &consequence)
{
    if (!commitEditedCell())
        return;

    delete m_pendingAction;
    const QList<Page *> modified = m_pages->modifiedPages();
    if (modified.isEmpty()) {
        then();
        return;
    }

    m_notice->ask(tr("Not saved: %1.").arg(titlesOf(modified)), consequence,
                  {{tr("Save all and %1").arg(actionText),
                    [this, then] {
                        m_notice->dismiss();
                        saveThen([this] { return m_pages->modifiedPages(); }, then);
                    }},
                   {tr("Discard and %1").arg(actionText), [this, then] {
                        m_notice->dismiss();
                        m_discardOnClose = true;
                        then();
                        // If the action failed, the window and its edits remain and need a new
                        // confirmation.
                        QMetaObject::invokeMethod(
                            this, [this] { m_discardOnClose = false; }, Qt::QueuedConnection);
                    }}});
    m_questionText = m_notice->text();
    m_notice->focusCloseButton();
}

void UnsavedEdits::askToSaveChannels(const std::vector<QString> &channelIds,
                                     const std::function<void(ChannelCommands::Edits)> &proceed)
{
    const Page *current = m_pages->current();
    QStringList names;
    bool hasHiddenEdits = false;
    for (const auto &document : m_pages->context().documents.all()) {
        if (std::ranges::count(channelIds, document->id()) == 0)
            continue;
        document->flush();
        if (!document->isModified())
            continue;
        names << document->channel().name;
        hasHiddenEdits |= !current || current->undoStack() != document->undoStack();
    }

    using enum ChannelCommands::Edits;
    if (hasHiddenEdits)
        askBeforeDeploying(names.join(tr(", ")), std::bind_front(proceed, Save),
                           std::bind_front(proceed, Leave));
    else
        proceed(Save);
}

void UnsavedEdits::askBeforeDeploying(const QString &names, const std::function<void()> &save,
                                      const std::function<void()> &leave)
{
    const auto answer = [this](const std::function<void()> &then) {
        return [this, then] {
            m_notice->dismiss();
            then();
        };
    };
    delete m_pendingAction;
    m_notice->ask(
        tr("Not saved: %1.").arg(names), tr("A deployment uses only what is saved."),
        {{tr("Save and deploy"), answer(save)}, {tr("Deploy without saving"), answer(leave)}});
    m_questionText = m_notice->text();
    m_notice->setFocus(Qt::OtherFocusReason);
}

void UnsavedEdits::whenUsedEditsAreSaved(const std::vector<QString> &channelIds,
                                         const ReviewedDeployment &deploy)
{
    const auto afterReview = [this, channelIds](const std::function<void()> &proceed) {
        const auto runSamples = [this, channelIds, proceed] {
            whenSamplesPass(m_previews, m_pages, m_notice, channelIds, proceed);
        };
        if (m_askConsent)
            m_askConsent(channelIds, runSamples);
        else
            runSamples();
    };
    const auto check = [this, channelIds, deploy, afterReview] {
        whenReviewed(m_deployment, channelIds, this, deploy, afterReview);
    };

    const UnsavedPages used = [this, channelIds] {
        QList<Page *> pages = m_pages->modifiedPages();
        pages.removeIf([&channelIds](const Page *page) {
            return std::ranges::none_of(
                channelIds, [page](const QString &id) { return page->hasEditsUsedBy(id); });
        });
        return pages;
    };
    if (used().isEmpty()) {
        check();
        return;
    }

    askBeforeDeploying(
        titlesOf(used()), [this, used, check] { saveAndDeploy(used, check); }, check);
}

bool UnsavedEdits::affect(const QString &channelId) const
{
    return std::ranges::any_of(m_pages->modifiedPages(), [&channelId](const Page *page) {
        return page->location().subject == channelId || page->hasEditsUsedBy(channelId);
    });
}

// A page reports a failed save itself, but may be hidden. This leaves a link to it.
void UnsavedEdits::saveAndDeploy(const UnsavedPages &unsaved, const std::function<void()> &deploy)
{
    saveThen(unsaved, deploy);
    const QList<Page *> pages = unsaved();
    if (!m_pendingAction || pages.isEmpty())
        return;
    m_notice->announce(
        MessageBar::Kind::Warning,
        tr("The deployment waits until this is saved: %1.").arg(titlesOf(pages)), {},
        {{tr("Show"), [this, target = pages.front()->location()] { m_pages->open(target); }}});
    connect(m_pendingAction, &QObject::destroyed, m_notice,
            [bar = m_notice, text = m_notice->text()] {
                if (bar->text() == text)
                    bar->dismiss();
            });
    const auto cancel = [this] { delete m_pendingAction; };
    connect(m_notice, &MessageBar::dismissed, m_pendingAction, cancel);
    connect(m_pages, &PageArea::editsDiscarded, m_pendingAction, cancel);
}

// A failed save keeps the window open. The next edit cancels the pending action, because a user who
// fixes the error and saves does not expect the window to close.
void UnsavedEdits::saveThen(const UnsavedPages &unsaved, const std::function<void()> &then)
{
    delete m_pendingAction;
    m_pendingAction = new QObject(this);
    for (Page *page : unsaved())
        page->save();
    if (!m_pendingAction) // A page has refused at once.
        return;

    const QList<Page *> saving = unsaved();
    for (const Page *page : saving) {
        if (page->undoStack())
            connect(page->undoStack(), &QUndoStack::indexChanged, m_pendingAction,
                    [this] { delete m_pendingAction; });
    }

    const auto checkSaved = [this, unsaved, saving, then] {
        const QList<Page *> left = unsaved();
        if (std::any_of(left.begin(), left.end(),
                        [&saving](Page *page) { return !saving.contains(page); })) {
            delete m_pendingAction;
        } else if (left.isEmpty()) {
            delete m_pendingAction;
            then();
        }
    };

    connect(m_pages, &PageArea::currentTextChanged, m_pendingAction, checkSaved);
    checkSaved();
}

void UnsavedEdits::leave()
{
    if (!m_discardOnClose)
        return;
    for (Page *page : m_pages->modifiedPages())
        m_pages->discardEdits(page);
}

} // namespace millrace::ui

#include "moc_unsaved_edits.cpp"
