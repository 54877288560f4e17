// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/pushed_libraries.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace::oie {

Result<void> addToLibraries(std::vector<CodeTemplateLibrary> &libraries,
                            const std::vector<PushedLibrary> &pushed, const ChannelId &channel)
{
    for (const PushedLibrary &change : pushed) {
        auto library = std::ranges::find(libraries, change.id, &CodeTemplateLibrary::id);
        if (library == libraries.end()) {
            if (!change.isCreated)
                return Error{ErrorCode::Conflict,
                             u"Someone else has deleted the library \"%1\" on the server"_s.arg(
                                 change.name)};
            library = libraries.emplace(libraries.end());
            library->id = change.id;
            library->name = change.name;
        }
        if (change.isEnabled && !library->isEnabledFor(channel))
            library->setEnabledFor(channel, true);
        for (const QString &id : change.newTemplates) {
            if (std::ranges::count(library->templates, id, &CodeTemplate::id) == 0)
                library->templates.emplace_back().id = id;
        }
    }
    return {};
}

void restoreLibraries(std::vector<CodeTemplateLibrary> &libraries,
                      const std::vector<PushedLibrary> &pushed, const ChannelId &channel)
{
    for (const PushedLibrary &change : pushed) {
        const auto library = std::ranges::find(libraries, change.id, &CodeTemplateLibrary::id);
        if (library == libraries.end())
            continue;
        if (change.isCreated && library->templates.empty())
            libraries.erase(library);
        else if (change.isEnabled && library->isEnabledFor(channel))
            library->setEnabledFor(channel, false);
    }
}

QStringList laterUsers(const QString &id, Timestamp added, const std::vector<PushedLibrary> &pushed,
                       const ChannelId &channel, const std::vector<PropertyTree> &channels,
                       const std::vector<CodeTemplateLibrary> &libraries)
{
    QStringList names;
    for (const CodeTemplateLibrary &library : libraries) {
        const auto code = std::ranges::find(library.templates, id, &CodeTemplate::id);
        if (code == library.templates.end())
            continue;
        const bool isNewLibrary = std::ranges::any_of(pushed, [&](const PushedLibrary &change) {
            return change.id == library.id && change.isCreated;
        });
        if (added == 0)
            added = code->document.number("lastModified/time", 0);
        for (const PropertyTree &other : channels) {
            if (other.trimmed("id") != channel && library.isEnabledFor(other.trimmed("id"))
                && (isNewLibrary
                    || other.number("exportData/metadata/lastModified/time", 0) > added))
                names += other.string("name");
        }
    }
    return names;
}

} // namespace millrace::oie
