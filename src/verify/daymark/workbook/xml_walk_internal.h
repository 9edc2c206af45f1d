// Parses untrusted XML of any size as a stream of events, in little memory. It never uses the
// network and refuses document types, so only XML's five predefined entities exist.
#pragma once

#include <memory>
#include <string_view>

#include <libxml/parser.h>

#include "daymark/base/result.h"

namespace daymark::workbook {

/// The attributes of one element. The views are valid only during the event.
class Attributes {
 public:
  /// `pairs`: names and values in turn, up to a null pointer; null for none.
  explicit Attributes(const xmlChar** pairs) : pairs_(pairs) {}

  /// By the name without its prefix; empty if there is none.
  [[nodiscard]] std::string_view get(std::string_view name) const;

 private:
  const xmlChar** pairs_;
};

/// Receives the events of an XML document. Names have no prefixes, because those vary by program.
class XmlEvents {
 public:
  virtual void begin(std::string_view /*name*/, const Attributes& /*attributes*/) {}

  virtual void end(std::string_view /*name*/) {}

  /// A text may come in pieces.
  virtual void text(std::string_view /*piece*/) {}

  /// True if the receiver has reached its size limit.
  [[nodiscard]] virtual bool is_full() const { return false; }

  XmlEvents() = default;
  XmlEvents(const XmlEvents&) = delete;
  XmlEvents& operator=(const XmlEvents&) = delete;
  XmlEvents(XmlEvents&&) = delete;
  XmlEvents& operator=(XmlEvents&&) = delete;

 protected:
  ~XmlEvents() = default;
};

class XmlWalk {
 public:
  /// `events` must outlive it.
  explicit XmlWalk(XmlEvents& events);

  /// Errors: errc::workbook_form, errc::workbook_size where the events are full.
  [[nodiscard]] Result<void> take(std::string_view piece);
  [[nodiscard]] Result<void> finish();

 private:
  struct Freed {
    void operator()(xmlParserCtxt* context) const { xmlFreeParserCtxt(context); }
  };

  XmlEvents& events_;
  std::unique_ptr<xmlParserCtxt, Freed> context_;
};

}  // namespace daymark::workbook
