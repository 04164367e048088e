import type { KubeObject } from '../../../kube/json/value.ts';
import { elide } from '../../diagram/measure-text.ts';
import { nameOf } from '../../story/poses/names.ts';

/** The whole name, unless it is generated and says nothing. */
export const titleOf = (object: KubeObject): string =>
  object.kind === 'Pod' && object.metadata.generateName
    ? nameOf(object)
    : elide(object.metadata.name ?? '', 44);
