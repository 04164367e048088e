/** Tells a dump of a cluster from manifests. It loads with the page, because a paste must be judged at once. */

const STORED = /\b(?:uid|resourceVersion)"?: *["']?\w/;
/** A volume has `items` too, but they are not objects of the API. */
const LIST = /^items:|"items" *:\s*\[\s*\{\s*"(?!key|path|mode|fieldRef|resourceFieldRef)/m;
const NODE_OR_POD_LIST = /\bkind"?: *"?(?:Node|Pod)List\b/;
const NODE_STATUS = /\ballocatable"?:/;
const POD_PHASE = /\bphase"?: *"?(?:Pending|Running|Succeeded|Failed)\b/g;
const NAMESPACE = /\bnamespace"?: *["']?([\w-]+)/g;
const LESSON_OR_SCENARIO = /^(?:world|playlist|steps):/m;

/** A list of objects from several namespaces. */
export const spansNamespaces = (text: string): boolean =>
  LIST.test(text) && new Set(Array.from(text.matchAll(NAMESPACE), ([, name]) => name)).size > 1;

/** A stored Node, or a list of stored Pods or from several namespaces. One exported Pod is a manifest. `text` may be only a file's start. */
export function looksLikeSnapshot(text: string): boolean {
  if (LESSON_OR_SCENARIO.test(text.split(/\bapiVersion\b/, 1)[0] ?? '')) return false;
  const isList = LIST.test(text);
  const hasNode = NODE_STATUS.test(text) && /\bkind"?: *"?Node|\bnodeInfo"?:/.test(text);

  const podCount = /\bcontainers"?:/.test(text) ? (text.match(POD_PHASE)?.length ?? 0) : 0;
  if (!STORED.test(text)) return isList && (hasNode || podCount > 0);
  if (spansNamespaces(text)) return true;
  return hasNode || NODE_OR_POD_LIST.test(text) || podCount > (isList ? 0 : 1);
}

/** In a file that is too large to search, the nodes and Pods may come after other stored objects. */
export const looksLikeLargeSnapshot = (start: string): boolean => LIST.test(start) && STORED.test(start);
