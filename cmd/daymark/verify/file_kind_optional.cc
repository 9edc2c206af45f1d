// The kinds of files that belong to commands which the demo's build leaves out.
#include "verify/file_kind.h"

#include "daymark/cluster/record.h"
#include "daymark/egress/record.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/inventory/stocktake/record.h"
#include "daymark/sealing/owner_key.h"
#include "daymark/sealing/release_log.h"
#include "daymark/sim/supernode/proof.h"

namespace daymark::cli {

namespace {

const FileKind* kind_of_stocktake(ByteView content) {
  static const FileKind record{
      "the record of a stocktake", "see daymark audit compare", {"stocktake", "judge"}};
  static const FileKind challenge{"a stocktake's challenge", "see daymark audit answer", {}};
  static const FileKind answer{"an answer to a stocktake", "see daymark audit compare", {}};
  static const FileKind list{"an auditor's list", "use it with daymark audit compare --list", {}};
  if (stocktake::is_record_file(content)) return &record;
  // These must parse completely, so that a damaged file is not reported as the wrong kind.
  if (stocktake::parse_challenge(content)) return &challenge;
  if (stocktake::parse_answer(content)) return &answer;
  return stocktake::parse_expected(content) ? &list : nullptr;
}

const FileKind* kind_of_sealing(ByteView content) {
  static const FileKind data{"sealed data", "see daymark gate unseal", {}};
  static const FileKind key{
      "the key of sealed data", "use it with daymark gate seal release --data-key", {}};
  static const FileKind request{"a request for sealed data", "see daymark gate seal release", {}};
  static const FileKind grant{
      "a grant of sealed data", "use it with daymark gate unseal --grant", {}};
  static const FileKind log{
      "a log of releases", "see daymark verify releases", {"verify", "releases"}};
  if (sealing::parse_header(content)) return &data;
  if (sealing::parse_owner_key(content)) return &key;
  if (sealing::parse_request(content)) return &request;
  if (sealing::parse_grant(content)) return &grant;
  return sealing::is_release_log(content) ? &log : nullptr;
}

}  // namespace

const FileKind* kind_of_optional_file(ByteView content) {
  static const FileKind egress{
      "a record of outbound traffic", "see daymark verify egress", {"verify", "egress"}};
  static const FileKind pods{
      "a log of cluster allocations", "see daymark verify allocations", {"verify", "pods"}};
  static const FileKind supernode{
      "a supernode proof", "see daymark verify supernode", {"verify", "supernode"}};
  if (supernode::is_proof_file(content)) return &supernode;
  if (const FileKind* const kind = kind_of_stocktake(content)) return kind;
  if (const FileKind* const kind = kind_of_sealing(content)) return kind;
  if (egress::is_record_file(content)) return &egress;
  return cluster::is_record_file(content) ? &pods : nullptr;
}

}  // namespace daymark::cli
