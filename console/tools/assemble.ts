// Puts script, style and the libraries' notices into one page: assemble FOLDER [NOTICE…]
// Its policy allows this script and this style by their hashes, and nothing else.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

const [folder = '', ...moreNotices] = process.argv.slice(2);
const read = (file: string) => readFileSync(file, 'utf8');
const hashed = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

function packageNotices(): string[] {
  const lock = JSON.parse(read('package-lock.json')) as {
    packages: Record<string, { dev?: boolean }>;
  };
  return Object.entries(lock.packages)
    .filter(([path, { dev }]) => path && !dev)
    .flatMap(([path]) =>
      readdirSync(path)
        .filter((name) => /^licen[sc]e/i.test(name))
        .map((name) => `${path}/${name}`),
    );
}

const script = read(`${folder}/main.js`);
const style = read(`${folder}/main.css`);
if (/<\/script|<!--/i.test(script)) throw new Error('the script would end its own element');
const notices = [...packageNotices(), ...moreNotices].map(
  (file) => `${file.split('/').at(-2) ?? ''}\n\n${read(file)}`,
);

// These are data blocks, which a browser does not run (src/core/packed.ts).
const packed = ['core', 'data'].map(
  (name) =>
    `<script type="text/plain" data-packed="${name}">${readFileSync(`${folder}/built/${name}.gz`, 'base64')}</script>`,
);

// The saved page calls the authority that its user names; an authority narrows that to itself.
const policy = [
  "default-src 'none'",
  `script-src ${hashed(script)} 'wasm-unsafe-eval'`,
  `style-src ${hashed(style)}`,
  'worker-src blob:',
  'img-src data:',
  'connect-src http: https:',
  "base-uri 'none'",
  "form-action 'none'",
];
const icon =
  "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 2 2'><path d='M1 0 2 2H0' fill='#e0531f'/></svg>";

// A browser serialises this to the same bytes, which lets the page compute its own digest. That rules
// out carriage returns, and any text outside the head and the body.
writeFileSync(
  `${folder}/console.part`,
  `<!doctype html><html lang="en"><head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>Daymark</title>
<link rel="icon" href="data:image/svg+xml,${encodeURIComponent(icon)}">
<style>${style}</style>
<script type="module">${script}</script>
${packed.join('\n')}
<!--
${notices.join('\n\n').replace(/--+/g, '-').replaceAll('\r', '')}
-->
</head><body><noscript>This page verifies proofs itself, and needs JavaScript for that.</noscript></body></html>`,
);
renameSync(`${folder}/console.part`, `${folder}/console.html`);
