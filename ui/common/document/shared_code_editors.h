// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"

namespace millrace::ui {

/// Gives other pages the code templates and global scripts with their unsaved edits, as
/// ChannelDocuments does for channels. No method can fail. UI thread only.
class SharedCodeEditors
{
public:
    virtual ~SharedCodeEditors() = default;

    virtual std::vector<CodeTemplateLibrary> libraries() const = 0;
    virtual ChannelScripts globalScripts() const = 0;
    /// These make an unsaved edit that can be undone, opening the editor's page in the background.
    virtual void editLibraries(const QString &undoText,
                               const std::vector<CodeTemplateLibrary> &libraries) = 0;
    virtual void editGlobalScripts(const ChannelScripts &scripts) = 0;
};

} // namespace millrace::ui
