// Accepts the chips' renewal requests, up to thousands at once. A group is verified together and
// made durable in one write, and each request gets its own verdict.
#pragma once

#include <array>
#include <memory>
#include <mutex>
#include <span>
#include <vector>

#include "daymark/authority/gpus/chip_index.h"
#include "daymark/authority/licences/request_book.h"
#include "daymark/authority/licences/shared_requests.h"
#include "daymark/authority/protocol/renewal_group.h"
#include "daymark/base/mutex.h"
#include "daymark/lanes/verifier.h"
#include "daymark/order/leaf.h"

namespace daymark::authority {

static_assert(signed_request_max <= booked_request_max);

/// Keeps the newest request of each chip. A request with a higher counter replaces it, and the same
/// request may be repeated. A different request with the same counter is refused, because it must
/// come from a cloned chip. A group gets the same verdicts as if its requests had come one by one.
/// Thread-safe if the records are.
class RenewalDesk {
 public:
  /// What a desk works on; `records` outlives it.
  struct Parts {
    Records* records = nullptr;
    std::unique_ptr<tlog::LogDisk> disk;  ///< of the book of requests
    std::unique_ptr<lanes::Verifier> verifier;
    std::uint64_t segment_bytes = request_segment_bytes;
    SharedRequests* shared = nullptr;  ///< in place of a book; outlives the desk
  };

  /// Reads chips and requests into memory: about 120 bytes for a chip. Errors: errc::store_*,
  /// errc::file_not_read, errc::authority_requests_damaged.
  [[nodiscard]] static Outcome<std::unique_ptr<RenewalDesk>> open(Parts parts);

  /// One verdict for each message, in their order: errc::cose_*, errc::cbor_*,
  /// errc::request_malformed, errc::authority_chip_unknown, errc::authority_document_old where a
  /// request with a later counter was taken, or another one with the same. A refused message leaves
  /// the others accepted. Errors of the whole group, of which nothing is acknowledged then:
  /// errc::file_not_written, errc::store_*, errc::cbor_length for more than `renewal_group_max`.
  [[nodiscard]] Outcome<std::vector<RenewalVerdict>> take(std::span<const ByteView> messages);

  /// A group of one.
  [[nodiscard]] Outcome<Digest> take_one(ByteView message);

  /// Loads the chips and requests that other replicas have accepted. If requests are shared, it
  /// reads a row for each chip. Errors: errc::store_*.
  [[nodiscard]] Outcome<void> catch_up();

  /// Returns a count that rises with every new request at any replica, or nothing if there are no
  /// replicas. It also loads new chips. Errors: errc::store_*.
  [[nodiscard]] Outcome<std::optional<std::uint64_t>> taken_by_all();

  /// Chips and their newest requests; shared ones as of the last catch_up. The caller may keep the
  /// reference and use lock_chips() later, which the analysis cannot follow.
  [[nodiscard]] const ChipIndex& chips() const DAYMARK_NO_THREAD_SAFETY_ANALYSIS { return chips_; }

  /// Hold this to read `chips` while other threads use the desk. A commit does not hold it.
  [[nodiscard]] std::unique_lock<std::mutex> lock_chips() {
    return std::unique_lock(chips_mutex_.native());
  }

  /// Takes no lock, so the result must not be used while another thread uses the desk.
  [[nodiscard]] const RequestBook& book() const DAYMARK_NO_THREAD_SAFETY_ANALYSIS { return book_; }

 private:
  struct Incoming;

  /// What a chip's entry held before a group.
  struct Former {
    IndexedChip* chip = nullptr;
    NewestRequest newest;
  };

  explicit RenewalDesk(Parts parts);

  [[nodiscard]] Outcome<void> index_new_chips() DAYMARK_EXCLUDES(chips_mutex_);
  void recall(ByteView request) DAYMARK_REQUIRES(take_mutex_);
  [[nodiscard]] bool is_newest(ByteView request) const DAYMARK_EXCLUDES(chips_mutex_);
  [[nodiscard]] Result<Incoming> read(ByteView message, MutableBytes& space)
      DAYMARK_EXCLUDES(chips_mutex_);
  void verify(std::span<const Incoming> incoming, std::span<bool> valid) const;
  [[nodiscard]] Outcome<void> keep_shared(std::span<const Incoming> incoming,
                                          std::span<RenewalVerdict> out);
  [[nodiscard]] Outcome<void> keep_in_book(std::span<const Incoming> incoming,
                                           std::span<RenewalVerdict> out)
      DAYMARK_REQUIRES(take_mutex_);
  [[nodiscard]] RenewalVerdict settle(const Incoming& incoming) DAYMARK_REQUIRES(take_mutex_);
  void replace(IndexedChip& chip, const NewestRequest& newest) DAYMARK_REQUIRES(take_mutex_);
  [[nodiscard]] Outcome<void> write() DAYMARK_REQUIRES(take_mutex_);
  void undo() DAYMARK_REQUIRES(take_mutex_);

  Mutex take_mutex_;  ///< Groups are written one after the other.
  mutable Mutex chips_mutex_ DAYMARK_ACQUIRED_AFTER(take_mutex_);
  Records& records_;
  SharedRequests* shared_;
  std::unique_ptr<lanes::Verifier> verifier_;
  ChipIndex chips_ DAYMARK_GUARDED_BY(chips_mutex_);
  RequestBook book_ DAYMARK_GUARDED_BY(take_mutex_);
  std::uint64_t live_bytes_ DAYMARK_GUARDED_BY(take_mutex_) = 0;  ///< of all newest requests
  std::vector<Byte> space_ DAYMARK_GUARDED_BY(take_mutex_);       ///< what signatures cover
  std::unique_ptr<std::array<bool, renewal_group_max>> valid_ DAYMARK_GUARDED_BY(take_mutex_) =
      std::make_unique<std::array<bool, renewal_group_max>>();
  /// The requests of the group that are to be written.
  std::vector<ByteView> fresh_ DAYMARK_GUARDED_BY(take_mutex_);
  std::vector<Former> former_ DAYMARK_GUARDED_BY(take_mutex_);
};

}  // namespace daymark::authority
