// script/console bundles the imported style sheets into one.
declare module '*.css';
