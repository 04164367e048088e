import { Hasher, hashToHex } from '../../base/hashing/hash.ts';
import type { SessionStep } from '../../protocol/action.ts';

/** A step as the journal keeps it; `check` covers it and all before it. */
export interface StepLogEntry {
  readonly step: SessionStep;
  readonly check: string;
}

/** The step as the entry behind `before`. */
export function checksummedEntry(step: SessionStep, before: StepLogEntry | null): StepLogEntry {
  const hasher = new Hasher();
  hasher.text(before?.check ?? '');
  hasher.text(JSON.stringify(step));
  return { step, check: hashToHex(hasher.value()) };
}

/** As many entries from the first on as are whole and in their place: what was torn or changed is lost, and what came after it. */
export function intactEntries(entries: readonly unknown[]): readonly StepLogEntry[] {
  const whole: StepLogEntry[] = [];
  for (const entry of entries) {
    if (!isEntry(entry) || checksummedEntry(entry.step, whole.at(-1) ?? null).check !== entry.check) break;
    whole.push(entry);
  }
  return whole;
}

function isEntry(value: unknown): value is StepLogEntry {
  return (
    typeof value === 'object' &&
    value !== null &&
    'check' in value &&
    'step' in value &&
    typeof value.step === 'object' &&
    value.step !== null
  );
}

/** The page may have added `missing` or `release` to one copy of an action. */
export const comparable = (step: SessionStep | undefined): string =>
  JSON.stringify(step, (key, value: unknown) => (key === 'missing' || key === 'release' ? undefined : value));
