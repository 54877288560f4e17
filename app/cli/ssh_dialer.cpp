// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ssh_dialer.h"

#include "engine/base/literals.h"

namespace millrace {

rpc::Dialer sshDialer(const QString &host, const QString &dataDir, const QString &program)
{
    const QString quotedDir = u'\'' + QString(dataDir).replace(u"'"_s, u"'\\''"_s) + u'\'';
    const QStringList command{u"ssh"_s,
                              u"-T"_s,
                              u"-oBatchMode=yes"_s,
                              u"-oClearAllForwardings=yes"_s,
                              u"-oConnectTimeout=10"_s,
                              u"-oServerAliveInterval=5"_s,
                              u"--"_s,
                              host,
                              program + u" relay --data-dir="_s + quotedDir};
    return [command] { return rpc::Transport::toProgram(command); };
}

} // namespace millrace
