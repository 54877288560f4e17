// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes DICOM association requests, which a listener parses before it knows the peer.
#include "engine/connectors/dicom/associate_pdu.h"
#include "tests/fuzz/fuzz_main.h"

void millrace::fuzz::run(const QByteArray &input)
{
    (void)AssociatePdu::parse(input);
}
