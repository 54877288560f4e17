// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"
#include "engine/model/workspace/history.h"
#include "engine/store/config/configuration_store.h"

namespace millrace {

/// Keeps revisions as settings, which are encrypted, checked and backed up with the rest of the
/// configuration. It has no state of its own.
///
/// Methods block, are thread-safe and can fail like ConfigurationStore. The caller of add() or
/// preserve() serializes the saves of a subject.
class RevisionLog
{
public:
    /// One version of a subject.
    struct Version
    {
        HistorySubject subject;
        QString name;
        PropertyTree document;
        bool needsReview = false;
    };

    /// `store` must outlive this object.
    explicit RevisionLog(ConfigurationStore &store) : m_store(store) {}

    /// Appends a revision to `changes`, which the caller commits together with the save itself.
    /// `before`, the version that is replaced, is added first if the subject has no revisions.
    Result<void> add(const std::optional<Version> &before, const Version &after,
                     RevisionCause cause, StoredSettings &changes) const;
    /// Like add(), for a subject that is about to be deleted.
    Result<void> preserve(const Version &version, StoredSettings &changes) const;

    /// Returns the number of the newest revision, or -1 if there is none.
    Result<qint64> lastNumber(const HistorySubject &subject) const;
    /// Returns the subjects that have revisions, under their latest names.
    Result<std::vector<HistoryEntry>> subjects() const;
    /// Returns the revisions, newest first.
    Result<std::vector<Revision>> revisions(const HistorySubject &subject) const;
    /// Returns the content of a revision. Fails with NotFound.
    Result<PropertyTree> document(const HistorySubject &subject, qint64 number) const;
    /// Deletes all revisions of a subject.
    Result<void> clear(const HistorySubject &subject) const;

private:
    ConfigurationStore &m_store;
};

} // namespace millrace
