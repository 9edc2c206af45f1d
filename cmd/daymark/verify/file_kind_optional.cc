// The kinds of files that belong to commands which the demo's build leaves out.
#include <array>

#include "verify/file_kind.h"

#include "daymark/cluster/record.h"
#include "daymark/egress/record.h"
#include "daymark/inventory/census/board_return.h"
#include "daymark/inventory/compute/task.h"
#include "daymark/inventory/firmware/measurement_list.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/record.h"
#include "daymark/order/appeal.h"
#include "daymark/sealing/owner_key.h"
#include "daymark/sealing/release_log.h"
#include "daymark/sim/supernode/proof.h"

namespace daymark::cli {

namespace {

template <auto Parse>
bool parses(ByteView content) {
  return Parse(content).has_value();
}

bool has_marker(ByteView content, std::string_view marker) {
  constexpr std::size_t looked_at = 100;
  return text_of(content).substr(0, looked_at).contains(marker);
}

constexpr auto optional_kinds = std::to_array<FileKind>({
    {supernode::is_proof_file, "a supernode proof", "see daymark verify supernode",
     "verify supernode"},
    {stocktake::is_record_file, "the record of a stocktake", "see daymark audit compare",
     "audit compare"},
    {parses<stocktake::parse_challenge>, "a stocktake's challenge", "see daymark audit answer",
     "audit compare", "FILE"},
    {parses<stocktake::parse_answer>, "an answer to a stocktake", "see daymark audit compare"},
    {parses<stocktake::parse_expected>, "an auditor's list",
     "use it with daymark audit compare --list"},
    {parses<sealing::parse_header>, "sealed data", "see daymark gate unseal"},
    {parses<sealing::parse_owner_key>, "the key of sealed data",
     "use it with daymark gate seal release --data-key"},
    {parses<sealing::parse_request>, "a request for sealed data", "see daymark gate seal release"},
    {parses<sealing::parse_grant>, "a grant of sealed data",
     "use it with daymark gate unseal --grant"},
    {sealing::is_release_log, "a log of releases", "see daymark verify releases",
     "verify releases"},
    {egress::is_record_file, "a record of outbound traffic", "see daymark verify egress",
     "verify egress"},
    {cluster::is_record_file, "a log of cluster allocations", "see daymark verify allocations",
     "verify allocations"},

    {stocktake::is_compute_result_file, "the result of a compute challenge",
     "give it after the stocktake's challenge", "", "", true},
    {parses<compute::parse_task>, "a compute challenge", "", "audit compute check", "FILE", true},
    {[](ByteView file) { return has_marker(file, "daymark-compute-answer-v1"); },
     "an answer to a compute challenge", "give it after that challenge", "", "", true},
    {[](ByteView file) { return measurements::is_list_file(text_of(file)); },
     "a list of firmware measurements",
     "it is not signed; use it with daymark audit firmware --against", "", "", true},
    {[](ByteView file) {
       return text_of(file).starts_with('{') && text_of(file).contains("\"daymark-responder-1\"");
     },
     "a responder's certificate", "", "locate --certificate", "--results", true},
    {parses<order::read_appeal_entry>, "an appeal", "", "verify signed", "--charter", true},
    {census::is_board_return, "the record of a returned board", "", "verify signed", "--charter",
     true},
});

}  // namespace

std::span<const FileKind> optional_file_kinds() {
  return optional_kinds;
}

}  // namespace daymark::cli
