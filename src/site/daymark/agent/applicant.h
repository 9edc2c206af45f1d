// Requests the enrolment of a GPU whose parties sign on other machines, and waits for them.
#pragma once

#include <functional>

#include "daymark/agent/enrolment.h"

namespace daymark::agent {

/// Which charter a GPU may be enrolled under, and when it asks. By default it asks at once, and
/// only its governor checks the enrolment, against a fixed maker's key.
struct EnrolmentPolicy {
  /// If this is set, the authority's charter must be this one, or follow from it through logged
  /// amendments that have taken effect. `clock` and `set_maker` are then required.
  std::vector<Byte> trusted_charter;
  Clock* clock = nullptr;
  /// Receives the maker's key of each charter that was proved.
  std::function<Outcome<void>(const crypto::PublicKey& maker)> set_maker;
  std::function<bool()> may_ask;  ///< If this is set, no request is sent until it returns true.
};

/// Not thread-safe. The referenced objects must outlive it.
class Applicant {
 public:
  Applicant(governor::Client& chip, const authority::AuthorityClient& authority, ChipLabel label)
      : chip_(chip), authority_(authority), label_(std::move(label)) {}

  Applicant(governor::Client& chip, const authority::AuthorityClient& authority, ChipLabel label,
            EnrolmentPolicy policy)
      : chip_(chip), authority_(authority), label_(std::move(label)), policy_(std::move(policy)) {}

  /// Takes one step towards the enrolment, and returns true once the GPU is enrolled. It may be
  /// called every second, and returns the same result until something changes. Errors: those of the
  /// authority and the governor; errc::order_charter if the authority's charter does not follow
  /// from the trusted one.
  [[nodiscard]] Outcome<bool> step();

 private:
  [[nodiscard]] Outcome<void> adopt_charter(const ChipId& chip, const std::vector<Byte>& charter);
  [[nodiscard]] Outcome<bool> take_order(const ChipId& chip, const std::vector<Byte>& charter);

  governor::Client& chip_;
  const authority::AuthorityClient& authority_;
  ChipLabel label_;
  EnrolmentPolicy policy_;
  std::vector<Byte> adopted_;  ///< The last charter that was proved.
};

}  // namespace daymark::agent
