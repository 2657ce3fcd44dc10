// @vitest-environment happy-dom
/** A count is shown as checked only while the server is heard. */
import { flushSync, mount, unmount } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { shortfall } from '$features/meeting/console/quorum';
import RoomHead from '$features/meeting/room/RoomHead.svelte';
import { ConsoleController } from '$features/session/console/controller.svelte';
import { LiveSession } from '$features/session/protocol/live.svelte';
import { baseView } from './views';

test('room and console state no quorum from a missed heartbeat until the next one', async () => {
  const sockets: QuietSocket[] = [];
  class QuietSocket {
    onmessage?: (event: { data: string }) => void;
    constructor() {
      sockets.push(this);
    }
    close() {}
    send() {}
  }
  vi.stubGlobal('WebSocket', QuietSocket);
  const live = new LiveSession('s1', 'a1');
  await live.start();
  const view = (live.view = baseView());
  const props = {
    view,
    lost: false,
    get stale() {
      return live.stale;
    },
  };
  const head = mount(RoomHead, { target: document.body, props });
  vi.useFakeTimers();
  onTestFinished(async () => {
    live.stop();
    vi.useRealTimers();
    vi.unstubAllGlobals();
    await unmount(head);
  });

  const beat = () => sockets[0]!.onmessage!({ data: '{"kind":"beat"}' });
  function statedAfter(seconds: number) {
    vi.advanceTimersByTime(seconds * 1000);
    flushSync();
    return {
      room: document.body.textContent.includes(`${view.quorum.present}/${view.quorum.base}`),
      console: shortfall(new ConsoleController(live)) !== null,
    };
  }
  beat();
  expect(statedAfter(6)).toEqual({ room: true, console: true });
  expect(statedAfter(4)).toEqual({ room: false, console: false });
  beat();
  expect(statedAfter(0)).toEqual({ room: true, console: true });
});
