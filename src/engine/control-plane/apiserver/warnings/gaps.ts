/** The simulator's own warnings, about fields that it does not model. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { gapName, gapsOf } from '../../../../kube/support/gaps.ts';

/** An update repeats earlier notices only if it changes the spec, as upstream's warnings do. */
export function gapWarningsOf(object: KubeObject, old: KubeObject | undefined): readonly string[] {
  const names = gapsOf(object).map(gapName);
  if (names.length === 0) return names;
  const isSameSpec = old !== undefined && old.metadata.generation === object.metadata.generation;
  const known = isSameSpec ? gapsOf(old).map(gapName) : [];
  return names
    .filter((name) => !known.includes(name))
    .map((name) => `${name} is not simulated by Kube Orrery; a real cluster may behave differently`);
}
