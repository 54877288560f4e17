// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/ticket_report.h"

#include "engine/authoring/sent_request.h"
#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/matching/list_columns.h"
#include "engine/model/message/run_record.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/secrets/quoted_credentials.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/patient_mask.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

// A key can have any name in a query, as in "?code=…".
QString withoutQueries(QString text)
{
    static const QRegularExpression query(uR"((://[^\s?"<]*\?)[^\s"<]+)"_s);
    return text.replace(query, u"\\1"_s + QLatin1String(credentialMask));
}

// Any other header or parameter may hold a key, whatever its name.
bool isKnownToBeNoCredential(const authoring::SentRequest::Field &field)
{
    static const QRegularExpression standardHeader(
        uR"((?i)\A(?:Accept(?:-(?:Charset|Encoding|Language))?|Cache-Control|Connection|Date|Expect|Host)"
        uR"(|Content-(?:Disposition|Encoding|Language|Length|Transfer-Encoding|Type))"
        uR"(|If-(?:Match|None-Match|Modified-Since|Unmodified-Since)|MIME-Version|Prefer|SOAPAction)"
        uR"(|Transfer-Encoding|User-Agent)\z)"_s);
    const bool isSqlValue = field.label.isEmpty() && field.name.startsWith(u'?');
    return field.name.isEmpty() || isSqlValue || field.name.contains(standardHeader);
}

class TicketReport
{
    Q_DECLARE_TR_FUNCTIONS(TicketReport)

public:
    explicit TicketReport(const PatientMask *mask) : m_mask(mask) {}

    QString write(const Message &message, const ConnectorMessage &row, const QString &channelName)
    {
        m_lines += tr("Message %1 of channel %2").arg(message.messageId).arg(channelName);
        if (m_mask)
            m_lines += tr("Patient data is masked. This report is not de-identified.");
        m_lines += QString();

        addFact(tr("Received"), timeWithOffset(message.receivedDate));
        addFact(tr("Connector"), row.connectorName);
        addFact(tr("Status"), messageStatusLabel(row.status));
        for (const QString &error : {row.processingError, row.responseError, row.damage})
            addFact(tr("Error"), reason(errorSummary(error)));

        if (row.isSource())
            addContent(tr("Received message"),
                       row.raw ? std::optional(row.raw->data) : std::nullopt);
        else
            addRequest(row);
        if (row.response || row.sendAttempts > 0)
            addContent(tr("Response"),
                       row.response ? std::optional(row.response->message) : std::nullopt);
        addEarlierAttempts(message, row.metaDataId);
        if (const EarlierAttempt *ended = endedFailureOf(row)) {
            addTitle(tr("Earlier failure"));
            m_lines += failedAttemptsText(ended->count, timeWithOffset(ended->first),
                                          timeWithOffset(ended->time))
                + u": "_s + reason(ended->reason);
        }
        return m_lines.join(u'\n') + u'\n';
    }

private:
    // Hides the credentials and, under Mask, the patient in a text that may quote the message.
    QString quoted(const QString &text) const
    {
        const QString clean = withoutQueries(withoutCredentials(text));
        return m_mask ? m_mask->hidden(clean) : clean;
    }
    // Likewise, for a text that may quote the peer.
    QString answer(const QString &text) const
    {
        const QString clean = withoutQueries(withoutCredentials(text));
        return m_mask ? maskedError(clean) : clean;
    }
    QString reason(const QString &summary) const { return errorReason(answer(summary)); }

    void addFact(const QString &label, const QString &value)
    {
        if (!value.isEmpty())
            m_lines += label + u": "_s + value;
    }

    void addTitle(const QString &title) { m_lines += {QString(), u"--- %1 ---"_s.arg(title)}; }

