#include "order/drafting.h"

#include <algorithm>
#include <array>

#include "common/arguments.h"
#include "common/signers.h"
#include <nlohmann/json.hpp>

#include "daymark/base/file.h"
#include "daymark/base/json_internal.h"
#include "daymark/crypto/random.h"
#include "daymark/order/check_order.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/draft.h"

namespace daymark::cli {

namespace {

using PlainJson = nlohmann::json;
using order::OrderKind;

Outcome<PlainJson> get_json(const authority::AuthorityClient& client, const std::string& path) {
  DAYMARK_TRY(const std::string body, client.get(path));
  return about(internal::parse_json(body), client.url() + path);
}

/// A stream head out of two members of an answer.
Outcome<order::StreamHead> head_of(const PlainJson& answer, const char* seq, const char* hash) {
  const bool form = answer.contains(seq) && answer.contains(hash) &&
                    answer.at(seq).is_number_unsigned() && answer.at(hash).is_string();
  if (!form) return refuse(errc::json_malformed, "authority", seq);
  order::StreamHead out;
  out.seq = answer.at(seq).get<std::uint64_t>();
  DAYMARK_TRY(out.hash, hex_argument<32>(hash, answer.at(hash).get<std::string>()));
  return out;
}

OrderKind kind_of(const std::string& name) {
  for (std::size_t i = 1; i <= order::order_kind_count; ++i) {
    const auto kind = static_cast<OrderKind>(i);
    if (order::name_of(kind) == name) return kind;
  }
  return OrderKind::suspend;
}

/// The next second after the newest order that the authority knows, or now: of two orders of one
/// second chance would decide. One that is a day ahead is nobody's measure.
UnixMillis issue_time(const PlainJson& health, UnixMillis now) {
  const auto member = health.find("latest_issued");
  if (member == health.end() || !member->is_string()) return now;
  const auto latest = from_rfc3339(member->get<std::string>());
  const bool ahead = latest && *latest >= now && *latest < now + hours(23);
  return ahead ? UnixMillis{latest->value / 1000 * 1000} + seconds(1) : now;
}

/// How long a policy lasts where nobody says it.
constexpr Millis policy_lasts = days(90);

constexpr std::size_t governor_image_max = std::size_t{1} << 20U;
constexpr std::size_t build_attestation_max = 1024;

/// Everything a draft is made from.
class Drafter {
 public:
  Drafter(const DraftOptions& options, authority::AuthorityClient client, Clock& clock)
      : options_(options),
        client_(std::move(client)),
        now_{clock.now().value / 1000 * 1000},
        kind_(kind_of(options.kind)) {}

  Outcome<order::OrderFile> draft() {
    DAYMARK_TRY(charter_bytes_, client_.charter());
    DAYMARK_TRY(const order::Charter charter,
                about(order::parse_charter(charter_bytes_), "charter"));
    DAYMARK_CHECK(check_options(charter));
    DAYMARK_TRY(const std::vector<Byte> content, make_content());
    DAYMARK_TRY(const PlainJson health, get_json(client_, "/healthz"));
    const UnixMillis now = now_;
    now_ = issue_time(health, now);
    order::DraftRequest request{.kind = kind_, .times = {}, .content = content, .fleet_head = {}};
    DAYMARK_TRY(request.times, times(charter));
    DAYMARK_TRY(request.fleet_head, head_of(health, "fleet_seq", "fleet_head"));
    crypto::SystemRandom random;
    DAYMARK_TRY(order::OrderFile file,
                about(order::draft_order(request, charter, random), options_.kind));
    DAYMARK_CHECK(order::check_order(file, charter, now));
    return file;
  }

