// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/output/console.h"
#include "app/cli/output/text_table.h"

namespace millrace::commands {

/// Prints the records of a command to stdout. If printsText(), they become the command's
/// tableLayouts(), or without any, paragraphs. Otherwise each is one line of JSON.
class Listing
{
public:
    /// `line` must outlive the listing.
    explicit Listing(const CommandLine &line, JsonPrinter jsonPrinter = printJsonLine,
                     RecordLayout paragraphLayout = {});
    /// Prints the remaining rows.
    ~Listing();
    Q_DISABLE_COPY_MOVE(Listing)

    /// JSON is printed at once. Rows are printed a few hundred at a time, so that they line up.
    void print(const QJsonObject &record);
    bool isEmpty() const { return m_isEmpty; }
    bool printsParagraphs() const { return m_tables.empty() && printsText(m_line); }

private:
    void printRows(TextTable &table);

    const CommandLine &m_line;
    bool m_isEmpty = true;
    bool m_hasParagraph = false;
    const JsonPrinter m_jsonPrinter;
    const RecordLayout m_paragraphLayout;
    std::vector<TextTable> m_tables;
    const TextTable *m_lastPrinted = nullptr;
};

} // namespace millrace::commands
