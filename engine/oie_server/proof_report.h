// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Presents the results of replaying pulled messages. The functions do no I/O, cannot
/// fail and are thread-safe.

#include "engine/model/workspace/oie_server.h"

namespace millrace::oie {

/// Removes all values from `report`. The name of a field can be data too, as in a JSON object with
/// patients as its keys, so a word in it stays only if it occurs in `code`, the text of the
/// channel.
void removePatientData(HistoryCheckReport &report, const QByteArray &code);

/// What the report says about itself.
struct ProofHeading
{
    QString server;
    QString version;
    QDateTime time;
    ProofRequest::PatientData patientData;
};
/// Returns an HTML page in UTF-8.
QByteArray proofReport(const std::vector<ChannelProof> &channels, const ProofHeading &heading);

} // namespace millrace::oie
