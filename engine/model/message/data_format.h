// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace {

/// The syntax of a text.
enum class TextKind {
    Plain,
    Hl7, ///< HL7 v2 in ER7 encoding.
    Xml,
    Json,
    Records, ///< Text that only its data type can outline, such as EDI/X12, NCPDP or CSV.
};

/// How the outline of records is laid out, which decides how their fields are named.
enum class RecordLayout {
    None, ///< The syntax is not TextKind::Records.
    Rows, ///< Rows of columns, with the XML and the settings of Delimited text.
    Segments, ///< Segments of numbered elements, with the XML of EDI/X12 and paths such as NM1-3.
    Fields, ///< Records of fields, named as in their XML, with paths such as //Patient/LastName.
};

/// The form in which scripts see a message as `msg`.
enum class SerializationKind { Xml, Json, Raw };

/// What viewers, searches, checks and mapping tables need to know of a data type. The default
/// describes text without a structure.
struct DataFormat
{
    TextKind syntax = TextKind::Plain;
    SerializationKind serialization = SerializationKind::Raw;
    RecordLayout records = RecordLayout::None;
};

} // namespace millrace
