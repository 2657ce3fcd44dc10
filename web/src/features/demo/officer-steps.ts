/** The steps of the officer's tour: watching the sample, auditing a dossier, altering a copy. */
import type { DemoLine } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { guestPage } from '$texts/vi/guest-page';
import { playbackPart } from './playback';
import { shows } from './screen.svelte';
import { BAR_BUTTON, DIALOG, routineStep, spokenStep, step, STRIP_LINK, type Step } from './steps';

const RECORDING_TAB = '#dossier-tab-ban-ghi';
const DOCUMENTS_TAB = '#dossier-tab-van-ban';
const READ_MINUTES = '#dossier-van-ban .documents li:first-child .head button';

export interface Audit {
  /** The visitor has held the session. */
  isOwn: boolean;
  lines: DemoLine[];
  hasOpenedMinutes: boolean;
}

export function watchStep(): Step {
  const enterUnseen = 'main .entry .button:last-of-type';
  const guestText = texts(guestPage);
  const pageText = document.querySelector('main')?.textContent ?? '';
  const endings = [guestText('stage.ended'), guestText('closed.over')];
  if (endings.some((ending) => pageText.includes(ending))) {
    return routineStep(0, 'watched', STRIP_LINK);
  }
  if (shows(enterUnseen)) return step(0, 'invited', enterUnseen);
  return shows('main.room') ? spokenStep(0, 'watching') : step(0, 'loading');
}

export function auditStep({ isOwn, lines, hasOpenedMinutes }: Audit): Step {
  const purpose = `${DIALOG} .purpose`;
  if (shows(purpose)) return step(2, 'purpose', purpose);
  if (shows(`${DIALOG} .paper[aria-busy="true"]`)) return step(4, 'loading');
  if (shows(`${DIALOG} .paper`)) return step(4, 'paper', `${DIALOG} .foot button`);
  if (shows(DIALOG)) return step(0, 'dialog');
  if (shows('.answers .answer')) return step(1, isOwn ? 'ownVerdict' : 'verdict', STRIP_LINK);
  if (shows('#dossier-van-ban')) {
    return hasOpenedMinutes ? step(4, 'checked', STRIP_LINK) : step(4, 'documents', READ_MINUTES);
  }
  if (shows('#dossier-tong-quan') || !shows(RECORDING_TAB)) return step(0, 'loading');
  if (!shows('#dossier-ban-ghi')) return step(0, 'otherTab', RECORDING_TAB);
  if (!shows('.viewer.open')) return step(2, 'recording', '.player .closed .button');
  const part = playbackPart(lines);
  if (part === 'debate') return spokenStep(2, 'playingDebate');
  if (part === 'vote') return spokenStep(3, 'playingVote');
  return step(3, 'played', DOCUMENTS_TAB);
}

export function alterStep(): Step {
  if (!shows('.alter .copy') || shows('.copy.checking')) return step(5, 'loading');
  const speech = '.alter [data-kind="speech"]';
  if (shows(`${speech}.untried`)) return step(5, 'alter', speech);
  const isCutFound = shows(`${speech}[aria-pressed="true"]`) && shows('.copy.bad');
  return step(5, isCutFound ? 'found' : 'audited', BAR_BUTTON);
}
