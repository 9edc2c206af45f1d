// Verifies one answer: its format, its host description, and the signatures of its TPM and GPUs.
#include <algorithm>

#include "daymark/evidence/ascend/verify_quote.h"
#include "daymark/evidence/basis.h"
#include "daymark/evidence/nvidia/erot.h"
#include "daymark/evidence/tpm/ek_certificate.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compare/check_answer_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/server_rows.h"
#include "daymark/inventory/stocktake/signed_measurements.h"

namespace daymark::stocktake::internal {

namespace {

using evidence::EvidenceVerdict;
using evidence::HostDescription;
using evidence::Verdict;

/// The kind of report that evidence::NvidiaVerifier accepts.
constexpr std::string_view nvidia_kind = "nvidia-spdm";

/// The largest servers, such as the DGX-2, have this many GPUs.
constexpr std::size_t server_devices_most = 16;

/// An ordinary answer does not link the certificate to the signing key. That needs a credential
/// activation, which the auditor has to run before trusting the key.
Errc check_endorsement(ByteView der, const CheckContext& context) {
  const auto certificate = evidence::read_ek_certificate(der);
  if (!certificate) return errc::stocktake_ek_missing;
  if (evidence::is_software_tpm(*certificate)) return errc::stocktake_ek_software;
  if (!context.tpm_authorities) return errc::stocktake_ek_unchecked;
  const Result<evidence::EkAuthorities>& makers = *context.tpm_authorities;
  const bool issued = makers && makers->check(der, context.as_of);
  return issued ? errc::stocktake_ek_trusted : errc::stocktake_ek_issuer;
}

bool is_hardware_tpm(Errc certificate) {
  return certificate == errc::stocktake_ek_trusted || certificate == errc::stocktake_ek_unchecked;
}

bool demands_image(const IssuedChallenge& issued) {
  return issued.challenge.image != nullptr;
}

/// Returns "GH100" for "GH100 A01 GSP BROM".
std::string first_word(std::string_view text) {
  return std::string(text.substr(0, text.find(' ')));
}

/// The certificate decides this, because an answer could misstate how a report was collected.
Signer signer_of(const evidence::GenuineDevice& device) {
  if (device.type == evidence::erot_type) return Signer::erot;
  if (device.type != "gpu") return Signer::none;
  return device.certified.model.contains(" FSP ") ? Signer::gpu_through_bmc : Signer::gpu;
}

class AnswerChecker {
 public:
  AnswerChecker(const CheckContext& context, StocktakeAnswer answer, CheckedAnswer& out)
      : context_(context),
        answer_(std::move(answer)),
        statement_(answer_.statement),
        number_(number_for(statement_.challenge, statement_.key)),
        out_(out) {}

  void run() {
    out_.host.hall = statement_.hall;
    const Result<HostDescription> described =
        statement_.boot ? evidence::parse_any_host_description(statement_.description)
                        : evidence::parse_host_description(statement_.description);
    if (!described) return refuse_all(described.error());
    take_claims(*described);
    const auto issued =
        std::ranges::find(context_.challenges, statement_.challenge, &IssuedChallenge::digest);
    if (issued == context_.challenges.end()) {
      return refuse_all({errc::stocktake_other_challenge, no_field, 0});
    }
    if (issued->challenge.image) {
      if (const auto accepted = check_boot(*issued); !accepted) return refuse_all(accepted.error());
    }
    const LocationCheck location =
        check_location(context_, issued->challenge, answer_, out_.is_from_bmc);
    apply_location(location);
    out_.time = out_.host.time.value_or(issued->challenge.from);
    if (out_.host.refused) return;
    out_.boot ? trust_image(*issued) : check_description();
    if (location.has_bad_receipt) out_.host.reason = {errc::stocktake_bad_receipt, no_field, 0};
    for (SignedReport& one : answer_.statement.reports)
      check_gpu_report(one);
    flag_unsigned_gpus();
    flag_too_many_gpus();
  }

 private:
  void refuse_all(Error reason) {
    out_.host.refused = true;
    out_.host.reason = reason;
    // Anyone can send the collector an answer, so a rejected one must not affect any GPU.
    if (statement_.boot || std::ranges::all_of(context_.challenges, demands_image))
      out_.claims.clear();
    for (Claim& claim : out_.claims)
      refuse(claim, reason);
  }

