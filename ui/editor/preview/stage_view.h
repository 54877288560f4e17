// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/table.h"
#include "engine/base/latest_request.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/editor/preview/field_ranges.h"

#include <QWidget>

#include <memory>

class QLabel;
class QPlainTextEdit;

namespace millrace::ui {

class ColorLabel;
class ContentText;
class PatientMask;

/// Shows one stage of a preview's message as text, with the fields underlined that differ from the
/// input. It keeps its scroll position from run to run.
///
/// Large content is prepared in the background and cut off. Missing and binary content is replaced
/// by an explanation. UI thread only.
class StageView : public QWidget
{
    Q_OBJECT

public:
    explicit StageView(QWidget *parent = nullptr);

    /// Shows `stage`, compared with `input` if that is set. Patient data is hidden if `mask` is not
    /// null. The lines of `head` are shown above the content as they are; see requestHead().
    void setStage(const StageContent &stage, ContentType type, const std::optional<Content> &input,
                  const std::shared_ptr<const PatientMask> &mask, const QStringList &head = {});
    /// Shows `text` instead of content.
    void setNotice(const QString &text, Token color = Token::Text2);
    /// Outlines what a row of a mapping table writes, in this and later Encoded content. An empty
    /// path marks nothing.
    void markTarget(const authoring::mapping::Path &target,
                    const authoring::mapping::Format &format, MarkedValues values);

private:
    void showTarget();

    authoring::mapping::Path m_target;
    authoring::mapping::Format m_targetFormat;
    MarkedValues m_markedValues = MarkedValues::All;
    std::vector<TextRange> m_changes;
    bool m_isOutput = false;
    LatestRequest m_latest;
    QLabel *m_caption;
    QPlainTextEdit *m_head;
    ContentText *m_text;
    ColorLabel *m_notice;
};

} // namespace millrace::ui
