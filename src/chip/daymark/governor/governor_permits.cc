// Permits and usage (PROTOCOL §3.3, §10).
#include <algorithm>

#include "daymark/base/renew.h"
#include "daymark/governor/denials.h"
#include "daymark/governor/fields_internal.h"
#include "daymark/governor/governor.h"

namespace daymark::governor {

namespace {

/// A permit of a chip that no charter bounds.
constexpr Millis free_life = days(1);
/// Below this, grace is reserved so that running work need not renew ever faster towards an end.
constexpr Millis short_life = minutes(1);
constexpr std::size_t program_leaf_max = 96;
/// Set in the op of a refusal that an observing chip only noted.
constexpr std::uint8_t observed_only = 0x80;

/// The leaf [name, digest] of a list of approved programs.
Result<Digest> program_leaf(const PermitRequest& request) {
  ByteArray<program_leaf_max> space{};
  cbor::Writer writer(space);
  writer.open_array(2);
  writer.put_text(request.program_name);
  writer.put_bytes(request.program);
  DAYMARK_TRY(const ByteView leaf, writer.finish());
  return tlog::hash_leaf(leaf, tlog::program_tree);
}

std::uint64_t add_capped(std::uint64_t a, std::uint64_t b) {
  return a > ~std::uint64_t{0} - b ? ~std::uint64_t{0} : a + b;
}

/// Whether the program was shown to be on the list with this root; zeros are no list.
bool is_on(std::span<const Digest> shown, const Digest& root) {
  return root == Digest{} || std::ranges::find(shown, root) != shown.end();
}

}  // namespace

Result<void> Governor::on_permit(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const PermitRequest request, read_permit_request(in));
  Running job;
  job.job = request.job;
  job.program = request.program;
  job.world_size = request.world_size;
  job.job_class = request.job_class;
  job.duration = request.duration;
  show_programs(request, job);
  return grant(job, out);
}

Result<void> Governor::on_permit_renew(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const ByteView id, in.read_bytes(JobId::size, JobId::size, field::job));
  DAYMARK_CHECK(in.expect_end());
  if (!running_.held || !equal(running_.job.view(), id)) {
    return fail(errc::gov_no_permit, field::job);
  }
  Running job = running_;
  return grant(job, out);
}

Result<void> Governor::on_permit_end(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const ByteView id, in.read_bytes(JobId::size, JobId::size, field::job));
  DAYMARK_CHECK(in.expect_end());
  if (!running_.held || !equal(running_.job.view(), id)) {
    return fail(errc::gov_no_permit, field::job);
  }
  renew(running_);
  out.put_null();
  return ok();
}

/// Notes the roots that the request's proofs lead to; whether they are the right ones is judged
/// with every permit anew. A proof that leads nowhere shows nothing.
void Governor::show_programs(const PermitRequest& request, Running& job) {
  const Result<Digest> leaf = program_leaf(request);
  if (!leaf) return;
  for (std::size_t i = 0; i < request.proof_count; ++i) {
    const ProgramProof& proof = request.proofs[i];
    const auto path = unpack_path(proof.path, work_.start_late<PathSpace>());
    if (!path) continue;
    const auto root =
        tlog::root_from_path(*leaf, proof.index, proof.size, *path, tlog::program_tree);
    if (root) job.roots[job.root_count++] = *root;
  }
}

/// All that an enrolled chip asks of a job, whether or not it refuses for it.
Result<void> Governor::check_job(const Running& job) const {
  const Judgement now = judgement();
  if (now.standing == Standing::suspended || now.standing == Standing::lapsed) {
    return fail(now.reason, field::standing);
  }
  const bool other = running_.held && running_.job != job.job && now_.tick < running_.until;
  if (other) return fail(errc::gov_other_job, field::job);
  DAYMARK_CHECK(check_policy(job));
  return state_.ever_licensed() || state_.next.held ? check_terms(job) : ok();
}

