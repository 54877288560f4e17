// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/tests/test_display.h"

#include <QScrollArea>

class QComboBox;

namespace millrace::ui {

class ContentEdit;

/// Lets the user choose how each destination of a channel replies in a test. No operation can
/// fail. UI thread only.
class RepliesForm : public QScrollArea
{
    Q_OBJECT

public:
    explicit RepliesForm(const ChannelConfig &channel);

    /// Shows the replies of the draft's test. Its stored replies are offered as texts.
    void setDraft(const TestDraft &draft, PatientText shown);
    /// Writes the form's values into `draft`.
    void applyTo(TestDraft &draft) const;

Q_SIGNALS:
    /// Emitted when the user changes a reply.
    void edited();

private:
    struct Row
    {
        QComboBox *kind = nullptr;
        ContentEdit *text = nullptr;
    };

    std::map<MetaDataId, Row> m_rows;
};

} // namespace millrace::ui
