/** Whether the Corefile makes CoreDNS serve the cluster domain. */
import { linkAt } from '../../findings.ts';
import { codeList } from '../../objects.ts';
import type { Finding } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import type { Attempt } from './attempts.ts';

const CONFIG_MAP = 'configmaps/kube-system/coredns';

/** The zones that each `kubernetes` directive lists. One that lists none inherits its server block's zones. */
const kubernetesZonesIn = (corefile: string): readonly (readonly string[])[] =>
  [...corefile.matchAll(/^[ \t]*kubernetes(?![^\s{])([^{#\n]*)/gm)].map(([, list = '']) =>
    (list.toLowerCase().match(/[^\s"]+/g) ?? []).map((zone) => zone.replace(/(.)\.$/, '$1')),
  );

const isReverseZone = (zone: string): boolean => zone.endsWith('.arpa') || zone.includes('/');

export function corefileFindings({ outcome }: Attempt, { objects }: Snapshot): readonly Finding[] {
  // CoreDNS refuses or forwards a name outside its zones, so a wrong zone does not always give NXDOMAIN.
  if (!['NXDOMAIN', 'SERVFAIL', 'REFUSED'].includes(outcome)) return [];
  const corefile = objects.get<{ data?: Record<string, string> }>(CONFIG_MAP)?.data?.['Corefile'];
  if (corefile === undefined) return [];
  const directives = kubernetesZonesIn(corefile);
  if (directives.some((zones) => zones.length === 0 || zones.includes('cluster.local'))) return [];
  const zones = directives.flat().filter((zone) => !isReverseZone(zone));
  const cause =
    zones.length === 0
      ? text('dns.corefile.cause')
      : text('dns.corefile.zone.cause', { zones: codeList(zones) });
  return [
    {
      links: [
        linkAt(CONFIG_MAP, text('dns.corefile'), 'kubectl get configmap coredns -n kube-system -o yaml'),
      ],
      rootCause: { subject: CONFIG_MAP, field: 'data.Corefile', text: cause },
    },
  ];
}