  static void refuse(Claim& claim, Error reason) {
    claim.holds = false;
    claim.level = Level::declared;
    claim.reason = reason;
  }

  void take_claims(const HostDescription& described) {
    out_.host.host = described.host;
    out_.is_from_bmc = described.driver == bmc_driver;
    out_.host.accelerators = described.devices.size();
    std::vector<std::string> chassis;
    for (const std::string& written : described.chassis)
      out_.servers.push_back(server_row(chassis.emplace_back(normal_serial(written))));
    out_.stated_chassis = std::make_shared<const std::vector<std::string>>(std::move(chassis));
    out_.claims.reserve(described.devices.size());
    for (const evidence::ReportedDevice& one : described.devices) {
      Claim& claim = out_.claims.emplace_back();
      claim.serial = normal_serial(one.serial);
      claim.model = one.product;
      claim.uuid = one.uuid;
      claim.vbios = one.vbios;
    }
  }

  /// The list, and not the answer, gives the name, site and chassis of the machine with this TPM.
  Result<void> check_boot(const IssuedChallenge& issued) {
    if (!issued.machines) return fail(errc::stocktake_other_list);
    DAYMARK_TRY(VerifiedBoot boot, VerifiedBoot::verify(statement_, *issued.challenge.image));
    out_.boot = std::make_shared<const VerifiedBoot>(std::move(boot));
    out_.machine = issued.machines->find(out_.boot->endorsement_key());
    if (out_.machine != nullptr) {
      const auto is_its_site = [&](const Site& site) {
        return is_same_site(site.name, out_.machine->site);
      };
      const std::vector<Site>& sites = issued.challenge.halls;
      if (sites.empty() || std::ranges::any_of(sites, is_its_site))
        out_.host.hall = answer_.statement.hall = out_.machine->site;
      out_.host.host = out_.machine->name;
      out_.servers = out_.machine->rows;
      std::erase_if(out_.servers, [](const std::string& row) { return chassis_of(row).empty(); });
    }
    return out_.boot->check_accepted(*issued.machines);
  }

  /// The TPM counts as known only if the reader trusts the author of the list.
  void trust_image(const IssuedChallenge& issued) {
    HostResult& host = out_.host;
    host.tpm = out_.boot->endorsement_key();
    host.tpm_certificate = check_endorsement(out_.boot->certificate(), context_);
    host.level = issued.is_trusted && is_hardware_tpm(host.tpm_certificate) ? Level::tpm_bound
                                                                            : Level::host_signed;
    host.reason.code = errc::image_reported;
    for (Claim& claim : out_.claims) {
      claim.level = host.level;
      claim.reason = host.reason;
    }
  }

  void apply_location(const LocationCheck& location) {
    out_.place = normal_site(statement_.hall);
    if (location.is_named) {
      const order::PlaceE7& place = location.hall->place;
      out_.place += '\n' + std::to_string(place.latitude) + ' ' + std::to_string(place.longitude);
    }
    const bool is_told = location.is_named || statement_.hall.empty();
    if (location.hall != nullptr && is_told) out_.host.hall = location.hall->name;
    out_.host.km_most = location.km_most;
    out_.host.time = location.time;
    out_.far = location.far;
    out_.timing = location.timing;
    if (location.time_reason.code != Errc{}) refuse_all(location.time_reason);
  }

  /// Finds the auditor's copy of the signing key. Only the attributes of that copy can be trusted.
  [[nodiscard]] const KnownTpm* known_tpm(ByteView encoded) const {
    const auto key = evidence::TpmKey::parse(encoded);
    if (!key) return nullptr;
    const auto found = std::ranges::find_if(
        context_.tpms, [&](const KnownTpm& one) { return one.key.same_key(*key); });
    return found == context_.tpms.end() ? nullptr : &*found;
  }

