/** The resource, and subresource if any, that a request URI addresses: `pods`, `pods/binding`, `leases`. */
export function resourceOf(uri: string): string {
  const query = uri.indexOf('?');
  const parts = (query < 0 ? uri : uri.slice(0, query)).split('/').filter((part) => part !== '');
  const start = parts[0] === 'api' ? 2 : parts[0] === 'apis' ? 3 : 0;
  const rest = parts.slice(start);
  const scoped = rest[0] === 'namespaces' && rest.length > 2 ? rest.slice(2) : rest;
  const [resource = uri, , subresource] = scoped;
  return subresource === undefined ? resource : `${resource}/${subresource}`;
}
