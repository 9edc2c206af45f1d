#include "daymark/evidence/cvm/collateral.h"

#include <algorithm>
#include <set>

#include "daymark/base/time.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/quotes.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/json_tree.h"

namespace daymark::evidence::cvm {

namespace {

std::unexpected<Error> not_collateral() {
  return fail(errc::collateral_form);
}

Result<unsigned> version_in(const JsonValue& value) {
  if (value.kind != JsonValue::Kind::number || value.number > 0xFFFF) return not_collateral();
  return static_cast<unsigned>(value.number);
}

Result<std::vector<Byte>> sized_bytes(const JsonValue& value, std::size_t size) {
  auto out = value.bytes();
  if (!out || out->size() != size) return not_collateral();
  return *std::move(out);
}

Result<void> read_components(const JsonValue& list, std::vector<unsigned>& out) {
  if (list.children.size() != 16) return not_collateral();
  for (const JsonValue& component : list.children) {
    DAYMARK_TRY(out.emplace_back(), version_in(component["svn"]));
  }
  return ok();
}

Result<std::vector<TcbLevel>> read_levels(const JsonValue& owner, bool is_platform) {
  std::vector<TcbLevel> out;
  for (const JsonValue& entry : owner["tcbLevels"].children) {
    TcbLevel& level = out.emplace_back();
    const JsonValue& tcb = entry["tcb"];
    if (is_platform) DAYMARK_CHECK(read_components(tcb["sgxtcbcomponents"], level.versions));
    DAYMARK_TRY(level.versions.emplace_back(), version_in(tcb[is_platform ? "pcesvn" : "isvsvn"]));
    if (is_platform) DAYMARK_CHECK(read_components(tcb["tdxtcbcomponents"], level.versions));
    level.status = entry["tcbStatus"].text;
    for (const JsonValue& advisory : entry["advisoryIDs"].children)
      level.advisories.push_back(advisory.text);
  }
  return out;
}

Result<CodeIdentity> read_code_identity(const JsonValue& value) {
  CodeIdentity out;
  out.id = value["id"].text;
  DAYMARK_TRY(out.signer, from_hex(value["mrsigner"].text));
  DAYMARK_TRY(out.attributes, from_hex(value["attributes"].text));
  DAYMARK_TRY(out.attributes_mask, sized_bytes(value["attributesMask"], out.attributes.size()));
  DAYMARK_TRY(out.levels, read_levels(value, false));
  return out;
}

Result<void> read_document(const JsonValue& value, const JsonValue& signature, IntelDocument& out) {
  out.text = value.source.contains('\n') ? without_json_space(value.source) : value.source;
  DAYMARK_TRY(out.signature, sized_bytes(signature, 64));
  DAYMARK_TRY(out.valid_from, from_rfc3339(value["issueDate"].text));
  DAYMARK_TRY(out.valid_until, from_rfc3339(value["nextUpdate"].text));
  DAYMARK_TRY(out.evaluation_number, version_in(value["tcbEvaluationDataNumber"]));
  return ok();
}

Result<PlatformTcb> read_platform(const JsonValue& value, const JsonValue& signature) {
  PlatformTcb out;
  DAYMARK_CHECK(read_document(value, signature, out));
  DAYMARK_TRY(out.fmspc, sized_bytes(value["fmspc"], 6));
  DAYMARK_TRY(out.pce_id, sized_bytes(value["pceId"], 2));
  DAYMARK_TRY(out.levels, read_levels(value, true));
  DAYMARK_TRY(out.modules.emplace_back(), read_code_identity(value["tdxModule"]));
  for (const JsonValue& identity : value["tdxModuleIdentities"].children) {
    DAYMARK_TRY(out.modules.emplace_back(), read_code_identity(identity));
  }
  return out;
}

Result<EnclaveIdentity> read_enclave(const JsonValue& value, const JsonValue& signature) {
  EnclaveIdentity out;
  DAYMARK_CHECK(read_document(value, signature, out));
  DAYMARK_TRY(out.code, read_code_identity(value));
  DAYMARK_TRY(out.product, version_in(value["isvprodid"]));
  DAYMARK_TRY(const auto select, from_hex_fixed<4>(value["miscselect"].text));
  DAYMARK_TRY(const auto mask, from_hex_fixed<4>(value["miscselectMask"].text));
  out.miscselect = get_big_endian<std::uint32_t>(select);
  out.miscselect_mask = get_big_endian<std::uint32_t>(mask);
  return out;
}

/// Reads one file into an empty Collateral.
struct CollateralReader {
  CollateralSource source;
  Collateral found = {};
  bool is_recognised = false;
  std::set<std::string> pem_blocks = {};  ///< Each of Intel's chains repeats the root.

