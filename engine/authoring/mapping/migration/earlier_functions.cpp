// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/migration/earlier_functions.h"

#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

constexpr QByteArrayView earlierChecksumLabel = "of the mapping table. Checksum: ";
constexpr qsizetype earlierChecksumDigits = 8;

// Returns `script` with the checksum of all that follows the line which has it.
QByteArray withEarlierChecksum(QByteArray script)
{
    const qsizetype at = script.indexOf(earlierChecksumLabel) + earlierChecksumLabel.size();
    const QByteArray body = script.mid(script.indexOf('\n', at) + 1);
    const QByteArray hash = QCryptographicHash::hash(body, QCryptographicHash::Sha256).toHex();
    return script.replace(at, earlierChecksumDigits, hash.left(earlierChecksumDigits));
}

bool isEarlierLastStep(const PropertyTree &step)
{
    static const QRegularExpression statements(
        uR"(\A// Keep this step last\. .*(?=\n.))"
        R"((\nMapping\.inbound\.check(?:Read|Groups)\(.*\]\);)*)"
        R"((\n(msg|tmp) = Mapping\.withDigits\(\3\);)?\z)"_s);
    return step.string("script").contains(statements);
}

QString codeInStep(const PropertyTree &element)
{
    QString code = QString::fromUtf8(element.text);
    for (const PropertyTree &child : element.children)
        code += u'\n' + codeInStep(child);
    return code;
}

bool namesEarlierFunctions(const QString &code)
{
    static const QRegularExpression use(uR"((?<![\w$.])Mapping\.\w)"_s);
    return code.contains(use);
}

// Each of these statements serves the loop or row that `code` must still have.
bool servesRemovedRow(const QString &line, const QString &code)
{
    static const QRegularExpression taking(uR"(\AMapping\.takeTemplateItem\(tmp, (.*)\);\z)"_s);
    static const QRegularExpression checking(
        uR"(\AMapping\.inbound\.check\w+\(('(?:[^'\\]|\\.)*'))"_s);
    if (const QRegularExpressionMatch match = taking.match(line); match.hasMatch())
        return !code.contains(u"Mapping.templateItem(%1)"_s.arg(match.captured(1)));
    const QRegularExpressionMatch match = checking.match(line);
    return match.hasMatch() && !code.contains(u"Mapping.row = %1;"_s.arg(match.captured(1)));
}

PropertyTree withoutRemovedRows(PropertyTree helper, const QString &code)
{
    QStringList lines = helper.string("script").split(u'\n');
    lines.removeIf([&code](const QString &line) { return servesRemovedRow(line, code); });
    const QByteArray script = lines.join(u'\n').toUtf8();
    helper.set("script", definesEarlierFunctions(helper) ? withEarlierChecksum(script) : script);
    return helper;
}

} // namespace

bool definesEarlierFunctions(const PropertyTree &step)
{
    const QByteArray script = step.value("script");
    return definesTableFunctions(script) && script.contains("\nvar Mapping = ");
}

bool isEarlierHelperStep(const PropertyTree &step)
{
    if (!step.flag("enabled", true))
        return false;
    if (!definesEarlierFunctions(step))
        return isEarlierLastStep(step);
    return step.value("script") == withEarlierChecksum(step.value("script"));
}

bool needsEarlierFunctions(const PropertyTree &step)
{
    return namesEarlierFunctions(withPresentFunctions(codeInStep(step)));
}

QString withPresentFunctions(QString code)
{
    static const QRegularExpression replaceable(
        uR"((?<![\w$.])Mapping\.(?=(inbound\.get|(in|out)bound\.find|unescape)\())"_s);
    return code.replace(replaceable, u"MappingTable."_s);
}

void keepEarlierHelperSteps(std::vector<PropertyTree> &steps,
                            const std::vector<PropertyTree> &before)
{
    QString code;
    for (const PropertyTree &step : steps)
        code += codeInStep(step);
    if (!namesEarlierFunctions(code) || std::ranges::any_of(steps, definesEarlierFunctions))
        return;

    for (const PropertyTree &step : before) {
        if (!isEarlierHelperStep(step))
            continue;
        const PropertyTree helper = withoutRemovedRows(step, code);
        if (definesEarlierFunctions(helper))
            steps.insert(steps.begin(), helper);
        else if (isEarlierLastStep(helper))
            steps.push_back(helper);
    }
}

} // namespace millrace::authoring::mapping
