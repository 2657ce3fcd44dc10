// @vitest-environment happy-dom
/** Every state of the sign-in page, with every set of factors, has a next step that works. */
import { mount, unmount } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { rememberSignedIn } from '../src/features/accounts/identity/device-memory';
import { finishSignIn } from '../src/features/accounts/identity/finish';
import { keepStep } from '../src/features/accounts/identity/kept-step';
import { remember } from '../src/features/accounts/identity/remembered';
import SignIn from '../src/features/accounts/identity/SignIn.svelte';
import type { FactorKind, FactorStep, Me } from '../src/lib/api/types';
import { router } from '../src/lib/browser/router.svelte';

vi.mock('../src/features/accounts/identity/finish', () => ({ finishSignIn: vi.fn() }));

/** `registered` holds the account's passkey, `new` has only a screen lock, `plain` has neither. */
type Device = 'registered' | 'new' | 'plain';
type Role = 'member' | 'officer' | 'administrator';
const DEVICES: Device[] = ['registered', 'new', 'plain'];
const ROLES: Role[] = ['member', 'officer', 'administrator'];
const KINDS: FactorKind[] = ['passkey', 'card', 'totp', 'recovery'];
const SETS = KINDS.reduce<FactorKind[][]>(
  (sets, kind) => sets.flatMap((set) => [set, [...set, kind]]),
  [[]],
);
const SWITCH_TO = {
  card: 'Dùng thẻ mã',
  totp: 'Dùng ứng dụng tạo mã',
  recovery: 'Dùng mã dự phòng',
};
const HEADING = { card: 'trên thẻ', totp: 'Nhập mã đăng nhập', recovery: 'Nhập mã dự phòng' };
const WAY_BACK = {
  member: 'Tôi không vào được',
  officer: 'nhờ người quản trị',
  administrator: 'chibo reset-administrator',
};
const ME = { account_id: 'sen', factors: [] };
const MEMBER = {
  accountId: 'sen',
  name: 'Sen',
  phone: '0900000104',
  secretaryPhone: null,
  unlockAlone: true,
};
let page: object;

const soon = <T>(check: () => T) => vi.waitFor(check, { interval: 1, timeout: 20_000 });
const sees = (text: string) => soon(() => expect(document.body.textContent).toContain(text));
const entered = () => soon(() => expect(finishSignIn).toHaveBeenCalled());

async function press(label: string) {
  const button = await soon(() => {
    const found = [...document.querySelectorAll('button')].find((one) =>
      one.textContent.includes(label),
    );
    if (!found) throw new Error(`no button “${label}” in: ${document.body.textContent}`);
    return found;
  });
  button.click();
}

function type(selector: string, text: string) {
  const input = document.querySelector<HTMLInputElement>(selector)!;
  input.value = text;
  input.dispatchEvent(new Event('input', { bubbles: true }));
}

function stepOf(kinds: FactorKind[], role: Role, enrol = false): FactorStep {
  return {
    name: 'Sen',
    factors: kinds.map((kind) => ({ kind, label: '', next_number: 1 })),
    enrol,
    member: role === 'member',
    officer: role === 'officer',
    administrator: role === 'administrator',
  };
}

/** Opens the page on a device. The server accepts the factors of `step`; `refusals` go first. */
function open(device: Device, step: FactorStep, refusals: Record<string, string> = {}) {
  const credential = () => Promise.resolve({ id: 'key', type: 'public-key', response: {} });
  const refuse = () => Promise.reject(new DOMException('', 'NotAllowedError'));
  const credentials = { get: device === 'registered' ? credential : refuse, create: credential };
  vi.stubGlobal('navigator', { userAgent: 'Chrome', credentials });
  if (device !== 'plain') {
    const available = () => Promise.resolve(true);
    vi.stubGlobal('PublicKeyCredential', {
      isUserVerifyingPlatformAuthenticatorAvailable: available,
    });
  }
  vi.stubGlobal('fetch', async (url: string, request: RequestInit) => {
    const body = JSON.parse((request.body as string | undefined) ?? '{}') as Record<string, string>;
    const lacking =
      body.kind && !step.enrol && !step.factors.some(({ kind }) => kind === body.kind);
    const code = lacking ? 'wrong_code' : !body.new_password && refusals[url];
    if (code) return Response.json({ code, message: code, params: {} }, { status: 403 });
    if (url.endsWith('/question')) {
      return Response.json({ options: { challenge: 'AA', user: { id: 'AA' } }, challenge: 'AA' });
    }
    if (url.endsWith('/totp')) return Response.json({ secret: 'A', uri: '', qr_svg: '' });
    if (url.endsWith('/confirm')) return Response.json({ codes: ['code'] });
    return Response.json(/(step|password)$/.test(url) ? step : ME);
  });
  page = mount(SignIn, { target: document.body });
}

