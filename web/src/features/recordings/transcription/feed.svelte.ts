/** The captions' WebSocket, shared by the room and the strip above its sheets. */
import { Backoff } from '$lib/api/backoff';
import { mergeCaptions } from './utterances';
import type { CaptionLine } from './types';

/** The server says something every five seconds. */
const SILENCE_MS = 15_000;
const RULED_OUT = 4409;

class Feed {
  lines = $state.raw<CaptionLine[]>([]);
  followed = $state(false);
  /** Why nothing comes: who cannot hear must not take that for silence. */
  trouble = $state<'' | 'away' | 'stopped' | 'ended'>('');

  /** Gives what ends it. */
  follow(session: string): () => void {
    const address = `${location.origin.replace('http', 'ws')}/api/sessions/${session}/captions`;
    const backoff = new Backoff();
    let socket: WebSocket;
    let timer = 0;
    const later = (act: () => void, ms: number) => {
      clearTimeout(timer);
      timer = window.setTimeout(act, ms);
    };
    const end = () => {
      clearTimeout(timer);
      socket.onclose = socket.onmessage = null;
      socket.close();
    };
    const lost = (closed?: CloseEvent) => {
      end();
      // Words may be missing here; if none are, the server sends that line again.
      const last = this.lines.at(-1);
      if (last && !last.text.endsWith('…'))
        this.lines = mergeCaptions(this.lines, [{ ...last, text: `${last.text} …` }]);
      this.trouble = closed?.code === RULED_OUT ? 'ended' : 'away';
      if (this.trouble === 'away') later(open, backoff.nextWait());
    };
    const open = () => {
      socket = new WebSocket(address);
      socket.onclose = lost;
      socket.onmessage = ({ data }) => {
        backoff.connected();
        const received = JSON.parse(data) as { lines: CaptionLine[]; stopped?: boolean };
        this.trouble = received.stopped ? 'stopped' : '';
        this.lines = mergeCaptions(this.lines, received.lines);
        later(lost, SILENCE_MS);
      };
      later(lost, SILENCE_MS);
    };
    open();
    this.followed = true;
    return () => {
      end();
      [this.lines, this.followed, this.trouble] = [[], false, ''];
    };
  }
}

export const feed = new Feed();
