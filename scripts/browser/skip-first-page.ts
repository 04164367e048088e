/** An init script for pages that should open on the user's own cluster, as after leaving the first page. */
export function skipFirstPage(): void {
  try {
    sessionStorage.setItem('kube-orrery.left-first-page', 'true');
  } catch {
    // Sandboxed frames have no storage, and no first page.
  }
}
