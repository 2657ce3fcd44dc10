<!-- The print layout of invitations: one A4 sheet for each member, with QR code and code card. -->
<script lang="ts">
  import type { MemberInvitation } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { isGeneratedNumber, phone as spaced } from '$lib/i18n/phone';
  import { cell } from '$lib/state/cell.svelte';
  import { self } from '$lib/state/me.svelte';
  import Printed from '$lib/ui/Printed.svelte';
  import { forRecord } from '$texts/vi/who-is-in';

  let { invitations }: { invitations: MemberInvitation[] } = $props();
  const t = texts(forRecord);
  const written = (phone: string) => (isGeneratedNumber(phone) ? phone : spaced(phone));
  const inviter = $derived(self.me && !isGeneratedNumber(self.me.phone) ? self.me : null);

  /** Inline, because a picture that is still loading would be missing from the print. */
  const drawn = (svg: string) => (box: HTMLElement) => {
    const code = new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement;
    box.append(code);
    return () => code.remove();
  };
</script>

<Printed>
  {#each invitations as { member_name: name, ...invitation }, i (i)}
    <section>
      <p>{t('invites', { cell: cell.name })}</p>
      <h1>{t('name', { name })}</h1>
      <div class="invitation">
        {#if invitation.qr_svg}<div class="qr" {@attach drawn(invitation.qr_svg)}></div>{/if}
        <div class="words">
          {#if invitation.qr_svg && invitation.expires_at}
            {const until = $derived(invitation.expires_at)}
            <ol class="steps">
              <li>{t('scan')}</li>
              <li>{t('follow')}</li>
            </ol>
            <p>{t('until', { time: clock(until), day: day(until) })}</p>
          {:else}
            <p>{t('no_link')}</p>
          {/if}
          {#if invitation.awaits_approval}<p><b>{t('approval')}</b></p>{/if}
          {#if inviter}<p>{t('help', { name: inviter.name, phone: spaced(inviter.phone) })}</p>{/if}
        </div>
      </div>
      <p><b>{t('keep')}</b></p>
      {#if invitation.codes.length}
        <h2>{t('card', { name })}</h2>
        <p>{t('card.how')}</p>
        <p>{t('address', { host: location.host, phone: written(invitation.phone) })}</p>
        <ol class="codes">
          {#each invitation.codes as code, n (n)}
            <li><span>{n + 1}</span><b>{code.slice(0, 3)} {code.slice(3)}</b></li>
          {/each}
        </ol>
      {/if}
    </section>
  {/each}
</Printed>

<style>
  section + section {
    break-before: page;
  }
  h1 {
    font-size: 22pt;
  }
  h2 {
    margin-top: 8mm;
    padding-top: 8mm;
    border-top: 0.3mm dashed var(--on-page);
    font-size: 17pt;
  }
  .invitation {
    display: flex;
    gap: 8mm;
    margin: 5mm 0;
  }
  .qr {
    flex: none;
    width: 60mm;
  }
  .words {
    display: grid;
    align-content: center;
    gap: 3mm;
  }
  .steps {
    padding-left: 8mm;
    font-size: 17pt;
    list-style: decimal;
  }
  .codes {
    columns: 3;
    margin-top: 4mm;
  }
  .codes li {
    display: grid;
    grid-template-columns: 9mm auto;
    align-items: baseline;
    height: 10mm;
    break-inside: avoid;
  }
  .codes b {
    font-size: 17pt;
  }
</style>
