#include "daymark/workbook/errors.h"
#include "daymark/workbook/xml_walk_internal.h"

namespace daymark::workbook {

namespace {

std::string_view view_of(const xmlChar* text) {
  return text == nullptr ? std::string_view() : reinterpret_cast<const char*>(text);
}

std::string_view without_prefix(std::string_view name) {
  return name.substr(name.find(':') + 1);
}

// libxml2's handlers: their first argument is the parser, which knows the events.

XmlEvents& events_of(void* parser) {
  return *static_cast<XmlEvents*>(static_cast<xmlParserCtxt*>(parser)->_private);
}

void on_begin(void* parser, const xmlChar* name, const xmlChar** attributes) {
  events_of(parser).begin(without_prefix(view_of(name)), Attributes(attributes));
}

void on_end(void* parser, const xmlChar* name) {
  events_of(parser).end(without_prefix(view_of(name)));
}

void on_text(void* parser, const xmlChar* text, int size) {
  events_of(parser).text({reinterpret_cast<const char*>(text), static_cast<std::size_t>(size)});
}

/// Called before the document type is read, so that no entity can be declared.
void on_document_type(void* parser, const xmlChar* /*name*/, const xmlChar* /*external*/,
                      const xmlChar* /*system*/) {
  xmlStopParser(static_cast<xmlParserCtxt*>(parser));
}

/// These are SAX 1 handlers, which do not resolve prefixes. Without an error handler, nothing is
/// printed.
xmlSAXHandler handlers() {
  xmlSAXHandler out{};
  out.initialized = 1;
  out.internalSubset = on_document_type;
  out.startElement = on_begin;
  out.endElement = on_end;
  out.characters = on_text;
  out.cdataBlock = on_text;
  return out;
}

/// libxml2 must be initialised before threads use it.
void initialise_xml() {
  static const bool once = [] {
    xmlInitParser();
    return true;
  }();
  static_cast<void>(once);
}

}  // namespace

std::string_view Attributes::get(std::string_view name) const {
  for (const xmlChar** at = pairs_; at != nullptr && *at != nullptr; at += 2) {
    if (without_prefix(view_of(at[0])) == name) return view_of(at[1]);
  }
  return {};
}

XmlWalk::XmlWalk(XmlEvents& events) : events_(events) {
  initialise_xml();
  xmlSAXHandler sax = handlers();
  context_.reset(xmlCreatePushParserCtxt(&sax, nullptr, nullptr, 0, nullptr));
  if (!context_) return;
  context_->_private = &events_;
  xmlCtxtUseOptions(context_.get(), XML_PARSE_NONET);
}

Result<void> XmlWalk::take(std::string_view piece) {
  const bool read = context_ && xmlParseChunk(context_.get(), piece.data(),
                                              static_cast<int>(piece.size()), 0) == XML_ERR_OK;
  if (events_.is_full()) return fail(errc::workbook_size);
  return read ? ok() : fail(errc::workbook_form);
}

Result<void> XmlWalk::finish() {
  const bool whole = context_ && xmlParseChunk(context_.get(), nullptr, 0, 1) == XML_ERR_OK &&
                     context_->wellFormed != 0;
  return whole ? ok() : fail(errc::workbook_form);
}

}  // namespace daymark::workbook
