/** The fields that kube-apiserver added to an object, in short form. */
import type { FieldChange } from '../../../protocol/request-facts.ts';

const NOTABLE =
  /(serviceAccountName|restartPolicy|schedulerName|tolerations|volumes|replicas|strategy\.type|resources\..*)$/;

/** The fields that explain the most come first. */
export const byNotability = (changes: readonly FieldChange[]): readonly FieldChange[] =>
  changes.toSorted((a, b) => Number(NOTABLE.test(b.path)) - Number(NOTABLE.test(a.path)));

export const shortPathOf = ({ path }: FieldChange): string =>
  path.replace(/^spec\.(template\.spec\.)?(containers\[\d+\]\.)?/, '');

export const shortValueOf = ({ value }: FieldChange): string =>
  value.replace(/,.*/, ', …').replace('node.kubernetes.io/', '');
