// How the page of a stocktake looks, on the screen and on paper.
#pragma once

#include <string_view>

namespace daymark::stocktake::internal {

inline constexpr std::string_view page_style = R"(<style>
:root{color-scheme:light dark;--ink:#22303c;--soft:#5c6770;--line:#dde3e8;--paper:#fbfcfd;
--card:#fff}
@media (prefers-color-scheme:dark){:root{--ink:#e3e9ed;--soft:#a3b0b9;--line:#3a4650;
--paper:#161c21;--card:#1f272e}}
*{box-sizing:border-box}body{margin:0;background:var(--paper);color:var(--ink);
font:16px/1.55 system-ui,"Noto Sans CJK SC",sans-serif}
main{max-width:1040px;margin:0 auto;padding:24px 20px 60px}h1{font-size:28px;margin:8px 0}
h2{font-size:21px;margin:36px 0 10px}h3{font-size:17px;margin:24px 0 4px}
.lead{color:var(--soft);max-width:75ch;margin:4px 0}.lead b{color:var(--ink)}
.alarm{border-left:5px solid #e9a13b;background:var(--card);padding:8px 14px;margin:14px 0}
.counts{display:grid;grid-template-columns:repeat(3,1fr);gap:10px;margin:20px 0 10px}
.counts div{background:var(--card);border:1px solid var(--line);border-top:5px solid var(--tone);
border-radius:8px;padding:8px 14px}
.counts b{display:block;font-size:30px;line-height:1.25;font-variant-numeric:tabular-nums}
.counts .none{border-top-color:var(--line);color:var(--soft)}.counts .none b{font-weight:400}
h3 i{display:inline-block;width:12px;height:12px;margin-right:8px;background:var(--tone)}
dl{display:grid;grid-template-columns:max-content 1fr;gap:6px 16px;margin:12px 0 16px}
dt{color:var(--soft)}dd{margin:0;overflow-wrap:anywhere}.sum{font-weight:700}
.blank{border-bottom:1px solid var(--soft);max-width:40ch}
.signatures{display:grid;grid-template-columns:1fr 1fr;gap:32px;overflow-wrap:anywhere}
.signatures p{border-top:1px solid var(--ink);margin:64px 0 0;color:var(--soft);font-size:13px}
.vouched{--tone:#5f7482}.present{--tone:#2a9d8f}.unsigned{--tone:#7d97a5}
.missing{--tone:#d1495b}.twice{--tone:#8d6cab}
.unexpected{--tone:#3d7ea6}.moved{--tone:#e9a13b}.elsewhere{--tone:#b5651d}.refused{--tone:#a03344}
.table{margin:10px 0;background:var(--card);border:1px solid var(--line);border-radius:10px;
padding:10px 14px;overflow-x:auto}
table{border-collapse:collapse;width:100%;font-size:14px;font-variant-numeric:tabular-nums}
th,td{text-align:left;vertical-align:top;padding:5px 14px 5px 0;border-bottom:1px solid var(--line)}
tr:last-child td{border-bottom:0}th{color:var(--soft);font-weight:600;white-space:nowrap}
.n{text-align:right}.k{white-space:nowrap}.b{word-break:break-all}
td{overflow-wrap:break-word}.m{min-width:110px}.why{min-width:240px}
li{margin:6px 0;max-width:80ch}
@media (max-width:700px){.counts{grid-template-columns:repeat(2,1fr)}}
@media print{:root{color-scheme:light;--ink:#000;--soft:#444;--line:#bbb;--paper:#fff;--card:#fff}
body{font-size:10pt}main{max-width:none;padding:0}table{font-size:8.5pt}
.table{overflow:visible;border:0;padding:0}.m{min-width:32mm}.why{min-width:48mm}
.counts div{padding:2px 10px}.counts b{font-size:15pt}h2{margin-top:18pt}
tr,li,.counts,.alarm,.signatures{break-inside:avoid}h2,h3,h3+p{break-after:avoid}
thead{display:table-header-group}
.counts div,h3 i{print-color-adjust:exact}@page{size:A4;margin:15mm}}
</style>)";

}  // namespace daymark::stocktake::internal
