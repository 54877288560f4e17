// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace::ui {

/// Says where an engine runs that is not part of this process.
struct AttachedEngine
{
    QString host; ///< As given to ssh, or empty for this machine.
};

} // namespace millrace::ui
