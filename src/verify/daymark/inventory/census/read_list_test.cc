#include "daymark/inventory/census/read_list.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/inventory/census/errors.h"

namespace daymark::census {
namespace {

ParsedList read(std::string_view content, const std::string& file = "list.csv",
                const ReadOptions& options = {}) {
  auto out = read_list(content, file, options);
  EXPECT_TRUE(out) << describe(out.error());
  return out.value_or(ParsedList{});
}

Failure refusal(std::string_view content, const std::string& file = "list.csv",
                const ReadOptions& options = {}) {
  const auto out = read_list(content, file, options);
  EXPECT_FALSE(out);
  return out ? Failure(Error{}) : out.error();
}

/// "line count vendor/model/serial/uuid/host/site/rack/status/successor" of each entry.
std::string entries_of(const ParsedList& reading) {
  std::string out;
  for (const Entry& entry : reading.list.entries)
    out += fmt::format("{} {} {}\n", entry.line, entry.count, fmt::join(entry.facts.texts, "/"));
  return out;
}

TEST(ReadList, TakesATableWithWhateverColumns) {
  const std::string expected =
      "2 1 NVIDIA/H100 SXM5/1653922012345//node01/FRA1/R12/active/\n"
      "3 1 NVIDIA/H100 SXM5/1653922012346//node01/FRA1/R12/RMA/1653922099999\n";
  EXPECT_EQ(entries_of(read("Serial Number,Model,Vendor,Hostname,Site,Rack,Status,Replaced by\n"
                            "1653922012345,H100 SXM5,NVIDIA,node01,FRA1,R12,active,\n"
                            "1653922012346,H100 SXM5,NVIDIA,node01,FRA1,R12,RMA,1653922099999\n")),
            expected);
  EXPECT_EQ(
      entries_of(read("序列号;型号;厂商;主机名;机房;机柜;状态;更换为\r\n"
                      "1653922012345;H100 SXM5;NVIDIA;node01;FRA1;R12;active;N/A\r\n"
                      "1653922012346;H100 SXM5;NVIDIA;node01;FRA1;R12;RMA;1653922099999\r\n")),
      expected);
}

TEST(ReadList, TakesAColumnByTheNameThatIsGiven) {
  const std::string table = "Kennung,Rechner\nA1,n1\n";
  EXPECT_EQ(refusal(table).error.code, errc::census_columns);
  ReadOptions options;
  options.columns = {{Fact::serial, "kennung"}, {Fact::host, "rechner"}};
  EXPECT_EQ(entries_of(read(table, "list.csv", options)), "2 1 //A1//n1////\n");
  options.columns[Fact::host] = "server";
  EXPECT_EQ(refusal(table, "list.csv", options).error.code, errc::census_columns);
}

TEST(ReadList, KeepsTheMachinesSerialApart) {
  // The server's serial appears beside the serials or the count of its GPUs.
  EXPECT_EQ(entries_of(read("Hostname,Serial,GPU Model,GPU Serial\nn1,CHASSIS,H100,G1\n")),
            "2 1 /H100/G1//n1////\n");
  EXPECT_EQ(entries_of(read("Hostname,Serial,Model,GPUs\nn1,CHASSIS,DGX H100,8\n")),
            "2 8 /DGX H100///n1////\n");
  EXPECT_EQ(entries_of(read("Hostname,Serial,Model,Rack\nn1,CHASSIS,DGX H100,R1\n")),
            "2 0 /DGX H100///n1//R1//\n");
}

TEST(ReadList, TakesSeveralSerialsOfOneRow) {
  EXPECT_EQ(entries_of(read("Host,GPU serials\nn1,\"A1, A2\nA3\"\n")),
            "2 1 //A1//n1////\n2 1 //A2//n1////\n2 1 //A3//n1////\n");
  EXPECT_EQ(entries_of(read("Host,GPU0 SN,GPU1 SN,GPU2 SN\nn1,A1,A2,\n")),
            "2 1 //A1//n1////\n2 1 //A2//n1////\n");
}

TEST(ReadList, SkipsOtherEquipment) {
  const ParsedList mixed =
      read("Serial,Model,Host\nP1,PSU 3000W,n1\nG1,H100,n1\nD1,DIMM 64GB,n1\n");
  EXPECT_EQ(entries_of(mixed), "3 1 /H100/G1//n1////\n");
  EXPECT_EQ(mixed.passed.count, 2U);
  EXPECT_EQ(mixed.passed.line, 2U);
  EXPECT_EQ(mixed.passed.words, "PSU 3000W");
  // Rows are kept if all models are unknown part numbers.
  EXPECT_EQ(read("Serial,Model\nG1,900-21010\nG2,900-21010\n").list.entries.size(), 2U);
  ReadOptions all;
  all.every_line = true;
  EXPECT_EQ(read("Serial,Model\nP1,PSU 3000W\nG1,H100\n", "l", all).list.entries.size(), 2U);
}

TEST(ReadList, RefusesASerialThatASpreadsheetRounded) {
  const Failure failure = refusal("Serial,Model\n1,H100\n1.65392E+12,H100\n");
  EXPECT_EQ(failure.error.code, errc::census_rounded);
  EXPECT_EQ(failure.detail, "line 3: 1.65392E+12");
}

TEST(ReadList, TakesNetboxTables) {
  const ParsedList devices = read(
      "Name,Status,Tenant,Site,Location,Rack,Role,Manufacturer,Type,IP Address,Serial number\n"
      "node01,Active,ml,FRA1,Hall B,R12,GPU node,NVIDIA,DGX H100,10.0.0.1,CHASSIS\n");
  EXPECT_EQ(devices.list.kind, ListKind::netbox);
  EXPECT_EQ(entries_of(devices), "2 0 ////node01/FRA1/R12/Active/\n");
  const ParsedList parts = read(
      "Name,Device,Label,Role,Manufacturer,Part ID,Serial number,Asset tag,Discovered\n"
      "GPU 0,node01,,GPU,NVIDIA,H100 SXM5 80GB,G1,,True\n"
      "PSU 1,node01,,PSU,Delta,ECD1,P1,,True\n");
  EXPECT_EQ(parts.list.kind, ListKind::netbox);
  EXPECT_EQ(entries_of(parts), "2 1 NVIDIA/H100 SXM5 80GB/G1//node01////\n");
  EXPECT_EQ(parts.passed.count, 1U);
}

TEST(ReadList, TakesNetboxAnswers) {
  const ParsedList devices = read(R"({"count":1,"next":null,"previous":null,"results":[
{"id":1,"display":"node01","name":"node01","device_type":{"id":3,"manufacturer":{"name":"NVIDIA"},
"model":"DGX H100"},"role":{"name":"GPU node"},"serial":"CHASSIS","site":{"name":"FRA1"},
"rack":{"name":"R12"},"status":{"value":"active","label":"Active"},"tags":[{"name":"ml"}]}]})");
  EXPECT_EQ(devices.list.kind, ListKind::netbox);
  EXPECT_EQ(entries_of(devices), "2 0 ////node01/FRA1/R12/Active/\n");
  const std::string item = R"({"id":7,"device":{"id":1,"name":"node01"},"name":"GPU 0",
"role":{"name":"GPU"},"manufacturer":{"name":"NVIDIA"},"part_id":"H100 SXM5","serial":"G1"})";
  const std::string expected = "1 1 NVIDIA/H100 SXM5/G1//node01////\n";
  EXPECT_EQ(entries_of(read("{\"results\":[" + item + "]}")), expected);
  EXPECT_EQ(entries_of(read("[" + item + "]")), expected);
  EXPECT_EQ(entries_of(read(item)), expected);
}

