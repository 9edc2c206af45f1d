// The checks that a form can ask for.
#pragma once

#include <span>
#include <string_view>

#include "daymark/base/error_table.h"
#include "daymark/report/story.h"

namespace daymark::dossier {

enum class Proof : unsigned char {
  genuine,          ///< The GPU is genuine.
  firmware,         ///< Its firmware is the maker's.
  place,            ///< It is within a region.
  stocktake,        ///< The GPUs on an inventory list are present.
  host,             ///< The host's capabilities and exposure.
  egress,           ///< The machine's outbound traffic.
  custody,          ///< Who has owned it since its enrolment.
  usage,            ///< Its hours by month.
  licence,          ///< Only a public quorum can suspend it.
  commands,         ///< It obeyed no order outside the public log.
  model,            ///< The models are signed.
  statement,        ///< A written answer.
  intent,           ///< No test can show it.
  back_door,        ///< No test can show it.
  same_firmware,    ///< Its measurements match those of comparable GPUs.
  destinations,     ///< The machine sent traffic only to declared destinations.
  outside_control,  ///< Who besides the owner can stop, limit or locate it.
};

/// Describes one check. The Errc members select sentences from the error table.
struct ProofKind {
  Proof proof = Proof::genuine;
  std::string_view name;  ///< The name in forms and JSON, such as "back-door".
  report::Translated title;
  Errc shows;  ///< What a proof shows or, if the check is untestable, why no test can show it.
  Errc lacks;  ///< What even a proof does not show.
  Errc get;    ///< How to obtain the evidence.
  /// The commands that produce the evidence. FORM is a placeholder for the form's name.
  std::span<const std::string_view> commands;

  [[nodiscard]] bool is_testable() const { return commands.data() != nullptr; }
};

/// True if a submitter may declare the check not applicable.
[[nodiscard]] bool can_be_inapplicable(const ProofKind& kind);

/// True if only GPUs that are enrolled under a charter have evidence for the check.
[[nodiscard]] bool needs_enrolment(Proof proof);

/// All checks, in the order of Proof.
[[nodiscard]] std::span<const ProofKind> proof_kinds();

[[nodiscard]] const ProofKind& kind_of(Proof proof);

/// Returns null if no check has this name.
[[nodiscard]] const ProofKind* proof_named(std::string_view name);

/// The error table's sentence for `code`, in all three languages.
[[nodiscard]] report::Translated sentences_of(Errc code);

}  // namespace daymark::dossier
