/** The fields on which a document and a stored object agree, the most informative first. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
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
      if (/[Ll]abels\./.test(path)) return { name: 'label', value: `${name}=${value}` };
      // These say little without the key above them.
      return { name: /^(?:name|type|key|value|path)$/.test(name) ? `${parent}.${name}` : name, value };
    })
    .filter(({ name, value }) => name === 'image' || value.length <= LETTERS_MAX)
    .filter(({ name }, i, all) => all.findIndex((one) => one.name === name) === i);
}

/** By the client's error: the name and the path of the field that it has checked. */
const CHECKED = [
  [/rollout history/, 'revision', /kubernetes\.io\/revision$/],
  [/find port/, 'containerPort', /\.containerPort$/],
  [/service port/, 'port', /^spec\.ports\.\d+\.port$/],
  [/container .*not (?:valid|found)|find container|container name/, 'containers', /\.containers\.\d+\.name$/],
  [/paused/, 'paused', /^spec\.paused$/],
] as const;

/** The revisions that a rollback can choose from. */
function revisionsOf(owner: KubeObject, cluster: Snapshot): string {
  const numbers = cluster.dependentsOf(owner).map(({ object }) => revisionIn(object));
  return numbers
    .filter(Boolean)
    .toSorted((a, b) => a - b)
    .join(', ');
}

/** The stored field because of which the client stops. */
export function checkedFieldOf(
  error: string,
  key: string,
  cluster: Snapshot,
  t: Translate,
): EqualField | undefined {
  const stored = cluster.get(key);
  if (stored && /specified revision/.test(error))
    return { name: t('replay.local.revisions'), value: revisionsOf(stored, cluster) };
  const [, label, old = ''] = /'(\S+)' already has a value \((.*?)\)/.exec(error) ?? [];
  if (label !== undefined) return { name: label, value: old };
  const [, name, pattern] = CHECKED.find(([said]) => said.test(error)) ?? [];
  const values = documentOf(stored, stored?.kind).flatMap(({ path, value }) =>
    pattern?.test(path) ? String(value) : [],
  );
  return name && { name, value: values.join(', ') || t('replay.sent.missing') };
}
