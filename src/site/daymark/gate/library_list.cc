#include "daymark/gate/library_list.h"

#include <algorithm>
#include <optional>

#include <fcntl.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/file_digest.h"
#include "daymark/gate/errors.h"
#include "daymark/net/descriptor.h"

namespace daymark::gate {

namespace {

constexpr std::size_t hex_digits = 2 * sizeof(Digest);

/// Escapes a path as sha256sum does. The line of an escaped path must start with a backslash.
std::string escaped(std::string_view path) {
  std::string out;
  out.reserve(path.size());
  for (const char c : path) {
    if (c == '\n') {
      out += "\\n";
    } else if (c == '\r') {
      out += "\\r";
    } else if (c == '\\') {
      out += "\\\\";
    } else {
      out += c;
    }
  }
  return out;
}

/// Accepts "HEX  name", and "HEX *name" for binary mode.
std::optional<Digest> digest_in(std::string_view line) {
  if (line.starts_with('\\')) line.remove_prefix(1);
  if (line.size() < hex_digits + 3 || line[hex_digits] != ' ') return std::nullopt;
  const char mode = line[hex_digits + 1];
  if (mode != ' ' && mode != '*') return std::nullopt;
  const auto digest = from_hex_fixed<sizeof(Digest)>(line.substr(0, hex_digits));
  return digest ? std::optional(*digest) : std::nullopt;
}

}  // namespace

std::string library_list_beside(const std::string& programs_file) {
  return programs_file + ".libraries";
}

Outcome<std::vector<Library>> hash_libraries(const std::vector<std::string>& paths) {
  std::vector<Library> out;
  out.reserve(paths.size());
  for (const std::string& path : paths) {
    const net::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file.is_open()) return refuse(errc::file_not_opened, path, net::os_error_text());
    DAYMARK_TRY(const Digest digest, crypto::sha256_of_file(file.get(), path));
    out.push_back({path, digest});
  }
  return out;
}

std::string write_library_list(std::vector<Library> libraries) {
  std::ranges::sort(libraries);
  const auto twice = std::ranges::unique(libraries);
  libraries.erase(twice.begin(), twice.end());
  std::string out;
  for (const Library& one : libraries) {
    const std::string path = escaped(one.path);
    if (path != one.path) out += '\\';
    out.append(to_hex(one.digest)).append("  ").append(path).append("\n");
  }
  return out;
}

Result<std::set<Digest>> parse_library_list(std::string_view text) {
  std::set<Digest> out;
  for (std::uint32_t number = 0; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const auto digest = digest_in(line);
    if (!digest) return fail(errc::gate_libraries_malformed, no_field, number);
    out.insert(*digest);
  }
  return out;
}

}  // namespace daymark::gate
