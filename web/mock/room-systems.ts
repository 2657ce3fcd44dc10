/** A registered room system, as the chair sees it. */

const hall = { id: 'hoi-truong', name: 'Hội trường xã' };

export const callableSystems = () => ({
  systems: [{ ...hall, has_address: true, status: 'idle', device: null, muted: false }],
});