  void check_description() {
    evidence::HostEvidence evidence{statement_.description, {}, {}};
    evidence::TpmQuoteOptions options;
    options.nonce = std::vector<Byte>(number_.begin(), number_.end());
    options.as_of = context_.as_of;
    const KnownTpm* known = nullptr;
    if (statement_.tpm) {
      const TpmStatement& tpm = *statement_.tpm;
      evidence.quote.emplace();
      evidence.quote->attest = tpm.attest;
      evidence.quote->signature = tpm.signature;
      evidence.quote->key = tpm.key;
      known = known_tpm(tpm.key);
      if (known != nullptr) options.key = known->encoded;
    }
    const EvidenceVerdict verdict = evidence::verify_host(evidence, options);
    out_.host.level = verdict.level;
    out_.host.reason = verdict.reason;
    if (verdict.verdict == Verdict::refused) {
      for (Claim& claim : out_.claims)
        refuse(claim, verdict.reason);
      return;
    }
    const Errc reported =
        out_.is_from_bmc ? errc::stocktake_bmc_reported : errc::stocktake_host_word;
    const Errc worth = statement_.tpm ? check_tpm(*statement_.tpm, known) : reported;
    for (Claim& claim : out_.claims) {
      claim.level = out_.host.level;
      claim.reason.code = worth;
    }
  }

  /// Determines the evidence level of a host with this TPM. An invalid certificate prevents L2.
  Errc check_tpm(const TpmStatement& tpm, const KnownTpm* known) {
    HostResult& host = out_.host;
    host.tpm = crypto::sha256(known != nullptr ? known->encoded : tpm.key);
    host.tpm_certificate = check_endorsement(tpm.endorsement, context_);
    if (host.tpm_certificate != errc::stocktake_ek_missing) {
      out_.endorsement = crypto::sha256(tpm.endorsement);
    }
    if (host.level < Level::tpm_bound) return errc::stocktake_host_word;
    if (is_hardware_tpm(host.tpm_certificate)) return errc::stocktake_vouched;
    host.level = Level::host_signed;
    host.reason.code = host.tpm_certificate;
    return host.tpm_certificate;
  }

  /// Returns the described device that the host assigns this report to. It adds a new device if
  /// there is none, or if that device already has a report.
  Claim& claim_for(const SignedReport& report) {
    const auto found = std::ranges::find(out_.claims, report.uuid, &Claim::uuid);
    const auto place = static_cast<std::size_t>(found - out_.claims.begin());
    if (place < has_report_.size() && !has_report_[place]) {
      has_report_[place] = true;
      return *found;
    }
    Claim& extra = out_.claims.emplace_back();
    extra.uuid = report.uuid;
    extra.reason.code = errc::stocktake_host_word;
    return extra;
  }

  /// A GPU's own signature counts regardless of the level of the host's description.
  void check_gpu_report(SignedReport& report) {
    if (has_report_.empty()) has_report_.resize(out_.claims.size());
    Claim& claim = claim_for(report);
    if (report.kind == evidence::ascend_quote_kind) return check_ascend_report(claim, report);
    if (report.kind != nvidia_kind || context_.reports == nullptr) {
      if (claim.holds) claim.reason.code = errc::stocktake_report_kind;
      return;
    }
    const evidence::NvidiaEvidence evidence{
        std::move(report.report), std::move(report.chain), {}, {}};
    const evidence::CheckedReport checked = check(evidence);
    const auto parsed = evidence::parse_report(evidence.report);
    if (!parsed || checked.basis.strength() != evidence::Strength::proved)
      return take_failure(claim, checked.verdict);
    take_nvidia_report(claim, checked, *parsed);
  }

  void check_ascend_report(Claim& claim, const SignedReport& report) const {
    const evidence::CheckedAscendQuote checked = evidence::check_ascend_quote(
        report.report, report.chain, {number_, context_.as_of, context_.ascend_roots});
    if (checked.basis.strength() != evidence::Strength::proved)
      return take_failure(claim, checked.verdict);
    claim.device = checked.device;
    claim.chip = "Ascend";
    take_signature(claim, Signer::ascend, checked.basis);
  }

  static void take_failure(Claim& claim, const EvidenceVerdict& verdict) {
    if (verdict.verdict == Verdict::refused) {
      refuse(claim, verdict.reason);
    } else if (claim.holds) {
      claim.reason = verdict.reason;
    }
  }

  /// Revocation responses about other devices don't affect the result for this report.
  [[nodiscard]] evidence::CheckedReport check(const evidence::NvidiaEvidence& report) const {
    evidence::VerifyOptions options{.nonce = number_, .as_of = context_.as_of};
    options.answers = context_.revocation;
    options.references = context_.references;
    evidence::CheckedReport out = check_report(*context_.reports, report, options);
    if (options.answers == nullptr || out.verdict.genuine.finding != evidence::Finding::unknown) {
      return out;
    }
    options.answers = nullptr;
    return check_report(*context_.reports, report, options);
  }

