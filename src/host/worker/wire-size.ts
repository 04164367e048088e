/** API objects: each travels a dozen times, in a request, in Raft's messages, in every watch. */
const known = new WeakMap<object, number>();

/** What JSON may write otherwise than it is. */
const ESCAPED = /[^ !#-[\]-~]/;

/** How long a body is as JSON, with Maps as lists of pairs. */
export function sizeOnWire(value: unknown): number {
  if (typeof value === 'number' && Number.isFinite(value)) return String(value).length;
  if (typeof value === 'string' && !ESCAPED.test(value)) return value.length + '""'.length;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)?.length ?? 'null'.length;
  // Such as the thousands of lines of iptables-save.
  if (Array.isArray(value) && value.every((item) => typeof item === 'string'))
    return JSON.stringify(value).length;
  if (Symbol.iterator in value) {
    let size = 1;
    for (const item of value as Iterable<unknown>) size += sizeOnWire(item) + 1;
    return Math.max(2, size);
  }
  if (!('metadata' in value)) return sizeOfFields(value);
  let size = known.get(value);
  if (size === undefined) known.set(value, (size = JSON.stringify(value).length));
  return size;
}

function sizeOfFields(fields: object): number {
  let size = 1;
  for (const name in fields) {
    const value = (fields as Record<string, unknown>)[name];
    // See `Traced` in engine/wires/etcd.ts.
    if (value !== undefined && name !== 'tracedRequest')
      size += name.length + '"":,'.length + sizeOnWire(value);
  }
  return Math.max(2, size);
}
