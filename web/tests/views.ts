/** The scenes that several tests use. `tests/scenes/moments.py` says what happens in each. */
import { viewOf } from '../mock/scenes';
import type { Act } from '../src/lib/api/types';

export const baseView = () => viewOf('thao-luan');
export const rollCallView = () => viewOf('diem-danh');
export const discussionView = () => viewOf('phat-bieu');
export const oneRoomView = () => viewOf('mot-phong');
export const telephoneView = () => viewOf('goi-dien');
export const votingView = () => viewOf('dang-bieu-quyet');
export const resultView = () => viewOf('dang-vien-sau-ket-qua');
export const crowdedView = () => viewOf('dang-vien-thao-luan-tiep');
export const amendingView = () => viewOf('sua-du-thao');
export const draftVoteView = () => viewOf('dang-vien-phieu-du-thao');
export const closedView = () => viewOf('da-be-mac');

export function act(code: string, body: Act['body'] = {}, params: Act['params'] = {}): Act {
  return { code, command: code.replaceAll('_', '-'), body, params };
}
