/** Models pkg/registry/coordination/lease/strategy.go. */
import { alter, put } from '../defaults/fill.ts';
import type { KubeObject } from '../../json/value.ts';
import type { Strategy } from './kind-strategy.ts';

/** Coordinated leader election is behind a gate that is off: a Lease keeps what it has of it, and gets no more. */
const withoutCoordination = (next: KubeObject, old?: KubeObject): KubeObject =>
  alter(next, 'spec', (spec: object) => {
    const before = (old?.['spec'] ?? {}) as Readonly<Record<string, unknown>>;
    let out = spec;
    for (const field of ['strategy', 'preferredHolder'])
      if (field in out && before[field] === undefined) out = put(out, field, undefined);
    return out;
  });

export const leaseStrategy: Strategy = {
  prepareForCreate: (object) => withoutCoordination(object),
  prepareForUpdate: withoutCoordination,
};
