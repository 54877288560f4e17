// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/coalesced_task.h"

#include <QObject>

namespace millrace::ui {

/// The base class of objects that hold the latest state of a service without signals. Only one read
/// runs at a time. After an error, the previous state remains; see error(). UI thread only.
class Feed : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// Reads the state and then emits updated(). If a read is running, another one follows it.
    void poll();
    /// Polls because the user has changed something.
    void pollAfterChange();
    /// Returns the number of the user's changes that the state reflects.
    int changeCount() const { return m_shownChanges; }
    /// Returns whether a read has succeeded, so that an empty state means something.
    bool hasState() const { return m_hasState; }
    /// Returns why the last read failed, or an empty string.
    QString error() const { return m_error; }

Q_SIGNALS:
    void updated();

protected:
    /// Starts a read, which must end with finishRead() or abandonRead().
    virtual void read() = 0;
    void finishRead(const QString &error = {});
    /// Ends a read whose request was canceled.
    void abandonRead() { m_reading.finish(); }

private:
    QString m_error;
    bool m_hasState = false;
    int m_changes = 0;
    int m_shownChanges = 0;
    CoalescedTask m_reading;
};

} // namespace millrace::ui
