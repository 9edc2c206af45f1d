// Loads a vendor's C library at run time. Daymark declares the functions itself, so the build needs
// no headers from the vendor.
#pragma once

#include <bit>
#include <memory>
#include <optional>
#include <string>

#include <dlfcn.h>

namespace daymark::device {

/// The name of a function: always a string literal.
class FunctionName {
 public:
  // Implicit, so that a call reads `call("nvmlInit_v2")`.
  consteval FunctionName(const char* literal)  // NOLINT(google-explicit-constructor)
      : text_(literal) {}

  [[nodiscard]] constexpr const char* text() const { return text_; }

 private:
  const char* text_;
};

/// An open library, which is closed with the object. Several threads may call it at the same time,
/// and no lock is held while a function of the library runs.
class RuntimeLibrary {
 public:
  /// `name` is as for dlopen. The function `last`, if given, is called before the library is
  /// closed. Returns nothing if the library cannot be loaded.
  [[nodiscard]] static std::optional<RuntimeLibrary> open(const std::string& name,
                                                          FunctionName last = nullptr);

  /// Whether the library exports the function.
  [[nodiscard]] bool has(FunctionName name) const { return find(name) != nullptr; }

  /// Calls the function and returns its result, or none if the library does not export it.
  // The sanitizer would compare our declarations with the library's, which are C's.
  template <class... Arguments>
  [[nodiscard]] __attribute__((no_sanitize("undefined"))) std::optional<int> call(
      FunctionName name, Arguments... arguments) const {
    void* const found = find(name);
    if (found == nullptr) return std::nullopt;
    return std::bit_cast<int (*)(Arguments...)>(found)(arguments...);
  }

 private:
  struct Close {
    const char* last = nullptr;

    void operator()(void* library) const;
  };

  explicit RuntimeLibrary(std::unique_ptr<void, Close> library) : library_(std::move(library)) {}

  [[nodiscard]] void* find(FunctionName name) const;

  std::unique_ptr<void, Close> library_;
};

}  // namespace daymark::device
