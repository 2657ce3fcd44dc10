<!-- Installations enrol each other: a one-time code, then fingerprints read out by both sides. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { Acting } from '$lib/acting.svelte';
  import { post } from '$lib/api/client';
  import type { EnrolmentCode, Peer, Peers } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { self } from '$lib/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Trouble from '$lib/ui/Trouble.svelte';
  import { admin } from '$texts/vi/admin';
  import { firstSteps } from '$texts/vi/first-steps';
  import { handover } from '$texts/vi/handover';
  import Proving from '../member/Proving.svelte';
  import { Loading } from './loading.svelte';
  import Part from './Part.svelte';

  const t = texts(admin);
  const first = texts(firstSteps);
  const copies = texts(handover);
  const peers = new Loading<Peers>('/api/admin/peers');
  let code = $state.raw<EnrolmentCode | null>(null);
  let confirming = $state.raw<Peer | null>(null);
  let judging = $state.raw<Peer | null>(null);
  let moving = $state.raw<Peer | null>(null);
  let removing = $state.raw<Peer | null>(null);
  let reason = $state('');
  let naming = $state.raw<Peer | null>(null);
  let contact = $state({ name: '', phone: '' });
  let moved = $state(''); // the new address, as it is typed
  let heard = $state('');
  let url = $state('');
  let theirs = $state('');
  const acting = new Acting();
  const act = (what: () => Promise<void>) => acting.run(what);

  const makeCode = () =>
    act(async () => {
      code = await post<EnrolmentCode>('/api/admin/peers/code');
    });
  const enrol = () =>
    act(async () => {
      const peer = await post<Peer>('/api/admin/peers', { url: url.trim(), code: theirs.trim() });
      if (peer.proposed) judge(peer);
      else if (!peer.confirmed) confirming = peer;
      url = theirs = '';
      peers.load();
    });
  async function confirm() {
    const { id, fingerprint } = confirming!;
    await post<Peer>(`/api/admin/peers/${id}/confirm`, { fingerprint });
    confirming = null;
    peers.load();
  }

  function ask(peer: Peer) {
    acting.trouble = '';
    confirming = peer;
  }

  function relocate(peer: Peer) {
    acting.trouble = '';
    moved = peer.url;
    moving = peer;
  }

  async function move() {
    await post<Peer>(`/api/admin/peers/${moving?.id}/address`, { url: moved.trim() });
    moving = null;
    peers.load();
  }

  function askWhy(peer: Peer) {
    reason = acting.trouble = '';
    removing = peer;
  }

  async function remove() {
    await post<Peer>(`/api/admin/peers/${removing?.id}/removal`, { reason });
    removing = null;
    peers.load();
  }

  function askWhom(peer: Peer) {
    acting.trouble = '';
    contact = { name: peer.contact, phone: peer.phone };
    naming = peer;
  }

  async function name() {
    await post<Peer>(`/api/admin/peers/${naming?.id}/contact`, contact);
    naming = null;
    peers.load();
  }

  function judge(peer: Peer) {
    heard = acting.trouble = '';
    judging = peer;
  }

  const decide = (how: '' | '/refuse', body?: { fingerprint: string }) =>
    act(async () => {
      await post<Peer>(`/api/admin/peers/${judging?.id}/key${how}`, body);
      judging = null;
      peers.load();
    });
</script>

