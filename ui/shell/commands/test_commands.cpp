// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/commands/test_commands.h"

#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/diff/file_differences.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/tests/example_tests.h"
#include "ui/editor/tests/recorded_calls_dialog.h"
#include "ui/editor/tests/test_dialog.h"
#include "ui/editor/tests/tests_page.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/page_area.h"

namespace millrace::ui {

namespace {

// Returns the dialog, which is open. `bar` announces the saved test.
TestDialog *openTestDialog(const PageContext &context, const ChannelId &id, const TestDraft &draft,
                           Page *page, MessageBar *bar)
{
    Previews *previews = &context.previews;
    auto *dialog = new TestDialog(context.services.tests, testSetupLookup(*previews)(id), draft,
                                  isMaskOn() ? PatientText::Masked : PatientText::Shown, page);
    QObject::connect(dialog, &TestDialog::saved, bar, [previews, bar, id](const QString &folder) {
        const auto showTests = [previews, bar, id, folder] {
            bar->dismiss();
            Q_EMIT previews->navigationRequested({PageId::Tests, id, ItemPlace{folder}});
        };
        bar->show(MessageBar::Kind::Good, TestsPage::tr("The test was saved."), {},
                  {{TestsPage::tr("Show tests"), showTests}});
    });
    dialog->open();
    return dialog;
}

void savePreviewAsTest(const PageContext &context, const ChannelId &id, Page *page, MessageBar *bar)
{
    const auto [test, message, isCopyOfStored] = shownSampleAsTest(context.previews, id);
    TestDialog *dialog = openTestDialog(context, id, {test}, page, bar);
    if (message > 0)
        dialog->loadMessage(message);
    else if (isCopyOfStored)
        dialog->startDeidentified();
}

void openRecordedCalls(const PageContext &context, const ChannelId &id, Page *page)
{
    PreviewSession &session = context.previews.session(id);
    auto *dialog = new RecordedCallsDialog(context.services.tests, id, session.unsavedCalls(),
                                           isMaskOn() ? PatientText::Masked : PatientText::Shown,
                                           page);
    QObject::connect(dialog, &QDialog::accepted, &session, &PreviewSession::discardUnsavedCalls);
    dialog->open();
}

} // namespace

SetupLookup testSetupLookup(const Previews &previews)
{
    return [&previews](const ChannelId &id) {
        if (const std::shared_ptr<ChannelDocument> document = previews.document(id))
            document->flush();
        return previews.editedSetup(id);
    };
}

TestOrigin shownSampleAsTest(Previews &previews, const ChannelId &id)
{
    const PreviewSession &session = previews.session(id);
    TestOrigin origin{session.draftTest()};
    if (session.sample().kind == PreviewSample::Kind::Stored) {
        origin.test.input.clear(); // It must not be recorded without its attachments.
        origin.message = session.sample().message.messageId;
    } else {
        origin.isCopyOfStored = session.sample().message.messageId > 0;
    }
    return origin;
}

void addTestCommands(const PageContext &context, PageArea *pages, MessageBar *notice)
{
    ChannelCommands *commands = &context.commands;
    const auto add = [&](const QString &id, const CommandAppearance &face, PageId page,
                         const Place &place) {
        QAction *action = context.registry.add(
            id, face, [commands, pages, page, place, &folder = context.services.folder] {
                const ChannelId channel = commands->selection().front();
                whenSameAsFiles(folder, {channel}, pages,
                                [=] { pages->open({page, channel, place}); });
            });
        const auto update = [commands, action] {
            action->setEnabled(commands->selection().size() == 1);
        };
        QObject::connect(commands, &ChannelCommands::selectionChanged, action, update);
        update();
    };
    add(u"channel.tests"_s,
        {TestsPage::tr("Run tests"), u"flask"_s, u"Ctrl+Shift+T"_s,
         TestsPage::tr("Run the saved tests of the channel, with its unsaved edits")},
        PageId::Tests, ItemPlace());
    add(u"channel.checkHistory"_s,
        {TestsPage::tr("Review stored messages"), u"difference"_s, u"Ctrl+Shift+Y"_s,
         TestsPage::tr("Run the channel on its stored messages, and show what would change")},
        PageId::Review, HistoryCheckPlace());

    QObject::connect(&context.previews, &Previews::testRequested, pages,
                     [context, pages, notice](const ChannelId &id) {
                         savePreviewAsTest(context, id, pages->current(), notice);
                     });
    QObject::connect(&context.previews, &Previews::recordedCallsRequested, pages,
                     [context, pages](const ChannelId &id) {
                         openRecordedCalls(context, id, pages->current());
                     });

    QObject::connect(&context.maker, &ChannelMaker::finished, pages,
                     [services = context.services, pages](const ChannelId &id) {
                         const Result<ChannelConfig> channel = services.channels.channelConfig(id);
                         if (channel && id == exampleChannelId())
                             addExampleTests(services.tests, *channel, pages);
                     });
}

void connectSaveAsTest(const PageContext &context, MessagesPage *page)
{
    MessageActions *actions = page->browser()->messageActions();
    QObject::connect(actions, &MessageActions::testRequested, page, [context, page, actions] {
        openTestDialog(context, page->browser()->channelId(), {}, page, actions->bar())
            ->loadMessage(page->browser()->shownMessage());
    });
}

} // namespace millrace::ui
