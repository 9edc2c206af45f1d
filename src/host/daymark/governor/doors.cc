#include "daymark/governor/doors.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace daymark::governor {

namespace {

constexpr PartSet set_of(std::initializer_list<Part> parts) {
  PartSet out = 0;
  for (const Part part : parts)
    out |= PartSet{1} << static_cast<unsigned>(part);
  return out;
}

constexpr std::array<std::string_view, part_count> part_names{
    "nonce",       "lifecycle",      "charter",  "chip position", "fleet position", "checkpoint",
    "licence",     "allowance used", "denial",   "request",       "latest orders",  "suspension",
    "order chain", "policy",         "firmware", "grace",         "emergency",      "ledger",
    "refusals",    "clock",          "session",  "permit"};

/// The parts that can change whenever the chip learns the time, because orders, pending terms and
/// charters start and end.
constexpr PartSet due =
    set_of({Part::life, Part::charter, Part::fleet_position, Part::licence, Part::request,
            Part::places, Part::suspension, Part::taken, Part::policy, Part::firmware, Part::grace,
            Part::clock, Part::permit, Part::denial});
/// Every order is recorded, and its log time can make timed changes due.
constexpr PartSet any_order = due | set_of({Part::own_position, Part::checkpoint});

constexpr std::string_view anybody = "any caller";
constexpr std::string_view any_life = "None.";

constexpr std::array<Door, op_max + 2> message_table{{
    {1, "identify", anybody, any_life, 0},
    {2, "charter", anybody, "The chip has a charter.", 0},
    {3, "status", anybody, any_life, 0},
    {4, "attest", anybody,
     "The nonce has 8 to 64 bytes. There are at most 4 submodules, all different.", 0},
    {5, "enrol_begin", anybody, "The chip is unprovisioned.", set_of({Part::nonce})},
    {6, "enrol_answer", anybody,
     "The chip is unprovisioned and has drawn a nonce. The charter is well formed. The answer "
     "alone commits nobody.",
     0},
    {7, "enrol", "the maker, the owner and the charter's quorum",
     "The chip is unprovisioned and has drawn a nonce. The order has the maker's voucher, the "
     "owner's consent, this chip's answer and its quorum. It is logged and cosigned by the "
     "witnesses and a mirror. Restrictions that it carries need the owner's signature.",
     set_of({Part::nonce, Part::life, Part::charter, Part::own_position, Part::checkpoint,
             Part::taken, Part::clock, Part::places, Part::suspension, Part::policy,
             Part::denial})},
    {8, "apply", "the quorum for the kind of order, the log, the witnesses and a mirror",
     "The chip is enrolled. The order is valid and logged under the charter that was then in "
     "force, and is for the fleet or this chip. The next table has further conditions.",
     0},
    {9, "renew", anybody, "The chip is enrolled.", set_of({Part::request})},
    {10, "accept_leaf", "the licence quorum, the log and the witnesses",
     "The chip is enrolled, and the leaf is in a proven batch. The leaf is for this chip, answers "
     "the open request, permits some work, lasts no longer than the charter allows, and names no "
     "order that the chip lacks.",
     due | set_of({Part::used, Part::emergency, Part::checkpoint})},
    {11, "permit", anybody,
     "The chip is neither suspended nor lapsed, and no other job is running. The licence and "
     "policy allow the level, program, size and class. Time remains before any announced "
     "restriction.",
     set_of({Part::permit, Part::grace, Part::refusals})},
    {12, "permit_renew", anybody, "The job is running, and the conditions of `permit` are met.",
     set_of({Part::permit, Part::grace, Part::refusals})},
    {13, "permit_end", anybody, "The job is running.", set_of({Part::permit, Part::grace})},
    {14, "record_usage", anybody,
     "The chip is enrolled. The record starts no earlier than the end of the previous one, ends at "
     "most an hour after the chip's time, and does not exceed the chip's peak rate.",
     set_of({Part::ledger, Part::used, Part::licence, Part::grace})},
    {15, "range_open", anybody, "The chip is enrolled, and the charter lists the beacon.",
     set_of({Part::session})},
    {16, "range_accept", "the beacon", "The chip is enrolled, and a session is open.",
     set_of({Part::session})},
    {17, "range_answer", anybody, "The chip is enrolled, and the session has a key.", 0},
    {18, "range_receipt", "the beacon (at most f operators may lie)",
     "The chip is enrolled, and a session is open. The receipt names this chip, the beacon's "
     "location and the session's nonce.",
     due | set_of({Part::session})},
    {19, "appeal", "the owner, the log and the witnesses",
     "The chip is enrolled. The suspension is announced or active, and the appeal precedes its "
     "end.",
     set_of({Part::suspension})},
    {20, "emergency", "the owner",
     "The chip is enrolled, has had a licence and is not suspended. The grant is for this chip and "
     "states what was granted before. The grants since the last accepted licence stay within the "
     "charter's hours.",
     set_of({Part::grace, Part::emergency})},
    {23, "finding", "the quorum of a suspension, the log, the witnesses and a mirror",
     "The chip's charter is of the third edition. The finding denies, is about this chip or the "
     "fleet, and was logged within 14 days of its decision under the charter that was then in "
     "force.",
     due},
    {24, "edition", anybody, any_life, 0},
}};

constexpr std::array<Door, order::order_kind_count> order_table{{
    {1, "enrol", "see message 7", "Always refused by `apply`. Use message 7.", 0},
    {2, "license", "see message 10", "Always refused by `apply`. Use message 10.", 0},
    {3, "policy", "its quorum, with at least two parties",
     "The most recently issued order counts. It takes effect after the notice period.", any_order},
    {4, "firmware", "its quorum, with at least two parties",
     "It has two build attestations. The most recently issued order counts.", any_order},
    {5, "suspend", "its quorum, with at least two parties",
     "It names this chip or the fleet, and ends within the charter's limit. The most recently "
     "issued order counts. A confirmation names an appeal.",
     any_order},
    {6, "resume", "its quorum (the log proof may follow later)",
     "It names this chip or the fleet. It lifts suspensions that were issued before it or in the "
     "same second. A restoration ends denials instead.",
     any_order},
    {7, "transfer", "its quorum, with at least two parties, and the new owner",
     "It names this chip. The first logged transfer counts.", any_order},
    {8, "amend", "the current charter's quorum, including the owner",
     "It carries the next revision of this fleet's charter. The first logged amendment counts.",
     any_order},
    {9, "release", "the owner, one more party and the log (first edition: only its quorum)",
     "It names this chip.", any_order},
}};

/// Checks that each number appears once and in sequence, so that every message type has an entry.
/// The two numbers after op_max belong to the image messages.
template <std::size_t N>
consteval bool complete(const std::array<Door, N>& table) {
  for (std::size_t i = 0; i < N; ++i)
    if (table[i].number != i + (i < op_max ? 1 : 3) || table[i].name.empty()) return false;
  return true;
}

static_assert(complete(message_table));
static_assert(complete(order_table));
static_assert(static_cast<std::uint8_t>(Op::edition) == message_table.back().number);
static_assert(static_cast<std::size_t>(Part::permit) + 1 == part_count);
// Checks the names of the entries whose numbers are easy to confuse.
static_assert(message_table[static_cast<std::size_t>(Op::apply) - 1].name == "apply");
static_assert(message_table[static_cast<std::size_t>(Op::range_receipt) - 1].name ==
              "range_receipt");

bool same(const Terms& a, const Terms& b) {
  return a.held == b.held && a.from == b.from && a.leaf.id == b.leaf.id;
}

bool same(const Policy& a, const Policy& b) {
  return a.held == b.held && a.order == b.order;
}

bool same(const ApprovedFirmware& a, const ApprovedFirmware& b) {
  return a.held == b.held && a.image == b.image;
}

bool same(const Suspension& a, const Suspension& b) {
  return a.held == b.held && a.order == b.order && a.binds_at == b.binds_at && a.since == b.since &&
         a.term == b.term && a.confirmed == b.confirmed && a.ended_early == b.ended_early;
}

bool same(const DenialPeriod& a, const DenialPeriod& b) {
  return a.held == b.held && a.finding == b.finding && a.until == b.until;
}

bool same(const Mark& a, const Mark& b) {
  return a.issued == b.issued && a.order == b.order;
}

template <class List>
bool same_list(const List& a, const List& b) {
  return std::ranges::equal(a, b, [](const auto& x, const auto& y) { return same(x, y); });
}

bool same_charters(const State& a, const State& b) {
  return equal(a.charter, b.charter) && equal(a.other, b.other) && a.other_role == b.other_role;
}

bool same_licences(const State& a, const State& b) {
  return same(a.current, b.current) && same(a.next, b.next) && a.last_leaf == b.last_leaf &&
         a.lease.not_after == b.lease.not_after && a.licence_chain == b.licence_chain;
}

std::string listed(PartSet parts) {
  std::string out;
  for (std::size_t i = 0; i < part_count; ++i) {
    if ((parts >> i & 1U) == 0) continue;
    out += (out.empty() ? "" : ", ") + std::string(part_names[i]);
  }
  return out.empty() ? "nothing" : out;
}

/// The parts in `due` share one name, which the page defines.
std::string changed_by(const Door& door) {
  if (door.name == "apply") return "depends on the kind (next table)";
  if ((door.changes & due) != due) return listed(door.changes);
  const PartSet rest = door.changes & ~due;
  return rest == 0 ? "timed parts" : "timed parts, " + listed(rest);
}

std::string row(const Door& door) {
  return fmt::format("| {} `{}` | {} | {} | {} |\n", door.number, door.name, door.who, door.needs,
                     changed_by(door));
}

constexpr std::string_view head = R"(# Messages that a chip accepts

This page lists every message that a chip's governor accepts, and what each can change.
[The governor](../spec/governor.md) specifies their encoding. The page is generated by
`explore --command-list` from `src/host/daymark/governor/doors.cc`. A test fails if the page is out
of date, and [model checking](../design/model-checking.md) fails if a message changes anything that
its row does not list.

Anyone with access to the channel may send any message. Authority comes only from the signatures and
proofs inside it. A refused message changes nothing except the record of refusals.

No message changes the chip's key, the maker's key, the digest of the running image, the assurance
level or the peak rate. No message decreases the save counter, reads a private key or sets a clock.
Before each message, the chip reads its own timer and applies any change that has become due.

The tables name parts of the chip's state. `nonce` is the enrolment nonce, `request` is the open
renewal request, and `session` is a session with a beacon. `lifecycle` records whether the chip is
unprovisioned, enrolled or released. The two positions are those in the order streams, and
`latest orders` holds the latest order of each kind.

)";

