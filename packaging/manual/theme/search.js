// Lists the sections that contain every word of the query. It matches substrings, because Chinese
// has no spaces between words, and because users search for parts of options and error names.
const query = new URLSearchParams(location.search).get('q') ?? '';
const words = query.toLowerCase().split(/\s+/).filter(Boolean);
document.querySelector('input').value = query;

function score([, title, text]) {
  const counts = words.map(
    (word) => 10 * title.toLowerCase().includes(word) + Math.min(5, text.toLowerCase().split(word).length - 1),
  );
  return counts.includes(0) ? 0 : counts.reduce((sum, count) => sum + count, 0);
}

const found = sections
  .map((section) => [score(section), ...section])
  .filter(([points]) => points > 0)
  .sort((a, b) => b[0] - a[0]);
const shown = found.slice(0, 50);
document.getElementById('count').textContent =
  found.length === 0 ? 'No section contains all of these words.' : `Showing ${shown.length} of ${found.length} sections.`;
for (const [, href, title, text] of shown) {
  const start = Math.max(0, text.toLowerCase().indexOf(words[0]) - 60);
  const item = document.createElement('li');
  const add = (tag, properties) => item.append(Object.assign(document.createElement(tag), properties));
  add('a', { href, textContent: title });
  add('small', { textContent: ` ${href.split('.html')[0]}` });
  add('p', { textContent: `${start > 0 ? '…' : ''}${text.slice(start, start + 220)}…` });
  document.getElementById('results').append(item);
}
