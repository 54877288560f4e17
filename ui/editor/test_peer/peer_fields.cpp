// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/test_peer/peer_fields.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/segmented_switch.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QLabel>

namespace millrace::ui {

QHBoxLayout *makeFieldRow(const QString &label, QWidget *pane)
{
    auto *heading = new QLabel(label, pane);
    heading->setForegroundRole(QPalette::PlaceholderText);
    // The first fields of the rows line up.
    heading->setMinimumWidth(std::max(scaled(60, pane), heading->sizeHint().width()));
    auto *row = new QHBoxLayout;
    row->setSpacing(scaled(6, pane));
    row->addWidget(heading);
    return row;
}

SegmentedSwitch *makeProtocolSwitch(const QString &name, QWidget *parent)
{
    auto *protocol = new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive, parent);
    protocol->setObjectName(name);
    protocol->addSegment(QCoreApplication::translate("PeerFields", "MLLP"));
    protocol->addSegment(QCoreApplication::translate("PeerFields", "HTTP"));
    return protocol;
}

} // namespace millrace::ui
