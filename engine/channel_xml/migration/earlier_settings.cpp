// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/migration/earlier_settings.h"

#include "engine/base/literals.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/errors/warning_levels.h"

#include <algorithm>

namespace millrace {

namespace {

// The codes that the switch warningsAsErrors made fail in version 1.6, and those split off since.
constexpr char codesOfTheSwitch[] =
    "ambiguous-msh attachment-token broken-segment changed-header channel-operation-failed "
    "charset-mismatch descending-fields empty-content empty-message extra-values "
    "file-operation-failed flattened-value invalid-bytes invalid-template-text irregular-row "
    "lookup-incomplete metadata-value missing-value object-became-text repeated-json-key "
    "replaced-characters replaced-file rounded-number routing-error-read routing-failed "
    "several-values split-segments sql-division strict-parser-loss unavailable-in-script "
    "unchanged-value unclosed-quote unconverted-value undeclared-utf8 unknown-destination-name "
    "unread-batch unreadable-attachment unset-credential unset-variable xml-in-value";

// A level of the workspace took precedence over the switch. That of a channel still does.
QString withLevelsOfTheSwitch(QString levels)
{
    const std::vector<ChosenLevel> chosen = chosenLevels(levels);
    for (const QByteArray &code : QByteArray(codesOfTheSwitch).split(' ')) {
        const DiagnosticType *type = findDiagnosticType(code);
        const auto isOfWorkspace = [&code](const ChosenLevel &each) {
            return each.channelId.isEmpty() && each.code == code;
        };
        if (type && type->allows(DiagnosticLevel::Fail)
            && std::ranges::none_of(chosen, isOfWorkspace))
            levels = withLevel(levels, {}, code, DiagnosticLevel::Fail);
    }
    return levels;
}

QString withoutRemovedCodes(QString levels)
{
    for (const ChosenLevel &chosen : chosenLevels(levels)) {
        if (chosen.code == "ambiguous-target")
            levels = withLevel(levels, chosen.channelId, chosen.code, std::nullopt);
    }
    return levels;
}

} // namespace

std::map<QString, QString> upgradedSettings(std::map<QString, QString> values)
{
    const auto asErrors = values.extract(u"message.warningsAsErrors"_s);
    if (asErrors && asErrors.mapped() == "true"_L1) {
        QString &levels = values[u"warning.levels"_s];
        levels = withLevelsOfTheSwitch(levels);
    }
    if (const auto levels = values.find(u"warning.levels"_s); levels != values.end())
        levels->second = withoutRemovedCodes(levels->second);
    return values;
}

} // namespace millrace
