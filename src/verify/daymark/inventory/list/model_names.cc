#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <unordered_map>

#include "daymark/base/input/fold_width.h"
#include "daymark/base/input/unicode_nfc.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/model_names_internal.h"

namespace daymark::census::internal {
namespace {

struct PhrasesOfMeaning {
  WordMeaning meaning;
  std::string_view phrases;  ///< Separated by bars. An English plural needs no entry.
};

constexpr auto phrases_by_meaning = std::to_array<PhrasesOfMeaning>({
    // These phrases hide a shorter entry that would mislead.
    {WordMeaning::none,
     "server edition|server version|server grade|server class|服务器版|伺服器版|服务器级|伺服器級|"
     "ファンレス|无风扇|無風扇|风扇版|風扇版|单风扇|單風扇|双风扇|雙風扇|三风扇|三風扇|冷板版|"
     "冷板式|fan edition|single fan|dual fan|triple fan|water block edition|waterblock edition"},
    {WordMeaning::accelerator,
     "gpu|gpgpu|npu|dcu|mlu|xpu|gcu|tpu|ppu|hpu|accelerator|graphics card|video card|server gpu|"
     "tesla|titan|quadro|geforce|rtx|gtx|instinct|radeon|ascend|gaudi|cambricon|moore "
     "threads|mthreads|"
     "mtt|biren|metax|iluvatar|kunlunxin|enflame|加速卡|加速器|显卡|顯卡|顯示卡|计算卡|計算卡|"
     "運算卡|算力卡|推理卡|推論卡|训练卡|訓練卡|智算卡|ai卡|图形处理器|圖形處理器|繪圖卡|"
     "服务器显卡|服务器用gpu|伺服器用gpu|昇腾|昇騰|升腾|寒武纪|寒武紀|思元|摩尔线程|摩爾線程|壁仞|"
     "沐曦|曦云|天数智芯|天數智芯|天垓|智铠|昆仑芯|崑崙芯|燧原|深算|アクセラレータ|"
     "グラフィックボード|グラフィックスボード|グラフィックカード|グラフィックスカード|"
     "ビデオカード|サーバー用gpu|サーバ用gpu|服务器gpu|伺服器gpu|真武|含光|zhenwu|hanguang"},
    {WordMeaning::platform, "hgx|模组|模組"},
    {WordMeaning::server,
     "server|superserver|chassis|barebone|node|gpu system|appliance|compute tray|dgx|nvl72|nvl36|"
     "superpod|cloudmatrix|poweredge|proliant|primergy|thinkstation|ucs b200|atlas 500|atlas 800|"
     "atlas 800t|atlas 800i|atlas800|atlas800t|atlas800i|atlas 900|atlas900|atlas 950|服务器|"
     "伺服器|整机|整機|一体机|一體機|主机|主機|卡机|卡機|机箱|機箱|节点|節點|工作站|サーバ|ノード|"
     "シャーシ|筐体|uniserver|fusionserver|sys"},
    {WordMeaning::part,
     "riser|cable|cord|baseboard|base board|ubb|motherboard|mainboard|system board|backplane|"
     "midplane|carrier|tray|bridge|nvswitch|switch|switches|retimer|heatsink|heat sink|cold plate|"
     "coldplate|water block|waterblock|psu|power supply|power supplies|pdu|ups|rail|shroud|duct|"
     "baffle|cage|blank|filler|dummy|enablement|licence|license|subscription|warranty|warranties|"
     "maintenance|software|ai enterprise|perc|raid|hba|sas|smart array|nic|hca|dpu|connectx|"
     "bluefield|network card|network adapter|transceiver|sfp|qsfp|osfp|router|firewall|"
     "patch panel|a10 networks|sparc|bmc|aspeed|matrox|crypto|qat|电源|電源|线缆|線纜|纜線|电缆|"
     "電纜|供电线|供電線|连接线|連接線|转接|轉接|底板|基板|主板|主機板|背板|载板|載板|托盘|托盤|"
     "桥接|橋接|交换|交換器|交換機|散热器|散熱器|散热片|散熱片|散热模组|散熱模組|导轨|導軌|滑軌|"
     "网卡|網卡|網路卡|光模块|光模組|阵列卡|陣列卡|许可|許可|授权|授權|软件|軟體|维保|維保|保修|"
     "保固|延保|路由器|防火墙|防火牆|ケーブル|ライザ|ベースボード|マザーボード|ブリッジ|スイッチ|"
     "ヒートシンク|レール|ライセンス|保守|保証|ソフトウェア|ネットワークカード|"
     "screw|screwdriver|torx|wrench|螺丝|螺絲|interposer|thermal paste|thermal "
     "pad|mounting|expansion board|distribution board|"
     "network interface|mellanox|扩展板|擴充板|底座|导风罩|導風罩"},
    {WordMeaning::feature,
     "fan|cooler|passive heatsink|passive heat sink|active heatsink|bracket|holder|support|"
     "service|installation|gpu board|gpu memory|ssd|hdd|nvme|sata|disk|drive|dimm|rdimm|"
     "ethernet|infiniband|battery|风扇|風扇|支架|挡板|擋板|冷板|硬盘|硬碟|服务|服務|ファン|"
     "ブラケット|サポート|ディスク"},
    {WordMeaning::general_part,
     "adapter|adaptor|controller|processor|board|memory|ram|ddr4|ddr5|power|cooling|nvlink|"
     "处理器|處理器|内存|記憶體|メモリ|プロセッサ|アダプタ"},
    {WordMeaning::processor, "cpu|xeon|epyc|kunpeng|鲲鹏|至强"},
    {WordMeaning::clause, ","},
    {WordMeaning::contents,
     "with|without|incl|including|includes|含|带|帶|搭载|搭載|配备|配備|内置|內建"},
    {WordMeaning::purpose, "for|compatible with"},
});

/// The letters that precede the digits in the names of server series, such as "XE9680".
constexpr auto server_series = std::to_array<std::string_view>({"XE", "NF", "SR", "DL", "ESC"});

/// Words that people write together with a number, as in "GPU0" or "PSU2".
constexpr auto numbered_words =
    std::to_array<std::string_view>({"GPU", "NPU", "DCU", "PSU", "FAN", "NIC", "CPU", "DIMM",
                                     "RISER", "CONNECTX", "NVSWITCH", "SFP", "QSFP"});

constexpr std::string_view ascii_digits = "0123456789";

/// Maps the words of each phrase, joined by spaces, to its meaning. The beginning of a phrase has
/// an entry without a value, so that a search can stop early.
using PhraseIndex = std::unordered_map<std::string, std::optional<WordMeaning>>;

PhraseIndex index_phrases() {
  PhraseIndex out;
  for (const auto& [meaning, phrases] : phrases_by_meaning) {
    for (const auto phrase : std::views::split(phrases, '|')) {
      std::string key;
      for (const std::string& word : split_words(std::string_view(phrase)))
        out.try_emplace(key += (key.empty() ? "" : " ") + word);
      out[key] = meaning;
    }
  }
  return out;
}

/// Returns the length of the first UTF-8 character, or 1 for an invalid byte.
std::size_t first_character_size(std::string_view text) {
  const auto lead = static_cast<unsigned char>(text.front());
  const std::size_t size = lead < 0xC0 ? 1 : lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
  return size > 1 && is_valid_utf8(text.substr(0, size)) ? size : 1;
}

/// A decimal point belongs to its number, so that "5.0" is not taken for a count.
std::size_t ascii_word_size(std::string_view text) {
  std::size_t size = 0;
  for (; size < text.size(); ++size) {
    const char c = text[size];
    const bool is_point = c == '.' && size > 0 && leading_digits(text) == size &&
                          leading_digits(text.substr(size + 1)) > 0;
    const bool is_alphanumeric = (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z');
    if (!is_point && !is_alphanumeric) break;
  }
  return size;
}

/// Splits "8XH20" into "8X" and "H20", and "H20X8" into "H20" and "X8".
void add_factors(std::string_view word, std::vector<std::string>& out) {
  const std::size_t digits = leading_digits(word);
  const std::size_t last = word.find_last_not_of(ascii_digits);
  std::size_t cut = 0;
  if (digits > 0 && digits <= 2 && word.size() > digits + 2 && word[digits] == 'X') {
    cut = digits + 1;
  } else if (last < word.size() - 1 && last > 1 && word[last] == 'X' && word.size() - last <= 3) {
    cut = leading_digits(word.substr(last - 1)) > 0 ? last : 0;
  }
  if (cut > 0) out.emplace_back(word.substr(0, cut));
  out.emplace_back(word.substr(cut));
}

}  // namespace

std::size_t leading_digits(std::string_view word) {
  return std::min(word.find_first_not_of(ascii_digits), word.size());
}

std::string fold_to_ascii(std::string_view text) {
  static constexpr auto signs = std::to_array<std::pair<std::string_view, char>>(
      {{"×✕", '*'}, {"、【】", ','}, {"。・®™‘“”„•…", ' '}});
  if (is_printable_ascii(text)) return std::string(text);
  const std::string folded = to_nfc(fold_width(text));
  std::string out;
  for (std::string_view rest = folded; !rest.empty();) {
    const std::string_view character = rest.substr(0, first_character_size(rest));
    const auto* const sign = std::ranges::find_if(signs, [&](const auto& some) {
      return character.size() > 1 && some.first.contains(character);
    });
    out += sign == signs.end() ? character : std::string_view(&sign->second, 1);
    rest.remove_prefix(character.size());
  }
  return out;
}

std::vector<std::string> split_words(std::string_view text) {
  const std::string folded = ascii_upper(fold_to_ascii(text));
  std::vector<std::string> out;
  for (std::string_view rest = folded; !rest.empty();) {
    std::size_t size = ascii_word_size(rest);
    if (rest.starts_with(" W/")) {
      out.emplace_back("WITH");
      size = 2;
    } else if (size > 0) {
      add_factors(rest.substr(0, size), out);
    } else if (std::string_view(",;()[]+").contains(rest.front()) || rest.starts_with(" - ")) {
      out.emplace_back(",");
    } else if (size = first_character_size(rest); size > 1 || rest.front() == '*') {
      out.emplace_back(rest.substr(0, size));
    }
    rest.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return out;
}

KnownWords meaning_at(std::span<const std::string> words) {
  static const PhraseIndex index = index_phrases();
  const std::string_view first = words.front();
  const std::string_view letters = first.substr(0, first.find_first_of(ascii_digits));
  const std::size_t digits = leading_digits(first.substr(letters.size()));
  if (digits >= 3 && std::ranges::count(server_series, letters) > 0) return {WordMeaning::server};
  if (digits > 0 && std::ranges::count(numbered_words, letters) > 0)
    return {index.at(std::string(letters)).value_or(WordMeaning::none)};
  KnownWords out;
  std::string key;
  for (std::size_t i = 0; i < words.size(); ++i) {
    key += (i == 0 ? "" : " ") + words[i];
    auto found = index.find(key);
    if (found == index.end() && key.ends_with('S')) found = index.find({key, 0, key.size() - 1});
    if (found == index.end()) break;
    if (const auto& meaning = found->second) out = {*meaning, i + 1};
  }
  return out;
}

namespace {

/// Models that the catalogue lacks, written as it would write them. The first word with a digit
/// identifies a model by itself.
constexpr std::string_view uncatalogued_chip_names =
    "A10;A16;A30;A40;A4000;A5000;A6000;B100;B300;GH200;K20;K40;K80;L4;L40;M40;M60;P40;P100;GP100;"
    "GV100;T4;V100;A2000;A4500;A5500;"
    "RTX 3090;"
    "RTX 4090;RTX 5090;MI50;MI60;MI100;MI210;MI250;MI300;MI308;MI325;MI350;MI355;Ascend 310P;"
    "Ascend 910A;Ascend 950PR;K100;Z100;BW1000;BR100;BR104;BR106;MXC500;MXC550;V150";

/// What may follow a model's name in the same word, as in "L40S". "H100i" is a CPU cooler.
constexpr auto model_suffixes = std::to_array<std::string_view>(
    {"", "A", "AI", "C", "D", "E", "G", "GPU", "L", "M", "NV", "NVL", "PCIE", "S", "SXM", "X"});

/// A product line, whose name is followed by the model.
struct ModelFamily {
  std::string_view name;
  std::size_t digits_min;  ///< The shortest model number. A shorter number is an index or count.
  bool is_chip = false;
};

constexpr auto model_families = std::to_array<ModelFamily>({{"ASCEND", 3, true},
                                                            {"MLU", 3, true},
                                                            {"RTX", 4},
                                                            {"RTXPRO", 4},
                                                            {"GTX", 3},
                                                            {"GAUDI", 1},
                                                            {"ATLAS", 3}});

/// After these words, a letter with a number is a model, as in "NVIDIA A2" or "MetaX C500".
constexpr auto model_brands = std::to_array<std::string_view>(
    {"NVIDIA", "TESLA", "QUADRO", "RTX", "MTT", "METAX", "KUNLUNXIN", "ENFLAME"});

struct ListedModel {
  std::string word;
  std::string prefix;  ///< The family, if the word starts with a digit.
};

std::vector<ListedModel> list_models() {
  std::vector<ListedModel> out;
  const auto has_digit = [](const std::string& word) {
    return word.find_first_of("0123456789") != std::string::npos;
  };
  for (const std::string_view names : {catalog_chip_names(), uncatalogued_chip_names}) {
    for (const auto name : std::views::split(names, ';')) {
      const std::vector<std::string> words = split_words(std::string_view(name));
      const auto word = std::ranges::find_if(words, has_digit);
      if (word == words.end()) continue;
      out.push_back({*word, leading_digits(*word) > 0 && word != words.begin() ? word[-1] : ""});
    }
  }
  return out;
}

bool is_variant_of(std::string_view word, const ListedModel& model) {
  if (!word.starts_with(model.word)) return false;
  std::string_view suffix = word.substr(model.word.size());
  // A number may follow a letter, as in "910B3" or "H100SXM5", but "L40" is not an "L4".
  if (leading_digits(suffix) > 0) return suffix.size() <= 2 && model.word.back() >= 'A';
  if (suffix.starts_with("SXM") || suffix.starts_with("NVL")) suffix = suffix.substr(0, 3);
  return std::ranges::count(model_suffixes, suffix) > 0;
}

std::optional<ModelName> listed_model(const std::string& word) {
  static const std::vector<ListedModel> models = list_models();
  const auto found = std::ranges::find_if(
      models, [&](const ListedModel& model) { return is_variant_of(word, model); });
  if (found == models.end()) return std::nullopt;
  return ModelName{.type = found->prefix + word, .is_chip = found->prefix != "RTX"};
}

/// The family's name and the number may be one word or two.
std::optional<ModelName> family_model(std::span<const std::string> words,
                                      const ModelFamily& family) {
  std::string text = words.front();
  std::size_t size = 1;
  while (size < words.size() && family.name.starts_with(text))
    text += words[size++];
  if (!text.starts_with(family.name)) return std::nullopt;
  const std::size_t digits = leading_digits(std::string_view(text).substr(family.name.size()));
  if (digits < family.digits_min || digits > family.digits_min + 1) return std::nullopt;
  // Atlas 200 and 300 are cards, and the higher numbers are servers.
  if (family.name == "ATLAS" && text[family.name.size()] > '3') return std::nullopt;
  return ModelName{std::move(text), size, family.is_chip};
}

bool is_letter_and_number(std::string_view word) {
  return word.size() >= 2 && word.size() <= 5 && word.front() >= 'A' && word.front() != 'X' &&
         leading_digits(word.substr(1)) == word.size() - 1;
}

}  // namespace

std::optional<ModelName> model_at(std::span<const std::string> words) {
  if (auto model = listed_model(words.front())) return model;
  for (const ModelFamily& family : model_families)
    if (auto model = family_model(words, family)) return model;
  const bool is_branded = words.size() > 1 && std::ranges::count(model_brands, words.front()) > 0 &&
                          is_letter_and_number(words[1]);
  if (!is_branded) return std::nullopt;
  return ModelName{words[1], 2, listed_model(words[1]).has_value()};
}

std::vector<std::string> chip_types_in(std::string_view text) {
  const std::vector<std::string> words = split_words(text);
  std::vector<std::string> out;
  for (std::size_t at = 0; at < words.size();) {
    std::optional<ModelName> model = model_at(std::span(words).subspan(at));
    at += model ? model->words : 1;
    if (model && model->is_chip) out.push_back(std::move(model->type));
  }
  return out;
}

}  // namespace daymark::census::internal
