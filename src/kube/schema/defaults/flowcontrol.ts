/** Models the defaults of flowcontrol.apiserver.k8s.io/v1. */
import type { FlowSchema, PriorityLevel } from '../../types/flowcontrol.ts';
import type { KubeObject } from '../../json/value.ts';
import { alter, fill, put } from './fill.ts';

export function flowSchemaDefaults(object: KubeObject): KubeObject {
  return alter(object, 'spec', (spec: FlowSchema['spec']) =>
    spec.matchingPrecedence ? spec : put(spec, 'matchingPrecedence', 1000),
  );
}

const SHARES = { nominalConcurrencyShares: 0, lendablePercent: 0 };
const QUEUING = { queues: 64, handSize: 8, queueLengthLimit: 50 };

/** Zero counts as absent where a queue needs a number. */
function queuingDefaults(queuing: Readonly<Record<string, number>>): Readonly<Record<string, number>> {
  let out = queuing;
  for (const [key, value] of Object.entries(QUEUING)) if (!out[key]) out = put(out, key, value);
  return out;
}

export function priorityLevelDefaults(object: KubeObject): KubeObject {
  return alter(object, 'spec', (spec: PriorityLevel['spec']) => {
    const exempt = alter(spec, 'exempt', (shares: object) => fill(shares, SHARES));
    return alter(exempt, 'limited', (limited: object) =>
      alter(fill(limited, { ...SHARES, nominalConcurrencyShares: 30 }), 'limitResponse', (response: object) =>
        alter(response, 'queuing', queuingDefaults),
      ),
    );
  });
}
