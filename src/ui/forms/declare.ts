/** A form's declaration. Lesson validation, the editor, the eye menu and the manual are derived from it. */
import { matchesWildcard } from '../../base/wildcard.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { Form, FormReading } from './form.ts';

/** Where in the cluster a form's subject is, in the order in which a request reaches them. */
export const PLACES = [
  'kubectl',
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'kube-scheduler',
  'control-plane',
  'kubelet',
  'runtime',
  'pod',
  'kernel',
  'coredns',
  'ingress',
  'dashboard',
  'metrics-server',
  'prometheus',
  'logs',
] as const;

/** The object or part that the user has selected. */
export interface Selection extends FormReading {
  readonly object: KubeObject | undefined;
  /** The same, if it is a Pod. */
  readonly pod: Pod | undefined;
  /** The object's topmost owner, or its own key. */
  readonly workloadKey: string;
  /** The node's name, if it is a node or its kubelet. */
  readonly node: string | undefined;
  /** The kind of add-on, if it is a Pod that runs one. */
  readonly addOn: string | undefined;
}

/** A value is named in capitals, and `N` is a number: `with:host=HOST`, `with:weight=N`. */
export type FormOption = `${'hide' | 'with' | 'reached'}:${string}`;

export interface FormDeclaration {
  readonly name: string;
  readonly place: (typeof PLACES)[number];
  /** What it draws, for the manual. */
  readonly summary: string;
  /** The keys that it accepts: `pods/*`, a word such as `clients`, or a name in capitals such as `RELEASE`. */
  readonly appliesTo: readonly string[];
  /** The other subjects that it draws, for the manual. */
  readonly alsoDraws?: string;
  readonly options: readonly FormOption[];
  /** The options that keep an answer back. A prediction gets them if its step chooses no options itself. */
  readonly conclusions?: readonly `hide:${string}`[];
  /** Its key for a selection. The default is the selection's own key or its workload's, if it applies to that. */
  readonly keyFor?: (selection: Selection) => string | false | undefined;
  /** It needs a lesson's setup to make sense, so the eye menu leaves it out. */
  readonly isUnlisted?: boolean;
  /** It draws the whole cluster, so it has no locator, and leaves its top left corner to the page's controls. */
  readonly isMap?: boolean;
  /** Older spellings that open it, and the subjects that they stand for. */
  readonly formerNames?: readonly Rename[];
  /** The same for its other subjects and options. */
  readonly formerSubjects?: readonly Rename[];
}

/** `$1` in a new subject is the pattern's first group. */
export type Rename = readonly [old: RegExp, ...subjects: readonly string[]];

export type ReadingOf<Declaration extends FormDeclaration> = FormReading<Declaration['options'][number]>;

export const declareForm = <const Declaration extends FormDeclaration>(
  declaration: Declaration,
): Declaration => declaration;

export const defineForm = <Declaration extends FormDeclaration>(
  declaration: Declaration,
  read: Form<ReadingOf<Declaration>>,
): FormDeclaration & { readonly name: Declaration['name']; readonly read: Form } => ({
  ...declaration,
  read: read as Form,
});

export const isPlaceholder = (key: string): boolean => /^[A-Z]+$/.test(key);

export const appliesTo = (form: FormDeclaration, key: string): boolean =>
  form.appliesTo.some((pattern) => isPlaceholder(pattern) || matchesWildcard(key, pattern));
