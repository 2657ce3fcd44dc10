/** Lets a page without a sign-in say where the stage gets the shown paper from. */
import { getContext, setContext } from 'svelte';
import type { Document } from '$lib/api/types';
import { paperUrl, sessionPaper, type Paper } from './paper';

type PaperSource = (session: string, document: Document) => Paper;
const KEY = Symbol();
const ofSession: PaperSource = (session, document) =>
  sessionPaper(paperUrl(session, document.id), document);

export const providePapers = (source: PaperSource) => setContext(KEY, source);
export const paperSource = () => getContext<PaperSource | undefined>(KEY) ?? ofSession;
