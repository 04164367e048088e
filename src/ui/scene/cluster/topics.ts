/** The topics of the scene. The first one that has a plan for a step gets it. */
import type { Topic } from './model/topic.ts';

export const TOPICS: readonly Topic[] = [];
