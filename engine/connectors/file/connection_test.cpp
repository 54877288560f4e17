// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/connection_test.h"

#include "engine/base/literals.h"
#include "engine/connectors/file/file_properties.h"
#include "engine/connectors/file/remote_location.h"
#include "engine/connectors/tls_properties.h"
#include "engine/net/files/remote_file_system.h"

namespace millrace {

Result<ActionOutcome> testFileConnection(const ActionRequest &request, ConnectorMode mode)
{
    if (const PathMap paths = request.context.limits().pathMap(); paths.isConfined()) {
        ASSIGN_OR_RETURN(const QString local, paths.toLocal(request.properties.trimmed("host")));
        return ActionOutcome{
            .message = u"The workspace is isolated, and uses the folder %1 instead."_s.arg(local)};
    }

    RETURN_IF_ERROR(checkScheme(request.properties));
    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(request.context, TlsRole::Client));
    ASSIGN_OR_RETURN(RemoteLocation location,
                     RemoteLocation::from(request.context, request.properties, tls));
    if (auto *sftp = std::get_if<SftpOptions>(&location.server.protocol)) {
        if (sftp->hostKeys == HostKeyPolicy::FirstSeen) // Now there is someone to ask.
            sftp->hostKeys = HostKeyPolicy::Known;
        if (!request.answers.empty())
            sftp->trustedFingerprint = request.answers.front().value(0);
    }

    const std::unique_ptr<RemoteFileSystem> files = RemoteFileSystem::create(location.server);
    files->setStopToken(request.stop);
    QByteArray folder = location.folder;
    Result<std::vector<FileEntry>> entries = files->list(folder);
    while (!entries && entries.error().code == ErrorCode::NotFound
           && mode == ConnectorMode::Destination && parentPath(folder) != folder) {
        folder = parentPath(folder);
        entries = files->list(folder);
    }
    if (const QString key = files->rejectedHostKey(); !key.isEmpty() && request.answers.empty()) {
        // The answer names the key, so that the next connection cannot substitute another.
        return ActionOutcome{.question = ActionQuestion{
                                 .kind = ActionQuestion::Kind::Confirm,
                                 .text = SpecText::tr("Trust this host key only if the server's "
                                                      "administrator confirms its fingerprint."),
                                 .options = {ActionOption{key, SpecText::tr("Trust Host Key")}},
                                 .detail = entries.error().message}};
    }
    if (!entries)
        return entries.error();
    QString message = u"Connected to %1."_s.arg(folderSummary(request.properties));
    if (folder != location.folder)
        message += u" The directory does not exist yet."_s;
    return ActionOutcome{.message = message};
}

} // namespace millrace
