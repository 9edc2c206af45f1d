// Opens and hashes a program, and proves that it is in a list of approved programs.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/governor/message.h"
#include "daymark/net/descriptor.h"
#include "daymark/order/order.h"

namespace daymark::gate {

/// The program is executed from this descriptor, so replacing the file after it was hashed has no
/// effect.
struct OpenedProgram {
  std::string path;
  net::Descriptor file;
  Digest digest{};
};

/// Looks a command up in PATH as a shell does, then opens and hashes it. Errors:
/// errc::gate_program_not_found.
[[nodiscard]] Outcome<OpenedProgram> open_program(const std::string& command);

/// A list of approved programs, in the encoding of a policy order.
class ApprovedPrograms {
 public:
  /// Errors: errc::gate_list_malformed, errc::order_content, errc::cbor_*.
  [[nodiscard]] static Result<ApprovedPrograms> parse(std::vector<Byte> encoded);

  [[nodiscard]] Digest root() const { return root_; }

  /// An entry's name and inclusion proof. `path` contains the proof's hashes, concatenated.
  struct Place {
    std::string name;
    LeafIndex index;
    TreeSize size;
    std::vector<Byte> path;
  };

  /// Finds the entry with this digest. Errors: errc::gate_program_unlisted, or
  /// errc::gate_program_changed if `name` is listed with another digest.
  [[nodiscard]] Result<Place> place_of(const Digest& digest, std::string_view name) const;

 private:
  explicit ApprovedPrograms(std::vector<Byte> encoded) : encoded_(std::move(encoded)) {}

  std::vector<Byte> encoded_;
  Digest root_{};
};

}  // namespace daymark::gate
