export const t = {
  kind: 'Kind of session',
  monthly: 'Regular cell session',
  thematic: 'Thematic session',
  monthly_thematic: 'Regular and thematic session',
  extraordinary: 'Extraordinary session',
  congress: 'Members’ congress',
  committee: 'Cell committee session',
  group: 'Party group session',
  review: 'Yearly review',
  'review.help':
    'A review, then a secret ballot on classification; does not replace the regular session.',
  'thematic.help': 'Does not replace the regular session.',
  'monthly_thematic.help': 'Finish one part before starting the other.',
  'extraordinary.help': 'Does not replace the regular session.',
  'congress.help': 'Has its own quorum; fully online only if the upper committee permits.',
  'committee.help':
    'Only the cell’s committee is summoned; it does not decide in the cell’s place.',
  'group.help': 'One group’s own session does not replace the regular session.',
  'round.help':
    'Convene once for all groups. Group leaders chair, and choose another time if needed.',
  'group.all': 'All groups',
  'committee.who': 'Committee members, besides the secretary and deputy',
  'group.chair': 'Group leader who chairs',
  'group.who': 'The group’s other members',
  choose: 'Not chosen',
  'declare.item': 'Nature of the item',
  'declare.paper': 'Nature of the document',
  'content.none': 'Ordinary, not secret',
  'content.state_secret': 'State secret',
  'content.discipline': 'Discipline',
  'content.personnel': 'Personnel',
  'content.election': 'Election',
  'secret.item':
    'Do not type its title or content on a device. Discuss it only when meeting in one room, on paper.',
  'secret.paper':
    'Do not upload secret documents. Please use paper copies when meeting in one room.',
  'apart.act': 'Move item {number} to a session in one room',
  'apart.done':
    'This item was moved to the draft “Họp tập trung” (in one room), provisionally set for the next day. Please save this draft, then open that one from the cell’s page.',
};
