// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/settings/setting_schema.h"
#include "engine/net/tls.h"

#include <vector>

namespace millrace {

/// Where a connector's certificates come from: an alias in the workspace, or else a file.
struct CertificateSource
{
    QByteArray key; ///< The setting that names it.
    QString alias = {};
    QString path = {};
    KeyStoreAccess access = {};

    bool isEmpty() const { return alias.isEmpty() && path.isEmpty(); }
};

/// What an SSL plugin's element asks for, before any certificate is loaded.
struct TlsRequest
{
    TlsConfig config = {};
    CertificateSource identity = {};
    std::vector<CertificateSource> trusted = {};
    std::vector<SettingProblem> problems = {};
};

/// The format in which one SSL plugin stores its settings. All keys are relative to `path`.
struct TlsPlugin
{
    QByteArray path; ///< The plugin's element, below `<properties>`.
    QByteArray switchKey; ///< The flag that enables it.
    QByteArray hostNameKey; ///< The flag that verifies the server's host name.
    std::vector<PropertySpec> specs; ///< The first one decides whether the element exists.
    SettingSchema otherSettings;
    QByteArrayList unsupported; ///< Settings that must be empty or off.
    TlsRequest (*read)(const PropertyTree &element, TlsRole role);
};

/// Returns the supported formats, starting with the one that new connectors use. Thread-safe.
const std::vector<TlsPlugin> &tlsPlugins();

} // namespace millrace
