#include "daymark/order/charter/powers.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/order/charter/charter_words_internal.h"
#include "daymark/order/charter/check_internal.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/errors.h"

namespace daymark::order {

namespace {

using internal::first_members;
using internal::one_member;
using tlog::MemberSet;

constexpr Millis silence_played = days(30);

/// A party or operator, with all the servers that would fail together with it.
struct Actor {
  std::string who;
  std::string_view role;    ///< of a party
  MemberSet parties = 0;    ///< bit i: party i of the charter
  MemberSet logs = 0;       ///< log i of the log policy
  MemberSet witnesses = 0;  ///< member i of the log policy
  MemberSet mirrors = 0;    ///< member i of the mirror policy
  /// The beacon operators that it controls.
  std::set<std::string_view> operators = {};  // NOLINT(readability-redundant-member-init)
};

/// Groups a charter's parties and servers into actors.
class Cast {
 public:
  Cast(const Charter& charter, const tlog::Policy* log, const tlog::Policy* mirrors)
      : charter_(charter) {
    for (std::size_t i = 0; i < charter.party_count; ++i) {
      const Party& party = charter.parties[i];
      actors_.push_back({.who = std::string(party.name),
                         .role = internal::role_words.at(static_cast<std::size_t>(party.role)),
                         .parties = one_member(i)});
    }
    if (log != nullptr) add_logs(*log);
    if (log != nullptr) add_members(*log, &Actor::witnesses);
    if (mirrors != nullptr) add_members(*mirrors, &Actor::mirrors);
    for (const BeaconEntry& beacon : charter.beacon_list()) {
      run_by(beacon.operator_name, beacon.operator_name, beacon.key)
          .operators.insert(beacon.operator_name);
    }
  }

  [[nodiscard]] const std::vector<Actor>& actors() const { return actors_; }

 private:
  void add_logs(const tlog::Policy& policy) {
    for (std::size_t i = 0; i < policy.logs().size(); ++i) {
      const tlog::VerifierKey& log = policy.logs()[i];
      run_by(log.name, log.name, log.key).logs |= one_member(i);
    }
    log_ = &policy;
  }

  void add_members(const tlog::Policy& policy, MemberSet Actor::* part) {
    for (std::size_t i = 0; i < policy.member_count(); ++i) {
      const std::string_view name = policy.member_name(i);
      run_by(name, internal::operator_of(name), policy.witness_key(i).key).*part |= one_member(i);
    }
  }

  /// Finds the actor that runs a server: the party that matches its name or key, the log with the
  /// same key, or else an operator with this name.
  Actor& run_by(std::string_view name, std::string_view group, const crypto::PublicKey& key) {
    Actor* found = nullptr;
    for (std::size_t i = 0; i < charter_.party_count; ++i) {
      const Party& party = charter_.parties[i];
      if (internal::holds_key(party, key)) return actors_[i];
      const bool closer = found == nullptr || party.name.size() > found->who.size();
      if (internal::is_named_after(name, party.name) && closer) found = &actors_[i];
    }
    if (found != nullptr) return *found;
    const auto same = [&](const Actor& actor) {
      return actor.parties == 0 && (actor.who == group || has_log_key(actor, key));
    };
    const auto known = std::ranges::find_if(actors_, same);
    if (known != actors_.end()) return *known;
    Actor& added = actors_.emplace_back();
    added.who = group;
    return added;
  }

  [[nodiscard]] bool has_log_key(const Actor& actor, const crypto::PublicKey& key) const {
    for (std::size_t i = 0; log_ != nullptr && i < log_->logs().size(); ++i) {
      if ((actor.logs >> i & 1U) != 0 && log_->logs()[i].key == key) return true;
    }
    return false;
  }

  const Charter& charter_;
  const tlog::Policy* log_ = nullptr;
  std::vector<Actor> actors_;
};

/// A quorum policy, and whether it can be met at all.
struct Quorum {
  std::optional<tlog::Policy> policy;
  MemberSet all = 0;

