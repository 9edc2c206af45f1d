// Models verified: the signed statement, then the files that it lists.
#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/model_certificate_internal.h"
#include "daymark/evidence/models/model_ignored.h"
#include "daymark/evidence/models/model_open_internal.h"
#include "daymark/evidence/models/model_signing.h"
#include "daymark/evidence/models/model_verdict_internal.h"

namespace daymark::evidence {

namespace {

/// The key that the bundle itself states, for a certificate or the asker's key.
LoggedSignature logged_by(const ModelBundle& bundle, const ModelTrust& trust) {
  LoggedSignature out{bundle.payload, bundle.signature, {}, {}};
  if (trust.key) {
    out.key = trust.key->spki();
  } else if (!bundle.certificates.empty()) {
    out.certificate = bundle.certificates.front();
  }
  return out;
}

Result<ModelSigner> signer_of(const ModelBundle& bundle, const ModelTrust& trust,
                              const ModelProof& proof) {
  if (trust.key) {
    if (bundle.key_hint != model_key_hint(*trust.key)) return fail(errc::model_key);
    return ModelSigner{*trust.key, "", "", "", std::nullopt};
  }
  const SignerTrust authorities{trust.authorities, trust.root.authorities};
  if (proof.times.empty()) {
    if (trust.by_root()) return fail(errc::sigstore_time_unproven);
    return certified_signer(bundle.certificates, authorities, {&trust.as_of, 1});
  }
  auto out = certified_signer(bundle.certificates, authorities, proof.times);
  // Nobody asked about a time: the proofs state it.
  const bool outside = !out && out.error().code == errc::model_certificate_time;
  return outside ? fail(errc::model_certificate, field::certificate) : std::move(out);
}

/// Who the certificate names, as far as that was asked.
Result<void> judge_identity(const ModelSigner& signer, const ModelTrust& trust, ModelProof& out) {
  if (trust.key) return ok();
  if (!trust.identity.empty() && signer.identity != trust.identity) {
    return fail(errc::sigstore_identity, field::certificate);
  }
  if (!trust.issuer.empty() && signer.issuer != trust.issuer) {
    return fail(errc::sigstore_issuer, field::certificate);
  }
  const bool asked = !trust.identity.empty() && !trust.issuer.empty();
  if (asked || trust.by_root()) {
    out.grounds.push_back({"identity", asked ? Finding::held : Finding::unknown,
                           asked ? Error{} : Error{errc::sigstore_identity_unasked, no_field, 0},
                           signer.identity + " by " + signer.issuer});
  }
  return ok();
}

/// Whether the certificate was logged, where the root names logs of certificates.
Result<void> judge_certificate_log(const ModelBundle& bundle, const ModelSigner& signer,
                                   const ModelTrust& trust, ModelProof& out) {
  if (!trust.by_root()) return ok();
  if (trust.root.certificate_logs.empty()) {
    out.grounds.push_back({"certificate log",
                           Finding::not_judged,
                           {},
                           "the trust root lists no certificate transparency log"});
    return ok();
  }
  DAYMARK_CHECK(check_certificate_logged(bundle.certificates.front(), *signer.issuer_key,
                                         trust.root.certificate_logs));
  out.grounds.push_back({"certificate log",
                         Finding::held,
                         {},
                         "a log in the trust root promised to include the certificate"});
  return ok();
}

/// Signed files that lie where the asker leaves out what was not signed: they are judged like all.
Outcome<void> add_signed(const std::string& folder, const IgnoredPaths& ignored,
                         const ModelStatement& statement, std::vector<ModelFile>& files) {
  for (const ModelResource& one : statement.resources) {
    if (!ignored.covering(one.name)) continue;
    auto file = model_file_at(folder + "/" + one.name, one.name);
    const bool missing = !file && file.error().error.code == errc::file_not_opened;
    if (missing) return refuse(errc::model_missing, one.name);
    if (!file) return std::unexpected(std::move(file).error());
    files.push_back(*std::move(file));
  }
  std::ranges::sort(files, {}, &ModelFile::name);
  return {};
}

/// Those of the asker's paths at which something lies that was not signed.
std::vector<std::string> found_beside(const std::string& folder,
                                      const std::vector<std::string>& paths,
                                      const ModelStatement& statement) {
  std::vector<std::string> out;
  for (const std::string& path : paths) {
    std::error_code code;
    const bool there = std::filesystem::exists(
        std::filesystem::symlink_status(std::filesystem::path(folder) / path, code));
    const bool listed = std::ranges::find(statement.resources, path, &ModelResource::name) !=
                            statement.resources.end() ||
                        is_left_out(path, statement.ignored);
    if (there && !listed) out.push_back(path);
  }
  return out;
}

Outcome<CheckedFiles> check_files(const ModelPlace& place, const ModelStatement& statement,
                                  const ModelTrust& trust, const HashOptions& options) {
  DAYMARK_TRY(std::vector<std::string> beside, names_to_ignore(place.folder, trust.ignored));
  std::ranges::copy(usual_ignored_paths(), std::back_inserter(beside));
  std::vector<std::string> all = with_bundle(place, statement.ignored);
  all.insert(all.end(), beside.begin(), beside.end());
  DAYMARK_TRY(auto files, list_model(place.folder, all));
  DAYMARK_CHECK(add_signed(place.folder, IgnoredPaths(beside), statement, files));
  DAYMARK_TRY(const auto sorted, matched_resources(files, statement));
  DAYMARK_TRY(const auto digests, hash_model(place.folder, files, options));
  CheckedFiles out;
  for (std::size_t i = 0; i < digests.size(); ++i) {
    if (digests[i] != sorted[i].digest) return refuse(errc::model_changed, sorted[i].name);
    out.bytes += files[i].size;
  }
  out.left_out = found_beside(place.folder, beside, statement);
  return out;
}

/// The size is asked first: half a gigabyte takes seconds to read.
Outcome<std::string> read_bundle(const std::string& path) {
  std::error_code code;
  const std::uintmax_t size = std::filesystem::file_size(path, code);
  if (!code && size > model_bundle_max) {
    return refuse(errc::model_bundle_size, path, fmt::format("{} bytes", size));
  }
  return read_text(path, model_bundle_max);
}

}  // namespace

Result<VerifiedStatement> verify_model_bundle(std::string_view json, const ModelTrust& trust) {
  DAYMARK_TRY(const ModelBundle bundle, parse_model_bundle(json));
  // Its form decides which rules the signature follows, so an older one is named first.
  DAYMARK_TRY(ModelStatement statement, parse_model_statement(bundle.payload));
  if (bundle.certificates.empty() != trust.key.has_value()) return fail(errc::model_key);
  DAYMARK_TRY(ModelProof proof, judge_proof(bundle, trust.root, logged_by(bundle, trust)));
  DAYMARK_TRY(const ModelSigner signer, signer_of(bundle, trust, proof));
  const std::string covered = model_signed_text(bundle.payload);
  if (!signer.key.verifies_der(bytes_of(covered), bundle.signature)) {
    return fail(errc::model_signature);
  }
  DAYMARK_CHECK(judge_certificate_log(bundle, signer, trust, proof));
  DAYMARK_CHECK(judge_identity(signer, trust, proof));
  VerifiedStatement out(std::move(statement), signer.key);
  out.statement_digest_ = crypto::sha256(bytes_of(bundle.payload));
  out.certificate_ = signer.subject;
  out.identity_ = signer.identity;
  out.issuer_ = signer.issuer;
  out.proof_ = std::move(proof);
  return out;
}

ModelVerdict verify_model(const ModelPlace& place, const ModelTrust& trust,
                          const HashOptions& options) {
  const auto text = read_bundle(place.bundle);
  if (!text) return refused_model(text.error());
  const auto verified = verify_model_bundle(*text, trust);
  if (!verified) return refused_model(refusal_in_words(verified.error(), *text));
  return conclude_model(*verified, trust,
                        check_files(place, verified->statement(), trust, options));
}

}  // namespace daymark::evidence
