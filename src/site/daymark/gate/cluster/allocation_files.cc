#include "daymark/gate/cluster/allocation_files.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/cbor/items.h"
#include "daymark/cbor/layout.h"
#include "daymark/cluster/errors.h"
#include "daymark/cluster/log_entry.h"
#include "daymark/crypto/key_file.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/log_copy.h"

namespace daymark::cluster {

namespace {

constexpr const char* key_name = "register";
constexpr std::size_t file_size_max = 1UL << 30;
constexpr std::uint64_t file_version = 3;  // Version 2 added shares, and 3 added sole_host.

std::string path_of(const std::string& directory, const JobId& job) {
  return directory + "/pods/" + to_hex(job.view());
}

std::string log_of(const std::string& directory) {
  return directory + "/log";
}

/// A log's name must be unique, so it includes the key ID.
tlog::NoteSigner signer_of(const crypto::KeyPair& key) {
  const KeyId id = crypto::key_id(crypto::ed25519_public(key.sign));
  return {"daymark.pods." + to_hex(id.view()), key.sign};
}

Outcome<tlog::NoteSigner> read_signer(const std::string& directory) {
  DAYMARK_TRY(const crypto::KeyPair key,
              crypto::read_key_pair(directory + "/" + key_name + ".key"));
  return signer_of(key);
}

/// Removes a directory when it goes out of scope.
class Scratch {
 public:
  explicit Scratch(std::string path) : path_(std::move(path)) {}

  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;
  Scratch(Scratch&&) = delete;
  Scratch& operator=(Scratch&&) = delete;

