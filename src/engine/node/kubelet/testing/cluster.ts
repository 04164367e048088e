import type { Event } from '../../../../kube/types/event.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { terminal } from '../../../world/testing/terminal.ts';

type Fields = Readonly<Record<string, unknown>>;

/** A Pod on node-1 with one sleeping container, `app`. */
export function podManifest(
  name: string,
  spec: Fields = {},
  container: Fields = {},
  metadata: Fields = {},
): Fields {
  const app = { name: 'app', image: 'busybox:1.36', command: ['sleep', '9999'], ...container };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, ...metadata },
    spec: { nodeName: 'node-1', terminationGracePeriodSeconds: 1, containers: [app], ...spec },
  };
}

/** A Pod that mounts one volume at /data. */
export const podWithVolume = (
  name: string,
  source: Fields,
  container: Fields = {},
  spec: Fields = {},
): Fields =>
  podManifest(
    name,
    { volumes: [{ name: 'data', ...source }], ...spec },
    { volumeMounts: [{ name: 'data', mountPath: '/data' }], ...container },
  );

/** A whole cluster, with shortcuts for what the kubelet reports. */
export function cluster() {
  const hands = terminal();
  return {
    ...hands,
    create: (...objects: readonly Fields[]) =>
      hands.apply(objects.map((one) => JSON.stringify(one)).join('\n---\n')),
    pod: (name: string) => hands.get<Pod>(`pod ${name}`),
    /** The STATUS column by Pod name. */
    statuses: () =>
      Object.fromEntries(
        hands
          .type('kubectl get pods --no-headers')
          .split('\n')
          .map((line) => line.split(/\s+/))
          .map(([name = '', , status]) => [name, status]),
      ),
    /** A function that gives an object's Events, as of now, as lines of `Reason: message`. */
    eventLog: () => {
      const events = hands.list<Event>('events');
      return (name: string) =>
        events
          .filter(({ involvedObject }) => involvedObject.name === name)
          .map(({ reason, message }) => `${reason}: ${message}`)
          .join('\n');
    },
  };
}
