// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/runtime/search_aids/content_values.h"
#include "engine/runtime/search_aids/typed_text.h"

#include <QHash>
#include <QSet>

namespace millrace::search_aids {

/// Learns which fields some messages fill, and finds them by name or path. A field of Sent or
/// Response is listed only if Raw lacks it. Not thread-safe.
class FieldOffers
{
public:
    void add(const SampledMessage &message);

    /// Returns the fields whose path begins with `typed`, in their order, if that is the beginning
    /// of a path such as "PV1-", "$.na" or "sent:PID-5". Their `text` is their name.
    std::vector<Offer> withPath(const QString &typed) const;
    /// Returns the fields whose name or segment fits `typed`, the best first. Those that HL7
    /// defines for the segments, but that no message fills, have the Fit::Inside.
    std::vector<Offer> named(const TypedText &typed) const;
    /// Returns the fields of Raw that tell kinds of messages apart, such as the event.
    std::vector<SearchCompletion> tellingFields() const;

private:
    struct Field
    {
        ContentValue first; ///< For a whole field of HL7, it is no component.
        ContentType type = ContentType::Raw;
        QString stage = {}; ///< See stagePrefix().
        QString connector = {};
        qint64 messages = 0;
        qint64 lastMessage = 0;
        QSet<QString> values = {}; ///< Only the first few.
    };

    void count(const ContentValue &value, const Field &origin);
    std::vector<Field> listed(const QString &alsoOfSegment) const;
    static Offer offerOf(const Field &field, Fit fit);

    std::vector<Field> m_fields;
    QHash<QString, size_t> m_fieldByPath; ///< With its stage.
    qint64 m_messages = 0;
};

} // namespace millrace::search_aids
