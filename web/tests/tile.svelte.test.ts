// @vitest-environment happy-dom
import { flushSync, mount, unmount } from 'svelte';
import { expect, test, vi } from 'vitest';
import Tile from '../src/lib/ui/Tile.svelte';

test('a tile detaches its picture although the data that named it is gone', async () => {
  const track = { attach: vi.fn(), detach: vi.fn() };
  let share = $state.raw<{ track: typeof track } | null>({ track });
  const props = {
    name: 'Lò Văn Chung',
    plate: '',
    get picture() {
      return share!.track;
    },
  };
  const tile = mount(Tile, { target: document.body, props });
  flushSync();
  share = null;
  await unmount(tile);
  expect(track.detach.mock.calls).toEqual(track.attach.mock.calls);
  expect(track.detach).toHaveBeenCalledOnce();
});
