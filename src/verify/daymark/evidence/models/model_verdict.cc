// Verifies a model: first the signed statement, then the files that it lists.
#include <algorithm>
#include <filesystem>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/model_certificate_internal.h"
#include "daymark/evidence/models/model_ignored.h"
#include "daymark/evidence/models/model_open_internal.h"
#include "daymark/evidence/models/model_signing.h"

namespace daymark::evidence {

namespace {

using nlohmann::ordered_json;

ordered_json proof_json(const ModelProof& proof) {
  ordered_json out = ordered_json::array();
  for (const ProofGround& one : proof.grounds) {
    const bool silent = one.reason.code == Errc{};
    out.push_back(
        {{"question", one.question},
         {"finding", name_of(one.finding)},
         {"reason", text_or_null(silent ? std::string_view() : entry_of(one.reason.code).name)},
         {"words", one.words}});
  }
  return out;
}

const std::string& name_of_hashed(const HashedFile& one) {
  return one.file.name;
}

/// The result if every file matches the statement.
struct CheckedFiles {
  std::uint64_t bytes = 0;
  /// The caller's ignored paths that contain unsigned files.
  std::vector<std::string> left_out;
};

/// Returns the statement's resources sorted by name. They must have the same names as `files`,
/// which is sorted too. Errors: errc::model_missing, errc::model_unlisted, with the name as the
/// subject.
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

/// The failure's subject is the file that failed.
ModelVerdict refused_model(const Failure& reason) {
  ModelVerdict out;
  out.reason = reason.error;
  out.file = reason.subject;
  out.detail = reason.detail;
  return out;
}

/// Adds detail from the bundle to an error: the certificate's validity, or the key that it names.
Failure refusal_in_words(const Error& reason, std::string_view bundle) {
  const bool has_detail =
      reason.code == errc::model_certificate_time || reason.code == errc::model_key;
  const auto parsed = has_detail ? parse_model_bundle(bundle) : Result<ModelBundle>(fail(reason));
  if (!parsed) return reason;
  if (reason.code == errc::model_certificate_time) {
    return {reason, "", certificate_span_words(parsed->certificates)};
  }
  if (parsed->certificates.empty()) return {reason, "", "the key " + parsed->key_hint};
  return {reason, "", "it names certificates; use --ca or --trust-root to specify whom to trust"};
}

/// `files` is the result of comparing the files with the statement.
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

/// Removes the files that the signer ignored, and the unsigned files in the caller's ignored paths.
/// Returns those of the caller's paths that had such files.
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

/// The key that the bundle itself states, for a certificate or the caller's key.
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
  // The time came from the proofs and not from the caller.
  const bool outside = !out && out.error().code == errc::model_certificate_time;
  return outside ? fail(errc::model_certificate, field::certificate) : std::move(out);
}

/// Checks the certificate's identity and issuer, if the caller required them.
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

/// Adds the signed files in the caller's ignored paths, which must still be verified.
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

/// Returns the caller's ignored paths that contain unsigned files.
std::vector<std::string> paths_with_unsigned_files(const std::string& folder,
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
  out.left_out = paths_with_unsigned_files(place.folder, beside, statement);
  return out;
}

/// Checks the size first, because reading half a gigabyte takes seconds.
Outcome<std::string> read_bundle(const std::string& path) {
  std::error_code code;
  const std::uintmax_t size = std::filesystem::file_size(path, code);
  if (!code && size > model_bundle_max) {
    return refuse(errc::model_bundle_size, path, fmt::format("{} bytes", size));
  }
  return read_text(path, model_bundle_max);
}

}  // namespace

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
                         {"file", text_or_null(verdict.file)},
                         {"detail", text_or_null(verdict.detail)},
                         {"model", text_or_null(verdict.name)},
                         {"digest", text_or_null(verdict.digest)},
                         {"statement", text_or_null(verdict.statement)},
                         {"files", verdict.files},
                         {"bytes", verdict.bytes},
                         {"signer", text_or_null(verdict.signer)},
                         {"certificate", text_or_null(verdict.certificate)},
                         {"identity", text_or_null(verdict.identity)},
                         {"issuer", text_or_null(verdict.issuer)},
                         {"ignore_paths", verdict.ignored},
                         {"left_out", verdict.left_out},
                         {"proof", proof_json(verdict.proof)}};
  return print_json(out, 2);
}

Result<VerifiedStatement> verify_model_bundle(std::string_view json, const ModelTrust& trust) {
  DAYMARK_TRY(const ModelBundle bundle, parse_model_bundle(json));
  // The statement's version decides how it is signed, so an old version is reported before the
  // signature is checked.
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
