// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The contract of OIE's default web service, `String acceptMessage(String arg0)`. Generated
/// clients depend on all of its names. The functions can be called from any thread.

#include "engine/connectors/web_service/soap_envelope.h"
#include "engine/model/message/response.h"

namespace millrace::default_service {

/// Returns the WSDL for the service at `address`. It imports schema() from `address?xsd=1`.
QByteArray wsdl(SoapVersion version, const QByteArray &address);
/// Returns the XML Schema of the request and the response.
QByteArray schema();
/// Returns the message in `request`. Fails if the body has content that this would not include,
/// or if the elements of the envelope exceed `limits`.
Result<QByteArray, SoapFault> readRequest(SoapVersion version, const MimePart &request,
                                          const BudgetLimits &limits);
/// Returns the envelope that carries `response` to the client.
QByteArray reply(SoapVersion version, const std::optional<Response> &response);

} // namespace millrace::default_service
