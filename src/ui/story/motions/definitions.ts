/** kube-apiserver itself finishes the deletion of a CustomResourceDefinition. Stories hide its other requests to itself. */
import { type Write, writesTo } from '../../cluster-model/objects/writes.ts';
import type { Episode } from '../episode.ts';
import type { Motion } from '../poses/motion.ts';
import { caption } from '../texts.ts';
import type { Writes } from '../writes/causal-groups.ts';
import { keysOf, writeTrail } from './sender.ts';
import { objectParams, stampedFields } from './write.ts';

/** More are drawn as a pile. */
const CARDS_MAX = 3;

const cleanup = (
  writes: Writes,
  name: 'definition.objects' | 'definition',
  sources: readonly string[],
): Motion => ({
  atUs: Math.max(...writes.map(({ event }) => event.atUs)),
  writes,
  isFinal: true,
  show: (cluster, t) => ({
    chapter: 'delete',
    ...caption(name, name, objectParams(writes, t)),
    subjects: keysOf(writes),
    sources,
    fields: new Map(
      writes.map((write) => [
        write.key,
        name === 'definition' && writes.length > CARDS_MAX
          ? [{ name: '', was: 'finalizer', value: t('stage.gone'), look: 'stamp' }]
          : stampedFields(write, cluster, t),
      ]),
    ),
    aspect: writes.length > CARDS_MAX ? 'kinds' : undefined,
    trails: [{ ...writeTrail(writes, cluster), place: 'apiserver' }],
  }),
});

/** First the objects of the deleted kinds, and then the finalizers of their definitions. */
function definitionMotions({ trace, action, writes, untilUs }: Episode): readonly Motion[] {
  const marked = writes.filter(
    ({ effect, object }) => effect === 'mark' && object.kind === 'CustomResourceDefinition',
  );
  if (marked.length === 0) return [];
  const removalsOf = (test: (key: string) => boolean): readonly Write[] =>
    trace
      .eventsBetween(action.atUs, untilUs)
      .flatMap((event) =>
        event.kind === 'object' && event.verb === 'DELETED' && test(event.key)
          ? writesTo(trace, event.key).filter((write) => write.event === event)
          : [],
      )
      .filter(({ request }) => request.from === request.to);
  const [object, ...objects] = removalsOf((key) =>
    marked.some((one) => key.startsWith(`${one.object.metadata.name}/`)),
  );
  const [definition, ...definitions] = removalsOf((key) => keysOf(marked).includes(key));
  return [
    ...(object ? [cleanup([object, ...objects], 'definition.objects', keysOf(marked).slice(0, 1))] : []),
    ...(definition ? [cleanup([definition, ...definitions], 'definition', [])] : []),
  ];
}

/** The line's next command waits for the deletion, so its steps come after these. */
export function withDefinitionMotions(episode: Episode, motions: readonly Motion[]): readonly Motion[] {
  const own = definitionMotions(episode);
  const doneUs = own.at(-1)?.atUs ?? Infinity;
  const next = motions.findIndex(({ writes: [write] }) => write?.isOwn && write.request.atUs > doneUs);
  return motions.toSpliced(next < 0 ? motions.length : next, 0, ...own);
}
