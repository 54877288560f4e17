// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/hl7v2/er7.h"
#include "engine/text/xml/lazy_xml.h"

namespace millrace {

class PieceReader;

/// Advances `fields`, which has just returned the `encodingCharacters` of a header, to field 3.
/// XML without MSH.1 and MSH.2 is written with one separator too many, as in "MSH|||A", where A is
/// MSH-3. As in OIE, it is read back that way.
void skipExtraHeaderSeparator(QByteArrayView encodingCharacters, PieceReader &fields);

/// Presents an ER7 message as the XML of OIE's non-strict parser. Immutable and thread-safe.
class Er7View final : public XmlView
{
public:
    /// The values of XmlPart::kind. The source of a Segment includes its name.
    enum Kind : quint8 { Message, Segment, Field, Component, Text };

    Er7View(const QByteArray &message, const Er7ReadOptions &options);

    /// Fails with Invalid if the message is too short or a segment consists only of separators.
    Result<void> check() const;
    /// Returns whether the view equals what an XML parser makes of er7ToXml(). That is not so for
    /// malformed UTF-8, or for segment names that are not ordinary XML names. Also returns false if
    /// an element has a vast number of children.
    bool isRegular() const;
    /// Returns the delimiters at which parts are split. Those that are not handled are empty.
    const Er7Delimiters &delimiters() const { return m_delimiters; }

    QByteArrayView rootName() const override { return "HL7Message"; }
    XmlPart root() const override { return {m_text, Message}; }
    void read(QByteArrayView name, XmlPart content, Visitor &visitor) const override;

private:
    QByteArrayView nameOf(QByteArrayView segment) const;
    void readSegment(QByteArrayView name, QByteArrayView segment, Visitor &visitor) const;

    const QByteArray m_message;
    const QByteArray m_segmentDelimiter;
    const QByteArrayView m_text; // The message without surrounding white space.
    Er7Delimiters m_delimiters;
    QByteArray m_encodingCharacters; // Complete even if some delimiters are not handled.
};

} // namespace millrace
