<!-- Enrolment of peer installations: a one-time code, then fingerprints compared by both sides. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import type { EnrolmentCode, Peer } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Select from '$lib/ui/Select.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { admin } from '$texts/vi/admin';
  import { firstSteps } from '$texts/vi/first-steps';
  import { fleet } from '$texts/vi/fleet';
  import { handover } from '$texts/vi/handover';
  import Unmatched from '$features/accounts/bodies/Unmatched.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import ConfirmPeer from './ConfirmPeer.svelte';
  import PeerHealth from './PeerHealth.svelte';
  import PeerOutbox from './PeerOutbox.svelte';
  import Reporting from './Reporting.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { editPeer } from './peer-edit';

  const t = texts(admin);
  const say = texts(fleet);
  const first = texts(firstSteps);
  const copies = texts(handover);
  const peers = resource(() => get('/api/admin/peers'));
  peers.poll(10_000);
  const atCommittee = self.installation?.kind === 'committee';
  const health = resource(() => (atCommittee ? get('/api/admin/peers/health') : null)).poll(30_000);
  const below = $derived(health.value?.installations ?? []);
  /** Those that the table does not have, and those that need a decision. */
  const listed = $derived(
    (peers.value?.peers ?? []).filter(
      (peer) =>
        peer.proposed ||
        peer.proposed_url ||
        peer.outbox?.length ||
        !peer.confirmed ||
        !(health.value ? below.some((one) => one.id === peer.id) : atCommittee && !health.error),
    ),
  );
  const bodies = $derived(
    (peers.value?.bodies ?? []).map(({ id, name }) => ({ value: id, label: name })),
  );
  let body = $state('');
  let code = $state.raw<EnrolmentCode | null>(null);
  let confirming = $state.raw<Peer | null>(null);
  let judging = $state.raw<Peer | null>(null);
  let moving = $state.raw<Peer | null>(null);
  let removing = $state.raw<Peer | null>(null);
  let reason = $state('');
  let naming = $state.raw<Peer | null>(null);
  const contact = $derived(
    naming && editPeer(naming, (peer) => ({ name: peer.contact, phone: peer.phone })),
  );
  const address = $derived(moving && editPeer(moving, ({ url }) => ({ url })));
  let heard = $state('');
  let url = $state('');
  let theirs = $state('');
  const action = new Action({ stepUp: true });

  const makeCode = () =>
    action.run(async () => {
      code = await post(`/api/admin/peers/code?body=${body}`);
    });
  const enrol = () =>
    action.run(async () => {
      const peer = await post('/api/admin/peers', { url: url.trim(), code: theirs.trim() });
      if (peer.proposed) judge(peer);
      else if (!peer.confirmed) confirming = peer;
      url = theirs = '';
      void peers.reload();
    });
  function confirmed() {
    confirming = null;
    void health.reload();
    void peers.reload();
  }

  function ask(peer: Peer) {
    action.error = '';
    confirming = peer;
  }

  function relocate(peer: Peer) {
    action.error = '';
    moving = peer;
  }

  async function move() {
    await address?.save(({ url }, { id, revision }) =>
      post(`/api/admin/peers/${id}/address`, { url: url.trim(), revision }),
    );
    moving = null;
    void peers.reload();
  }

  const acceptAddress = ({ id, proposed_url, revision }: Peer) =>
    action.run(async () => {
      await post(`/api/admin/peers/${id}/address`, { url: proposed_url ?? '', revision });
      await peers.reload();
    });

  const refuseAddress = ({ id, proposed_url }: Peer) =>
    action.run(async () => {
      await post(`/api/admin/peers/${id}/address/refuse`, { url: proposed_url ?? '' });
      await peers.reload();
    });

  function askWhy(peer: Peer) {
    reason = action.error = '';
    removing = peer;
  }

  async function remove() {
    await post(`/api/admin/peers/${removing?.id}/removal`, { reason });
    removing = null;
    void health.reload();
    void peers.reload();
  }

  function askWhom(peer: Peer) {
    action.error = '';
    naming = peer;
  }

  async function name() {
    await contact?.save((form, { id, revision }) =>
      post(`/api/admin/peers/${id}/contact`, { ...form, revision }),
    );
    naming = null;
    void peers.reload();
  }

  function judge(peer: Peer) {
    heard = action.error = '';
    judging = peer;
  }

  const decide = (fingerprint: string | null) =>
    action.run(async () => {
      const url = `/api/admin/peers/${judging?.id}/key` as const;
      await (fingerprint === null ? post(`${url}/refuse`) : post(url, { fingerprint }));
      judging = null;
      void peers.reload();
    });
