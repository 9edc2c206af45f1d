"""Lets MkDocs build pages that are written for GitHub's Markdown, and makes the search work without a server."""
import json
import pathlib
import posixpath
import re
import shutil
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]
# These pages are outside docs, but belong to the site.
TOP_PAGES = ("ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")
LINK = re.compile(r"\[([^\[\]]*)\]\((?!\w+:|#)([^)#\s]+)(#[^)\s]*)?\)")


def github_anchor(heading: str, _separator: str) -> str:
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def on_config(config: Any) -> None:
    config.mdx_configs["toc"] = {"slugify": github_anchor}


def on_files(files: Any, config: Any) -> None:
    file_type = type(files.get_file_from_path("README.md"))
    for name in TOP_PAGES:
        files.append(file_type(name, str(ROOT), config.site_dir, use_directory_urls=False))


def site_link(link: re.Match[str], page: str) -> str:
    """The site has no source code, so a link to it becomes the file's path. MkDocs reports a target that does not exist."""
    target = posixpath.normpath(posixpath.join("" if page in TOP_PAGES else posixpath.dirname(f"docs/{page}"), link[2]))
    if not target.startswith("docs/") and target not in TOP_PAGES and (ROOT / target).exists():
        return f"`{target}`" if target.endswith(link[1].strip("`")) else f"{link[1]} (`{target}`)"
    return f"[{link[1]}]({posixpath.relpath(target.removeprefix('docs/'), posixpath.dirname(page) or '.')}{link[3] or ''})"


def on_page_markdown(markdown: str, page: Any, **_: Any) -> str:
    """Python-Markdown needs four spaces inside a list item, and only the language after a code fence."""
    lines: list[str] = []
    extra_indent, in_code = "", False
    for line in re.sub(r"<!--.*?-->", "", markdown, flags=re.S).split("\n"):
        if not in_code and line[:1].strip():
            marker = re.match(r"(\d+\.|[-*]) ", line)
            extra_indent = " " * (4 - marker.end()) if marker else ""
        if fence := re.match(r" *```\w*", line):
            line, in_code = fence[0], not in_code
        lines.append(extra_indent + line if line.startswith(" ") else line)
    return LINK.sub(lambda link: site_link(link, page.file.src_uri), "\n".join(lines))


def on_post_build(config: Any) -> None:
    """A page that is opened from the disk may load a script, but not a JSON file."""
    site = pathlib.Path(config.site_dir)
    sections = json.loads((site / "search/search_index.json").read_text())["docs"]
    rows = [[section["location"], section["title"], section["text"]] for section in sections if "#" in section["location"]]
    (site / "sections.js").write_text(f"const sections = {json.dumps(rows, ensure_ascii=False)};\n")
    shutil.rmtree(site / "search")
    for sitemap in site.glob("sitemap.xml*"):
        sitemap.unlink()
