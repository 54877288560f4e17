// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/outside_call.h"

#include <functional>
#include <set>

namespace millrace {

/// Keeps credentials out of recorded and listed calls.
///
/// It knows a credential by the name beside it, as in `"access_token": "abc"`, or because it was
/// used to log in. From then on it also masks that value where it has no such name. No operation
/// can fail. Not thread-safe.
class CallCredentials
{
public:
    /// Says whether a text occurs in the message. Such a text is data, even if a URL calls it
    /// `key`.
    using IsMessageData = std::function<bool(const QByteArray &text)>;

    explicit CallCredentials(IsMessageData isMessageData)
        : m_isMessageData(std::move(isMessageData))
    {}

    /// Adds a value that a call has used as a credential.
    void addUsed(const QByteArray &secret);
    /// Adds values that are secret whatever they are used for.
    void addSecrets(const QStringList &secrets);
    /// Adds the credentials among the entries of a configuration map.
    void addConfiguration(const ValueMap &entries);
    /// Adds the credentials in a setting that a connector has sent, given as a header line. They
    /// are masked, but do not count for wasUsed().
    void addSent(const QString &line);
    /// Returns `line` with the value masked if the header is a credential, and adds that value.
    QString maskHeader(const QString &line);
    /// Masks the values that have the name of a credential, and adds them.
    void maskNamed(OutsideCall &call);
    void maskNamed(CallAnswer &answer);

    /// Returns whether a call has used exactly this value as a credential.
    bool wasUsed(const QByteArray &value) const { return m_used.contains(value); }
    /// Masks the credentials that are known by now.
    QByteArray withoutKnown(QByteArray text) const;

private:
    enum class Place { Url, Content };
    QByteArray withoutNamed(const QByteArray &content, Place place);
    void addKnown(const QByteArray &secret);

    IsMessageData m_isMessageData;
    std::set<QByteArray> m_used;
    QByteArrayList m_known; ///< The longest come first, since one may be a part of another.
};

} // namespace millrace
