// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/supervised_thread.h"
#include "engine/script/script_services.h"

#include <optional>
#include <stop_token>

namespace millrace {

/// Keeps a ScriptDatabase on a SupervisedThread, so that a script can give up on any call,
/// including connecting. That call and all later ones fail with Stopped, or with Io after the
/// timeout that the driver has given to its CallWatch. Use from one thread at a time.
class CancelableDatabase final : public ScriptDatabase
{
public:
    /// Opens the real connection, which should abort its statement when `abandoned` is requested.
    /// Must own everything it uses.
    using Connect =
        std::function<Result<std::unique_ptr<ScriptDatabase>>(std::stop_token abandoned)>;

    /// `isCanceled` is polled during calls, but not by the destructor.
    explicit CancelableDatabase(std::function<bool()> isCanceled);
    ~CancelableDatabase() override;

    /// Call once, before anything else. Fails like `connect`, or with Stopped.
    Result<void> open(const Connect &connect);

    Result<Rows> query(const QString &statement, const ValueList &parameters) override;
    Result<Rows> scan(const QString &statement, const ValueList &parameters,
                      const RowVisitor &visit) override;
    Result<Rows> listColumns() override;
    Result<int> update(const QString &statement, const ValueList &parameters) override;
    Result<Rows> insertedKeys(const QString &statement, const ValueList &parameters) override;
    Result<void> setCommit(Commit commit) override;
    Result<void> commit() override;
    Result<void> rollback() override;
    void close() override;

private:
    using Real = std::unique_ptr<ScriptDatabase>;
    template<typename Work>
    std::invoke_result_t<Work, Real &> call(Work work);

    std::function<bool()> m_isCanceled;
    std::optional<Error> m_interruption;
    const std::shared_ptr<Real> m_real = std::make_shared<Real>(); ///< Used only on m_thread.
    SupervisedThread m_thread;
};

} // namespace millrace
