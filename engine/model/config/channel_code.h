// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/preview.h"

namespace millrace {

/// One version of a channel, with the shared code that it runs. A plain value.
struct ChannelCode
{
    ChannelConfig channel;
    std::vector<CodeTemplateLibrary> libraries = {}; ///< Those that it does not get are optional.
    ChannelScripts globalScripts = {};
};

/// Returns `setup` with `code` in place of its channel and shared code. The other libraries of
/// `setup` remain for the global deploy script. Thread-safe.
inline PreviewSetup withCode(PreviewSetup setup, ChannelCode code)
{
    if (setup.libraries) {
        for (CodeTemplateLibrary &other : *setup.libraries) {
            if (std::ranges::count(code.libraries, other.id, &CodeTemplateLibrary::id) > 0)
                continue;
            other.setEnabledFor(code.channel.id, false);
            code.libraries.push_back(std::move(other));
        }
    }
    setup.channel = std::move(code.channel);
    setup.libraries = std::move(code.libraries);
    setup.globalScripts = std::move(code.globalScripts);
    return setup;
}

/// Returns whether the channel, the code templates and the global scripts are the same, so that a
/// result for `a` also holds for `b`.
inline bool hasSameCode(const PreviewSetup &a, const PreviewSetup &b)
{
    const auto globalTexts = [](const PreviewSetup &setup) {
        const ChannelScripts scripts = setup.globalScripts.value_or(ChannelScripts());
        return QStringList{scripts.preprocessing, scripts.postprocessing, scripts.deploy,
                           scripts.undeploy};
    };
    return a.channel.document == b.channel.document && a.libraries == b.libraries
        && globalTexts(a) == globalTexts(b);
}

} // namespace millrace
