<!-- Instead of typing the password: single sign-on, or the demo's filling in. Nothing is asked of
     the provider before the press. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { router } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { signIn } from '$texts/vi/sign-in';
  import { sso } from '$texts/vi/sso';

  let { onfill }: { onfill: (person: { phone: string; password: string }) => void } = $props();
  const s = texts(signIn);
  const t = texts(sso);
  const action = new Action();

  const begin = () =>
    action.run(async () => {
      const return_to = new URLSearchParams(router.search).get('ve') ?? '/';
      // Not a form or a redirect of one: the content security policy keeps those at this site.
      location.assign((await post('/api/sign-in/sso', { return_to })).url);
    });

  async function fill() {
    const mine = await (await import('./demo-fill')).demoPerson();
    if (mine) onfill(mine);
  }
</script>

{#if self.installation?.demo}
  <Button kind="quiet" wide onclick={fill}>{s('demoFill')}</Button>
{/if}
{#if self.installation?.sso_label}
  <ErrorText text={action.error} />
  <Button wide busy={action.busy} onclick={begin}>
    {t('enter', { label: self.installation.sso_label })}
  </Button>
{/if}
