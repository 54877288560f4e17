// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSplitter>

#include <optional>

class QTreeWidget;

namespace millrace::ui {

class ContentPane;
class ErrorLine;

/// The body of a message or document, and its properties as names and values.
struct PreviewContent
{
    QByteArray body;
    QList<std::pair<QString, QString>> properties = {};
    QString error = {}; ///< It can quote content that is not in `body`, so all of it is masked.
    bool isHarmless = false; ///< Whether `body` is shown as it is while Mask is on.
    QString absence = {}; ///< If set, says why there is no `body`.
};

/// Shows content in a pane of the Message Browser, below its error and above its properties. No
/// operation can fail. UI thread only.
class ContentPreview : public QSplitter
{
    Q_OBJECT

public:
    ContentPreview(const QString &title, QWidget *parent);

    void setContent(const PreviewContent &content);
    /// Clears the content and shows `text` instead.
    void setNotice(const QString &text);

private:
    void showContent();

    std::optional<PreviewContent> m_content;
    ErrorLine *m_error;
    ContentPane *m_pane;
    QTreeWidget *m_properties;
};

} // namespace millrace::ui
