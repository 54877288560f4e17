// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/text/x12_names.h"

#include <QHash>

namespace millrace::ui {

QString x12ElementName(QStringView id, int number)
{
    static const QHash<QStringView, QList<const char *>> names{
        {u"ISA",
         {"Authorization Information Qualifier", "Authorization Information",
          "Security Information Qualifier", "Security Information", "Sender ID Qualifier",
          "Interchange Sender ID", "Receiver ID Qualifier", "Interchange Receiver ID",
          "Interchange Date", "Interchange Time", "Repetition Separator",
          "Interchange Control Version Number", "Interchange Control Number",
          "Acknowledgment Requested", "Interchange Usage Indicator",
          "Component Element Separator"}},
        {u"GS",
         {"Functional Identifier Code", "Application Sender's Code", "Application Receiver's Code",
          "Date", "Time", "Group Control Number", "Responsible Agency Code", "Version"}},
        {u"ST",
         {"Transaction Set Identifier Code", "Transaction Set Control Number",
          "Implementation Convention Reference"}},
        {u"SE", {"Number of Included Segments", "Transaction Set Control Number"}},
        {u"GE", {"Number of Transaction Sets Included", "Group Control Number"}},
        {u"IEA", {"Number of Included Functional Groups", "Interchange Control Number"}}};
    const char *name = names.value(id).value(number - 1);
    return name ? QString::fromLatin1(name) : x12SegmentName(id);
}

QString x12SegmentName(QStringView id)
{
    static constexpr std::pair<const char *, const char *> names[] = {
        {"AAA", "Request Validation"},
        {"ACT", "Account Identification"},
        {"ADX", "Adjustment"},
        {"AK1", "Functional Group Response Header"},
        {"AK2", "Transaction Set Response Header"},
        {"AK3", "Data Segment Note"},
        {"AK4", "Data Element Note"},
        {"AK5", "Transaction Set Response Trailer"},
        {"AK9", "Functional Group Response Trailer"},
        {"AMT", "Monetary Amount"},
        {"BGN", "Beginning Segment"},
        {"BHT", "Beginning of Hierarchical Transaction"},
        {"BPR", "Financial Information"},
        {"CAS", "Claims Adjustment"},
        {"CL1", "Claim Codes"},
        {"CLM", "Claim Information"},
        {"CLP", "Claim Level Data"},
        {"CN1", "Contract Information"},
        {"COB", "Coordination of Benefits"},
        {"CR1", "Ambulance Certification"},
        {"CR2", "Chiropractic Certification"},
        {"CRC", "Conditions Indicator"},
        {"CTP", "Pricing Information"},
        {"CTX", "Context"},
        {"CUR", "Currency"},
        {"DMG", "Demographic Information"},
        {"DN1", "Orthodontic Information"},
        {"DTM", "Date/Time Reference"},
        {"DTP", "Date or Time or Period"},
        {"EB", "Eligibility or Benefit Information"},
        {"ENT", "Entity"},
        {"EQ", "Eligibility or Benefit Inquiry"},
        {"GE", "Functional Group Trailer"},
        {"GS", "Functional Group Header"},
        {"HCP", "Health Care Pricing"},
        {"HCR", "Health Care Services Review"},
        {"HD", "Health Coverage"},
        {"HI", "Health Care Information Codes"},
        {"HL", "Hierarchical Level"},
        {"HSD", "Health Care Services Delivery"},
        {"IEA", "Interchange Control Trailer"},
        {"III", "Information"},
        {"IK3", "Implementation Data Segment Note"},
        {"IK4", "Implementation Data Element Note"},
        {"IK5", "Implementation Transaction Set Response Trailer"},
        {"INS", "Insured Benefit"},
        {"ISA", "Interchange Control Header"},
        {"K3", "File Information"},
        {"LE", "Loop Trailer"},
        {"LIN", "Item Identification"},
        {"LQ", "Industry Code"},
        {"LS", "Loop Header"},
        {"LX", "Transaction Set Line Number"},
        {"MEA", "Measurements"},
        {"MIA", "Inpatient Adjudication"},
        {"MOA", "Outpatient Adjudication"},
        {"MSG", "Message Text"},
        {"N1", "Party Identification"},
        {"N2", "Additional Name Information"},
        {"N3", "Party Location"},
        {"N4", "Geographic Location"},
        {"NM1", "Individual or Organizational Name"},
        {"NTE", "Note/Special Instruction"},
        {"OI", "Other Health Insurance Information"},
        {"PAT", "Patient Information"},
        {"PER", "Administrative Communications Contact"},
        {"PLB", "Provider Level Adjustment"},
        {"PRV", "Provider Information"},
        {"PWK", "Paperwork"},
        {"QTY", "Quantity Information"},
        {"RDM", "Remittance Delivery Method"},
        {"REF", "Reference Information"},
        {"RMR", "Remittance Advice"},
        {"SBR", "Subscriber Information"},
        {"SE", "Transaction Set Trailer"},
        {"ST", "Transaction Set Header"},
        {"STC", "Status Information"},
        {"SV1", "Professional Service"},
        {"SV2", "Institutional Service"},
        {"SV3", "Dental Service"},
        {"SV5", "Durable Medical Equipment Service"},
        {"SVC", "Service Information"},
        {"SVD", "Service Line Adjudication"},
        {"TA1", "Interchange Acknowledgment"},
        {"TOO", "Tooth Identification"},
        {"TRN", "Trace"},
        {"TS2", "Transaction Supplemental Statistics"},
        {"TS3", "Transaction Statistics"},
        {"UM", "Health Care Services Review Information"},
    };

    for (const auto &[known, name] : names) {
        if (id == QLatin1String(known))
            return QLatin1String(name);
    }
    return {};
}

} // namespace millrace::ui
