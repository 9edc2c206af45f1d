#include "common/usage_error.h"

#include <array>
#include <regex>

#include "common/localised.h"

namespace daymark::cli {

namespace {

/// CLI11 has its messages only as English text, so they are recognised by their form.
struct ParserMessage {
  const char* pattern;
  std::array<const char*, 3> text;  ///< $1, $2 and so on are the pattern's groups.
};

constexpr auto parser_messages = std::to_array<ParserMessage>({
    {"A subcommand is required",
     {"A command is missing or unknown.", "缺少子命令，或子命令不存在。",
      "缺少子命令，或子命令不存在。"}},
    {"(.*) is required", {"$1 is required.", "缺少 $1。", "缺少 $1。"}},
    {"The following arguments? (?:was|were) not expected: (.*)",
     {"These arguments were not expected: $1.", "无法识别的参数：$1。", "無法識別的參數：$1。"}},
    {"(.*): [0-9]+ required .* missing", {"$1 needs a value.", "$1 缺少取值。", "$1 缺少值。"}},
    {"(.*): At least ([0-9]+) required but received ([0-9]+)",
     {"$1 needs at least $2 values, not $3.", "$1 至少需要 $2 个值，只给了 $3 个。",
      "$1 至少需要 $2 個值，只給了 $3 個。"}},
    {"Could not convert: (.*) = (.*)",
     {"$1 cannot have the value $2.", "$1 不能取值 $2。", "$1 的值不能是 $2。"}},
    {"(.*) excludes (.*)",
     {"$1 cannot be used with $2.", "$1 不能与 $2 同时使用。", "$1 不能與 $2 同時使用。"}},
    {"(.*) requires (.*)", {"$1 requires $2.", "$1 须与 $2 同时使用。", "$1 須與 $2 同時使用。"}},
    {"(.*) not in \\{(.*)\\}",
     {"$1 is not one of $2.", "$1 不是可选值（$2）之一。", "$1 不是可選值（$2）之一。"}},
    {"(.*): Value (.*) not in range (.*) to (.*)",
     {"$1 must be from $3 to $4, not $2.", "$1 须在 $3 至 $4 之间，不能是 $2。",
      "$1 須在 $3 至 $4 之間，不能是 $2。"}},
});

std::string parser_sentence(const std::string& message, std::size_t language) {
  constexpr std::size_t longest = 1000;  // std::regex recurses once for each character.
  for (const ParserMessage& known : parser_messages) {
    std::smatch found;
    if (message.size() <= longest && std::regex_match(message, found, std::regex(known.pattern)))
      return found.format(known.text.at(language));
  }
  return message + ".";
}

/// The command that the parser had reached, such as "daymark order draft".
std::string reached_command(const CLI::App& app) {
  std::string out = app.get_name();
  for (auto below = app.get_subcommands(); !below.empty(); below = below.front()->get_subcommands())
    out += " " + below.front()->get_name();
  return out;
}

}  // namespace

std::string usage_error_text(const CLI::App& app, const CLI::ParseError& error,
                             const std::string& meant, Language language) {
  const std::string problem = parser_sentence(error.what(), static_cast<std::size_t>(language));
  if (!meant.empty()) {
    return problem +
           localised(language,
                     {" Did you mean `{}`?", "您要用的是不是 `{}`？", "您要用的是不是 `{}`？"},
                     meant);
  }
  return problem +
         localised(language,
                   {" See `{} --help`.", "用法见 `{} --help`。", "用法請見 `{} --help`。"},
                   reached_command(app));
}

}  // namespace daymark::cli