beforeEach(() => {
  router.go('/dang-nhap?ve=/phien/a');
  localStorage.setItem('lock-offered', '1');
});

afterEach(async () => {
  await unmount(page);
  rememberSignedIn({ account_id: 'staff', member_id: null } as Me); // forgets member and passkey
  keepStep(null);
  localStorage.clear();
  vi.unstubAllGlobals();
  vi.clearAllMocks();
});

describe.each(DEVICES)('on a %s device', (device) => {
  const pairs = SETS.flatMap((kinds) => kinds.map((kind) => ({ kinds, kind })));
  const usable = pairs.filter(({ kind }) => kind !== 'passkey' || device === 'registered');

  test.each(usable)('$kind of $kinds signs in', async ({ kinds, kind }) => {
    const step = stepOf(kinds, 'member');
    keepStep(step);
    open(device, step);
    if (kind === 'passkey') {
      await press('Mở khóa bằng');
    } else {
      const first = kinds.find((one) => one !== 'passkey' || device !== 'plain');
      if (kind !== first) await press(SWITCH_TO[kind]);
      await sees(HEADING[kind]);
      type('form input', '123456');
      await press('Đăng nhập');
    }
    if (kind === 'recovery' && device !== 'plain') await press('Để sau');
    await entered();
  });

  const holders = ROLES.flatMap((role) => SETS.map((kinds) => ({ role, kinds })));

  test.each(holders)('a $role who has lost $kinds is shown the way back', async (holder) => {
    const step = stepOf(holder.kinds, holder.role);
    keepStep(step);
    open(device, step);
    await sees(WAY_BACK[holder.role]);
    const link = document.querySelector('a[href="/khong-vao-duoc?ve=%2Fphien%2Fa"]');
    expect(link !== null).toBe(holder.role === 'member');
    expect(document.querySelectorAll('.primary').length).toBeLessThanOrEqual(1);
  });

  test.each(ROLES)('a %s without any factor gets one', async (role) => {
    const step = stepOf([], role, true);
    keepStep(step);
    open(device, step);
    await sees('ứng dụng tạo mã');
    expect(document.body.textContent.includes('bí thư')).toBe(role === 'member');
    if (device === 'plain') {
      await press('Tôi muốn dùng ứng dụng');
      await sees('Cài ứng dụng');
      type('form input', '123456');
      await press('Xong, đăng nhập');
      await press('Tôi đã chép xong');
    } else {
      await press('Mở khóa bằng');
    }
    await entered();
  });
});

describe('a remembered member', () => {
  const ALONE = '/api/sign-in/passkey-alone';
  const step = stepOf(['passkey'], 'member');

  async function givePassword() {
    await sees('số đuôi 104');
    type('input[type=password]', 'hoa ban trắng');
    await press('Tôi là Sen');
    await sees('Mở khóa để đăng nhập');
  }

  beforeEach(() => remember(MEMBER));

  test('enters with one press', async () => {
    open('registered', step);
    await press('Tôi là Sen');
    await entered();
  });

  test('whose passkey is gone is led to the way back, or to the password', async () => {
    open('new', step);
    await press('Tôi là Sen');
    await sees('Máy này chưa vào được');
    expect(document.querySelector('.primary')?.textContent).toContain(WAY_BACK.member);
    await press('Dùng mật khẩu');
    await givePassword();
  });

  test('is asked for the password once the rule requires it', async () => {
    open('registered', step, { [ALONE]: 'passkey_needs_password' });
    await press('Tôi là Sen');
    await givePassword();
  });

  test('chooses a password once the rule requires it', async () => {
    open('registered', step, { [ALONE]: 'password_to_choose' });
    await press('Tôi là Sen');
    await sees('Cần thêm mật khẩu');
    type('input[type=password]', 'hoa ban trắng');
    await press('Lưu và đăng nhập');
    await entered();
  });

  test('makes room for somebody else', async () => {
    open('registered', step);
    await press('Người khác đăng nhập');
    await sees('Số điện thoại');
    await sees(WAY_BACK.member);
    expect(localStorage.getItem('member')).toBeNull();
  });
});
