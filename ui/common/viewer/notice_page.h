// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/scripts/source_location.h"

#include <QScrollArea>
#include <vector>

class QBoxLayout;
class QLabel;

namespace millrace::ui {

class LinkButton;

/// Says why a ContentPane has no content, with links to the cause. UI thread only.
class NoticePage : public QScrollArea
{
    Q_OBJECT

public:
    /// Whether there is a link to the channel's storage settings.
    enum class StorageLink { Hidden, Shown };

    explicit NoticePage(QWidget *parent = nullptr);

    QString text() const;
    void setText(const QString &text);
    /// Replaces the links below the text. There is one for each of `rules`.
    void setLinks(StorageLink storage, const std::vector<SourceLocation> &rules);

Q_SIGNALS:
    void ruleRequested(const millrace::SourceLocation &rule);
    void storageRequested();

private:
    QLabel *m_notice = nullptr;
    QBoxLayout *m_links = nullptr;
    LinkButton *m_storageLink = nullptr;
    QList<LinkButton *> m_ruleLinks;
};

} // namespace millrace::ui
