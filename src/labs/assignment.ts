/** A set of labs that a teacher gives to a class, and each student's variants of them. */
import { sha256 } from '../base/hashing/sha256.ts';
import type { MockExam } from './exams.ts';
import type { LabSource } from './format/lab.ts';

export const TITLE_LENGTH_MAX = 120;
export const NAME_LENGTH_MAX = 80;
export const LIMIT_MAX_IN_MINUTES = 600;

export interface AssignmentTerms {
  readonly title: string;
  readonly mode: 'practice' | 'exam';
  readonly limitInSeconds: number | null;
  /** Unix time. */
  readonly dueInMs: number | null;
  /** Set if the labs are the tasks of this exam, whose rules then apply. */
  readonly mockExam?: MockExam;
}

export interface Assignment extends AssignmentTerms {
  /** `source` is set for the teacher's own labs. */
  readonly labs: readonly { readonly id: string; readonly source?: LabSource }[];
}

export interface OutlinedLab {
  readonly id: string;
  readonly isCustom: boolean;
  /** See `labDigest`. */
  readonly digest: string;
}

/** What a hand-in says about its assignment. Digests take the place of the labs' files. */
export interface AssignmentOutline extends AssignmentTerms {
  readonly labs: readonly OutlinedLab[];
}

const shortHash = (text: string): string =>
  Array.from(sha256(text).subarray(0, 6), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Changes with the plan and the manifests, but not with the wording. */
export function labDigest({ files }: LabSource): string {
  const names = Object.keys(files).filter((name) => name !== 'en.md' && name !== 'zh-CN.md');
  return shortHash(JSON.stringify(names.sort().map((name) => [name, files[name]])));
}

/** Equal for the same assignment, even if a release has changed one of its built-in labs. */
export function assignmentKey({
  title,
  mode,
  limitInSeconds,
  dueInMs,
  labs,
  mockExam,
}: AssignmentOutline): string {
  const ids = labs.map(({ id, isCustom, digest }) => [id, isCustom ? digest : '']);
  return JSON.stringify([title, mode, limitInSeconds, dueInMs, ids, mockExam]);
}

/** One line, without characters that are invisible or reorder the text. Persian needs its joiners. */
export const cleanLine = (text: string): string =>
  text
    .replaceAll(/(?![\u200c\u200d])\p{Cf}|\p{Cs}/gu, '')
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .normalize('NFC');

/** The same for every way to type a name. Hand-ins depend on it, so it must never change. */
export const nameKey = (name: string): string =>
  cleanLine(name.normalize('NFKC').replaceAll(/\p{Default_Ignorable_Code_Point}/gu, ''))
    // The detour through upper case folds ß and ı as well.
    .toLowerCase()
    .toUpperCase()
    .toLowerCase()
    .replaceAll('i\u0307', 'i')
    .replaceAll(/[‘’ʼ`]/g, "'")
    .replaceAll(/[•‧・]/g, '·')
    .replaceAll(/ (?=\p{sc=Han})|(?<=\p{sc=Han}) /gu, '')
    .normalize('NFKC');

/** The seed of a student's variant. Like `nameKey`, it must never change. */
export const seedFor = (name: string, labId: string): number =>
  Number.parseInt(shortHash(`${labId}\n${nameKey(name)}`), 16) % 1_000_000;
