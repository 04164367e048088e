/** The fields on which a document and a stored object agree, the most informative first. */
import { ownValue } from '../../../base/lookup.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { allOf, type Cited } from '../../../protocol/evidence.ts';
import { type ProgramResult, resultOf } from '../../../protocol/program-call.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Run } from '../command/runs.ts';
import { revisionIn } from '../read/lines.ts';
import { type DocumentLine, documentOf } from './document.ts';

export interface EqualField {
  readonly name: string;
  readonly value: string;
}

/** A longer value would be cut. */
const LETTERS_MAX = 48;
const IDENTITY = /^(?:apiVersion|kind|status\b.*|metadata\.(?!labels|annotations).*)$/;
const INFORMATIVE = /\.(?:replicas|image|containerPort|type|port|targetPort|schedule|storage|host)$|^data\./;

export function equalFieldsOf(
  lines: readonly DocumentLine[],
  stored: KubeObject | undefined,
): readonly EqualField[] {
  const actual = new Map(documentOf(stored, stored?.kind).map(({ path, value }) => [path, value]));
  const rankOf = ({ path }: DocumentLine) =>
    INFORMATIVE.test(path) ? 0 : /metadata\.|\.name$|Labels\./.test(path) ? 2 : 1;
  return lines
    .filter(
      ({ path, value }) => typeof value !== 'object' && !IDENTITY.test(path) && actual.get(path) === value,
    )
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map(({ path, text }) => {
      // An item of a list has the list's name.
      const [, name = path.split('.').at(-2) ?? '', value = text] =
        (/\.\d+$/.test(path) ? null : /^(.*?): (.*)/.exec(text)) ?? [];
      const parent = path.split('.').findLast((key, i, all) => i < all.length - 1 && /\D/.test(key));
      if (/^(?!data\.).*(?:metadata\.labels|matchLabels)\./.test(path))
        return { name: 'label', value: `${name}=${value}` };
      // These say little without the key above them.
      return { name: /^(?:name|type|key|value|path)$/.test(name) ? `${parent}.${name}` : name, value };
    })
    .filter(({ name, value }) => name === 'image' || value.length <= LETTERS_MAX)
    .filter(({ name }, i, all) => all.findIndex((one) => one.name === name) === i);
}

/** The paths of the fields that a client checks. */
const CHECKED = {
  revision: /kubernetes\.io\/revision$/,
  containerPort: /\.containerPort$/,
  port: /^spec\.ports\.\d+\.port$/,
  containers: /\.containers\.\d+\.name$/,
  paused: /^spec\.paused$/,
} as const;

/** It cites where its value is stored. */
interface CheckedField extends EqualField, Cited {
  /** The client's report that it has checked this field. */
  readonly result: ProgramResult;
}

/** The revisions that a rollback can choose from. */
function revisionsOf(owner: KeyedObject, cluster: Snapshot): Pick<CheckedField, 'value' | 'evidence'> {
  const revisions = cluster.dependentsOf(owner.object).filter(({ object }) => revisionIn(object) > 0);
  const numbers = revisions.map(({ object }) => revisionIn(object));
  return {
    value: numbers.toSorted((a, b) => a - b).join(', '),
    evidence: allOf(cluster.evidenceOf(owner.key), ...revisions.map(({ key }) => cluster.evidenceOf(key))),
  };
}

/** The stored field because of which the client stops. */
export function checkedFieldOf(
  run: Run,
  key: string,
  cluster: Snapshot,
  t: Translate,
): CheckedField | undefined {
  const stored = cluster.get(key);
  const result = resultOf(run, 'taken-key') ?? resultOf(run, 'mismatch');
  if (stored === undefined || result === undefined) return undefined;
  const evidence = cluster.evidenceOf(key);
  if (result.kind === 'taken-key') {
    const entries = stored.metadata[run.command === 'kubectl label' ? 'labels' : 'annotations'] ?? {};
    return { name: result.name, value: ownValue(entries, result.name) ?? '', evidence, result };
  }
  const name = result.field;
  if (name === 'revisions')
    return { name: t('replay.local.revisions'), ...revisionsOf({ key, object: stored }, cluster), result };
  const values = documentOf(stored, stored.kind).flatMap(({ path, value }) =>
    CHECKED[name].test(path) ? String(value) : [],
  );
  return { name, value: values.join(', ') || t('replay.sent.missing'), evidence, result };
}
