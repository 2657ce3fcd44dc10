<!-- Asks before something written is lost by a link, the back button, or closing what holds it. -->
<script lang="ts" module>
  import { router } from '$lib/browser/router.svelte';

  /** One for each mounted component. It returns whether it has put the question. */
  const guards: ((leave: () => void) => boolean)[] = [];

  // Put around the router from here, so that a first visit does not carry it.
  const go = router.go.bind(router);
  router.go = (to, how) => {
    const leave = () => go(to, how);
    // A page with several forms asks once.
    if (!guards.some((ask) => ask(leave))) leave();
  };
</script>

<script lang="ts">
  import { texts } from '$lib/i18n';
  import { later } from '$texts/vi/ui-later';
  import Button from './Button.svelte';
  import Dialog from './Dialog.svelte';

  /** `when` says whether something would be lost now. */
  let { when }: { when: () => boolean } = $props();
  const t = texts(later);
  let leave = $state.raw<(() => void) | null>(null);

  let dropped = false;

  const ask = (on: () => void): boolean => {
    if (dropped || !when()) return false;
    leave = on;
    return true;
  };

  /** Goes on at once where nothing would be lost. */
  export function before(on: () => void) {
    if (!ask(on)) on();
  }

  $effect(() => {
    guards.push(ask);
    return () => guards.splice(guards.indexOf(ask), 1);
  });

  let release = () => {};
  $effect(() => {
    if (!when()) return;
    release = router.hold(() => ask(() => history.back()));
    return release;
  });

  function drop() {
    const on = leave;
    leave = null;
    dropped = true;
    release();
    on?.();
  }
</script>

<svelte:window onbeforeunload={(event) => when() && event.preventDefault()} />
{#if leave}
  <Dialog title={t('unsaved')} onclose={() => (leave = null)} onsubmit={() => (leave = null)}>
    <p>{t('unsavedWhy')}</p>
    {#snippet foot()}
      <Button onclick={drop}>{t('unsavedDrop')}</Button>
      <Button kind="primary" type="submit" class="initial-focus">{t('unsavedStay')}</Button>
    {/snippet}
  </Dialog>
{/if}
