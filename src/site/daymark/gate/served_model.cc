#include "daymark/gate/served_model.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/model_ignored.h"

namespace daymark::gate {

namespace {

/// A list entry has room for 48 bytes.
std::string short_name(const std::string& name) {
  const std::string_view prefix = utf8_prefix(name, 48);
  return prefix.empty() ? "model" : std::string(prefix);
}

}  // namespace

ModelEntry model_entry(const std::string& name, const Digest& statement) {
  return {short_name(name), statement};
}

Result<ModelEntry> entry_of_bundle(std::string_view bundle, const evidence::ModelTrust& trust) {
  DAYMARK_TRY(const auto verified, evidence::verify_model_bundle(bundle, trust));
  const bool named = !trust.by_root() || (!trust.identity.empty() && !trust.issuer.empty());
  if (!named) return fail(errc::sigstore_identity_unasked);
  return model_entry(verified.statement().name, verified.statement_digest());
}

Outcome<std::unique_ptr<ServedModel>> ServedModel::admit(evidence::ModelPlace place,
                                                         const evidence::ModelTrust& trust,
                                                         const evidence::HashOptions& hashing,
                                                         Millis every) {
  std::error_code ignored;
  place.folder = std::filesystem::absolute(place.folder, ignored).string();
  std::unique_ptr<ServedModel> out(new ServedModel(std::move(place), every));
  const evidence::ModelPlace& at = out->place_;
  DAYMARK_TRY(const std::string bundle, read_text(at.bundle, evidence::model_bundle_max));
  const auto verified = evidence::verify_model_bundle(bundle, trust);
  // Record the metadata before hashing, so that a file that changes meanwhile is hashed again.
  if (verified) DAYMARK_CHECK(out->remember(*verified, trust));
  out->verdict_ = evidence::verify_model(at, trust, hashing);
  const evidence::ModelVerdict& verdict = out->verdict_;
  if (verdict.verdict != evidence::Verdict::genuine) {
    const std::string& subject = verdict.file.empty() ? at.bundle : verdict.file;
    return std::unexpected(Failure(verdict.reason, subject, verdict.detail));
  }
  const bool exchanged = !verified || to_hex(verified->statement_digest()) != verdict.statement;
  if (exchanged) return refuse(errc::model_changed, at.bundle);
  return out;
}

Outcome<void> ServedModel::remember(const evidence::VerifiedStatement& verified,
                                    const evidence::ModelTrust& trust) {
  entry_ = model_entry(verified.statement().name, verified.statement_digest());
  for (const evidence::ModelResource& one : verified.statement().resources)
    signed_.emplace(one.name, one.digest);
  DAYMARK_TRY(ignored_, evidence::names_to_ignore(place_.folder, trust.ignored));
  std::ranges::copy(evidence::usual_ignored_paths(), std::back_inserter(ignored_));
  std::ranges::copy(verified.statement().ignored, std::back_inserter(ignored_));
  ignored_.push_back(evidence::name_within(place_.folder, place_.bundle));
  DAYMARK_TRY(const auto files, evidence::list_model(place_.folder, ignored_));
  for (const evidence::ModelFile& file : files)
    known_.emplace(file.name, file);
  return {};
}

void ServedModel::begin(pid_t /*group*/) {}

Outcome<void> ServedModel::look() {
  const auto now = std::chrono::steady_clock::now();
  if (now - looked_at_ < std::chrono::milliseconds(every_.value)) return objection_;
  looked_at_ = now;
  objection_ = compare();
  return objection_;
}

Outcome<void> ServedModel::compare() {
  DAYMARK_TRY(const auto files, evidence::list_model(place_.folder, ignored_));
  std::vector<evidence::ModelFile> changed;
  std::size_t there = 0;
  for (const evidence::ModelFile& file : files) {
    const auto known = known_.find(file.name);
    if (known == known_.end()) return refuse(errc::model_unlisted, file.name);
    ++there;
    if (known->second != file) changed.push_back(file);
  }
  if (there < known_.size()) {
    const auto is_missing = [&](const auto& one) {
      return !std::ranges::binary_search(files, one.first, {}, &evidence::ModelFile::name);
    };
    return refuse(errc::model_missing, std::ranges::find_if(known_, is_missing)->first);
  }
  return changed.empty() ? Outcome<void>{} : read_again(changed);
}

/// File times can change while the contents stay the same, as with a new hard link or owner.
Outcome<void> ServedModel::read_again(const std::vector<evidence::ModelFile>& files) {
  DAYMARK_TRY(const auto digests, evidence::hash_model(place_.folder, files, {}));
  for (std::size_t i = 0; i < files.size(); ++i) {
    const std::string& name = files[i].name;
    const auto signed_as = signed_.find(name);
    const bool holds = signed_as != signed_.end() && signed_as->second == digests[i];
    if (!holds) return refuse(errc::model_changed, name);
    known_[name] = files[i];
  }
  return {};
}

}  // namespace daymark::gate
