/** The fields on which a document and a stored object agree, the most informative first. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { type DocumentLine, documentOf } from './document.ts';

export interface EqualField {
  readonly name: string;
  readonly value: string;
}

/** A longer value would be cut. */
const LETTERS_MAX = 24;
const IDENTITY = /^(?:apiVersion|kind|status\b.*|metadata\.(?!labels|annotations).*)$/;
const INFORMATIVE = /\.(?:replicas|image|containerPort|type|port|targetPort|schedule|storage|host)$|^data\./;

export function equalFieldsOf(
  lines: readonly DocumentLine[],
  stored: KubeObject | undefined,
): readonly EqualField[] {
  const actual = new Map(documentOf(stored, stored?.kind).map(({ path, value }) => [path, value]));
  const rankOf = ({ path }: DocumentLine) =>
    INFORMATIVE.test(path) ? 0 : /metadata\.|\.name$/.test(path) ? 2 : 1;
  return lines
    .filter(
      ({ path, value }) => typeof value !== 'object' && !IDENTITY.test(path) && actual.get(path) === value,
    )
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map(({ path, text }) => {
      // An item of a list has the list's name.
      const [, name = path.split('.').at(-2) ?? '', value = text] =
        (/\.\d+$/.test(path) ? null : /^(.*?): (.*)/.exec(text)) ?? [];
      return { name, value };
    })
    .filter(({ name, value }) => name === 'image' || value.length <= LETTERS_MAX)
    .filter(({ name }, i, all) => all.findIndex((one) => one.name === name) === i);
}
