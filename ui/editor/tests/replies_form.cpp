// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/tests/replies_form.h"

#include "ui/common/core/message_text.h"
#include "ui/editor/tests/content_edit.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLabel>

namespace millrace::ui {

RepliesForm::RepliesForm(const ChannelConfig &channel)
{
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setWidgetResizable(true);
    auto *content = new QWidget;
    auto *form = new QFormLayout(content);
    for (const ConnectorConfig &destination : channel.destinations) {
        const MetaDataId id = destination.metaDataId;
        const QString name = connectorLabel(id, destination.name);
        const Row row{new QComboBox,
                      new ContentEdit(u"testReplyText%1"_s.arg(id), tr("Reply of %1").arg(name))};
        row.kind->setObjectName(u"testReply%1"_s.arg(id));
        row.kind->setAccessibleName(name);
        // In the order of SimulatedReply::Kind.
        row.kind->addItems({tr("ACK"), tr("NACK"), tr("Timeout"), tr("Text")});
        auto *label = new QLabel(name);
        label->setTextFormat(Qt::PlainText);
        form->addRow(label, row.kind);
        form->addRow(row.text);
        row.text->hide();
        connect(row.kind, &QComboBox::currentIndexChanged, this, [row](int index) {
            row.text->setVisible(index == int(SimulatedReply::Kind::Text));
        });
        connect(row.kind, &QComboBox::activated, this, &RepliesForm::edited);
        connect(row.text, &ContentEdit::edited, this, &RepliesForm::edited);
        m_rows[id] = row;
    }
    setWidget(content);
}

void RepliesForm::setDraft(const TestDraft &draft, PatientText shown)
{
    for (const auto &[id, row] : m_rows) {
        const auto chosen = draft.test.replies.find(id);
        const auto stored = draft.storedReplies.find(id);
        SimulatedReply reply = chosen == draft.test.replies.end() ? SimulatedReply()
                                                                  : chosen->second;
        if (reply.kind != SimulatedReply::Kind::Text && stored != draft.storedReplies.end())
            reply.text = stored->second;
        row.kind->setCurrentIndex(int(reply.kind));
        row.text->setContent(reply.text, shown);
    }
}

void RepliesForm::applyTo(TestDraft &draft) const
{
    draft.test.replies.clear(); // Also those of destinations that were deleted.
    for (const auto &[id, row] : m_rows) {
        const auto kind = SimulatedReply::Kind(row.kind->currentIndex());
        draft.storedReplies[id] = row.text->content();
        if (kind == SimulatedReply::Kind::Text)
            draft.test.replies[id] = {kind, row.text->content()};
        else if (kind != SimulatedReply::Kind::Ack)
            draft.test.replies[id] = {kind};
    }
}

} // namespace millrace::ui

#include "moc_replies_form.cpp"
