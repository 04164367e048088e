/** Asks the user before data from a real cluster is saved with their work. The data itself stays with the caller. */
import { createStore } from 'zustand/vanilla';
import { spansNamespaces } from '../../snapshot/detect.ts';

/** An `export` is a list from several namespaces without Nodes or Pods: private, but of no use as a snapshot. */
export type TextKind = 'snapshot' | 'export' | 'manifest';
export type SnapshotAnswer = 'snapshot' | 'manifest' | 'cancel';

interface Question {
  readonly offersSnapshot: boolean;
  readonly resolve: (answer: SnapshotAnswer) => void;
}

/** Reading more would block the page. */
const TRIAL_LENGTH_MAX = 2 ** 20;

export const snapshotQuestion = createStore<{ readonly question: Question | null }>(() => ({
  question: null,
}));

/** Checks a text that looks like a snapshot with the reader. If the reader cannot be loaded, the looks decide. */
export async function kindOfSuspect(text: string): Promise<TextKind> {
  if (text.length > TRIAL_LENGTH_MAX) return 'snapshot';
  const isEmpty = await import('../../snapshot/read/finds-nothing.ts').then(
    ({ findsNothingIn }) => findsNothingIn(new TextEncoder().encode(text)),
    () => false,
  );
  if (!isEmpty) return 'snapshot';
  return spansNamespaces(text) ? 'export' : 'manifest';
}

/** Does nothing if no question is open. */
export function answerSnapshotQuestion(answer: SnapshotAnswer): void {
  const { question } = snapshotQuestion.getState();
  snapshotQuestion.setState({ question: null });
  question?.resolve(answer);
}

/** A manifest needs no question. A new question cancels the open one. */
export async function askHowToUse(kind: TextKind): Promise<SnapshotAnswer> {
  if (kind === 'manifest') return kind;
  answerSnapshotQuestion('cancel');
  const focused = document.activeElement;
  const answer = await new Promise<SnapshotAnswer>((resolve) => {
    snapshotQuestion.setState({ question: { offersSnapshot: kind === 'snapshot', resolve } });
  });
  if (focused instanceof HTMLElement) focused.focus();
  return answer;
}
