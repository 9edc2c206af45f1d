#include "daymark/order/charter/charter_file.h"

#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/numbered_copy.h"
#include "daymark/order/charter/charter_source.h"
#include "daymark/order/charter/outside_control.h"
#include "daymark/order/charter/owner_profile.h"

namespace daymark::order {

namespace {

std::unexpected<Failure> failure_in_file(const Failure& inner, const std::string& file) {
  const std::string detail =
      inner.detail.empty() ? inner.subject : inner.subject + ": " + inner.detail;
  return std::unexpected(Failure(inner.error, file, detail));
}

/// The profile never overrides what the source says.
Outcome<std::vector<Byte>> owner_controlled_charter(const CharterSpec& source, Random& random) {
  if (source.silence.action != OnSilence::observe) {
    return refuse(errc::usage_wrong, "silence.action",
                  "--profile owner-controlled needs the value \"observe\".");
  }
  CharterSpec spec = source;
  apply_owner_profile(spec);
  for (const auto& [kind, quorum] : source.quorums)
    spec.quorums[kind] = quorum;
  DAYMARK_TRY(std::vector<Byte> encoded, charter_new(spec, random));
  const OutsideControl control = outside_control(*parse_charter(encoded));
  if (!control.owner_controlled) {
    return refuse(errc::usage_wrong, fmt::format("quorums.{}", control.powers.front().what),
                  "Other parties can meet this quorum without the owner. Remove it to use "
                  "--profile owner-controlled.");
  }
  return encoded;
}

}  // namespace

Outcome<std::vector<Byte>> compile_charter_file(const std::string& file, Random& random,
                                                bool owner_controlled) {
  constexpr std::size_t size_max = 65'536;
  DAYMARK_TRY(const std::string source, read_text(file, size_max));
  const auto keys = [](const std::string& name) { return crypto::read_public_keys(name); };
  const Outcome<CharterSpec> spec = parse_charter_source(source, keys);
  if (!spec) return failure_in_file(spec.error(), file);
  Outcome<std::vector<Byte>> encoded =
      owner_controlled ? owner_controlled_charter(*spec, random) : charter_new(*spec, random);
  if (!encoded) return failure_in_file(encoded.error(), file);
  return encoded;
}

Outcome<std::string> save_charter(const std::string& file, ByteView encoded) {
  std::error_code ignored;
  const bool replaces = std::filesystem::is_regular_file(file, ignored);
  DAYMARK_TRY(std::string copy, replaces ? make_numbered_copy(file) : Outcome<std::string>());
  DAYMARK_CHECK(write_file(file, encoded));
  return copy;
}

}  // namespace daymark::order
