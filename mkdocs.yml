# script/manual builds the manual as a site, which works from the disk without a server or a network.
site_name: Daymark manual
site_dir: build/manual
strict: true
use_directory_urls: false
theme:
  name: null
  custom_dir: packaging/manual/theme
  search_index_only: true
  static_templates: [search.html]
hooks: [packaging/manual/hooks.py]
markdown_extensions:
  - pymdownx.superfences
  - pymdownx.highlight: {use_pygments: false}
  - sane_lists
