// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The registry of page types. To add a page, add a row to pageTypes(). UI thread only.

#include "engine/api/engine_services.h"
#include "ui/common/core/page.h"

#include <functional>
#include <vector>

class QMenu;

namespace millrace::ui {

class ChannelCommands;
class ChannelDocuments;
class ChannelHeader;
class ChannelList;
class ChannelMaker;
class CommandRegistry;
class Previews;
class ProblemList;
class Theme;
class UndeliveredFeed;
struct PendingImport;

/// The shared objects that page factories may use. All of them outlive every page.
struct PageContext
{
    EngineServices services;
    Theme &theme;
    ChannelList &channels;
    UndeliveredFeed &undelivered;
    ChannelCommands &commands;
    ChannelDocuments &documents;
    ChannelMaker &maker;
    CommandRegistry &registry; ///< For links that trigger a command.
    ProblemList &problems;
    Previews &previews;
    /// Returns whether the window has unsaved edits in a channel, or in code that it uses.
    std::function<bool(const ChannelId &channel)> hasUnsavedEdits = {};
    /// Adds the commands that rename, export and delete a group of channels.
    std::function<void(QMenu *menu, const QString &groupId)> fillGroupMenu = {};
    QMenu *newChannelMenu = nullptr; ///< Lists the channel templates.
    /// Calls `importHere`, unless the user cancels or chooses a new isolated workspace.
    std::function<void(const PendingImport &import, const std::function<void()> &importHere)>
        offerIsolation = {};
};

/// Describes one kind of page and how to create it.
struct PageType
{
    PageId id = PageId::None;
    /// Creates the page. Returns null if the target's subject does not exist. `parent` is the
    /// PageArea.
    std::function<Page *(const NavigationTarget &location, const PageContext &context,
                         QWidget *parent)>
        make;
    /// If set, the page has no subject and gets a command "tools.<pageName>" with this title in the
    /// View menu and the locator.
    QString (*title)() = nullptr;
    const char *keys = ""; ///< The default shortcut of that command.
};

/// Returns all page types.
const std::vector<PageType> &pageTypes();
/// Creates the header of an existing channel's tab. Its links call `navigate`.
ChannelHeader *makeChannelHeader(const ChannelId &channel, const PageContext &context,
                                 QWidget *parent,
                                 const std::function<void(const NavigationTarget &)> &navigate);

} // namespace millrace::ui
