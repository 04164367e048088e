import { isWorkload } from './cluster-state.ts';
import type { UnconfirmedWrite } from './run.ts';

/** The Story step for a Pod that kubectl has marked for deletion. */
export function markedStepOf(subject: string): UnconfirmedWrite {
  return { moment: 'marked', name: 'marked', text: 'marked', subject };
}

/** The Story step for an object that kubectl has created or updated. There is one for each resource. */
export function storedStepOf(subject: string, isCreated: boolean): UnconfirmedWrite {
  const runs = subject.startsWith('pods/') || isWorkload(subject);
  const text = !isCreated ? 'changed' : runs ? 'stored' : 'kept';
  return { moment: 'stored', name: `stored ${subject.slice(0, subject.indexOf('/'))}`, text, subject };
}
