<!-- The page to which the OpenID provider sends the browser back, for signing in or linking. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { sso } from '$texts/vi/sso';
  import StepUp from './StepUp.svelte';
  import EntryPage from './EntryPage.svelte';
  import CannotGetIn from './CannotGetIn.svelte';
  import { continueAtSignIn, finishSignIn } from './finish';

  const t = texts(sso);
  const label = self.installation?.sso_label ?? '';
  const query = new URLSearchParams(location.search);
  const code = query.get('code');
  const attempt = query.get('state') ?? '';
  const linking = attempt.startsWith('link.');
  const action = new Action({ stepUp: true });
  let failed = $state(!code);
  let linked = $state(false);

  async function finish(code: string) {
    const body = { code, state: attempt, iss: query.get('iss') };
    if (linking) {
      await post('/api/me/sso/callback', body);
      linked = true;
      return;
    }
    const { step, return_to: path } = await post('/api/sign-in/sso/callback', body);
    if (step) continueAtSignIn(step, path);
    else await finishSignIn(await get('/api/me'), path, false);
  }

  onMount(() => {
    history.replaceState(null, '', location.pathname); // the code stays out of the history
    if (code) void action.run(() => finish(code)).then((done) => (failed = !done));
  });
</script>

<EntryPage>
  {#if linked}
    <h1>{t('linked')}</h1>
    <p class="second">{t('linkedLead', { label })}</p>
    <Button kind="primary" wide href="/tai-khoan">{t('toAccount')}</Button>
  {:else if !failed || action.busy || action.awaitingStepUp}
    <h1>{t('checking')}</h1>
  {:else}
    <h1>{t(linking ? 'notLinked' : 'notEntered')}</h1>
    <p role="alert">{action.error || t('declined', { label })}</p>
    <Button kind="primary" wide href={linking ? '/tai-khoan' : '/dang-nhap'}>
      {t(linking ? 'toAccount' : 'toSignIn')}
    </Button>
    {#if !linking}<CannotGetIn />{/if}
  {/if}
</EntryPage>
<StepUp {action} />
