/** The assignment that a student has opened, and the one that a teacher is writing. */
import { create } from 'zustand';
import type { Assignment } from '../../../labs/assignment.ts';
import type { Exam } from '../../../labs/competencies.ts';
import { type MockExam, parseMockExam } from '../../../labs/exams.ts';
import type { LabCard, LabSource } from '../../../labs/format/lab.ts';
import { isInLabs } from '../../session/place.ts';
import type { Session } from '../../session/session.ts';
import { labsStore } from '../state/store.ts';
import type { Input } from './read-inputs.ts';

export interface DraftLab {
  readonly card: LabCard;
  readonly source?: LabSource;
}

/** The fields of the form, as typed. */
export interface Draft {
  readonly title: string;
  readonly mode: Assignment['mode'];
  readonly minutes: string;
  readonly due: string;
  readonly labs: readonly DraftLab[];
  /** A mock exam takes the place of `labs` and `mode`. */
  readonly content: 'labs' | Exam;
  readonly examNumber: string;
}

/** Undefined for labs, and while the number is not valid. */
export const mockExamOf = ({ content, examNumber }: Draft): MockExam | undefined =>
  parseMockExam(`${content}-${examNumber}`);

export type OpenedAssignment = Exclude<Input, { kind: 'hand-in' }>;

export const useDraft = create<Draft>(() => ({
  title: '',
  mode: 'practice',
  minutes: '',
  due: '',
  labs: [],
  content: 'labs',
  examNumber: '',
}));

export const useOpened = create<{ readonly opened: OpenedAssignment | null }>(() => ({ opened: null }));

export const isGrading = (session: Session): boolean =>
  isInLabs(session.state) && labsStore.getState().page === 'grading';

/** What was opened for grading, one list for each drop or paste. The grading page takes it from here. */
export const useInbox = create<{ readonly batches: readonly (readonly Input[])[] }>(() => ({ batches: [] }));

export const sendToGrading = (inputs: readonly Input[]): void =>
  useInbox.setState(({ batches }) => ({ batches: [...batches, inputs] }));
