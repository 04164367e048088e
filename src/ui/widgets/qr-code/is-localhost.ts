/** Checks whether the page's URL works only on this computer. */

/** An address that begins like this page's leads nobody else here. */
export function isLocalhost(): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\]|)$/.test(location.hostname);
}
