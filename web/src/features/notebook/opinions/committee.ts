/** A member's opinions at the upper committee, through a link or an enrolled device. */
import { errorCode, get, post } from '$lib/api/client';
import type { components } from '$lib/api/schema';
import {
  enrolledDevice,
  enrolledMembers,
  prove,
  type Device,
} from '$features/oversight/enrolment/device';

type Own = components['schemas']['CommitteeOpinions'];
/** A link's token, or a device. */
export type Caller = string | Device;

/** The challenge is fetched each time, because writing may take longer than it lasts. */
async function credentials(caller: Caller, purpose: string, signed: Record<string, string> = {}) {
  if (typeof caller === 'string') return { token: caller };
  const { challenge } = await get('/api/confirmations/challenge');
  const proof = await prove(caller, purpose, { challenge, ...signed });
  return { member_id: caller.memberId, challenge, proof };
}

async function read(caller: Caller) {
  try {
    return [
      { caller, own: await post('/api/opinions/own', await credentials(caller, 'opinions')) },
    ];
  } catch (error) {
    if (['device_unknown', 'opinion_link_unknown'].includes(errorCode(error))) return [];
    throw error;
  }
}

/** The link's member, or else each member who enrolled this browser. */
export async function writers(token: string): Promise<{ caller: Caller; own: Own }[]> {
  const linked = token ? await read(token) : [];
  if (linked.length) return linked;
  const devices = await Promise.all((await enrolledMembers()).map((id) => enrolledDevice(id)));
  return (await Promise.all(devices.map((one) => (one ? read(one) : [])))).flat();
}

export const send = async (caller: Caller, text: string): Promise<Own> =>
  post('/api/opinions', { ...(await credentials(caller, 'opinion', { text })), text });
