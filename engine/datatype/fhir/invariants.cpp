// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/fhir/invariants.h"

#include "engine/base/literals.h"
#include "engine/datatype/fhir/json_members.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QSet>

namespace millrace::fhir {

namespace {

// If a value of `type` has `given`, it needs or must not have `other`.
struct PairRule
{
    enum class Relation { Needs, Excludes };

    const char *type;
    const char *given;
    Relation relation;
    const char *other;
};

using enum PairRule::Relation;

constexpr PairRule pairRules[] = {{"Attachment", "data", Needs, "contentType"},
                                  {"ContactPoint", "value", Needs, "system"},
                                  {"Quantity", "code", Needs, "system"},
                                  {"Age", "value", Needs, "code"},
                                  {"Count", "value", Needs, "code"},
                                  {"Distance", "value", Needs, "code"},
                                  {"Duration", "code", Needs, "value"},
                                  {"Ratio", "numerator", Needs, "denominator"},
                                  {"Ratio", "denominator", Needs, "numerator"},
                                  {"Timing.repeat", "duration", Needs, "durationUnit"},
                                  {"Timing.repeat", "period", Needs, "periodUnit"},
                                  {"Timing.repeat", "periodMax", Needs, "period"},
                                  {"Timing.repeat", "durationMax", Needs, "duration"},
                                  {"Timing.repeat", "countMax", Needs, "count"},
                                  {"Timing.repeat", "offset", Needs, "when"},
                                  {"Timing.repeat", "timeOfDay", Excludes, "when"},
                                  {"DataRequirement.codeFilter", "path", Excludes, "searchParam"},
                                  {"DataRequirement.dateFilter", "path", Excludes, "searchParam"}};

const QStringList kindsOfQuantity{u"Quantity"_s, u"Age"_s, u"Count"_s, u"Distance"_s,
                                  u"Duration"_s};

// A primitive that has only extensions exists too.
bool hasElement(const JsonNode &object, const QString &name)
{
    return memberOf(object, name) || memberOf(object, u'_' + name);
}

std::optional<double> numberMember(const JsonNode *object, const QString &name)
{
    const JsonNode *member = object ? memberOf(*object, name) : nullptr;
    bool isNumber = false;
    const double number = member ? member->scalar.toDouble(&isNumber) : 0;
    return isNumber ? std::optional(number) : std::nullopt;
}

bool isAbsoluteUri(const QString &uri)
{
    static const QRegularExpression scheme(uR"(\A[A-Za-z][A-Za-z0-9+.-]*:.)"_s);
    return uri.contains(scheme);
}

// Values of different precision are compared by what both have.
bool isEarlier(const QString &one, const QString &other)
{
    if (one.contains(u'T') && other.contains(u'T')) {
        return QDateTime::fromString(one, Qt::ISODateWithMs)
            < QDateTime::fromString(other, Qt::ISODateWithMs);
    }
    const qsizetype shared = std::min(one.size(), other.size());
    return one.first(shared) < other.first(shared);
}

class InvariantChecker
{
public:
    InvariantChecker(const JsonNode &object, const QString &type) : m_object(object), m_type(type)
    {}

    std::vector<Problem> check()
    {
        checkPairs();
        if (m_type == u"Coding" || m_type == u"Identifier" || kindsOfQuantity.contains(m_type))
            checkSystem();
        if (m_type == u"Period")
            checkPeriod();
        else if (m_type == u"Range")
            checkRange();
        else if (m_type == u"Extension" && hasValue() == has(u"extension"_s))
            report({}, u"needs either a value or extensions"_s);
        else if (m_type == u"Timing.repeat")
            checkRepeat();
        else if (m_type == u"Expression" && !has(u"expression"_s) && !has(u"reference"_s))
            report({}, u"needs an expression or a reference"_s);
        else if (m_type == u"Observation" && hasValue() && has(u"dataAbsentReason"_s))
            report(u".dataAbsentReason"_s, u"cannot be used together with a value"_s);
        else if (m_type == u"Bundle")
            checkBundle();
        return std::move(m_problems);
    }

private:
    bool has(const QString &name) const { return hasElement(m_object, name); }
    void report(const QString &path, const QString &text) { m_problems.push_back({path, text}); }

    bool hasValue() const
    {
        return std::ranges::any_of(m_object.children, [](const JsonNode &member) {
            return member.name.startsWith("\"value") || member.name.startsWith("\"_value");
        });
    }

    void checkPairs()
    {
        for (const PairRule &rule : pairRules) {
            const QLatin1String type(rule.type);
            const bool applies = m_type == type
                || (type == u"Quantity" && kindsOfQuantity.contains(m_type));
            if (!applies || !has(QLatin1String(rule.given))
                || has(QLatin1String(rule.other)) == (rule.relation == Needs))
                continue;
            const QString text = rule.relation == Needs ? u"is required with %1"_s
                                                        : u"cannot be used together with %1"_s;
            report(u"."_s + QLatin1String(rule.other), text.arg(QLatin1String(rule.given)));
        }
    }

