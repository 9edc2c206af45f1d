#include "daymark/report/story.h"

#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/report/inert_svg.h"

namespace daymark::report {

namespace {

/// Reads a required field with `read`.
template <class T>
Outcome<T> required(const JsonNode& object, std::string_view name,
                    Outcome<T> (*read)(const JsonNode&)) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  return read(field);
}

/// Reads a field with `read`, or returns an empty value if the field is missing.
template <class T>
Outcome<T> or_empty(const JsonNode& object, std::string_view name,
                    Outcome<T> (*read)(const JsonNode&)) {
  if (!object.has(name)) return T{};
  return required(object, name, read);
}

/// Reads each item of a list with `read`. A list that is missing is empty.
template <class T>
Outcome<std::vector<T>> list_field(const JsonNode& object, std::string_view name,
                                   Outcome<T> (*read)(const JsonNode&)) {
  std::vector<T> out;
  const std::optional<JsonNode> field = object.find(name);
  if (!field) return out;
  DAYMARK_TRY(const std::vector<JsonNode> items, field->items());
  for (const JsonNode& item : items) {
    DAYMARK_TRY(out.emplace_back(), read(item));
  }
  return out;
}

Outcome<std::string> read_string(const JsonNode& node) {
  return node.text();
}

/// Accepts any value. One that is not a string is shown as JSON.
Outcome<std::string> read_any(const JsonNode& node) {
  return node.is_text() ? node.text() : print_json(node.value());
}

/// Unlike JsonNode::time(), this accepts fractions of a second.
Outcome<UnixMillis> read_time(const JsonNode& node) {
  const Result<UnixMillis> time = from_rfc3339(node.text().value_or(""));
  if (!time) return node.must_be("a time such as 2026-12-31T23:59:59Z");
  return *time;
}

Outcome<Translated> read_translated(const JsonNode& node) {
  Translated out;
  if (node.is_text()) {
    out.fill(*node.text());
    return out;
  }
  DAYMARK_TRY(out[0], required(node, "en", read_string));
  DAYMARK_TRY(out[1], required(node, "zh-Hans", read_string));
  DAYMARK_TRY(out[2], required(node, "zh-Hant", read_string));
  return out;
}

Outcome<Tone> read_tone(const JsonNode& node) {
  DAYMARK_TRY(const std::string name, node.text());
  if (name == "granted") return Tone::granted;
  if (name == "refused") return Tone::refused;
  if (name == "restriction") return Tone::restriction;
  return name == "finding" ? Tone::finding : Tone::note;
}

Outcome<Verdict> read_verdict(const JsonNode& node) {
  if (!node.is_object()) return node.must_be("an object");
  Verdict out;
  DAYMARK_TRY(out.verdict, or_empty(node, "verdict", read_string));
  if (const auto reason = node.find("reason")) {
    DAYMARK_TRY(out.reason_name, or_empty(*reason, "name", read_string));
    DAYMARK_TRY(out.reason_text, or_empty(*reason, "text", read_string));
  }
  DAYMARK_TRY(out.level, or_empty(node, "level", read_any));
  DAYMARK_TRY(out.as_of, or_empty(node, "as_of", read_any));
  DAYMARK_TRY(out.grounds, list_field(node, "grounds", read_any));
  out.forgeable = out.level == "L0" || out.level == "L1";
  if (const auto forgeable = node.find("forgeable")) {
    DAYMARK_TRY(out.forgeable, forgeable->boolean());
  }
  return out;
}

Outcome<Step> read_step(const JsonNode& node) {
  Step out;
  DAYMARK_TRY(out.time, required(node, "time", read_time));
  DAYMARK_TRY(out.text, required(node, "text", read_translated));
  DAYMARK_TRY(out.command, or_empty(node, "command", read_string));
  DAYMARK_TRY(out.output, or_empty(node, "output", read_string));
  DAYMARK_TRY(out.tone, or_empty(node, "tone", read_tone));
  DAYMARK_TRY(out.verdicts, list_field(node, "verdicts", read_verdict));
  return out;
}

Outcome<Act> read_act(const JsonNode& node) {
  Act out;
  DAYMARK_TRY(out.title, required(node, "title", read_translated));
  DAYMARK_TRY(out.steps, list_field(node, "steps", read_step));
  DAYMARK_TRY(out.summary, or_empty(node, "summary", read_translated));
  return out;
}

Outcome<Span> read_span(const JsonNode& node) {
  Span out;
  DAYMARK_TRY(out.from, required(node, "from", read_time));
  DAYMARK_TRY(out.to, required(node, "to", read_time));
  DAYMARK_TRY(out.state, or_empty(node, "state", read_string));
  return out;
}

Outcome<Lane> read_lane(const JsonNode& node) {
  Lane out;
  DAYMARK_TRY(out.name, or_empty(node, "name", read_string));
  DAYMARK_TRY(out.spans, list_field(node, "spans", read_span));
  return out;
}

Outcome<Mark> read_mark(const JsonNode& node) {
  Mark out;
  DAYMARK_TRY(out.time, required(node, "time", read_time));
  DAYMARK_TRY(out.label, required(node, "label", read_translated));
  return out;
}

Outcome<Point> read_point(const JsonNode& node) {
  constexpr double value_max = 1e18;
  DAYMARK_TRY(const std::vector<JsonNode> pair, node.items(2, JsonNode::unlimited));
  Point out;
  DAYMARK_TRY(out.time, read_time(pair[0]));
  DAYMARK_TRY(out.value, pair[1].real(0, value_max));
  return out;
}

Outcome<Series> read_series(const JsonNode& node) {
  Series out;
  DAYMARK_TRY(out.name, or_empty(node, "name", read_string));
  DAYMARK_TRY(out.points, list_field(node, "points", read_point));
  return out;
}

/// This is the only text that goes into the page unescaped.
Outcome<std::string> read_svg(const JsonNode& node) {
  DAYMARK_TRY(std::string svg, node.text());
  if (svg.empty() || is_inert_svg(svg)) return svg;
  return node.invalid("must be a well-formed SVG image without scripts, styles or links");
}

}  // namespace

Outcome<Story> parse_story(std::string_view json, const std::string& subject) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(json, {subject}));
  const JsonNode root = document.root();
  Story out;
  DAYMARK_TRY(out.title, required(root, "title", read_translated));
  DAYMARK_TRY(out.introduction, required(root, "introduction", read_translated));
  DAYMARK_TRY(out.acts, list_field(root, "acts", read_act));
  if (out.acts.empty()) return root.error("\"acts\" must list at least one act");
  DAYMARK_TRY(out.lanes, list_field(root, "lanes", read_lane));
  DAYMARK_TRY(out.marks, list_field(root, "marks", read_mark));
  DAYMARK_TRY(out.throughput, list_field(root, "throughput", read_series));
  DAYMARK_TRY(out.throughput_unit, or_empty(root, "throughput_unit", read_string));
  DAYMARK_TRY(out.map_svg, or_empty(root, "map_svg", read_svg));
  DAYMARK_TRY(out.limits, list_field(root, "limits", read_translated));
  DAYMARK_TRY(out.closing_commands, list_field(root, "closing_commands", read_any));
  return out;
}

}  // namespace daymark::report
