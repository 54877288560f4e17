// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/listing.h"

#include "app/cli/output/terminal.h"
#include "engine/base/literals.h"

#include <unistd.h>

namespace millrace::commands {

Listing::Listing(const CommandLine &line, JsonPrinter jsonPrinter, RecordLayout paragraphLayout)
    : m_line(line), m_jsonPrinter(jsonPrinter), m_paragraphLayout(std::move(paragraphLayout))
{
    if (!printsText(line))
        return;
    for (const TableLayout &layout : tableLayouts(line))
        m_tables.emplace_back(layout);
}

Listing::~Listing()
{
    for (TextTable &table : m_tables)
        printRows(table);
    if (!m_tables.empty() && !m_lastPrinted)
        printOut("(none)");
}

void Listing::print(const QJsonObject &record)
{
    constexpr size_t rowsPerBlock = 500;
    m_isEmpty = false;
    if (m_tables.empty()) {
        if (printsText(m_line) && std::exchange(m_hasParagraph, true))
            printOut({});
        return printRecord(m_line, record, m_jsonPrinter, m_paragraphLayout);
    }
    for (TextTable &table : m_tables)
        table.add(record);
    if (m_tables.front().pendingRows() >= rowsPerBlock)
        printRows(m_tables.front());
}

void Listing::printRows(TextTable &table)
{
    if (table.pendingRows() == 0)
        return;
    if (const TextTable *last = std::exchange(m_lastPrinted, &table); last && last != &table)
        printOut({});
    printOut(table.takeLines(terminalColumns(STDOUT_FILENO)).join(u'\n').toUtf8());
}

} // namespace millrace::commands