  Result<void> read_der(ByteView content) {
    if (auto certificate = parse_certificate(content)) {
      found.certificates.emplace_back(*std::move(certificate), source);
    } else if (auto list = parse_revocation_list(content)) {
      found.revocation_lists.push_back(*std::move(list));
    } else {
      DAYMARK_CHECK(StapledAnswers().add(content));
      found.nvidia_ocsp.emplace_back(content.begin(), content.end());
    }
    is_recognised = true;
    return ok();
  }

  /// PEM text can mix certificates and revocation lists.
  Result<void> read_pem_or_der(ByteView content) {
    constexpr std::string_view begin = "-----BEGIN";
    constexpr std::string_view dashes = "-----";
    std::string_view text = text_of(content);
    if (!text.contains(begin)) return read_der(content);
    while (text.contains(begin)) {
      text.remove_prefix(text.find(begin) + begin.size());
      if (!text.contains(dashes)) return not_collateral();
      text.remove_prefix(text.find(dashes) + dashes.size());
      const auto [encoded, is_new] = pem_blocks.emplace(text.substr(0, text.find(dashes)));
      if (!is_new) continue;
      DAYMARK_TRY(const auto block, from_any_base64(*encoded));
      DAYMARK_CHECK(read_der(block));
    }
    return ok();
  }

  /// Intel's documents for SGX, and unknown versions, are collateral that applies to no quote.
  Result<void> read_signed(const JsonValue& value, const JsonValue& signature) {
    is_recognised = true;
    if (value["id"].text == "TDX" && value["version"].number == 3 && value["tcbType"].number == 0) {
      DAYMARK_TRY(found.platforms.emplace_back(), read_platform(value, signature));
    } else if (value["id"].text == "TD_QE" && value["version"].number == 2) {
      DAYMARK_TRY(found.enclaves.emplace_back(), read_enclave(value, signature));
    }
    return ok();
  }

  Result<void> read_json(const JsonValue& value) {
    for (const JsonValue& member : value.children) {
      const std::string& key = member.key;
      if (key == "tcbInfo" || key == "enclaveIdentity") {
        DAYMARK_CHECK(read_signed(member, value["signature"]));
      } else if ((key == "tcb_info" || key == "qe_identity") &&
                 member.find("issueDate") != nullptr) {
        DAYMARK_CHECK(read_signed(member, value[key + "_signature"]));
      } else if ((key.ends_with("_crl") || key.ends_with("issuer_chain")) && !member.text.empty()) {
        DAYMARK_CHECK(read_pem_or_der(member.bytes().value_or(std::vector<Byte>())));
      } else {
        DAYMARK_CHECK(read_json(member));
      }
    }
    return ok();
  }

  Result<void> read(const std::string& name, ByteView content) {
    const std::string text = plain_text(content);
    if (opens_json(text)) {
      DAYMARK_TRY(const JsonTree tree, JsonTree::parse(text));
      return read_json(tree.root());
    }
    if (is_reference_file(content) && text.contains("SoftwareIdentity")) {
      DAYMARK_TRY(const RimVerifier verifier, RimVerifier::create());
      found.nvidia_references.push_back({name, verifier.verify(content)});
      is_recognised = true;
      return ok();
    }
    const auto decoded = bytes_in_text(content);
    const ByteView bytes = decoded ? ByteView(*decoded) : bytes_of(text);
    // A quote contains certificates too, but must not go unverified.
    return platform_of(bytes) ? not_collateral() : read_pem_or_der(bytes);
  }
};

}  // namespace

Result<void> Collateral::add(const std::string& name, ByteView content, CollateralSource source) {
  CollateralReader reader{source};
  if (content.size() > collateral_file_max || !reader.read(name, content) || !reader.is_recognised)
    return not_collateral();
  const auto append = [&](auto list) {
    std::ranges::move(reader.found.*list, std::back_inserter(this->*list));
  };
  append(&Collateral::certificates);
  append(&Collateral::revocation_lists);
  append(&Collateral::platforms);
  append(&Collateral::enclaves);
  append(&Collateral::nvidia_references);
  append(&Collateral::nvidia_ocsp);
  return ok();
}

}  // namespace daymark::evidence::cvm
