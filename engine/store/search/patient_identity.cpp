// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/patient_identity.h"

#include "engine/base/literals.h"
#include "engine/datatype/dicom/dicom_charset.h"
#include "engine/datatype/dicom/dicom_elements.h"
#include "engine/datatype/dicom/dicom_values.h"
#include "engine/model/matching/base64_runs.h"
#include "engine/store/search/decoded_text.h"
#include "engine/store/search/searchable_content.h"
#include "engine/text/kept_bytes.h"

#include <QRegularExpression>

#include <set>

namespace millrace {

namespace {

using Patients = std::vector<Patient>;

QString joinKnownParts(QStringList parts, const QString &separator)
{
    parts.removeAll(QString());
    return parts.join(separator);
}

// `origins` are the names of the issuer.
void addPatientIdentifier(Patient &patient, const QString &value, QStringList origins = {},
                          const QString &type = {})
{
    static const QRegularExpression confidential(
        uR"(^(SS|SSN|SSA|USSSA|DL|PPN)$|/us-ssn$|/passport-)"
        uR"(|2\.16\.840\.1\.113883\.4\.(1|3\.\d+|330\.\d+)$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression socialSecurityNumber(uR"(^\d{3}-\d\d-\d{4}$)"_s);
    if (value.isEmpty() || value == u"\"\"")
        return;

    origins += type;
    const bool isConfidential = !origins.filter(confidential).isEmpty()
        || (value.contains(socialSecurityNumber) && !origins.contains(u"MR"_s));
    patient.identifiers.push_back({value, isConfidential});
}

void addPatientName(Patient &patient, const QString &family, const QStringList &given)
{
    if (patient.name.isEmpty()) {
        patient.name = joinKnownParts({family, given.value(0)}, u", "_s);
        patient.givenNames = joinKnownParts(given, u" "_s);
    }
    patient.nameParts << family << given;
}

QString birthDateDigits(const QString &text)
{
    static const QRegularExpression date(uR"(\A\d{4}(?:(?:-\d\d){1,2}|(?:\d\d){0,2}))"_s);
    return date.match(text).captured().remove(u'-');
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

    // CDA and FHIR give the parts of a name the same names.
    void addName(int name, Patient &patient) const
    {
        const QString whole = m_isJson || below(name, {u"text"}) >= 0 ? text(below(name, {u"text"}))
                                                                      : text(name);
        QStringList given;
        for (const int node : allBelow(name, u"given"))
            given += text(node);
        addPatientName(patient, text(below(name, {u"family"})), given);
        if (patient.name.isEmpty())
            patient.name = whole;

        patient.nameParts += whole;
        for (const QStringView part : {QStringView(u"family"), {u"suffix"}}) {
            for (const int node : allBelow(name, part))
                patient.nameParts += text(node);
        }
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

Patients patientsInCda(const PatientTree &tree)
{
    Patients patients;
    for (const int target : tree.allNamed(u"recordTarget")) {
        Patient &patient = patients.emplace_back();
        const int role = tree.below(target, {u"patientRole"});
        const int person = tree.below(role, {u"patient"});
        for (const int name : tree.allBelow(person, u"name"))
            tree.addName(name, patient);
        for (const int id : tree.allBelow(role, u"id"))
            addPatientIdentifier(patient, tree.attribute(id, u"extension"),
                                 {tree.attribute(id, u"root")});
        patient.birthDate = birthDateDigits(tree.text(tree.below(person, {u"birthTime"})));
    }
    return patients;
}

void addFhirIdentifiers(const PatientTree &tree, int parent, Patient &patient)
{
    for (const int id : tree.allBelow(parent, u"identifier")) {
        addPatientIdentifier(patient, tree.text(tree.below(id, {u"value"})),
                             {tree.text(tree.below(id, {u"system"}))},
                             tree.text(tree.below(id, {u"type", u"coding", u"code"})));
    }
}

// A subject or an actor can also be a device, a group or a doctor, so the reference has to say that
// it is a patient.
// `known` has the addresses of the patients that have been read already.
void addFhirReferences(const PatientTree &tree, std::set<QString> known, Patients &patients)
{
    static const QRegularExpression pattern(u"(?:^|/)(Patient/[^/]+)"_s);
    for (const QStringView name :
         {QStringView(u"subject"), {u"patient"}, {u"beneficiary"}, {u"actor"}}) {
        const bool isAlwaysPatient = name == u"patient" || name == u"beneficiary";
        for (const int node : tree.allNamed(name)) {
            const QString reference = tree.text(tree.below(node, {u"reference"}));
            const QString address = pattern.match(reference).captured(1);
            const bool isLogical = reference.isEmpty()
                && (isAlwaysPatient || tree.text(tree.below(node, {u"type"})) == u"Patient");
            if (address.isEmpty() && !isLogical)
                continue;

            Patient patient;
            addPatientIdentifier(patient, address);
            addFhirIdentifiers(tree, node, patient);
            if (patient.identifiers.empty() || !known.insert(patient.identifiers[0].value).second)
                continue;
            addPatientName(patient, tree.text(tree.below(node, {u"display"})), {});
            patients.push_back(patient);
        }
    }
}

Patients patientsInFhir(const PatientTree &tree)
{
    Patients patients;
    std::set<QString> known;
    bool mayHaveOthers = true;
    for (const int resource : tree.fhirPatients()) {
        Patient &patient = patients.emplace_back();
        for (const int name : tree.allBelow(resource, u"name"))
            tree.addName(name, patient);
        addFhirIdentifiers(tree, resource, patient);
        patient.birthDate = birthDateDigits(tree.text(tree.below(resource, {u"birthDate"})));

        const QString id = tree.text(tree.below(resource, {u"id"}));
        patient.resourceId = id;
        known.insert(u"Patient/"_s + id);
        for (const PatientIdentifier &identifier : patient.identifiers)
            known.insert(identifier.value);
        mayHaveOthers &= !id.isEmpty(); // Without an ID, any reference may mean this patient.
    }
    if (mayHaveOthers)
        addFhirReferences(tree, known, patients);
    return patients;
}

// The values of one segment of HL7 v2 or X12.
class PatientSegment
{
public:
    PatientSegment(const QByteArray &content, std::span<const FieldRange> fields)
        : m_content(content), m_fields(fields)
    {}

    bool is(QStringView name) const { return m_fields.front().path.segment == name; }

    int repetitions(int field) const
    {
        constexpr int maxRepetitions = 100; // Reading all of them takes quadratic time.
        int count = 0;
        for (const FieldRange &range : m_fields) {
            if (range.path.field == field)
                count = std::max(count, range.path.repetition);
        }
        return std::min(count, maxRepetitions);
    }

    QString value(int field, int repetition = 1, int component = 1, int subcomponent = 1) const
    {
        const auto found = std::ranges::find_if(m_fields, [&](const FieldRange &range) {
            const FieldPath &path = range.path;
            return path.field == field && path.repetition == repetition
                && path.component == component && path.subcomponent == subcomponent;
        });
        if (found == m_fields.end())
            return {};
        if (const bool isXml = found->outerStart != found->start; isXml)
            return hl7ValueAt(m_content, *found).trimmed();
        const QByteArray written = m_content.sliced(found->start, found->end - found->start);
        return QString::fromUtf8(withoutHl7Escapes(written)).trimmed();
    }

private:
    const QByteArray &m_content;
    std::span<const FieldRange> m_fields;
};

std::vector<PatientSegment> patientSegmentsOf(const QByteArray &content, const Outline &outline)
{
    std::vector<PatientSegment> segments;
    for (auto first = outline.fields.begin(); first != outline.fields.end();) {
        const auto end = std::find_if(first, outline.fields.end(), [first](const FieldRange &each) {
            return each.path.occurrence != first->path.occurrence
                || each.path.segment != first->path.segment;
        });
        segments.emplace_back(content, std::span(first, end));
        first = end;
    }
    return segments;
}

Patient patientInHl7Fields(const PatientSegment &segment, std::initializer_list<int> identifiers,
                           std::initializer_list<int> names)
{
    Patient patient;
    for (const int field : identifiers) {
        for (int at = 1, count = segment.repetitions(field); at <= count; ++at) {
            addPatientIdentifier(patient, segment.value(field, at),
                                 {segment.value(field, at, 4), segment.value(field, at, 4, 2)},
                                 segment.value(field, at, 5));
        }
    }
    for (const int field : names) {
        for (int at = 1, count = segment.repetitions(field); at <= count; ++at) {
            addPatientName(patient, segment.value(field, at),
                           {segment.value(field, at, 2), segment.value(field, at, 3)});
            // The parts of a family name such as "van den Berg", and a suffix.
            patient.nameParts << segment.value(field, at, 1, 2) << segment.value(field, at, 1, 3)
                              << segment.value(field, at, 4);
        }
    }
    return patient;
}

void connectMergedRecords(Patient &former, Patient &current)
{
    // MRG has only what differs from PID.
    if (former.name.isEmpty()) {
        former.name = current.name;
        former.givenNames = current.givenNames;
        former.nameParts = current.nameParts;
    }
    former.birthDate = current.birthDate;

    const auto link = [](Patient &one, const Patient &other) {
        for (const PatientIdentifier &identifier : other.identifiers) {
            const bool isOwn = std::ranges::count(one.identifiers, identifier.value,
                                                  &PatientIdentifier::value)
                > 0;
            if (!isOwn && !identifier.isConfidential)
                one.mergedIdentifiers += identifier.value;
        }
    };
    link(former, current);
    link(current, former);
}

Patients patientsInHl7(const std::vector<PatientSegment> &segments)
{
    Patients patients;
    std::optional<size_t> current;
    bool movesToOtherPerson = false;
    for (const PatientSegment &segment : segments) {
        if (segment.is(u"MSH")) {
            const QString event = segment.value(9, 1, 2);
            movesToOtherPerson = event == u"A43" || event == u"A44" || event == u"A45";
        } else if (segment.is(u"PID")) {
            current = patients.size();
            patients.push_back(patientInHl7Fields(segment, {3, 2, 4}, {5, 9}));
            addPatientIdentifier(patients.back(), segment.value(19), {}, u"SS"_s);
            patients.back().birthDate = birthDateDigits(segment.value(7));
        } else if (segment.is(u"MRG")) {
            Patient former = patientInHl7Fields(segment, {1, 4, 2}, {7});
            if (former.identifiers.empty() && former.name.isEmpty())
                continue;

            if (!movesToOtherPerson && current)
                connectMergedRecords(former, patients[*current]);
            former.isFormer = true;
            patients.push_back(former);
        }
    }
    return patients;
}

// In X12, the insured person is the patient only if no dependent is named instead.
class X12Patients
{
public:
    void add(const PatientSegment &segment)
    {
        const bool isMember = segment.is(u"INS") && !m_hasLevels;
        if (segment.is(u"HL")) {
            m_hasLevels = true;
            if (const bool isDependent = segment.value(3) == u"23"; !isDependent)
                startSubscriber();
        } else if (segment.is(u"ST") || segment.is(u"CLP") || isMember) {
            m_hasLevels &= !segment.is(u"ST");
            startSubscriber();
        } else if (segment.is(u"NM1")) {
            addName(segment);
        } else if (segment.is(u"CLM")) {
            m_insuredHasClaim |= !m_hasDependent;
            m_named = nullptr; // A later DMG is that of another insurance's subscriber.
        } else if (segment.is(u"DMG") && m_named) {
            m_named->birthDate = birthDateDigits(segment.value(2));
        } else if (segment.is(u"REF")) {
            addReference(segment.value(1), segment.value(2));
        }
    }

    Patients finish()
    {
        startSubscriber();
        return m_patients;
    }

private:
    void startSubscriber()
    {
        if (m_insured && (m_insuredHasClaim || !m_hasDependent))
            m_patients.push_back(*m_insured);
        m_insured.reset();
        m_named = nullptr;
        m_insuredHasClaim = m_hasDependent = false;
    }

    void addName(const PatientSegment &segment)
    {
        // A further insured person is the subscriber of another insurance.
        const QString role = segment.value(1);
        m_named = nullptr;
        if (role == u"QC" || role == u"03") {
            m_named = &m_patients.emplace_back();
            m_hasDependent = true;
        } else if (role == u"IL" && !m_insured) {
            m_named = &m_insured.emplace();
        } else {
            return;
        }

        addPatientName(*m_named, segment.value(3), {segment.value(4), segment.value(5)});
        m_named->nameParts << segment.value(7);
        const QString qualifier = segment.value(8);
        addPatientIdentifier(*m_named, segment.value(9), {},
                             qualifier == u"34" ? u"SS"_s : QString());
    }

    void addReference(const QString &qualifier, const QString &value)
    {
        // The number of the medical record is in the claim, after the names of others.
        if (qualifier == u"EA" && (m_hasDependent || m_insured))
            addPatientIdentifier(m_hasDependent ? m_patients.back() : *m_insured, value);
        else if (m_named && (qualifier == u"SY" || qualifier == u"1W"))
            addPatientIdentifier(*m_named, value, {}, qualifier == u"SY" ? u"SS"_s : QString());
    }

    Patients m_patients;
    std::optional<Patient> m_insured;
    Patient *m_named = nullptr; // Whom the last NM1 names, if that can be a patient.
    bool m_hasLevels = false;
    bool m_hasDependent = false;
    bool m_insuredHasClaim = false;
};

Patient patientInDicom(const std::vector<DicomElement> &elements)
{
    enum : quint32 {
        Name = 0x00100010,
        Id = 0x00100020,
        Issuer = 0x00100021,
        BirthDate = 0x00100030,
        OtherIds = 0x00101000,
        OtherNames = 0x00101001,
        OtherIdSequence = 0x00101002
    };
    const DicomElement *declared = findDicomElement(elements, DicomTag::characterSet);
    DicomCharset charset = declared ? DicomCharset(declared->value) : DicomCharset();
    const auto values = [&charset](const std::vector<DicomElement> &in, quint32 tag) {
        const DicomElement *element = findDicomElement(in, tag);
        if (!element || !traitsOf(element->vr).isText())
            return QStringList(QString());
        const QByteArray text = withKeptBytesShown(
            dicomValueText(element->value, element->vr, charset));
        return QString::fromUtf8(withoutBase64(text)).trimmed().split(u'\\');
    };

    Patient patient;
    for (const QString &name : values(elements, Name) + values(elements, OtherNames)) {
        const QStringList parts = name.section(u'=', 0, 0).split(u'^');
        addPatientName(patient, parts.value(0), parts.mid(1, 2));
        patient.nameParts += name;
    }

    const auto addId = [&](const std::vector<DicomElement> &in) {
        addPatientIdentifier(patient, values(in, Id).first(), values(in, Issuer));
    };
    addId(elements);
    for (const QString &id : values(elements, OtherIds))
        addPatientIdentifier(patient, id);
    if (const DicomElement *sequence = findDicomElement(elements, OtherIdSequence)) {
        for (const DicomItem &item : sequence->items)
            addId(item.elements);
    }
    patient.birthDate = birthDateDigits(values(elements, BirthDate).first());
    return patient;
}

enum class PatientFormats { Clinical, All };

Patients patientsInText(const QByteArray &whole, PatientFormats formats)
{
    using Syntax = FieldSelector::Syntax;
    const QByteArray content = withoutBase64(withoutX12Wrapping(whole));
    if (hasFormatOfPath(content, Syntax::Json, {}))
        return content.contains("\"resourceType\"") ? patientsInFhir({Syntax::Json, content})
                                                    : Patients();
    if (hasFormatOfPath(content, Syntax::Xml, {}) && !containsSegment(content, u"PID"_s)) {
        if (content.contains("recordTarget"))
            return patientsInCda({Syntax::Xml, content});
        if (content.contains("http://hl7.org/fhir"))
            return patientsInFhir({Syntax::Xml, content});
    }

    const Outline outline = outlineIn(Syntax::Hl7, content);
    const std::vector<PatientSegment> segments = patientSegmentsOf(content, outline);
    // X12 has a segment PID too, which describes a product.
    const bool isX12 = !segments.empty() && (segments[0].is(u"ISA") || segments[0].is(u"ST"));
    if (!isX12)
        return patientsInHl7(segments);
    if (formats == PatientFormats::Clinical)
        return {};

    X12Patients patients;
    for (const PatientSegment &segment : segments)
        patients.add(segment);
    return patients.finish();
}

} // namespace

std::vector<Patient> patientsIn(const QByteArray &content, const QString &dataType)
{
    const std::optional<DicomFile> image = dicomFileIn(content, dataType);
    Patients patients = image ? Patients{patientInDicom(image->data)}
                              : patientsInText(content, PatientFormats::All);
    std::erase_if(patients, [](const Patient &each) {
        return each.name.isEmpty() && each.identifiers.empty();
    });
    return patients;
}

QString patientCellText(const QByteArray &content, const QString &dataType,
                        const QStringList &searched)
{
    Patients patients = patientsIn(content, dataType);
    std::erase_if(patients, [](const Patient &each) { return each.isFormer; });
    if (patients.empty())
        return {};

    const auto match = std::ranges::find_if(patients, [&searched](const Patient &patient) {
        return std::ranges::any_of(searched, [&patient](const QString &term) {
            return PatientSearch(term).matches(patient);
        });
    });
    const Patient &shown = match == patients.end() ? patients.front() : *match;
    return joinKnownParts(
        {shown.name, shown.shownIdentifier(), patients.size() > 1 ? u"…"_s : QString()}, u" · "_s);
}

QString firstPatientIdentifier(const QByteArray &content)
{
    const Patients patients = patientsInText(content, PatientFormats::Clinical);
    // Senders fill in a placeholder, such as 999999999, for an unknown social security number.
    return patients.empty() ? QString() : patients.front().shownIdentifier();
}

} // namespace millrace
