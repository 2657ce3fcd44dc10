<!-- Signs one version of a session's document. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { upload } from '$lib/api/files';
  import type { SessionUrl } from '$lib/api/routes';
  import type { IssuedDocuments, IssuedVersion } from '$lib/api/types';
  import Changes from './Changes.svelte';
  import SignDialog from './SignDialog.svelte';

  interface Props {
    title: string;
    version: IssuedVersion;
    /** Of this version in the API. */
    url: `${SessionUrl}/issued/${string}/${string}`;
    ways: NonNullable<IssuedDocuments['ways']>;
    onchange: (now: IssuedDocuments) => void;
    onclose: () => void;
  }
  let { title, version, url, ways, onchange, onclose }: Props = $props();
</script>

<SignDialog
  {title}
  {ways}
  pdf="{version.url}.pdf"
  onsecret={async (way, secret) =>
    onchange(await post(`${url}/signature`, { sha256: version.sha256, way, secret }))}
  onfile={async (form) => onchange(await upload(`${url}/signed`, form))}
  {onclose}
>
  <Changes {version} framed />
</SignDialog>
