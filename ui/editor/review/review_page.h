// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/page.h"
#include "ui/editor/preview/stored_message_check.h"
#include "ui/editor/review/effects/edit_review.h"
#include "ui/editor/tests/test_display.h"

#include <QTimer>

class QLabel;
class QLineEdit;
class QPushButton;
class QToolButton;

namespace millrace::ui {

class ChannelList;
class EmptyState;
class LinkButton;
class Previews;
class ReviewView;
class SampleSet;

/// Shows what the edits of a channel do to its messages, with the commands that go with that.
/// Without a subject, it does so for all deployed channels whose own or shared code was edited. See
/// docs/reference/review.md.
///
/// It shows its own errors. The constructor's references must outlive the page. UI thread only.
class ReviewPage : public Page
{
    Q_OBJECT

public:
    /// A deployment that waits for the user.
    struct Question
    {
        std::vector<EditReview> reviews; ///< Of the saved versions.
        std::function<void()> deploy;
        NavigationTarget origin = {}; ///< Where Back to editing leads.
    };

    ReviewPage(Previews &previews, const ChannelList &channels, const ChannelId &channel,
               QWidget *parent = nullptr);
    ~ReviewPage() override;

    NavigationTarget location() const override { return {PageId::Review, m_channel}; }
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override { return u"difference"_s; }

    /// Shows `question` until the user answers it, leaves the page or changes what it is about.
    void ask(Question question);
    /// Removes the question without deploying. Does nothing if there is none.
    void withdrawQuestion();
    /// Returns the command that emits discardRequested(), for the owner to enable.
    QAction *discardAction() const { return m_discard; }

Q_SIGNALS:
    /// Emitted when the question is gone, whatever the answer.
    void questionEnded();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    QWidget *buildHeader();
    QWidget *buildScope();
    QWidget *buildFooter();
    void addCommands();

    SampleSet &samplesOf(const ChannelId &id) const;
    void setReadChannel(const ChannelId &id);
    void refresh();
    void showOneChannel();
    void showAllChannels();
    void showCheckState();
    void updateCommands();

    void check(int count, RunPermission permission = {});
    QString ruleForSelection() const;
    void ignoreSelection();
    void acceptResults();
    void openInEditor();

    Previews &m_previews;
    const ChannelList &m_channels;
    const ChannelId m_channel;
    ChannelId m_readChannel; ///< The one whose SampleSet counts this page as a reader.
    std::optional<Question> m_question;
    /// For each channel, when it was deployed and whether it has changed since.
    std::vector<std::pair<Timestamp, bool>> m_deployments;
    QTimer m_refreshTimer{this};

    // A check that the user has asked for, in place of the automatic one.
    StoredMessageCheck m_check;
    std::optional<HistoryCheckRequest> m_request;
    Timestamp m_checkedDeployment = 0; ///< The date of the deployment that it has started with.
    QByteArray m_recording; ///< Of the last check that has recorded. It is never saved.

    ReviewView *m_view;
    MessageBar *m_bar;
    QLabel *m_subject = nullptr;
    QToolButton *m_scope = nullptr;
    LinkButton *m_checkAll = nullptr;
    QLineEdit *m_ignored = nullptr;
    QWidget *m_footer = nullptr;
    QLabel *m_objections = nullptr;
    QPushButton *m_back = nullptr;
    QAction *m_openMessage = nullptr;
    QAction *m_openEditor = nullptr;
    QAction *m_accept = nullptr;
    QAction *m_discard = nullptr;
    QAction *m_ignore = nullptr;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
