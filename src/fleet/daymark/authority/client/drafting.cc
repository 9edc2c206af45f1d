#include "daymark/authority/client/drafting.h"

#include <algorithm>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/order/check_order.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/draft.h"

namespace daymark::client {

namespace {

using order::OrderKind;

constexpr Millis default_policy_duration = days(90);

Outcome<nlohmann::json> fetch_json(const authority::AuthorityClient& server,
                                   const std::string& path) {
  DAYMARK_TRY(const std::string body, server.get(path));
  return about(parse_json(body), server.url() + path);
}

Outcome<Digest> digest_field(const nlohmann::json& answer, const char* name) {
  const auto text = required_text_field(answer, name);
  const auto bytes = from_hex_fixed<sizeof(Digest)>(text.value_or(""));
  if (!bytes) return refuse(errc::json_malformed, "authority", name);
  return *bytes;
}

Outcome<order::StreamHead> stream_head(const nlohmann::json& answer, const char* seq,
                                       const char* hash) {
  if (!answer.contains(seq) || !answer.at(seq).is_number_unsigned()) {
    return refuse(errc::json_malformed, "authority", seq);
  }
  order::StreamHead out;
  out.seq = answer.at(seq).get<std::uint64_t>();
  DAYMARK_TRY(out.hash, digest_field(answer, hash));
  return out;
}

/// Returns `now`, or the second after the authority's newest order if that is later: which of two
/// orders from the same second wins is arbitrary. An order dated a day ahead is ignored.
UnixMillis issue_time(const nlohmann::json& health, UnixMillis now) {
  const auto text = required_text_field(health, "latest_issued");
  const auto latest = from_rfc3339(text.value_or(""));
  const bool is_ahead = latest && *latest >= now && *latest < now + hours(23);
  return is_ahead ? UnixMillis{latest->value / 1000 * 1000} + seconds(1) : now;
}

Outcome<void> check_request(const OrderRequest& request, const order::Charter& charter) {
  if (request.kind == OrderKind::release && request.chips.empty()) {
    return refuse(errc::usage_wrong, "--gpu",
                  "A release can't be undone, so you must name each GPU with --gpu.");
  }
  if (request.ends_denials && request.kind != OrderKind::resume)
    return refuse(errc::usage_wrong, "--denials", "This option applies only to resume orders.");
  if (request.ends_denials && charter.edition < order::Edition::third) {
    return refuse(
        errc::usage_wrong, "--denials",
        "Before edition 3 of the charter, the operator ends a denial with `daymark gpu restore`.");
  }
  if (!request.until) return {};
  if (request.kind != OrderKind::policy) {
    return refuse(errc::usage_wrong, "--until",
                  "This option applies only to policy orders. Use --for to set the duration of a "
                  "suspension.");
  }
  if (charter.edition == order::Edition::first) {
    return refuse(errc::usage_wrong, "--until",
                  "A policy can have an end time only under a second-edition charter, and this "
                  "fleet's charter is first-edition.");
  }
  return {};
}

Outcome<order::DraftTimes> order_times(const OrderRequest& request, const order::Charter& charter,
                                       UnixMillis issued) {
  order::DraftTimes out{issued, {}, {}, {}};
  out.expires = issued + request.expires.value_or(hours(2));
  out.not_before = request.not_before;
  if (request.fixed_start && request.kind == OrderKind::suspend && !request.appeal) {
    out.not_before = std::max(out.not_before, out.expires + charter.bounds.notice);
  }
  const UnixMillis effective = std::max(issued + charter.bounds.notice, out.not_before);
  // Policies under a first-edition charter have no end.
  if (request.kind == OrderKind::policy && charter.edition != order::Edition::first) {
    out.until = request.until.value_or(effective + default_policy_duration);
  }
  // Any end marks a restoration. This one is the same for every party that drafts it.
  if (request.ends_denials) out.until = charter.silence.sunset;
  // A confirmation has no end of its own. It restores the end of the original suspension.
  if (request.kind != OrderKind::suspend || request.appeal) return out;
  if (!request.duration) {
    return refuse(errc::usage_wrong, "--for", "Specify a duration, such as 12h.");
  }
  out.until = effective + *request.duration;
  return out;
}

/// A confirmation expires at the appeal's deadline, so that every signer is told that date. An
/// unknown appeal or a past deadline is reported when the order is reviewed or submitted.
Outcome<void> expire_with_appeal(const authority::AuthorityClient& server, const Digest& appeal,
                                 order::DraftTimes& times) {
  const Outcome<nlohmann::json> answer = fetch_json(server, "/appeals/" + to_hex(appeal));
  if (!answer && answer.error().error.code == errc::authority_not_found) return {};
  if (!answer) return std::unexpected(answer.error());
  const auto term = from_rfc3339(text_field(*answer, "term"));
  if (term && *term > times.issued) times.expires = std::min(times.expires, *term);
  return {};
}

Outcome<nlohmann::json> fetch_chip(const authority::AuthorityClient& server, const ChipId& chip) {
  return fetch_json(server, "/chips/" + to_hex(chip.view()));
}

/// The next position in a chip's own stream of orders.
Outcome<order::Target> next_target(const ChipId& chip, const nlohmann::json& record) {
  DAYMARK_TRY(const order::StreamHead head, stream_head(record, "own_seq", "own_head"));
  return order::Target{chip, head.seq + 1, head.hash};
}

/// Each target has the first position of its stream.
Outcome<order::ScopeContent> requested_scope(const OrderRequest& request) {
  if (request.chips.size() > order::targets_max) {
    return refuse(errc::usage_wrong, "--gpu",
                  "There are too many GPUs for one order. Split them across several orders.");
  }
  if (request.reason.empty()) {
    return refuse(errc::usage_wrong, "--reason",
                  "This order needs a reason, for example --reason 'export review'. Everyone who "
                  "may read the order can see it.");
  }
  order::ScopeContent out;
  out.reason = request.reason;
  if (request.appeal) out.appeal = *request.appeal;
  for (const ChipId& chip : request.chips)
    out.targets[out.target_count++] = {chip, 1, {}};
  return out;
}

Outcome<std::vector<Byte>> scope_content(const authority::AuthorityClient& server,
                                         const OrderRequest& request) {
  DAYMARK_TRY(order::ScopeContent out, requested_scope(request));
  for (order::Target& target : std::span(out.targets).first(out.target_count)) {
    DAYMARK_TRY(const nlohmann::json record, fetch_chip(server, target.chip));
    DAYMARK_TRY(target, next_target(target.chip, record));
  }
  return order::write_scope(out);
}

std::vector<Byte> policy_content(const OrderRequest& request) {
  order::PolicySource source;
  source.programs = request.programs;
  return order::write_policy(source);
}

std::vector<Byte> firmware_content(const FirmwareRelease& release) {
  order::FirmwareContent out;
  out.image = release.image;
  out.version = release.version;
  out.commit = release.commit;
  out.attestations = {release.attestations[0], release.attestations[1]};
  return order::write_firmware(out);
}

Outcome<std::vector<Byte>> transfer_content(const authority::AuthorityClient& server,
                                            const OrderRequest& request) {
  if (request.chips.size() != 1) {
    return refuse(errc::usage_wrong, "--gpu", "A transfer order must name exactly one GPU.");
  }
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(request.new_charter), "--new-charter"));
  DAYMARK_TRY(const nlohmann::json record, fetch_chip(server, request.chips.front()));
  DAYMARK_TRY(const order::Target target, next_target(request.chips.front(), record));
  order::ConsentSource source{.chip = {}, .charter = charter.hash, .nonce = target.prev};
  DAYMARK_TRY(source.chip.bytes, digest_field(record, "key"));
  DAYMARK_TRY(const std::vector<Byte> consent, order::make_consent(source, *request.new_owner));
  return order::write_transfer({target, charter.fleet, request.new_charter, consent});
}

