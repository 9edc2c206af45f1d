// Every view has an address: #/SCREEN/SUBJECT?filters.
import { noteTyping, typingPause } from '../base/typing';

/** A change that the address bar does not show yet. It is void once the user has navigated. */
let pending: { from: string; to: string } | undefined;

export function currentRoute() {
  const hash = pending?.from === location.hash ? pending.to : location.hash;
  const [path = '', query = ''] = hash.split(/\?(.*)/);
  const [, screen = '', subject = ''] = path.split('/');
  return { path, screen, subject: subject.toLowerCase(), query: new URLSearchParams(query) };
}

export function filterOf(name: string): string {
  return currentRoute().query.get(name) ?? '';
}

function applyFilters(filters: Record<string, string>) {
  const { path, query } = currentRoute();
  for (const [name, value] of Object.entries(filters)) {
    if (value) query.set(name, value);
    else query.delete(name);
  }
  pending = { from: location.hash, to: `${path || '#/'}?${query.toString()}`.replace(/\?$/, '') };
}

export function updateAddress() {
  if (pending?.from === location.hash) history.replaceState(null, '', pending.to);
  pending = undefined;
}

/** Changes the address in place; an empty value leaves it. */
export function setFilters(filters: Record<string, string>) {
  applyFilters(filters);
  updateAddress();
  dispatchEvent(new Event('hashchange'));
}

/** The address follows when typing pauses, because changing it costs as much as the search. */
export function setSearch(text: string) {
  noteTyping();
  applyFilters({ q: text, page: '' });
  dispatchEvent(new Event('hashchange'));
  void typingPause().then(updateAddress);
}
