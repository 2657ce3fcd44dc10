<!-- The dialog in which a member writes or changes her comment on one place of a draft. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { put } from '$lib/api/client';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t } from '$texts/vi/draft-before';
  import { edited, places, WHOLE, type PreparedDraft, type PreparedDrafts } from './drafts';

  interface Props {
    session: string;
    draft: PreparedDraft;
    /** Without it she chooses the place. */
    part?: string;
    onsent: (answer: PreparedDrafts) => void;
    onclose: () => void;
  }
  let { session, draft, part, onsent, onclose }: Props = $props();
  const all = $derived(places(edited(draft.text)));
  const earlier = (id: string) =>
    draft.comments.find((one) => one.mine && one.part_id === id)?.text ?? '';
  let chosen = $state(untrack(() => part ?? WHOLE));
  let text = $state(untrack(() => earlier(chosen)));
  const unsaved = $derived(text.trim() !== earlier(chosen));
  const place = $derived(all.find((one) => one.id === chosen));
  const options = $derived(
    all.map(({ id, name, text }) => ({
      value: id,
      label: text ? `${name}: ${text.split(/\s+/, 6).join(' ')}…` : name,
    })),
  );

  /** She has one comment on a place, so new words go below the earlier ones. */
  function choose(id: string) {
    const typed = text.replace(earlier(chosen), '').trim();
    text = [earlier(id), typed].filter(Boolean).join('\n');
    chosen = id;
  }

  async function send() {
    const url = `/api/sessions/${session}/drafts/${draft.item_id}/comments/${chosen}` as const;
    onsent(await put(url, { text, version: draft.version }));
  }

  keepUnsent(
    () => `comment/${draft.item_id}/${part}`,
    () => ({ chosen, text }),
    (kept) => ({ chosen, text } = kept),
  );
</script>

<Unsaved when={() => unsaved} />
<FormDialog
  title={part && place ? t('comment.at', { place: place.name }) : t('comment')}
  act={t('comment.send')}
  cancel={t('cancel')}
  pinned
  onact={send}
  {unsaved}
  {onclose}
>
  {#if !part}<Select label={t('comment.on')} {options} bind:value={() => chosen, choose} />{/if}
  <Field
    label={t('comment.text')}
    hint={t('comment.seenBy')}
    rows={4}
    maxlength={2000}
    bind:value={text}
  />
  {#if place?.text}<p class="second">“{place.text}”</p>{/if}
</FormDialog>
