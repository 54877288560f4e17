// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/diagnostics/diagnostic_table.h"

#include <QRegularExpression>

#include <algorithm>
#include <string_view>

namespace millrace {

namespace {

std::string_view codeOfRow(const DiagnosticType &type)
{
    return type.code;
}

} // namespace

bool DiagnosticType::allows(DiagnosticLevel chosen) const
{
    if (chosen == level)
        return true;
    if (level == DiagnosticLevel::Fail && category != DiagnosticCategory::Message)
        return false;

    switch (choice) {
    case LevelChoice::None: return false;
    case LevelChoice::OffOrWarn: return chosen != DiagnosticLevel::Fail;
    case LevelChoice::WarnOrFail: return chosen != DiagnosticLevel::Off;
    case LevelChoice::Any: return true;
    }
    Q_UNREACHABLE();
}

QString DiagnosticType::plainRemedy() const
{
    // Code may look like a link, as in `msg[0](1)`, but never ends in a page.
    static const QRegularExpression link(uR"(\[([^\]]+)\]\([^)]*(?:\.md|#)[^)]*\))"_s);
    return QString::fromUtf8(remedy).replace(link, uR"(\1)"_s).remove(u'`').remove(u"**"_s);
}

QString DiagnosticType::helpPage() const
{
    return u"reference/warnings.md#"_s + QLatin1String(code);
}

const std::vector<DiagnosticType> &diagnosticTable()
{
    static const std::vector<DiagnosticType> table = [] {
        using namespace diagnostic_rows;
        std::vector<DiagnosticType> rows;
        for (const auto part : {textWarnings, inputWarnings, outputWarnings, messageWarnings,
                                channelProblems, scriptMistakes, portabilityNotes})
            std::ranges::move(part(), std::back_inserter(rows));
        std::ranges::sort(rows, {}, codeOfRow);
        return rows;
    }();
    return table;
}

const DiagnosticType *findDiagnosticType(QByteArrayView code)
{
    const std::string_view wanted(code.data(), size_t(code.size()));
    const std::vector<DiagnosticType> &table = diagnosticTable();
    const auto found = std::ranges::lower_bound(table, wanted, {}, codeOfRow);
    return found != table.end() && found->code == wanted ? &*found : nullptr;
}

} // namespace millrace
