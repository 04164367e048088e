/** Writes that would only repeat a neighbouring step. They are reached with it, and Expand still shows them. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { succeededHooksOf } from './hooks.ts';

const isDeletion = ({ effect }: Write): boolean => effect === 'mark' || effect === 'remove';

/** While objects are being deleted, a controller may briefly replace one whose owner is about to go too. */
export function stopgapsOf(writes: readonly Write[]): readonly Write[] {
  const own = writes.filter(({ isOwn }) => isOwn);
  if (own.length === 0 || !own.every(isDeletion)) return [];
  return [...groupBy(writes, ({ object }) => object.metadata.uid).values()]
    .filter((life) => !life[0]?.before && !life.at(-1)?.after && life.every(({ isOwn }) => !isOwn))
    .flat();
}

/** A hook that succeeds has two steps: Helm creates it, and its Pod ends. `others` are the release's own writes. */
function hookHostOf(write: Write, hooks: readonly Write[], others: readonly Write[]): Write | undefined {
  const ends = hooks.filter(({ effect }) => effect === 'finish');
  const previous = ends.findLast(({ event }) => event.id < write.event.id);
  if (isDeletion(write)) return previous && others.find(({ event }) => event.id > previous.event.id);
  if (write.isOwn || ends.includes(write)) return undefined;
  return write.object.kind === 'Pod' ? ends.find(({ key }) => key === write.key) : previous;
}

/** Each such write, with the write whose step includes it. */
export function passingWritesOf(writes: readonly Write[]): ReadonlyMap<Write, Write> {
  const own = writes.filter(({ isOwn }) => isOwn);
  const objects = own.filter(({ key }) => !isReleaseSecretKey(key));
  const [hooks, stopgaps] = [succeededHooksOf(writes), stopgapsOf(writes)];
  const markedPods = writes
    .filter(({ effect, object }) => effect === 'mark' && object.kind === 'Pod')
    .filter((one) => !stopgaps.includes(one));
  const laterOf = (write: Write) =>
    writes.slice(writes.indexOf(write) + 1).filter(({ key }) => key === write.key);
  const hostOf = (write: Write): Write | undefined => {
    const { key, effect, after } = write;
    if (hooks.includes(write))
      return hookHostOf(
        write,
        hooks,
        objects.filter((one) => !hooks.includes(one)),
      );
    if (stopgaps.includes(write))
      return writes.findLast((one) => one.key === key && !stopgaps.includes(one)) ?? objects[0];
    // Helm marks a revision as pending before it touches any object.
    if (isReleaseSecretKey(key) && /^(?:pending|uninstall)/.test(after?.metadata.labels?.['status'] ?? ''))
      return laterOf(write).length > 0 ? (objects[0] ?? laterOf(write).at(-1)) : undefined;
    // Endpoints do not matter to a Service that is about to go.
    return effect === 'endpoints' && laterOf(write).some((one) => !one.after) ? markedPods[0] : undefined;
  };
  return new Map(
    writes.flatMap((write) => {
      const host = hostOf(write);
      return host ? [[write, host] as const] : [];
    }),
  );
}
