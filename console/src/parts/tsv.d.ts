// script/console bundles these files as text.
declare module '*.tsv' {
  const text: string;
  export default text;
}
