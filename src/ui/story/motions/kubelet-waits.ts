/** What a kubelet waits for while a container runs. It decides nothing then, so the engine records no Reason. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { Pod, Probe } from '../../../kube/types/pod.ts';
import type { Entry, Reason } from '../../../protocol/reason.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { isStandInAt } from '../../cluster-model/pods/stand-ins.ts';
import { containersOf } from '../../trace/pod-containers.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Episode } from '../episode.ts';
import { keysOf } from './sender.ts';

const PROBE_LETTERS_MAX = 44;

const waitOf = (subject: string, wanted: Entry, params: Reason['params']): Reason => ({
  rule: 'containers',
  subject,
  wanted: { first: [wanted], count: 1 },
  saw: { first: [], count: 0 },
  params,
});

/** No excerpt of a long script is readable. */
export const shortProbe = (request: string): string =>
  request.length > PROBE_LETTERS_MAX
    ? request.replace(/^(?:exec:? )?(?:\S*\/)?(\w*sh) -\w*c\s.*/s, 'exec: $1 script')
    : request;

function requestOf({ httpGet, tcpSocket, exec }: Probe): string {
  if (httpGet) return `GET ${httpGet.path ?? '/'}`;
  if (tcpSocket) return `TCP :${tcpSocket.port}`;
  return exec ? `exec ${exec.command?.join(' ').replace(/^\S*\//, '')}` : 'gRPC';
}

/** A new container is not ready until its first successful probe. */
export function unprobedReasonOf({ key, object, before }: Write): Reason | undefined {
  const { spec, status } =
    containersOf(object as Pod).find((one) => one.status?.state?.running && !one.status.ready) ?? {};
  const kind = spec?.startupProbe && !status?.started ? 'startup' : 'readiness';
  const probe = spec?.[`${kind}Probe`];
  if (!spec || !probe || isPodReady(before as Pod)) return undefined;
  const { initialDelaySeconds: delay = 0, periodSeconds: period = 10 } = probe;
  return waitOf(
    key,
    { name: shortProbe(requestOf(probe)) },
    { stage: 'unprobed', container: spec.name, probe: kind, delay, period },
  );
}

function exitWaitOf(trace: TraceWindow, key: string, us: number): readonly Reason[] {
  const pod = trace.objectAt(key, us)?.object as Pod | undefined;
  if (!pod || pod.metadata.deletionTimestamp) return [];
  return containersOf(pod).flatMap(
    ({ role, spec: { name, image = '', command = [], args = [] }, status }) => {
      const isInit = role === 'init';
      if (!status?.state?.running || status.restartCount || !(isInit || controllerOf(pod)?.kind === 'Job'))
        return [];
      if (isStandInAt(trace, us, pod, name))
        return waitOf(key, { name, value: image }, { stage: 'standIn', container: name });
      const lines = trace.logsOf(`${key}/${name}`, us).flatMap(({ text }) => text.trim().split('\n'));
      const last = lines.findLast(Boolean);
      const params = { stage: 'init', container: name, message: last ? `log: ${last}` : '' };
      return isInit
        ? waitOf(key, { name, value: [...command, ...args].join(' ').replace(/^\S*sh -c /, '') }, params)
        : [];
    },
  );
}

/** A container that must exit still runs when the story ends: an init container, or a stand-in, which never exits. */
export const openExitOf = ({ trace, writes, untilUs }: Omit<Episode, 'action'>): Reason | undefined =>
  keysOf(writes.filter(({ object }) => object.kind === 'Pod')).flatMap((key) =>
    exitWaitOf(trace, key, untilUs),
  )[0];
