<!-- The idle lock of staff: decides which pages it covers, and holds their refused requests. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { errorCode, traffic } from '$lib/api/client';
  import { loadWithRetry } from '$lib/browser/lazy-load';
  import { match, router } from '$lib/browser/router.svelte';
  import { self } from '$lib/state/me.svelte';
  import { allPages, pages } from '../../pages';
  import LockScreen from './LockScreen.svelte';
  import { IdleMonitor, refreshUser } from './monitor.svelte';

  /** Staff who are also members keep all other pages, so that they can always attend and vote. */
  const STAFF_PAGES = /^\/+(quan-tri|cap-tren|ho-so|de-nghi|tim-kiem|tai-khoan)(\/|$)/;
  const monitor = new IdleMonitor();
  const held: ((repeat: boolean) => void)[] = [];
  let table = $state.raw(pages);
  /** The current page, if it has been usable. */
  let usedPath = '';
  const coverable = $derived(
    self.me?.member_id ? STAFF_PAGES.test(router.path) : !match(table, router.path)?.page.open,
  );
  const covered = $derived(monitor.locked && coverable);

  function release(repeat: boolean) {
    for (const resume of held.splice(0)) resume(repeat);
  }

  function uncover() {
    release(!monitor.locked);
    if (monitor.locked) return;
    // A page that was opened under the lock lacks data, and nothing is typed in it.
    if (usedPath === router.path) void refreshUser();
    else location.reload();
  }

  onMount(() => {
    void loadWithRetry(allPages).then((all) => (table = all));
    traffic.repeat = async (error) => {
      if (errorCode(error) !== 'sign_in_locked' || !coverable) return false;
      monitor.locked = true;
      return new Promise<boolean>((resume) => held.push(resume));
    };
    const stop = monitor.start();
    return () => {
      stop();
      delete traffic.repeat;
      release(false);
    };
  });

  // Every step-up renews `me`, and lifts the lock.
  $effect(() => {
    if (self.me) untrack(() => void monitor.report());
  });

  let wasCovered = false;
  $effect(() => {
    if (!covered && wasCovered) untrack(uncover);
    wasCovered = covered;
    if (monitor.known && !monitor.locked) usedPath = router.path;
    else if (usedPath !== router.path) usedPath = '';
  });
</script>

{#if covered}<LockScreen />{/if}