</script>

{#snippet row(peer: Peer)}
  {const body = $derived(bodies.find((one) => one.value === peer.body_id))}
  <li>
    <div>
      <b>{peer.name}</b>
      <span class="meta">{t(`peers.kind.${peer.kind}`)}, {peer.url}</span>
      {#if body}<span class="meta">{say('body')}: {body.label}</span>{/if}
      {#if peer.phone}<span class="meta">{peer.contact}, {peer.phone}</span>{/if}
      <span class="meta">{t('peers.fingerprint')}: {peer.fingerprint}</span>
      {#if peer.recordings}
        <span class="meta">
          {copies('waiting', { n: peer.recordings.sessions })}
        </span>
      {/if}
      <PeerOutbox {peer} />
    </div>
    {#if peer.proposed}
      <span class="warn"><TriangleAlert size={18} />{t('peers.new')}</span>
      <Button small onclick={() => judge(peer)}>{t('peers.new.judge')}</Button>
    {:else if peer.proposed_url}
      <span class="warn moved">
        <TriangleAlert size={18} />{t('peers.moved', { url: peer.proposed_url })}
      </span>
      <Button small busy={action.busy} onclick={() => acceptAddress(peer)}>
        {t('peers.moved.accept')}<span class="sr"> {peer.name}</span>
      </Button>
      <Button small kind="quiet" onclick={() => refuseAddress(peer)}>
        {t('peers.moved.refuse')}<span class="sr"> {peer.name}</span>
      </Button>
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
      {#if atCommittee}<Button small kind="quiet" onclick={() => askWhy(peer)}>
          {t('peers.remove')}<span class="sr"> {peer.name}</span>
        </Button>{/if}
    {:else if peer.removed_at}
      <span class="meta">{t('peers.removed', { day: day(peer.removed_at) })}</span>
      <Button small onclick={() => ask(peer)}>{t('peers.readmit')}</Button>
    {:else}
      <span class="warn"><TriangleAlert size={18} />{t('peers.unconfirmed')}</span>
      <Button small onclick={() => ask(peer)}>{t('peers.confirm')}</Button>
      {#if atCommittee}<Button small kind="quiet" onclick={() => askWhy(peer)}>
          {t('peers.remove')}<span class="sr"> {peer.name}</span>
        </Button>{/if}
    {/if}
  </li>
{/snippet}

<Loaded of={peers}>
  {#snippet children(value)}
    <Card label={t('peers.ours')}>
      <h3>{t('peers.ours')}</h3>
      <p class="print">{value.ours}</p>
      <p class="meta">{t('peers.ours.help')}</p>
    </Card>
    <Reporting peers={value.peers} />
    {#if self.installation?.kind === 'committee' && !self.me?.has_bodies}<Unmatched />{/if}
    {#if listed.length || !below.length}<h3>{t('peers.title')}</h3>{/if}
    {#if listed.length}
      <Rows>
        {#each listed as peer (peer.id)}
          {@render row(peer)}
        {/each}
      </Rows>
    {:else if !below.length}
      <p class="second">{t('peers.none')}</p>
      <p>
        {self.installation?.kind === 'committee'
          ? first('way.committee', { address: location.origin })
          : first('way.cell')}
      </p>
    {/if}
    <ErrorText text={health.error} />
    {#if below.length}
      <PeerHealth rows={below}>
        {#snippet details(id)}
          {const peer = $derived(value.peers.find((one) => one.id === id))}
          {#if peer}<Rows>{@render row(peer)}</Rows>{/if}
        {/snippet}
      </PeerHealth>
    {/if}
  {/snippet}
</Loaded>
<div class="two">
  <Card label={t('peers.code')}>
    <h3>{t('peers.code')}</h3>
    <p class="meta">{t('peers.code.help')}</p>
    {#if atCommittee}<p class="meta">{say('direction')}</p>{/if}
    {#if bodies.length}
      <Select
        label={say('body')}
        options={[{ value: '', label: say('body.later') }, ...bodies]}
        bind:value={() => body, (chosen) => ([body, code] = [chosen, null])}
      />
    {/if}
    {#if code}
      <p class="code">{code.code}</p>
      <p class="meta">{t('peers.code.until', { time: clock(code.expires_at) })}</p>
    {/if}
    <Button small busy={action.busy} onclick={makeCode}>{t('peers.code')}</Button>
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
      <Button small type="submit" busy={action.busy}>{t('peers.enrol.send')}</Button>
    </form>
  </Card>
</div>
{#if !confirming && !judging && !moving && !naming && !removing}<ErrorText
    text={action.error}
  />{/if}
{#if confirming}
  <ConfirmPeer
    peer={confirming}
    {bodies}
    {action}
    ondone={confirmed}
    onclose={() => (confirming = null)}
  />
{/if}
{#if moving && address && !action.awaitingStepUp}
  <FormDialog
    title={t('peers.move.title', { name: moving.name })}
    act={t('peers.move.yes')}
    cancel={t('cancel')}
    {action}
    onact={move}
    onclose={() => (moving = null)}
  >
    <Field
      label={t('peers.enrol.url')}
      hint={t('peers.enrol.url.hint')}
      type="url"
      bind:value={address.form.url}
    />
    <p>{t('peers.move.help')}</p>
    <OthersChanges edit={address} />
  </FormDialog>
{/if}
{#if removing && !action.awaitingStepUp}
  <FormDialog
    title={t('peers.remove.title', { name: removing.name })}
    act={t('peers.remove')}
    cancel={t('cancel')}
    {action}
    onact={remove}
    onclose={() => (removing = null)}
  >
    <p>{t('peers.remove.help')}</p>
    <Field label={t('peers.remove.reason')} bind:value={reason} maxlength={500} />
  </FormDialog>
{/if}
{#if naming && contact}
  <FormDialog
    title={t('peers.contact.title', { name: naming.name })}
    act={t('peers.contact.yes')}
    cancel={t('cancel')}
    {action}
    onact={name}
    onclose={() => (naming = null)}
  >
    <Field label={t('peers.contact.name')} bind:value={contact.form.name} autocomplete="off" />
    <Field
      label={t('peers.contact.phone')}
      type="tel"
      bind:value={contact.form.phone}
      autocomplete="off"
    />
    <p>{t('peers.contact.help')}</p>
    <OthersChanges edit={contact} />
  </FormDialog>
{/if}
{#if judging?.proposed && !action.awaitingStepUp}
  <Dialog
    title={t('peers.new.title', { name: judging.name })}
    onclose={() => (judging = null)}
    onsubmit={() => decide(heard)}
  >
    <p class="meta">{t('peers.new.old')}</p>
    <p class="print">{judging.fingerprint}</p>
    <p class="meta">{t('peers.new.print')}</p>
    <p class="print">{judging.proposed.fingerprint}</p>
    <p>{t('peers.new.help')}</p>
    <Field label={t('peers.new.typed')} bind:value={heard} autocomplete="off" />
    <ErrorText text={action.error} />
    {#snippet foot()}
      <Button busy={action.busy} onclick={() => decide(null)}>{t('peers.new.refuse')}</Button>
      <Button kind="primary" type="submit" busy={action.busy}>{t('peers.new.accept')}</Button>
    {/snippet}
  </Dialog>
{/if}
<StepUp {action} />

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
  .moved {
    overflow-wrap: anywhere;
  }
</style>
