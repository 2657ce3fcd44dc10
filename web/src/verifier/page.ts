/** The page that verifies a dossier: one file, which asks no server for anything. */
import { verifier as en } from '../texts/en/verifier';
import { verifier as vi } from '../texts/vi/verifier';
import type { Question } from './worker';

interface Answer {
  question: string;
  tone: string;
  headline: string;
  sentence: string;
  grounds: string[];
}

interface Verdict {
  answers: Answer[];
  word: string;
  about: string;
  headline: string;
  reasons: string[];
  skipped: string[];
  caveats: string[];
  checks: string[];
}

/** A saved copy of the page has no cookie, only its button. */
let language: Question['language'] = /(^| )chibo_language=en(;|$)/.test(document.cookie)
  ? 'en'
  : 'vi';
let words: Record<keyof typeof vi, string> = vi;

const find = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;

function make(tag: string, ...children: (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

const list = (lines: string[]) => make('ul', ...lines.map((line) => make('li', line)));

function carried(id: string): Blob {
  const text = atob(find(id).textContent ?? '');
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return new Blob([bytes]);
}

const unpacked = (id: string) =>
  new Response(carried(id).stream().pipeThrough(new DecompressionStream('gzip'))).blob();

async function start() {
  const script = new Blob([await unpacked('worker')], { type: 'text/javascript' });
  const parts: Question['parts'] = {
    wasm: await unpacked('wasm'),
    stdlib: carried('stdlib'),
    lock: carried('lock'),
    program: [...document.querySelectorAll('[id^=program]')].map(({ id }) => carried(id)),
  };
  return { worker: new Worker(URL.createObjectURL(script)), parts };
}

let started: ReturnType<typeof start> | undefined;
let trust: Question['trust'] = { edition: 0, files: new Map() };

async function verdictOf(file: File): Promise<Verdict> {
  const { worker, parts } = await (started ??= start());
  return new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) =>
      data.result ? resolve(JSON.parse(data.result)) : reject(data.error);
    worker.onerror = (event) => reject(event.message);
    const known = find<HTMLTextAreaElement>('known').value;
    worker.postMessage({ parts, file, trust, known, language });
  });
}

function failed(error: unknown): Verdict {
  void started?.then(
    ({ worker }) => worker.terminate(),
    () => {},
  );
  started = undefined;
  const result = { headline: words.unknown, reasons: [words.failed], checks: [String(error)] };
  return { word: 'unknown', about: '', answers: [], skipped: [], caveats: [], ...result };
}

function answered({ question, tone, headline, sentence, grounds }: Answer): HTMLElement {
  const title = make('h2', make('small', question), ' ', headline);
  const section = make('section', title, make('p', sentence));
  if (grounds.length)
    section.append(make('details', make('summary', words.grounds), list(grounds)));
  section.dataset.tone = tone;
  return section;
}

function show(verdict: Verdict, card: HTMLElement) {
  const answers = verdict.answers.map(answered);
  card.lastChild?.replaceWith(...answers, make('h2', verdict.headline), list(verdict.reasons));
  if (verdict.about) card.firstChild?.after(make('p', verdict.about));
  if (verdict.skipped.length) card.append(make('h3', words.skipped), list(verdict.skipped));
  if (verdict.caveats.length) card.append(make('h3', words.caveats), list(verdict.caveats));
  card.append(make('details', make('summary', words.checks), list(verdict.checks)));
  card.dataset.word = verdict.word;
}

/** One after the other, and only once all that the page carries has come. */
let turn = new Promise<unknown>((go) => addEventListener('DOMContentLoaded', go));
let chosen: File[] = [];

function check(files: File[]) {
  chosen = files;
  find('verdicts').replaceChildren();
  for (const file of files) {
    const card = make('article', make('p', file.name), make('p', words.checking));
    find('verdicts').append(card);
    turn = turn.then(
      async () => card.isConnected && show(await verdictOf(file).catch(failed), card),
    );
  }
}

/** Only by its own button: a root that is dropped along with a dossier may be the forger's. */
async function rely(files: File[], kept: Map<string, ArrayBuffer>) {
  const endings = find<HTMLInputElement>('roots').accept.split(',');
  const unfit: string[] = [];
  for (const file of files) {
    const fits = endings.some((one) => file.name.toLowerCase().endsWith(one));
    // Read now: the stick that it lies on may make way for the dossier's.
    const bytes = fits && (await file.arrayBuffer().catch(() => false as const));
    if (bytes) kept.set(file.name, bytes);
    else unfit.push(`${file.name}: ${words['trust.unfit']}`);
  }
  trust = { edition: trust.edition + 1, files: kept };
  find('trusted').replaceChildren(list([...kept.keys(), ...unfit]));
  find('distrust').hidden = !kept.size;
  check(chosen);
}

function offer(button: string, input: HTMLInputElement, take: (files: File[]) => void) {
  find(button).onclick = () => input.click();
  input.onchange = () => {
    take([...(input.files ?? [])]);
    input.value = '';
  };
}

function showLabels() {
  words = { vi, en }[language];
  document.documentElement.lang = language;
  find('language').lang = language === 'en' ? 'vi' : 'en';
  for (const element of document.querySelectorAll<HTMLElement>('[data-text]'))
    element.textContent = words[element.dataset.text as keyof typeof words];
}

showLabels();
find('language').onclick = () => {
  language = language === 'en' ? 'vi' : 'en';
  showLabels();
  check(chosen);
};
find('save').hidden = location.protocol === 'file:';
find('again').onclick = () => check(chosen);
offer('choose', find('files'), check);
offer('trust', find('roots'), (files) => rely(files, new Map(trust.files)));
find('distrust').onclick = () => rely([], new Map());
addEventListener('dragover', (event) => event.preventDefault());
addEventListener('drop', (event) => {
  event.preventDefault();
  check([...(event.dataTransfer?.files ?? [])]);
});
