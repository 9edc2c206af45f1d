// The numbers by which PostgreSQL names its built-in types (pg_type.oid); they never change.
#pragma once

namespace daymark::store::internal::type {

inline constexpr unsigned inferred = 0;  ///< The server infers the parameter's type.
inline constexpr unsigned boolean = 16;
inline constexpr unsigned bytea = 17;
inline constexpr unsigned bigint = 20;
inline constexpr unsigned integer = 23;
inline constexpr unsigned text = 25;

}  // namespace daymark::store::internal::type
