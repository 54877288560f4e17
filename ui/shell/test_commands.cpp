// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/test_commands.h"

#include "ui/commands/channel_commands.h"
#include "ui/commands/channel_maker.h"
#include "ui/commands/channel_template.h"
#include "ui/core/command_registry.h"
#include "ui/document/channel_document.h"
#include "ui/messages/browser/message_actions.h"
#include "ui/messages/browser/message_browser.h"
#include "ui/messages/browser/messages_page.h"
#include "ui/preview/previews.h"
#include "ui/shell/page_area.h"
#include "ui/testing/example_tests.h"
#include "ui/testing/test_dialog.h"
#include "ui/testing/tests_page.h"

namespace millrace::ui {

SetupLookup testSetupLookup(const Previews &previews)
{
    return [&previews](const ChannelId &id) {
        if (const std::shared_ptr<ChannelDocument> document = previews.document(id))
            document->flush();
        return previews.editedSetup(id);
    };
}

void addTestCommands(const PageContext &context, PageArea *pages)
{
    ChannelCommands *commands = &context.commands;
    const auto add = [&](const QString &id, const CommandAppearance &face,
                         const QStringList &path) {
        QAction *action = context.registry.add(id, face, [commands, pages, path] {
            pages->open({u"tests"_s, commands->selection().front(), path});
        });
        const auto update = [commands, action] {
            action->setEnabled(commands->selection().size() == 1);
        };
        QObject::connect(commands, &ChannelCommands::selectionChanged, action, update);
        update();
    };
    add(u"channel.tests"_s,
        {TestsPage::tr("Run tests"), u"flask"_s, u"Ctrl+Shift+T"_s,
         TestsPage::tr("Run the saved tests of the channel, with its unsaved changes")},
        {u"saved"_s});
    add(u"channel.checkHistory"_s,
        {TestsPage::tr("Check against history"), u"difference"_s, u"Ctrl+Shift+Y"_s,
         TestsPage::tr("Run the channel over its stored messages and show what changes")},
        {u"history"_s, u"check"_s});

    const auto updateMask = [pages] {
        const bool isMasking = std::ranges::any_of(pages->pages(), &Page::isMasking);
        for (Page *page : pages->pages()) {
            if (auto *tests = qobject_cast<TestsPage *>(page))
                tests->setPatientText(isMasking ? PatientText::Masked : PatientText::Shown);
        }
    };
    QObject::connect(pages, &PageArea::maskingChanged, pages, updateMask);
    QObject::connect(pages, &PageArea::currentChanged, pages, updateMask);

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
    const ChannelId id = page->browser()->channelId();
    const auto announce = [page, actions, id](const QString &folder) {
        const auto showTests = [page, actions, id, folder] {
            actions->bar()->dismiss();
            Q_EMIT page->navigationRequested({u"tests"_s, id, {u"saved"_s, folder}});
        };
        actions->bar()->show(MessageBar::Kind::Good, TestsPage::tr("The test was saved."), {},
                             {{TestsPage::tr("Show tests"), showTests}});
    };
    QObject::connect(actions, &MessageActions::testRequested, page, [context, page, id, announce] {
        auto *dialog = new TestDialog(
            context.services.tests, testSetupLookup(context.previews)(id), {},
            page->isMasking() ? PatientText::Masked : PatientText::Shown, page);
        QObject::connect(dialog, &TestDialog::saved, page, announce);
        dialog->loadMessage(page->browser()->shownMessage());
        dialog->open();
    });
}

} // namespace millrace::ui
