<!-- A registered member, with what is unusual about the contacts that the cell supplied. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import { standingOf, t, type RegisterMember } from './register';

  let { member }: { member: RegisterMember } = $props();
  const MAX_NAMED = 3;
  const standing = $derived(standingOf(member));
  const others = $derived(member.shares_with);
</script>

<div>
  <p><b>{member.name}</b>{standing && ` · ${standing}`}</p>
  <p class="second">
    {[member.phone, member.email].filter(Boolean).join(' · ') || t('no-contact')}
  </p>
  {#if others.length}
    <p class="unusual">
      {others.length > MAX_NAMED
        ? t('shared.many', { n: others.length })
        : t('shared', { names: others.join(', ') })}
    </p>
  {/if}
  {#if member.contact_changed_at}
    <p class="unusual">{t('contact-changed', { day: day(member.contact_changed_at) })}</p>
  {/if}
</div>

<style>
  .unusual {
    color: var(--warn);
  }
</style>
