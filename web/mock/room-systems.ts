/** A registered room system, as the administrator and the chair see it. */

const hall = { id: 'hoi-truong', name: 'Hội trường xã' };

export const registeredSystems = () => ({
  systems: [
    {
      ...hall,
      body_name: 'Đảng ủy xã',
      address: 'sip:hall.example',
      user: 'phong7k2m9x4a',
      fingerprint: '',
      has_sip_registration: true,
    },
  ],
  dial_in_address: 'sip:hop@chibo.example',
  refused_days: 7,
  refused: [{ cause: 'certificate', count: 3, last_at: '2026-12-03T12:10:00Z' }],
});

export const callableSystems = () => ({
  systems: [{ ...hall, has_address: true, status: 'idle', device: null, muted: false }],
});
