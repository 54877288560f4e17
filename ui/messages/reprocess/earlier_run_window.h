// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/run_record.h"
#include "ui/common/widgets/tab_order.h"

namespace millrace {
class MessageService;
}

namespace millrace::ui {

class MessagePanes;

/// Shows what a replaced run of a message had made, in the panes of the Message Browser, where the
/// user can read and save it. It is not modal, and deletes itself when it is closed. An attachment
/// that cannot be loaded is reported in its place. UI thread only.
class EarlierRunWindow : public Dialog
{
    Q_OBJECT

public:
    /// `run` belongs to the message that `current` shows. `service` must outlive this object.
    EarlierRunWindow(MessageService &service, const MessagePanes &current, const EarlierRun &run,
                     QWidget *parent);

    MessagePanes *panes() const { return m_panes; }

private:
    MessagePanes *m_panes;
};

} // namespace millrace::ui
