/** Calls `reread` whenever another tab may have changed a key of localStorage. */
export function followStorage(key: string, reread: () => void): void {
  if (typeof window === 'undefined') return;
  window.addEventListener('storage', (event) => event.key === key && reread());
  // A page in the back/forward cache gets no storage events.
  window.addEventListener('pageshow', (event) => event.persisted && reread());
}
