// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/server/control_server.h"

#include "app/cli/control_socket.h"
#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <QFileInfo>

namespace millrace {

ControlServer::ControlServer(const EngineServices &services)
    : m_dataDir(services.dataDir), m_server(services)
{
    // QLocalServer removes its socket when accept() fails, for example for lack of descriptors.
    // So do the programs that clean up temporary folders.
    connect(&m_socketCheck, &QTimer::timeout, this, [this] {
        if (!QFileInfo::exists(m_path) && listen())
            Log::warning("app", u"The control socket had disappeared and was reopened"_s);
    });
}

Result<void> ControlServer::listen()
{
    const QString folder = controlSocketFolder();
    if (folder.isEmpty())
        return Error{ErrorCode::Io,
                     u"There is no private folder for the control socket (set XDG_RUNTIME_DIR)"_s};
    m_path = controlSocketPath(folder, m_dataDir);
    RETURN_IF_ERROR(m_server.listen(m_path));
    m_socketCheck.start(controlSocketCheckInterval);
    return FolderLock::publishAddress(m_dataDir, folder);
}

void ControlServer::answerSends()
{
    m_server.finishCalls(u"messages.send"_s);
}

} // namespace millrace

#include "moc_control_server.cpp"
