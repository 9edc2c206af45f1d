#include "daymark/dossier/proof.h"

#include <algorithm>
#include <array>

#include "daymark/dossier/errors.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/inventory/firmware/errors.h"

namespace daymark::dossier {

namespace {

using Commands = std::array<std::string_view, 1>;

constexpr std::array<std::string_view, 2> report_commands{
    "daymark audit compare site.challenge *.answer --save-record site.record",
    "daymark audit host --describe host.json"};
// This command prints the versions for which reference values are needed.
constexpr Commands version_commands{"daymark audit host"};
constexpr Commands bundle_commands{"daymark evidence bundle --gpu gpu0 --out gpu0.bundle"};
constexpr std::array<std::string_view, 3> stocktake_commands{
    "daymark audit new --inventory shipping.csv --window 10m --out site.challenge",
    "daymark audit answer site.challenge --out node7.answer",
    "daymark audit compare site.challenge *.answer --save-record site.record"};
constexpr Commands host_commands{"daymark audit host --json > host-audit.json"};
constexpr Commands egress_commands{"daymark audit egress --for 24h --out egress.record"};
constexpr Commands compare_commands{"daymark audit firmware site.record --against partner.json"};
constexpr Commands charter_commands{"daymark charter export fleet.charter"};
constexpr Commands usage_commands{"daymark usage report --month 2026-12 --sign december.usage"};
constexpr Commands model_commands{
    "daymark evidence sign-model llama/ --key maker.pem --out llama.sig"};
constexpr Commands statement_commands{"daymark audit dossier --form FORM --blank answers.json"};

const std::array<ProofKind, 17> all_kinds{{
    {Proof::genuine, "genuine", phrase::check_genuine, errc::dossier_shows_genuine,
     errc::dossier_lacks_genuine, errc::dossier_get_genuine, report_commands},
    {Proof::firmware, "firmware", phrase::check_firmware, errc::dossier_shows_firmware,
     errc::dossier_lacks_firmware, errc::dossier_get_firmware, version_commands},
    {Proof::place, "place", phrase::check_location, errc::dossier_shows_place,
     errc::dossier_lacks_place, errc::dossier_get_place, bundle_commands},
    {Proof::stocktake, "stocktake", phrase::check_stocktake, errc::dossier_shows_stocktake,
     errc::dossier_lacks_stocktake, errc::dossier_get_stocktake, stocktake_commands},
    {Proof::host, "host", phrase::check_host, errc::dossier_shows_host, errc::dossier_lacks_host,
     errc::dossier_get_host, host_commands},
    {Proof::egress, "egress", phrase::check_egress, errc::dossier_shows_egress,
     errc::dossier_lacks_egress, errc::dossier_get_egress, egress_commands},
    {Proof::custody, "custody", phrase::check_custody, errc::dossier_shows_custody,
     errc::dossier_lacks_custody, errc::dossier_get_custody, bundle_commands},
    {Proof::usage, "usage", phrase::check_usage, errc::dossier_shows_usage,
     errc::dossier_lacks_usage, errc::dossier_get_usage, usage_commands},
    {Proof::licence, "licence", phrase::check_licence, errc::dossier_shows_licence,
     errc::dossier_lacks_licence, errc::dossier_get_licence, bundle_commands},
    {Proof::commands, "commands", phrase::check_orders, errc::dossier_shows_commands,
     errc::dossier_lacks_commands, errc::dossier_get_commands, bundle_commands},
    {Proof::model, "model", phrase::check_models, errc::dossier_shows_model,
     errc::dossier_lacks_model, errc::dossier_get_model, model_commands},
    {Proof::statement, "statement", phrase::check_statement, errc::dossier_shows_statement,
     errc::dossier_lacks_statement, errc::dossier_get_statement, statement_commands},
    {Proof::intent, "intent", phrase::check_intent, errc::dossier_shows_intent, {}, {}, {}},
    {Proof::back_door,
     "back-door",
     phrase::check_back_door,
     errc::dossier_shows_back_door,
     {},
     {},
     {}},
    {Proof::same_firmware, "same-firmware", phrase::check_same_firmware,
     errc::dossier_shows_same_firmware, errc::measurements_limit, errc::dossier_get_same_firmware,
     compare_commands},
    {Proof::destinations, "destinations", phrase::check_destinations, errc::dossier_shows_egress,
     errc::dossier_lacks_egress, errc::dossier_get_destinations, egress_commands},
    {Proof::outside_control, "outside-control", phrase::check_outside_control,
     errc::dossier_shows_control, errc::dossier_lacks_licence, errc::dossier_get_control,
     charter_commands},
}};

}  // namespace

bool can_be_inapplicable(const ProofKind& kind) {
  return kind.is_testable() && kind.proof != Proof::statement;
}

bool needs_enrolment(Proof proof) {
  using enum Proof;
  return std::ranges::count(std::array{custody, usage, licence, commands, outside_control}, proof) >
         0;
}

std::span<const ProofKind> proof_kinds() {
  return all_kinds;
}

const ProofKind& kind_of(Proof proof) {
  return all_kinds.at(static_cast<std::size_t>(proof));
}

const ProofKind* proof_named(std::string_view name) {
  const auto found = std::ranges::find(all_kinds, name, &ProofKind::name);
  return found == all_kinds.end() ? nullptr : &*found;
}

report::Translated sentences_of(Errc code) {
  const ErrorEntry& entry = entry_of(code);
  return {std::string(entry.english), std::string(entry.simplified_chinese),
          std::string(entry.traditional_chinese)};
}

}  // namespace daymark::dossier
