// The saved state as lists of fields, in the order of their encoding.
//
//   state = [3, identity, history, licences, restrictions, meters, refusals]
//         / [4, the same, third]
//
// Only a chip under a charter of the third edition writes version 4.
// What release 810b736 wrote has version 1: state_first.cc reads it. Version 2, of release
// cff2357, has the layout of version 3, but its overdraft is not carried forward.
#pragma once

#include "daymark/governor/layouts_internal.h"
#include "daymark/governor/state.h"

namespace daymark::governor::internal {

/// [life, counter, nonce / null, charter, other, role, left at]
inline constexpr auto identity_layout = cbor::layout<State>(
    cbor::items(7), DAYMARK_MEMBER(State, life, no_field, up_to(Life::released)),
    DAYMARK_MEMBER(State, counter), cbor::option(1, DAYMARK_MEMBER(State, nonce_drawn)),
    DAYMARK_MEMBER(State, enrol_nonce),
    DAYMARK_MEMBER(State, charter, no_field, order::charter_size_max),
    DAYMARK_MEMBER(State, other, no_field, order::charter_size_max),
    DAYMARK_MEMBER(State, other_role, no_field, up_to(OtherCharter::left)),
    DAYMARK_MEMBER(State, left_at));

/// The start of the history, after its array header: [fleet head, own head, checkpoint, …
inline constexpr auto heads_layout = cbor::layout<State>(
    cbor::items(2), DAYMARK_MEMBER(State, fleet.seq), DAYMARK_MEMBER(State, fleet.hash),
    cbor::items(2), DAYMARK_MEMBER(State, own.seq), DAYMARK_MEMBER(State, own.hash), cbor::items(2),
    DAYMARK_MEMBER(State, checkpoint.size.value), DAYMARK_MEMBER(State, checkpoint.root));

/// held since, other since, past sunset, denied from
inline constexpr auto ages_layout =
    cbor::layout<State>(DAYMARK_MEMBER(State, held_since), DAYMARK_MEMBER(State, other_since),
                        DAYMARK_MEMBER(State, past_sunset), DAYMARK_MEMBER(State, denial.from));

inline constexpr auto mark_layout =
    cbor::layout<Mark>(cbor::items(2), DAYMARK_MEMBER(Mark, issued), DAYMARK_MEMBER(Mark, order));

inline constexpr auto succession_layout = cbor::layout<Succession>(
    cbor::items(4), DAYMARK_MEMBER(Succession, kind, no_field, order::order_kind_count),
    DAYMARK_MEMBER(Succession, order), DAYMARK_MEMBER(Succession, logged_at),
    DAYMARK_MEMBER(Succession, binds_at));

inline constexpr auto lease_layout =
    cbor::layout<Lease>(cbor::items(5), DAYMARK_MEMBER(Lease, id),
                        DAYMARK_MEMBER(Lease, not_before), DAYMARK_MEMBER(Lease, not_after),
                        DAYMARK_MEMBER(Lease, allowance.value), DAYMARK_MEMBER(Lease, used.value));

/// last leaf, chain, and the front of [denial, reason, finding, appeal until]
inline constexpr auto chain_layout =
    cbor::layout<State>(DAYMARK_MEMBER(State, last_leaf), DAYMARK_MEMBER(State, licence_chain),
                        cbor::items(4), DAYMARK_MEMBER(State, denial.id));

/// The rest of the denial, and request / null.
inline constexpr auto request_layout = cbor::layout<State>(
    DAYMARK_MEMBER(State, denial.finding), DAYMARK_MEMBER(State, denial.appeal_until),
    cbor::option(1, DAYMARK_MEMBER(State, request_held)), DAYMARK_MEMBER(State, request));

/// null / [ended early, order, logged, binds, until, since, limit, appeal, term, confirmed, at]
inline constexpr auto suspension_layout = cbor::layout<Suspension>(
    cbor::option(12, DAYMARK_MEMBER(Suspension, held)), cbor::items(11),
    DAYMARK_MEMBER(Suspension, ended_early), DAYMARK_MEMBER(Suspension, order),
    DAYMARK_MEMBER(Suspension, logged_at), DAYMARK_MEMBER(Suspension, binds_at),
    DAYMARK_MEMBER(Suspension, until), DAYMARK_MEMBER(Suspension, since),
    DAYMARK_MEMBER(Suspension, limit), DAYMARK_MEMBER(Suspension, appeal),
    DAYMARK_MEMBER(Suspension, term), DAYMARK_MEMBER(Suspension, confirmed),
    DAYMARK_MEMBER(Suspension, confirmed_at));

inline constexpr auto served_layout = cbor::layout<ServedSpan>(
    cbor::items(2), DAYMARK_MEMBER(ServedSpan, start), DAYMARK_MEMBER(ServedSpan, end));

/// null / [order, binds, until, root, level]
inline constexpr auto policy_layout = cbor::layout<Policy>(
    cbor::option(6, DAYMARK_MEMBER(Policy, held)), cbor::items(5), DAYMARK_MEMBER(Policy, order),
    DAYMARK_MEMBER(Policy, binds_at), DAYMARK_MEMBER(Policy, until),
    DAYMARK_MEMBER(Policy, program_root), DAYMARK_MEMBER(Policy, level_least, no_field, level_max));

/// null / [order, binds, version, image]
inline constexpr auto firmware_layout = cbor::layout<ApprovedFirmware>(
    cbor::option(5, DAYMARK_MEMBER(ApprovedFirmware, held)), cbor::items(4),
    DAYMARK_MEMBER(ApprovedFirmware, order), DAYMARK_MEMBER(ApprovedFirmware, binds_at),
    DAYMARK_MEMBER(ApprovedFirmware, version), DAYMARK_MEMBER(ApprovedFirmware, image));

/// [grace left, lapsed since, floor, …
inline constexpr auto grace_layout =
    cbor::layout<State>(cbor::items(8), DAYMARK_MEMBER(State, grace_left),
                        DAYMARK_MEMBER(State, lapsed_since), DAYMARK_MEMBER(State, floor));

/// … usage end, newest emergency, granted, total], and the front of [total, refusals]
inline constexpr auto usage_layout = cbor::layout<State>(
    DAYMARK_MEMBER(State, usage_end), DAYMARK_MEMBER(State, emergency.newest),
    DAYMARK_MEMBER(State, emergency.granted), DAYMARK_MEMBER(State, emergency.total),
    cbor::items(2), DAYMARK_MEMBER(State, refusal_total));

/// The front of third = [heard at, findings until, [denial…], [starts…], [cap…], later terms]
inline constexpr auto third_layout =
    cbor::layout<ThirdEditionState>(cbor::items(6), DAYMARK_MEMBER(ThirdEditionState, heard_at),
                                    DAYMARK_MEMBER(ThirdEditionState, findings_until));

/// null / [finding, decided, from, until]
inline constexpr auto denial_period_layout = cbor::layout<DenialPeriod>(
    cbor::option(5, DAYMARK_MEMBER(DenialPeriod, held)), cbor::items(4),
    DAYMARK_MEMBER(DenialPeriod, finding), DAYMARK_MEMBER(DenialPeriod, decided),
    DAYMARK_MEMBER(DenialPeriod, from), DAYMARK_MEMBER(DenialPeriod, until));

inline constexpr auto starts_layout = cbor::layout<TermStarts>(
    cbor::items(2), DAYMARK_MEMBER(TermStarts, next), DAYMARK_MEMBER(TermStarts, later));

inline constexpr auto cap_layout = cbor::layout<AllowanceCap>(
    cbor::items(2), DAYMARK_MEMBER(AllowanceCap, most.value), DAYMARK_MEMBER(AllowanceCap, until));

/// last leaf, chain, denial, request: the same in both versions.
[[nodiscard]] Result<void> read_denial_and_request(cbor::Reader& in, State& out);
[[nodiscard]] Result<void> read_served(cbor::Reader& in, State& out);

/// History, licences and restrictions of version 1 (state_first.cc).
[[nodiscard]] Result<void> read_first_law(cbor::Reader& in, State& out);

}  // namespace daymark::governor::internal
