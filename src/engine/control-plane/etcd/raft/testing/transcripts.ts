/** Plays the transcripts of etcd-io/raft's own tests: whole groups, majorities, configuration changes. A case is one directive. */
import type { Miss, Score } from '../../../../../kube/testing/vectors.ts';
import {
  changeSimply,
  describeMembers,
  enterJoint,
  leaveJoint,
  type Membership,
  NO_MEMBERS,
} from '../conf-change.ts';
import { describeProgress } from '../progress.ts';
import { jointIndex, jointVote, majorityIndex, majorityVote } from '../quorum.ts';
import type { RaftConfig } from '../types.ts';
import { Environment, parseChanges } from './environment.ts';
import { type Directive, parseScript } from './script.ts';

/** Runs directives in order; the answer to each is held against the transcript, letter for letter. */
function play(text: string, answerTo: (directive: Directive, index: number) => string): Score {
  const directives = parseScript(text);
  const misses: Miss[] = [];
  directives.forEach((directive, index) => {
    const got = answerTo(directive, index);
    if (got !== directive.expected)
      misses.push({ id: `line ${directive.line} ${directive.command}`, wanted: directive.expected, got });
  });
  return { total: directives.length, misses };
}

export function playGroup(text: string): Score {
  const environment = new Environment();
  return play(text, (directive) => environment.run(directive));
}

/** What each id says: the values belong to the ids of both halves in the order in which they are first named. */
function said(directive: Directive, ids: readonly number[], option: string): ReadonlyMap<number, string> {
  const values = directive.options.get(option) ?? [];
  return new Map(
    [...new Set(ids)].map((id, i) => [id, values[i] ?? '_'] as const).filter(([, value]) => value !== '_'),
  );
}

/** The result of a directive stands in the last line; what is drawn above it is upstream's own table. */
export function playQuorum(text: string): Score {
  return play(text, (directive) => {
    const numbers = (name: string) =>
      (directive.options.get(name) ?? []).map(Number).filter((id) => !Number.isNaN(id));
    const voters = numbers('cfg');
    const outgoing = numbers('cfgj');
    const ids = [...voters, ...outgoing];
    const plain = outgoing.length === 0;
    let results: readonly string[];
    if (directive.command === 'vote') {
      const votes = said(directive, ids, 'votes');
      const voteOf = (id: number) => (votes.has(id) ? votes.get(id) === 'y' : undefined);
      results = [jointVote(voters, outgoing, voteOf), ...(plain ? [majorityVote(voters, voteOf)] : [])];
    } else {
      const acks = said(directive, ids, 'idx');
      const acked = (id: number) => Number(acks.get(id) ?? 0);
      const shown = (index: number) => (index === Number.POSITIVE_INFINITY ? '∞' : String(index));
      results = [
        shown(jointIndex(voters, outgoing, acked)),
        ...(plain ? [shown(majorityIndex(voters, acked))] : []),
      ];
    }
    const result = directive.expected.trim().split('\n').at(-1);
    return results.every((one) => one === result) ? directive.expected : results.join(' ');
  });
}

const CONFIG = { maxInflightMessages: 10 } as RaftConfig;

function change(before: Membership, { command, options, input }: Directive, lastIndex: number): Membership {
  const changes = parseChanges(input);
  if (command === 'simple') return changeSimply(before, changes, lastIndex);
  return command === 'enter-joint'
    ? enterJoint(before, options.get('autoleave')?.[0] === 'true', changes, lastIndex)
    : leaveJoint(before);
}

export function playConfChange(text: string): Score {
  let all = NO_MEMBERS;
  return play(text, (directive, index) => {
    try {
      all = change(all, directive, index);
      const progress = all.progress.map((one) => `${one.id}: ${describeProgress(one, CONFIG)}\n`);
      return `${describeMembers(all.members)}\n${progress.join('')}`;
    } catch (error) {
      return `${(error as Error).message}\n`;
    }
  });
}
