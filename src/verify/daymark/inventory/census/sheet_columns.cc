#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/inventory/census/sheet_columns_internal.h"

namespace daymark::census::internal {

namespace {

using Names = std::vector<std::string_view>;

constexpr auto column_of(Fact fact) {
  return static_cast<std::size_t>(fact);
}

/// Column names that certainly refer to the serials of GPUs.
const Names& own_serial_names() {
  static const Names names{"gpu_serial",
                           "gpu_serial_number",
                           "gpu_serial_no",
                           "gpu_serial_no.",
                           "gpu_sn",
                           "gpu_s/n",
                           "gpu_serials",
                           "gpu_serial_numbers",
                           "accelerator_serial",
                           "accelerator_serial_number",
                           "card_serial",
                           "card_serial_number",
                           "card_sn",
                           "board_serial",
                           "board_serial_number",
                           "npu_serial",
                           "npu_sn",
                           "卡序列号",
                           "gpu序列号",
                           "gpu序號",
                           "加速卡序列号"};
  return names;
}

Names serial_names() {
  Names out = own_serial_names();
  const Names more{"serial",
                   "serial_number",
                   "serial_no",
                   "serial_no.",
                   "serial_#",
                   "serial#",
                   "serialnumber",
                   "serialno",
                   "serial_num",
                   "serial_nr",
                   "serial_nr.",
                   "s/n",
                   "sn",
                   "s.n.",
                   "serials",
                   "serial_numbers",
                   "device_serial",
                   "seriennummer",
                   "serien-nr.",
                   "序列号",
                   "序列號",
                   "序號",
                   "产品序列号",
                   "產品序號",
                   "sn号",
                   "sn码",
                   "シリアル番号",
                   "numéro_de_série"};
  out.insert(out.end(), more.begin(), more.end());
  return out;
}

/// Indexed by Fact and then by SheetColumn.
const std::vector<Names>& all_names() {
  static const std::vector<Names> names{
      {"vendor", "manufacturer", "maker", "make", "brand", "oem", "厂商", "廠商", "制造商",
       "製造商", "品牌"},
      {"model", "model_name", "model_no", "model_number", "product", "product_name", "type",
       "device_type", "part", "part_name", "item", "sku", "型号", "型號", "产品型号", "產品型號"},
      serial_names(),
      {"uuid", "gpu_uuid", "device_uuid", "guid"},
      {"host",        "hostname", "host_name", "node",   "node_name",   "nodename",     "server",
       "server_name", "machine",  "fqdn",      "system", "system_name", "installed_in", "主机",
       "主機",        "主机名",   "主機名稱",  "节点",   "節點",        "服务器",       "伺服器"},
      {"site",        "site_name",   "hall",       "data_hall", "datacenter",
       "data_center", "data_centre", "datacentre", "dc",        "facility",
       "location",    "building",    "room",       "机房",      "機房",
       "数据中心",    "資料中心",    "场地",       "場地",      "位置"},
      {"rack", "rack_name", "cabinet", "rack_id", "机柜", "機櫃", "机架", "機架"},
      {"status", "state", "condition", "asset_status", "lifecycle", "状态", "狀態"},
      {"replaced_by", "replacement", "replacement_serial", "replacement_sn", "new_serial",
       "new_serial_number", "new_sn", "successor", "更换为", "更換為", "新序列号", "新序號"},
      {"count", "quantity", "qty", "qty.", "gpus", "gpu_count", "gpu_qty", "#gpus", "#_gpus",
       "num_gpus", "number_of_gpus", "no._of_gpus", "accelerators", "npus", "数量", "數量", "卡数",
       "gpu数量"},
      {"name", "device_name", "asset_name", "名称", "名稱"},
      {"description", "desc", "comment", "comments", "category", "描述", "说明", "說明", "类别",
       "類別"},
      {"gpu_model", "gpu_type", "gpu_name", "gpu", "accelerator", "accelerator_model", "npu_model",
       "显卡型号", "gpu型号"}};
  return names;
}

/// Returns names such as "gpu0_serial" and "gpu_0_sn".
std::vector<std::string> names_of_serial(std::size_t number) {
  std::vector<std::string> out;
  for (const char* const between : {"", "_", "-"}) {
    for (const char* const word : {"serial", "sn", "s/n", "serial_number"})
      out.push_back(fmt::format("gpu{}{}_{}", between, number, word));
  }
  return out;
}

/// Returns the names for GPUs 0 to 15.
const std::array<std::vector<std::string>, serials_of_row>& numbered_names() {
  static const auto names = [] {
    std::array<std::vector<std::string>, serials_of_row> out;
    for (std::size_t i = 0; i < out.size(); ++i)
      out.at(i) = names_of_serial(i);
    return out;
  }();
  return names;
}

}  // namespace

const std::vector<SheetForm>& sheet_forms() {
  constexpr std::size_t serial = column_of(Fact::serial);
  constexpr std::size_t host = column_of(Fact::host);
  static const std::vector<SheetForm> forms{{{serial}, true},
                                            {{sheet_first_serial + 1}},
                                            {{column_of(Fact::uuid)}},
                                            {{serial}},
                                            {{host, sheet_count}},
                                            {{host, column_of(Fact::rack)}},
                                            {{host, column_of(Fact::site)}}};
  return forms;
}

std::vector<Column> sheet_columns(const SheetForm& form, const ReadOptions& options) {
  std::vector<Column> out;
  for (const Names& names : all_names())
    out.push_back({names, false});
  for (const std::vector<std::string>& names : numbered_names())
    out.push_back({{names.begin(), names.end()}, false});
  if (form.has_own_serials) out[column_of(Fact::serial)].names = own_serial_names();
  for (const std::size_t column : form.needed)
    out[column].is_needed = true;
  for (const auto& [fact, name] : options.columns)
    out[column_of(fact)] = {{name}, true};
  return out;
}

}  // namespace daymark::census::internal
