// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/patient_identity.h"

#include "engine/base/literals.h"
#include "engine/store/search/searchable_content.h"

#include <QRegularExpression>

namespace millrace {

namespace {

QString joinKnownParts(QStringList parts, const QString &separator)
{
    parts.removeAll(QString());
    return parts.join(separator);
}

struct PatientIdentifier
{
    QString value;
    QStringList origins = {}; // Its type, and the names of its issuer.

    // Social security, driver's license and passport numbers.
    bool isConfidential() const
    {
        static const QRegularExpression origin(
            uR"(^(SS|SSN|SSA|USSSA|DL|PPN)$|/us-ssn$|/passport-)"
            uR"(|2\.16\.840\.1\.113883\.4\.(1|3\.\d+|330\.\d+)$)"_s,
            QRegularExpression::CaseInsensitiveOption);
        static const QRegularExpression form(uR"(^\d{3}-\d\d-\d{4}$)"_s);
        return !origins.filter(origin).isEmpty()
            || (value.contains(form) && !origins.contains(u"MR"_s));
    }
};

PatientIdentity withIdentifiers(PatientIdentity patient, std::vector<PatientIdentifier> all)
{
    std::erase_if(all, [](const PatientIdentifier &each) { return each.value.isEmpty(); });
    if (!all.empty())
        patient.identifier = all.front().value;
    const auto shown = std::ranges::find_if_not(all, &PatientIdentifier::isConfidential);
    if (shown != all.end())
        patient.shownIdentifier = shown->value;
    return patient;
}

// Reads XML and JSON alike. A node is an index of the outline, or -1 if it is missing.
class PatientTree
{
public:
    PatientTree(FieldSelector::Syntax syntax, const QByteArray &content)
        : m_nodes(outlineIn(syntax, content).nodes), m_isJson(syntax == FieldSelector::Syntax::Json)
    {}

    std::vector<int> allNamed(QStringView name) const
    {
        std::vector<int> found;
        for (int node = 1; node < std::ssize(m_nodes); ++node) {
            if (hasName(node, name))
                found.push_back(node);
        }
        return found;
    }

    std::vector<int> fhirPatients() const
    {
        if (!m_isJson)
            return allNamed(u"Patient");
        std::vector<int> found;
        for (const int type : allNamed(u"resourceType")) {
            if (text(type) == u"Patient")
                found.push_back(at(type).parent);
        }
        return found;
    }

    // Follows the first child of each name.
    int below(int node, std::initializer_list<QStringView> names) const
    {
        for (const QStringView name : names) {
            node = child(node, name);
            if (node >= 0 && at(node).isArray)
                node = child(node, {});
        }
        return node;
    }

    // Returns the children of that name, or the items of that array.
    std::vector<int> allBelow(int parent, QStringView name) const
    {
        const int first = below(parent, {name});
        if (first < 0)
            return {};

        std::vector<int> found;
        const int list = at(first).parent;
        for (int node = first; node < std::ssize(m_nodes) && at(node).parent >= list; ++node) {
            if (at(node).parent == list && at(node).name == at(first).name)
                found.push_back(node);
        }
        return found;
    }

    QString attribute(int node, QStringView name) const
    {
        if (node < 0)
            return {};
        for (const OutlineAttribute &each : at(node).attributes) {
            if (each.name == name)
                return each.value;
        }
        return {};
    }

    QString text(int node) const
    {
        if (node < 0)
            return {};
        if (m_isJson)
            return withoutJsonEscapes(at(node).value);
        const QString ofFhir = attribute(node, u"value");
        return ofFhir.isEmpty() ? at(node).value.simplified() : ofFhir;
    }

    QString familyAndGiven(int name) const
    {
        return joinKnownParts({text(below(name, {u"family"})), text(below(name, {u"given"}))},
                              u", "_s);
    }

private:
    const OutlineNode &at(int node) const { return m_nodes[size_t(node)]; }

    bool hasName(int node, QStringView name) const
    {
        const QStringView qualified(at(node).name);
        return qualified.sliced(qualified.indexOf(u':') + 1) == name;
    }

    int child(int parent, QStringView name) const
    {
        if (parent < 0)
            return -1;
        for (int node = parent + 1; node < std::ssize(m_nodes) && at(node).parent >= parent;
             ++node) {
            if (at(node).parent == parent && hasName(node, name))
                return node;
        }
        return -1;
    }

