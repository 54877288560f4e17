// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Connects the tests of channels to the rest of the window. No function can fail. UI thread only.

#include "ui/editor/tests/test_display.h"
#include "ui/shell/pages.h"

namespace millrace::ui {

class MessagesPage;
class PageArea;

/// Returns the lookup of what tests run: the same edits that `previews` run.
SetupLookup testSetupLookup(const Previews &previews);

/// Returns the sample that the preview of the channel shows.
TestOrigin shownSampleAsTest(Previews &previews, const ChannelId &id);

/// Registers the commands that open the tests of the selected channel, and gives the example its
/// tests when it is created. It also connects Save as test in previews, whose success `notice`
/// reports.
void addTestCommands(const PageContext &context, PageArea *pages, MessageBar *notice);

/// Makes Save as test open its dialog for the message that `page` shows.
void connectSaveAsTest(const PageContext &context, MessagesPage *page);

} // namespace millrace::ui
