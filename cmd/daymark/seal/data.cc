#include "seal/data.h"

#include <filesystem>

#include "seal/files.h"
#include "common/stop_flag.h"
#include <fcntl.h>
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/progress.h"
#include "daymark/crypto/random.h"
#include "daymark/net/signals.h"
#include "daymark/sealing/content.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/owner_key.h"

namespace daymark::cli {

namespace {

namespace fs = std::filesystem;

/// The files of one sealing.
struct SealNames {
  std::string data;
  std::string out;
  std::string key;
};

bool lies_in(const std::string& path, const std::string& folder) {
  std::error_code none;
  const fs::path inner = fs::weakly_canonical(path, none);
  const fs::path outer = fs::weakly_canonical(folder, none);
  const auto [end, same] = std::ranges::mismatch(outer, inner);
  return end == outer.end();
}

/// Before hours of work end in a name that is taken.
Outcome<SealNames> seal_names(const SealOptions& options) {
  SealNames out{options.data, options.out, options.key};
  while (out.data.size() > 1 && out.data.ends_with('/'))
    out.data.pop_back();
  if (out.out.empty()) out.out = out.data + ".sealed";
  if (out.key.empty()) out.key = with_ending(out.out, ".key");
  std::error_code none;
  const bool is_folder = fs::is_directory(out.data, none);
  for (const std::string* const made : {&out.out, &out.key}) {
    if (fs::exists(*made, none)) return refuse(errc::file_exists, *made);
    if (is_folder && lies_in(*made, out.data)) return refuse(errc::sealing_inside, *made);
  }
  return out;
}

/// What the bar at a terminal is drawn by; nobody waits for it elsewhere.
std::uint64_t bytes_below(const std::string& path, const Session& session) {
  std::error_code failed;
  if (!session.at_terminal()) return 0;
  if (!fs::is_directory(path, failed)) return fs::file_size(path, failed);
  std::uint64_t out = 0;
  for (fs::recursive_directory_iterator at(path, failed), end; !failed && at != end;
       at.increment(failed)) {
    std::error_code none;
    if (at->is_regular_file(none)) out += at->file_size(none);
  }
  return out;
}

/// A new key with the header of its data.
sealing::OwnerKey key_for(const sealing::DataKey& data, const sealing::StreamStart& start,
                          const std::string& policy, Random& random) {
  sealing::OwnerKey out;
  out.data = data;
  random.fill(out.sign.seed);
  out.header = sealing::print_header({crypto::ed25519_public(out.sign), policy, start});
  return out;
}

/// Encrypts into an open file. Errors: errc::interrupted once somebody said stop.
Outcome<sealing::ContentCount> write_sealed(const SealNames& names, sealing::StreamSealer& stream,
                                            const sealing::Sink& write, const Session& session) {
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  Progress progress("seal", bytes_below(names.data, session));
  std::uint64_t done = 0;
  const sealing::Sink take = [&](ByteView content) -> Outcome<void> {
    if (stop.token().stop_requested()) return refuse(errc::interrupted, names.out);
    done += content.size();
    progress.advance_to(done);
    return stream.put(content, write);
  };
  DAYMARK_TRY(const sealing::ContentCount count, sealing::pack(names.data, take));
  DAYMARK_CHECK(stream.finish(write));
  return count;
}

/// A policy that holds together, as its owner wrote it.
Outcome<std::string> checked_policy(const std::string& file) {
  DAYMARK_TRY(std::string text, read_text(file, sealing::policy_size_max));
  auto policy = sealing::parse_policy(text);
  if (!policy) {
    policy.error().subject = file + ": " + policy.error().subject;
    return std::unexpected(policy.error());
  }
  DAYMARK_CHECK(ranged_zone(*policy));
  return text;
}

}  // namespace

Outcome<Exit> seal_data(const SealOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string policy, checked_policy(options.policy));
  DAYMARK_TRY(const SealNames names, seal_names(options));
  crypto::SystemRandom random;
  const auto data = random.draw<sizeof(sealing::DataKey)>();
  sealing::StreamSealer stream(data);
  const sealing::OwnerKey key = key_for(data, stream.start(), policy, random);

  PartOfFile part(names.out);
  PosixCalls calls;
  const net::Descriptor file(calls.open(part.path(), O_WRONLY | O_CREAT | O_EXCL));
  if (!file.is_open()) return refuse(errc::file_not_written, names.out, net::os_error_text());
  const sealing::Sink write = [&](ByteView bytes) {
    return write_all(calls, file.get(), names.out, bytes);
  };
  DAYMARK_CHECK(write(key.header));
  DAYMARK_TRY(const sealing::ContentCount count, write_sealed(names, stream, write, session));
  // First the key: data without one would be lost.
  DAYMARK_CHECK(write_new_file(names.key, sealing::print_owner_key(key), FileMode::secret));
  if (Outcome<void> finished = part.finish(); !finished) {
    std::error_code none;
    fs::remove(names.key, none);
    return std::unexpected(finished.error());
  }
  const std::string id = to_hex(crypto::sha256(key.header));
  session.print(
      {{"sealed", names.out},
       {"key", names.key},
       {"id", id},
       {"files", count.files},
       {"bytes", count.bytes}},
      fmt::format("{}: {} files, {} bytes. Send this file to the host.\n"
                  "{}: the key. Keep it secret; the data cannot be decrypted without it.\n"
                  "Next, run this on the host: daymark unseal --request {}",
                  names.out, count.files, count.bytes, names.key,
                  fs::path(names.out).filename().string()));
  return Exit::success;
}

}  // namespace daymark::cli
