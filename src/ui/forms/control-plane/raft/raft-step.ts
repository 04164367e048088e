/** What a lesson step's subjects ask the open etcd to show. */
import type { FormReading } from '../../form.ts';

/** `logs` has the members' logs, `election` their timers and votes, `layers` the layers inside each member, and `history` the stored revisions. */
export type RaftForm = 'logs' | 'election' | 'layers' | 'history';

const PARTS_OF_FORMS: readonly (readonly [RaftForm, readonly string[]])[] = [
  ['layers', ['layers', 'wal', 'majority', 'store']],
  ['history', ['v2', 'v3', 'watch']],
];

export interface RaftStep {
  readonly form: RaftForm;
  /** The views that the step names. */
  readonly parts: readonly string[];
  /** The key of the object whose entries are named, or empty. */
  readonly object: string;
  /** The object's latest write is drawn from request to response. */
  readonly isFollowed: boolean;
  /** Links between members, as `a~b`. */
  readonly links: readonly string[];
}

export function raftStepOf({ keys: parts, subjects }: Pick<FormReading, 'keys' | 'subjects'>): RaftStep {
  const object = subjects.find((key) => key.includes('/')) ?? '';
  const isElection = object === '' && parts.every((part) => part === 'timers' || part === 'votes');
  const form =
    PARTS_OF_FORMS.find(([, own]) => own.some((part) => parts.includes(part)))?.[0] ??
    (isElection ? 'election' : 'logs');
  return {
    form,
    parts,
    object,
    isFollowed: form === 'layers' || parts.includes('commit'),
    links: subjects.filter((key) => key.includes('~')),
  };
}
