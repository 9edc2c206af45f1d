// daymark audit egress, daymark verify egress: what left this machine, recorded and read.
#pragma once

#include "common/session.h"

#include "daymark/egress/record.h"

namespace daymark::cli {

void add_audit_egress(CLI::App& family, Session& session);
void add_verify_egress(CLI::App& family, Session& session);

/// A record whose signature holds. Errors: those of read_file and verify_record.
[[nodiscard]] Outcome<egress::SignedRecord> read_egress_record(const std::string& file);

}  // namespace daymark::cli