    const std::vector<OutlineNode> m_nodes;
    const bool m_isJson;
};

PatientIdentity patientInCda(const PatientTree &tree)
{
    const std::vector<int> targets = tree.allNamed(u"recordTarget");
    if (targets.empty())
        return {};

    const int role = tree.below(targets.front(), {u"patientRole"});
    const int name = tree.below(role, {u"patient", u"name"});
    const QString parts = tree.familyAndGiven(name);
    std::vector<PatientIdentifier> ids;
    for (const int id : tree.allBelow(role, u"id"))
        ids.push_back({tree.attribute(id, u"extension"), {tree.attribute(id, u"root")}});
    return withIdentifiers({parts.isEmpty() ? tree.text(name) : parts, {}, targets.size() > 1},
                           ids);
}

// A subject can also be a device or a group, so the reference has to say that it is a patient.
PatientIdentity patientInFhirReferences(const PatientTree &tree)
{
    static const QRegularExpression address(u"(?:^|/)(Patient/[^/]+)"_s);
    PatientIdentity first;
    for (const QStringView name : {QStringView(u"subject"), QStringView(u"patient")}) {
        for (const int node : tree.allNamed(name)) {
            const QString id =
                address.match(tree.text(tree.below(node, {u"reference"}))).captured(1);
            if (id.isEmpty())
                continue;
            if (first.identifier.isEmpty())
                first = {tree.text(tree.below(node, {u"display"})), id, false, id};
            first.hasOthers |= id != first.identifier;
        }
    }
    return first;
}

PatientIdentity patientInFhir(const PatientTree &tree)
{
    const std::vector<int> patients = tree.fhirPatients();
    if (patients.empty())
        return patientInFhirReferences(tree);

    const int name = tree.below(patients.front(), {u"name"});
    const QString parts = tree.familyAndGiven(name);
    std::vector<PatientIdentifier> ids;
    for (const int id : tree.allBelow(patients.front(), u"identifier")) {
        ids.push_back({tree.text(tree.below(id, {u"value"})),
                       {tree.text(tree.below(id, {u"system"})),
                        tree.text(tree.below(id, {u"type", u"coding", u"code"}))}});
    }
    return withIdentifiers(
        {parts.isEmpty() ? tree.text(tree.below(name, {u"text"})) : parts, {}, patients.size() > 1},
        ids);
}

} // namespace

QString PatientIdentity::text() const
{
    return joinKnownParts({name, shownIdentifier, hasOthers ? u"…"_s : QString()}, u" · "_s);
}

PatientIdentity patientIn(const QByteArray &content)
{
    using Syntax = FieldSelector::Syntax;
    if (hasFormatOfPath(content, Syntax::Json, {}))
        return content.contains("\"resourceType\"") ? patientInFhir({Syntax::Json, content})
                                                    : PatientIdentity();
    if (hasFormatOfPath(content, Syntax::Xml, {}) && !containsSegment(content, u"PID"_s)) {
        if (content.contains("recordTarget"))
            return patientInCda({Syntax::Xml, content});
        if (content.contains("http://hl7.org/fhir"))
            return patientInFhir({Syntax::Xml, content});
    }

    const Outline outline = outlineIn(FieldSelector::Syntax::Hl7, content);
    const auto first = [&](const QString &path) {
        return wholeValuesOf(*FieldSelector::parse(path), content, outline).value(0);
    };

    std::vector<PatientIdentifier> ids;
    for (const char *field : {"3[1]", "3[2]", "3[3]", "3[4]", "2"}) {
        const auto part = [&](const char *number) {
            return first(u"PID[1]-%1.%2"_s.arg(QLatin1String(field), QLatin1String(number)));
        };
        const QString value = part("1");
        if (value.isEmpty())
            continue;
        ids.push_back({value, {part("4.1"), part("4.2"), part("5")}});
        if (!ids.back().isConfidential())
            break;
    }

    return withIdentifiers(
        {joinKnownParts({first(u"PID[1]-5[1].1.1"_s), first(u"PID[1]-5[1].2"_s)}, u", "_s),
         {},
         !first(u"PID[2]-3"_s).isEmpty() || !first(u"PID[2]-5"_s).isEmpty()},
        ids);
}

} // namespace millrace
