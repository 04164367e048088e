/** What one kind of extension contributes to the Code panel. */
import type { ComponentType } from 'react';
import type { Extension } from '../../../protocol/addons/extensions.ts';
import type { TextCode } from '../../kit/i18n.ts';
import type { Session } from '../../session/session.ts';
import type { ClusterFacts } from './cluster-facts.ts';

/** A terminal command that gives an example something to do. */
export interface Trial {
  readonly label: TextCode;
  /** Fills `{kind}` in the label. */
  readonly kind?: string;
  readonly line: string;
  readonly files?: Readonly<Record<string, string>>;
}

export interface Example {
  /** The file's name without `.js`. */
  readonly name: string;
  readonly title: TextCode;
  readonly source: string;
  /** Offered for the files that are most like this one, and that contain `subject` if it is set. */
  readonly trials: readonly Trial[];
  readonly subject?: string;
}

/** One row of the help, which is also a completion. */
export interface ApiEntry {
  /** Such as `node.allocatable.cpu`, `api.get(kind, namespace, name)` or `export const weight`. */
  readonly signature: string;
  /** Backticks mark code. */
  readonly text: TextCode;
}

export type Tone = 'plain' | 'own' | 'failed' | 'current';

/** What the run did on a line of the source. All texts are translated. */
export interface Annotation {
  readonly line: number;
  /** Shown at the end of the line. */
  readonly note?: string;
  /** `current` and `failed` also highlight the line. */
  readonly tone?: Tone;
  /** Shown in a row below the line. */
  readonly chips?: readonly {
    readonly label: string;
    readonly value: string;
    readonly tone?: Tone;
    readonly isSelected?: boolean;
  }[];
}

export interface ExtensionView {
  readonly examples: readonly Example[];
  /** The text of a new file. */
  readonly starter: string;
  /** `example` is the one that the source was made from, if any. */
  readonly trialsFor: (source: string, example: Example | undefined, facts: ClusterFacts) => readonly Trial[];
  readonly api: readonly ApiEntry[];
  /** The Kubernetes kind of an expression, for completion: `{ pod: 'Pod' }`. */
  readonly objectKinds: Readonly<Record<string, string>>;
  /** A hook: the annotations at the playhead. They are hidden while the editor's text differs from the source. */
  readonly useAnnotations: (extension: Extension) => readonly Annotation[];
  /** Load waits for it. */
  readonly beforeLoad?: (session: Session) => Promise<void>;
  /** Shown below the editor while the extension is loaded. */
  readonly Results: ComponentType<{ readonly extension: Extension }>;
}