/// A message that only firmware accepts. It changes no part of the governor's state.
struct ImageDoorRow {
  std::string_view name;
  std::string_view needs;
  std::string_view changes;
};

constexpr std::array<ImageDoorRow, 2> image_doors{{
    {"21 `image_piece`",
     "A proven `firmware` order has taken effect, and its image is not running yet. Pieces arrive "
     "in sequence.",
     "the inactive flash slot, but not which image starts"},
    {"22 `image_statement`", "The nonce has 8 to 64 bytes.", "nothing"},
}};

constexpr std::string_view image_head = R"(
## Messages to the image

Only a chip that runs the governor as firmware accepts these messages. A governor on a host refuses
both. They change none of the state listed above.

)";

constexpr std::string_view image_foot = R"(
The maker's image starts until the running image seals a record that a `firmware` order has taken
effect and the approved image is in a slot. The chip then tries the new image up to three times.
Once the new image has answered a request, no earlier image ever starts again
([Firmware](../design/firmware.md)).
)";

constexpr std::string_view columns =
    "Authorised by | Conditions | Can change only |\n"
    "| --- | --- | --- | --- |\n";

}  // namespace

std::span<const Door> message_doors() {
  return message_table;
}

std::span<const Door> order_doors() {
  return order_table;
}

std::string_view name_of(Part part) {
  return part_names[static_cast<std::size_t>(part)];
}

