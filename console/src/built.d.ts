// What script/console makes before it bundles the page.
declare module 'built/core.gz' {
  const base64: string;
  export default base64;
}

declare module 'built/data.gz' {
  const base64: string;
  export default base64;
}

declare module 'built/worker.txt' {
  const source: string;
  export default source;
}