  Quorum(const Result<tlog::Policy>& read, std::size_t members) : all(first_members(members)) {
    if (read && read->met_by(all)) policy = *read;
  }

  /// Whether the quorum can be met with `absent`, but not without them.
  [[nodiscard]] bool fails_without(MemberSet absent) const {
    return policy && !policy->met_by(all & ~absent);
  }

  [[nodiscard]] bool filled_by(MemberSet alone) const { return policy && policy->met_by(alone); }
};

Quorum members_of(std::string_view text) {
  const auto read = tlog::Policy::parse(text);
  return {read, read ? read->member_count() : 0};
}

/// Works out what happens if one actor fails while all others work.
class Play {
 public:
  Play(const Charter& charter, std::optional<UnixMillis> from)
      : charter_(charter),
        from_(from),
        log_(members_of(charter.log_policy)),
        mirrors_(members_of(charter.mirror_policy)),
        operators_(operator_count(charter)) {}

  std::vector<Power> write() {
    const auto pointer = [](const Quorum& quorum) {
      return quorum.policy ? &*quorum.policy : nullptr;
    };
    const Cast cast(charter_, pointer(log_), pointer(mirrors_));
    std::vector<Power> out;
    for (const Actor& actor : cast.actors())
      out.push_back({actor.who, deeds_of(actor), silence_of(actor), errors_of(actor)});
    return out;
  }

 private:
  static std::vector<std::string_view> deeds_of(const Actor& actor) {
    std::vector<std::string_view> out;
    if (!actor.role.empty()) out.push_back(actor.role);
    if (actor.logs != 0) out.emplace_back("log");
    if (actor.witnesses != 0) out.emplace_back("witness");
    if (actor.mirrors != 0) out.emplace_back("mirror");
    if (!actor.operators.empty()) out.emplace_back("beacon");
    return out;
  }

  [[nodiscard]] Quorum quorum(OrderKind kind) const {
    return {quorum_of(charter_, kind), charter_.party_count};
  }

  /// Whether it is the only party with the role of authority.
  [[nodiscard]] bool is_only_authority(const Actor& actor) const {
    MemberSet authorities = 0;
    for (std::size_t i = 0; i < charter_.party_count; ++i) {
      if (charter_.parties[i].role == Role::authority) authorities |= one_member(i);
    }
    return authorities != 0 && authorities == actor.parties;
  }

  /// Licences cannot be renewed, so the first GPUs' grace runs out (PROTOCOL §4.4). A charter may
  /// depend on a single authority or log, but even then must not stop a GPU within the notice
  /// period.
  [[nodiscard]] Effect ends_licences(Plight plight, bool stands_alone, std::string detail) const {
    const Bounds& b = charter_.bounds;
    const Millis slack = b.licence_longest - b.renewal + b.grace;
    Effect out{.plight = plight, .after = slack, .stands_alone = stands_alone};
    out.breaks = stands_alone ? internal::early_stop("V-R+G", slack, b)
                              : CharterFinding{errc::charter_one_withholds, std::move(detail)};
    return out;
  }

  [[nodiscard]] std::vector<Effect> silence_of(const Actor& actor) const {
    std::vector<Effect> out;
    if (quorum(OrderKind::license).fails_without(actor.parties)) {
      out.push_back(ends_licences(Plight::unlicensed, is_only_authority(actor),
                                  internal::kind_detail(OrderKind::license, actor.who)));
    }
    const bool witnessed = !log_.fails_without(actor.witnesses);
    const bool logged =
        !log_.policy || actor.logs != first_members(log_.policy->logs().size()) || actor.logs == 0;
    if (!witnessed) {
      out.push_back(ends_licences(Plight::unlogged, false,
                                  internal::member_names(*log_.policy, actor.witnesses)));
    } else if (!logged) {
      out.push_back(ends_licences(Plight::unlogged, true, {}));
    }
    if (mirrors_.fails_without(actor.mirrors)) {
      out.push_back(
          {.plight = Plight::unmirrored,
           .breaks = CharterFinding{errc::charter_no_independent_mirror,
                                    internal::member_names(*mirrors_.policy, actor.mirrors)}});
    }
    if (quorum(OrderKind::amend).fails_without(actor.parties)) {
      out.push_back({.plight = Plight::unamended});
    }
    add_sunset(out);
    add_untimed(actor, out);
    return out;
  }

