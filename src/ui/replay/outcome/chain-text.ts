/** Who acted on a command's write, for the second line of its Outcome's caption. */
import { type Fact, fact } from '../../../protocol/cited-text.ts';
import { allOf, observedAll } from '../../../protocol/evidence.ts';
import { hasAllWorkers } from '../../cluster-model/nodes/workers-first.ts';
import type { Path, Stage } from './path.ts';
import { isPod, type Result } from './result.ts';

/** A caption has room for this many sentences. */
const STAGES_MAX = 4;

/** Unlike a kind, these words have a capital only on a panel. */
const inSentence = (name: string): string =>
  name.replace(/^(?:Garbage|Root|Token|Taint)\b/, (word) => word.toLowerCase());

function sentenceOf(
  { place, names, note, hops, pods = [], rules, nodes = [], isDns }: Stage,
  { cluster, t }: Result,
): string {
  const [name = '', other] = names;
  if (rules)
    return hasAllWorkers(nodes, cluster.index.list('nodes'))
      ? t(`replay.outcome.chain.${rules.isRemoved ? 'remove' : 'sync'}`)
      : '';
  if (place !== 'nodes')
    return other || isDns
      ? ''
      : t(`replay.outcome.chain.${place === 'controllers' ? 'controller' : 'program'}`, {
          name: place === 'controllers' ? inSentence(name) : name,
          note,
        });
  const writes = hops.flatMap((hop) => (hop.kind === 'local' ? hop.writes : [])).filter(isPod);
  const work = hops.find(({ kind }) => kind === 'local')?.work;
  if (hops.some(({ isSeparateStop }) => isSeparateStop)) return t('replay.outcome.chain.startStop');
  return writes.length > 0
    ? t(`replay.outcome.chain.${work ?? 'startStop'}`, { by: nodes.length, n: pods.length })
    : '';
}

/** One sentence for each component on the path. Undefined if there are too many, or one has no sentence. */
export function chainTextOf({ stages: [, ...stages] }: Path, result: Result): Fact<string> | undefined {
  const all = stages.map((stage) => sentenceOf(stage, result));
  const [first, ...rest] = stages.flatMap(
    ({ evidence, hops }) =>
      evidence ?? observedAll(hops.flatMap(({ kind, messages }) => (kind === 'local' ? messages : []))) ?? [],
  );
  if (first === undefined || all.length > STAGES_MAX || all.includes('')) return undefined;
  return fact(all.join(result.t.locale === 'en' ? ' ' : ''), allOf(first, ...rest));
}
