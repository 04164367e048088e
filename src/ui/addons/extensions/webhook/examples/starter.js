// Resources are lowercase and plural, as in kubectl api-resources.
export const rules = [{ operations: ['CREATE'], resources: ['pods'] }];

// To change request.object, export mutate instead.
export function validate(request, { deny, warn }) {
  if (request.name === 'forbidden') deny('choose another name');
  warn(`reviewed ${request.kind.kind} ${request.name}`);
}
