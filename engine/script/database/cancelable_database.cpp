// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/database/cancelable_database.h"

namespace millrace {

template<typename Work>
std::invoke_result_t<Work, CancelableDatabase::Real &> CancelableDatabase::call(Work work)
{
    if (m_interruption)
        return *m_interruption;
    auto result = m_thread.call([work, real = m_real] { return work(*real); }, m_isCanceled);
    if (!m_thread.isInterrupted())
        return result;
    m_interruption = result.error().code == ErrorCode::Stopped
        ? result.error()
        : Error{ErrorCode::Io, u"The connection has timed out: "_s + result.error().message};
    m_thread.close([real = m_real] { real->reset(); }, m_isCanceled);
    return *m_interruption;
}

// Some drivers cancel a statement through the same connection, which takes a moment.
CancelableDatabase::CancelableDatabase(std::function<bool()> isCanceled)
    : m_isCanceled(std::move(isCanceled)),
      m_thread(u"Database Driver"_s, std::chrono::milliseconds(500))
{}

// Waits briefly, so that the connection's locks are normally released on return.
CancelableDatabase::~CancelableDatabase()
{
    m_thread.close([real = m_real] { real->reset(); }, std::chrono::milliseconds(250));
}

Result<void> CancelableDatabase::open(const Connect &connect)
{
    return call([connect, abandoned = m_thread.interruption()](Real &real) -> Result<void> {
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
    return call([=](Real &real) {
        return real->scan(statement, parameters, [&visit](ValueList row) {
            CallWatch::current()->noteProgress(); // A slow disk is no silence of the server.
            return visit(std::move(row));
        });
    });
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
