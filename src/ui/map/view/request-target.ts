/** Finds the Pod that the latest request is for. */
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import { isTooFastToFollow } from '../../scene/cluster/model/playback-speed.ts';

interface Known {
  readonly us: number;
  readonly version: number;
  readonly pod: string;
}

/** Every chip asks in every frame: it is looked up once. */
const known = new WeakMap<Session, Known>();

/** Key of the Pod for which the newest request from outside is, from the moment at which its kernel chose it until the answer has come. */
function targetPod(session: Session, us: number): string {
  const { trace, playhead } = session;
  if (trace.traffic.hops.length === 0 || isTooFastToFollow(playhead)) return '';
  const last = known.get(session);
  if (last?.us === us && last.version === trace.version) return last.pod;
  const pod = findTargetPod(session, us);
  known.set(session, { us, version: trace.version, pod });
  return pod;
}

function findTargetPod({ trace }: Session, us: number): string {
  const isFromOutside = (exchange: number) => trace.hopById(exchange)?.from === CLIENTS;
  const newest = trace.traffic.carriersAt(us, isFromOutside).findLast((hop) => hop.from !== CLIENTS);
  const program = trace.byExchange(newest?.exchange ?? 0).find((hop) => hop.to.startsWith('process/'))?.to;
  const [, , namespace, name] = program?.split('/') ?? [];
  return name === undefined ? '' : `pods/${namespace}/${name}`;
}

/** True while the newest request is for one of these Pods. */
export function useIsRequestTarget(...pods: readonly string[]): boolean {
  const session = useSession();
  return useAtPlayhead((_, us) => {
    const target = targetPod(session, us);
    return target !== '' && pods.includes(target);
  });
}
