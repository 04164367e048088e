/** Asks the browser not to evict this site's storage when disk space runs low. A refusal changes nothing. */
export async function requestPersistentStorage(): Promise<void> {
  try {
    if (!(await navigator.storage.persisted())) await navigator.storage.persist();
  } catch {
    // The API exists only in secure contexts, and not in sandboxed frames.
  }
}
