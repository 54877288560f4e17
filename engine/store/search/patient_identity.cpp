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
    return {parts.isEmpty() ? tree.text(name) : parts,
            tree.attribute(tree.below(role, {u"id"}), u"extension"), targets.size() > 1};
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
                first = {tree.text(tree.below(node, {u"display"})), id};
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
    return {parts.isEmpty() ? tree.text(tree.below(name, {u"text"})) : parts,
            tree.text(tree.below(patients.front(), {u"identifier", u"value"})),
            patients.size() > 1};
}

} // namespace

QString PatientIdentity::text() const
{
    return joinKnownParts({name, identifier, hasOthers ? u"…"_s : QString()}, u" · "_s);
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

    const QString id = first(u"PID[1]-3[1].1"_s);
    return {joinKnownParts({first(u"PID[1]-5[1].1.1"_s), first(u"PID[1]-5[1].2"_s)}, u", "_s),
            id.isEmpty() ? first(u"PID[1]-2.1"_s) : id,
            !first(u"PID[2]-3"_s).isEmpty() || !first(u"PID[2]-5"_s).isEmpty()};
}

} // namespace millrace