std::string smi_of(std::string_view gpus) {
  return fmt::format(R"(<?xml version="1.0" ?>
<!DOCTYPE nvidia_smi_log SYSTEM "nvsmi_device_v12.dtd">
<nvidia_smi_log>
	<timestamp>Wed Dec  2 10:00:00 2026</timestamp>
	<attached_gpus>2</attached_gpus>
{}</nvidia_smi_log>
)",
                     gpus);
}

constexpr std::string_view smi_gpu = R"(	<gpu id="00000000:1B:00.0">
		<product_name>NVIDIA H100 80GB HBM3</product_name>
		<mig_devices>
			None
		</mig_devices>
		<serial>1653922012345</serial>
		<uuid>GPU-0f28aa42-45b8-2019-1c8b-35a2ccd7ce89</uuid>
	</gpu>
)";

TEST(ReadList, TakesWhatNvidiaSmiSays) {
  const ParsedList reading = read(smi_of(smi_gpu), "dumps/node01.xml");
  EXPECT_EQ(reading.list.kind, ListKind::nvidia_smi);
  EXPECT_EQ(entries_of(reading),
            "6 1 NVIDIA/NVIDIA H100 80GB HBM3/1653922012345/"
            "GPU-0f28aa42-45b8-2019-1c8b-35a2ccd7ce89/node01///in use/\n");
  ReadOptions named;
  named.host = "node09";
  EXPECT_EQ(read(smi_of(smi_gpu), "nvidia-smi.xml", named).list.entries[0].facts[Fact::host],
            "node09");
}

