// The file in which `daymark audit import --apply` stores a fleet's lists.
//
//   file  = ["daymark fleet lists v1", [* list]]
//   list  = [file, kind, signer, taken, [* entry]]
//   entry = [line, count, vendor, model, serial, uuid, host, site, rack, status, successor]
//
// See docs/spec/inventory.md.
#pragma once

#include <span>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/inventory/list/list.h"

namespace daymark::census {

/// The output is deterministic CBOR.
[[nodiscard]] std::vector<Byte> print_lists(std::span<const List> lists);
/// Errors: errc::census_form, errc::cbor_*.
[[nodiscard]] Result<std::vector<List>> parse_lists(ByteView file);

/// Adds a list, replacing any earlier list with the same file name.
void take_in(List list, std::vector<List>& lists);

}  // namespace daymark::census
