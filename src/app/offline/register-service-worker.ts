/** Registers the service worker that caches this release for offline use. */

/** For a visit without network: has the browser keep this release. In a frame, without HTTPS and from a folder there is nothing that would. */
export async function registerServiceWorker(): Promise<void> {
  if (window.parent !== window || !location.protocol.startsWith('http')) return;
  if (!('serviceWorker' in navigator)) return;
  // Where the browser refuses, as some do in private windows, the page is one that needs its network.
  await navigator.serviceWorker.register('./service-worker.js').catch(() => undefined);
}
