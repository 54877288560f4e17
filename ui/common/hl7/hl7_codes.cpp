// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/hl7/hl7_codes.h"

#include "engine/base/literals.h"
#include "ui/common/theme/icons.h"

#include <QFile>

#include <algorithm>
#include <map>

namespace millrace::ui {

namespace {

using CodeTables = std::map<int, std::vector<Hl7Code>>;

// The file has lines with a table number, a code and its meaning, separated by tabs.
CodeTables readCodeTables()
{
    useResources();
    QFile file(u":/hl7/codes.txt"_s);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("the codes of HL7 are not in the program");
    CodeTables tables;
    for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n')) {
        if (const QStringList cells = line.split(u'\t'); cells.size() == 3)
            tables[cells[0].toInt()].push_back({cells[1], cells[2]});
    }
    return tables;
}

} // namespace

const std::vector<Hl7Code> &hl7Codes(int table)
{
    static const CodeTables tables = readCodeTables();
    static const std::vector<Hl7Code> none;
    const auto found = tables.find(table);
    return found == tables.end() ? none : found->second;
}

QString hl7CodeMeaning(int table, const QString &code)
{
    const std::vector<Hl7Code> &codes = hl7Codes(table);
    const auto found = std::ranges::find(codes, code, &Hl7Code::code);
    return found == codes.end() ? QString() : found->meaning;
}

} // namespace millrace::ui
