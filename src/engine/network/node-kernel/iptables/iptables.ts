/** iptables of one node: both families, and the three programs that kube-proxy calls. */
import type { IpFamily, RuleAnswer, RuleRequest } from '../../../wires/netlink.ts';
import { executeCommand, readCommand } from './commands.ts';
import { commit, openDraft } from './draft.ts';
import { listRules, saveTable } from './listing.ts';
import { Refusal } from './refusal.ts';
import { restore } from './restore.ts';
import { emptyRuleSet, type RuleSet } from './rules.ts';

export type Iptables = Readonly<Record<IpFamily, RuleSet>>;

let empty: Iptables | undefined;

/** As a machine has it when nobody has written a rule: the same for all machines. */
export function createIptables(): Iptables {
  empty ??= { ipv4: emptyRuleSet('ipv4'), ipv6: emptyRuleSet('ipv6') };
  return empty;
}

/** What the tool prints of one command that was refused. */
function explain({ by, message, refused }: Refusal, family: IpFamily, words: readonly string[]): string {
  const program = family === 'ipv4' ? 'iptables' : 'ip6tables';
  const version = `${program} v1.8.9 (nf_tables): `;
  if (by === 'misuse')
    return `${version}${message}\nTry \`${program} -h' or '${program} --help' for more information.`;
  if (by === 'tool') return `${program}: ${message}.`;
  const [operation, what] = words.includes('-X') ? ['CHAIN_DEL', 'chain'] : ['RULE_APPEND', 'rule in chain'];
  const chain = refused?.chain ?? words[words.indexOf('-X') + 1] ?? '';
  return `${version} ${operation} failed (${message}): ${what} ${chain}`;
}

function call(set: RuleSet, words: readonly string[]): { set: RuleSet; answer: RuleAnswer } {
  try {
    const command = readCommand(words, set.family);
    if (command.operation === '-S')
      return { set, answer: { ok: true, lines: listRules(set, command.table, command.chain) } };
    const draft = openDraft(set);
    executeCommand(draft, command);
    return { set: commit(draft), answer: { ok: true, lines: [] } };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return { set, answer: { ok: false, message: explain(error, set.family, words) } };
  }
}

type Request = Exclude<RuleRequest, { readonly kind: 'nft' }>;

interface Answered {
  readonly set: RuleSet;
  readonly answer: RuleAnswer;
}

function answerFamily(set: RuleSet, request: Request): Answered {
  switch (request.kind) {
    case 'iptables':
      return call(set, request.arguments);
    case 'iptables-save':
      return { set, answer: { ok: true, lines: saveTable(set, request.table) } };
    case 'iptables-restore': {
      const restored = restore(set, request.lines);
      return restored.ok ? { set: restored.set, answer: { ok: true, lines: [] } } : { set, answer: restored };
    }
  }
}

const requestArgsOf = (request: Request): readonly string[] => {
  if (request.kind === 'iptables') return request.arguments;
  return request.kind === 'iptables-restore' ? request.lines : [request.table];
};

function isSame(a: Request, b: Request): boolean {
  if (a === b) return true;
  const [words, others] = [requestArgsOf(a), requestArgsOf(b)];
  return a.kind === b.kind && words.length === others.length && words.every((word, i) => word === others[i]);
}

/**
 * What was answered last. All nodes begin with the same rules and write the same ones in the same order, so that one of them works for all, and they share what
 * comes of it. As soon as a packet was counted, a node's rules are its own.
 */
const ANSWERED_MAX = 64;
const answered: { readonly before: RuleSet; readonly request: Request; readonly result: Answered }[] = [];
let oldest = 0;

function answerOnce(set: RuleSet, request: Request): Answered {
  for (const known of answered)
    if (known.before === set && isSame(known.request, request)) return known.result;
  const result = answerFamily(set, request);
  answered[oldest] = { before: set, request, result };
  oldest = (oldest + 1) % ANSWERED_MAX;
  return result;
}

/** Carries out one request. When it is refused, the rules are the same as before. */
export function answerIptables(
  rules: Iptables,
  request: Request,
): { readonly rules: Iptables; readonly answer: RuleAnswer } {
  const { set, answer } = answerOnce(rules[request.family], request);
  return { rules: set === rules[request.family] ? rules : { ...rules, [request.family]: set }, answer };
}
