/** Why a component's static Pod does not run. This reads the kubelet's state, since the API may be down. */
import type { PartId } from '../../../protocol/ids.ts';
import type { Text } from '../../../protocol/text.ts';
import type { ContainerRow } from '../../../protocol/view-state.ts';
import { causeAt, linkAt } from '../../findings.ts';
import { faultKey, machineOf, nodeOutagesOf, unitKey, unitsOn } from '../../outages.ts';
import type { Finding } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { lastClause } from './units.ts';

/** The most telling line that the container's latest run has logged. */
function errorInLog(podKey: string, { name }: ContainerRow, { trace }: Snapshot): string | undefined {
  const lines = (trace?.logsOf(podKey, name) ?? []).slice(-2).flatMap((event) => event.text.split('\n'));
  const last = lines.at(-1);
  if (last === undefined || last.includes('its log is left out')) return undefined;
  const error = last.includes('error creating storage factory') ? (lines.at(-2) ?? last) : last;
  return error.replace(
    /^[EWF]\d{4} \S+ +\d+ \S+\] (?:"command failed" err=")?|^\(Kube Orrery: |(?<=^\(Kube.*)\)$/g,
    '',
  );
}

function containerCause(
  podKey: string,
  container: ContainerRow,
  params: Record<string, string>,
  snapshot: Snapshot,
): Text {
  const { state, message = '', exit } = container;
  if (/Image/.test(state)) return text('cause.static-pod-image', params);
  if (exit?.reason === 'StartError' || message.includes('exec: '))
    return text('cause.static-pod-command', params);
  const error = errorInLog(podKey, container, snapshot);
  return error === undefined
    ? text('cause.static-pod', params)
    : text('cause.static-pod-log', { ...params, error: lastClause(error) });
}

export function staticPodFinding(name: string, part: PartId, snapshot: Snapshot): Finding {
  const machine = machineOf(part);
  const pod = `kube-system/${name}-${machine}`;
  const kubelet = snapshot.trace?.viewStateOf(`kubelet/${machine}`);
  const detail = kubelet?.detail.kind === 'kubelet' ? kubelet.detail : undefined;
  const file = detail?.manifests.find((manifest) => manifest.pod === pod)?.file;
  const params = { part, machine, value: file ?? `/etc/kubernetes/manifests/${name}.yaml` };
  const links = [linkAt(part, text('component.not-running', params), `ssh ${machine} crictl ps -a`)];
  const rootCause = causeAt(part, text('cause.static-pod', params));
  const outages = nodeOutagesOf(machine, snapshot).map(faultKey);
  if (detail === undefined || outages.length > 0)
    return { links, next: [...outages, ...unitsOn(machine, snapshot)], rootCause };
  const [container] = detail.pods.findLast(({ key }) => key === pod)?.containers ?? [];
  if (container !== undefined)
    return {
      links,
      next: [`pods/${pod}`],
      rootCause: causeAt(part, containerCause(`pods/${pod}`, container, params, snapshot)),
    };
  const isInvalid = kubelet?.problems?.some((problem) => problem.file === params.value);
  return {
    links,
    next: isInvalid ? [unitKey(`kubelet/${machine}`)] : [],
    rootCause: causeAt(part, text('cause.static-pod-missing', params)),
  };
}
