<!-- Signs in as a person of the demo. With `?tour=`, it then waits until that tour is ready.
     With `?watch=`, it leads the waiting officer to the sample session as a guest instead. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { rememberLanguage } from '$lib/i18n/language';
  import { saveJoinOptions } from '$lib/media/join-options';
  import { resource } from '$lib/state/resource.svelte';
  import { router } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { GUEST_PAGE, START_PAGE, tour } from './current-tour';
  import { language, pageOf, ROLES, t, watchLink } from './tour';

  let { phone }: { phone: string } = $props();
  const query = new URLSearchParams(router.search);
  const role = ROLES.find((role) => role === query.get('tour'));
  const action = new Action();
  let requestId = $state('');

  const status = resource(() => (requestId ? get('/api/demo/tour') : null), { clear: true });
  const problem = $derived.by(() => {
    if (status.value && status.value.id !== requestId) return t('replaced');
    if (status.value?.state === 'failed') return t('failed', { error: status.value.error ?? '' });
    return action.error;
  });
  status.poll(() => !problem && 500, { whileHidden: true });

  // `location.replace` loads the page anew, which forgets whoever was signed in here before.
  const enter = () =>
    action.run(async () => {
      await post('/api/demo/sign-in', { phone });
      if (role) requestId = (await post('/api/demo/tour', { role })).id;
      else location.replace('/');
    });

  $effect(() => {
    const waiting = status.value;
    if (!waiting?.watch_url || problem || query.has('watched')) return;
    requestId = '';
    location.replace(watchLink(phone, waiting));
  });

  function watch(sessionId: string) {
    const guestPage = `${GUEST_PAGE}${location.hash}`;
    tour.value = {
      id: '',
      role: 'officer',
      state: 'preparing',
      session_id: sessionId,
      vote_at: '',
      error: '',
      own: false,
      watch_session_id: sessionId,
      watch_url: guestPage,
    };
    location.replace(guestPage);
  }

  $effect(() => {
    const ready = status.value;
    if (ready?.state !== 'ready' || problem) return;
    tour.value = { ...ready, watch_url: '' };
    // The visitor is recorded only after switching on camera or microphone.
    saveJoinOptions(ready.session_id ?? '', { camera: false, microphone: false, pictures: true });
    requestId = '';
    location.replace(pageOf(tour.value));
  });

  onMount(() => {
    if (query.has('lang')) rememberLanguage(language);
    tour.forget();
    const watchedId = query.get('watch');
    if (watchedId) watch(watchedId);
    else void enter();
  });
</script>

<main class="page" lang={language}>
  {#if problem}
    <ErrorText text={problem} />
    <Button kind="primary" busy={action.busy} onclick={enter}>{t('retry')}</Button>
  {:else if role}
    <h1>{t(role === 'officer' ? 'preparing.officer' : 'preparing')}</h1>
    <progress aria-label={t('step.loading')}></progress>
    <p class="second">{t('preparing.why')}</p>
    <ErrorText text={status.error} />
  {/if}
  <a href={START_PAGE}>{t('startPage')}</a>
</main>

<style>
  main {
    justify-content: center;
  }
  progress {
    width: 100%;
    accent-color: var(--red);
  }
</style>
