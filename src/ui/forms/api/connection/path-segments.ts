/** Splits the path of an API request into the parts that name a resource. */

export type SegmentRole = 'group' | 'version' | 'namespace' | 'resource' | 'name' | 'subresource';

export interface Segment {
  /** With its leading slash. */
  readonly text: string;
  /** Undefined for a fixed word, such as `/apis`. */
  readonly role: SegmentRole | undefined;
}

export function pathSegmentsOf(uri: string): readonly Segment[] {
  const words = (uri.split('?')[0] ?? '').split('/').filter((word) => word !== '');
  const prefix: readonly (SegmentRole | undefined)[] =
    words[0] === 'apis' ? [undefined, 'group', 'version'] : [undefined, 'version'];
  // Without a resource after it, a namespace is itself the object.
  const isNamespaced = words[prefix.length] === 'namespaces' && words.length > prefix.length + 2;
  const scope = isNamespaced ? ([undefined, 'namespace'] as const) : [];
  const roles = [...prefix, ...scope, 'resource', 'name', 'subresource'] as const;
  const isApi = words[0] === 'api' || words[0] === 'apis';
  return words.map((word, i) => ({ text: `/${word}`, role: isApi ? roles[i] : undefined }));
}
