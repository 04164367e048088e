/** What an export has to know about a run. The engine finds it out by replay. */
import type { SessionRecord } from './action.ts';
import type { CheckRequest } from './lab.ts';

export interface SurveyRequest {
  readonly record: SessionRecord & { readonly version: 1 };
  /** The latest instant that was shown. A command that still runs is followed until a little after it. */
  readonly untilUs: number;
  /** A lab's checks read files too. */
  readonly grading?: Omit<CheckRequest, 'record'>;
}

export interface StoredSecret {
  readonly name: string;
  /** In base64, as the API has it. */
  readonly data: Readonly<Record<string, string>>;
  readonly atUs: number;
}

export interface RunSurvey {
  /** The `versionOf` each text that was read. A file keeps it when it is moved. */
  readonly readVersions: readonly string[];
  /** The user's files that a command wrote and another one read, each text once. */
  readonly derivedFiles: readonly { readonly path: string; readonly text: string; readonly atUs: number }[];
  /** Every version, also of Secrets that were deleted. */
  readonly secrets: readonly StoredSecret[];
  /** Names, field names and settings of the cluster's objects, without free text such as a variable's value. */
  readonly terms: readonly string[];
  /** When each long token was first printed or read. One that the user enters afterwards is the simulation's. */
  readonly tokenSeenAtUs: readonly (readonly [token: string, atUs: number])[];
}

export const EMPTY_SURVEY: RunSurvey = {
  readVersions: [],
  derivedFiles: [],
  secrets: [],
  terms: [],
  tokenSeenAtUs: [],
};
