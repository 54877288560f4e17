// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/latest_request.h"
#include "ui/common/theme/tokens.h"

#include <QWidget>

class QLabel;
class QPlainTextEdit;

namespace millrace::ui {

class ChannelList;
class LinkButton;
class PaneHeader;
class PreviewBar;
class PreviewSession;
class Previews;
class RequestHighlighter;
struct PreviewRun;

/// Shows the whole request that a destination would send for the channel's sample, or why it would
/// send nothing. For the source, it shows the reply to the sender. The user can fold it, and the
/// preview runs only while it is unfolded. UI thread only.
class SentPreview : public QWidget
{
    Q_OBJECT

public:
    /// `previews` and `channels` must outlive this object.
    SentPreview(Previews &previews, const ChannelId &channel, const ChannelList &channels,
                QWidget *parent = nullptr);
    ~SentPreview() override;

    /// Sets the destination, the source, or -1 for none.
    void setDestination(MetaDataId id);

Q_SIGNALS:
    /// The minimum and maximum heights have changed.
    void foldingChanged();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void updateViewing();
    void showResult();
    void showReply(const PreviewRun &run);
    void showNotice(const QString &text);
    void showRemark(const QString &text, Token color);
    void setFolded(bool isFolded);

    const ChannelList &m_channels;
    Previews &m_previews;
    PreviewSession &m_session;
    MetaDataId m_destination = -1;
    bool m_isViewing = false; ///< Whether the session counts this widget as a view.
    bool m_isFolded = false;
    LatestRequest m_latest;
    PaneHeader *m_header;
    QLabel *m_remark;
    LinkButton *m_toggle;
    PreviewBar *m_bar;
    QPlainTextEdit *m_text;
    RequestHighlighter *m_highlighter;
};

} // namespace millrace::ui