<Part of={peers}>
  {#snippet children(value)}
    <Card label={t('peers.ours')}>
      <h3>{t('peers.ours')}</h3>
      <p class="print">{value.ours}</p>
      <p class="meta">{t('peers.ours.help')}</p>
    </Card>
    <h3>{t('peers.title')}</h3>
    {#if value.peers.length}
      <Rows>
        {#each value.peers as peer (peer.id)}
          <li>
            <div>
              <b>{peer.name}</b>
              <span class="meta">{t(`peers.kind.${peer.kind}`)}, {peer.url}</span>
              {#if peer.phone}<span class="meta">{peer.contact}, {peer.phone}</span>{/if}
              <span class="meta">{t('peers.fingerprint')}: {peer.fingerprint}</span>
              {#if peer.recordings}
                <span class="meta">
                  {copies('waiting', { n: peer.recordings.sessions })}
                  {peer.recordings.why}
                </span>
              {/if}
            </div>
            {#if peer.proposed}
              <span class="warn"><TriangleAlert size={18} />{t('peers.new')}</span>
              <Button small onclick={() => judge(peer)}>{t('peers.new.judge')}</Button>
            {:else if peer.confirmed}
              <span class="ok">
                <Check size={18} />{t('peers.confirmed', { day: day(peer.enrolled_at) })}
              </span>
              {#if peer.kind === 'cell'}
                <Button small onclick={() => askWhom(peer)}>
                  {t('peers.contact')}<span class="sr"> {peer.name}</span>
                </Button>
              {/if}
              <Button small onclick={() => relocate(peer)}>
                {t('peers.move')}<span class="sr"> {peer.name}</span>
              </Button>
              {#if peer.kind === 'cell'}<Button small kind="quiet" onclick={() => askWhy(peer)}
                  >{t('peers.remove')}<span class="sr"> {peer.name}</span></Button
                >{/if}
            {:else if peer.removed_at}
              <span class="meta">{t('peers.removed', { day: day(peer.removed_at) })}</span>
              <Button small onclick={() => ask(peer)}>{t('peers.readmit')}</Button>
            {:else}
              <span class="warn"><TriangleAlert size={18} />{t('peers.unconfirmed')}</span>
              <Button small onclick={() => ask(peer)}>{t('peers.confirm')}</Button>
            {/if}
          </li>
        {/each}
      </Rows>
    {:else}
      <p class="second">{t('peers.none')}</p>
      <p>
        {self.installation?.kind === 'committee'
          ? first('way.committee', { address: location.origin })
          : first('way.cell')}
      </p>
    {/if}
  {/snippet}
</Part>
<div class="two">
  <Card label={t('peers.code')}>
    <h3>{t('peers.code')}</h3>
    <p class="meta">{t('peers.code.help')}</p>
    {#if code}
      <p class="code">{code.code}</p>
      <p class="meta">{t('peers.code.until', { time: clock(code.expires_at) })}</p>
    {/if}
    <Button small busy={acting.busy} onclick={makeCode}>{t('peers.code')}</Button>
  </Card>
  <Card label={t('peers.enrol')}>
    <form
      novalidate
      onsubmit={(event) => {
        event.preventDefault();
        void enrol();
      }}
    >
      <h3>{t('peers.enrol')}</h3>
      <Field
        label={t('peers.enrol.url')}
        hint={t('peers.enrol.url.hint')}
        type="url"
        bind:value={url}
      />
      <Field label={t('peers.enrol.code')} bind:value={theirs} autocomplete="off" />
      <Button small type="submit" busy={acting.busy}>{t('peers.enrol.send')}</Button>
    </form>
  </Card>
</div>
{#if !confirming && !judging && !moving && !naming && !removing}<Trouble
    text={acting.trouble}
  />{/if}
{#if confirming && !acting.unproven}
  <FormDialog
    title={t('peers.confirm.title', { name: confirming.name })}
    act={t('peers.confirm.yes')}
    cancel={t('cancel')}
    {acting}
    onact={confirm}
    onclose={() => (confirming = null)}
  >
    <p class="print">{confirming.fingerprint}</p>
    <p>{t('peers.confirm.help')}</p>
  </FormDialog>
{/if}
{#if moving && !acting.unproven}
  <FormDialog
    title={t('peers.move.title', { name: moving.name })}
    act={t('peers.move.yes')}
    cancel={t('cancel')}
    {acting}
    onact={move}
    onclose={() => (moving = null)}
  >
    <Field
      label={t('peers.enrol.url')}
      hint={t('peers.enrol.url.hint')}
      type="url"
      bind:value={moved}
    />
    <p>{t('peers.move.help')}</p>
  </FormDialog>
{/if}
{#if removing && !acting.unproven}
  <FormDialog
    title={t('peers.remove.title', { name: removing.name })}
    act={t('peers.remove')}
    cancel={t('cancel')}
    {acting}
    onact={remove}
    onclose={() => (removing = null)}
  >
    <p>{t('peers.remove.help')}</p>
    <Field label={t('peers.remove.reason')} bind:value={reason} maxlength={500} />
  </FormDialog>
{/if}
{#if naming}
  <FormDialog
    title={t('peers.contact.title', { name: naming.name })}
    act={t('peers.contact.yes')}
    cancel={t('cancel')}
    {acting}
    onact={name}
    onclose={() => (naming = null)}
  >
    <Field label={t('peers.contact.name')} bind:value={contact.name} autocomplete="off" />
    <Field
      label={t('peers.contact.phone')}
      type="tel"
      bind:value={contact.phone}
      autocomplete="off"
    />
    <p>{t('peers.contact.help')}</p>
  </FormDialog>
{/if}
{#if judging?.proposed && !acting.unproven}
  <Dialog
    title={t('peers.new.title', { name: judging.name })}
    onclose={() => (judging = null)}
    onsubmit={() => decide('', { fingerprint: heard })}
  >
    <p class="meta">{t('peers.new.old')}</p>
    <p class="print">{judging.fingerprint}</p>
    <p class="meta">{t('peers.new.print')}</p>
    <p class="print">{judging.proposed.fingerprint}</p>
    <p>{t('peers.new.help')}</p>
    <Field label={t('peers.new.typed')} bind:value={heard} autocomplete="off" />
    <Trouble text={acting.trouble} />
    {#snippet foot()}
      <Button busy={acting.busy} onclick={() => decide('/refuse')}>{t('peers.new.refuse')}</Button>
      <Button kind="primary" type="submit" busy={acting.busy}>{t('peers.new.accept')}</Button>
    {/snippet}
  </Dialog>
{/if}
<Proving {acting} />

<style>
  .print {
    font-size: 1.25rem;
    font-weight: 600;
    letter-spacing: 0.04em;
    overflow-wrap: anywhere;
    text-wrap: balance;
  }
  .code {
    padding: 6px 0;
    font-size: 2rem;
    font-weight: 700;
    line-height: 1.3;
    letter-spacing: 0.06em;
    overflow-wrap: anywhere;
  }
  .two {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr));
    gap: 16px;
  }
  form {
    display: flex;
    flex-direction: column;
    align-items: stretch;
    gap: 12px;
  }
  .ok,
  .warn {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    font-weight: 600;
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
</style>