 private:
  Outcome<void> check_options(const order::Charter& charter) const {
    if (kind_ == OrderKind::release && options_.chips.empty()) {
      return refuse(errc::usage_wrong, "--chip",
                    "A release can't be undone, so you must name each GPU with --chip.");
    }
    if (options_.until.empty()) return {};
    if (kind_ != OrderKind::policy) {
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

  Outcome<order::DraftTimes> times(const order::Charter& charter) const {
    order::DraftTimes out{now_, {}, {}, {}};
    DAYMARK_TRY(const Millis expires, duration_argument("--expires", options_.expires));
    out.expires = now_ + expires;
    if (!options_.not_before.empty()) {
      DAYMARK_TRY(out.not_before, time_argument("--not-before", options_.not_before));
    }
    const UnixMillis binds = std::max(now_ + charter.bounds.notice, out.not_before);
    if (kind_ == OrderKind::policy) {
      DAYMARK_TRY(out.until, policy_end(charter, binds));
    }
    // A confirmation restores the end that the suspension stated.
    if (kind_ != OrderKind::suspend || !options_.confirms.empty()) return out;
    DAYMARK_TRY(const Millis lasting, duration_argument("--for", options_.lasting));
    out.until = binds + lasting;
    return out;
  }

  /// 0 in the first edition, whose policies have no end.
  Outcome<UnixMillis> policy_end(const order::Charter& charter, UnixMillis binds) const {
    if (charter.edition == order::Edition::first) return UnixMillis{0};
    if (options_.until.empty()) return binds + policy_lasts;
    return time_argument("--until", options_.until);
  }

  Outcome<std::vector<Byte>> make_content() {
    switch (kind_) {
      case OrderKind::policy: return policy();
      case OrderKind::firmware: return firmware();
      case OrderKind::amend: return read_file(options_.new_charter, order::charter_size_max);
      case OrderKind::transfer: return transfer();
      default: return scope();
    }
  }

  Outcome<std::vector<Byte>> scope() {
    if (options_.chips.size() > order::targets_max) {
      return refuse(errc::usage_wrong, "--chip",
                    "There are too many GPUs for one order. Split them across several orders.");
    }
    if (options_.reason.empty()) {
      return refuse(errc::usage_wrong, "--reason",
                    "This order needs a reason, for example --reason 'export review'. Everyone who "
                    "may read the order can see it.");
    }
    order::ScopeContent out;
    out.reason = options_.reason;
    if (!options_.confirms.empty()) {
      DAYMARK_TRY(appeal_, hex_argument<32>("--confirms", options_.confirms));
      out.appeal = appeal_;
    }
    for (const std::string& chip : options_.chips) {
      DAYMARK_TRY(out.targets[out.target_count], target(chip));
      ++out.target_count;
    }
    return order::write_scope(out);
  }

  Outcome<order::Target> target(const std::string& text) {
    order::Target out;
    DAYMARK_TRY(out.chip, chip_argument(text));
    DAYMARK_TRY(const PlainJson chip, get_json(client_, "/chips/" + text));
    DAYMARK_TRY(const order::StreamHead head, head_of(chip, "own_seq", "own_head"));
    out.seq = head.seq + 1;
    out.prev = head.hash;
    return out;
  }

  Outcome<std::vector<Byte>> policy() {
    DAYMARK_TRY(programs_, read_file(options_.programs, 65'536));
    DAYMARK_TRY(const order::ProgramList list,
                about(order::parse_programs(programs_), options_.programs));
    order::PolicySource source;
    source.programs.assign(list.entries.begin(), list.entries.begin() + list.count);
    return order::write_policy(source);
  }

  Outcome<Digest> image_digest() const {
    if (options_.image.empty() == options_.digest.empty()) {
      return refuse(errc::usage_wrong, "--image",
                    "A firmware order needs exactly one of --image and --digest.");
    }
    if (options_.image.empty()) return hex_argument<32>("--digest", options_.digest);
    DAYMARK_TRY(const std::vector<Byte> image, read_file(options_.image, governor_image_max));
    return crypto::sha256(image);
  }

  Outcome<std::vector<Byte>> firmware() const {
    if (options_.attestations.size() != 2) {
      return refuse(errc::usage_wrong, "--attestation",
                    "A firmware order needs two attestations from different parties that built the "
                    "image. Create them with `daymark firmware attest`.");
    }
    order::FirmwareContent out;
    DAYMARK_TRY(out.image, image_digest());
    out.version = options_.version;
    out.commit = options_.commit;
    std::array<std::vector<Byte>, 2> files;
    for (std::size_t i = 0; i < files.size(); ++i) {
      DAYMARK_TRY(files.at(i), read_file(options_.attestations[i], build_attestation_max));
      out.attestations.at(i) = files.at(i);
    }
    return order::write_firmware(out);
  }

  Outcome<std::vector<Byte>> transfer() {
    if (options_.chips.size() != 1)
      return refuse(errc::usage_wrong, "--chip", "A transfer order must name exactly one GPU.");
    DAYMARK_TRY(const std::vector<Byte> next, read_file(options_.new_charter, 4096));
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(next), "--new-charter"));
    Signers signers;
    DAYMARK_TRY(const auto owner, signers.open(options_.new_owner_key));
    DAYMARK_TRY(const order::Target place, target(options_.chips.front()));
    DAYMARK_TRY(const PlainJson chip, get_json(client_, "/chips/" + options_.chips.front()));
    order::ConsentSource consent{.chip = {}, .charter = charter.hash, .nonce = place.prev};
    DAYMARK_TRY(consent.chip.bytes, hex_argument<32>("key", chip.value("key", std::string())));
    DAYMARK_TRY(const std::vector<Byte> agreed, order::make_consent(consent, *owner));
    return order::write_transfer({place, charter.fleet, next, agreed});
  }

  const DraftOptions& options_;
  authority::AuthorityClient client_;
  UnixMillis now_;
  OrderKind kind_;
  std::vector<Byte> charter_bytes_;
  std::vector<Byte> programs_;
  Digest appeal_{};
};

}  // namespace

Outcome<order::OrderFile> draft_from(const DraftOptions& options, Clock& clock) {
  DAYMARK_TRY(authority::AuthorityClient client, client_of(options.authority));
  return Drafter(options, std::move(client), clock).draft();
}

}  // namespace daymark::cli
