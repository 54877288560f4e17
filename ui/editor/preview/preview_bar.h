// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widgets/message_bar.h"
#include "ui/editor/preview/script_marks.h"

namespace millrace::ui {

/// The questions of a preview: whether an imported channel may run, whether calls may be recorded
/// or have their effect, whether to save a recording, and whether to read the format of a new
/// sample. It also says which side effects are allowed. UI thread only.
class PreviewBar : public MessageBar
{
    Q_OBJECT

public:
    explicit PreviewBar(QWidget *parent = nullptr);

    /// Shows the most urgent question of `session`, or nothing if it is null. The session must
    /// outlive the bar.
    void refresh(PreviewSession *session, const PreviewMask &mask);

    /// Returns the name of a kind of side effect, such as "Network".
    static QString nameOf(SideEffect effect);
    static constexpr SideEffect allEffects[] = {SideEffect::Files, SideEffect::Network,
                                                SideEffect::Processes, SideEffect::Channels,
                                                SideEffect::Jvm};

private:
    void offerRecording(PreviewSession &session, const BlockedCall &call, const PreviewMask &mask);
    void offerRemedy(PreviewSession &session, const BlockedCall &gap, const PreviewMask &mask);
    /// Returns false if the sample suits the source, or cannot set it up.
    bool offerFormat(PreviewSession &session);
    void offerSaving(PreviewSession &session);
    void present(const PreviewSession &session, Kind kind, const QString &lead, const QString &text,
                 std::vector<Link> links);

    QString m_presented; ///< Identifies the message, so that each run does not repeat it.
};

} // namespace millrace::ui