TEST(ReadList, RefusesXmlThatNvidiaSmiDoesNotWrite) {
  EXPECT_EQ(refusal(smi_of(smi_gpu), "nvidia-smi.xml").error.code, errc::census_host);
  EXPECT_EQ(refusal(smi_of(smi_gpu).substr(0, 300), "n1.xml").error.code, errc::census_xml);
  EXPECT_EQ(refusal("<html><body/></html>", "n1.xml").error.code, errc::census_xml);
  std::string defined = smi_of(smi_gpu);
  defined.replace(defined.find("SYSTEM"), 6, "[<!ENTITY a \"b\">]");
  EXPECT_EQ(refusal(defined, "n1.xml").error.code, errc::census_xml);
}

TEST(ReadList, TakesSinfoAsPeopleTypeIt) {
  const std::string expected =
      "3 8 /h100///gpu-01////\n4 8 /h100///gpu-02////\n5 4 /a100///old1////\n";
  EXPECT_EQ(entries_of(read("NODELIST GRES\ncpu1 (null)\ngpu-01 gpu:h100:8(S:0-1)\n"
                            "gpu-02 gpu:h100:8\nold1 gpu:a100:4(S:0,1),nvme:1\n")),
            expected);
  EXPECT_EQ(
      entries_of(read("PARTITION|NODELIST|GRES|STATE\nmain*|gpu-[01-02,11]|gpu:h100:8|idle\n")),
      "2 8 /h100///gpu-01///idle/\n2 8 /h100///gpu-02///idle/\n2 8 /h100///gpu-11///idle/\n");
  EXPECT_EQ(entries_of(read("NODELIST GRES\rgpu-01 gpu:8\r")), "2 8 ////gpu-01////\n");
  EXPECT_EQ(entries_of(read("gpu-01,gpu:8\n")), "1 8 ////gpu-01////\n");
  // MIG slices don't count as GPUs.
  EXPECT_EQ(entries_of(read("n1 gpu:1g.10gb:7,gpu:a100:1\n")), "1 1 /a100///n1////\n");
}

TEST(ReadList, RefusesGresThatSinfoCut) {
  EXPECT_EQ(refusal("n1 gpu:nvidia_h100_80gb\n").error.code, errc::census_gres);
  EXPECT_EQ(refusal("HOSTNAMES           GRES                \n"
                    "n1                  gpu:h100_80gb_sxm5:1\n")
                .error.code,
            errc::census_gres);
  EXPECT_EQ(refusal("gpu-[01-02 gpu:h100:8\n").error.code, errc::census_gres);
  EXPECT_EQ(refusal("gpu-[09-02] gpu:h100:8\n").error.code, errc::census_gres);
  EXPECT_EQ(refusal("n[1-99999999] gpu:h100:8\n").error.code, errc::census_gres);
}

constexpr std::string_view old_sinfo = R"json({"meta":{"release":"22.05.8"},"errors":[],"nodes":[
{"name":"cpu1","hostname":"cpu1","gres":"","state":"idle","partitions":["main"]},
{"name":"gpu-01","hostname":"gpu-01","gres":"gpu:h100:8(S:0-1)","state":"idle"}]})json";

constexpr std::string_view new_sinfo = R"json({"sinfo":[{"node":{"state":["IDLE","DRAIN"]},
"nodes":{"total":2,"nodes":["gpu-[01-02]"]},"gres":{"total":"tmp:7T,gpu:l40s:4(S:0-1)"}}]})json";

TEST(ReadList, TakesSinfoAsJson) {
  EXPECT_EQ(entries_of(read(old_sinfo)), "3 8 /h100///gpu-01///idle/\n");
  EXPECT_EQ(entries_of(read(new_sinfo)),
            "1 4 /l40s///gpu-01///IDLE/\n1 4 /l40s///gpu-02///IDLE/\n");
}

