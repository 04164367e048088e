/** The topics of the scene. The first one that has a plan for a step gets it. */
import { EntranceView } from './entrance/layer.tsx';
import { entrancePlanOf } from './entrance/shot.ts';
import { GATES_TOPIC } from './gates/topic.tsx';
import type { Topic } from './model/topic.ts';
import { PACKET_TOPIC } from './packet/topic.tsx';

export const TOPICS: readonly Topic[] = [
  GATES_TOPIC,
  PACKET_TOPIC,
  // Last, because it also opens for any step about the nodes while clients send requests.
  { planOf: entrancePlanOf, View: EntranceView },
];
