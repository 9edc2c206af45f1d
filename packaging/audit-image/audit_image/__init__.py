"""The builder of the audit image, which docs/reference/audit-image.md describes."""
