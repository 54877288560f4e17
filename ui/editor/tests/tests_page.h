// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_service.h"
#include "ui/common/core/page.h"
#include "ui/editor/tests/test_display.h"

class QTimer;

namespace millrace {
class FolderService;
}

namespace millrace::ui {

class ChannelDocument;
class ChannelDocuments;
class ChannelList;
class SavedTestsView;

/// The saved tests of a channel, which use its unsaved edits. Without a subject, it has the tests
/// of all channels. It shows its own errors.
///
/// The constructor's references must outlive the page. UI thread only.
class TestsPage : public Page
{
    Q_OBJECT

public:
    TestsPage(TestService &testService, const SetupLookup &lookup, const ChannelList &channels,
              const ChannelDocuments &documents, const ChannelId &channel,
              QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override { return u"flask"_s; }
    QString statusText() const override;

    /// Makes the runs that the user asks for read `folder` first. It must outlive the page.
    void setFolder(FolderService &folder);
    /// Makes New test start with the sample that `lookup` returns.
    void setShownSample(ShownSampleLookup lookup);
    /// Reports that tests, code templates or global scripts may have changed.
    void scheduleRefresh();
    /// Sets whether the Mask is on.
    void setPatientText(PatientText shown);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void watch(const ChannelDocument *document);
    void refresh();

    const ChannelList &m_channels;
    const ChannelDocuments &m_documents;
    const ChannelId m_channel;
    QTimer *m_pause;
    SavedTestsView *m_saved;
};

} // namespace millrace::ui
