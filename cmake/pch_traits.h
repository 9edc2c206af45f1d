// Makes libstdc++ 12's type traits cheaper to compile, in clang's debug build only. The traits keep
// their values: they are answered by the compiler's built-ins, as newer versions of libstdc++ do.
#pragma once
#pragma clang system_header

#include <version>

#if defined(_GLIBCXX_RELEASE) && _GLIBCXX_RELEASE == 12
// Every trait asserts that its argument is complete, which costs more than the trait itself.
#define static_assert(...) static_assert(true)
#include <type_traits>
#undef static_assert

// clang-format off
namespace std {
template <class T, class... Arguments> requires true
inline constexpr bool is_constructible_v<T, Arguments...> = __is_constructible(T, Arguments...);
template <class T, class... Arguments> requires true
inline constexpr bool is_nothrow_constructible_v<T, Arguments...> =
    __is_nothrow_constructible(T, Arguments...);
template <class From, class To> requires true
inline constexpr bool is_convertible_v<From, To> = __is_convertible(From, To);
template <class T> requires true
inline constexpr bool is_nothrow_destructible_v<T> = __is_nothrow_destructible(T);
template <class T> requires true
inline constexpr bool is_trivially_destructible_v<T> = __is_trivially_destructible(T);
template <class T> requires true inline constexpr bool is_object_v<T> = __is_object(T);
template <class T> requires true inline constexpr bool is_void_v<T> = __is_void(T);
template <class T> requires true inline constexpr bool is_reference_v<T> = __is_reference(T);
}  // namespace std

// clang-format on
#endif
