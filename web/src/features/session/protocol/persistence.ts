/** Asks the browser not to evict this device's receipts, log heads and pinned keys. */

/** Firefox asks its user, so call this only when no vote can be under way. */
export async function requestPersistence(): Promise<void> {
  try {
    if (!(await navigator.storage.persisted())) await navigator.storage.persist();
  } catch {
    // Old browsers and insecure origins lack the API. The evidence is stored all the same.
  }
}
