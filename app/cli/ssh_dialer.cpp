// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ssh_dialer.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// Leaves "~/" or "~user/" unquoted, so that the server's shell expands it.
QString remotePathWord(const QString &path)
{
    static const QRegularExpression home(uR"(\A~[\w.-]*(?:/|\z))"_s);
    const QString prefix = home.match(path).captured();
    if (!prefix.isEmpty() && prefix == path)
        return path;
    return prefix + u'\'' + path.mid(prefix.size()).replace(u"'"_s, u"'\\''"_s) + u'\'';
}

} // namespace

rpc::Dialer sshDialer(const QString &host, const QString &dataDir, const QString &program)
{
    // A shell expands "~" only at the start of a word.
    const QString option = dataDir.startsWith(u'~') ? u"--data-dir "_s : u"--data-dir="_s;
    const QStringList command{u"ssh"_s,
                              u"-T"_s,
                              u"-oBatchMode=yes"_s,
                              u"-oClearAllForwardings=yes"_s,
                              u"-oConnectTimeout=10"_s,
                              u"-oServerAliveInterval=5"_s,
                              u"--"_s,
                              host,
                              program + u" relay "_s + option + remotePathWord(dataDir)};
    return [command] { return rpc::Transport::toProgram(command); };
}

} // namespace millrace
