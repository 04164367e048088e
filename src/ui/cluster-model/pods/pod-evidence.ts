import { keyOf, type KubeObject } from '../../../kube/json/value.ts';
import { type Cited, stored } from '../../../protocol/evidence.ts';

export const citePod = (pod: KubeObject): Cited => ({ evidence: stored(`pods/${keyOf(pod)}`, pod) });
