// What script/console makes before it bundles the page.
declare module 'built/worker.txt' {
  const source: string;
  export default source;
}
