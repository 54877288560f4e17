// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/x12_names.h"

#include <QStringList>

namespace millrace::ui {

namespace {

// The ID and description of a segment, followed by those of its first elements.
constexpr std::pair<const char *, const char *> x12Segments[] = {
    {"ISA",
     "Interchange header|Authorization qualifier|Authorization|Security qualifier|Security|Sender "
     "qualifier|Sender ID|Receiver qualifier|Receiver ID|Date|Time|Repetition "
     "separator|Version|Control number|Acknowledgment requested|Usage|Component separator"},
    {"GS", "Group header|Functional ID|Sender|Receiver|Date|Time|Control number|Agency|Version"},
    {"ST", "Transaction header|Transaction type|Control number|Implementation guide"},
    {"SE", "Transaction trailer|Segment count|Control number"},
    {"GE", "Group trailer|Transaction count|Control number"},
    {"IEA", "Interchange trailer|Group count|Control number"},
    {"BHT", "Beginning of transaction|Structure|Purpose|Reference|Date|Time|Type"},
    {"HL", "Hierarchical level|ID|Parent ID|Level|Has children"},
    {"NM1",
     "Name|Entity|Entity type|Last or organization name|First name|Middle name|Prefix|Suffix|ID "
     "qualifier|ID"},
    {"N1", "Party|Entity|Name|ID qualifier|ID"},
    {"N3", "Address|Line 1|Line 2"},
    {"N4", "Location|City|State|Postal code|Country"},
    {"PER", "Contact|Function|Name|Number qualifier|Number"},
    {"PRV", "Provider|Role|Qualifier|Taxonomy code"},
    {"REF", "Reference|Qualifier|Reference|Description"},
    {"DMG", "Demographics|Date format|Birth date|Gender"},
    {"DTP", "Date or period|Qualifier|Format|Date"},
    {"DTM", "Date|Qualifier|Date|Time"},
    {"TRN", "Trace|Type|Reference|Originator"},
    {"SBR",
     "Subscriber|Payer responsibility|Relationship|Group number|Group name|Insurance type||||Claim "
     "filing indicator"},
    {"PAT", "Patient|Relationship"},
    {"INS", "Insured|Is subscriber|Relationship|Maintenance type|Reason"},
    {"CLM",
     "Claim|Patient account|Total charge|||Place of service|Signature on file|Assignment|Benefits "
     "assigned|Release of information"},
    {"HI", "Health care codes"},
    {"LX", "Line number|Number"},
    {"SV1",
     "Professional service|Procedure|Charge|Unit|Quantity|Place of service||Diagnosis pointers"},
    {"SV2", "Institutional service|Revenue code|Procedure|Charge|Unit|Quantity"},
    {"NTE", "Note|Type|Text"},
    {"AMT", "Amount|Qualifier|Amount"},
    {"QTY", "Quantity|Qualifier|Quantity"},
    {"BPR", "Payment|Handling|Amount|Credit or debit|Method"},
    {"CLP",
     "Claim payment|Patient account|Status|Charge|Payment|Patient responsibility|Claim filing "
     "indicator|Payer's claim number"},
    {"SVC", "Service payment|Procedure|Charge|Payment|Revenue code|Quantity"},
    {"CAS", "Adjustment|Group|Reason|Amount|Quantity"},
    {"STC", "Status|Status|Date|Action|Amount"},
    {"EQ", "Benefit inquiry|Service type|Procedure"},
    {"EB",
     "Benefit|Information|Coverage level|Service type|Insurance "
     "type|Plan|Period|Amount|Percentage|Quantity qualifier|Quantity|Authorization required|In "
     "network"},
    {"AAA", "Request validation|Is valid|Agency|Reason|Follow-up"},
    {"MSG", "Message|Text"},
};

} // namespace

QString x12Name(const QString &element)
{
    const QStringList parts = element.split(u'.');
    for (const auto &[segment, names] : x12Segments) {
        if (parts.size() <= 2 && parts.front() == QLatin1String(segment))
            return QString::fromLatin1(names).split(u'|').value(parts.value(1).toInt());
    }
    return {};
}

} // namespace millrace::ui