Outcome<std::vector<Byte>> order_content(const authority::AuthorityClient& server,
                                         const OrderRequest& request) {
  switch (request.kind) {
    case OrderKind::policy: return policy_content(request);
    case OrderKind::firmware: return firmware_content(request.firmware);
    case OrderKind::amend: return request.new_charter;
    case OrderKind::transfer: return transfer_content(server, request);
    default: return scope_content(server, request);
  }
}

Outcome<order::OrderFile> checked_draft(const order::DraftRequest& draft,
                                        const order::Charter& charter, UnixMillis now,
                                        Random& random) {
  DAYMARK_TRY(order::OrderFile file, about(order::draft_order(draft, charter, random),
                                           std::string(order::name_of(draft.kind))));
  DAYMARK_CHECK(order::check_order(file, charter, now));
  return file;
}

}  // namespace

Outcome<order::OrderFile> draft_order(const authority::AuthorityClient& server,
                                      const OrderRequest& request, UnixMillis now, Random& random) {
  now = {now.value / 1000 * 1000};
  DAYMARK_TRY(const std::vector<Byte> encoded, server.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  DAYMARK_CHECK(check_request(request, charter));
  DAYMARK_TRY(const std::vector<Byte> content, order_content(server, request));
  DAYMARK_TRY(const nlohmann::json health, fetch_json(server, "/healthz"));
  order::DraftRequest draft{
      .kind = request.kind, .times = {}, .content = content, .fleet_head = {}};
  DAYMARK_TRY(draft.times, order_times(request, charter, issue_time(health, now)));
  if (request.appeal) DAYMARK_CHECK(expire_with_appeal(server, *request.appeal, draft.times));
  DAYMARK_TRY(draft.fleet_head, stream_head(health, "fleet_seq", "fleet_head"));
  return checked_draft(draft, charter, now, random);
}

Outcome<UnixMillis> next_issue_time(const authority::AuthorityClient& server, UnixMillis now) {
  DAYMARK_TRY(const nlohmann::json health, fetch_json(server, "/healthz"));
  return issue_time(health, {now.value / 1000 * 1000});
}

Outcome<order::OrderFile> draft_offline(const order::Charter& charter, const OrderRequest& request,
                                        UnixMillis now, Random& random) {
  if (request.kind != OrderKind::resume) {
    return refuse(errc::usage_wrong, "--charter",
                  "Only a resume order can be drafted without the authority.");
  }
  now = {now.value / 1000 * 1000};
  DAYMARK_CHECK(check_request(request, charter));
  DAYMARK_TRY(const order::ScopeContent scope, requested_scope(request));
  const std::vector<Byte> content = order::write_scope(scope);
  order::DraftRequest draft{
      .kind = request.kind, .times = {}, .content = content, .fleet_head = {}};
  DAYMARK_TRY(draft.times, order_times(request, charter, now));
  return checked_draft(draft, charter, now, random);
}

}  // namespace daymark::client