/// On the policy's list and level. While a later policy waits, what either approves may run: what
/// only adds binds at once (PROTOCOL §2.4).
Result<void> Governor::check_policy(const Running& job) const {
  const Policy& policy = state_.policy;
  const Policy& next = state_.next_policy;
  if (!policy.held) return ok();
  const auto shown = std::span(job.roots).first(job.root_count);
  const bool approved =
      is_on(shown, policy.program_root) || (next.held && is_on(shown, next.program_root));
  if (!approved) return fail(errc::gov_program, field::program);
  const std::uint8_t least =
      next.held ? std::min(policy.level_least, next.level_least) : policy.level_least;
  return static_cast<std::uint8_t>(platform_.level) < least ? fail(errc::gov_level) : ok();
}

/// Until its first terms begin a chip observes: what they would refuse is noted.
Result<void> Governor::check_terms(const Running& job) const {
  const order::Leaf& leaf = (state_.ever_licensed() ? state_.current : state_.next).leaf;
  const auto shown = std::span(job.roots).first(job.root_count);
  const bool approved = is_on(shown, leaf.program_root) ||
                        (state_.next.held && is_on(shown, state_.next.leaf.program_root));
  if (!approved) return fail(errc::gov_program, field::program);
  if (static_cast<std::uint8_t>(platform_.level) < leaf.level_least) return fail(errc::gov_level);
  if (job.world_size > leaf.cluster_max) return fail(errc::gov_cluster, field::world_size);
  const bool covered = leaf.job_classes == 0 || (leaf.job_classes >> job.job_class & 1U) != 0;
  return covered ? ok() : fail(errc::gov_job_class, field::job);
}

FenceResult Governor::fence() const {
  const order::Leaf& leaf = state_.current.leaf;
  if (!state_.current.held || !leaf.has_fence) return FenceResult::none;
  return timekeeper_.locate(leaf.fence, now_.tick);
}

/// When the next restriction begins that was announced; 0 where none was.
UnixMillis Governor::next_restriction() const {
  UnixMillis out{};
  const auto add = [&](bool held, UnixMillis start) {
    if (held && (out.value == 0 || start < out)) out = start;
  };
  for (const Suspension& one : state_.suspensions)
    add(one.held && !one.is_active() && !one.ended_early, one.binds_at);
  add(state_.next_policy.held, state_.next_policy.binds_at);
  add(state_.next.held, state_.next.from);
  if (const DenialPeriod* const denial = next_denial(state_, now_.clock)) add(true, denial->from);
  return out;
}

/// How long a permit may live (PROTOCOL §3.3): at most N; no longer than licence, fresh time and
/// reserved grace last; not into an announced restriction.
Result<Millis> Governor::life_of(const Running& job) {
  const Judgement now = judgement();
  if (!governed()) return job.duration.value > 0 ? std::min(job.duration, free_life) : free_life;
  // Refused before grace is reserved: a refusal wears no flash.
  const UnixMillis start = next_restriction();
  const bool announced = start.value != 0;
  if (announced && start <= now_.clock.earliest) {
    return fail(errc::gov_restriction_near, field::permit);
  }
  Millis life = charter_.bounds.notice;
  if (job.duration.value > 0) life = std::min(life, job.duration);
  if (now.standing == Standing::licensed) {
    const Millis room = std::min(state_.lease.not_after - now_.clock.latest, now_.fresh_for);
    if (room < short_life) reserve_grace();
    life = std::min(life, std::max(room, Millis{}) + reserved_);
  }
  // Without any grace left, the stop has ended or is waived (PROTOCOL §14.3).
  if (now.standing == Standing::grace && grace().value > 0) life = std::min(life, reserved_);
  if (announced) life = std::min(life, start - now_.clock.earliest);
  return life.value > 0 ? Result<Millis>(life) : fail(errc::gov_lapsed, field::permit);
}