  ~Scratch() {
    std::error_code none;
    std::filesystem::remove_all(path_, none);
  }

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
};

Outcome<std::vector<AllocationDetails>> read_openings(const std::string& directory, bool names) {
  std::vector<AllocationDetails> out;
  std::error_code none;
  for (const auto& file : std::filesystem::directory_iterator(directory + "/pods", none)) {
    const auto job = from_hex_fixed<JobId::size>(file.path().filename().string());
    if (!job) continue;
    Outcome<StoredAllocation> loaded = load_allocation(directory, JobId{*job});
    // The service may have removed the file since the directory was listed.
    if (!loaded && !std::filesystem::exists(file.path(), none)) continue;
    DAYMARK_TRY(StoredAllocation stored, std::move(loaded));
    if (!names) {
      stored.opening.name.clear();
      stored.opening.salt = {};
    }
    out.push_back(std::move(stored.opening));
  }
  std::ranges::sort(out, {}, &AllocationDetails::job);
  return out;
}

void put_share(cbor::Writer& out, const StoredShare& share) {
  out.open_array(5);
  out.put_text(share.credential);
  out.put_unsigned(share.asked);
  out.put_bool(share.is_firm);
  out.put_integer(share.until.value);
  out.open_array(share.chips.size());
  for (const crypto::PublicKey& chip : share.chips)
    out.put_bytes(chip.bytes);
}

Result<StoredShare> read_stored_share(cbor::Reader& in) {
  StoredShare share;
  DAYMARK_CHECK(in.enter_array_of(5));
  DAYMARK_TRY(share.credential, in.read_text(cluster::job_name_max));
  DAYMARK_TRY(share.asked, cbor::read_as<std::uint32_t>(in, cluster::chips_max));
  DAYMARK_TRY(share.is_firm, in.read_bool());
  DAYMARK_TRY(share.until.value, in.read_integer());
  DAYMARK_TRY(const std::size_t chips, in.enter_array(file_size_max));
  for (std::size_t i = 0; i < chips; ++i) {
    DAYMARK_TRY(const ByteArray<32> key, in.read_array_of_bytes<32>());
    share.chips.insert({key});
  }
  return share;
}

}  // namespace

Outcome<void> save_allocation(const std::string& directory, const StoredAllocation& stored) {
  const std::vector<Byte> content = cbor::encode([&](cbor::Writer& out) {
    out.open_array(6);
    out.put_unsigned(file_version);
    out.put_unsigned(static_cast<std::uint64_t>(std::max<std::int64_t>(stored.until.value, 0)));
    out.put_bool(stored.counted);
    cluster::put_opening(out, stored.opening);
    cbor::put_list(out, stored.shares, put_share);
    out.put_text(stored.sole_host);
  });
  return write_file(path_of(directory, stored.opening.job), content, FileMode::secret);
}

Outcome<StoredAllocation> load_allocation(const std::string& directory, const JobId& job) {
  const std::string path = path_of(directory, job);
  DAYMARK_TRY(const std::vector<Byte> content, read_file(path, file_size_max));
  const auto parse = [&]() -> Result<StoredAllocation> {
    cbor::Reader in(content);
    StoredAllocation out;
    DAYMARK_TRY(const std::size_t items, in.enter_array(6));
    DAYMARK_TRY(const std::uint64_t version, in.read_unsigned());
    if (version == 0 || version > file_version || items != 3 + version) return fail(errc::pod_form);
    DAYMARK_TRY(out.until.value, cbor::read_as<std::int64_t>(in, cbor::millis_max));
    DAYMARK_TRY(out.counted, in.read_bool());
    DAYMARK_TRY(out.opening, cluster::read_opening(in));
    if (version > 1) {
      DAYMARK_TRY(out.shares, cbor::read_list(in, cluster::chips_max, read_stored_share));
    }
    if (version > 2) {
      DAYMARK_TRY(out.sole_host, in.read_text(cluster::job_name_max));
    }
    DAYMARK_CHECK(in.expect_end());
    return out.opening.job == job ? Result<StoredAllocation>(std::move(out)) : fail(errc::pod_form);
  };
  return about(parse(), path);
}

void remove_allocation(const std::string& directory, const JobId& job) {
  std::error_code ignored;
  std::filesystem::remove(path_of(directory, job), ignored);
}

Outcome<void> check_pods_writable(const std::string& directory) {
  const std::string probe = directory + "/pods/probe";
  Outcome<void> written = write_text(probe, "probe\n");
  std::error_code ignored;
  std::filesystem::remove(probe, ignored);
  return written;
}

Outcome<tlog::LogStore> open_pod_log(const std::string& directory, Random& random) {
  DAYMARK_CHECK(make_folder(directory + "/pods"));
  std::error_code none;
  if (std::filesystem::exists(directory + "/" + key_name + ".key", none)) {
    DAYMARK_TRY(tlog::NoteSigner signer, read_signer(directory));
    Outcome<tlog::LogStore> log = tlog::LogStore::open(log_of(directory), signer);
    // If the first start was interrupted between creating the key and the log, no allocation was
    // ever opened, and it is safe to create the log now.
    const bool begun = log || log.error().error.code != errc::log_missing ||
                       !std::filesystem::is_empty(directory + "/pods", none);
    return begun ? std::move(log) : tlog::LogStore::create(log_of(directory), std::move(signer));
  }
  const crypto::KeyPair key = crypto::generate_keys(key_name, random);
  DAYMARK_CHECK(crypto::write_keys(key, directory));
  return tlog::LogStore::create(log_of(directory), signer_of(key));
}

Outcome<Record> export_pods(const std::string& directory, bool names) {
  if (!path_exists(log_of(directory))) return refuse(errc::log_missing, directory);
  DAYMARK_TRY(tlog::NoteSigner signer, read_signer(directory));
  std::string pattern = directory + "/copy-XXXXXX";
  if (::mkdtemp(pattern.data()) == nullptr) return refuse(errc::file_not_written, pattern);
  const Scratch scratch(pattern);
  const std::string copy = scratch.path() + "/log";
  DAYMARK_CHECK(tlog::copy_log(log_of(directory), copy));
  DAYMARK_TRY(tlog::LogStore log, tlog::LogStore::open(copy, std::move(signer)));
  Record out;
  out.vkey = log.vkey();
  DAYMARK_TRY(out.head, log.sign_checkpoint());
  for (std::uint64_t i = 0; i < log.head().size.value; ++i) {
    DAYMARK_TRY(std::vector<Byte> entry, log.entry({i}));
    out.entries.push_back(std::move(entry));
  }
  DAYMARK_TRY(out.openings, read_openings(directory, names));
  return out;
}

}  // namespace daymark::cluster
