#include "daymark/bundle/history.h"

namespace daymark::bundle {

namespace {

evidence::Basis weakest_statement(const BundleVerdict& verdict, bool with_forgeable) {
  std::optional<evidence::Basis> out;
  for (const Statement& one : verdict.statements) {
    if (!one.basis || (one.forgeable && !with_forgeable)) continue;
    out = out ? out->with(*one.basis) : *one.basis;
  }
  return out && verdict.result != BundleResult::refused ? *out : evidence::Basis::not_shown();
}

}  // namespace

evidence::Basis history_of(const BundleVerdict& verdict) {
  return weakest_statement(verdict, true);
}

evidence::Basis publication_of(const BundleVerdict& verdict) {
  return weakest_statement(verdict, false);
}

}  // namespace daymark::bundle
