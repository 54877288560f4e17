// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/database/cancelable_database.h"

#include "engine/base/thread_name.h"

#include <QDeadlineTimer>

namespace millrace {

template<typename Work>
std::invoke_result_t<Work, CancelableDatabase::Real &> CancelableDatabase::call(Work work)
{
    if (m_abandoned.stop_requested())
        return Error{ErrorCode::Stopped, u"The connection was interrupted"_s};
    auto result = m_thread.call([work, real = m_real] { return work(*real); }, m_isCanceled);
    if (!result && result.error().code == ErrorCode::Stopped) {
        m_abandoned.request_stop();
        (void)m_thread.post([real = m_real] { real->reset(); }); // The thread is running.
    }
    return result;
}

CancelableDatabase::CancelableDatabase(std::function<bool()> isCanceled)
    : m_isCanceled(std::move(isCanceled)),
      m_thread(u"Script Database Thread < "_s + ThreadName::current())
{}

// Waits briefly, so that the connection's locks are normally released on return.
CancelableDatabase::~CancelableDatabase()
{
    m_isCanceled = [deadline = QDeadlineTimer(std::chrono::milliseconds(250))] {
        return deadline.hasExpired();
    };
    (void)call([](Real &real) {
        real.reset();
        return Result<void>();
    });
}

Result<void> CancelableDatabase::open(const Connect &connect)
{
    return call([connect, abandoned = m_abandoned.get_token()](Real &real) -> Result<void> {
        ASSIGN_OR_RETURN(auto connected, connect(abandoned));
        real = std::move(connected);
        return {};
    });
}

Result<ScriptDatabase::Rows> CancelableDatabase::query(const QString &statement,
                                                       const ValueList &parameters)
{
    return call([=](Real &real) { return real->query(statement, parameters); });
}

Result<ScriptDatabase::Rows> CancelableDatabase::scan(const QString &statement,
                                                      const ValueList &parameters,
                                                      const RowVisitor &visit)
{
    return call([=](Real &real) { return real->scan(statement, parameters, visit); });
}

Result<ScriptDatabase::Rows> CancelableDatabase::listColumns()
{
    return call([](Real &real) { return real->listColumns(); });
}

Result<int> CancelableDatabase::update(const QString &statement, const ValueList &parameters)
{
    return call([=](Real &real) { return real->update(statement, parameters); });
}

Result<ScriptDatabase::Rows> CancelableDatabase::insertedKeys(const QString &statement,
                                                              const ValueList &parameters)
{
    return call([=](Real &real) { return real->insertedKeys(statement, parameters); });
}

Result<void> CancelableDatabase::setCommit(Commit commit)
{
    return call([commit](Real &real) { return real->setCommit(commit); });
}

Result<void> CancelableDatabase::commit()
{
    return call([](Real &real) { return real->commit(); });
}

Result<void> CancelableDatabase::rollback()
{
    return call([](Real &real) { return real->rollback(); });
}

void CancelableDatabase::close()
{
    (void)call([](Real &real) { // An interrupted connection closes by itself.
        real->close();
        return Result<void>();
    });
}

} // namespace millrace
