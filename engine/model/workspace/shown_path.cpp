// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/workspace/shown_path.h"

#include "engine/base/literals.h"

#include <QDir>

namespace millrace {

QString shownPath(const QString &address, const QString &workspace)
{
    const QLatin1String sqlite = "jdbc:sqlite:"_L1;
    if (address.startsWith(sqlite))
        return sqlite + shownPath(address.sliced(sqlite.size()), workspace);

    const QString prefix = QDir::cleanPath(workspace) + u'/';
    if (workspace.isEmpty() || !address.startsWith(prefix))
        return address;
    const QString rest = address.sliced(prefix.size());
    const bool staysInside = !rest.isEmpty() && !rest.startsWith(u'/') && !rest.contains(u"..");
    return staysInside ? rest : address;
}

} // namespace millrace
