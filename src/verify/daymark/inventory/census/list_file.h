// The lists of a fleet in one file, as `daymark fleet import --apply` keeps them.
//
//   file  = ["daymark fleet lists v1", [* list]]
//   list  = [file, kind, signer, taken, [* entry]]
//   entry = [line, count, vendor, model, serial, uuid, host, site, rack, status, successor]
//
// docs/spec/inventory.md.
#pragma once

#include <span>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/inventory/census/list.h"

namespace daymark::census {

/// Deterministic CBOR: one way to write each.
[[nodiscard]] std::vector<Byte> print_lists(std::span<const List> lists);
/// Errors: errc::census_form, errc::cbor_*.
[[nodiscard]] Result<std::vector<List>> parse_lists(ByteView file);

/// Adds a list, in place of the one that was read from the same file before.
void take_in(List list, std::vector<List>& lists);

}  // namespace daymark::census