Result<void> Governor::grant(Running& job, cbor::Writer& out) {
  const Judgement now = judgement();
  Permit permit;
  if (governed()) {
    // Silence frees nobody from the fleet's policy (PROTOCOL §4.2).
    if (now.reason == errc::gov_silence) DAYMARK_CHECK(check_policy(job));
    const Result<void> checked = check_job(job);
    const bool only_noted = !checked && now.standing == Standing::observing;
    if (!checked && !only_noted) return checked;
    if (only_noted) permit.finding = checked.error().code;
  }
  DAYMARK_TRY(permit.life, life_of(job));
  // Noted where it is granted all the same; a refusal notes itself.
  if (permit.finding != Errc{}) {
    refuse(Error{permit.finding}, static_cast<std::uint8_t>(Op::permit) | observed_only);
  }
  if (changed_) DAYMARK_CHECK(commit());
  job.held = true;
  job.until = now_.tick + permit.life;
  running_ = job;
  permit.chip = chip_;
  permit.boot = boot_;
  permit.job = job.job;
  permit.program = job.program;
  permit.world_size = job.world_size;
  permit.job_class = job.job_class;
  permit.standing = now.standing;
  if (now_.clock.fresh) permit.until = now_.clock.latest + permit.life;
  if (!is_free(now.standing)) {
    permit.licence = state_.lease.id;
    permit.link_megabytes_per_second = state_.current.leaf.link_megabytes_per_second;
  }
  permit.level = platform_.level;
  permit.clock = now_.clock;
  DAYMARK_TRY(const ByteView payload, write_permit(permit, work_.payload()));
  return put_signed(payload, permit_purpose, out);
}

/// PROTOCOL §12.4: a used-up allowance stops work no sooner than the notice period after it ran
/// out.
void Governor::extend_grace_to_notice() {
  state_.grace_left = std::max(state_.grace_left, charter_.bounds.notice - reserved_);
}

/// A chip that only observes runs up no debt.
void Governor::charge(TeraOps work) {
  const Standing before = judgement().standing;
  if (before == Standing::observing || before == Standing::released) return;
  Lease& lease = state_.lease;
  const bool is_waived = before == Standing::grace && grace().value == 0 && !lease.is_used_up();
  lease.used.value = add_capped(lease.used.value, work.value);
  if ((before == Standing::licensed || is_waived) && lease.is_used_up()) extend_grace_to_notice();
}

/// Counts a record and charges its high bound to the licence: what can't be ruled out is used. A
/// preview changes nothing, and lets the host store the record before the ledger depends on it.
Result<void> Governor::on_record_usage(cbor::Reader& in, cbor::Writer& out) {
  const bool previews = in.next_is_null();
  if (previews) DAYMARK_CHECK(in.read_null());
  DAYMARK_TRY(const UsageRequest request, read_usage_request(in));
  // PROTOCOL §14.8: metering outlives a release.
  if (state_.life == Life::unprovisioned) return fail(errc::gov_unprovisioned);
  if (request.start < state_.usage_end) return fail(errc::gov_usage_order, field::time);
  // Such a record would keep out all others until its date.
  if (now_.clock.fresh && request.end > now_.clock.latest + usage_ahead_max) {
    return fail(errc::gov_usage_ahead, field::time);
  }
  ledger::UsageRecord record;
  record.chip = chip_;
  record.boot = boot_;
  record.sequence = usage_sequence_;
  record.start = request.start;
  record.end = request.end;
  record.use = request.use;
  record.level = std::min(request.level, platform_.level);
  record.job = request.job;
  if (!salt_drawn_) random_.fill(salt_);
  salt_drawn_ = true;
  record.salt = salt_;
  DAYMARK_CHECK(ledger::check_plausible(record, platform_.peak));
  DAYMARK_TRY(const ByteView encoded, ledger::encode(record, work_.payload()));
  if (previews) {
    out.open_array(2);
    out.put_bytes(encoded);
    state_.ledger.save(out);
    return ok();
  }
  DAYMARK_CHECK(state_.ledger.append(record));
  salt_drawn_ = false;
  ++usage_sequence_;
  state_.usage_end = request.end;
  if (state_.current.held) charge(request.use.ops_high);
  settle();
  DAYMARK_CHECK(commit());
  write_usage_answer({encoded, state_.ledger.head()}, out);
  return ok();
}

}  // namespace daymark::governor
