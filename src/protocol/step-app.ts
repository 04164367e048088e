/** The file whose objects a lesson step draws as one app. */
import type { FieldPath, StepManifest } from './step-manifest.ts';

export interface AppObject {
  readonly object: StepManifest['object'];
  /** From a comment such as `# lesson 5` on its `kind` line. */
  readonly lesson?: number | undefined;
  /** The fields whose lines have such a comment, in the file's order. */
  readonly fields: readonly { readonly path: FieldPath; readonly lesson: number }[];
}

export interface StepApp {
  readonly file: string;
  /** The lesson's command that comes with the file. */
  readonly command: string;
  readonly text: string;
  readonly objects: readonly AppObject[];
  /** Highlights what the latest lesson added. */
  readonly marksNew?: boolean;
}
