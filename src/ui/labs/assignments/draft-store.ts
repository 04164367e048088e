/** The assignment that a teacher is writing. It survives a reload. */
import type { Assignment } from '../../../labs/assignment.ts';
import { labCards } from '../../../labs/catalog.ts';
import type { Exam } from '../../../labs/competencies.ts';
import { type MockExam, parseMockExam } from '../../../labs/exams.ts';
import type { LabCard, LabSource } from '../../../labs/format/lab.ts';
import { savedValue } from '../state/saved-value.ts';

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
  /** The number that each exam had when the teacher chose other content. */
  readonly earlierNumbers?: Readonly<Partial<Record<Draft['content'], string>>>;
}

/** Undefined for labs, and while the number is not valid. */
export const mockExamOf = ({ content, examNumber }: Draft): MockExam | undefined =>
  parseMockExam(`${content}-${examNumber}`);

const EMPTY_DRAFT: Draft = {
  title: '',
  mode: 'practice',
  minutes: '',
  due: '',
  labs: [],
  content: 'labs',
  examNumber: '',
};

export const DRAFT_KEY = 'assignment-draft';

/** Built-in labs get this release's cards. */
function draftOf(stored: unknown): Draft {
  const draft: Draft = { ...EMPTY_DRAFT, ...(Object(stored) as object) };
  const labs = draft.labs.flatMap((lab) =>
    lab.source ? [lab] : labCards.filter(({ id }) => id === lab.card.id).map((card) => ({ card })),
  );
  return { ...draft, labs };
}

export const savedDraft = savedValue({ key: DRAFT_KEY, read: draftOf });

export const useDraft = savedDraft.use;

export const changeDraft = (fields: Partial<Draft>): void =>
  savedDraft.change((draft) => ({ ...draft, ...fields }));
