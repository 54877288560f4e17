// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/preview_runner.h"

#include "engine/model/live_object.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/script/sharing/unshared_data.h"
#include "engine/workspace/workspace_repository.h"

namespace millrace {

namespace {

// Takes the data as of put(), because reading it anew would run code of deployed channels.
//
// A function or a connection has only a text as its data. It is left out, so that a script that
// creates it on demand does so again.
ValueMap copyOf(const SharedMap &map)
{
    const ValueMap entries = map.entries();
    ValueMap data = unsharedData(entries);
    for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
        if (LiveObject::in(*entry) && data.value(entry.key()).get<QString>())
            data.remove(entry.key());
    }
    return data;
}

} // namespace

ChannelPreview::Workspace PreviewRunner::workspaceFor(const PreviewSetup &setup) const
{
    const std::vector<CodeTemplateLibrary> libraries = setup.libraries ? *setup.libraries
                                                                       : m_workspace.libraries();
    ChannelPreview::Workspace workspace{m_compiler.servicesFor(setup.channel, libraries),
                                        codeTemplatesOf(libraries)};
    workspace.services.scriptServices.keys = &m_keys;
    if (setup.globalScripts)
        workspace.services.globalScripts = *setup.globalScripts;
    if (setup.maps == PreviewMaps::Empty)
        return workspace;
    workspace.globalMap = copyOf(workspace.services.globalMap);
    const SharedMap *own = m_deployer.globalChannelMap(setup.channel.id);
    if (own && !setup.channel.clearGlobalChannelMap)
        workspace.globalChannelMap = copyOf(*own);
    return workspace;
}

std::unique_ptr<ChannelPreview> PreviewRunner::open(const PreviewSetup &setup,
                                                    std::stop_token stop) const
{
    return std::make_unique<ChannelPreview>(
        setup, workspaceFor(setup),
        ChannelPreview::Observation{PreviewRequest::Detail::Results, nullptr}, stop);
}

PreviewResult PreviewRunner::run(const PreviewRequest &request, std::stop_token stop,
                                 ScriptDebugger *debugger) const
{
    return ChannelPreview(request.setup, workspaceFor(request.setup), {request.detail, debugger},
                          stop)
        .run(request.inputs);
}

} // namespace millrace