PartSet changed_parts(const State& a, const State& b) {
  PartSet out = 0;
  const auto note = [&](Part part, bool unchanged) {
    if (!unchanged) out |= set_of({part});
  };
  note(Part::nonce, a.nonce_drawn == b.nonce_drawn && a.enrol_nonce == b.enrol_nonce);
  note(Part::life, a.life == b.life);
  note(Part::charter, same_charters(a, b));
  note(Part::own_position, a.own == b.own);
  note(Part::fleet_position, a.fleet == b.fleet);
  note(Part::checkpoint, a.checkpoint.size == b.checkpoint.size);
  note(Part::licence, same_licences(a, b));
  note(Part::used, a.lease.used == b.lease.used);
  note(Part::denial, a.denial.id == b.denial.id && same_list(a.third.denials, b.third.denials) &&
                         a.third.findings_until == b.third.findings_until);
  note(Part::request, a.request_held == b.request_held && a.request == b.request);
  note(Part::places, same_list(a.marks, b.marks));
  note(Part::suspension,
       same_list(a.suspensions, b.suspensions) && a.served_count == b.served_count);
  note(Part::taken, a.taken == b.taken);
  note(Part::policy, same(a.policy, b.policy) && same(a.next_policy, b.next_policy));
  note(Part::firmware, same(a.firmware, b.firmware) && same(a.next_firmware, b.next_firmware));
  note(Part::grace, a.grace_left == b.grace_left && a.lapsed_since == b.lapsed_since);
  note(Part::emergency,
       a.emergency.granted == b.emergency.granted && a.emergency.newest == b.emergency.newest);
  note(Part::ledger, a.ledger.head().size == b.ledger.head().size && a.usage_end == b.usage_end);
  note(Part::refusals, a.refusal_total == b.refusal_total);
  return out;
}

std::string print_doors() {
  std::string out{head};
  out += "The *timed parts* can change whenever the chip learns the time: " + listed(due) + ".\n\n";
  out += "## Messages\n\n| Message | " + std::string(columns);
  for (const Door& door : message_table)
    out += row(door);
  out += "\n## Orders inside `apply`\n\n";
  out += "The charter that the order names defines the parties and quorums.\n\n| Order | ";
  out += columns;
  for (const Door& door : order_table)
    out += row(door);
  out +=
      "\n`clock`, `session` and `permit` are lost when power is lost. `refusals` is saved with "
      "the next\nchange. Everything else is saved before the chip responds.\n";
  out += std::string(image_head) + "| Message | " + std::string(columns);
  for (const ImageDoorRow& door : image_doors) {
    out += fmt::format("| {} | any caller | {} | {} |\n", door.name, door.needs, door.changes);
  }
  out += image_foot;
  return out;
}

}  // namespace daymark::governor