  /// The effect of a month in which the charter cannot be renewed, shortly before it ends.
  void add_sunset(std::vector<Effect>& out) const {
    if (!from_) return;
    const auto keeps_charter = [](const Effect& effect) {
      return effect.plight == Plight::unamended || effect.plight == Plight::unmirrored ||
             effect.plight == Plight::unlogged;
    };
    const Millis left = charter_.silence.sunset + charter_.bounds.notice - *from_;
    if (left > silence_played || std::ranges::none_of(out, keeps_charter)) return;
    out.push_back(
        {.plight = Plight::sunset,
         .after = std::max(left, Millis{}),
         .breaks = CharterFinding{errc::charter_sunset, to_rfc3339(charter_.silence.sunset)}});
  }

  /// The rule that the charter's f or its number of operators breaks, or else the one that this
  /// actor's share of the operators breaks.
  [[nodiscard]] CharterFinding beacon_rule(const Actor& actor) const {
    if (auto broken = internal::too_few_beacons(charter_)) return *std::move(broken);
    return {errc::charter_beacons,
            fmt::format("{}: {} > f = {}", actor.who, actor.operators.size(), charter_.faults)};
  }

  void add_untimed(const Actor& actor, std::vector<Effect>& out) const {
    if (actor.operators.empty()) return;
    const std::size_t faults = charter_.faults;
    const std::size_t silent = std::max(actor.operators.size(), faults);
    if (operators_ >= silent + 2 * faults + 1) return;
    out.push_back(
        {.plight = Plight::untimed, .after = charter_.bounds.grace, .breaks = beacon_rule(actor)});
  }

  /// What the actor's signature can do by itself.
  [[nodiscard]] std::optional<Effect> signed_alone(OrderKind kind, const Actor& actor) const {
    const Quorum needed = quorum(kind);
    if (actor.parties == 0 || !needed.filled_by(actor.parties)) return std::nullopt;
    const std::string detail =
        internal::kind_detail(kind, needed.filled_by(0) ? std::string_view("none") : actor.who);
    const Millis notice = charter_.bounds.notice;
    if (is_restriction(kind)) {
      return Effect{.plight = Plight::restricted,
                    .after = notice,
                    .kind = kind,
                    .breaks = CharterFinding{errc::charter_one_party_restricts, detail}};
    }
    if (kind == OrderKind::release) {
      return Effect{.plight = Plight::released,
                    .after = Millis{},
                    .breaks = CharterFinding{errc::charter_release, detail}};
    }
    if (kind == OrderKind::license) return Effect{.plight = Plight::narrowed, .after = notice};
    if (kind == OrderKind::resume) return Effect{.plight = Plight::resumed, .after = Millis{}};
    return std::nullopt;
  }

  [[nodiscard]] std::vector<Effect> errors_of(const Actor& actor) const {
    std::vector<Effect> out;
    for (std::size_t number = 1; number <= order_kind_count; ++number) {
      if (auto effect = signed_alone(static_cast<OrderKind>(number), actor)) {
        out.push_back(*std::move(effect));
      }
    }
    if (actor.operators.size() > charter_.faults) {
      out.push_back(
          {.plight = Plight::false_time, .after = Millis{}, .breaks = beacon_rule(actor)});
    }
    return out;
  }

  const Charter& charter_;
  std::optional<UnixMillis> from_;
  Quorum log_;
  Quorum mirrors_;
  std::size_t operators_;
};

}  // namespace

std::vector<Power> charter_powers(const Charter& charter, std::optional<UnixMillis> from) {
  std::vector<Power> out = Play(charter, from).write();
  if (!is_metering_only(charter)) return out;
  for (Power& power : out) {
    power.silent.clear();
    power.wrong.clear();
  }
  return out;
}

}  // namespace daymark::order
