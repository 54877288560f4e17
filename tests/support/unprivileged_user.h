// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDirIterator>
#include <QFile>

#include <unistd.h>

namespace millrace {

/// Makes file permissions apply to a test that runs as root, as it does in CI. While this object
/// exists, all threads of the process run as the user `nobody`. It does nothing for other users.
class UnprivilegedUser
{
public:
    /// Gives `folder` and its content to that user. Aborts the test if the user cannot be changed.
    explicit UnprivilegedUser(const QString &folder)
    {
        if (!m_wasRoot)
            return;
        QStringList paths{folder};
        QDirIterator content(folder, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot,
                             QDirIterator::Subdirectories);
        while (content.hasNext())
            paths << content.next();
        for (const QString &path : paths) {
            if (::lchown(QFile::encodeName(path).constData(), nobody, gid_t(-1)) != 0)
                qFatal("cannot change the owner of %s", qPrintable(path));
        }
        // access() goes by the real user and open() by the effective one. The saved one stays root.
        if (::setresuid(nobody, nobody, 0) != 0)
            qFatal("cannot become the user nobody");
    }
    ~UnprivilegedUser()
    {
        if (m_wasRoot && ::setresuid(0, 0, 0) != 0)
            qFatal("cannot become root again");
    }
    Q_DISABLE_COPY_MOVE(UnprivilegedUser)

private:
    static constexpr uid_t nobody = 65534;

    const bool m_wasRoot = ::geteuid() == 0;
};

} // namespace millrace
