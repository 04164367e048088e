/** Reports what became of each file and object of a command to the terminal, which remembers it. */
import type { Status } from '../../../../kube/api/status.ts';
import { findResource } from '../../../../kube/kinds/kinds.ts';
import { unobserved } from '../../../os/files/read-observer.ts';
import { namespaceOf, type CommandLine, valueOfFlag } from '../command-line.ts';
import { readLocalFile } from '../local-files.ts';
import { dryRunOf } from '../output.ts';
import { subjectOf } from '../resource-args.ts';
import { bodyOf, codeOf, type Problem } from '../status-text.ts';
import type { Answer, ManifestOutcomes, RefusalDetails, Shell, Step } from '../types.ts';
import {
  filesBelow,
  type ManifestItem,
  type Manifests,
  type Rejection,
  targetNamespaceOf,
} from './manifests.ts';
import { judgementOf, objectRefusalOf, refusedObjectOf, syntaxErrorOf, unreadObjectsIn } from './refusals.ts';

/** Without an `answer`, kubectl refused the object itself. */
export interface Failure {
  readonly problem: Problem;
  readonly answer?: Answer;
}

type Failures = readonly (readonly [ManifestItem, Failure])[];

/** These say nothing about the manifest. */
const isUnanswered = ({ answer }: Failure): boolean =>
  answer !== undefined && [0, 401, 429, 503, 504].includes(codeOf(answer));

const statusOf = ({ answer }: Failure): Status | undefined =>
  answer && (bodyOf<Status | null>(answer) ?? undefined);

function rejectionOf(rejection: Rejection, namespace: string, shell: Shell): RefusalDetails {
  const { source, error, reason } = rejection;
  if ('written' in rejection) {
    const refused = refusedObjectOf(rejection.written, namespace, shell);
    const isKindKnown = findResource(refused.kind)?.kind === refused.kind;
    const field = reason === 'unknown-kind' ? (isKindKnown ? 'apiVersion' : 'kind') : rejection.field;
    return objectRefusalOf(rejection.written, refused, { reason, ...(field && { field }) }, error);
  }
  const textOf = (name: string) => readLocalFile(shell, name === 'STDIN' ? '-' : name) ?? '';
  if (rejection.reason === 'subdirectories')
    return {
      reason,
      error,
      objects: unreadObjectsIn(
        unobserved(() => filesBelow(source, shell, true).map(textOf)),
        namespace,
        shell,
      ),
    };
  const text = textOf(source);
  const { line } = rejection;
  return {
    reason,
    error: syntaxErrorOf(error, text),
    objects: unreadObjectsIn([text], namespace, shell),
    range: { line, column: 1, endColumn: (text.split(/\r\n?|\n/)[line - 1] ?? '').length + 1 },
  };
}

function failureOf(item: ManifestItem, failure: Failure, namespace: string, shell: Shell): RefusalDetails {
  const status = statusOf(failure);
  const { problem } = failure;
  return objectRefusalOf(
    item.written,
    refusedObjectOf(item.written, namespace, shell),
    status === undefined ? { reason: 'client' } : judgementOf(status, item.written.value),
    typeof problem === 'string' ? problem.replace(/^error: error: /, 'error: ') : problem.alone,
  );
}

function namesOf(line: CommandLine, items: readonly ManifestItem[]): ManifestOutcomes['done'] {
  return items.map((item) => {
    const name = item.object.metadata.name ?? '';
    const key = subjectOf(item.resource, targetNamespaceOf(item, namespaceOf(line)), name);
    return { source: item.source, key, kind: item.resource.kind, name };
  });
}

/** With a selector, the other objects of a file are left as they were. */
const wholeSourcesOf = (line: CommandLine, { sources = [] }: Manifests): readonly string[] =>
  valueOfFlag(line, 'selector') === '' ? sources : [];

export function* reportWrites(
  line: CommandLine,
  shell: Shell,
  manifests: Manifests,
  failures: Failures,
): Step<void> {
  if (dryRunOf(line) !== 'none') return;
  const { items, rejections = [] } = manifests;
  const namespace = namespaceOf(line);
  const unanswered = failures.filter(([, failure]) => isUnanswered(failure));
  // `create` for an object that exists leaves nothing missing.
  const refused = failures.filter(
    ([, failure]) => !isUnanswered(failure) && statusOf(failure)?.reason !== 'AlreadyExists',
  );
  const outcomes: ManifestOutcomes = {
    isKustomization: valueOfFlag(line, 'kustomize') !== '',
    sources: wholeSourcesOf(line, manifests).filter(
      (one) => !unanswered.some(([item]) => item.source === one),
    ),
    done: namesOf(
      line,
      items.filter((item) => !failures.some(([failed]) => failed === item)),
    ),
    refused: [
      ...rejections.map((one) => ({ source: one.source, details: rejectionOf(one, namespace, shell) })),
      ...refused.map(([item, failure]) => ({
        source: item.source,
        details: failureOf(item, failure, namespace, shell),
      })),
    ],
  };
  yield { do: 'remember manifests', outcomes };
}

/** `delete -f` withdraws a manifest, whether or not its objects exist. */
export function* reportDeletion(line: CommandLine, manifests: Manifests): Step<void> {
  if (dryRunOf(line) !== 'none') return;
  const outcomes: ManifestOutcomes = {
    isDeletion: true,
    isKustomization: valueOfFlag(line, 'kustomize') !== '',
    sources: wholeSourcesOf(line, manifests),
    done: namesOf(line, manifests.items),
    refused: [],
  };
  yield { do: 'remember manifests', outcomes };
}
