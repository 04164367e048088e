import { Hasher, hashToHex } from '../../../base/hashing/hash.ts';
import type { LabRef } from '../../../labs/attempt.ts';
import type { MockExam } from '../../../labs/exams.ts';

export type LabMode = 'practice' | 'exam';

/** One lab, a mock exam or an assignment. Each lab is a task with its own cluster. */
export interface LabRun {
  /** Empty for a single lab, which has its own title. */
  readonly title: string;
  readonly mode: LabMode;
  readonly limitInSeconds: number | null;
  readonly labs: readonly LabRef[];
  readonly handIn?: { readonly assignment: string; readonly student: string };
  readonly mockExam?: MockExam;
}

/** Identifies a run in storage and in the URL. The title is left out, because it depends on the language. */
export function runKeyOf({ mode, limitInSeconds, labs, handIn }: LabRun): string {
  const hasher = new Hasher();
  const variants = labs.map(({ id, seed, source }) => [id, seed, source?.files]);
  hasher.text(JSON.stringify([mode, limitInSeconds, variants, handIn?.assignment, handIn?.student]));
  return hashToHex(hasher.value());
}

/** A single lab has no progress strip and no results screen. */
export const isSingleLab = ({ labs, handIn }: LabRun): boolean => labs.length === 1 && handIn === undefined;

/** Short enough to read out to a class. */
export const randomSeed = (): number => 1 + Math.floor(Math.random() * 99_999);
