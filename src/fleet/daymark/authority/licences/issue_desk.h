// Issues licences on a schedule: drafts a batch when chips are waiting for one, and collects the
// parties' signatures. It signs nothing itself.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "daymark/authority/licences/batch_desk.h"
#include "daymark/order/order_file.h"

namespace daymark::authority {

/// The state of the open draft.
struct GatheredSignatures {
  std::size_t signatures = 0;
  std::optional<Acceptance> accepted;  ///< Set once the quorum is met, which closes the draft.
};

/// Not thread-safe. References outlive the desk.
class IssueDesk {
 public:
  /// `renewals`: as in BatchStores.
  IssueDesk(BatchDesk& batches, OrderDesk& orders, const ChipIndex& chips, Clock& clock,
            RenewalDesk* renewals = nullptr)
      : batches_(batches), orders_(orders), chips_(chips), clock_(clock), renewals_(renewals) {}

  /// Drafts a batch from `terms` if one is due, and returns true if it did. Call it about once a
  /// second. A batch is due if chips have sent requests since the last one, and either `every` has
  /// passed or new chips were enrolled. It is always due once the charter's renewal period has
  /// passed, or if the terms have changed. While requests keep arriving, it waits for a limited
  /// number of calls. A new draft replaces one that nobody has signed. An enrolment does not
  /// replace the open draft, unless it was issued before that draft. For ten minutes after an
  /// outage, late requests do not wait for `every`. Errors: those of BatchDesk::draft.
  [[nodiscard]] Outcome<bool> look(std::string_view terms, Millis every);

  using Drafter = std::function<Outcome<BatchDraft>()>;
  /// The same with the caller's way to draft. While it runs, other threads may use the desk for
  /// anything but another look.
  [[nodiscard]] Outcome<bool> look_with(const Drafter& draft, std::string_view terms, Millis every);

  /// Makes the next look() draft a batch in place of any open one. The first request after that
  /// batch is also answered without waiting for `every`.
  void hurry() {
    hurry_ = Hurry::now;
    ++progress_;
  }

  /// Tells the desk that requests were still being answered at this time, so that a short restart
  /// does not count as an outage.
  void note_activity(UnixMillis at) { arrived_at_ = at; }

  /// Resets the state as after a start, because another leader may have issued batches meanwhile.
  void forget();

  /// The draft that waits for signatures, if there is one, with the signatures so far.
  [[nodiscard]] const std::optional<BatchDraft>& open() const { return open_; }

  [[nodiscard]] UnixMillis drafted_at() const { return drafted_at_; }

  /// Adds the signatures of `file`, which is the open draft with some more, and submits it when the
  /// quorum is met. The same file again gives the same answer. Errors: errc::authority_not_found
  /// where another batch or none is open; those of parse_order_file, verify_signatures and
  /// OrderDesk::submit.
  [[nodiscard]] Outcome<GatheredSignatures> add(ByteView file);

  /// When the first of the drafts since the last issued batch was made. Empty if no draft is open.
  [[nodiscard]] std::optional<UnixMillis> waiting_since() const;

  /// Records why a party's automatic signer refused the open draft. Each party's latest reason is
  /// kept until it signs or a batch is issued. Errors: errc::authority_not_found if `root` is not
  /// the open draft's, errc::order_signer_unknown if the charter has no such party.
  [[nodiscard]] Outcome<void> note_refusal(const Digest& root, const std::string& party,
                                           std::string reason);

  /// The reasons, by the name of the party.
  [[nodiscard]] const std::map<std::string, std::string>& refusals() const { return refusals_; }

 private:
  enum class Hurry { none, next_request, now };

  struct Demand {
    std::uint64_t requests = 0;  ///< Rises with every request that is taken.
    std::size_t chips = 0;
  };

  void forget_refusals(const order::Charter& charter, tlog::MemberSet signers);
  [[nodiscard]] Outcome<Demand> demand();
  [[nodiscard]] bool note_arrivals(std::uint64_t requests, Millis every);
  [[nodiscard]] bool is_due(const Demand& now, Millis every) const;
  [[nodiscard]] Outcome<void> note_enrolments();
  [[nodiscard]] bool misses_new_chip();
  [[nodiscard]] std::unique_lock<std::mutex> lock_chips();

  BatchDesk& batches_;
  OrderDesk& orders_;
  const ChipIndex& chips_;
  Clock& clock_;
  RenewalDesk* renewals_;
  std::optional<BatchDraft> open_;
  std::vector<Byte> issued_;  ///< payload of the last draft that met its quorum
  UnixMillis drafted_at_;
  UnixMillis waiting_since_;
  Hurry hurry_ = Hurry::none;
  std::string drafted_terms_;
  std::map<std::string, std::string> refusals_;
  std::size_t drafted_chips_ = 0;
  std::uint64_t drafted_for_ = 0;  ///< Demand::requests at the last draft
  bool gathering_ = false;         ///< whether the open draft has a signature
  std::uint64_t seen_ = 0;         ///< Demand::requests at the last look
  int waited_ = 0;  ///< looks in a row at which a due batch waited for arriving requests
  bool is_incomplete_ = false;  ///< Whether the open draft lacks a chip that it must have.
  UnixMillis arrived_at_;       ///< When a look last saw new requests.
  UnixMillis resumed_at_;  ///< When requests last began to arrive after a start or a long silence.
  std::uint64_t progress_ = 0;  ///< Rises with whatever outdates a draft that is being made.
};

}  // namespace daymark::authority
