// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/operation_outcome.h"

#include "engine/base/literals.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QXmlStreamReader>

#include <algorithm>
#include <vector>

namespace millrace {

namespace {

struct OutcomeIssue
{
    QString severity;
    QString details;
    QString diagnostics;
    QString code;
};

std::vector<OutcomeIssue> issuesInJson(const QByteArray &body)
{
    const QJsonDocument outcome = QJsonDocument::fromJson(body);
    std::vector<OutcomeIssue> issues;
    if (outcome["resourceType"_L1].toString() != "OperationOutcome"_L1)
        return issues;
    const QJsonArray entries = outcome["issue"_L1].toArray();
    for (const QJsonValue issue : entries) {
        issues.push_back({issue["severity"_L1].toString(),
                          issue["details"_L1]["text"_L1].toString(),
                          issue["diagnostics"_L1].toString(), issue["code"_L1].toString()});
    }
    return issues;
}

OutcomeIssue readXmlIssue(QXmlStreamReader &xml)
{
    const auto takeValue = [&xml] {
        const QString value = xml.attributes().value("value"_L1).toString();
        xml.skipCurrentElement();
        return value;
    };

    OutcomeIssue issue;
    while (xml.readNextStartElement()) {
        if (xml.name() == "severity"_L1) {
            issue.severity = takeValue();
        } else if (xml.name() == "diagnostics"_L1) {
            issue.diagnostics = takeValue();
        } else if (xml.name() == "code"_L1) {
            issue.code = takeValue();
        } else if (xml.name() == "details"_L1) {
            while (xml.readNextStartElement()) {
                if (xml.name() == "text"_L1)
                    issue.details = takeValue();
                else
                    xml.skipCurrentElement();
            }
        } else {
            xml.skipCurrentElement();
        }
    }
    return issue;
}

std::vector<OutcomeIssue> issuesInXml(const QByteArray &body)
{
    QXmlStreamReader xml(body);
    std::vector<OutcomeIssue> issues;
    if (body.contains("<!DOCTYPE") || !xml.readNextStartElement()
        || xml.name() != "OperationOutcome"_L1)
        return issues;
    while (xml.readNextStartElement()) {
        if (xml.name() == "issue"_L1)
            issues.push_back(readXmlIssue(xml));
        else
            xml.skipCurrentElement();
    }
    return issues;
}

} // namespace

QString operationOutcomeReason(const QByteArray &body)
{
    constexpr qsizetype maxBodyBytes = 1 << 20;
    constexpr qsizetype maxReasonLength = 500;
    if (body.size() > maxBodyBytes || !body.contains("OperationOutcome"))
        return {};
    const std::vector<OutcomeIssue> issues = body.trimmed().startsWith('{') ? issuesInJson(body)
                                                                            : issuesInXml(body);
    const auto error = std::ranges::find_if(issues, [](const OutcomeIssue &issue) {
        return issue.severity == "error"_L1 || issue.severity == "fatal"_L1;
    });
    if (error == issues.end())
        return {};
    for (const QString &text : {error->details, error->diagnostics, error->code}) {
        if (const QString line = text.simplified(); !line.isEmpty())
            return line.left(maxReasonLength);
    }
    return {};
}

} // namespace millrace
