// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/notice_page.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/link_button.h"

#include <QBoxLayout>
#include <QLabel>

namespace millrace::ui {

NoticePage::NoticePage(QWidget *parent) : QScrollArea(parent)
{
    m_notice = new QLabel;
    m_notice->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_notice->setWordWrap(true);
    m_notice->setTextFormat(Qt::PlainText);
    m_notice->setContentsMargins(scaled(12, this), scaled(6, this), scaled(12, this),
                                 scaled(6, this));
    m_notice->setForegroundRole(QPalette::PlaceholderText);
    m_notice->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_notice->setMinimumWidth(0);
    m_storageLink = new LinkButton(tr("Change storage settings"));
    m_storageLink->setObjectName(u"storageLink"_s);
    m_storageLink->hide();
    auto *body = new QWidget;
    auto *noticeLayout = new QVBoxLayout(body);
    noticeLayout->setContentsMargins(0, 0, 0, 0);
    noticeLayout->setSpacing(0);
    noticeLayout->addWidget(m_notice);
    m_links = new QHBoxLayout;
    m_links->setContentsMargins(scaled(8, this), 0, scaled(12, this), 0);
    m_links->addWidget(m_storageLink);
    m_links->addStretch();
    noticeLayout->addLayout(m_links);
    noticeLayout->addStretch();
    setWidget(body);
    setWidgetResizable(true);
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    for (QWidget *filled : {body, static_cast<QWidget *>(this)})
        filled->setBackgroundRole(QPalette::Base);
    connect(m_storageLink, &QAbstractButton::clicked, this, &NoticePage::storageRequested);
}

QString NoticePage::text() const
{
    return m_notice->text();
}

void NoticePage::setText(const QString &text)
{
    m_notice->setText(text);
}

void NoticePage::setLinks(StorageLink storage, const std::vector<SourceLocation> &rules)
{
    m_storageLink->setVisible(storage == StorageLink::Shown);
    for (LinkButton *link : std::exchange(m_ruleLinks, {})) {
        link->hide();
        link->deleteLater();
    }
    for (const SourceLocation &rule : rules) {
        auto *link = new LinkButton(tr("Open rule %1").arg(rule.index + 1));
        link->setObjectName(u"ruleLink"_s);
        connect(link, &QAbstractButton::clicked, this,
                [this, rule] { Q_EMIT ruleRequested(rule); });
        m_links->insertWidget(m_links->count() - 1, link);
        link->show();
        m_ruleLinks += link;
    }
}

} // namespace millrace::ui

#include "moc_notice_page.cpp"
