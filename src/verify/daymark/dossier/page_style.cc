#include "daymark/dossier/page_internal.h"

namespace daymark::dossier::internal {

const std::string_view page_style = R"(<style>
:root{color-scheme:light dark;--ink:#22303c;--soft:#5c6770;--line:#dde3e8;--paper:#fbfcfd;
--card:#fff;--code:#f1f4f6;--accent:#264653;--proved:#1f7a6f;--declared:#8a5a00;--missing:#56636d;
--untestable:#5d4b70;--contradicted:#b3324a}
@media (prefers-color-scheme:dark){:root{--ink:#e3e9ed;--soft:#a3b0b9;--line:#3a4650;
--paper:#161c21;--card:#1f272e;--code:#161c21;--accent:#7fb0c4;--proved:#5cc2b4;
--declared:#e9b45c;
--missing:#a3b0b9;--untestable:#b7a1cf;--contradicted:#f0808f}}
*{box-sizing:border-box}body{margin:0;background:var(--paper);color:var(--ink);
font:16px/1.55 system-ui,"Noto Sans CJK SC",sans-serif}
[lang=zh-Hant]{font-family:system-ui,"Noto Sans CJK TC",sans-serif}
main{max-width:920px;margin:0 auto;padding:24px 20px 60px}h1{font-size:27px;line-height:1.25;
margin:8px 0}h2{font-size:20px;line-height:1.35;margin:34px 0 8px}h3{font-size:16px;margin:0}
p{margin:6px 0}a{color:inherit}.soft,.where,.note{color:var(--soft)}.where,.note{font-size:14px}
nav{display:flex;gap:6px;justify-content:flex-end}nav button{border:1px solid var(--line);
background:var(--card);color:inherit;border-radius:6px;padding:4px 10px;cursor:pointer;
font:inherit;font-size:14px}nav button[aria-pressed=true]{border-color:var(--accent);
box-shadow:inset 0 0 0 1px var(--accent)}
dl{display:grid;grid-template-columns:fit-content(13em) 1fr;gap:4px 16px;margin:14px 0;
font-size:14px}
dt{color:var(--soft);grid-column:1}dd{grid-column:2;margin:0;overflow-wrap:anywhere}
.state{display:inline-block;border:1px solid currentColor;border-radius:10px;padding:0 9px;
font-size:13px;line-height:20px;font-weight:600;white-space:nowrap}
.proved .state,.state.proved{color:var(--proved)}.declared .state,.state.declared{
color:var(--declared)}.missing .state,.state.missing{color:var(--missing)}.untestable .state,
.state.untestable{color:var(--untestable)}.contradicted .state,.state.contradicted{
color:var(--contradicted)}.glance td:first-child{color:var(--soft);padding-right:6px;
white-space:nowrap}
.glance td:last-child{width:44%;padding-right:0}.glance .state{white-space:normal;border:0;
padding:0}
.line{background:var(--card);border:1px solid var(--line);border-left:5px solid var(--missing);
border-radius:8px;padding:10px 14px;margin:10px 0;font-size:15px;
-webkit-box-decoration-break:clone;box-decoration-break:clone}
.line.proved{border-left-color:var(--proved)}
.line.declared{border-left-color:var(--declared)}.line.untestable{
border-left-color:var(--untestable)}.line.contradicted{border-left-color:var(--contradicted)}
.head{display:flex;flex-wrap:wrap;gap:4px 10px;align-items:baseline;justify-content:space-between}
.ground{border-top:1px dashed var(--line);margin-top:8px;padding-top:6px;font-size:14px}
code,pre{font:12.5px/1.45 ui-monospace,"DejaVu Sans Mono",monospace;overflow-wrap:anywhere}
pre{background:var(--code);border-radius:6px;padding:7px 10px;margin:6px 0;white-space:pre-wrap}
blockquote{margin:6px 0;padding-left:12px;border-left:3px solid var(--line)}
table{border-collapse:collapse;width:100%;font-size:13.5px}th,td{text-align:left;
vertical-align:top;padding:5px 10px 5px 0;border-bottom:1px solid var(--line)}
th{color:var(--soft);font-weight:600}td{overflow-wrap:anywhere}li{margin:4px 0}
.wrap{white-space:pre-line}.blank{border-bottom:1px solid var(--soft);max-width:50ch}
.cover{border-bottom:2px solid var(--line);margin-bottom:20px}.cover ol{padding-left:20px}
.cover .seal{border-top:1px solid var(--ink);margin:64px 0 20px auto;width:45%;font-size:13px}
.cve td:last-child{white-space:nowrap}.cve td:first-child{width:58%}.annex h3{margin-top:20px}
[data-l]{display:none}body[data-lang=en] [data-l=en],body[data-lang=zh-Hans] [data-l=zh-Hans],
body[data-lang=zh-Hant] [data-l=zh-Hant]{display:inline}
@page{size:A4;margin:16mm 15mm 18mm;@bottom-right{content:counter(page) " / " counter(pages);
font:9pt sans-serif;color:#5c6770}}
@media print{:root{color-scheme:light;--ink:#111;--soft:#444;--line:#c9d1d7;--paper:#fff;
--card:#fff;--code:#f4f6f7;--accent:#264653;--proved:#14594f;--declared:#6d4700;--missing:#444;
--untestable:#4a3a5c;--contradicted:#8f2338}body{font-size:10.5pt}main{max-width:none;padding:0}
nav{display:none}h1{font-size:18pt}h2{font-size:13pt;margin-top:16pt}h3,.line{font-size:10.5pt}
.ground{font-size:9.5pt}.annex{break-before:page}.annex pre{break-inside:auto}
.cover{break-after:page;border:0;margin:0;font-size:9pt;line-height:1.35}.cover h1{font-size:15pt}
.cover h2{font-size:11pt;margin:8pt 0 2pt}.cover dl,.cover table{font-size:9pt;margin:6pt 0}
.cover ol{margin:2pt 0}.cover td,.cover th{padding:2px 8px 2px 0}.cover .seal{margin:56px 0 0 auto}
h1,h2,h3,.head,.where,.note,blockquote{break-after:avoid;break-inside:avoid}
pre{break-before:avoid}.ground,pre,tr,li,dl{break-inside:avoid}.keep{break-inside:avoid}
dl{grid-template-columns:fit-content(9em) 1fr}dl code{font-size:8pt}p{orphans:3;widows:3}
code,pre{font-size:8.5pt}
.line,.state,pre{print-color-adjust:exact}thead{display:table-header-group}}
</style>)";

const std::string_view page_script = R"(<script>
const show=l=>{document.body.dataset.lang=l;document.documentElement.lang=l;
document.querySelectorAll('nav button').forEach(b=>b.setAttribute('aria-pressed',
b.dataset.to===l))};
document.querySelectorAll('nav button').forEach(b=>b.addEventListener('click',
()=>show(b.dataset.to)));
show(document.body.dataset.lang);
</script>)";

}  // namespace daymark::dossier::internal
