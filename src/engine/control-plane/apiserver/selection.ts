import {
  type FieldSelector,
  fieldLabelError,
  parseFieldSelector,
} from '../../../kube/notation/field-selector.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import { EVERYTHING, parseSelector, type Selector } from '../../../kube/notation/labels.ts';
import { badRequest, type Status } from '../../../kube/api/status.ts';
import { apiVersionOf } from '../../../kube/json/value.ts';
import { queryValue } from '../../wires/http.ts';
import type { Call } from './types.ts';

/** Which objects a list or watch is about. */
export interface Selection {
  readonly resource: Resource;
  readonly namespace: string;
  readonly labels: Selector;
  readonly fields: FieldSelector;
}

/** Custom objects are chosen by their name and by what their version says. */
function customLabelError({ custom, namespaced }: Resource, field: string): string | undefined {
  const own = custom?.version.selectableFields?.some(({ jsonPath }) => jsonPath === `.${field}`) === true;
  const isKnown = own || field === 'metadata.name' || (namespaced && field === 'metadata.namespace');
  return isKnown ? undefined : `field label not supported: ${field}`;
}

/** Reads the selectors of a request; a refusal in the server's words when they are malformed or not supported. */
export function selectionOf(call: Call): Selection | Status {
  const resource = call.info.resource as Resource;
  const labelText = queryValue(call.request, 'labelSelector');
  const labels = labelText === '' ? EVERYTHING : parseSelector(labelText);
  if (typeof labels === 'string') return badRequest(labels);
  const fieldText = queryValue(call.request, 'fieldSelector');
  const fields = fieldText === '' ? [] : parseFieldSelector(fieldText);
  if (typeof fields === 'string') return badRequest(fields);
  const apiVersion = apiVersionOf(resource.group, resource.version);
  for (const { field } of fields) {
    const error =
      resource.custom === undefined
        ? fieldLabelError(apiVersion, resource.kind, field)
        : customLabelError(resource, field);
    if (error !== undefined) return badRequest(error);
  }
  const namespace = resource.namespaced ? call.info.namespace : '';
  const named =
    call.info.verb === 'watch' && call.info.name !== ''
      ? [...fields, { field: 'metadata.name', operator: '=' as const, value: call.info.name }]
      : fields;
  return { resource, namespace, labels, fields: named };
}
