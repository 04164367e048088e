/** Injected faults. Other rules lead here from their symptoms; a fault without any symptom is listed too. */
import { type ActiveFault, endsOfFault, type Fault } from '../../../protocol/fault.ts';
import type { Text } from '../../../protocol/text.ts';
import { causeAt, linkAt } from '../../findings.ts';
import { faultKey, lastingFaults, machineOf } from '../../outages.ts';
import type { Rule } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { quorumOf } from './quorum.ts';

function targetOf(fault: Fault): string {
  if ('part' in fault) return fault.part;
  if ('machine' in fault) return fault.machine;
  const ends = endsOfFault(fault);
  return (ends?.a === '*' ? ends.b : ends?.a) ?? '';
}

/** What the fault does, as a claim. */
export function faultClaim({ fault }: ActiveFault): Text {
  const ends = endsOfFault(fault);
  const params = { target: targetOf(fault), ...(ends && { a: ends.a, b: ends.b }) };
  switch (fault.kind) {
    case 'stop':
    case 'crash':
    case 'pause':
    case 'slow':
    case 'isolate':
    case 'power-off':
    case 'disk-full':
    case 'clock-skew':
    case 'cut':
    case 'delay':
    case 'loss':
      return text(`fault.${fault.kind}`, params);
    default:
      return text('fault.stop', params);
  }
}

/** How one would see the fault on a real cluster. */
function commandFor(fault: Fault, { objects }: Snapshot): string {
  const target = targetOf(fault);
  const machine = 'machine' in fault ? target : machineOf(target);
  const [component = '', , namespace, pod] = target.split('/');
  if (fault.kind === 'disk-full') return `ssh ${machine} df -h`;
  if (fault.kind === 'clock-skew') return `ssh ${machine} date`;
  if (component === 'process') return `kubectl describe pod ${pod} -n ${namespace}`;
  if ('machine' in fault)
    return objects.get(`nodes/${machine}`) ? `kubectl describe node ${machine}` : `ping ${machine}`;
  if (/^(kubelet|containerd|dockerd|cri)/.test(component))
    return `ssh ${machine} systemctl status ${component}`;
  if (component.startsWith('etcd')) return 'etcdctl endpoint health --cluster';
  return component.startsWith('kube-') ? 'kubectl get pods -n kube-system -o wide' : 'kubectl get nodes';
}

const injected: Rule = {
  resource: 'faults',
  subjects: (snapshot) => lastingFaults(snapshot).map(faultKey),
  check: (key, snapshot) => {
    const active = lastingFaults(snapshot).find((one) => faultKey(one) === key);
    if (active === undefined) return undefined;
    const { fault, id } = active;
    const target = targetOf(fault);
    const subject =
      'machine' in fault && snapshot.objects.get(`nodes/${target}`) ? `nodes/${target}` : target;
    const claim = faultClaim(active);
    const links = [linkAt(subject, claim, commandFor(fault, snapshot))];
    // The faults that together cost etcd its quorum are one root cause.
    const quorum = quorumOf(snapshot);
    if (quorum?.faults.includes(active)) return { links, rootCause: quorum.rootCause, fix: quorum.fix };
    const ends = endsOfFault(fault);
    const code = `cause.${fault.kind}` as 'cause.stop';
    return {
      links,
      rootCause: causeAt(
        subject,
        text(code, {
          ...claim.params,
          value: ends ? `${fault.kind} ${ends.a} ${ends.b}` : fault.kind,
        }),
      ),
      fix: { title: text('fix.heal', { target }), actions: [{ kind: 'heal', fault: id }] },
    };
  },
};

export const faultRules: readonly Rule[] = [injected];
