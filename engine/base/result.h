// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <cassert>
#include <optional>
#include <utility>
#include <variant>

namespace millrace {

/// The category of an Error.
enum class ErrorCode {
    NotFound, ///< The named item does not exist.
    Invalid, ///< The input is wrong; the message says where.
    Io, ///< A disk, socket or database operation failed.
    Timeout,
    Exhausted, ///< The work needs more memory or nesting than its Budget allows.
    Busy, ///< A resource, such as a port or a data folder, is in use.
    Stopped, ///< The channel or the engine is stopped or stopping.
    Corrupt, ///< Stored data cannot be read.
    Script, ///< A script failed.
    Newer, ///< Stored data was written by a newer version.
    Conflict, ///< Someone else has changed the item since the caller read it.
};

/// The reason an operation failed, with an English message for the user.
struct Error
{
    ErrorCode code = ErrorCode::Invalid;
    QString message;
};

/// Either a value or an Error. Functions that can fail return this instead of throwing.
///
/// Check ok() first: reading the value of a failed result, or the error of a successful one, is a
/// programming error and asserts. A message that fails in a channel is not an Error; that outcome
/// is recorded in its status. A plain value without internal synchronization.
///
/// `E` can be a subclass of Error that carries more detail.
template<typename T, typename E = Error>
class [[nodiscard]] Result
{
public:
    Result(T value) : m_state(std::in_place_index<0>, std::move(value)) {}
    Result(E error) : m_state(std::in_place_index<1>, std::move(error)) {}

    bool ok() const { return m_state.index() == 0; }
    explicit operator bool() const { return ok(); }

    T &value() &
    {
        assert(ok());
        return std::get<0>(m_state);
    }
    const T &value() const &
    {
        assert(ok());
        return std::get<0>(m_state);
    }
    T &&value() &&
    {
        assert(ok());
        return std::get<0>(std::move(m_state));
    }
    T &operator*() & { return value(); }
    const T &operator*() const & { return value(); }
    T *operator->() { return &value(); }
    const T *operator->() const { return &value(); }

    const E &error() const
    {
        assert(!ok());
        return std::get<1>(m_state);
    }

private:
    std::variant<T, E> m_state;
};

/// The result of an operation that has no value. A default-constructed one means success.
template<>
class [[nodiscard]] Result<void>
{
public:
    Result() = default;
    Result(Error error) : m_error(std::move(error)) {}

    bool ok() const { return !m_error.has_value(); }
    explicit operator bool() const { return ok(); }
    const Error &error() const
    {
        assert(!ok());
        return *m_error; // NOLINT(bugprone-unchecked-optional-access): asserted above
    }

private:
    std::optional<Error> m_error;
};

} // namespace millrace
