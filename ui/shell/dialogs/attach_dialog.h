// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widgets/tab_order.h"

class QLineEdit;

namespace millrace::ui {

/// Where and how to reach an engine through SSH.
struct RemoteAddress
{
    QString host; ///< Any destination that ssh accepts.
    QString dataDir = QStringLiteral("/var/lib/millrace");
    /// The shell command that runs Millrace there as the engine's user.
    QString program = QStringLiteral("millrace-server");
};

/// Asks for a RemoteAddress, offering the one that was last accepted. UI thread only.
class AttachDialog : public Dialog
{
    Q_OBJECT

public:
    explicit AttachDialog(QWidget *parent);

    RemoteAddress address() const;
    void accept() override;

private:
    QLineEdit *m_host;
    QLineEdit *m_dataDir;
    QLineEdit *m_program;
};

} // namespace millrace::ui
