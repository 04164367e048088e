import { memoizeByIdentity } from '../../base/collections/memo.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import { isSystemObject } from '../../kube/relations/app.ts';
import type { ObjectNow } from './trace-window.ts';

/** `isSystemObject` for long lists, which are filtered again whenever one of their objects changes. */
export const isSystemEntry = memoizeByIdentity(({ object }: ObjectNow) =>
  isSystemObject(object as KubeObject),
);
