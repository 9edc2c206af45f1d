"""The subset of CBOR that the authority's lists, orders and licences use."""


def decode(data, at=0):
    """One item, and where the next begins. A tag is skipped, and a map becomes a list of its keys and values."""
    kind, size = data[at] >> 5, data[at] & 31
    at += 1
    if kind == 7:
        return {20: False, 21: True}.get(size), at
    if size >= 24:
        width = 1 << (size - 24)
        size, at = int.from_bytes(data[at:at + width], "big"), at + width
    if kind < 2:
        return size if kind == 0 else -1 - size, at
    if kind < 4:
        return data[at:at + size] if kind == 2 else data[at:at + size].decode(), at + size
    if kind == 6:
        return decode(data, at)
    items = []
    for _ in range(size if kind == 4 else 2 * size):
        item, at = decode(data, at)
        items.append(item)
    return items, at


def encode(item):
    if isinstance(item, list):
        kind, size, body = 4, len(item), b"".join(map(encode, item))
    else:
        kind, body = (2, item) if isinstance(item, bytes) else (3, item.encode())
        size = len(body)
    width = 0 if size < 24 else 1 if size < 256 else 2
    return bytes([kind << 5 | (23 + width if width else size)]) + (size.to_bytes(width, "big") if width else b"") + body
