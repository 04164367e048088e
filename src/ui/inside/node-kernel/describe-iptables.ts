/** Describes iptables rules in plain language. */
import type { TranslatableText } from '../../kit/i18n.ts';
import { type RuleDescription, ruleSentence, type RuleText } from './rule-description.ts';

interface Flag {
  readonly value: string;
  readonly isInverted: boolean;
}

/** `-d 10.96.0.1/32 ! -s …` → by flag; a word in quotes is one word. What stands behind `-j` is about the target. */
function flagsOf(text: string): Flags {
  const flags = new Map<string, Flag>();
  let name = '';
  let isInverted = false;
  for (const [, quoted, plain = ''] of text.matchAll(/"([^"]*)"|(\S+)/g)) {
    if (quoted === undefined && plain === '!') isInverted = true;
    else if (quoted === undefined && plain.startsWith('-')) {
      name = plain;
      flags.set(name, { value: '', isInverted });
      isInverted = false;
    } else if (flags.get(name)?.value === '') {
      // `--match-set KUBE-CLUSTER-IP dst,dst`: the first word says which.
      flags.set(name, { value: quoted ?? plain, isInverted: flags.get(name)?.isInverted ?? false });
    }
  }
  return flags;
}

/** `10.96.0.1/32` → `10.96.0.1`; a range keeps its length. */
const bare = (address: string) => address.replace(/\/(?:32|128)$/, '');

type Flags = ReadonlyMap<string, Flag>;

/** Address, port and protocol that a packet is for: `10.96.0.1:443 tcp`. */
function destinationOf(flags: Flags): string {
  const [destination = '', port, protocol = ''] = ['-d', '--dport', '-p'].map(
    (name) => flags.get(name)?.value,
  );
  const place = `${bare(destination)}${port === undefined ? '' : `:${port}`}`;
  return place === '' ? '' : `${place} ${protocol}`.trim();
}

/** What tells most of a rule, the first that it has. */
const QUESTIONS: readonly (readonly [flag: string, wording: (flag: Flag, flags: Flags) => RuleText])[] = [
  ['--to-destination', ({ value }) => `DNAT to ${value}`],
  ['--probability', ({ value }) => `probability ${Number(value).toFixed(3)}`],
  ['-s', ({ value, isInverted }) => ruleSentence(isInverted ? 'notFrom' : 'from', { address: bare(value) })],
  ['--dst-type', () => ruleSentence('ownAddress')],
  ['-d', (_, flags) => destinationOf(flags)],
  ['--dport', (_, flags) => destinationOf(flags)],
  ['--match-set', ({ value }) => ruleSentence('inSet', { set: value })],
  ['--mark', ({ isInverted }) => ruleSentence(isInverted ? 'unmarked' : 'marked')],
  ['--ctstate', ({ value }) => ruleSentence('state', { state: value })],
  ['--seconds', ({ value }) => ruleSentence('seen', { seconds: value })],
];

function describeMatch(flags: Flags): RuleText {
  for (const [name, wording] of QUESTIONS) {
    const flag = flags.get(name);
    if (flag !== undefined) return wording(flag, flags);
  }
  return ruleSentence('every');
}

const TARGETS: Readonly<Record<string, string>> = {
  DNAT: 'newDestination',
  MASQUERADE: 'newSource',
  MARK: 'mark',
  'KUBE-MARK-MASQ': 'mark',
  ACCEPT: 'accept',
  RETURN: 'return',
  REJECT: 'reject',
  DROP: 'drop',
};

function describeTarget(target: string): TranslatableText | undefined {
  const known = TARGETS[target] ?? (target === '' ? 'count' : undefined);
  return known === undefined ? undefined : ruleSentence(known);
}

/** `default/web cluster IP` → `default/web`; remarks behind a semicolon are for whoever writes rules. */
const subjectOf = (comment: string) =>
  comment.replace(/^masquerade traffic for | external destinations$| cluster IP$| -> .*$|;.*$/g, '');

export function describeIptablesRule(text: string): RuleDescription {
  const flags = flagsOf(text);
  const comment = flags.get('--comment')?.value ?? '';
  const target = flags.get('-j')?.value ?? '';
  const probability = Number(flags.get('--probability')?.value ?? 0);
  const endpoint = / -> (.*)$/.exec(comment)?.[1] ?? flags.get('--to-destination')?.value ?? '';
  return {
    asks: describeMatch(flags),
    about: subjectOf(comment),
    endpoint,
    does: describeTarget(target),
    slices:
      probability === 0
        ? []
        : [
            { to: probability, endpoint },
            { to: 1, endpoint: '' },
          ],
  };
}
