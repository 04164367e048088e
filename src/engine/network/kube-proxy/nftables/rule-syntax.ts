/** Fragments of nft rules that depend on the IP family and the node. */
import type { LocalDetector } from '../local-detector.ts';
import type { ProxierSettings } from '../proxier.ts';

export interface FamilyKeywords {
  /** `ip` or `ip6`: the family of the table, and the header that rules read. */
  readonly ip: 'ip' | 'ip6';
  readonly addressType: 'ipv4_addr' | 'ipv6_addr';
  readonly notLoopback: string;
}

export function familyKeywordsOf({ family }: Pick<ProxierSettings, 'family'>): FamilyKeywords {
  return family === 'ipv4'
    ? { ip: 'ip', addressType: 'ipv4_addr', notLoopback: 'ip daddr != 127.0.0.0/8' }
    : { ip: 'ip6', addressType: 'ipv6_addr', notLoopback: 'ip6 daddr != ::1' };
}

export const markText = (mark: number): string => `0x${mark.toString(16).padStart(8, '0')}`;

/** Has a packet masqueraded when it leaves. */
export const masqueradeRule = ({ masqueradeMark }: ProxierSettings): string =>
  `mark set mark or ${markText(masqueradeMark)}`;

/** Holds for traffic of the node's own Pods, or with `!=` for all other. */
export function localRule(detector: LocalDetector, sign: '' | '!= '): string {
  switch (detector.by) {
    case 'cidr':
      return `${detector.cidr.includes(':') ? 'ip6' : 'ip'} saddr ${sign}${detector.cidr}`;
    case 'interface':
      return `iifname ${sign}${detector.name}`;
    case 'interface-prefix':
      return `iifname ${sign}${detector.prefix}*`;
  }
}
