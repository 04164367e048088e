/** Writes that would only repeat a neighbouring step. They are reached with it, and Expand still shows them. */
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';

const isCollected = ({ user }: Write): boolean => user.endsWith(':generic-garbage-collector');

/** Each such write, with the write whose step includes it. */
export function passingWritesOf(writes: readonly Write[]): ReadonlyMap<Write, Write> {
  const own = writes.filter(({ isOwn }) => isOwn);
  const objects = own.filter(({ key }) => !isReleaseSecretKey(key));
  const markedPods = writes.filter(({ effect, object }) => effect === 'mark' && object.kind === 'Pod');
  const laterOf = (write: Write) =>
    writes.slice(writes.indexOf(write) + 1).filter(({ key }) => key === write.key);
  const hostOf = (write: Write): Write | undefined => {
    const { key, effect, after, request } = write;
    // Helm marks a revision as pending before it touches any object.
    if (isReleaseSecretKey(key) && /^(?:pending|uninstall)/.test(after?.metadata.labels?.['status'] ?? ''))
      return laterOf(write).length > 0 ? (objects[0] ?? laterOf(write).at(-1)) : undefined;
    // Endpoints do not matter to a Service that is about to go.
    if (effect === 'endpoints') return laterOf(write).some((one) => !one.after) ? markedPods[0] : undefined;
    // After a list of deleted objects, a list of their dependents shows nothing new.
    const isDependent = isCollected(write) && effect === 'remove' && request.verb === 'DELETE';
    return isDependent && objects.length > 1 ? markedPods.find(isCollected) : undefined;
  };
  return new Map(
    writes.flatMap((write) => {
      const host = hostOf(write);
      return host ? [[write, host] as const] : [];
    }),
  );
}
