// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/text_secrets.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/script_secrets.h"
#include "engine/model/secrets/quoted_credentials.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// In a backup, the name of a global script is the key of a map entry.
bool isGlobalScriptEntry(const PropertyTree &element)
{
    static const QByteArrayList names{"Deploy", "Undeploy", "Preprocessor", "Postprocessor"};
    return element.name == "entry" && names.contains(element.value("string"));
}

bool isRequestBody(const PropertyTree &parent, const PropertyTree &element)
{
    static const QByteArrayList names{"content", "envelope", "template", "body"};
    return parent.name == "properties" && names.contains(element.name);
}

QList<int> bodyLinesWithSecrets(const QByteArray &body)
{
    const QString literal = textBesideVariables(QString::fromUtf8(body));
    const QStringList lines = literal.split(u'\n');
    const QStringList masked = withoutCredentials(literal).split(u'\n');
    QList<int> numbers;
    for (int at = 0; at < lines.size(); ++at) {
        if (lines[at] != masked.value(at))
            numbers << at + 1;
    }
    return numbers;
}

void addTextSecrets(const PropertyTree &parent, QStringList owners, std::vector<TextSecret> &found)
{
    if (const QString name = parent.trimmed("name"); !name.isEmpty())
        owners << name;
    const bool isGlobalScript = isGlobalScriptEntry(parent);
    for (const PropertyTree &element : parent.children) {
        QList<int> numbers;
        if (!element.children.empty())
            addTextSecrets(element, owners, found);
        else if (isGlobalScript || isScriptElement(parent, element))
            numbers = linesWithSecrets(element.text);
        else if (isRequestBody(parent, element))
            numbers = bodyLinesWithSecrets(element.text);
        if (numbers.isEmpty())
            continue;

        const QByteArrayList lines = element.text.split('\n');
        const auto part = QString::fromUtf8(isGlobalScript ? parent.value("string") : element.name);
        for (const int number : std::as_const(numbers))
            found.push_back({owners, part, number, lines.value(number - 1).trimmed()});
    }
}

} // namespace

std::vector<TextSecret> findTextSecrets(const PropertyTree &document)
{
    std::vector<TextSecret> found;
    addTextSecrets(document, {}, found);
    return found;
}

QString textBesideVariables(QString text)
{
    static const QRegularExpression variable(uR"((?:(?:Bearer|Basic) +)?\$!?\{[^}\n]*\})"_s);
    return text.remove(variable);
}

} // namespace millrace
