#include <algorithm>
#include <set>

#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/model_certificate_internal.h"
#include "daymark/evidence/models/model_ignored.h"
#include "daymark/evidence/models/model_verdict_internal.h"

namespace daymark::evidence {

namespace {

using nlohmann::ordered_json;

ordered_json text_or_nothing(std::string_view text) {
  return text.empty() ? ordered_json(nullptr) : ordered_json(text);
}

ordered_json proof_json(const ModelProof& proof) {
  ordered_json out = ordered_json::array();
  for (const ProofGround& one : proof.grounds) {
    const bool silent = one.reason.code == Errc{};
    out.push_back(
        {{"question", one.question},
         {"finding", name_of(one.finding)},
         {"reason", text_or_nothing(silent ? std::string_view() : entry_of(one.reason.code).name)},
         {"words", one.words}});
  }
  return out;
}

const std::string& name_of_hashed(const HashedFile& one) {
  return one.file.name;
}

/// Takes away what the signer left out, and of the asker's paths what was not signed; returns those
/// of the asker's that had something.
std::vector<std::string> take_ignored(const ModelStatement& statement, const ModelTrust& trust,
                                      std::vector<HashedFile>& files) {
  std::vector<std::string> asked = trust.ignored;
  std::ranges::copy(usual_ignored_paths(), std::back_inserter(asked));
  const IgnoredPaths by_signer(statement.ignored);
  const IgnoredPaths by_asker(asked);
  std::set<std::string_view> listed;
  for (const ModelResource& one : statement.resources)
    listed.insert(one.name);
  std::set<std::string, std::less<>> found;
  std::erase_if(files, [&](const HashedFile& one) {
    if (by_signer.covering(one.file.name)) return true;
    const auto path = by_asker.covering(one.file.name);
    if (!path || listed.contains(one.file.name)) return false;
    found.emplace(*path);
    return true;
  });
  return {found.begin(), found.end()};
}

Outcome<CheckedFiles> check_hashed(std::vector<HashedFile> files, const ModelStatement& statement,
                                   const ModelTrust& trust) {
  CheckedFiles out;
  out.left_out = take_ignored(statement, trust, files);
  std::ranges::sort(files, {}, name_of_hashed);
  std::vector<ModelFile> names;
  names.reserve(files.size());
  for (const HashedFile& one : files) {
    if (!is_plain_path(one.file.name)) return refuse(errc::model_path, one.file.name);
    names.push_back(one.file);
  }
  DAYMARK_TRY(const auto sorted, matched_resources(names, statement));
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (files[i].digest != sorted[i].digest) return refuse(errc::model_changed, sorted[i].name);
    out.bytes += files[i].file.size;
  }
  return out;
}

}  // namespace

Outcome<std::vector<ModelResource>> matched_resources(const std::vector<ModelFile>& files,
                                                      const ModelStatement& statement) {
  std::vector<ModelResource> out = statement.resources;
  std::ranges::sort(out, {}, &ModelResource::name);
  for (std::size_t i = 0; i < std::max(files.size(), out.size()); ++i) {
    const bool ended = i >= files.size();
    if (ended || (i < out.size() && out[i].name < files[i].name)) {
      return refuse(errc::model_missing, out[i].name);
    }
    if (i >= out.size() || files[i].name < out[i].name) {
      return refuse(errc::model_unlisted, files[i].name, "use --ignore to skip unsigned files");
    }
  }
  return out;
}

ModelVerdict refused_model(const Failure& reason) {
  ModelVerdict out;
  out.reason = reason.error;
  out.file = reason.subject;
  out.detail = reason.detail;
  return out;
}

Failure refusal_in_words(const Error& reason, std::string_view bundle) {
  const bool telling =
      reason.code == errc::model_certificate_time || reason.code == errc::model_key;
  const auto parsed = telling ? parse_model_bundle(bundle) : Result<ModelBundle>(fail(reason));
  if (!parsed) return reason;
  if (reason.code == errc::model_certificate_time) {
    return {reason, "", certificate_span_words(parsed->certificates)};
  }
  if (parsed->certificates.empty()) return {reason, "", "the key " + parsed->key_hint};
  return {reason, "", "it names certificates; use --ca or --trust-root to specify whom to trust"};
}

ModelVerdict conclude_model(const VerifiedStatement& verified, const ModelTrust& trust,
                            const Outcome<CheckedFiles>& files) {
  ModelVerdict out;
  const ModelStatement& statement = verified.statement();
  out.name = statement.name;
  out.digest = to_hex(statement.digest);
  out.statement = to_hex(verified.statement_digest());
  out.signer = to_hex(verified.signer().thumbprint());
  out.certificate = verified.certificate();
  out.identity = verified.identity();
  out.issuer = verified.issuer();
  out.proof = verified.proof();
  out.files = statement.resources.size();
  out.ignored = statement.ignored;
  if (!files) {
    out.reason = files.error().error;
    out.file = files.error().subject;
    out.detail = files.error().detail;
    return out;
  }
  out.bytes = files->bytes;
  out.left_out = files->left_out;
  const bool named = !trust.by_root() || (!trust.identity.empty() && !trust.issuer.empty());
  out.reason = {named ? errc::model_good : errc::sigstore_identity_unasked, no_field, 0};
  out.verdict = named ? Verdict::genuine : Verdict::undecided;
  return out;
}

ModelVerdict verify_hashed_model(std::string_view bundle, const ModelTrust& trust,
                                 std::vector<HashedFile> files) {
  const auto verified = verify_model_bundle(bundle, trust);
  if (!verified) return refused_model(refusal_in_words(verified.error(), bundle));
  return conclude_model(*verified, trust,
                        check_hashed(std::move(files), verified->statement(), trust));
}

std::string to_json(const ModelVerdict& verdict) {
  const ordered_json out{{"verdict", name_of(verdict.verdict)},
                         {"reason", entry_of(verdict.reason.code).name},
                         {"file", text_or_nothing(verdict.file)},
                         {"detail", text_or_nothing(verdict.detail)},
                         {"model", text_or_nothing(verdict.name)},
                         {"digest", text_or_nothing(verdict.digest)},
                         {"statement", text_or_nothing(verdict.statement)},
                         {"files", verdict.files},
                         {"bytes", verdict.bytes},
                         {"signer", text_or_nothing(verdict.signer)},
                         {"certificate", text_or_nothing(verdict.certificate)},
                         {"identity", text_or_nothing(verdict.identity)},
                         {"issuer", text_or_nothing(verdict.issuer)},
                         {"ignore_paths", verdict.ignored},
                         {"left_out", verdict.left_out},
                         {"proof", proof_json(verdict.proof)}};
  return print_json(out, 2);
}

}  // namespace daymark::evidence