    void checkSystem()
    {
        const QString system = stringMember(m_object, u"system"_s);
        if (system.isEmpty())
            return;
        const bool needsUcum = m_type != u"Quantity" && kindsOfQuantity.contains(m_type);
        if (!isAbsoluteUri(system))
            report(u".system"_s, u"must be an absolute URI, such as http://loinc.org"_s);
        else if (needsUcum && system != u"http://unitsofmeasure.org")
            report(u".system"_s, u"must be http://unitsofmeasure.org"_s);
    }

    void checkPeriod()
    {
        const QString start = stringMember(m_object, u"start"_s);
        const QString end = stringMember(m_object, u"end"_s);
        if (!start.isEmpty() && !end.isEmpty() && isEarlier(end, start))
            report(u".end"_s, u"is before the start"_s);
    }

    void checkRange()
    {
        const JsonNode *low = memberOf(m_object, u"low"_s);
        const JsonNode *high = memberOf(m_object, u"high"_s);
        for (const auto &[name, bound] : {std::pair(u".low"_s, low), std::pair(u".high"_s, high)}) {
            if (bound && hasElement(*bound, u"comparator"_s))
                report(name, u"cannot have a comparator"_s);
        }

        const std::optional<double> least = numberMember(low, u"value"_s);
        const std::optional<double> most = numberMember(high, u"value"_s);
        const auto agreesIn = [&](const QString &name) {
            return stringMember(*low, name) == stringMember(*high, name);
        };
        if (least && most && *most < *least && agreesIn(u"code"_s) && agreesIn(u"unit"_s))
            report(u".high"_s, u"is less than low"_s);
    }

    void checkRepeat()
    {
        for (const QString &name : {u"duration"_s, u"period"_s}) {
            if (numberMember(&m_object, name).value_or(0) < 0)
                report(u'.' + name, u"cannot be negative"_s);
        }
    }

    void checkBundle()
    {
        const QString type = stringMember(m_object, u"type"_s);
        if (has(u"total"_s) && type != u"searchset" && type != u"history")
            report(u".total"_s, u"is only for a searchset or history"_s);

        const JsonNode *entries = memberOf(m_object, u"entry"_s);
        QSet<QString> identities;
        for (size_t at = 0; entries && at < entries->children.size(); ++at)
            checkEntry(entries->children[at], type, u".entry[%1]"_s.arg(at), identities);

        if (type == u"document")
            checkDocument();
        if (type != u"document" && type != u"message")
            return;
        const QString leading = type == u"document" ? u"Composition"_s : u"MessageHeader"_s;
        const JsonNode *first = entries && !entries->children.empty()
            ? memberOf(entries->children.front(), u"resource"_s)
            : nullptr;
        if (!first || stringMember(*first, u"resourceType"_s) != leading)
            report(u".entry"_s, u"must begin with a %1 in a %2"_s.arg(leading, type));
    }

    void checkDocument()
    {
        const JsonNode *id = memberOf(m_object, u"identifier"_s);
        if (!id || !hasElement(*id, u"system"_s) || !hasElement(*id, u"value"_s))
            report(u".identifier"_s, u"needs a system and a value in a document"_s);
        if (!has(u"timestamp"_s))
            report(u".timestamp"_s, u"is required in a document"_s);
    }

    void checkEntry(const JsonNode &entry, const QString &type, const QString &path,
                    QSet<QString> &identities)
    {
        const bool hasRequests = type == u"batch" || type == u"transaction" || type == u"history";
        const bool hasResponses = type.endsWith(u"-response") || type == u"history";
        const auto expect = [&](const QString &name, bool isExpected) {
            if (!type.isEmpty() && hasElement(entry, name) != isExpected) {
                report(path + u'.' + name,
                       (isExpected ? u"is required in a %1"_s : u"is not allowed in a %1"_s)
                           .arg(type));
            }
        };
        expect(u"request"_s, hasRequests);
        expect(u"response"_s, hasResponses);
        if (type != u"searchset")
            expect(u"search"_s, false);
        if (!hasRequests && !hasResponses)
            expect(u"resource"_s, true);
        // The results of a search may have none, such as an OperationOutcome.
        if (!hasRequests && !hasResponses && type != u"searchset")
            expect(u"fullUrl"_s, true);

        const QString url = stringMember(entry, u"fullUrl"_s);
        if (url.isEmpty())
            return;
        const JsonNode *resource = memberOf(entry, u"resource"_s);
        const JsonNode *meta = resource ? memberOf(*resource, u"meta"_s) : nullptr;
        const QString identity = url + u' '
            + (meta ? stringMember(*meta, u"versionId"_s) : QString());
        if (!isAbsoluteUri(url) || url.contains(u"/_history/"))
            report(path + u".fullUrl"_s, u"must be an absolute URI without a version"_s);
        else if (identities.contains(identity) && type != u"history")
            report(path + u".fullUrl"_s, u"is also that of an earlier entry"_s);
        identities.insert(identity);
    }

    const JsonNode &m_object;
    const QString m_type;
    std::vector<Problem> m_problems;
};

} // namespace

std::vector<Problem> brokenInvariants(const JsonNode &object, const QString &typeName)
{
    return InvariantChecker(object, typeName).check();
}

} // namespace millrace::fhir