  void take_nvidia_report(Claim& claim, const evidence::CheckedReport& checked,
                          const evidence::SpdmReport& report) const {
    const evidence::GenuineDevice& device = *checked.verdict.device;
    const Signer signer = signer_of(device);
    if (signer == Signer::none)
      return refuse(claim, {errc::stocktake_not_accelerator, no_field, 0});
    if (signer == Signer::erot && evidence::protects_other_component(report))
      return refuse(claim, {errc::stocktake_erot_other, no_field, 0});
    claim.device = device.certified.device;
    claim.firmware = checked.verdict.known;
    claim.chip = first_word(device.certified.model);
    SignedMeasurements measurements = measurements_of(device, report);
    if (!measurements.are_versions_signed && claim.vbios != "not stated")
      measurements.vbios = claim.vbios;
    claim.measurements = std::make_shared<const SignedMeasurements>(std::move(measurements));
    take_signature(claim, signer, checked.basis);
  }

  void take_signature(Claim& claim, Signer signer, const evidence::Basis& basis) const {
    claim.holds = true;
    claim.level = Level::device_attested;
    claim.signer = signer;
    claim.proof = std::make_shared<const evidence::Basis>(basis.dated(out_.time));
    claim.reason = {signer == Signer::erot ? errc::stocktake_erot_signed : errc::stocktake_signed,
                    no_field, 0};
    if (claim.model.empty()) claim.model = claim.chip;
  }

  /// If one GPU of a host can sign, the others can too, so one that does not may be a dummy.
  void flag_unsigned_gpus() {
    if (out_.is_from_bmc || std::ranges::none_of(out_.claims, &Claim::is_signed)) return;
    for (Claim& claim : out_.claims) {
      if (claim.holds && !claim.is_signed()) claim.reason = {errc::stocktake_silent, no_field, 0};
    }
  }

  void flag_too_many_gpus() {
    if (out_.boot || out_.claims.size() <= server_devices_most) return;
    for (Claim& claim : out_.claims) {
      if (claim.holds && !claim.is_signed()) claim.reason = {errc::stocktake_crowded, no_field, 0};
    }
  }

  const CheckContext& context_;
  StocktakeAnswer answer_;
  const HostStatement& statement_;
  Digest number_;
  CheckedAnswer& out_;
  std::vector<bool> has_report_;  ///< For each described device, whether a report was checked.
};

}  // namespace

CheckedAnswer check_cloud_answer(const CheckContext& context, const Challenge& challenge,
                                 const CloudAnswer& answer) {
  // No beacon has measured it, so it fails a challenge that demands a measurement.
  const LocationCheck location = check_location(context, challenge, {}, false);
  CheckedAnswer out;
  out.is_from_cloud = true;
  out.far = location.far;
  out.time = challenge.from;
  out.host.file = answer.files.front();
  out.host.accelerators = answer.verdict.gpus.size();
  const bool is_mistimed = location.time_reason.code != Errc{};
  out.host.reason = is_mistimed ? location.time_reason : answer.verdict.reason;
  out.host.refused = is_mistimed || answer.verdict.verdict == Verdict::refused;
  if (out.host.refused) return out;
  for (const CloudGpu& gpu : answer.proved) {
    const evidence::GenuineDevice& device = *gpu.report.device;
    Claim& claim = out.claims.emplace_back();
    claim.device = device.certified.device;
    claim.serial = claim.uuid = serial_from_key(claim.device);
    claim.model = claim.chip = first_word(device.certified.model);
    claim.level = Level::device_attested;
    claim.reason = {errc::stocktake_signed, no_field, 0};
    claim.firmware = gpu.report.known;
    claim.proof = std::make_shared<const evidence::Basis>(gpu.proof.dated(out.time));
    claim.signer = signer_of(device);
    claim.measurements = gpu.measurements;
  }
  return out;
}

CheckedAnswer check_answer(const CheckContext& context, const std::string& file, ByteView content) {
  CheckedAnswer out;
  out.host.file = file;
  Result<StocktakeAnswer> answer = parse_answer(content);
  if (answer) {
    AnswerChecker(context, *std::move(answer), out).run();
  } else {
    out.host.refused = true;
    out.host.reason = answer.error();
  }
  return out;
}

}  // namespace daymark::stocktake::internal
