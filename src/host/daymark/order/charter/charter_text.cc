// Charter from JSON.
#include "daymark/order/charter/charter_text.h"

#include <functional>

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/order/charter/charter_draft_internal.h"
#include "daymark/order/charter/charter_fields_internal.h"
#include "daymark/order/charter/charter_words_internal.h"
#include "daymark/order/errors.h"

namespace daymark::order {

namespace {

using internal::CharterDraft;

Outcome<KindSet> read_kinds(const JsonNode& node) {
  if (node.is("all")) return all_kinds;
  DAYMARK_TRY(const std::vector<JsonNode> list, node.items(order_kind_count));
  KindSet out = 0;
  for (const JsonNode& item : list) {
    DAYMARK_TRY(const std::string name, item.text());
    const auto kind = kind_named(name);
    if (!kind) return item.must_be("a kind of order");
    out |= KindSet{1} << static_cast<unsigned>(*kind);
  }
  return out;
}

Outcome<std::string_view> read_kept(const JsonNode& node, CharterDraft& draft) {
  DAYMARK_TRY(std::string text, node.text());
  return draft.keep(std::move(text));
}

/// Joins a list of lines into one text.
Outcome<std::string> read_lines(const JsonNode& node) {
  DAYMARK_TRY(const std::vector<JsonNode> list, node.items(charter_size_max));
  std::string out;
  for (const JsonNode& line : list) {
    DAYMARK_TRY(const std::string part, line.text());
    if (part.contains('\n')) return line.must_be("a single line");
    if (&line != &list.front()) out += '\n';
    out += part;
  }
  return out;
}

Outcome<std::uint32_t> read_uint32(const JsonNode& node) {
  return node.number();
}

/// Reads the required field `name` with `how`.
template <class How>
std::invoke_result_t<How, const JsonNode&> read(const JsonNode& node, std::string_view name,
                                                How how) {
  DAYMARK_TRY(const JsonNode field, node.at(name));
  return std::invoke(how, field);
}

Outcome<Party> read_party(const JsonNode& node, CharterDraft& draft) {
  Party out;
  DAYMARK_CHECK(node.has_only({"name", "role", "key", "spare", "seal", "reads"}));
  DAYMARK_TRY(const JsonNode name, node.at("name"));
  DAYMARK_TRY(out.name, read_kept(name, draft));
  DAYMARK_TRY(const JsonNode role, node.at("role"));
  DAYMARK_TRY(const std::size_t number, role.word(internal::role_words));
  out.role = static_cast<Role>(number);
  DAYMARK_TRY(out.key.bytes, read(node, "key", &JsonNode::bytes<32>));
  DAYMARK_TRY(out.spare.bytes, read(node, "spare", &JsonNode::bytes<32>));
  DAYMARK_TRY(out.seal.bytes, read(node, "seal", &JsonNode::bytes<32>));
  DAYMARK_TRY(const JsonNode reads, node.at("reads"));
  DAYMARK_TRY(out.reads, read_kinds(reads));
  return out;
}

Outcome<BeaconEntry> read_beacon(const JsonNode& node, CharterDraft& draft) {
  BeaconEntry out;
  DAYMARK_CHECK(node.has_only({"name", "operator", "key", "latitude", "longitude"}));
  DAYMARK_TRY(const JsonNode name, node.at("name"));
  DAYMARK_TRY(out.name, read_kept(name, draft));
  DAYMARK_TRY(const JsonNode run_by, node.at("operator"));
  DAYMARK_TRY(out.operator_name, read_kept(run_by, draft));
  DAYMARK_TRY(out.key.bytes, read(node, "key", &JsonNode::bytes<32>));
  DAYMARK_TRY(const JsonNode latitude, node.at("latitude"));
  DAYMARK_TRY(out.place.latitude, internal::read_degrees(latitude, 90));
  DAYMARK_TRY(const JsonNode longitude, node.at("longitude"));
  DAYMARK_TRY(out.place.longitude, internal::read_degrees(longitude, 180));
  return out;
}

Outcome<void> read_parties(const JsonNode& root, CharterDraft& draft) {
  DAYMARK_TRY(const JsonNode node, root.at("parties"));
  DAYMARK_TRY(const std::vector<JsonNode> list, node.items(parties_max));
  for (const JsonNode& item : list) {
    DAYMARK_TRY(draft.charter.parties.at(draft.charter.party_count), read_party(item, draft));
    ++draft.charter.party_count;
  }
  return {};
}

Outcome<void> read_beacons(const JsonNode& root, CharterDraft& draft) {
  DAYMARK_TRY(const JsonNode node, root.at("beacons"));
  DAYMARK_TRY(const std::vector<JsonNode> list, node.items(beacons_max));
  for (const JsonNode& item : list) {
    DAYMARK_TRY(draft.charter.beacons.at(draft.charter.beacon_count), read_beacon(item, draft));
    ++draft.charter.beacon_count;
  }
  return {};
}

Outcome<void> read_quorums(const JsonNode& root, CharterDraft& draft) {
  DAYMARK_TRY(const JsonNode node, root.at("quorums"));
  DAYMARK_TRY(const auto quorums, node.fields());
  for (const auto& [name, lines] : quorums) {
    const auto kind = kind_named(name);
    if (!kind) return lines.must_be("named after a kind of order", errc::order_kind);
    DAYMARK_TRY(std::string text, read_lines(lines));
    // An empty policy would look like a kind that is left out.
    if (text.empty()) return lines.must_be("a policy", errc::charter_malformed);
    draft.charter.quorums.at(static_cast<std::size_t>(*kind)) = draft.keep(std::move(text));
  }
  return {};
}

Outcome<Bounds> read_bounds(const JsonNode& root) {
  Bounds out;
  DAYMARK_TRY(const JsonNode node, root.at("bounds"));
  DAYMARK_CHECK(
      node.has_only({"notice", "grace", "suspension_longest", "suspension_budget", "appeal",
                     "licence_longest", "renewal", "time_age", "fence_age", "tick_drift_ppm"}));
  for (const auto& [word, member] : internal::bound_words) {
    DAYMARK_TRY(out.*member, read(node, word, &JsonNode::whole_seconds));
  }
  DAYMARK_TRY(out.tick_drift_ppm, read(node, "tick_drift_ppm", read_uint32));
  return out;
}

Outcome<Silence> read_silence(const JsonNode& root) {
  Silence out;
  DAYMARK_TRY(const JsonNode node, root.at("silence"));
  DAYMARK_CHECK(node.has_only({"action", "lapsed_longest", "sunset"}));
  DAYMARK_TRY(const JsonNode action, node.at("action"));
  DAYMARK_TRY(const std::size_t number, action.word(internal::silence_words));
  out.action = static_cast<OnSilence>(number);
  DAYMARK_TRY(out.lapsed_longest, read(node, "lapsed_longest", &JsonNode::whole_seconds));
  DAYMARK_TRY(out.sunset, read(node, "sunset", &JsonNode::time));
  return out;
}

Outcome<void> read_ended(const JsonNode& root, CharterDraft& draft) {
  const auto node = root.find("ends");
  if (!node) return {};
  if (draft.charter.edition < Edition::third) return node->must_be("left out before edition 3");
  DAYMARK_TRY(const std::vector<JsonNode> list, node->items(ended_restrictions_max));
  std::string hashes;
  for (const JsonNode& item : list) {
    DAYMARK_TRY(const Digest hash, item.bytes<sizeof(Digest)>());
    hashes += text_of(hash);
  }
  draft.charter.ends = bytes_of(draft.keep(std::move(hashes)));
  return {};
}

Outcome<void> read_charter(const JsonNode& root, CharterDraft& draft) {
  Charter& out = draft.charter;
  DAYMARK_CHECK(root.has_only({"name", "fleet", "revision", "parties", "quorums", "log", "mirrors",
                               "beacons", "faults", "bounds", "silence", "emergency_chip_hours",
                               "edition", "trial", "ends"}));
  DAYMARK_TRY(out.edition, internal::read_edition(root));
  DAYMARK_TRY(out.trial, internal::read_trial(root, out.edition));
  DAYMARK_CHECK(read_ended(root, draft));
  DAYMARK_TRY(const JsonNode name, root.at("name"));
  DAYMARK_TRY(out.name, read_kept(name, draft));
  DAYMARK_TRY(out.fleet.bytes, read(root, "fleet", &JsonNode::bytes<FleetId::size>));
  DAYMARK_TRY(out.revision, read(root, "revision", read_uint32));
  DAYMARK_CHECK(read_parties(root, draft));
  DAYMARK_CHECK(read_quorums(root, draft));
  DAYMARK_TRY(std::string log, read(root, "log", read_lines));
  out.log_policy = draft.keep(std::move(log));
  DAYMARK_TRY(std::string mirrors, read(root, "mirrors", read_lines));
  out.mirror_policy = draft.keep(std::move(mirrors));
  DAYMARK_CHECK(read_beacons(root, draft));
  DAYMARK_TRY(out.faults, read(root, "faults", read_uint32));
  DAYMARK_TRY(out.bounds, read_bounds(root));
  DAYMARK_TRY(out.silence, read_silence(root));
  DAYMARK_TRY(out.emergency_chip_hours, read(root, "emergency_chip_hours", read_uint32));
  return {};
}

}  // namespace

Outcome<std::vector<Byte>> charter_from_json(std::string_view text) {
  DAYMARK_TRY(const JsonDocument document,
              JsonDocument::parse(text, {.name = "charter", .path_is_subject = true}));
  CharterDraft draft;
  DAYMARK_CHECK(read_charter(document.root(), draft));
  return internal::finish(draft.charter);
}

}  // namespace daymark::order
