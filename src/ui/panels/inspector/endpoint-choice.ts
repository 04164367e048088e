/** Explains why a request was routed to one Pod rather than another. */
import type { RuleTraversal } from '../../../protocol/view-state.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import { chainPurposeOf, describeRule } from '../../inside/node-kernel/describe-rule.ts';
import './texts.ts';

const say = (code: string, params: TranslatableText['params']): TranslatableText => ({
  code: `inspector.road.why.${code}`,
  params,
});

/** Why this Pod and no other, in a sentence with the number that was drawn. */
export function explainEndpointChoice(
  passage: RuleTraversal,
  nameOf: (endpoint: string) => string,
): TranslatableText {
  const node = passage.kernel.slice(passage.kernel.indexOf('/') + 1);
  const name = nameOf(passage.newTo);
  const choice = passage.chains.findLast((chain) => chainPurposeOf(chain.name) === 'pod');
  const hit = choice?.rules.findLast(({ outcome }) => outcome === 'matched');
  if (choice === undefined || hit === undefined) return say('rule', { node, name });
  if (choice.table === 'ipvs') return say(hit.text.includes(' rr -> ') ? 'turn' : 'server', { node, name });
  if (hit.text.includes('-m recent')) return say('seen', { node, name });
  const draws = choice.rules.flatMap(({ drawn }) => (drawn === undefined ? [] : [drawn.toFixed(3)]));
  if (draws.length === 0) return say('only', { node, name });
  const params = { node, name, drawn: draws.at(-1) ?? '', draws: draws.join(', '), n: draws.length };
  const { drawn } = hit;
  if (drawn === undefined) return say('rest', params);
  const { slices } = describeRule(hit.text);
  const at = slices.findIndex(({ to }) => drawn < to);
  const below = (slices[at]?.to ?? 1).toFixed(3);
  if (at > 0) return say('between', { ...params, from: (slices[at - 1]?.to ?? 0).toFixed(3), below });
  return say(draws.length === 1 ? 'drawn' : 'drawnAgain', { ...params, below });
}
