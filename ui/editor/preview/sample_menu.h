// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/preview/preview_input.h"

#include <QMenu>

namespace millrace::ui {

class Previews;

/// Returns what to call one of the syntheticSamples(), such as "A01, two identifiers".
QString syntheticSampleLabel(const QString &fileName);

/// A menu that offers the samples of a channel: its newest messages, the inputs of its saved tests,
/// synthetic messages and a file. UI thread only.
class SampleMenu : public QMenu
{
    Q_OBJECT

public:
    /// `previews` must outlive the menu.
    SampleMenu(Previews &previews, QWidget *parent);

    /// `dataType` selects the synthetic messages.
    void setChannel(const ChannelId &channel, const QString &dataType);
    /// Return submenus, which another menu may show too.
    QMenu *storedMenu() const { return m_stored; }
    QMenu *testMenu() const { return m_tests; }

Q_SIGNALS:
    void messageChosen(millrace::MessageId message);
    /// The sample is of the kind Content: a test, a synthetic message or a file.
    void contentChosen(const millrace::ui::PreviewSample &sample);
    void readFailed(const QString &fileName, const QString &reason);

private:
    void fillStoredMenu();
    void fillTestMenu();
    void openFile();

    Previews &m_previews;
    ChannelId m_channel;
    QString m_dataType;
    QMenu *m_stored;
    QMenu *m_tests;
    QMenu *m_synthetic;
};

} // namespace millrace::ui
