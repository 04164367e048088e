import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { type KubeObject, parseApiVersion } from '../../../kube/json/value.ts';
import { resources } from '../../../kube/kinds/kinds.ts';

/** A custom kind may have a built-in one's name, as Knative's Service has. With its group, it is never taken for that one. */
export const qualifyKind = memoizeByIdentity((object: KubeObject): KubeObject => {
  const { group } = parseApiVersion(object.apiVersion);
  const namesakes = resources.filter(({ kind }) => kind === object.kind);
  return namesakes.length === 0 || namesakes.some((one) => one.group === group)
    ? object
    : { ...object, kind: `${object.kind}.${group}` };
});
