#include "daymark/sealing/encrypt.h"

#include <algorithm>
#include <filesystem>

#include <fcntl.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/owner_key.h"
#include "daymark/sealing/sealed_file.h"
#include "daymark/sealing/staged_output.h"

namespace daymark::sealing {

namespace {

bool is_inside_directory(const std::string& path, const std::string& directory) {
  std::error_code ignored;
  const auto inner = std::filesystem::weakly_canonical(path, ignored);
  const auto outer = std::filesystem::weakly_canonical(directory, ignored);
  return std::ranges::mismatch(outer, inner).in1 == outer.end();
}

Outcome<ContentCount> encrypt_content(const std::string& data, StreamSealer& stream,
                                      const Sink& write, const ReportProgress& progress) {
  std::uint64_t done = 0;
  const Sink encrypt = [&](ByteView content) -> Outcome<void> {
    done += content.size();
    DAYMARK_CHECK(progress(done));
    return stream.put(content, write);
  };
  DAYMARK_TRY(const ContentCount count, pack(data, encrypt));
  DAYMARK_CHECK(stream.finish(write));
  return count;
}

}  // namespace

Outcome<SealPaths> resolve_seal_paths(SealPaths paths) {
  while (paths.data.size() > 1 && paths.data.ends_with('/'))
    paths.data.pop_back();
  if (paths.out.empty()) paths.out = paths.data + ".sealed";
  if (paths.key.empty()) paths.key = with_extension(paths.out, ".key");
  std::error_code ignored;
  const bool is_directory = std::filesystem::is_directory(paths.data, ignored);
  for (const std::string* const output : {&paths.out, &paths.key}) {
    if (std::filesystem::exists(*output, ignored)) return refuse(errc::file_exists, *output);
    if (is_directory && is_inside_directory(*output, paths.data)) {
      return refuse(errc::sealing_inside, *output);
    }
  }
  return paths;
}

Outcome<SealSummary> seal_data(const SealPaths& paths, const std::string& policy, Random& random,
                               const ReportProgress& progress) {
  OwnerKey key;
  random.fill(key.data);
  random.fill(key.sign.seed);
  StreamSealer stream(key.data);
  key.header = print_header({crypto::ed25519_public(key.sign), policy, stream.start()});

  StagedOutput staged(paths.out, random);
  PosixCalls calls;
  const net::Descriptor file(calls.open(staged.path(), O_WRONLY | O_CREAT | O_EXCL));
  if (!file.is_open()) return refuse(errc::file_not_written, paths.out, net::os_error_text());
  const Sink write = [&](ByteView bytes) { return write_all(calls, file.get(), paths.out, bytes); };
  DAYMARK_CHECK(write(key.header));
  DAYMARK_TRY(const ContentCount count, encrypt_content(paths.data, stream, write, progress));

  // The key is written first, because sealed data without its key would be lost.
  DAYMARK_CHECK(write_new_file(paths.key, print_owner_key(key), FileMode::secret));
  if (Outcome<void> committed = staged.commit(); !committed) {
    std::error_code ignored;
    std::filesystem::remove(paths.key, ignored);
    return std::unexpected(committed.error());
  }
  return SealSummary{crypto::sha256(key.header), count};
}

}  // namespace daymark::sealing
