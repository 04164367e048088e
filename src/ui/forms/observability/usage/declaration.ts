import { declareForm } from '../../declare.ts';

export const declaration = declareForm({
  name: 'usage',
  place: 'metrics-server',
  summary: 'What metrics-server has collected',
  appliesTo: ['nodes'],
  options: [],
  keyFor: ({ addOn }) => addOn === 'metrics-server' && 'nodes',
});
