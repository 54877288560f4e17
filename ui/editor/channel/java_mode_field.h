// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/base/coalesced_task.h"

#include <QWidget>

class QComboBox;

namespace millrace::ui {

class ChannelDocument;
class ColorLabel;

/// Edits a channel's Java setting, and says which Java the channel would use now and why. Edits are
/// undo steps of the document and cannot fail. UI thread only.
class JavaModeField : public QWidget
{
    Q_OBJECT

public:
    /// `document` and `configurationService` must outlive this object.
    JavaModeField(ChannelDocument &document, ConfigurationService &configurationService,
                  QWidget *parent = nullptr);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void chooseMode(int row);
    void refresh();
    void showChoice(const JavaChoice &choice);

    ChannelDocument &m_document;
    QComboBox *m_mode;
    ColorLabel *m_choice;
    CoalescedTask m_asking;
};

} // namespace millrace::ui
