// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Endpoints, credentials and signatures of Amazon Web Services. Thread-safe.

#include "engine/base/ids.h"
#include "engine/net/files/file_server.h"

namespace millrace {

/// An access key.
struct AwsCredentials
{
    QByteArray keyId = {};
    QByteArray secret = {};
    QByteArray sessionToken = {};
    Timestamp expiration = 0; ///< 0 if it is unknown.
};

/// Returns the URL of `service`, such as "s3", without a trailing slash. The environment variables
/// AWS_ENDPOINT_URL_<SERVICE> and AWS_ENDPOINT_URL override it.
QByteArray awsEndpoint(const QByteArray &service, const QByteArray &region);

/// Signs `request` with Signature Version 4. Its URL must have a path, and be canonical: fully
/// percent-encoded, with sorted parameters.
void signAwsRequest(HttpRequest &request, const AwsCredentials &credentials,
                    const QByteArray &service, const QByteArray &region, Timestamp now);

/// Returns the credentials that `options` ask for. Default ones come from the environment, a web
/// identity token, the profile files, the container or the EC2 instance, in that order. Fails with
/// Io, Timeout or Stopped.
Result<AwsCredentials> findAwsCredentials(const FileServer &server, const S3Options &options,
                                          const Cancellation &cancellation);

} // namespace millrace