    void addContent(const QString &title, const std::optional<QByteArray> &content)
    {
        addTitle(title);
        if (!content || content->isEmpty()) {
            m_lines += content ? tr("(empty)") : tr("(not stored)");
            return;
        }

        QString text = QString::fromUtf8(*content);
        if (!m_query.isEmpty()) // A server's error page often repeats the URL.
            text.replace(m_query, u'?' + QLatin1String(credentialMask));
        text = withoutCredentials(text);
        if (m_mask) // In X12, asterisks would look like empty elements.
            text = QString::fromUtf8(m_mask->hidden(text.toUtf8(), '\x1a')).replace(u'\x1a', u'•');
        text.replace(u"\r\n"_s, u"\n"_s).replace(u'\r', u'\n');

        constexpr qsizetype maxLength = 100'000; // More fits into no ticket.
        m_lines += text.left(std::min(maxLength, text.size() - (text.endsWith(u'\n') ? 1 : 0)));
        if (text.size() > maxLength)
            m_lines += tr("(cut after %1 of %2 characters)").arg(maxLength).arg(text.size());
    }

    void addRequest(const ConnectorMessage &row)
    {
        addFact(tr("Result"), sendResultLabel(row.sendResult));
        addFact(tr("Attempts"), QString::number(row.sendAttempts));
        addFact(tr("Last attempt"), timeWithOffset(row.sendDate));
        addFact(tr("End of that attempt"), timeWithOffset(row.responseDate));
        if (row.response)
            addFact(tr("Status message"), answer(row.response->statusMessage));

        const bool hasLeft = row.sendResult != SendResult::NotSent;
        const QString title = hasLeft ? tr("Sent message") : tr("Message that was not sent");
        if (!row.sent) {
            if (hasLeft)
                addContent(title, std::nullopt);
            return;
        }

        const authoring::SentRequest request = authoring::sentRequest(row);
        if (request.address.contains(u"://") && request.address.contains(u'?'))
            m_query = request.address.sliced(request.address.indexOf(u'?'));
        addFact(tr("Address"), quoted(request.address));
        for (const authoring::SentRequest::Field &field : request.fields) {
            const QString label = QString(field.label + u' ' + field.name).trimmed();
            if (!isKnownToBeNoCredential(field))
                addFact(label, QString::fromLatin1(credentialMask));
            else // A subject or an SQL value can be free text.
                addFact(label, m_mask ? masked(field.value) : quoted(field.value));
        }
        if (request.runsScript)
            addFact(title, tr("unknown, because this destination is a script"));
        else if (request.content == row.sent->data
                 && request.content.left(200).contains("Properties"))
            addFact(title,
                    tr("left out, because it cannot be separated from the connector's settings"));
        else
            addContent(title, request.content);
    }

    void addEarlierAttempts(const Message &message, MetaDataId connector)
    {
        std::vector<EarlierAttempt> attempts = message.connectorMessages.front().earlierAttempts;
        std::erase_if(attempts, [connector](const EarlierAttempt &attempt) {
            return attempt.metaDataId != connector && attempt.metaDataId != sourceMetaDataId;
        });
        if (!attempts.empty())
            addTitle(tr("Earlier attempts"));
        for (const EarlierAttempt &attempt : attempts) {
            m_lines += u"%1  %2: %3"_s.arg(timeWithOffset(attempt.time),
                                           sendResultLabel(attempt.sendResult),
                                           reason(attempt.reason));
            if (attempt.way)
                m_lines.last() += u" · "_s + nextAttemptLabel(attempt);
        }
    }

    const PatientMask *m_mask;
    QString m_query; // Of the request's URL, with the question mark.
    QStringList m_lines;
};

} // namespace

QString ticketReport(const Message &message, MetaDataId connector, const QString &channelName,
                     const PatientMask *mask)
{
    if (message.connectorMessages.empty())
        return {};
    const ConnectorMessage *row = connectorAt(message, connector);
    return TicketReport(mask).write(message, row ? *row : message.connectorMessages.front(),
                                    channelName);
}

} // namespace millrace::ui
