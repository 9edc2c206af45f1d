// daymark inbox [show|sign|decline]: what waits for a party's signature.
#include "daymark/authority/client/inbox.h"

#include <string>

#include "common/amending.h"
#include "common/commands.h"
#include "common/options.h"
#include "common/order_summary.h"
#include "common/proposing.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/client/denial.h"
#include "daymark/authority/client/join_requests.h"
#include "daymark/authority/health/expiries.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/order/errors.h"

namespace daymark::cli {

namespace {

using client::InboxItem;
using client::InboxState;

std::string party_list_text(const order::Charter& charter, tlog::MemberSet parties) {
  return fmt::to_string(fmt::join(client::party_names(charter, parties), ", "));
}

/// Warns if the serial number of a GPU to be admitted belongs to another chip ID, whose
/// restrictions would not apply to it. The text is empty for other items.
std::string admission_warning(const InboxItem& item, const authority::AuthorityClient& server) {
  if (item.type != client::InboxType::admission) return {};
  if (client::search_chips(server, item.admission.serial))
    return client::serial_warnings(server, item.admission);
  return "Warning: the authority did not say whether this serial number belongs to a suspended or "
         "denied GPU.\n";
}

OrderSummary explain_admission(const InboxItem& item, const order::Charter& charter,
                               const authority::AuthorityClient& server) {
  const authority::Admission& admission = item.admission;
  const std::string host = sanitise(client::chip_label(server, crypto::chip_id(admission.chip)));
  const std::string warning = admission_warning(item, server);
  const std::string chip = client::chip_id_text(admission);
  return {
      {{"kind", "enrol"},
       {"chip", chip},
       {"model", admission.model},
       {"serial", admission.serial},
       {"host", host},
       {"warning", warning},
       {"charter", to_hex(charter.hash)}},
      fmt::format("enrol: puts a GPU under this charter\n  chip ID {}\n  model {}\n  serial number "
                  "{}\n{}The maker vouches that this GPU is genuine, and the owner consents to the "
                  "charter for it.\nIt takes effect as soon as the quorum is met.\n{}",
                  chip, sanitise(admission.model), sanitise(admission.serial),
                  host.empty() ? "" : "  name " + host + ", as reported by its host\n", warning)};
}

Outcome<OrderSummary> explain_order(const InboxItem& item, const order::OrderFile& file,
                                    const authority::AuthorityClient& server,
                                    const client::Signing& signing, Language language) {
  if (item.state == InboxState::invalid) return OrderSummary{nullptr, item.summary + "\n"};
  order::Charter charter = signing.charter;
  if (!item.former_charter.empty()) {
    DAYMARK_TRY(charter, about(order::parse_charter(item.former_charter), server.url()));
  }
  const bool is_live = item.state != InboxState::overtaken;
  DAYMARK_TRY(OrderSummary out,
              summarise_order(file, charter, is_live ? std::optional(signing.now) : std::nullopt,
                              language));
  if (!is_live) return out;
  DAYMARK_CHECK(add_review(out, file, charter, server, language));
  return out;
}

/// The fields of an item that need no further request.
nlohmann::ordered_json inbox_item_json(const InboxItem& item, const client::Signing& signing) {
  const order::Charter& charter = signing.charter;
  return {{"id", to_hex(item.id)},
          {"type", name_of(item.type)},
          {"kind", order::name_of(item.kind)},
          {"state", name_of(item.state)},
          {"for_me", (client::parties_of(signing) & item.waits_for) != 0},
          {"summary", item.summary},
          {"signed_by", client::party_names(charter, item.signed_by)},
          {"declined_by", client::party_names(charter, item.declined_by)},
          {"waits_for", client::party_names(charter, item.waits_for)},
          {"needed", item.needed},
          {"problem", item.problem}};
}

/// The ID, the summary, and who is missing or why the item is closed.
std::string inbox_item_lines(const InboxItem& item, const order::Charter& charter) {
  std::string out = fmt::format("{}\n  {}\n  ", to_hex(item.id), item.summary);
  if (item.signed_by != 0) out += "Signed by " + party_list_text(charter, item.signed_by) + ". ";
  if (item.declined_by != 0 && item.state != InboxState::blocked) {
    out += "Declined by " + party_list_text(charter, item.declined_by) + ". ";
  }
  if (item.state != InboxState::open) return out + item.problem + "\n";
  return out + (item.needed.empty() ? "It has its quorum; sign it again to submit it.\n"
                                    : "It needs " + item.needed + ".\n");
}

/// Explains everything that a signature would agree to. For a licence batch it fetches and checks
/// every licence and denial. Errors: those of client::review_batch.
Outcome<OrderSummary> explain_item(const InboxItem& item, const authority::AuthorityClient& server,
                                   const client::Signing& signing, Language language) {
  const order::Charter& charter = signing.charter;
  OrderSummary out;
  if (item.type == client::InboxType::admission || !item.file) {
    out = explain_admission(item, charter, server);
  } else {
    DAYMARK_TRY(out, explain_order(item, *item.file, server, signing, language));
  }
  out.text += fmt::format("Charter in force: \"{}\", revision {}, fingerprint {}\n",
                          sanitise(charter.name), charter.revision, to_hex(charter.hash));
  return out;
}

struct InboxOptions {
  std::vector<std::string> keys;
  AuthorityAccess authority;
  std::string charter;
  bool all = false;
  bool ends_fence = false;
  std::string id;
  std::vector<std::string> ids;
};

struct OpenedInbox {
  std::unique_ptr<PartyConnection> party;
  client::Inbox inbox;
};

/// Proves the charter in force from --charter, or from the local installation's first charter.
Outcome<void> check_charter_history(const InboxOptions& options, PartyConnection& party) {
  DAYMARK_TRY(const auto trusted, options.charter.empty() ? home_charter(options.authority)
                                                          : optional_charter(options.charter));
  if (!trusted || equal(*trusted, party.charter().encoded)) return {};
  DAYMARK_TRY(const client::CharterHistory history,
              client::fetch_charter_history(party.client(), *trusted, party.signing().now));
  if (equal(history.in_force, party.charter().encoded)) return {};
  return refuse(errc::order_charter, party.client().url());
}

Outcome<OpenedInbox> open_inbox(const InboxOptions& options, const Session& session) {
  auto party = PartyConnection::open(options.authority, options.keys, session);
  if (!party && party.error().error.code == errc::order_signer_unknown) {
    return refuse(errc::usage_wrong, "--key", party.error().subject + ": " + party.error().detail);
  }
  if (!party) return std::unexpected(party.error());
  OpenedInbox out{*std::move(party), {}};
  if (out.party->client().access().bearer.empty()) {
    return refuse(errc::usage_wrong, "--key",
                  "Specify a party's signing key with --key, or the operator's credential with "
                  "--credential.");
  }
  DAYMARK_CHECK(check_charter_history(options, *out.party));
  DAYMARK_TRY(out.inbox, client::fetch_inbox(out.party->client(), out.party->signing()));
  return out;
}

std::string inbox_section(std::string_view title, const std::string& items) {
  return items.empty() ? "" : fmt::format("{}:\n{}\n", title, items);
}

/// Sets "expiries" in `document`, and returns the lines for those that are due.
std::string add_expiries(PartyConnection& party, nlohmann::ordered_json& document,
                         Language language) {
  const UnixMillis now = party.signing().now;
  const auto report =
      authority::fetch_problems(party.client()).value_or(authority::ProblemReport{});
  std::string out;
  document["expiries"] = nlohmann::ordered_json::array();
  for (const authority::Expiry& one : authority::list_expiries(report, party.charter())) {
    // Backups are the operator's task, and not a party's.
    if (one.kind == authority::ExpiryKind::backup) continue;
    document["expiries"].push_back(
        {{"kind", name_of(one.kind)}, {"at", to_rfc3339(one.at)}, {"due", one.is_due(now)}});
    if (one.is_due(now)) {
      out += fmt::format("{} {}\n", in_language(one.text(now), language),
                         in_language(one.fix(now), language));
    }
  }
  return out;
}

Outcome<Exit> list_inbox(const InboxOptions& options, const Session& session) {
  DAYMARK_TRY(const OpenedInbox opened, open_inbox(options, session));
  const client::Signing signing = opened.party->signing();
  const tlog::MemberSet own = client::parties_of(signing);
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  std::string mine;
  std::string others;
  std::string closed;
  std::size_t hidden = 0;
  for (const client::InboxItem& item : opened.inbox.items) {
    const bool is_mine = (item.waits_for & own) != 0;
    if (!options.all && !is_mine && (item.declined_by & own) != 0) {
      ++hidden;
      continue;
    }
    items.push_back(inbox_item_json(item, signing));
    std::string& not_mine = item.state == client::InboxState::open ? others : closed;
    const std::string warning = is_mine ? admission_warning(item, opened.party->client()) : "";
    if (!warning.empty()) items.back()["warning"] = warning;
    (is_mine ? mine : not_mine) += inbox_item_lines(item, signing.charter) + warning;
  }
  std::string text = inbox_section("Waiting for your signature", mine) +
                     inbox_section("Waiting for other parties", others) +
                     inbox_section("Can no longer take effect", closed);
  text += mine.empty() ? "Nothing is waiting for your signature.\n"
                       : "Read an item with `daymark inbox show ID`. Then run `daymark inbox sign "
                         "ID` or `daymark inbox decline ID`.\n";
  if (hidden != 0) text += fmt::format("Declined by you: {}. Add --all to list them.\n", hidden);
  text += client::open_case_lines(opened.party->client());
  nlohmann::ordered_json out{{"parties", client::party_names(signing.charter, own)},
                             {"items", items}};
  text += add_expiries(*opened.party, out, session.language());
  session.print(out, text);
  return Exit::success;
}

/// An order is valid only under the charter that it names (PROTOCOL §2.2).
std::string pending_amendment_note(const client::Inbox& inbox, const client::InboxItem& item) {
  const bool is_affected =
      item.state == client::InboxState::open && order::is_restriction(item.kind);
  if (inbox.amendment_at.value == 0 || !is_affected) return {};
  return fmt::format(
      "Warning: an amendment takes effect at {}, and this proposal can no longer be completed "
      "then.\n",
      to_rfc3339(inbox.amendment_at));
}

Outcome<Exit> show_inbox_item(const InboxOptions& options, const Session& session) {
  DAYMARK_TRY(const OpenedInbox opened, open_inbox(options, session));
  DAYMARK_TRY(const client::InboxItem* const item, client::find_item(opened.inbox, options.id));
  const client::Signing signing = opened.party->signing();
  const authority::AuthorityClient& server = opened.party->client();
  DAYMARK_TRY(const OrderSummary summary, explain_item(*item, server, signing, session.language()));
  nlohmann::ordered_json out = inbox_item_json(*item, signing);
  out["order"] = summary.json;
  std::string text = summary.text + pending_amendment_note(opened.inbox, *item) + "\n" +
                     inbox_item_lines(*item, signing.charter);
  if (item->state == client::InboxState::open) {
    text += "To sign it, run:\n  " + inbox_sign_command(item->id, server) + "\n";
  }
  session.print(out, text);
  return Exit::success;
}

/// An item that is about to be signed. It has no `item` if the order was submitted earlier.
struct ReviewedItem {
  std::string id;
  const client::InboxItem* item = nullptr;
  OrderSummary summary;
};

Outcome<ReviewedItem> review_item(const std::string& id, const OpenedInbox& opened, bool ends_fence,
                                  const Session& session) {
  // An authority could prepare two orders whose IDs start alike, show one and get the other signed.
  if (!from_hex_fixed<sizeof(Digest)>(id)) {
    return refuse(errc::usage_wrong, "ID",
                  fmt::format("Signing needs all 64 digits of the ID, not {}. `daymark inbox` "
                              "prints them.",
                              sanitise(id)));
  }
  const client::Signing signing = opened.party->signing();
  const authority::AuthorityClient& server = opened.party->client();
  const Outcome<const client::InboxItem*> item = client::find_item(opened.inbox, id);
  if (!item && server.get("/orders/" + id)) return ReviewedItem{id, nullptr, {}};
  if (!item) return std::unexpected(item.error());
  DAYMARK_CHECK(client::check_signable(**item, signing));
  DAYMARK_TRY(OrderSummary summary, explain_item(**item, server, signing, session.language()));
  if (const auto& file = (*item)->file) {
    DAYMARK_CHECK(
        guard_order_geofences(server, *file, {.ends = ends_fence}, summary.json, session));
  }
  summary.text += pending_amendment_note(opened.inbox, **item);
  return ReviewedItem{id, *item, std::move(summary)};
}

Outcome<OrderSummary> sign_reviewed(const ReviewedItem& reviewed, PartyConnection& party,
                                    Language language) {
  if (reviewed.item == nullptr) {
    return OrderSummary{{{"id", reviewed.id}, {"submitted", true}},
                        fmt::format("Order {} has already been submitted.\n", reviewed.id)};
  }
  DAYMARK_TRY(const client::ProposalResult result,
              client::sign_item(party.client(), *reviewed.item, party.signing()));
  OrderSummary out{proposal_json(result, party.client()),
                   proposal_text(result, party.client(), language)};
  out.json["order"] = reviewed.summary.json;
  return out;
}

/// Every item is checked and shown before the first one is signed.
Outcome<Exit> sign_inbox_items(const InboxOptions& options, const Session& session) {
  DAYMARK_TRY(const OpenedInbox opened, open_inbox(options, session));
  std::vector<ReviewedItem> reviewed;
  for (const std::string& id : options.ids) {
    DAYMARK_TRY(reviewed.emplace_back(),
                review_item(ascii_lower(id), opened, options.ends_fence, session));
  }
  for (const ReviewedItem& one : reviewed)
    if (one.item != nullptr) opened.party->show(one.item->id, one.summary);
  if (std::ranges::any_of(reviewed, &ReviewedItem::item)) DAYMARK_CHECK(opened.party->confirm());
  nlohmann::ordered_json out{{"items", nlohmann::ordered_json::array()}};
  std::string text;
  for (const ReviewedItem& one : reviewed) {
    const Outcome<OrderSummary> done = sign_reviewed(one, *opened.party, session.language());
    if (!done && text.empty()) return std::unexpected(done.error());
    if (!done) {
      session.log(one.id + ": " + describe(done.error(), session.language()));
      out["error"] = error_json(done.error().error.code, session.language());
      break;
    }
    out["items"].push_back(done->json);
    text += (text.empty() ? "" : "\n") + done->text;
  }
  session.print(out, text);
  return out.contains("error") ? Exit::not_done : Exit::success;
}

Outcome<Exit> decline_inbox_item(const InboxOptions& options, const Session& session) {
  DAYMARK_TRY(const OpenedInbox opened, open_inbox(options, session));
  DAYMARK_TRY(const client::InboxItem* item, client::find_item(opened.inbox, options.id));
  const client::Signing signing = opened.party->signing();
  const authority::AuthorityClient& server = opened.party->client();
  DAYMARK_TRY(const tlog::MemberSet parties, client::decline_item(server, *item, signing));
  DAYMARK_TRY(const client::Inbox after, client::fetch_inbox(server, signing));
  item = client::find_item(after, to_hex(item->id)).value_or(item);
  session.print(inbox_item_json(*item, signing),
                fmt::format("{}It is no longer listed for {}. You can still sign it while it "
                            "lasts; `daymark inbox --all` lists it.\n",
                            inbox_item_lines(*item, signing.charter),
                            fmt::join(client::party_names(signing.charter, parties), ", ")));
  return Exit::success;
}

void add_inbox_options(CLI::App& command, InboxOptions& options) {
  add_party_keys_option(command, options.keys)->allow_extra_args(false);
  command.add_option("--charter", options.charter,
                     "A charter of the fleet that you trust, from which the charter in force is "
                     "proved (default: the local installation's)");
  add_authority_options(command, options.authority);
}

}  // namespace

void define_inbox(CLI::App& command, Session& session) {
  auto options = std::make_shared<InboxOptions>();
  command.require_subcommand(0, 1);
  command.add_flag("--all", options->all, "Also list the items that you have declined");
  add_inbox_options(command, *options);
  command.footer("Example: daymark inbox --key owner.key");
  command.final_callback([&command, options, &session] {
    if (!command.get_subcommands().empty()) return;
    session.run([&] { return list_inbox(*options, session); });
  });
  CLI::App* show = command.add_subcommand("show", "Explain what an item does, and when");
  add_required(*show, "id", options->id, "The item's ID, or its first digits");
  add_inbox_options(*show, *options);
  show->footer("Example: daymark inbox show 4f1c --key owner.key");
  session.on_run(*show, [options, &session] { return show_inbox_item(*options, session); });
  CLI::App* sign = command.add_subcommand(
      "sign", "Sign items. The authority submits each one when its quorum is met");
  add_required(*sign, "ids", options->ids, "The items' IDs, each with all 64 digits");
  add_end_fence_option(*sign, options->ends_fence);
  session.add_yes_option(*sign);
  add_inbox_options(*sign, *options);
  sign->footer("Example: daymark inbox sign 4f1c… --key owner.key");
  session.on_run(*sign, [options, &session] { return sign_inbox_items(*options, session); });
  CLI::App* decline = command.add_subcommand(
      "decline", "Decline to sign an item. The other parties can still sign it");
  add_required(*decline, "id", options->id, "The item's ID, or its first digits");
  add_inbox_options(*decline, *options);
  decline->footer("Example: daymark inbox decline 4f1c --key owner.key");
  session.on_run(*decline, [options, &session] { return decline_inbox_item(*options, session); });
}

}  // namespace daymark::cli
