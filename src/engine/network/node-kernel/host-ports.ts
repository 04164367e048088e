/**
 * `hostPort` is a DNAT rule and not a socket. Models the CNI portmap plugin, with one chain for all Pods
 * instead of one for each.
 */
import type { RuleRequest } from '../../wires/netlink.ts';
import { answerRules, type Rules } from './rules.ts';
import type { NodeKernelState } from './types.ts';

const DNAT = 'CNI-HOSTPORT-DNAT';
const MASQUERADE = 'CNI-HOSTPORT-MASQ';

const JUMPS = [
  `PREROUTING -m addrtype --dst-type LOCAL -j ${DNAT}`,
  `OUTPUT -m addrtype --dst-type LOCAL -j ${DNAT}`,
  `POSTROUTING -j ${MASQUERADE}`,
];

function ruleLinesOf(pods: NodeKernelState['pods']): readonly string[] {
  return [...pods].flatMap(([address, { pod, hostPorts = [] }]) => {
    const comment = `-m comment --comment "hostPort of ${pod}"`;
    const translations = hostPorts.map(({ protocol, hostIp, hostPort, containerPort }) => {
      const destination = hostIp === '' || hostIp === '0.0.0.0' ? '' : `-d ${hostIp}/32 `;
      const port = `-p ${protocol} -m ${protocol} --dport ${hostPort}`;
      return `-A ${DNAT} ${destination}${port} ${comment} -j DNAT --to-destination ${address}:${containerPort}`;
    });
    // Without this, a Pod that calls its own host port would reply to itself directly.
    const hairpin = `-A ${MASQUERADE} -s ${address}/32 -d ${address}/32 ${comment} -j MASQUERADE`;
    return translations.length === 0 ? [] : [...translations, hairpin];
  });
}

/** Rewrites the rules for the host ports of the node's Pods. */
export function withHostPortRules({ rules: before, pods }: NodeKernelState, nowUs: number): Rules {
  let rules = before;
  const run = (request: RuleRequest): boolean => {
    const result = answerRules(rules, request, nowUs);
    rules = result.rules;
    return result.answer.ok;
  };
  const iptables = (line: string) => run({ kind: 'iptables', family: 'ipv4', arguments: line.split(' ') });
  const lines = ['*nat', `:${DNAT} - [0:0]`, `:${MASQUERADE} - [0:0]`, ...ruleLinesOf(pods), 'COMMIT'];
  run({ kind: 'iptables-restore', family: 'ipv4', lines });
  for (const jump of JUMPS) if (!iptables(`-t nat -C ${jump}`)) iptables(`-t nat -A ${jump}`);
  return rules;
}
