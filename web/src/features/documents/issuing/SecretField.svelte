<!-- The password or PIN that unlocks a signing key. -->
<script lang="ts">
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { t } from './issued';
  import { needsSecret } from './signing-secret';

  let { way, value = $bindable() }: { way: 'server' | 'token'; value: string } = $props();

  async function fill() {
    const { demoPerson } = await import('$features/accounts/identity/demo-fill');
    value = (await demoPerson(self.me?.name))?.password ?? '';
  }
</script>

{#if needsSecret(way)}
  <Field
    label={t(`secret.${way}`)}
    hint={t(`help.${way}`)}
    type="password"
    autocomplete={way === 'server' ? 'current-password' : 'one-time-code'}
    bind:value
  />
{/if}
{#if self.installation?.demo && way === 'server'}
  <Button kind="quiet" wide onclick={fill}>{t('sign.demo')}</Button>
{/if}
