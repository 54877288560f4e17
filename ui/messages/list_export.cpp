// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/list_export.h"

#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/message_list_model.h"

#include <QPointer>

#include <span>

namespace millrace::ui {

namespace {

constexpr size_t exportedPerStep = 200;

MessageSummary maskedForExport(MessageSummary message, const MessageCsv &csv)
{
    for (const MetaDataColumn &column : csv.metaData) {
        Value &value = message.metaData[column.name.toUpper()];
        if (!value.isNull() && !isShownUnderMask(column))
            value = masked(value.toText());
    }
    for (qsizetype at = 0; at < message.fields.size(); ++at)
        message.fields[at] = maskedField(csv.fields.value(at), message.fields[at]);

    const auto maskArguments = [](Diagnostic &warning) {
        for (QString &argument : warning.arguments)
            argument = masked(argument);
    };
    for (auto *connectors : {&message.connectors, &message.earlierErrors, &message.endedErrors}) {
        for (ConnectorSummary &connector : *connectors) {
            connector.error = maskedError(connector.error);
            for (Diagnostic &warning : connector.warnings)
                maskArguments(warning);
            for (ResolvedWarning &resolved : connector.resolvedWarnings)
                maskArguments(resolved.warning);
        }
    }
    for (Continuation &next : message.continuations)
        next.place.error = maskedError(next.place.error);
    message.resolutionNote = masked(message.resolutionNote);
    return message;
}

} // namespace

void ListExport::start(MessageService &service, Request request, MessageBar &bar)
{
    for (MessageQuery &query : request.queries)
        query.fields = request.columns.fields;
    auto *job = new ListExport(service, request, bar);
    job->check(job->open());
}

ListExport::ListExport(MessageService &service, const Request &request, MessageBar &bar)
    : QObject(&bar), m_search(service, request.queries), m_csv(request.columns),
      m_channelNames(request.channelNames), m_isMasked(isMaskOn()), m_path(request.path),
      m_file(m_path, FileAccess::OwnerOnly), m_bar(bar)
{
    connect(&m_search, &MessageSearch::finished, this, [this] { check(writeMatches()); });
    connect(&m_search, &MessageSearch::failed, this,
            [this](const QString &, const Error &error) { check(error); });
}

Result<void> ListExport::open()
{
    RETURN_IF_ERROR(checkTargetFile(m_path, ExistingFile::Replace));
    RETURN_IF_ERROR(m_file.open());
    // Without a byte order mark, Excel does not read the file as UTF-8.
    RETURN_IF_ERROR(m_file.write(QByteArray("\xef\xbb\xbf" + m_csv.header())));

    const auto cancel = [job = QPointer(this)] {
        if (!job)
            return;
        job->end();
        job->m_bar.dismiss();
    };
    m_bar.setDismissable(false);
    m_bar.announce(MessageBar::Kind::Info, tr("Exporting the list…"), {}, {{tr("Cancel"), cancel}});
    m_search.fetch(exportedPerStep);
    return {};
}

Result<void> ListExport::writeMatches()
{
    const size_t count = std::min(exportedPerStep, m_search.matches().size());
    QByteArray records;
    for (const auto &[channel, message, isOutdated] : std::span(m_search.matches()).first(count)) {
        records += m_csv.record(m_channelNames.value(channel),
                                m_isMasked ? maskedForExport(message, m_csv) : message);
    }
    RETURN_IF_ERROR(m_file.write(records));
    m_search.discard(count);
    m_count += qint64(count);

    if (!m_search.isComplete() || !m_search.matches().empty()) {
        m_bar.setLead(tr("Exporting the list: %1 so far…").arg(grouped(m_count)));
        m_search.fetch(exportedPerStep);
        return {};
    }

    RETURN_IF_ERROR(m_file.commit());
    m_bar.show(MessageBar::Kind::Good,
               tr("Saved a list of %1 to %2.").arg(grouped(m_count), m_path),
               m_isMasked ? tr("Patient data is masked. This is not de-identification.")
                          : tr("Patient data is not masked."));
    end();
    return {};
}

void ListExport::check(const Result<void> &step)
{
    if (step)
        return;
    m_bar.show(MessageBar::Kind::Error, tr("The list was not exported."), step.error().message);
    end();
}

void ListExport::end()
{
    m_search.cancel();
    m_bar.setDismissable(true);
    deleteLater();
}

} // namespace millrace::ui

#include "moc_list_export.cpp"
