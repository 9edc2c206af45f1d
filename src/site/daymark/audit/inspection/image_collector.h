// The auditor's side of the exchange with machines that run the audit image. It serves the
// challenge, activates credentials and stores answers. See docs/spec/audit-image.md.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "daymark/base/time.h"
#include "daymark/evidence/tpm/tpm_activation.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/inventory/stocktake/image/format.h"
#include "daymark/net/http/http.h"

namespace daymark::inspection {

/// The status of an answer that was stored but does not count.
inline constexpr unsigned rejected_answer_status = 422;

struct CollectorSetup {
  std::vector<Byte> challenge_file;
  stocktake::Challenge challenge;  ///< It must demand the image.
  std::shared_ptr<const stocktake::MachineList> machines;
  crypto::SecretKey key;
  /// Stores an answer durably. It must keep an existing file of that name, and then succeed.
  std::function<Outcome<void>(const std::string& name, ByteView answer)> store;
  std::function<void(const std::string& machine, const Failure& outcome)> log;
};

/// An activation needs no state, so the collector can be restarted at any time. It is not
/// thread-safe.
class ImageCollector {
 public:
  static constexpr std::size_t answers_per_machine_max = 32;
  static constexpr std::size_t other_answers_max = 256;

  explicit ImageCollector(CollectorSetup setup);

  [[nodiscard]] net::HttpResponse handle(const net::HttpRequest& request, UnixMillis now);

 private:
  [[nodiscard]] Digest derive(std::string_view purpose,
                              const evidence::TpmActivation& activation) const;
  [[nodiscard]] Outcome<std::vector<Byte>> issue_credential(ByteView body, UnixMillis now) const;
  [[nodiscard]] Outcome<std::vector<Byte>> sign_activation(ByteView body, UnixMillis now) const;
  [[nodiscard]] net::HttpResponse take_answer(const net::HttpRequest& request);

  CollectorSetup setup_;
  Digest digest_;
  /// The stored statements. Null stands for all other senders, so they cannot crowd out a machine.
  std::map<const stocktake::ListedMachine*, std::set<Digest>> stored_;
};

}  // namespace daymark::inspection
