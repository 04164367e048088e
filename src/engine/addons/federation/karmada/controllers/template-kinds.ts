/** Which kinds of templates are watched: those that a policy selects, and those that are bound already. The real one watches everything that can be deleted. */
import type { InformerConfig, InformerSet } from '../../../../client-go/informer.ts';
import { resourceRefOfKind, templateInformer } from '../resources.ts';

interface Kind {
  readonly apiVersion: string;
  readonly kind: string;
}

export interface TemplateKinds {
  /** Kinds that nobody has defined yet. */
  readonly unknown: readonly Kind[];
  readonly informers: readonly InformerConfig[];
}

export const NO_KINDS: TemplateKinds = { unknown: [], informers: [] };

const isSame = (a: Kind, b: Kind): boolean => a.apiVersion === b.apiVersion && a.kind === b.kind;

/** With these kinds, too; the same when they bring no news. */
export function withKinds(known: TemplateKinds, kinds: readonly Kind[], caches: InformerSet): TemplateKinds {
  let { unknown, informers } = known;
  for (const kind of kinds) {
    const place = resourceRefOfKind(caches, kind.apiVersion, kind.kind);
    if (place === undefined) {
      if (!unknown.some((one) => isSame(one, kind))) unknown = [...unknown, kind];
      continue;
    }
    const config = templateInformer(place);
    if (!informers.some(({ name }) => name === config.name)) informers = [...informers, config];
    if (unknown.some((one) => isSame(one, kind))) unknown = unknown.filter((one) => !isSame(one, kind));
  }
  return unknown === known.unknown && informers === known.informers ? known : { unknown, informers };
}