std::string node_with(std::string_view labels, std::string_view capacity) {
  return fmt::format(
      R"({{"apiVersion":"v1","kind":"Node","metadata":{{"name":"n1","labels":{{{}}}}},
"status":{{"capacity":{{"cpu":"128",{}}},"conditions":[{{"type":"MemoryPressure","status":"False"}},
{{"type":"Ready","status":"True"}}]}}}})",
      labels, capacity);
}

TEST(ReadList, TakesNodesOfKubernetes) {
  const std::string node =
      node_with(R"("nvidia.com/gpu.product":"NVIDIA-H100-80GB-HBM3")", R"("nvidia.com/gpu":"8")");
  const std::string expected = "1 8 NVIDIA/NVIDIA-H100-80GB-HBM3///n1///Ready/\n";
  const ParsedList reading = read(R"({"kind":"List","items":[)" + node + "]}");
  EXPECT_EQ(reading.list.kind, ListKind::kubernetes);
  EXPECT_EQ(entries_of(reading), expected);
  EXPECT_EQ(entries_of(read(node)), expected);
  EXPECT_EQ(entries_of(read(node_with(R"("amd.com/gpu.product-name":"AMD_Instinct_MI300X_OAM")",
                                      R"("amd.com/gpu":"8")"))),
            "1 8 AMD/AMD_Instinct_MI300X_OAM///n1///Ready/\n");
  EXPECT_EQ(entries_of(read(node_with("", R"("huawei.com/Ascend910":"8")"))),
            "1 8 Huawei/Ascend910///n1///Ready/\n");
  EXPECT_EQ(entries_of(read(node_with("", R"("memory":"1Ti")"))), "");
}

TEST(ReadList, CountsSharedAndSlicedGpusOnce) {
  const std::string labels =
      R"("nvidia.com/gpu.count":"2","nvidia.com/gpu.product":"NVIDIA-H100-SHARED")";
  const std::string expected = "1 2 NVIDIA/NVIDIA-H100-SHARED///n1///Ready/\n";
  EXPECT_EQ(entries_of(read(node_with(labels, R"("nvidia.com/gpu":"8")"))), expected);
  EXPECT_EQ(entries_of(read(node_with(labels, R"("nvidia.com/mig-1g.10gb":"14")"))), expected);
}

TEST(ReadList, TakesWhatPowerShellRedirected) {
  std::string wide = "\xFF\xFE";
  for (const char c : node_with("", R"("amd.com/gpu":"4")"))
    wide += {c, '\0'};
  EXPECT_EQ(entries_of(read(wide)), "1 4 AMD////n1///Ready/\n");
}

TEST(ReadList, SanitisesValues) {
  EXPECT_EQ(entries_of(read(R"({"kind":"Node","metadata":{"name":"n1\u001b[2J\u009b1m\u202ex"},)"
                            R"("status":{"capacity":{"amd.com/gpu":"1"}}})")),
            "1 1 AMD////n1 [2J 1m x////\n");
  EXPECT_EQ(refusal("n\xFF gpu:8\n").error.code, errc::census_list);
}

TEST(ReadList, SaysWhatItCantRead) {
  EXPECT_EQ(refusal("{\"a\":1}").error.code, errc::census_list);
  EXPECT_EQ(refusal("{\"results\":[{\"serial\":").error.code, errc::json_malformed);
  EXPECT_EQ(refusal("").error.code, errc::census_list);
  EXPECT_EQ(refusal("dear colleagues\n").error.code, errc::census_columns);
  EXPECT_EQ(refusal("\xD0\xF2\xC1\xD0\xBA\xC5,host\nG1,n1\n").error.code, errc::csv_malformed);
  EXPECT_EQ(refusal(std::string("\x7F"
                                "ELF gpu:8 \0 n1 gpu:8\n",
                                23))
                .error.code,
            errc::census_list);
  EXPECT_EQ(refusal("Serial,Model\n\"G1,H100\n").error.code, errc::csv_malformed);
  std::string deep;
  for (int i = 0; i < 100; ++i)
    deep += "[";
  EXPECT_EQ(refusal(deep).error.code, errc::json_malformed);
}

}  // namespace
}  // namespace daymark::census
