// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/samples/sample_format.h"
#include "ui/common/document/step_edits.h"
#include "ui/editor/preview/preview_run.h"

namespace millrace::ui {

struct PreviewSample;

/// Whether the first row of CSV has titles.
enum class CsvHeader { No, Yes };

/// Returns the format of a file or pasted text, if the source of `run` reads another one. A header
/// alone is proposed only as long as no step or rule relies on the rows. UI thread only.
std::optional<authoring::SampleFormat> formatToOffer(const PreviewRun &run,
                                                     const PreviewSample &sample);
/// Returns text such as "CSV with header, separated by “;”".
QString sampleFormatText(const authoring::SampleFormat &format);

// The following edits are for ChannelDocument::edit(), and fail like setTable(). `sample` is CSV
// before any batch has split it.

/// Makes the source read `format`, and the destinations too if the source passes it on.
Result<void> useSampleFormat(PropertyTree &document, const authoring::SampleFormat &format,
                             const QByteArray &sample);
/// Says whether a side of `list` has a header. If the source splits the rows, it takes the titles
/// from `sample`.
Result<void> chooseCsvHeader(PropertyTree &document, const StepList &list, TemplateSide side,
                             CsvHeader header, const QByteArray &sample);
/// Says whether the CSV of a source that does not split it has a header. This also applies to the
/// destinations to which the source passes it on.
Result<void> setSourceCsvHeader(PropertyTree &document, CsvHeader header);
/// Makes the source take one message for each row. Fails if `sample` lacks the header.
Result<void> splitCsvRows(PropertyTree &document, const StepList &list, CsvHeader header,
                          const QByteArray &sample);
/// Makes the source expect the first row of `sample` as the header of each batch.
Result<void> recordCsvHeader(PropertyTree &document, const QByteArray &sample);

} // namespace millrace::ui
