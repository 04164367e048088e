/** Reads and changes a draft step's `manifest`. Whatever else it has, such as its `text`, stays. */
import type { DraftStep } from '../../../lessons/format/lesson-draft.ts';

export type PathList = 'fields' | 'blanks';

const fieldsOf = (value: unknown): DraftStep => Object(value) as DraftStep;
const listOf = (value: unknown): readonly unknown[] => [value ?? []].flat();

export const manifestFileOf = (step: DraftStep): string => String(fieldsOf(step['manifest'])['file'] ?? '');

export const manifestPathsOf = (step: DraftStep, list: PathList): readonly string[] =>
  listOf(fieldsOf(step['manifest'])[list]).map(String);

/** The files of the step's own command or solution, and the one that it shows already. */
export function offeredFilesOf(step: DraftStep): readonly string[] {
  const own = listOf(step['do'] ?? step['solution']).flatMap((action) =>
    Object.keys(fieldsOf(fieldsOf(action)['files'])),
  );
  return [...new Set([manifestFileOf(step), ...own])].filter((file) => file !== '');
}

/** Another file has other fields. Without a file, the step has no manifest and no checks. */
export function withManifestFile(step: DraftStep, file: string): DraftStep {
  const { manifest: _manifest, checks: _checks, ...rest } = step;
  return file === '' ? rest : { ...step, manifest: { file } };
}

/** `typed` has paths between commas or spaces. */
export function withManifestPaths(step: DraftStep, list: PathList, typed: string): DraftStep {
  const { [list]: _before, ...rest } = fieldsOf(step['manifest']);
  const paths = typed.split(/[\s,，、]+/).filter((path) => path !== '');
  return { ...step, manifest: paths.length === 0 ? rest : { ...rest, [list]: paths } };
}

export const checkTextsOf = (step: DraftStep): readonly string[] =>
  listOf(step['checks']).map((check) => String(fieldsOf(check)['text']));
