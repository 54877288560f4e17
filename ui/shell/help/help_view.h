// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/shell/help/help_library.h"

#include <QTextBrowser>

namespace millrace::ui {

/// Shows one topic of a HelpLibrary in the theme's fonts and colors. Links to files outside the
/// library become plain text, and web links open in the user's browser. UI thread only.
class HelpView : public QTextBrowser
{
    Q_OBJECT

public:
    /// `library` must outlive this object.
    HelpView(const HelpLibrary &library, QWidget *parent);

    const HelpLink &position() const { return m_position; }
    /// Shows the topic at the anchor, or at its top if there is no such heading. Ignores an unknown
    /// file.
    void showPosition(const HelpLink &position);
    /// Highlights these words in this and later topics.
    void setMarkedWords(const QStringList &words);

Q_SIGNALS:
    void linkActivated(const millrace::ui::HelpLink &link);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void load();
    void styleBlock(const QTextBlock &block) const;
    int imageWidth() const;
    void fitImages(QTextDocument &text);
    void markWords();
    void scrollToAnchor();

    const HelpLibrary &m_library;
    HelpLink m_position;
    QStringList m_words;
    int m_imageWidth = 0; ///< What the images were last scaled to, in pixels.
    bool m_followsAnchor = false; ///< Until the user scrolls.
};

} // namespace millrace::ui
